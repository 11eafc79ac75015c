"""Predictions agree with zone failures that were recorded on a real control plane."""

from __future__ import annotations

import pytest

from tests.differential.zones import RECORDED, RealLoss, load


@pytest.mark.slow
@pytest.mark.parametrize("real", load(RECORDED), ids=lambda real: f"seed {real.seed}")
def test_prediction_matches_the_real_failure(real: RealLoss) -> None:
    prediction = real.prediction()
    assert prediction.verdict == real.verdict
    assert {one.workload.rpartition("/")[2] for one in prediction.outages} >= set(real.outages)

"""Predictions agree with drains that were recorded on a real control plane."""

from __future__ import annotations

import pytest

from tests.differential.drains import RECORDED, RealDrain, load


@pytest.mark.sweep
@pytest.mark.parametrize("real", load(RECORDED), ids=lambda real: f"seed {real.seed}")
def test_prediction_matches_the_real_drain(real: RealDrain) -> None:
    prediction = real.prediction()
    if prediction.verdict == "unknown":
        # The dumps are complete, so only what happens after the evictions can be unknown.
        assert not any("dump" in why for why in prediction.unknown)
    else:
        assert prediction.verdict == real.verdict

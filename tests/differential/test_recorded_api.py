"""Synod answers the requests of `api.py` as the recorded API server did, apart from the listed differences."""

from __future__ import annotations

import pytest

from tests.differential.api import SimulatedServer, answers, differences, is_known, known_differences, load
from tests.differential.api_cases import objects


@pytest.mark.slow
def test_responses_differ_only_as_listed() -> None:
    recorded = load()
    assert list(recorded) == list(objects()), "record the responses again"
    found = [
        line
        for name, real in recorded.items()
        for line in differences(name, real, answers(SimulatedServer(), name, real))
    ]
    assert [line for line in found if not is_known(line)] == []
    assert [one.pattern for one in known_differences() if not any(map(one.fullmatch, found))] == []

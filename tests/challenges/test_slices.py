"""Scoring gives up the worker between slices."""

import pytest

from app.teaching.challenges.challenge import builtin_challenges
from app.teaching.challenges.replay import Replays
from app.teaching.challenges.score import SliceEndedError, score
from app.vocabulary.ids import SECOND


@pytest.mark.slow
def test_scoring_in_slices_gives_the_same_result():
    challenge, replays = next(iter(builtin_challenges().values())), Replays(1)
    attempt = challenge, challenge.commands(), 25 * SECOND
    for _ in range(2):
        with pytest.raises(SliceEndedError):
            score(*attempt, replays=replays, slice_s=10)
    assert score(*attempt, replays=replays, slice_s=10) == score(*attempt)

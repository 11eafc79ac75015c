"""Compare a change that has the same effect with every seed. CI simulates two of ten, and `make test-seeds` all."""

import pytest

from app.experiments.repeat.judgement import Judgement
from tests.support.repetition import described
from tests.support.seeds import wide

SEEDS = 10
each_sample = pytest.mark.parametrize("seeds", wide([2, SEEDS], in_ci=1))


def sampled(what_if, change, seeds):
    """Return the judgement as if the other seeds had the outcomes of the first `seeds`."""
    found = what_if.compare(change, seeds)
    return Judgement(found.plans, found.subject, list(found.pairs) * (SEEDS // seeds))


def sampled_answer(what_if, change, seeds):
    return described(sampled(what_if, change, seeds))

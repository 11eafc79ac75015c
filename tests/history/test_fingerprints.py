"""A step is flagged if a caption about its election or its downtime may have become wrong."""

import pytest

from app.formats.talk import Talk, TalkStep
from app.history.fingerprints import fingerprint, with_changes


def shown(candidate="", downtime_us=0, down_since_us=None):
    figures = {"downtime_us": downtime_us, "down_since_us": down_since_us}
    memory = {candidate: {"role": "candidate"}} if candidate else {}
    return fingerprint({"memory": memory, "figures": {"run": figures}})


RELEASED = {name: value for name, value in shown().items() if name != "timing"}


@pytest.mark.parametrize(
    ("before", "after", "is_identical", "is_flagged"),
    [
        (shown("s4"), shown("s2"), False, True),
        (shown(downtime_us=8_400_000), shown(downtime_us=8_700_000), False, True),
        (shown(downtime_us=8_400_000), shown(downtime_us=8_410_000), False, False),
        (RELEASED, shown(), False, False),
        (RELEASED, shown(down_since_us=1), False, True),
        (RELEASED, shown("s2", 8_700_000), True, False),
    ],
)
def test_timing_is_compared(before, after, is_identical, is_flagged):
    talk = Talk(title="Failover", steps=[TalkStep(at_us=1, caption="s4 starts an election.")])
    [step] = with_changes(talk, {1: before}, {1: after}, is_identical).steps
    assert (step.changed == ["timing"]) == is_flagged


@pytest.mark.parametrize("before", [{}, {1: shown("s4")}])
def test_text_slide_is_never_flagged(before):
    talk = Talk(title="Failover", steps=[TalkStep(at_us=1, caption="Agenda", text_only=True)])
    assert with_changes(talk, before, {1: shown("s2")}, False) == talk

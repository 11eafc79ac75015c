"""The majorities of consecutive Raft configurations must intersect."""

from __future__ import annotations

import pytest

from app.checking.invariants import Checker
from app.consensus.events import ConfigurationChosen, ConfigurationInForce
from app.vocabulary.base import Entry
from app.vocabulary.events import RunStarted


def voters(text: str) -> tuple[tuple[str, ...], tuple[int, ...], int, int]:
    """Parse "a b+": a letter is a node, and each plus a rejoin. Return members, incarnations and quorum sizes."""
    names = text.split()
    majority = len(names) // 2 + 1
    return tuple(name[0] for name in names), tuple(name.count("+") for name in names), majority, majority


@pytest.mark.parametrize(
    ("old", "new", "is_legal"),
    [
        ("a", "a b", True),
        ("a b c", "a b c d+", True),
        ("a b c d e", "a b c d", True),
        ("a b c", "a b c+", True),
        ("a b c d", "a b c e", True),  # Two sets of three share one of a, b and c.
        ("a b c", "a b d", False),
        ("a b c", "a b c d e", False),
        ("a b c d e", "a b c", False),
        ("a b c", "a b+ c+", False),
        ("a b c+", "a b c", False),
        ("a b c d e", "a b c d+", False),
    ],
)
@pytest.mark.parametrize("is_raft", [True, False])
def test_consecutive_majorities_intersect(old, new, is_legal, is_raft, format_verdict) -> None:
    events = [
        RunStarted("test", 1, (), {"terms": is_raft, "window": 1}),
        ConfigurationInForce(0, *voters(old), 1),
        ConfigurationChosen(1, "add", "a", *voters(new), 5, 6),
        ConfigurationInForce(1, *voters(new), 6),
    ]
    verdicts = Checker().on_entries([Entry(seq, seq, None, event) for seq, event in enumerate(events)])
    expected = [("majorities-do-not-meet", (1, 2))] if is_raft and not is_legal else []
    assert [(verdict.code, verdict.entries) for verdict in verdicts] == expected
    assert not any("{" in format_verdict(verdict) for verdict in verdicts)

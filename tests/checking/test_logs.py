"""Invariants of Raft-style logs with terms, each tested with a valid and an invalid log."""

from __future__ import annotations

from collections.abc import Callable

import pytest

from app.checking.invariants import Checker
from app.checking.verdict import INVALID, Verdict
from app.consensus.events import BallotPromised, ConfigurationChosen, ConfigurationInForce, ValueApplied
from app.consensus.log_events import (
    EntryStored,
    LeaderSteppedDown,
    LogCut,
    ReplicaBlank,
    ReplicaRejoined,
    ReplicaStarted,
    StateReceived,
    VotesTrimmed,
)
from app.consensus.raft.events import EntryBacked
from app.faults.events import DiskChanged
from app.vocabulary.base import Entry, Event
from app.vocabulary.events import MachineSpec, NodeKilled, RunStarted
from app.vocabulary.ids import Ballot
from tests.support.raft_log_cases import INVALID_LOGS, ONE, STARTED, THREE, TWO, commit, elect, store

RUN = RunStarted("test", 1, tuple(MachineSpec(f"s{n}", "storage") for n in (1, 2, 3)), {"terms": True})


def check_events(*events: Event) -> list[Verdict]:
    checker = Checker()
    entries = [Entry(seq, seq, None, event) for seq, event in enumerate((RUN, *events))]
    return [verdict for entry in entries for verdict in checker.on_entry(entry)]


FOUR, FIVE = Ballot(4, "s1"), Ballot(5, "s2")


def torn(ballot: Ballot) -> DiskChanged:
    """Build a torn write: the entry reached the disk as power failed, so the server never reported it."""
    fields = {"slot": 2, "node": "s3", "ballot": [ballot.round, ballot.node], "value": []}
    return DiskChanged("s3", "torn", ("entry/2",), (("vote", "2/s3", fields),))


VALID_LOGS: dict[str, list[Event]] = {
    "a torn write does not commit an older entry": [
        *STARTED,
        store("s1", ONE, 2, 8), *elect(TWO, "s2", "s3"), store("s2", TWO, 2, 9), *elect(FOUR, "s1", "s3"), torn(ONE),
        *elect(FIVE, "s2", "s3"), store("s2", FIVE, 3), EntryBacked("s2", 2, FIVE, [], 9),
        LogCut("s3", 2, 2, 1), EntryStored("s3", 2, TWO, [], 9, 3), store("s3", FIVE, 3), EntryBacked("s3", 2, FIVE, [], 9),
        commit(FIVE, 2, "s2", "s3", mark=9), commit(FIVE, 3, "s2", "s3"),
    ],
    "a torn entry is in the next leader's log": [
        *STARTED, store("s3", ONE, 1), store("s1", ONE, 2, 8), torn(ONE), *elect(Ballot(2, "s3"), "s3", "s2"),
    ],
    "a torn entry that its server reports later counts once": [
        *STARTED, store("s3", ONE, 1), torn(ONE), EntryBacked("s3", 2, ONE, [], 8), *elect(TWO, "s2", "s1"),
    ],
    "a damaged server keeps its other entries": [
        *STARTED, store("s3", ONE, 1), ReplicaBlank("s2"), ReplicaRejoined("s2", 0), *elect(TWO, "s2", "s3"),
    ],
    "a damaged server removes what no longer connects": [*STARTED, ReplicaBlank("s2"), LogCut("s2", 1, 1, 0)],
    "a torn entry is known only from its commit in a later term": [
        *STARTED, store("s3", ONE, 1), torn(ONE), *elect(THREE, "s3", "s2"),
        store("s3", THREE, 3), EntryBacked("s3", 2, THREE, [], 8), EntryBacked("s2", 2, THREE, [], 8),
        *elect(Ballot(4, "s3"), "s3", "s2"),
    ],
    "a torn entry replaces another": [
        *STARTED, store("s3", ONE, 1), store("s3", ONE, 2, 8), *elect(TWO, "s1", "s2"), store("s2", TWO, 2, 9),
        torn(TWO), *elect(Ballot(3, "s3"), "s3", "s1"),
    ],
    "entries in a snapshot may be truncated": [
        *STARTED, commit(ONE, 1, "s1", "s2"), ReplicaStarted("s2", 1, 1, 99), LogCut("s2", 1, 1, 0),
    ],
    "an entry is committed and applied": [*STARTED, ValueApplied("s1", 1, 1, 9)],
    "a voter for the loser follows the winner": [
        BallotPromised("s3", Ballot(1, "s3")), *STARTED, store("s3", ONE, 1),
    ],
    "an older entry counts when one of the leader's own follows it": [
        *STARTED, store("s1", ONE, 2, 8), *elect(TWO, "s2", "s3"),
        store("s2", TWO, 2, 9), store("s3", TWO, 2, 9), commit(TWO, 2, "s2", "s3", mark=9),
        LeaderSteppedDown("s1", ONE, "outbid"), LogCut("s1", 2, 2, 1), store("s1", TWO, 2, 9),
    ],
    "a new leader commits what its predecessor had stored": [
        *STARTED, store("s3", ONE, 1), store("s1", ONE, 2, 8), store("s3", ONE, 2, 8), *elect(THREE, "s3", "s2"),
        store("s3", THREE, 3), EntryBacked("s3", 2, THREE, [], 8),
        EntryStored("s2", 2, ONE, [], 8, 3), store("s2", THREE, 3), EntryBacked("s2", 2, THREE, [], 8),
        commit(THREE, 2, "s3", "s2", mark=8), commit(THREE, 3, "s3", "s2"),
    ],
    "the same command at the same index in a later term": [
        *STARTED, store("s1", ONE, 2, 8), *elect(TWO, "s2", "s3"), store("s2", TWO, 2, 8), store("s3", TWO, 2, 8),
        LeaderSteppedDown("s1", ONE, "outbid"), LogCut("s1", 2, 2, 1), store("s1", TWO, 2, 8),
    ],
    "a snapshot takes the place of entries that nobody else has": [
        *STARTED, store("s3", ONE, 1), store("s3", ONE, 2, 8), *elect(TWO, "s2", "s1"),
        store("s2", TWO, 2, 9), store("s1", TWO, 2, 9),
        commit(TWO, 2, "s2", "s1", mark=9), StateReceived("s3", 2, "s2", 5), VotesTrimmed("s3", 1, 2, 0),
        store("s2", TWO, 3), store("s3", TWO, 3),
    ],
    "a former leader truncates unreplicated entries": [
        *STARTED, store("s1", ONE, 2), LeaderSteppedDown("s1", ONE, "outbid"), LogCut("s1", 2, 2, 1),
    ],
}  # fmt: skip


@pytest.mark.parametrize("events", VALID_LOGS.values(), ids=VALID_LOGS.keys())
def test_valid_log_has_no_verdicts(events: list[Event]) -> None:
    assert check_events(*events) == []


@pytest.mark.parametrize(("check", "code", "events"), INVALID_LOGS.values(), ids=INVALID_LOGS.keys())
def test_invalid_log_is_reported(
    check: str, code: str, events: list[Event], format_verdict: Callable[[Verdict], str]
) -> None:
    verdicts = check_events(*events)
    assert [(verdict.check, verdict.code) for verdict in verdicts] == [(check, code)]
    assert verdicts[0].status == INVALID
    assert verdicts[0].seq == verdicts[0].entries[-1] == len(events)
    assert "{" not in format_verdict(verdicts[0])


def test_crashed_leader_may_truncate_its_log() -> None:
    assert check_events(*STARTED, store("s1", ONE, 2), NodeKilled("s1", 0), LogCut("s1", 2, 2, 1)) == []


def test_a_configuration_does_not_count_the_entries_of_a_leader_that_lacked_it() -> None:
    four, three = ("s1", "s2", "s3", "s4"), ("s1", "s2", "s3")
    events = [
        RunStarted("test", 1, tuple(MachineSpec(node, "storage") for node in four), {"terms": True}),
        ConfigurationInForce(0, four, (0,) * 4, 3, 3, 1),
        *elect(ONE, *three),
        *(store(node, ONE, index) for index in (1, 2) for node in ("s1", "s2")),
        *elect(THREE, "s3", "s4", "s2"),
        LeaderSteppedDown("s1", ONE, "outbid"),
        *(LogCut(node, 1, 2, 0) for node in ("s1", "s2")),
        *(store(node, THREE, 1, 8) for node in three),
        commit(THREE, 1, *three, mark=8),
        ConfigurationChosen(1, "remove", "s4", three, (0,) * 3, 2, 2, 1, 2),
        ConfigurationInForce(1, three, (0,) * 3, 2, 2, 2),
        store("s3", THREE, 2, 9),
    ]
    assert Checker().on_entries([Entry(seq, seq, None, event) for seq, event in enumerate(events)]) == []

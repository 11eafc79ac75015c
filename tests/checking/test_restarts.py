"""A restart is compared with what the replica had stored, allowing for what disk faults did."""

from __future__ import annotations

from typing import Any

import pytest

from app.checking.invariants import Checker
from app.consensus.events import BallotPromised, VoteCast
from app.consensus.log_events import EntryStored, LogCut, ReplicaStarted
from app.faults.events import DiskChanged
from app.vocabulary.base import Entry, Event
from app.vocabulary.events import MachineSpec, RunStarted
from app.vocabulary.ids import ZERO, Ballot

ONE, TWO, THREE = Ballot(1, "s2"), Ballot(2, "s3"), Ballot(3, "s2")
MARK = 7


def verdicts_of(is_raft: bool, *events: Event) -> list[Any]:
    machines = tuple(MachineSpec(f"s{n}", "storage") for n in (1, 2, 3))
    log = enumerate((RunStarted("test", 1, machines, {"terms": is_raft}), *events))
    verdicts = Checker().on_entries([Entry(seq, seq, None, event) for seq, event in log])
    return [verdict for verdict in verdicts if verdict.check != "votes-safe"]


def restart(promised: Ballot, *slots: int, applied: int = 0, base: Ballot = ZERO, mark: int = MARK) -> Event:
    return ReplicaStarted("s1", applied, 0, 0, promised, tuple((n, n, ONE, n * mark) for n in slots), base)


def fault(reason: str, *lost: int) -> Event:
    return DiskChanged("s1", reason, (), tuple(("vote", f"{slot}/s1", None) for slot in lost))


STORED = [BallotPromised("s1", ONE), *(VoteCast("s1", slot, ONE, [], MARK, slot) for slot in (1, 2, 3))]
TORN_VOTE = DiskChanged("s1", "torn", (), (("vote", "4/s1", {"slot": 4, "node": "s1", "ballot": [1, "s2"]}),))
TORN_PROMISE = DiskChanged("s1", "torn", (), (("node", "s1", {"promised": [2, "s3"]}),))
LOST_PROMISE = DiskChanged("s1", "damaged", (), (("node", "s1", None), ("node", "s1", {"state": "up"})))

BOTH: dict[str, tuple[list[Event], str]] = {
    "everything is recovered": ([restart(ONE, 1, 2, 3)], ""),
    "the snapshot covers the missing votes": ([restart(ONE, 3, applied=2, base=ONE)], ""),
    "an earlier release reports nothing": ([ReplicaStarted("s1", 0, 0, 0)], ""),
    "the disk was wiped": ([fault("wiped"), restart(ZERO)], ""),
    "the promise was damaged": ([LOST_PROMISE, restart(ZERO, 1, 2, 3)], ""),
    "a vote was damaged": ([fault("damaged", 3), restart(ONE, 1, 2)], ""),
    "a torn vote is recovered": ([TORN_VOTE, restart(ONE, 1, 2, 3, 4)], ""),
    "the promise is lost": ([restart(ZERO, 1, 2, 3)], "promise-not-recovered"),
    "a torn promise is lost": ([TORN_PROMISE, restart(ONE, 1, 2, 3)], "promise-not-recovered"),
    "the last vote is lost": ([restart(ONE, 1, 2)], "vote-not-recovered"),
    "more is lost than was damaged": ([fault("damaged", 3), restart(ONE, 1)], "vote-not-recovered"),
    "a vote is invented": ([restart(ONE, 1, 2, 3, 4)], "vote-not-stored"),
    "the values are changed": ([restart(ONE, 1, 2, 3, mark=8)], "values-not-recovered"),
}
PAXOS: dict[str, tuple[list[Event], str]] = {
    "a vote after a gap is lost": ([fault("damaged", 2), restart(ONE, 1)], "vote-not-recovered"),
    "an overwritten vote returns": (
        [BallotPromised("s1", TWO), VoteCast("s1", 3, TWO, [], MARK, 3), restart(TWO, 1, 2, 3)], "vote-not-recovered",
    ),
}  # fmt: skip
RAFT: dict[str, tuple[list[Event], str]] = {
    "entries after a gap are dropped": ([fault("damaged", 2), restart(ONE, 1)], ""),
    "a torn installation conflicts": ([fault("torn"), restart(ONE, applied=2, base=TWO)], ""),
    "a torn installation leaves older terms": ([fault("torn", 1, 2), restart(ONE, applied=2, base=TWO)], ""),
    "a torn installation matches": ([fault("torn"), restart(ONE, applied=2, base=ONE)], "vote-not-recovered"),
    "only a torn write explains a conflict": ([restart(ONE, applied=2, base=TWO)], "vote-not-recovered"),
    "the vote is forgotten": ([restart(Ballot(1, ""), 1, 2, 3)], "promise-not-recovered"),
    "the vote is for another server": ([restart(Ballot(1, "s3"), 1, 2, 3)], "promise-not-recovered"),
    "a removed entry returns": ([LogCut("s1", 3, 3, 2), restart(ONE, 1, 2, 3)], "vote-not-stored"),
    "a committed entry is lost": (
        [BallotPromised("s2", ONE), VoteCast("s2", 1, ONE, [], MARK, 1), restart(ONE)], "committed-entry-dropped",
    ),
}  # fmt: skip
CASES = [
    pytest.param(is_raft, *case, id=f"{'raft' if is_raft else 'paxos'}: {name}")
    for is_raft, own in ((False, PAXOS), (True, RAFT))
    for name, case in (BOTH | own).items()
]


@pytest.mark.parametrize(("is_raft", "events", "code"), CASES)
def test_restart_is_compared_with_the_disk(is_raft, events, code, format_verdict) -> None:
    verdicts = verdicts_of(is_raft, *STORED, *events)
    assert [verdict.code for verdict in verdicts] == ([code] if code else [])
    assert not any("{" in format_verdict(verdict) for verdict in verdicts)


def test_entry_that_a_torn_write_deleted_is_not_a_predecessor() -> None:
    leader = [EntryStored("s2", 3, TWO, [], 8, 3), EntryStored("s2", 4, THREE, [], 9, 4)]
    follower = EntryStored("s1", 4, THREE, [], 9, 4)
    assert verdicts_of(True, *STORED, *leader, fault("torn", 3), follower) == []
    assert [verdict.check for verdict in verdicts_of(True, *STORED, *leader, follower)] == ["log-matching"]

"""The invariants from the literature, and how Synod checks each one.

The names follow `shared/conformance/consensus/invariants.json`, which gives their sources and definitions.
"""

from __future__ import annotations

import re

from msgspec import Struct

ONLINE = "online"
TEST = "test"
TRANSLATED = "translated"
NOT_TRUE = "not-true"
STATES = (ONLINE, TEST, TRANSLATED, NOT_TRUE)
"""Checked in every run, covered by a test, checked in a form adapted to Multi-Paxos, or true only of other protocols."""


class Row(Struct, frozen=True):
    """One invariant.

    check: IDs from `CHECKS`, or a test file for TEST. For NOT_TRUE, the checks used for other protocols.
    why: a short explanation of how it is checked.
    """

    name: str
    state: str
    check: tuple[str, ...]
    why: str

    @property
    def id(self) -> str:
        """The row's first name in kebab case, which identifies the translations of `why`."""
        first = re.split(r",| [/(]", self.name)[0]
        return re.sub(r"[^a-z0-9]+", "-", first.lower())


TABLE: tuple[Row, ...] = (
    Row(
        "Consistency (Consensus.Inv)",
        ONLINE,
        ("agreement", "validity"),
        "Votes are recounted in each slot, and every operation in a value must have been proposed.",
    ),
    Row(
        "TypeOK",
        TEST,
        ("tests/properties/test_state_fold.py",),
        "Types are checked statically (mypy --strict). The state derived from the log is compared with the nodes "
        "at every step.",
    ),
    Row(
        "VotesSafe",
        ONLINE,
        ("votes-safe",),
        "Checked at the first vote in a ballot: no lower ballot can still reach a quorum for another value.",
    ),
    Row(
        "OneValuePerBallot / OneVote",
        ONLINE,
        ("one-value-per-ballot",),
        "All votes in the same ballot and slot carry the same value checksum.",
    ),
    Row(
        "ChosenAt / chosen",
        ONLINE,
        ("quorums",),
        "A leader that reports a chosen value must list a quorum of the slot's configuration whose votes are on disk.",
    ),
    Row(
        "SafeAt, NoneOtherChoosableAt, ShowsSafeAt",
        ONLINE,
        ("votes-safe", "leader-completeness"),
        "votes-safe computes SafeAt and NoneOtherChoosableAt. ShowsSafeAt is checked through its consequences.",
    ),
    Row(
        "Paxos.Inv part 2",
        TEST,
        ("tests/properties/test_state_fold.py",),
        "The votes derived from the log equal the votes on the disks.",
    ),
    Row(
        "Paxos.Inv part 3",
        ONLINE,
        ("promises", "votes", "votes-safe", "one-value-per-ballot"),
        "Promises are honoured and the first vote in each ballot is safe. The log does not list the votes that a "
        "promise reports, so tests/checking/test_promises.py compares them with the votes cast.",
    ),
    Row(
        "Refinement Paxos => Voting => Consensus",
        TEST,
        ("tests/consensus/test_single_slot.py",),
        "One slot is explored under every delivery order and checked against Voting.tla.",
    ),
    Row(
        "VInv1..VInv4",
        ONLINE,
        ("one-value-per-ballot", "votes-safe", "votes"),
        "Each acceptor casts at most one vote per ballot. Votes are safe, agree within a ballot and respect the promise.",
    ),
    Row(
        "Linearizability (MultiPaxos-SMR)",
        ONLINE,
        ("linearizability",),
        "Every client operation on every key is checked when it completes.",
    ),
    Row(
        "No deadlock before all requests are acknowledged",
        TRANSLATED,
        ("progress",),
        "A majority that is connected both ways must decide something within a bound, or the run is reported as stalled.",
    ),
    Row(
        "QuorumIntersection",
        ONLINE,
        ("configurations",),
        "|Q1| + |Q2| > n in every configuration. Each slot has one configuration, and a new one waits for its window. "
        "In Raft, the majorities of consecutive configurations intersect.",
    ),
    Row(
        "LogInv",
        TRANSLATED,
        ("applied", "equal-states"),
        "Logs have gaps that are filled later, so this is checked on applied prefixes: in order, with the "
        "chosen values and equal state checksums.",
    ),
    Row(
        "MoreThanOneLeaderInv, ElectionSafetyInv",
        ONLINE,
        ("one-leader",),
        "Each ballot or Raft term has at most one leader, and a superseded leader steps down in time.",
    ),
    Row(
        "LogMatchingInv",
        NOT_TRUE,
        ("log-matching", "append-only"),
        "Checked in Raft runs only. In Multi-Paxos, slots are voted on independently, so logs that agree in one "
        "slot can differ in an earlier one.",
    ),
    Row(
        "QuorumLogInv",
        TRANSLATED,
        ("quorums", "recovery"),
        "Every chosen slot has a quorum of votes on disk, and a replica trims only votes that its state includes.",
    ),
    Row(
        "MoreUpToDateCorrectInv, LeaderCompletenessInv",
        TRANSLATED,
        ("leader-completeness",),
        "The new leader's quorum reports every chosen slot, as a vote or as applied state. Only Raft compares whole logs.",
    ),
    Row(
        "CommittedIsDurableInv",
        ONLINE,
        ("quorums", "recovery"),
        "Only votes on disk count. A restart recovers them, and a snapshot that includes every trimmed slot.",
    ),
    Row(
        "slotValid",
        TRANSLATED,
        ("agreement", "quorums", "recovery"),
        "Each slot has at most one chosen value, backed by a quorum. A slot is applied before it is trimmed.",
    ),
    Row(
        "MARKERS_VALID",
        TRANSLATED,
        ("applied", "recovery"),
        "The markers are a replica's applied and trimmed slots. Neither moves back, and trimming never passes applying.",
    ),
    Row(
        "RESULTS_OK / APPENDS_LINEARIZABLE",
        ONLINE,
        ("linearizability", "exactly-once"),
        "Results are consistent with a single store. `synod check` checks appends against their model.",
    ),
)

"""Raft's rules for committing and voting, on a program's reports. They name a wrong step before it loses data.

A node's last report may be outdated, so a commit with too few reported copies is only a suspicion. Later reports can
prove it: the majority behind a correct commit keeps the entry for ever, so a node that lacks it afterwards was not part
of that majority. A `seq` is an event's position in the simulation's event log.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from msgspec import Struct

from app.checking.logs import Logs
from app.checking.verdict import INVALID, Verdict
from app.vocabulary.ids import NodeId

COMMIT_RULE, VOTE_RULE = "commit-rule", "election-restriction"
SUSPICIONS_MAX = 64
_LEARNER = re.compile(r'"role"\s*:\s*"[^"]{0,20}(?i:learner)')


def reports_learner(command: Mapping[str, Any]) -> bool:
    """Return whether a logged command has the report of a learner. The events show it as a follower."""
    return any(map(_LEARNER.search, command.get("reports", ())))


class Position(NamedTuple):
    """Identifies an entry. The log that ends at the greater position is more up to date. (Raft, 5.4.1)"""

    term: int
    slot: int


class Report(NamedTuple):
    """A node's state at one report.

    given: the fields in this report. The others may be outdated.
    is_current: it is the last report of its turn, and the node has loaded its state.
    vote_seq, commit_seq: the latest change of the term or the vote, and of the commit index.
    """

    seq: int
    node: NodeId
    given: tuple[str, ...]
    is_current: bool
    term: int
    vote: NodeId
    vote_seq: int
    leads: bool
    commit: int
    commit_seq: int
    snapshot: Position
    last: int


class Shortage(Struct):
    """The claim that fewer than `needed` nodes had an entry.

    open: the nodes whose last report lacked it, and that have not reported since.
    witnesses: the seq of one later report from each node that still lacked it.
    """

    entry: Position
    needed: int
    open: list[NodeId]
    witnesses: list[int] = []


class Suspicion(NamedTuple):
    """A commit that is wrong if all of its shortages are proven."""

    code: str
    report: Report
    shortages: list[Shortage]


class ReportedSteps:
    """Checks each commit of a leader and each vote.

    in_order: reports are recorded when they are made. In real time they may be late.
    has_learners: not all nodes vote, so the size of a majority is unknown.
    doubts, first_doubt: how many commits were suspected, and the report of the first.
    _commits: node -> its process's last report with a commit index.
    _log_ends: node -> the end of its process's last reported log, and the term and the vote at that time.
    _campaigns: candidate -> its report and the end of its log, until it hears from a peer and so may have won.
    _hears_peer: node -> whether its latest input came from a peer.
    """

    def __init__(self, nodes: Iterable[NodeId], logs: Logs, exercised: set[str]) -> None:
        self._logs, self._exercised = logs, exercised
        self._compacted = dict.fromkeys(nodes, 0)
        self._size = len(self._compacted)
        self.in_order, self.has_learners = True, False
        self.doubts = self._highest_commit = self._highest_led_term = 0
        self.first_doubt: Report | None = None
        self._suspicions: list[Suspicion] = []
        self._commits: dict[NodeId, Report] = {}
        self._log_ends: dict[NodeId, tuple[Position, int, NodeId]] = {}
        self._campaigns: dict[NodeId, tuple[Report, Position]] = {}
        self._hears_peer: dict[NodeId, bool] = {}

    def on_input(self, node: NodeId, sender: str) -> None:
        self._hears_peer[node] = sender in self._compacted
        if self._hears_peer[node]:
            self._campaigns.pop(node, None)

    def on_killed(self, node: NodeId) -> None:
        self._commits.pop(node, None)
        self._log_ends.pop(node, None)

    def on_report(self, report: Report) -> list[Verdict]:
        """Return the wrong step that this report shows or proves, if any."""
        node = report.node
        self._compacted[node] = report.snapshot.slot
        if report.leads:
            self._highest_led_term = max(self._highest_led_term, report.term)
        if "commit" in report.given:
            if report.leads and report.commit > self._highest_commit and not self.has_learners:
                self._examine_commit(report)
            self._commits[node], self._highest_commit = report, max(self._highest_commit, report.commit)
        if "log" not in report.given or not report.is_current:
            return []
        return self._test_suspicions(report) or self._check_vote(report)

    # Commits

    def _has(self, node: NodeId, entry: Position) -> bool:
        return entry.slot <= self._compacted[node] or self._logs.term_at(node, entry.slot) == entry.term

    def _shortage(self, entry: Position, needed: int) -> Shortage:
        return Shortage(entry, needed, [node for node in self._compacted if not self._has(node, entry)])

    def _is_possible(self, shortages: list[Shortage]) -> bool:
        return all(self._size - len(one.open) - len(one.witnesses) < one.needed for one in shortages)

    def _examine_commit(self, report: Report) -> None:
        node, majority, before = report.node, self._size // 2 + 1, self._commits.get(report.node)
        entry = Position(self._logs.term_at(node, report.commit), report.commit)
        if not entry.term or (entry.term != report.term and "log" not in report.given):
            return
        self._exercised.add(COMMIT_RULE)
        found = [Suspicion("reported-minority-commit", report, [self._shortage(entry, majority)])]
        # A commit index that a leader reports for the first time may be from its time as a follower.
        if entry.term < report.term and before is not None and before.leads and before.term == report.term:
            # An old entry is safe if every node has it, or a majority has a later one of this term. (Raft, 5.4.2)
            shortages = [self._shortage(entry, self._size)]
            later = range(report.commit + 1, report.last + 1)
            if own := next((slot for slot in later if self._logs.term_at(node, slot) == report.term), 0):
                shortages.append(self._shortage(Position(report.term, own), majority))
            found.append(Suspicion("reported-old-term-commit", report, shortages))
        if found := [suspicion for suspicion in found if self._is_possible(suspicion.shortages)]:
            self.doubts, self.first_doubt = self.doubts + 1, self.first_doubt or report
            self._suspicions += found[: SUSPICIONS_MAX - len(self._suspicions)]

    def _test_suspicions(self, report: Report) -> list[Verdict]:
        for suspicion in () if self.has_learners else self._suspicions:
            # A higher term shows that a report was made after the commit, however late it arrives.
            is_later = self.in_order or report.term > suspicion.report.term
            for shortage in (one for one in suspicion.shortages if report.node in one.open):
                if self._has(report.node, shortage.entry):
                    shortage.open.remove(report.node)
                elif is_later:
                    shortage.open.remove(report.node)
                    shortage.witnesses.append(report.seq)
            if all(self._size - len(one.witnesses) < one.needed for one in suspicion.shortages):
                return [self._wrong_commit(report.seq, suspicion)]
        self._suspicions = [one for one in self._suspicions if self._is_possible(one.shortages)]
        return []

    def _wrong_commit(self, seq: int, suspicion: Suspicion) -> Verdict:
        code, report, shortages = suspicion
        fields: dict[str, str | int] = {
            "node": report.node,
            "slot": report.commit,
            "term": report.term,
            "entry_term": shortages[0].entry.term,
            "copies": self._size - len(shortages[0].witnesses),
            "size": self._size,
        }
        witnesses = sorted({witness for one in shortages for witness in one.witnesses})
        return Verdict(COMMIT_RULE, INVALID, seq, (report.commit_seq, *witnesses), code, fields)

    # Votes

    def _check_vote(self, report: Report) -> list[Verdict]:
        """Compare a voter's log with the candidate's, if it was the same before and after the vote."""
        node, end = report.node, report.snapshot
        if report.last > end.slot:
            end = Position(self._logs.term_at(node, report.last), report.last)
        before, self._log_ends[node] = self._log_ends.get(node), (end, report.term, report.vote)
        # Once a term has a leader, logs change, and some programs record that leader as their vote.
        if (
            before is None
            or before[1:] == (report.term, report.vote)
            or report.term <= self._highest_led_term
        ):
            return []
        if report.vote == node and "role" in report.given and not self._hears_peer.get(node):
            self._campaigns[node] = report, end
        if report.vote == node or report.vote not in self._campaigns or before[0] != end:
            return []
        campaign, other = self._campaigns[report.vote]
        if campaign.term != report.term:
            return []
        self._exercised.add(VOTE_RULE)
        if other >= end:
            return []
        fields: dict[str, str | int] = {"node": node, "other": report.vote, "term": report.term}
        fields |= {
            "slot": end.slot,
            "entry_term": end.term,
            "other_slot": other.slot,
            "other_term": other.term,
        }
        proof = (campaign.vote_seq, report.vote_seq)
        return [Verdict(VOTE_RULE, INVALID, report.seq, proof, "reported-vote-for-older-log", fields)]

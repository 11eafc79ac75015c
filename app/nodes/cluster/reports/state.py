"""The state that a program has reported, and the built-in Raft's events for each change of it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from app.consensus.events import BallotPromised, ValueApplied, ValueChosen, ballot_fields
from app.consensus.log_events import (
    CampaignFailed,
    CampaignStarted,
    LeaderBelieved,
    LeaderElected,
    LeaderReady,
    LeaderSteppedDown,
    ReplicaStarted,
)
from app.nodes.cluster.messages import StateReported
from app.nodes.cluster.reports import parsing
from app.nodes.cluster.reports.log import ReportedLog
from app.nodes.cluster.reports.parsing import RAFT_FIELDS, Report
from app.nodes.cluster.wire import ProtocolError, to_json
from app.vocabulary.base import Change, Changes, Event
from app.vocabulary.ids import ZERO, Ballot, NodeId

REPORTED = "reported"
"""The reason that events give for a change of role, since a report has none."""


class LastReport:
    """The part of a node's reports that stays in the cluster state while it is down.

    promised: the term and the vote, or None if it has reported no Raft field.
    fields: free field -> JSON text.
    """

    def __init__(self, node: NodeId) -> None:
        self.node, self.log = node, ReportedLog(node)
        self.promised: Ballot | None = None
        self.fields: dict[str, str] = {}

    def view(self) -> Changes:
        changes: list[Change] = list(self.log.view())
        if self.promised is not None:
            changes.append(("node", self.node, {"promised": ballot_fields(self.promised)}))
        if self.fields:
            changes.append(("report", self.node, dict(self.fields)))
        return changes


class ReportedState:
    """The reports of one process.

    promised: its term, and its vote or "".
    _given: the Raft fields that it has reported.
    _led: the ballot of its latest campaign or leadership.
    _commit: the highest commit index that it has reported, or its snapshot's index.
    _held: how much of that its log has contained.
    """

    def __init__(self, last: LastReport, nodes: tuple[NodeId, ...], accepts_placeholder: bool) -> None:
        self._accepts_placeholder = accepts_placeholder
        self.last, self._node, self._nodes = last, last.node, nodes
        self.role, self.promised, self._led = "follower", ZERO, ZERO
        self._given: set[str] = set()
        self._commit = self._held = 0
        self._snapshot = (0, 0)
        self._is_first = True

    def view(self) -> Changes:
        leading = self.role == "leader"
        memory = {
            "role": self.role,
            "ballot": ballot_fields(self._led),
            "leader": self._node if leading else "",
            "leading": leading,
            "applied": self._commit,
            "chosen": self._commit,
            "last": self.last.log.last,
        }
        return [("memory", self._node, memory)] if self._given else []

    def read(self, lines: Sequence[str], now_us: int, loaded: int | None) -> Iterator[Event]:
        """Yield the events of one turn's reports. Raises ProtocolError.

        Lines with single fields are merged, so that their order within the turn does not matter.
        loaded: the lowest term that shows that the node has loaded its state, or None if it may still be loading.
        """
        merged: Report = {}
        for position, line in enumerate(lines, 1):
            report = parsing.parse(line, self._nodes, self._accepts_placeholder)
            if "log" in merged and ("log" in report or ("snapshot" in report and "log_start" not in merged)):
                logs: Report = {
                    name: merged.pop(name) for name in ("log_start", "log", "snapshot") if name in merged
                }
                yield from self._apply(logs, now_us, None, False)
            merged |= report
            is_last = position == len(lines)
            if is_last or ("term" in report and ("role" in report or "voted_for" in report)):
                yield from self._apply(merged, now_us, loaded if is_last else None, True)
                merged = {}

    def _apply(self, report: Report, now_us: int, loaded: int | None, complete: bool) -> Iterator[Event]:
        given = tuple([name for name in RAFT_FIELDS if name in report])
        fields, log = self._free_fields(report, given), self.last.log
        had_log, was_raft = "log" in self._given, bool(self._given)
        self._given.update(given)
        try:
            if given and not was_raft:
                yield ReplicaStarted(self._node, 0, log.last, 0)
            if given:
                yield from self._change_role(report, was_raft)
                yield from self._change_log(report, had_log, now_us)
                yield from self._change_commit(report, now_us)
        except ProtocolError:
            yield self._reported(fields, (), False)
            raise
        is_loaded = loaded is not None and "term" in report and self.promised.round >= loaded
        yield self._reported(fields, given if complete else (), is_loaded)

    def _reported(self, fields: dict[str, str], given: tuple[str, ...], loaded: bool) -> StateReported:
        first, self._is_first, log = self._is_first, False, self.last.log
        self.last.fields = fields if first else self.last.fields | fields
        last = log.last if self._given else None
        hidden = log.hide_old_entries()
        return StateReported(self._node, dict(fields), given, first, loaded, self._snapshot, last, hidden)

    def _free_fields(self, report: Report, given: tuple[str, ...]) -> dict[str, str]:
        """Return the free fields that changed. Raises ProtocolError."""
        if len(report) == len(given) and self._given:
            return {}
        known = {} if self._is_first else self.last.fields
        fields = {name: to_json(value) for name, value in report.items() if name not in RAFT_FIELDS}
        names = known.keys() | fields.keys()
        for name, text in fields.items():
            too_many = name not in known and len(names) > parsing.FREE_FIELDS_MAX
            if too_many or len(name) > parsing.NAME_MAX or len(text) > parsing.FREE_VALUE_MAX or "\0" in name:
                raise ProtocolError("report-free-field", name.replace("\0", "\ufffd"))
        # A synonym becomes suspicious with the first Raft field, which may come later.
        for name in sorted(names if given and not self._given else names - known.keys()):
            intended = parsing.intended_field(name, bool(given or self._given))
            if intended is not None and intended not in given and intended not in self._given:
                raise ProtocolError("report-name", f"{name} -> {intended}")
        return {name: text for name, text in fields.items() if known.get(name) != text}

    def _change_role(self, report: Report, was_raft: bool) -> list[Event]:
        """Apply the term, the vote and the role. A vote and a leadership end with their term."""
        node, before, old_role = self._node, self.promised, self.role
        term = report.get("term", before.round)
        same_term = term == before.round
        promised = Ballot(term, report.get("voted_for", before.node if same_term else ""))
        role = report.get("role", old_role if same_term or old_role != "leader" else "follower")
        self.role, self.promised, self.last.promised = role, promised, promised
        events: list[Event] = [BallotPromised(node, promised)] if promised != before or not was_raft else []
        if role == old_role and same_term:
            return events
        reason = "outbid" if term > before.round else REPORTED
        if old_role == "leader":
            events.append(LeaderSteppedDown(node, self._led, reason))
        elif old_role == "candidate" and role == "follower":
            events.append(CampaignFailed(node, self._led, reason))
        if role != "follower":
            self._led = Ballot(term, node)
        if role == "candidate":
            events.append(CampaignStarted(node, self._led, REPORTED))
        elif role == "leader":
            events += [LeaderBelieved(node, node, self._led), LeaderElected(node, self._led, (), 0, 0)]
            events.append(LeaderReady(node, self._led, self._commit))
        return events

    def _change_log(self, report: Report, had_log: bool, now_us: int) -> Iterator[Event]:
        """Raises ProtocolError."""
        if "snapshot" in report and report["snapshot"][0] > self._snapshot[0]:
            self._snapshot = (report["snapshot"][0], report["snapshot"][1])
        log, (base, term) = self.last.log, self._snapshot
        if "log" in self._given:
            yield from log.compact(base, term, had_log and base > self._commit)
        if "log" in report:
            start = report.get("log_start", 1)
            if base and "log_start" not in report:
                raise ProtocolError("report-log-start", f"snapshot = [{base},{term}]")
            if not had_log and start > base + 1:
                raise ProtocolError("report-log-start", f"log_start = {start} > {base + 1}")
            yield from log.replace(start, report["log"], self.promised.round, now_us)

    def _change_commit(self, report: Report, now_us: int) -> Iterator[Event]:
        """Raises ProtocolError. A log that shrinks below its commit index is left to the checker."""
        node, log, before = self._node, self.last.log, self._commit
        commit, has_log = max(before, report.get("commit", 0), self._snapshot[0]), "log" in self._given
        if has_log:
            if commit > max(log.last, self._held):
                raise ProtocolError("report-commit", f"commit = {commit} > {log.last}")
            self._held = commit
        if commit == before:
            return
        self._commit = commit
        for index in (
            range(max(before, log.base) + 1, commit + 1) if has_log and self.role == "leader" else ()
        ):
            entry = log.entries[index - log.base - 1]
            yield ValueChosen(node, index, self._led, (), entry.label, entry.mark, now_us - entry.at_us)
        newest = log.at(commit) if has_log else None
        yield ValueApplied(node, before + 1, commit, newest.mark if newest else 0)

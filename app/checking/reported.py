"""Raft's invariants for a user's program, on the states that it reports. (Raft, figure 3)

The rules are those of `terms`, `logs` and `slots`. What differs is the evidence: reports may be rare, late or not yet
durable, so these rules do not depend on the order of two nodes' reports. `reported_steps` has those that do. A `mark`
is the checksum of an entry's term and value, and a `seq` an event's position in the simulation's event log.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from msgspec.structs import replace

from app.checking.groups import Groups
from app.checking.logs import Logs
from app.checking.reported_steps import COMMIT_RULE, VOTE_RULE, Position, Report, ReportedSteps
from app.checking.slots import Slot, Slots, choose
from app.checking.terms import Terms
from app.checking.verdict import INVALID, Verdict
from app.vocabulary.ids import ZERO, Ballot, NodeId

RULES = {
    "one-vote": ("term", "voted_for"),
    "one-leader": ("term", "role"),
    "terms": ("term",),
    "log-matching": ("log",),
    "leader-completeness": ("term", "role", "commit", "log"),
    "agreement": ("commit", "log"),
    COMMIT_RULE: ("term", "role", "commit", "log"),
    VOTE_RULE: ("term", "role", "voted_for", "log"),
}
"""Rule -> the fields that it needs from every node."""


class Stored(NamedTuple):
    """The first report of an entry."""

    node: NodeId
    term: int
    text: str
    seq: int


class Process:
    """What one process of a node has reported.

    promise, election: the seq and the event of its latest term or vote, and of its current leadership.
    compared: the index up to which its committed entries have been compared.
    commits: (index, seq) of each rise of its commit index.
    removed: index -> mark, of the entries up to `commit` that it has removed since then.
    complete: its log has been checked since its election.
    unsettled: the seq of a report that may have outdated its log, or None.
    """

    def __init__(self) -> None:
        self.promise: tuple[int, Any] | None = None
        self.election: tuple[int, Any] | None = None
        self.commit = self.compared = self.base = 0
        self.commits: list[tuple[int, int]] = []
        self.has_log = self.complete = False
        self.unsettled: int | None = None
        self.removed: dict[int, int] = {}

    def commit_seq(self, index: int) -> int:
        """Return the event that raised the commit index to this index or beyond."""
        return self.commits[bisect_left(self.commits, (index, 0))][1]

    def report(self, seq: int, event: Any) -> Report:
        assert self.promise is not None, "every process starts with a promise"
        vote_seq, promised = self.promise
        return Report(
            seq=seq,
            node=event.node,
            given=event.given,
            is_current=event.loaded,
            term=promised.ballot.round,
            vote=promised.ballot.node,
            vote_seq=vote_seq,
            leads=self.election is not None,
            commit=self.commit,
            commit_seq=self.commits[-1][1] if self.commits else seq,
            snapshot=Position(event.snapshot[1], event.snapshot[0]),
            last=event.last,
        )


class ReportedRaft:
    """Finds the first violation. Later ones are usually its consequences.

    _given: node -> the fields that it has reported.
    _exercised: the rules that have had something to check.
    _votes: node -> term -> (candidate, seq, whether the node has acted on the vote).
    _acted_on: node -> (the highest term on which it has acted, seq).
    _committed: index -> its slot. The ballot of `chosen` has the lowest term in which a node knew of the commit.
    _committed_terms: index -> (term, node, seq), also of snapshots.
    """

    def __init__(self, nodes: Iterable[NodeId]) -> None:
        self._terms = Terms(Groups())
        self._terms.uses_terms = True
        self._logs = Logs(Slots(self._terms), bounded=False)
        self._processes = {node: Process() for node in nodes}
        self._given: dict[NodeId, set[str]] = {node: set() for node in self._processes}
        self._exercised: set[str] = set()
        self._votes: dict[NodeId, dict[int, tuple[NodeId, int, bool]]] = {node: {} for node in self._given}
        self._acted_on: dict[NodeId, tuple[Ballot, int]] = {}
        self._stored: dict[tuple[int, int], Stored] = {}
        self._first_marks: dict[tuple[int, int], int] = {}
        self._committed: dict[int, Slot] = {}
        self._committed_terms: dict[int, tuple[int, NodeId, int]] = {}
        self.steps = ReportedSteps(self._processes, self._logs, self._exercised)
        self.violation: Verdict | None = None
        self._rules: dict[str, Callable[[int, Any], list[Verdict]]] = {
            "ballot-promised": self._on_promised,
            "state-acted-on": self._on_acted_on,
            "leader-elected": self._on_elected,
            "leader-stepped-down": self._on_stepped_down,
            "vote-cast": self._on_stored,
            "entry-stored": self._on_stored,
            "log-cut": self._on_cut,
            "votes-trimmed": self._logs.forget,
            "value-applied": self._on_committed,
            "state-reported": self._on_reported,
            "program-input": self._on_input,
            "node-killed": self._on_killed,
        }
        self.handlers: dict[str, Callable[[int, Any], list[Verdict]]] = dict.fromkeys(
            self._rules, self._check
        )

    @property
    def is_raft(self) -> bool:
        """Whether any node has reported a Raft field."""
        return any(self._given.values()) or self.violation is not None

    def unchecked(self) -> dict[str, list[str]]:
        """Return the rules that were not checked, each with the fields that a node never reported.

        A rule without missing fields had nothing to check, such as no leader or no committed entry.
        """
        everywhere = set.intersection(*self._given.values())
        missing = {rule: [name for name in names if name not in everywhere] for rule, names in RULES.items()}
        exercised = self._exercised - {COMMIT_RULE} if self.steps.has_learners else self._exercised
        return {rule: names for rule, names in missing.items() if names or rule not in exercised}

    def unconfirmed(self) -> list[str]:
        """Return the rules with a step that the reports neither justify nor prove wrong."""
        is_broken = self.violation is not None and self.violation.check == COMMIT_RULE
        is_open = self.steps.doubts and not is_broken and COMMIT_RULE not in self.unchecked()
        return [COMMIT_RULE] if is_open else []

    def finish(self, seq: int) -> list[Verdict]:
        """Check the commits and elections after which a node never reported its log again."""
        for node, process in self._processes.items():
            if process.unsettled is not None and process.has_log and self.violation is None:
                if found := self._check_log(process.unsettled, node):
                    self.violation = replace(found[0], seq=seq)
                    return [self.violation]
        return []

    def _check(self, seq: int, event: Any) -> list[Verdict]:
        if self.violation is None and (found := self._rules[event.__struct_config__.tag](seq, event)):
            self.violation = found[0]
            return found[:1]
        return []

    # Terms, votes and elections

    def _on_promised(self, seq: int, event: Any) -> list[Verdict]:
        node, term, candidate = event.node, event.ballot.round, event.ballot.node
        self._processes[node].promise = (seq, event)
        if not term or not candidate:
            return []
        self._exercised.add("one-vote")
        other, since, _ = self._votes[node].setdefault(term, (candidate, seq, False))
        if other == candidate:
            return []
        fields = {"node": node, "term": term, "candidate": candidate, "other": other}
        return [Verdict("one-vote", INVALID, seq, (since, seq), "reported-two-votes", fields)]

    def _on_acted_on(self, seq: int, event: Any) -> list[Verdict]:
        node, term, votes = event.node, event.ballot.round, self._votes[event.node]
        if event.ballot.node:
            votes[term] = (*votes[term][:2], True)
        self._acted_on[node] = (event.ballot, seq)
        return self._check_term(seq, node)

    def _check_term(self, seq: int, node: NodeId) -> list[Verdict]:
        promise = self._processes[node].promise
        assert promise is not None, "a report of a term is preceded by its promise"
        term, before = promise[1].ballot.round, self._terms.promised.get(node, (ZERO, 0))[0].round
        if term:
            self._exercised.add("terms")
        found = self._terms.check_promise(seq, promise[1])
        return _reword(found, "terms", "reported-term-decreased", node=node, term=term, before=before)

    def _on_elected(self, seq: int, event: Any) -> list[Verdict]:
        if not event.ballot.round:
            return []
        process = self._processes[event.node]
        process.election, process.complete = (seq, event), False
        self._exercised.add("one-leader")
        return _reword(self._terms.check_round(seq, event), "one-leader", "reported-two-leaders")

    def _on_stepped_down(self, seq: int, event: Any) -> list[Verdict]:
        process = self._processes[event.node]
        process.election, process.complete = None, False
        return []

    def _on_input(self, seq: int, event: Any) -> list[Verdict]:
        self.steps.on_input(event.node, event.src)
        return []

    def _on_killed(self, seq: int, event: Any) -> list[Verdict]:
        """Forget what may not have been durable. A single node sends nothing, so that is everything."""
        node = event.node
        self._processes[node] = Process()
        self.steps.on_killed(node)
        self._votes[node] = {term: vote for term, vote in self._votes[node].items() if vote[2]}
        self._terms.promised[node] = self._acted_on.get(node, (ZERO, 0))
        if len(self._processes) == 1:
            self._logs.forget_first_copies()
            for records in (self._first_marks, self._committed, self._committed_terms):
                records.clear()
        return []

    # Logs

    def _on_stored(self, seq: int, event: Any) -> list[Verdict]:
        node, index, term = event.node, event.slot, event.ballot.round
        if (index, event.mark) not in self._stored:
            self._stored[index, event.mark] = Stored(node, term, _text(event.value), seq)
            self._exercised.add("log-matching")
        first_mark = self._first_marks.setdefault((index, term), event.mark)
        if not (found := self._logs.check_matching(seq, event)):
            return []
        first, own = self._stored[index, first_mark], self._stored[index, event.mark]
        fields = {"other": first.node, "value": own.text}
        if first is own:
            return _reword(found, "log-matching", "reported-prefixes-differ", **fields)
        return _reword(found, "log-matching", "reported-entries-differ", **fields, other_value=first.text)

    def _on_cut(self, seq: int, event: Any) -> list[Verdict]:
        """Check that a node keeps what it knows to be committed. A stale leader may overwrite other copies."""
        node, process = event.node, self._processes[event.node]
        for index in range(event.first, min(event.last, process.commit) + 1):
            process.removed[index] = self._logs.mark_at(node, index)
        return (
            self._removed(seq, node, event.first)
            if event.first <= process.compared
            else self._logs.forget(seq, event)
        )

    def _removed(self, seq: int, node: NodeId, index: int) -> list[Verdict]:
        entry = self._stored[index, self._processes[node].removed[index]]
        fields: dict[str, Any] = {"node": node, "slot": index, "term": entry.term, "value": entry.text}
        committed = self._processes[node].commit_seq(index)
        return [Verdict("agreement", INVALID, seq, (committed, seq), "reported-commit-removed", fields)]

    def _on_committed(self, seq: int, event: Any) -> list[Verdict]:
        process = self._processes[event.node]
        process.commit = event.slot_to
        process.commits.append((event.slot_to, seq))
        return []

    def _on_reported(self, seq: int, event: Any) -> list[Verdict]:
        """Check the whole state. The log is current only in a report that has it."""
        node, process = event.node, self._processes[event.node]
        if not event.given:
            return []
        self._given[node].update(event.given)
        if event.loaded and (found := self._check_term(seq, node)):
            return found
        if event.snapshot[0] > process.base:
            process.base = event.snapshot[0]
            if found := self._check_committed_term(seq, node, *event.snapshot):
                return found
        if found := self.steps.on_report(process.report(seq, event)):
            return found
        if "log" not in event.given:
            process.unsettled = seq
            return []
        process.has_log, process.unsettled = True, None
        if event.last < process.commit:
            return self._removed(seq, node, event.last + 1)
        process.removed.clear()
        return self._check_log(seq, node)

    def _check_log(self, seq: int, node: NodeId) -> list[Verdict]:
        process = self._processes[node]
        for index in range(max(process.compared, process.base) + 1, process.commit + 1):
            if found := self._check_commit(seq, node, index):
                return found
        process.compared = process.commit
        if process.election is None or process.complete:
            return []
        process.complete = True
        return self._check_leader(seq, node, self._committed)

    def _check_commit(self, seq: int, node: NodeId, index: int) -> list[Verdict]:
        """Check that nodes agree on a committed entry, and that the current leaders of later terms have it."""
        mark, promise = self._logs.mark_at(node, index), self._processes[node].promise
        entry = self._stored[index, mark]
        assert promise is not None, "every process starts with a promise"
        known_in = Ballot(max(promise[1].ballot.round, entry.term), node)
        slot = self._committed.get(index) or self._committed.setdefault(index, Slot())
        before, proof = slot.chosen, (self._processes[node].commit_seq(index),)
        self._exercised.add("agreement")
        if found := choose(seq, index, known_in, slot, mark, proof):
            assert before is not None, "a conflict needs two commits"
            other = self._stored[index, before[0]]
            fields: dict[str, Any] = {"node": node, "term": entry.term, "value": entry.text}
            fields |= {"other": before[1].node, "other_term": other.term, "other_value": other.text}
            return [
                replace(
                    found[0],
                    code="reported-commits-differ",
                    entries=tuple(sorted({*before[2], *proof})),
                    fields=fields | {"slot": index},
                )
            ]
        if before is not None and before[1].round <= known_in.round:
            return []
        slot.chosen = (mark, known_in, proof)
        found = self._check_committed_term(seq, node, index, entry.term)
        for leader, process in self._processes.items():
            if process.complete and not found:
                found = self._check_leader(seq, leader, (index,))
        return found

    def _check_committed_term(self, seq: int, node: NodeId, index: int, term: int) -> list[Verdict]:
        other_term, other, since = self._committed_terms.setdefault(index, (term, node, seq))
        if other_term == term:
            return []
        fields: dict[str, str | int] = {"node": node, "slot": index, "term": term}
        fields |= {"other": other, "other_term": other_term}
        return [Verdict("agreement", INVALID, seq, (since, seq), "reported-snapshot-differs", fields)]

    def _check_leader(self, seq: int, node: NodeId, indexes: Iterable[int]) -> list[Verdict]:
        process = self._processes[node]
        assert process.election is not None, "only leaders are checked"
        since, ballot = process.election[0], Ballot(process.election[1].ballot.round, "")
        if self._committed:
            self._exercised.add("leader-completeness")
        slots = ((index, self._committed[index]) for index in indexes if index > process.base)
        if not (found := self._logs.check_completeness(seq, node, ballot, slots)):
            return []
        index = int(found[0].fields["slot"])
        chosen = self._committed[index].chosen
        assert chosen is not None, "the entry is committed"
        entry, verdict = self._stored[index, chosen[0]], replace(found[0], entries=(*chosen[2], since))
        fields: dict[str, Any] = {"other": chosen[1].node, "other_term": entry.term, "value": entry.text}
        return _reword([verdict], "leader-completeness", "reported-leader-lacks-entry", **fields)


def _text(labels: list[list[Any]]) -> str:
    """Name an entry as the log grid does."""
    code, *arguments = labels[0] if labels else ("command", "no-op")
    return {"put": "{}={}", "get": "read {}", "cas": "{}:{}→{}", "command": "{}"}[code].format(*arguments)


def _reword(found: list[Verdict], check: str, code: str, **fields: str | int) -> list[Verdict]:
    """Give the verdicts of a shared rule the message for a user's program."""
    return [
        replace(
            one, check=check, code=code, fields=one.fields | fields, entries=tuple(sorted({*one.entries}))
        )
        for one in found
    ]

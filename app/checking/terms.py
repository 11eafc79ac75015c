"""Checks promises, elections and leadership.

A ballot is (round, proposer). A leader is ready once it has applied its own first entry. A replica that loses its
disk rejoins as a new incarnation, which counts as a different voter. A `Group` is a configuration, with the phase-1
and phase-2 quorum sizes `q1` and `q2`. A `seq` is an event's position in the simulation's event log.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

from msgspec.structs import replace

from app.checking.groups import Group, Groups
from app.checking.verdict import INVALID, Verdict, not_checked
from app.vocabulary.ids import ZERO, Ballot, NodeId

KEEP_BALLOTS = 1024
TORN = "torn"
"""The `DiskChanged.reason` of a torn write."""
NEVER_US = 1 << 62
PPM = 1_000_000
ROUNDING_US = 2


class NewestLeader:
    """The highest ballot in which a leader became ready, with its node and entry."""

    __slots__ = ("ballot", "node", "seq")

    def __init__(self, ballot: Ballot, node: NodeId, seq: int) -> None:
        self.ballot, self.node = ballot, node
        self.seq = seq


class ActiveLeader:
    """A current leadership. `successor` is the newer leader, if any, that requires it to step down by `due_us`.

    applied: a slot that it has applied. It is kept up to date only while the leadership is superseded.
    recent_id: messages from this ID on were sent after it became ready, and after its successor did. None if unknown.
    """

    __slots__ = ("applied", "ballot", "due_us", "is_reported", "recent_id", "seq", "successor")

    def __init__(self, ballot: Ballot, seq: int, applied: int) -> None:
        self.ballot, self.seq, self.applied = ballot, seq, applied
        self.is_reported = False
        self.recent_id: int | None = None
        self.successor: NewestLeader | None = None
        self.due_us = NEVER_US

    def is_recent(self, message_id: int) -> bool:
        return self.recent_id is not None and message_id >= self.recent_id


class Terms:
    """Tracks every acceptor's promise and the leader of each ballot.

    Two replicas may both consider themselves leader while the older has not heard of the newer. The "quorums" and
    "votes" checks show that the older one cannot choose values. This class checks that it steps down in time:

    - A ready newer leader had a phase-1 quorum in the configuration of its first entry, and each member of that
      quorum has rejected the older ballot since. Every phase-2 quorum includes such a member, so only a late reply
      from one of them lets the older leader pass a quorum check. (If that entry is in a later configuration, an
      earlier election must have reached the older leader's configuration. There is no other way to learn what was
      chosen there.) It therefore steps down within two periods of `election_us_min`, on a clock that may be slow by
      `drift_ppm_max`. They count from the last of these: the newer leader became ready, a message that such a
      member had sent before then arrived, the configuration changed, or the older leader resumed after a pause.
      Without `check_quorum`, or with `blocking_disk`, which suspends the check, they count from the first heartbeat
      that it receives from a newer leader.
      Manual delivery stops the clocks, so the deadline restarts when it ends.
    - A lease is stronger: while it lasts, no other candidate can get a phase-1 quorum. So a lease read after a
      newer leader is ready is a violation, even if the value happens to be current.

    groups: the voters for each slot.
    uses_terms: ballot rounds are Raft terms. Each has at most one leader, which servers follow even if they voted for
    another candidate, and each later leader commits an already chosen entry again.
    promised: acceptor -> (highest persisted promise, seq).
    elected: ballot -> seq of its election, for the last `KEEP_BALLOTS` ballots.
    _forgotten_round: the highest round among the ballots that were dropped from `elected`.
    _replaced: node -> the highest promise of its earlier incarnations, which may still be on its way.
    _promisers: ballot -> node -> the incarnation that promised it.
    _votes: Raft only: server -> ballot -> seq, for its votes in the last term in which it voted.
    _proposed: Raft only: the proposed configurations, with their numbers. Raft allows a server to use one as
    soon as it is in its log (Ongaro's dissertation, 4.1), so their majorities count too.
    _change_slots: the slots after which a replica learns of a configuration or starts to use it.
    _copied_us: when a fault last duplicated a message. The copy is older than its ID suggests.
    now_us: the time of the current entry.
    has_deadline: a superseded leader has yet to step down, so `overdue` must see each entry.
    """

    def __init__(self, groups: Groups) -> None:
        self.groups = groups
        self.uses_terms = False
        self._rounds: dict[int, tuple[Ballot, int]] = {}
        self.promised: dict[NodeId, tuple[Ballot, int]] = {}
        self.elected: dict[Ballot, int] = {}
        self._forgotten_round = -1
        self._replaced: dict[NodeId, Ballot] = {}
        self._promisers: dict[Ballot, dict[NodeId, int]] = {}
        self._votes: dict[NodeId, dict[Ballot, int]] = {}
        self._proposed: list[tuple[int, Group]] = []
        self._chosen_number = 0
        self._ready: dict[Ballot, tuple[NodeId, int]] = {}
        self._leading: dict[NodeId, ActiveLeader] = {}
        self._newest = NewestLeader(ZERO, "", 0)
        self._step_down_us = NEVER_US
        self._checks_quorum = self._clocks_run = True
        self._change_slots: list[int] = []
        self._copied_us = -1
        self.now_us = 0
        self.has_deadline = False
        self._paused: dict[NodeId, None] = {}
        self.handlers = self._handlers()

    def _handlers(self) -> dict[str, Callable[[int, Any], list[Verdict]]]:
        return {
            "run-started": self._on_run_started,
            "state-given": self._on_state_given,
            "delivery-set": self._on_delivery_set,
            "replica-rejoined": self._on_rejoined,
            "configuration-proposed": self._on_configuration_proposed,
            "configuration-chosen": self._on_configuration_chosen,
            "configuration-in-force": self._extend_deadlines,
            "command-taken": self._on_command,
            "nemesis-acted": self._on_command,
            "ballot-promised": self._on_promised,
            "disk-changed": self._on_disk_changed,
            "leader-elected": self._on_elected,
            "leader-extended": self._on_extended,
            "value-chosen": self._on_chosen,
            "leader-ready": self._on_ready,
            "leader-stepped-down": self._on_leadership_ended,
            "node-killed": self._on_leadership_ended,
            "node-paused": self._on_paused,
            "node-resumed": self._on_resumed,
            "read-served": self._on_served,
        }

    def _on_run_started(self, seq: int, event: Any) -> list[Verdict]:
        constants = event.constants
        self._checks_quorum = bool(constants.get("check_quorum", True)) and not constants.get("blocking_disk")
        period_us = int(constants.get("election_us_min", NEVER_US))
        self._step_down_us = 2 * (period_us * PPM // (PPM - constants.get("drift_ppm_max", 0)) + ROUNDING_US)
        self.uses_terms = bool(event.constants.get("terms", False))
        return []

    def _on_state_given(self, seq: int, event: Any) -> list[Verdict]:
        self.promised |= {node: (ballot, seq) for node, ballot in event.promises}
        return []

    def _on_delivery_set(self, seq: int, event: Any) -> list[Verdict]:
        self._clocks_run = not event.manual
        self._update_deadline()
        return self._extend_deadlines(seq, event)

    def floor(self, ballot: Ballot) -> Ballot:
        """Return the lowest promise that rules out votes in ballots below `ballot`."""
        return Ballot(ballot.round, "") if self.uses_terms else ballot

    def report_forgotten(self, check: str, seq: int, round_: int) -> list[Verdict]:
        """Return UNKNOWN if an election in this round may have been forgotten, and otherwise no verdict."""
        return [not_checked(check, seq, "ballots", KEEP_BALLOTS)] if round_ <= self._forgotten_round else []

    def uncommitted_groups(self) -> list[Group]:
        """Return the configurations that a Raft leader may be using before they are committed."""
        return [group for number, group in self._proposed if number > self._chosen_number]

    def successor_of(self, node: NodeId) -> NewestLeader | None:
        """Return the newer leader that is ready while `node` still leads, if there is one."""
        leadership = self._leading.get(node)
        return None if leadership is None else leadership.successor

    def _on_configuration_proposed(self, seq: int, event: Any) -> list[Verdict]:
        if self.uses_terms:
            members = dict(zip(event.members, event.incarnations, strict=True))
            self._proposed.append((event.number, Group(members, event.q1, event.q2, 0)))
        return []

    def _on_configuration_chosen(self, seq: int, event: Any) -> list[Verdict]:
        self._chosen_number = event.number
        self._change_slots += (event.slot, event.from_slot - 1)
        return self._extend_deadlines(seq, event)

    def _incarnations(self, nodes: Iterable[NodeId]) -> dict[NodeId, int]:
        return {node: self.groups.incarnations.get(node, 0) for node in nodes}

    def _on_rejoined(self, seq: int, event: Any) -> list[Verdict]:
        # The new incarnation has made no promise.
        promise, _ = self.promised.pop(event.node, (ZERO, 0))
        self._replaced[event.node] = max(promise, self._replaced.get(event.node, ZERO))
        self._votes.pop(event.node, None)
        return []

    def _on_promised(self, seq: int, event: Any) -> list[Verdict]:
        ballot = event.ballot
        # A server also records a leader that it follows without having voted for it.
        if self.uses_terms and ballot.node and ballot not in self.elected:
            earlier = self._votes.get(event.node, {}).items()
            votes = self._votes[event.node] = {one: at for one, at in earlier if one.round == ballot.round}
            votes.setdefault(ballot, seq)
        return self.check_promise(seq, event)

    def check_promise(self, seq: int, event: Any) -> list[Verdict]:
        """Check that a promise, or a Raft term, never decreases."""
        before, before_seq = self.promised.get(event.node, (ZERO, 0))
        if event.ballot < self.floor(before):
            fields = {"node": event.node, "ballot": str(event.ballot), "before": str(before)}
            return [Verdict("promises", INVALID, seq, (before_seq, seq), "promise-went-back", fields)]
        self.promised[event.node] = (event.ballot, seq)
        return []

    def _on_disk_changed(self, seq: int, event: Any) -> list[Verdict]:
        """Record a promise that a torn write persisted before the acceptor could report it."""
        for kind, node, fields in event.shown if event.reason == TORN else ():
            if kind == "node" and fields is not None and fields.get("promised"):
                promise = Ballot(*fields["promised"])
                if promise > self.promised.get(node, (ZERO, 0))[0]:
                    self.promised[node] = (promise, seq)
        return []

    def _on_elected(self, seq: int, event: Any) -> list[Verdict]:
        ballot = event.ballot
        before = self.elected.get(ballot)
        if before is not None:
            duplicate_fields: dict[str, str | int] = {"node": event.node, "ballot": str(ballot)}
            return [
                Verdict("one-leader", INVALID, seq, (before, seq), "ballot-elected-twice", duplicate_fields)
            ]
        verdicts = self.check_round(seq, event) if self.uses_terms else []
        verdicts = [self._with_double_vote(verdict, event) for verdict in verdicts]
        verdicts = verdicts or self.report_forgotten("one-leader", seq, ballot.round)
        self.elected[ballot] = seq
        self._promisers[ballot] = self._incarnations(event.promised_by)
        if len(self.elected) > KEEP_BALLOTS:
            oldest = next(iter(self.elected))
            del self.elected[oldest]
            self._promisers.pop(oldest, None)
            self._forgotten_round = max(self._forgotten_round, oldest.round)
        promises = {node: self.promised.get(node, (ZERO, 0)) for node in event.promised_by}
        confirmed = {
            node: since
            for node, (promise, since) in promises.items()
            if self._may_have_promised(promise, ballot)
        }
        groups = self.groups
        # A lagging candidate campaigns in an earlier configuration. It can be elected, although it gains nothing.
        known = [*reversed(groups.groups), *[group for _, group in self._proposed]]
        if any(
            groups.count(confirmed, group) + self._count_replaced(event, group) >= group.q1 for group in known
        ):
            return verdicts
        needed = groups.groups[-1].q1
        fields = {"node": event.node, "ballot": str(ballot), "promises": len(confirmed), "majority": needed}
        proof = (*confirmed.values(), seq)
        verdict = Verdict("quorums", INVALID, seq, proof, "elected-without-majority", fields)
        return [*verdicts, self._with_double_vote(verdict, event)]

    def _count_replaced(self, election: Any, group: Group) -> int:
        """Count the winner's voters that promised as members of the group, and have rejoined since."""
        return sum(
            0 <= group.members.get(node, -1) < self.groups.incarnations.get(node, 0)
            and self._may_have_promised(self._replaced.get(node, ZERO), election.ballot)
            for node in election.promised_by
        )

    def _with_double_vote(self, verdict: Verdict, election: Any) -> Verdict:
        """If one of the winner's voters voted twice in the term, add its votes to the proof."""
        for voter in election.promised_by:
            votes = self._votes.get(voter, {})
            if election.ballot in votes and len(votes) > 1:
                rival = next(one.node for one in votes if one != election.ballot)
                fields = verdict.fields | {"voter": voter, "rival": rival}
                proof = tuple(sorted({*verdict.entries, *votes.values()}))
                return replace(verdict, fields=fields, entries=proof)
        return verdict

    def _may_have_promised(self, promise: Ballot, ballot: Ballot) -> bool:
        """Return whether an acceptor whose latest promise is `promise` may have promised `ballot`."""
        return promise == ballot or (
            promise > ballot and (not self.uses_terms or promise.round > ballot.round)
        )

    def check_round(self, seq: int, event: Any) -> list[Verdict]:
        """Check that at most one leader is elected per term. (Raft, figure 3: election safety)"""
        ballot = event.ballot
        other, before = self._rounds.setdefault(ballot.round, (ballot, seq))
        if len(self._rounds) > KEEP_BALLOTS:
            del self._rounds[next(iter(self._rounds))]
        if other == ballot:
            return []
        fields: dict[str, str | int] = {"node": event.node, "term": ballot.round, "other": other.node}
        return [Verdict("one-leader", INVALID, seq, (before, seq), "two-leaders-in-a-term", fields)]

    def _on_extended(self, seq: int, event: Any) -> list[Verdict]:
        if event.ballot in self._promisers:
            self._promisers[event.ballot] = self._incarnations(
                [node for node in event.promised_by if self.promised.get(node, (ZERO, 0))[0] >= event.ballot]
            )
        return []

    def _on_chosen(self, seq: int, event: Any) -> list[Verdict]:
        """Check that a phase-1 quorum of the slot's own configuration promised the leader's ballot.

        A promise does not count for a later incarnation of the replica that made it.
        """
        if self.uses_terms:
            return []  # In Raft, storing an entry of a term implies being in that term.
        promisers = self._promisers.get(event.ballot)
        if promisers is None:
            return self.report_forgotten("quorums", seq, event.ballot.round)
        group = self.groups.at(event.slot)
        promises = 0
        for node, incarnation in group.members.items():
            if promisers.get(node, -1) >= incarnation:
                promises += 1
        if promises >= group.q1:
            return []
        ballot = event.ballot
        fields = {"node": event.node, "ballot": str(ballot), "slot": event.slot, "promises": len(promisers)}
        proof = (self.elected[ballot], seq)
        return [Verdict("quorums", INVALID, seq, proof, "chosen-without-promises", fields)]

    def _on_ready(self, seq: int, event: Any) -> list[Verdict]:
        node, ballot = event.node, event.ballot
        verdicts: list[Verdict] = []
        other = self._ready.get(ballot)
        if ballot.node.partition("+")[0] != node or (other is not None and other[0] != node):
            proof = (other[1], seq) if other is not None else (seq,)
            fields: dict[str, str | int] = {"node": node, "ballot": str(ballot)}
            verdicts.append(Verdict("one-leader", INVALID, seq, proof, "ballot-with-two-leaders", fields))
        self._ready[ballot] = (node, seq)
        if len(self._ready) > KEEP_BALLOTS:
            del self._ready[next(iter(self._ready))]
        self._leading[node] = ActiveLeader(ballot, seq, event.slot)
        if ballot > self._newest.ballot:
            self._newest = NewestLeader(ballot, node, seq)
        for leadership in self._leading.values():
            if leadership.successor is None and leadership.ballot < self._newest.ballot:
                leadership.successor, leadership.recent_id = self._newest, None
                if self._checks_quorum:
                    leadership.due_us = self.now_us + self._step_down_us
        self._update_deadline()
        return verdicts

    def _update_deadline(self) -> None:
        self.has_deadline = self._clocks_run and any(
            leadership.successor is not None and not leadership.is_reported and node not in self._paused
            for node, leadership in self._leading.items()
        )

    def _extend_deadline(self, node: NodeId) -> None:
        leadership = self._leading.get(node)
        if leadership is not None and leadership.due_us < NEVER_US:
            leadership.due_us = self.now_us + self._step_down_us

    def _extend_deadlines(self, seq: int, event: Any) -> list[Verdict]:
        for node in self._leading:
            self._extend_deadline(node)
        return []

    def _on_command(self, seq: int, event: Any) -> list[Verdict]:
        if event.command.get("type") == "duplicate-message":
            self._copied_us = self.now_us
            for leadership in self._leading.values():
                leadership.recent_id = None
        return []

    def _follow_delivery(self, event: Any, leadership: ActiveLeader) -> None:
        """Restart a deadline at a late reply, or start one at a newer leader's heartbeat."""
        if leadership.successor is None or event.src not in self.promised:
            return
        sender = self._leading.get(event.src)
        if not leadership.is_recent(event.id):
            if self.promised[event.src][0] != leadership.ballot:
                self._extend_deadline(event.dst)
        elif (
            event.kind == "heartbeat"
            and sender
            and sender.ballot > leadership.ballot
            and sender.is_recent(event.id)
        ):
            leadership.due_us = min(leadership.due_us, self.now_us + self._step_down_us)

    def _follow_applied(self, node: NodeId, slot: int) -> None:
        """Restart a leader's deadline if it has reached the choice or the start of a configuration."""
        leadership = self._leading.get(node)
        if leadership is not None:
            if any(leadership.applied < change <= slot for change in self._change_slots):
                self._extend_deadline(node)
            leadership.applied = slot

    def overdue(self, seq: int, event: Any) -> list[Verdict]:
        """Report the leaders that have missed their step-down deadline, once each."""
        tag = event.__struct_config__.tag
        if tag in ("value-applied", "state-received"):
            self._follow_applied(event.node, event.slot_to if tag == "value-applied" else event.slot)
        elif tag == "message-delivered" and event.dst in self._leading:
            self._follow_delivery(event, self._leading[event.dst])
        elif tag == "message-sent" and self.now_us > self._copied_us:
            for leadership in self._leading.values():
                if leadership.recent_id is None:
                    leadership.recent_id = event.id
        verdicts: list[Verdict] = []
        for node, leadership in self._leading.items():
            if leadership.due_us < self.now_us and node not in self._paused and not leadership.is_reported:
                leadership.is_reported = True
                verdicts += self._superseded_verdicts("two-leaders", seq, node, leadership)
        if verdicts:
            self._update_deadline()
        return verdicts

    def _superseded_verdicts(
        self, code: str, seq: int, node: NodeId, leadership: ActiveLeader
    ) -> list[Verdict]:
        if leadership.successor is None:
            return []
        fields: dict[str, str | int] = {
            "node": leadership.successor.node,
            "other": node,
            "ballot": str(leadership.successor.ballot),
        }
        proof = tuple(sorted({leadership.seq, leadership.successor.seq, seq}))
        return [Verdict("one-leader", INVALID, seq, proof, code, fields)]

    def _on_served(self, seq: int, event: Any) -> list[Verdict]:
        leadership = self._leading.get(event.node)
        if leadership is None or event.how != "lease":
            return []
        return self._superseded_verdicts("lease-outlived", seq, event.node, leadership)

    def _on_leadership_ended(self, seq: int, event: Any) -> list[Verdict]:
        self._leading.pop(event.node, None)
        self._paused.pop(event.node, None)
        self._update_deadline()
        return []

    def _on_paused(self, seq: int, event: Any) -> list[Verdict]:
        self._paused[event.node] = None
        self._update_deadline()
        return []

    def _on_resumed(self, seq: int, event: Any) -> list[Verdict]:
        self._paused.pop(event.node, None)
        self._extend_deadline(event.node)
        self._update_deadline()
        return []

"""The steps of one value: from its request, through the votes for it, until it is learned or lost."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.consensus.configuration import node_of
from app.consensus.events import ValueApplied, ValueChosen, VoteCast
from app.consensus.initial import StateGiven
from app.consensus.log_events import StateReceived
from app.consensus.state import LeaderStarted
from app.experiments.follow.election import ACCEPT, DECIDE, LEARN
from app.experiments.follow.messages import plain
from app.experiments.follow.request import RequestStory
from app.experiments.follow.story import Progress, RuleQuery, Sent, host_of
from app.vocabulary.base import Entry
from app.vocabulary.ids import ZERO, Ballot
from app.vocabulary.replicated import ClientReply, ClientRequest, Value, label_of
from app.world.world import World


def proposals_in(message: Any) -> Iterator[tuple[int, Value, int]]:
    """Yield (slot, value, checksum) for each value that a message asks its receiver to store."""
    if message.KIND == "accept":
        yield getattr(message, "slot", 1), message.value, message.mark
    elif message.KIND == "append":
        for one in message.entries:
            yield one.index, one.value, one.mark


class Placement:
    """The subject in one slot. A retried request can be in several, each of which is an attempt.

    holders: replica -> the ballot of its copy.
    ballot, replies: the latest ballot that proposed it, and the replicas whose replies its leader has counted.
    sent, received: the (sender, receiver) of the replies in that ballot.
    is_late: a deposed leader proposed it after the slot had been decided.
    """

    def __init__(self, mark: int) -> None:
        self.mark = mark
        self.holders: dict[str, Ballot] = {}
        self.ballot = ZERO
        self.replies: set[str] = set()
        self.sent: set[tuple[str, str]] = set()
        self.received: set[tuple[str, str]] = set()
        self.lost = self.is_late = False


class EntryStory(RequestStory):
    """Follows a client's request, the value in a slot, or an election and the winner's first entry.

    command: the position of the command that started the request.
    entry: (slot, checksum) of the value.
    """

    def __init__(
        self, world: World, command: int = -1, entry: tuple[int, int] = (0, 0), candidate: str = ""
    ) -> None:
        super().__init__(world, command, candidate)
        self.subject = {"kind": "election", "node": candidate} if candidate else {"kind": "entry"}
        self._entry = entry
        self._decided_to: int = getattr(host_of(world).observer, "applied", 0)
        self._placements: dict[int, Placement] = {}
        self._chosen = 0
        self._removed = (-1, "", 0)
        memories = world.view().get("memory", {})
        self._applied: dict[str, int] = {node: one.get("applied", 0) for node, one in memories.items()}
        self.handlers |= {
            "replica-blank": self._on_blank,
            "value-proposed": self._on_value_proposed,
            StateGiven: self._on_state_given,
            VoteCast: self._on_stored,
            "entry-stored": self._on_stored,
            "log-cut": self._on_cut,
            ValueChosen: self._on_chosen,
            ValueApplied: self._on_applied,
            StateReceived: self._on_applied,
        }

    def on_request_ended(self, is_answered: bool) -> None:
        if not self._placements:
            # A request that timed out may still be held in the network.
            self.settled, self.finished = True, is_answered
        self._update_finished()

    def _on_value_proposed(self, entry: Entry, event: Any) -> None:
        if event.node == self.candidate:
            self.subject["value"] = {"commands": event.value}

    # The current attempt

    @property
    def _current(self) -> int:
        """The slot of the attempt that the phases describe: the chosen one, or else the newest that is not lost."""
        ranks = {slot: (not one.lost, one.ballot, slot) for slot, one in self._placements.items()}
        return self._chosen or max(ranks, key=ranks.__getitem__)

    def update_progress(self) -> None:
        if not self._placements:
            return
        placement = self._placements[self._current]
        if self._chosen and not placement.lost:
            self.progress[ACCEPT:LEARN] = Progress(True), Progress(True)
            return
        # In Paxos, votes count only together with those of the same ballot.
        ballots = list(placement.holders.values())
        count = ballots.count(max([placement.ballot, *ballots])) if self.family == "paxos" else len(ballots)
        copies = Progress(
            count >= self.q2 and not placement.lost, "copies", {"count": count, "needed": self.q2}
        )
        self.progress[ACCEPT:LEARN] = copies, self._decision(placement)
        if self.candidate:
            return
        if placement.lost or placement.is_late:
            # No later election can save this attempt, so it keeps the one in which it was proposed.
            is_given = placement.ballot == ZERO
            self.progress[:ACCEPT] = [Progress(True)] * ACCEPT if is_given else _at_election(placement.ballot)
        elif self.elections or placement.ballot != ZERO:
            self.progress[:ACCEPT] = self.elections.get(
                max(self.elections, default=ZERO), [Progress()] * ACCEPT
            )

    def _decision(self, placement: Placement) -> Progress:
        if placement.lost:
            return Progress(False, "lost")
        if not placement.replies or placement.ballot != max(self.elections, default=ZERO):
            return Progress()
        own = {node_of(placement.ballot)} & placement.holders.keys()
        return Progress(False, "replies", {"count": len(placement.replies | own), "needed": self.q2})

    def _describe_at(
        self, slot: int, code: str, phase: int, node: str, query: RuleQuery | None = None, **fields: Any
    ) -> None:
        """Describe a step of the attempt in a slot. Only the current attempt's steps belong to a phase."""
        if len(self.slots) > 1:
            fields["attempt"] = list(self.slots).index(slot) + 1
        self.describe(code, phase if slot == self._current else None, node, query, slot=slot, **fields)

    # Proposing and storing

    def _on_state_given(self, entry: Entry, event: StateGiven) -> None:
        copies = [vote for vote in event.votes if (vote[1], vote[4]) == self._entry]
        if not copies:
            return
        _, slot, _, labels, mark = copies[0]
        placement = self._place(slot, mark, labels)
        placement.holders = {node: ballot for node, _, ballot, _, _ in copies}
        self.progress[:ACCEPT] = [Progress(True)] * ACCEPT
        chosen = {number: checksum for number, _, checksum in event.chosen}.get(slot)
        if chosen == mark:
            self._chosen, self.settled = slot, True
            self._count_learners()
        elif chosen is not None:
            placement.lost = True
        self.describe("given", ACCEPT, copies[0][0], slot=slot, nodes=list(placement.holders))

    def _is_subject(self, slot: int, value: Value, mark: int, ballot: Ballot) -> bool:
        if self.is_single:
            return ballot.node == self.candidate
        return (slot, mark) == self._entry or any(
            (self._command >= 0 and (one.client, one.number) == self._request)
            or (bool(self.candidate) and one.op == LeaderStarted(self.ballot))
            for one in value
        )

    def _place(self, slot: int, mark: int, labels: list[Any]) -> Placement:
        if slot not in self._placements or self._placements[slot].mark != mark:
            self._placements[slot] = Placement(mark)
            self.settled = bool(self._chosen)
        self.slots[slot] = None
        if not self.candidate:
            self.subject.setdefault("value", {"commands": labels})
        return self._placements[slot]

    def _propose(self, placement: Placement, ballot: Ballot) -> None:
        placement.ballot, placement.replies = ballot, set()
        placement.sent, placement.received = set(), set()
        if ballot != self.ballot or not self.candidate:
            self.progress[:ACCEPT] = self.elections[ballot] = _at_election(ballot)

    def on_sent(self, entry: Entry, sent: Sent) -> bool:
        message: Any = sent.message
        if isinstance(message, ClientRequest | ClientReply):
            return self._on_client_message(sent, message)
        own = [one for one in proposals_in(message) if self._is_subject(*one, message.ballot)]
        for slot, value, mark in own:
            known = self._placements.get(slot)
            if known is None or known.mark == mark or known.ballot < message.ballot:
                self._on_proposal_sent(entry, sent, slot, self._place(slot, mark, label_of(value)), value)
        if own:
            return True
        if message.KIND == "commit":
            return bool(self._chosen) and sent.dst not in self._learned
        request = self.request_before(entry)
        slots = (
            [slot for slot, _, _ in proposals_in(request.message) if slot in self.slots] if request else []
        )
        if not slots:
            return super().on_sent(entry, sent)
        if message.KIND not in ("accepted", "appended", "nack"):
            return False
        self._on_reply_sent(entry, sent, slots[-1])
        return True

    def _on_reply_sent(self, entry: Entry, sent: Sent, requested_slot: int) -> None:
        query = self._store_rule(sent.src, entry)
        if not _is_acknowledgement(sent.message):
            self._describe_at(requested_slot, "rejected", ACCEPT, sent.src, query, to=sent.dst)
            return
        for slot, placement in self._acknowledged_by(sent.message):
            if (sent.src, sent.dst) in placement.sent and not self.has_description:
                self._describe_at(slot, "stored-already", ACCEPT, sent.src, query)
            placement.sent.add((sent.src, sent.dst))

    def _on_proposal_sent(
        self, entry: Entry, sent: Sent, slot: int, placement: Placement, value: Value
    ) -> None:
        ballot: Ballot = getattr(sent.message, "ballot", ZERO)
        fields: dict[str, Any] = {"ballot": plain(ballot)}
        if ballot <= placement.ballot:
            if not self.has_description:
                self._describe_at(
                    slot, "resent", LEARN if self._chosen else ACCEPT, sent.src, to=sent.dst, **fields
                )
            return
        is_first = placement.ballot == ZERO and not placement.holders
        self._propose(placement, ballot)
        adoption = RuleQuery(
            "paxos-adopt", sent.src, entry.at_us, where={"slot": slot, "holds": True}, last=True
        )
        if self.is_single:
            self.elect(entry, sent.src, ballot)
            if plain(value) != self.subject.get("value", plain(value)):
                query = adoption._replace(from_us=self.steps[0].at_us)
                self.describe("adopted-other", ACCEPT, sent.src, query, weight=4, other=plain(value))
        elif is_first:
            if self._entry[0]:
                self._await_first_in(value)
            placement.is_late = slot <= max([self._decided_to, *self._applied.values()])
            self._describe_at(
                slot,
                "proposed-late" if placement.is_late else "proposed",
                ACCEPT,
                sent.src,
                weight=2,
                **fields,
            )
        else:
            query_or_none = adoption if self.family == "paxos" else None
            self._describe_at(
                slot, "adopted", ACCEPT, sent.src, query_or_none, weight=4 if query_or_none else 2, **fields
            )

    def _store_rule(self, node: str, entry: Entry, **where: Any) -> RuleQuery | None:
        if self.family == "paxos":
            return self.rule_before("paxos-accept", node, entry, **where)
        delivery = self.delivery_before(entry)
        is_append = delivery is not None and getattr(delivery.event, "kind", "") == "append"
        return self.rule_before("raft-append", node, entry) if is_append else None

    def _is_first_copy(self, entry: Entry, event: VoteCast) -> bool:
        """Return whether a leader stored the subject without sending it to anyone, as a single replica does."""
        if self._command >= 0:
            request = self.request_before(entry)
            return request is not None and list(self._op) in event.value
        first_entry = list(LeaderStarted(self.ballot).label())
        return (event.slot, event.mark) == self._entry or (
            bool(self.candidate) and first_entry in event.value
        )

    def _on_stored(self, entry: Entry, event: VoteCast) -> None:
        placement = self._placements.get(event.slot)
        if placement is None and self._is_first_copy(entry, event):
            placement = self._place(event.slot, event.mark, event.value)
            self._propose(placement, event.ballot)
        if placement is None:
            return
        if placement.mark != event.mark:
            if not self.settled and not placement.lost:
                query = self._store_rule(event.node, entry, slot=event.slot)
                self._describe_at(
                    event.slot, "rival-stored", ACCEPT, event.node, query, other={"commands": event.value}
                )
            self._remove(entry, "overwritten", event.node, event.slot, other={"commands": event.value})
            return
        placement.holders[event.node] = event.ballot
        query = self._store_rule(event.node, entry, slot=event.slot)
        self._describe_at(event.slot, "stored", ACCEPT, event.node, query, ballot=plain(event.ballot))

    def _on_blank(self, entry: Entry, event: Any) -> None:
        for placement in self._placements.values():
            placement.holders.pop(event.node, None)

    def _on_cut(self, entry: Entry, event: Any) -> None:
        for slot in self._placements:
            if event.first <= slot <= event.last:
                self._remove(entry, "removed", event.node, slot)

    def _remove(self, entry: Entry, code: str, node: str, slot: int, **fields: Any) -> None:
        placement = self._placements[slot]
        # Raft removes a conflicting entry and stores the leader's in one write.
        if placement.holders.pop(node, None) is not None or self._removed == (entry.at_us, node, slot):
            self._removed = entry.at_us, node, slot
            placement.lost |= placement.is_late
            self._describe_at(
                slot,
                code,
                DECIDE if placement.lost else ACCEPT,
                node,
                self._store_rule(node, entry, slot=slot) if code != "superseded" else None,
                weight=3 + len(fields),
                **fields,
            )
            self._update_finished()

    # Deciding and learning

    def on_delivered(self, entry: Entry, sent: Sent) -> None:
        message: Any = sent.message
        if not _is_acknowledgement(message):
            super().on_delivered(entry, sent)
            return
        for slot, placement in self._acknowledged_by(message):
            fields: dict[str, Any] = {"sender": sent.src, "ballot": plain(message.ballot)}
            query = self.rule_before(self._commit_rule, sent.dst, entry)
            is_awaited = self.is_single or placement.ballot in self.elections
            if (sent.src, sent.dst) in placement.received:
                self._describe_at(slot, "reply-repeated", DECIDE, sent.dst, query, **fields)
            elif not self.settled and sent.src in placement.holders and is_awaited:
                placement.replies.add(sent.src)
                self._describe_at(slot, "reply-arrived", DECIDE, sent.dst, query, **fields)
            placement.received.add((sent.src, sent.dst))

    def _acknowledged_by(self, reply: Any) -> Iterator[tuple[int, Placement]]:
        for slot, placement in self._placements.items():
            covers = reply.index >= slot if reply.KIND == "appended" else getattr(reply, "slot", 1) == slot
            if covers and placement.ballot == reply.ballot:
                yield slot, placement

    @property
    def _commit_rule(self) -> str:
        return "raft-commit" if self.family == "raft" else "paxos-decide"

    def _on_chosen(self, entry: Entry, event: ValueChosen) -> None:
        placement = self._placements.get(event.slot)
        if placement is None:
            return
        query = RuleQuery(self._commit_rule, event.node, entry.at_us, entry.cause or 0)
        slot, node = event.slot, event.node
        if placement.mark == event.mark and not self._chosen:
            self._chosen, self.settled = slot, True
            if placement.ballot != ZERO and not self.candidate:
                self.progress[:ACCEPT] = _at_election(
                    placement.ballot if event.ballot == ZERO else event.ballot
                )
            self._describe_at(slot, "chosen", DECIDE, node, query, weight=5, voters=list(event.voters))
            self._count_learners()
        elif placement.mark == event.mark and slot != self._chosen:
            self._describe_at(slot, "chosen-again", DECIDE, node, query, weight=4)
        elif placement.mark != event.mark and not placement.lost:
            placement.lost = True
            code = "contradicted" if self._chosen == slot else "lost"
            self._describe_at(slot, code, DECIDE, node, query, weight=5, other={"commands": event.value})
            self._update_finished()

    def _on_applied(self, entry: Entry, event: ValueApplied | StateReceived) -> None:
        applied = event.slot_to if isinstance(event, ValueApplied) else event.slot
        # A Raft server applies the leader's entry while it is still writing it over its own.
        keeps_copy = self.family == "paxos" or isinstance(event, StateReceived)
        for slot, placement in self._placements.items() if keeps_copy else ():
            is_other = (placement.lost or placement.is_late) and slot != self._chosen
            if is_other and slot <= applied and event.node in placement.holders:
                self._remove(entry, "superseded", event.node, slot)
        knew = event.node in self._learned
        self._applied[event.node] = max(applied, self._applied.get(event.node, 0))
        if knew or event.node not in self._learned or self._placements[self._chosen].lost:
            return
        self._count_learners()
        if delivery := self.delivery_before(entry):
            self.also_related.append(getattr(delivery.event, "id", 0))
        where = {} if self.family == "raft" else {"slot": self._chosen}
        query = self.rule_before(f"{self.family}-learn", event.node, entry, **where)
        code = "learned" if isinstance(event, ValueApplied) else "learned-snapshot"
        is_stored = event.node in self._placements[self._chosen].holders
        if code == "learned" and self.family == "raft" and not is_stored:
            code = "learned-while-writing"
        self._describe_at(self._chosen, code, LEARN, event.node, query)

    @property
    def _learned(self) -> set[str]:
        """The nodes that have applied the slot in which the subject was chosen."""
        return {node for node, applied in self._applied.items() if 0 < self._chosen <= applied}

    def _count_learners(self) -> None:
        count, of = len(self._learned.intersection(self._learners())), len(self._learners())
        self.progress[LEARN] = Progress(count >= of, "learned", {"count": count, "of": of})
        self._update_finished()

    def _learners(self) -> tuple[str, ...]:
        return (
            tuple(getattr(self.world.scenario.consensus, "learners", ())) if self.is_single else self.members
        )

    def _update_finished(self) -> None:
        if self._waiting or not self._placements or (self.is_single and not self._chosen):
            return
        placements = self._placements.values()
        is_lost, is_stored = all(one.lost for one in placements), any(one.holders for one in placements)
        self.settled |= is_lost or not is_stored
        self.finished = not is_stored if is_lost else self._learned.issuperset(self._learners())


def _at_election(ballot: Ballot) -> tuple[Progress, Progress]:
    done = Progress(True, "at-election", {"ballot": plain(ballot)})
    return done, done


def _is_acknowledgement(message: Any) -> bool:
    return bool(message.matches if message.KIND == "appended" else message.KIND == "accepted")

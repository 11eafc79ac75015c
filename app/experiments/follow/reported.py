"""The steps of an entry in the log of a user's Raft, which is known only through its state reports."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

import msgspec

from app.consensus.client import OperationInvoked
from app.consensus.events import ValueApplied, ValueChosen, VoteCast
from app.consensus.log_events import StateReceived
from app.experiments.follow.election import ACCEPT, DECIDE
from app.experiments.follow.entry import EntryStory, Placement
from app.experiments.follow.story import Progress, Step
from app.vocabulary.base import Entry
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import ZERO, Ballot
from app.world.world import World

CAUSES_MAX = 40
"""How far back the message or the request that led to a report is looked for."""


class ReportedEntryStory(EntryStory):
    """Synod cannot read a program's messages, so those of the entry are the ones that led to its reports.

    They are known only once the report has arrived, and are then inserted among the earlier steps.

    last_cut_us: when a node last removed an entry at this index. A faulty program may do so after the commit.
    """

    def __init__(self, world: World, entry: tuple[int, int], last_cut_us: int) -> None:
        super().__init__(world, entry=entry)
        self.family, self._last_cut_us = "raft", last_cut_us

    def add_instant(self, entries: Sequence[Entry]) -> None:
        """Read the state reports first and the messages sent after them second, so that each can be a step."""
        tags = [entry.event.__struct_config__.tag for entry in entries]
        end = len(tags) - tags[::-1].index("state-reported") if "state-reported" in tags else 0
        super().add_instant(entries[:end])
        super().add_instant(entries[end:])
        self.queries.clear()
        self._update_finished()
        self.finished &= entries[-1].at_us > self._last_cut_us

    def _propose(self, placement: Placement, ballot: Ballot) -> None:
        self.progress[:ACCEPT] = [Progress(True)] * ACCEPT

    def _is_first_copy(self, entry: Entry, event: VoteCast) -> bool:
        return (event.slot, event.mark) == self._entry

    def _on_stored(self, entry: Entry, event: VoteCast) -> None:
        is_first = not self._placements
        super()._on_stored(entry, event)
        if (event.slot, event.mark) != self._entry:
            return
        if is_first:
            self._add_request(entry, event.value)
        else:
            self._add_cause(entry, event.node, ACCEPT)

    def _on_chosen(self, entry: Entry, event: ValueChosen) -> None:
        if (event.slot, event.mark) == self._entry and not self._chosen:
            self._add_cause(entry, event.node, DECIDE)
        super()._on_chosen(entry, event)

    def _on_applied(self, entry: Entry, event: ValueApplied | StateReceived) -> None:
        slot, mark = self._entry
        placement = self._placements.get(slot)
        # A leader may crash before it reports a commit that it has already announced.
        is_committed = isinstance(event, ValueApplied) and event.slot_to >= slot
        if is_committed and not self._chosen and placement and event.node in placement.holders:
            self._on_chosen(entry, ValueChosen(event.node, slot, ZERO, (), [], mark, 0))
        super()._on_applied(entry, event)

    def _causes(self, entry: Entry) -> Iterator[Entry]:
        """Yield the entries that led to this one, back to a timer."""
        cause = self.cause_of(entry)
        while cause is not None and cause.event.__struct_config__.tag != "timer-fired":
            yield cause
            cause = self.cause_of(cause)

    def _add_cause(self, entry: Entry, node: str, phase: int) -> None:
        """Add the last message from another node that led to a report."""
        for cause in islice(self._causes(entry), CAUSES_MAX):
            if type(cause.event) is MessageSent and cause.event.src != node:
                if cause.event.src in self.members and self.steps and cause.seq > self.steps[0].seq:
                    self._insert(cause, cause.event, phase)
                return

    def _add_request(self, entry: Entry, labels: list[Any]) -> None:
        """Add the client's request and its forwarding, if it led to the entry and has the same arguments."""
        causes = list(islice(self._causes(entry), CAUSES_MAX))
        request = next((one.event for one in causes if type(one.event) is OperationInvoked), None)
        if request is None or not labels or _arguments(request) != labels[0][1:]:
            return
        self._await(request.client, request.session, request.number, request.op)
        for cause in causes:
            if type(cause.event) is MessageSent and cause.event.src != cause.event.dst:
                self._insert(cause, cause.event, None)

    def _insert(self, entry: Entry, sent: MessageSent, phase: int | None) -> None:
        """Add a step for a message, or extend the step of the same broadcast."""
        if sent.id in self.also_related:
            return
        self.also_related.append(sent.id)
        fields = {"node": sent.src, "type": str(sent.label[-1])}
        place = bisect_right(self.steps, entry.seq, key=lambda step: step.seq)
        for step in self.steps[max(0, place - 1) : place + 1]:
            if (step.code, step.at_us) == (
                "program-sent",
                entry.at_us,
            ) and fields.items() <= step.fields.items():
                step.seq, step.fields["to"] = max(step.seq, entry.seq), sorted({*step.fields["to"], sent.dst})
                return
        progress, slots, settled = [Progress()] * self.PHASES, [], False
        if place:
            before = self.steps[place - 1]
            progress, slots, settled = before.progress, before.slots, before.settled
        code = "program-sent" if sent.src in self.members else "program-requested"
        state = progress, [sent.src], slots, "", settled
        self.steps.insert(
            place, Step(entry.seq, entry.at_us, code, {**fields, "to": [sent.dst]}, phase, *state)
        )


def _arguments(request: OperationInvoked) -> list[str]:
    """Return a request's key and values, as an entry's label has them."""
    _, _, function, text = request.op
    value = msgspec.json.decode(str(text))
    if function not in ("read", "write", "cas") or not isinstance(value, list):
        return []
    key, argument = value
    values = {"read": [], "write": [argument], "cas": argument}[str(function)]
    return [msgspec.json.encode(one).decode() for one in (key, *values)]

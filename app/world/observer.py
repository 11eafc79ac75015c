"""What the world sees that no machine can: the state of the log as first applied anywhere, and the tallies."""

from __future__ import annotations

from msgspec import Struct
from msgspec.structs import replace

from app.consensus import PROTOCOLS
from app.consensus.client import OperationEnded, OperationInvoked
from app.consensus.configuration import Configurations, Reconfigure
from app.consensus.keys import KeyValueStore
from app.consensus.state import SessionTable
from app.orchestration.api.application import steps_of
from app.orchestration.api.events import ClientAnswered
from app.orchestration.api.writes import response_event, write_operation
from app.orchestration.client_operations import ApiWrite
from app.orchestration.commands import ApiRequest, UndoRollout
from app.orchestration.manifests.node import machine_of
from app.orchestration.objects.meta import key_of, picture_of
from app.orchestration.objects.node import Node
from app.orchestration.settings import KubeSettings
from app.orchestration.store import ObjectStore
from app.orchestration.store.rollback import problem_of
from app.simulation.machine import UP
from app.vocabulary.base import Command, Event, Fields, Picture, Refused
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.effects import Announce
from app.vocabulary.events import (
    LinkCut,
    LinkHealed,
    NetworkPartitioned,
    NodeKilled,
    NodePaused,
    NodeRestarted,
    NodeResumed,
    PartitionHealed,
)
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import Completion, Outcome, Request
from app.world import fleet
from app.world.events import LeadershipTallied, OperationsTallied
from app.world.host import Host
from app.world.picture import fold

_TELLING: frozenset[type[Event]] = frozenset(
    {
        OperationInvoked,
        OperationEnded,
        *(event for spec in PROTOCOLS.values() for event in spec.leadership),
        NodeKilled,
        NodeRestarted,
        NodePaused,
        NodeResumed,
        NetworkPartitioned,
        PartitionHealed,
        LinkCut,
        LinkHealed,
    }
)


class Rehearsed(Struct, frozen=True):
    """The response that a write would get, and the object before and after it (None if there is none)."""

    kind: str
    key: str
    response: ClientAnswered
    before: Fields | None
    after: Fields | None


def tried(store: ObjectStore, op: ApiWrite) -> Rehearsed:
    """Apply a write to a copy of the store."""
    kind = op.request.kind
    before = store.get(kind, op.key) or store.get(kind, op.key.rpartition("/")[2])
    outcome = store.apply(0, Request("", 0, op))
    response = response_event("", 0, Completion(0, op, outcome.status, outcome.result))
    after = store.get(kind, response.key or op.key)
    pictures = (None if thing is None else picture_of(thing) for thing in (before, after))
    return Rehearsed(kind, response.key or op.key, response, *pictures)


class Observer:
    """A `Witness`.

    state, configurations: fed with each slot when the first replica announces it.
    applied: the last such slot.
    operations, leadership: the tallies as last told, None before.
    stirred: the latest entry after which somebody else may lead, until `settle` has looked.
    """

    telling = _TELLING

    def __init__(self, state: SessionTable, configurations: Configurations) -> None:
        self.state = state
        self.applied = 0
        self.configurations = configurations
        self.operations: OperationsTallied | None = None
        self.leadership: LeadershipTallied | None = None
        self._invoked = 0
        self._lost_us: int | None = None
        self.stirred: int | None = None

    def news(self, effect: Announce) -> bool:
        """Whether nobody announced that slot before."""
        return effect.slot > self.applied

    def refusal(self, command: Command) -> Refused | None:
        """What the objects say against a command; of what is not there the log will say so."""
        if type(command) is not UndoRollout:
            return None
        objects = self.state.stores[1]
        assert isinstance(objects, ObjectStore), "see composite_state"
        thing = objects.get(command.kind, key_of(command.namespace, command.name))
        problem = None if thing is None else problem_of(objects, thing, command.revision)
        return None if problem is None else Refused(problem.code, problem.details)

    def rehearse(self, asked: Command, at_us: int, settings: KubeSettings) -> list[Rehearsed]:
        """What the writes would give, tried one after the other on a copy of the store."""
        copy = ObjectStore(settings.finished_pods, settings.finished_jobs, listened=False)
        copy.restore(self.state.stores[1].snapshot())
        if type(asked) is SubmitManifest:
            ops = [
                replace(step.op, at_us=at_us)
                for step in steps_of(asked.manifest, settings, lambda: "dry-run")
            ]
        else:
            assert type(asked) is ApiRequest, "no other command can be tried"
            ops = [write_operation(asked, at_us, settings, uid="dry-run")]
        return [tried(copy, op) for op in ops]

    def announce(self, host: Host, effect: Announce, cause: int) -> None:
        """The first announcement of a slot: what it did goes into the log."""
        if effect.slot <= self.applied:
            return
        self.applied = effect.slot
        for request in effect.value:
            outcome = self._apply(effect.slot, request)
            for event in outcome.events:
                host.emit(event, cause)
            if type(request.op) is ApiWrite and request.op.request.kind == Node.KIND and outcome.events:
                self._start_machine(host, outcome, cause)
        if len(self.configurations.held) > 1 and self.configurations.settle(effect.slot):
            host.emit(self.configurations.current.in_force(), cause)

    def _start_machine(self, host: Host, outcome: Outcome, cause: int) -> None:
        """Give a Node that a client created its machine, in the same step, even if the response is lost."""
        objects = self.state.stores[1]
        assert isinstance(objects, ObjectStore), "see composite_state"
        if outcome.status == "ok" and outcome.result["did"] == "created":
            fleet.provide(host, machine_of(objects.nodes[outcome.result["key"]]), cause)

    def _apply(self, slot: int, request: Request) -> Outcome:
        if type(request.op) is Reconfigure:
            return self.configurations.apply(slot, request.op)
        return self.state.apply(slot, request)

    def saw(self, host: Host, event: Event, seq: int) -> None:
        """Something happened that may move a tally."""
        if type(event) is OperationInvoked:
            self._invoked += 1
        elif type(event) is OperationEnded:
            self._tally_operation(host, event, seq)
        else:
            self.stirred = seq

    def settle(self, host: Host) -> None:
        """The end of an instant. Only here is it known who leads: a leader that wakes up may step down at once."""
        if self.stirred is not None:
            seq, self.stirred = self.stirred, None
            self._tally_leadership(host, seq)

    def _tally_operation(self, host: Host, event: OperationEnded, seq: int) -> None:
        before = self.operations or OperationsTallied(0, 0, 0, 0)
        status = event.status
        self.operations = OperationsTallied(
            self._invoked,
            before.ok + (status == "ok"),
            before.failed + (status not in ("ok", "unknown")),
            before.unknown + (status == "unknown"),
        )
        host.emit(self.operations, seq)

    def _tally_leadership(self, host: Host, seq: int) -> None:
        before = self.leadership or LeadershipTallied("", 0, None, 0, None)
        leader = self.able_leader(host)
        if leader == before.leader:
            return
        now_us = host.now_us
        led_us, since_us = before.led_us, before.since_us
        gains, recovered_us = before.gains, before.recovered_us
        if since_us is not None:
            led_us += now_us - since_us
            self._lost_us = now_us
        if leader:
            gains += 1
            recovered_us = recovered_us if self._lost_us is None else now_us - self._lost_us
        self.leadership = LeadershipTallied(leader, led_us, now_us if leader else None, gains, recovered_us)
        host.emit(self.leadership, seq)

    def view(self) -> Picture:
        """The entities that no machine alone can show: keys, Kubernetes objects, tallies."""
        keys, objects = self.state.stores
        assert isinstance(keys, KeyValueStore), "see composite_state"
        assert isinstance(objects, ObjectStore), "see composite_state"
        tallies: Picture = {}
        for tally in (self.operations, self.leadership):
            if tally is not None:
                fold(tallies, tally.changes())
        entries = keys.entries.items()
        shown = {
            key: {"value": value, "version": version, "slot": slot} for key, (value, version, slot) in entries
        }
        return {
            "key": shown,
            "configuration": self._configuration(),
            **self._learners(),
            **objects.view(),
            **tallies,
        }

    def _configuration(self) -> dict[str, Fields]:
        """By its own code, not the events': the law holds one against the other."""
        held = self.configurations.held
        return {
            name: {
                "number": configuration.number,
                "members": list(configuration.nodes),
                "incarnations": [seat.incarnation for seat in configuration.members],
                "q1": configuration.q1,
                "q2": configuration.q2,
                "from_slot": configuration.from_slot,
            }
            for name, configuration in zip(("current", "next"), held, strict=False)
        }

    def _learners(self) -> Picture:
        learners = self.configurations.latest.learners
        return {"learner": {node: {"node": node} for node in learners}} if learners else {}

    def able_leader(self, host: Host) -> NodeId:
        """The replica that leads, runs, and reaches a phase-2 quorum both ways; "" if there is none."""
        network = host.network
        current = self.configurations.current
        running = [node for node in current.nodes if host.machines[node].state == UP]
        for node in running:
            if not getattr(host.machines[node].process, "leading", False):
                continue
            reached = sum(
                1
                for peer in running
                if peer == node or (network.blocks(node, peer) is None and network.blocks(peer, node) is None)
            )
            if reached >= current.q2:
                return node
        return ""

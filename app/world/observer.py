"""The global view that no node has: the state machine as first applied anywhere, and cluster-wide counters.

Every replica announces each slot that it applies. The observer applies the first announcement to its own copy of the
state machine and logs the resulting events, so they appear once. `seq` and `cause` are positions in the event log.
"""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.checking.health import TRACKED_TAGS, StateTracker, can_commit
from app.consensus.client import BacklogCounted, OperationEnded, OperationInvoked, OperationsAbandoned
from app.consensus.configuration import Reconfigure
from app.consensus.events import ValueChosen, VoteCast
from app.consensus.keys import KeyValueStore
from app.consensus.log_events import EntryStored, LeaderReady
from app.consensus.state import SessionTable
from app.faults.events import MessageEdited
from app.orchestration.api.application import steps_of
from app.orchestration.api.writes import response_event, write_operation
from app.orchestration.control_plane.api_availability import ApiAvailability
from app.orchestration.manifests.node import machine_of
from app.orchestration.objects.meta import entity_fields, key_of
from app.orchestration.objects.node import Node
from app.orchestration.protocol.api_events import ClientAnswered
from app.orchestration.protocol.client_operations import ApiWrite
from app.orchestration.protocol.commands import ApiRequest, UndoRollout
from app.orchestration.protocol.events import ObjectDeleted, ObjectStored, entity_id
from app.orchestration.settings import KubeSettings
from app.orchestration.store import ObjectStore
from app.orchestration.store.api_write import DRY_RUN_UID
from app.orchestration.store.default_objects import stored_or_default
from app.orchestration.store.rollback import rollback_problem
from app.protocols import PROTOCOLS
from app.vocabulary.base import ClusterState, Command, Event, Fields, Refused
from app.vocabulary.commands import SubmitManifest
from app.vocabulary.effects import Announce
from app.vocabulary.ids import ZERO, NodeId
from app.vocabulary.replicated import Completion, Outcome, Request
from app.vocabulary.state import fold
from app.world import commits, fleet, replies, task_numbers
from app.world.api_watch import ApiWatch
from app.world.background import BACKGROUND_WATCHED, Background
from app.world.events import LeadershipTallied, OperationsTallied
from app.world.host import Host
from app.world.registry import EVENTS
from app.world.scenario import Scenario
from app.world.services.protocol import SetRequests
from app.world.services.traffic import CONTAINER_EVENTS, Traffic
from app.world.storage_node import StorageNode

# The observer emits LeadershipTallied itself, and does not need it back.
_TRACKED = frozenset(EVENTS[tag] for tag in TRACKED_TAGS) - {LeadershipTallied}
_AFFECT_LEADERSHIP = _TRACKED | {event for spec in PROTOCOLS.values() for event in spec.leadership}
_STOP_OR_RESUME = frozenset(
    EVENTS[tag] for tag in ("node-killed", "node-paused", "node-resumed", "machine-removed")
)
_LIFECYCLE = _STOP_OR_RESUME | {EVENTS["node-restarted"]}
_DISPLAYED: frozenset[type[Event]] = frozenset((VoteCast, EntryStored, ValueChosen, MessageEdited))
_WATCHED: frozenset[type[Event]] = _AFFECT_LEADERSHIP | {
    *_DISPLAYED,
    OperationInvoked,
    OperationEnded,
    BacklogCounted,
    OperationsAbandoned,
    *BACKGROUND_WATCHED,
    *CONTAINER_EVENTS,
}


class DryRunResult(Struct, frozen=True):
    """The response that a write would get, and the object before and after it (None if there is none)."""

    kind: str
    key: str
    response: ClientAnswered
    before: Fields | None
    after: Fields | None


def dry_run(store: ObjectStore, op: ApiWrite) -> DryRunResult:
    """Apply a write to `store`, which must be a copy, and return the result."""
    kind = op.request.kind
    before = stored_or_default(store, kind, op.key) or store.get(kind, op.key.rpartition("/")[2])
    outcome = store.apply(0, Request("", 0, op))
    response = response_event("", 0, Completion(0, op, outcome.status, outcome.result))
    after = stored_or_default(store, kind, response.key or op.key)
    states = (None if obj is None else entity_fields(obj) for obj in (before, after))
    return DryRunResult(kind, response.key or op.key, response, *states)


class Observer:
    """An implementation of `HostObserver`.

    state, configurations: updated with each slot when the first replica announces it.
    applied: the last such slot.
    operations, leadership: the last emitted counters, or None.
    pending_seq: the latest entry that may have changed the leader, until `settle` has handled it.
    """

    watched, displayed = _WATCHED, frozenset(_DISPLAYED)

    def __init__(self, state: SessionTable, scenario: Scenario, api: ApiAvailability) -> None:
        self.state = state
        self.applied = 0
        self.configurations = scenario.configurations()
        self.operations: OperationsTallied | None = None
        self.leadership: LeadershipTallied | None = None
        self._invoked = 0
        self._task_numbers = task_numbers.TaskNumbers()
        self._commits = commits.Commits()
        self.replies = replies.Replies()
        self.traffic = Traffic(self.objects, self.effective_leader, scenario)
        self.background = Background(self.objects, scenario)
        self._api_watch = ApiWatch(scenario, api)
        self._newest = ZERO  # The highest ballot that has had a ready leader.
        self._tracker = StateTracker()
        self._lost_us: int | None = None
        self.pending_seq: int | None = None

    @property
    def objects(self) -> ObjectStore:
        """The committed Kubernetes objects."""
        objects = self.state.stores[1]
        assert isinstance(objects, ObjectStore), "see composite_state"
        return objects

    def is_new(self, effect: Announce) -> bool:
        """Return whether this is the first announcement of the slot."""
        return effect.slot > self.applied

    def refusal(self, command: Command) -> Refused | None:
        """Validate a command against the committed objects. A missing object is reported in the log instead."""
        if type(command) is SetRequests:
            return self.traffic.refusal(command)
        if type(command) is not UndoRollout:
            return None
        obj = self.objects.get(command.kind, key_of(command.namespace, command.name))
        problem = None if obj is None else rollback_problem(self.objects, obj, command.revision)
        return None if problem is None else Refused(problem.code, problem.details)

    def set_requests(self, host: Host, command: SetRequests, cause: int) -> None:
        """Start, change or stop the requests to a Service."""
        self.traffic.configure(host, command, cause)

    def dry_run_command(self, command: Command, at_us: int, settings: KubeSettings) -> list[DryRunResult]:
        """Dry-run a command's writes in order on a copy of the store, and return the results."""
        copy = ObjectStore(settings.finished_pods, settings.finished_jobs, observed=False)
        copy.restore(self.state.stores[1].snapshot())
        if type(command) is SubmitManifest:
            ops = [
                replace(step.op, at_us=at_us)
                for step in steps_of(command.manifest, settings, lambda: "dry-run")
            ]
        else:
            assert type(command) is ApiRequest, "no other command can be tried"
            ops = [write_operation(command, at_us, settings, uid=DRY_RUN_UID)]
        return [dry_run(copy, op) for op in ops]

    def announce(self, host: Host, effect: Announce, cause: int) -> None:
        """Apply a slot on its first announcement, and log the resulting events."""
        if effect.slot <= self.applied:
            return
        self.applied = effect.slot
        for request in effect.value:
            outcome = self._apply(effect.slot, request)
            for event in outcome.events:
                seq = host.emit(event, cause)
                if type(event) is ObjectStored or type(event) is ObjectDeleted:
                    self._task_numbers.publish(host, event, seq)
                    if event.kind == "EndpointSlice":
                        self.traffic.on_slice_stored(entity_id(event.namespace, event.name), seq)
            if type(request.op) is ApiWrite and request.op.request.kind == Node.KIND and outcome.events:
                self._start_machine(host, outcome, cause)
        if len(self.configurations.held) > 1 and self.configurations.settle(effect.slot):
            host.emit(self.configurations.current.in_force(), cause)

    def _start_machine(self, host: Host, outcome: Outcome, cause: int) -> None:
        """Give a Node that a client created its machine, in the same step, even if the response is lost."""
        if outcome.status == "ok" and outcome.result["did"] == "created":
            fleet.ensure_machine(host, machine_of(self.objects.nodes[outcome.result["key"]]), cause)

    def _apply(self, slot: int, request: Request) -> Outcome:
        if type(request.op) is Reconfigure:
            return self.configurations.apply(slot, request.op)
        return self.state.apply(slot, request)

    def observe(self, host: Host, event: Event, seq: int) -> None:
        """Handle a watched event, which may change a counter."""
        if type(event) in _DISPLAYED:
            self._record_for_display(host, event, seq)
            return
        if type(event) in BACKGROUND_WATCHED:
            self.background.observe(host, event, seq)
        if self.traffic.balancers and (type(event) in CONTAINER_EVENTS or type(event) in _STOP_OR_RESUME):
            self.traffic.on_lifecycle(host, event, seq)
        if type(event) is OperationInvoked:
            self._invoked += 1
        elif type(event) is OperationEnded:
            self._tally_operation(host, event, seq)
        elif type(event) in _AFFECT_LEADERSHIP:
            if type(event) in _TRACKED:
                self._tracker.apply(event)
            elif type(event) is LeaderReady:
                self._newest = max(self._newest, event.ballot)
            self.pending_seq = seq
            if type(event) in _LIFECYCLE:
                self._api_watch.on_lifecycle(host, seq)
        elif isinstance(event, BacklogCounted | OperationsAbandoned) and event.unanswered:
            before = self.operations or OperationsTallied(0, 0, 0, 0)
            self.operations = replace(
                before, invoked=self._invoked, unknown=before.unknown + event.unanswered
            )
            host.emit(self.operations, seq)

    def _record_for_display(self, host: Host, event: Event, seq: int) -> None:
        if type(event) is VoteCast or type(event) is EntryStored:
            self._commits.on_stored(host, event)
        elif type(event) is ValueChosen:
            self._commits.publish(host, event, seq)
        elif type(event) is MessageEdited:
            self.replies.withdraw(host, event.id)

    def settle(self, host: Host) -> None:
        """Update the leadership at the end of an instant. Until then, a resumed leader may still step down."""
        if self.pending_seq is not None:
            seq, self.pending_seq = self.pending_seq, None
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
        leader = self.effective_leader(host)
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

    def view(self) -> ClusterState:
        """Return the cluster-wide entities: keys, configurations, Kubernetes objects and counters."""
        keys, objects = self.state.stores
        assert isinstance(keys, KeyValueStore), "see composite_state"
        assert isinstance(objects, ObjectStore), "see composite_state"
        tallies = deepcopy(self.traffic.plane.state)
        for tally in (self.operations, self.leadership):
            if tally is not None:
                fold(tallies, tally.changes())
        fold(tallies, self._api_watch.view())
        fold(tallies, self.background.view())
        entries = keys.entries.items()
        key_entities = {
            key: {"value": value, "version": version, "slot": slot} for key, (value, version, slot) in entries
        }
        return {
            "key": key_entities,
            "configuration": self._configuration(),
            **self._learners(),
            **objects.view(),
            task_numbers.KIND: self._task_numbers.view(),
            commits.KIND: self._commits.view(),
            replies.KIND: self.replies.view(),
            **tallies,
        }

    def _configuration(self) -> dict[str, Fields]:
        """Return the configuration entities. Independent of the events' code, so that tests can compare the two."""
        held = self.configurations.held
        return {
            name: {
                "number": configuration.number,
                "members": list(configuration.nodes),
                "incarnations": [member.incarnation for member in configuration.members],
                "q1": configuration.q1,
                "q2": configuration.q2,
                "from_slot": configuration.from_slot,
            }
            for name, configuration in zip(("current", "next"), held, strict=False)
        }

    def _learners(self) -> ClusterState:
        learners = self.configurations.latest.learners
        return {"learner": {node: {"node": node} for node in learners}} if learners else {}

    def effective_leader(self, host: Host) -> NodeId:
        """Return the replica that is a ready leader and can commit according to the health model, or ""."""
        for node in self.configurations.current.nodes:
            process: Any = host.machines[node].process
            # When a partition heals, a deposed leader reaches a quorum again, which will reject it.
            is_current = getattr(process, "leading", False) and (
                type(process) is not StorageNode or process.replica.ballot >= self._newest
            )
            if is_current and can_commit(self._tracker.state, node):
                return node
        return ""

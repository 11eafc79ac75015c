"""The object store: a deterministic state machine fed by the replicated log, holding what Kubernetes keeps in etcd.

Objects are immutable. A write replaces one and increments the revision, which becomes its resource version. Each
write emits events that describe exactly what changed, and controllers follow them as informers follow a watch.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, ClassVar

from msgspec.structs import replace

from app.orchestration.objects.meta import entity_fields
from app.orchestration.objects.namespace import INITIAL_NAMESPACES, namespace
from app.orchestration.objects.priority_class import SYSTEM_CLASSES
from app.orchestration.objects.storage_class import STANDARD
from app.orchestration.protocol.client_operations import ApiWrite, ReadObjects, Restore
from app.orchestration.protocol.events import (
    ClusterBegan,
    EventsRecorded,
    ObjectDeleted,
    ObjectStored,
    WriteSuperseded,
)
from app.orchestration.protocol.operations import (
    BindPod,
    BindVolume,
    CreateObject,
    DeleteObject,
    EvictPod,
    ForgetNode,
    MarkUnschedulable,
    PatchObject,
    RegisterNode,
    ReleasePod,
    RenewLease,
    ReportNode,
    ReportPod,
    UpdateJob,
    UpdateNode,
    UpdateObject,
    UpdateStatus,
)
from app.orchestration.store import api_write, collection, jobs, nodes, objects, patch, pods, storage
from app.orchestration.store.events import record
from app.orchestration.store.restore import restore
from app.orchestration.store.tables import AnyObject, Tables
from app.vocabulary.base import Event, Operation
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import Outcome, Request


def initial_objects() -> list[AnyObject]:
    """Return the objects that every cluster starts with."""
    return [*map(namespace, INITIAL_NAMESPACES), *SYSTEM_CLASSES, STANDARD]


class ObjectStore(Tables):
    """The state machine on top of the tables. `apply` depends only on the state, the slot and the operation."""

    def on_leader_started(self, ballot: Ballot) -> None:
        """Apply a leader's first entry, which fences off the writes of older leaders."""
        self.epoch = max(self.epoch, ballot)
        if self._replay(0, ballot) is None:
            self._publish(0, ballot, Outcome("ok"))

    def apply(self, slot: int, request: Request) -> Outcome:
        """Apply one object operation deterministically."""
        op = request.op
        if op.READ_ONLY:
            return self._APPLY[type(op)](self, slot, op)
        outcome = self._replay(slot, request)
        if outcome is None:
            outcome = (
                self._apply_once(slot, request.client, op)
                if type(op) is ApiWrite
                else self._execute(slot, op)
            )
            self._publish(slot, request, outcome)
        return outcome

    def _replay(self, slot: int, cause: Any) -> Outcome | None:
        """Replay the step that another replica took from this state, or return None if there is none."""
        step = None if self.steps is None else self.steps.lookup(self.state, slot, cause)
        if step is None or (self.observed and not step.detailed):
            return None
        for mutation, args in step.mutations:
            mutation(self, *args)
        self.generated = step.generated
        self._enter(step.after)
        return step.outcome

    def _publish(self, slot: int, cause: Any, outcome: Outcome) -> None:
        """Publish this step for the other replicas."""
        mutations, self.mutations = self.mutations, []
        if self.steps is not None:
            self._enter(self.steps.record(self.state, slot, cause, mutations, self.generated, outcome))

    def _enter(self, state: int) -> None:
        self.state = state
        if self.observed and self.steps is not None:
            self.steps.observe(state)

    def _apply_once(self, slot: int, session: str, op: ApiWrite) -> Outcome:
        """Apply a write, or repeat its result. After a timeout, the API server retries in the same session."""
        id, status, result = self.last_writes.get(session, ("", "", None))
        if op.id and op.id == id:
            return Outcome(status, result)
        outcome = self._execute(slot, op)
        self.mutate(Tables.set_last_write, session, (op.id, outcome.status, outcome.result))
        return outcome

    def _execute(self, slot: int, op: Any) -> Outcome:
        ballot: Ballot | None = getattr(op, "ballot", None)
        if ballot is not None and ballot < self.epoch:
            event = WriteSuperseded(op.label(), str(ballot), str(self.epoch))
            return Outcome("superseded", events=(event,))
        initial: tuple[Event, ...] = () if self.revision else (self._bootstrap(),)
        outcome = self._APPLY[type(op)](self, slot, op)
        if outcome.status == "ok":
            for note in getattr(op, "notes", ()):
                record(self, note, op.at_us)
        if self.pending_notes or initial:
            outcome = replace(outcome, events=(*initial, *self._with_notes(outcome.events)))
        return outcome

    def _bootstrap(self) -> ClusterBegan:
        """Create the initial objects, as part of the first write."""
        kept = [self._store(obj) for obj in initial_objects()]
        return ClusterBegan(tuple((obj.KIND, obj.key, entity_fields(obj)) for obj in kept))

    def _with_notes(self, events: tuple[Event, ...]) -> tuple[Event, ...]:
        """Attach the Kubernetes Events recorded by a write to its first object change."""
        if not self.pending_notes:
            return events
        notes, self.pending_notes = tuple(self.pending_notes), []
        for at, event in enumerate(events):
            if type(event) is ObjectStored or type(event) is ObjectDeleted:
                return (*events[:at], replace(event, notes=notes), *events[at + 1 :])
        return (*events, EventsRecorded(notes))

    _APPLY: ClassVar[dict[type[Operation], Callable[[ObjectStore, int, Any], Outcome]]] = {
        CreateObject: objects.create_once,
        UpdateObject: objects.update,
        UpdateStatus: objects.update_status,
        PatchObject: patch.patch,
        ApiWrite: api_write.execute,
        Restore: restore,
        DeleteObject: collection.delete,
        EvictPod: pods.evict,
        BindPod: pods.bind,
        BindVolume: storage.bind,
        MarkUnschedulable: pods.mark_unschedulable,
        ReportPod: pods.report,
        ReleasePod: pods.release,
        RegisterNode: nodes.register,
        RenewLease: nodes.renew,
        ReportNode: nodes.report,
        UpdateNode: nodes.update_node,
        ForgetNode: nodes.forget,
        UpdateJob: jobs.update_job,
        ReadObjects: lambda store, slot, op: Outcome("ok", store.revision),
    }

    operations: tuple[type[Operation], ...] = tuple(_APPLY)
    """The operations that the session table routes to this store."""


OPERATIONS = ObjectStore.operations
"""The operations that this store handles."""

__all__ = ["OPERATIONS", "AnyObject", "ObjectStore", "Tables", "initial_objects"]

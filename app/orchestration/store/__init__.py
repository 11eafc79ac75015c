"""The object store: a deterministic state machine fed by the replicated log. What Kubernetes keeps in etcd.

Objects are immutable; a write replaces one and counts up the revision, which becomes its resource version. The events of a
write say exactly what changed; controllers follow them as Kubernetes' informers follow a watch.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, ClassVar

from msgspec.structs import replace

from app.orchestration.client_operations import ApiWrite, ReadObjects
from app.orchestration.events import (
    ClusterBegan,
    EventsRecorded,
    ObjectDeleted,
    ObjectStored,
    WriteSuperseded,
)
from app.orchestration.objects.meta import picture_of
from app.orchestration.objects.namespace import FIRST_NAMESPACES, namespace
from app.orchestration.objects.priority_class import SYSTEM_CLASSES
from app.orchestration.objects.storage_class import STANDARD
from app.orchestration.operations import (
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
from app.orchestration.store.notes import record
from app.orchestration.store.tables import AnyObject, Tables
from app.vocabulary.base import Event, Operation
from app.vocabulary.ids import Ballot
from app.vocabulary.replicated import Outcome, Request


class ObjectStore(Tables):
    """The state machine over the tables. `apply` is a function of state, slot and operation alone."""

    def on_leader_started(self, ballot: Ballot) -> None:
        """A leader's first entry is applied: writes of older leaders do nothing from here on."""
        self.epoch = max(self.epoch, ballot)
        if self._follow(0, ballot) is None:
            self._lead(0, ballot, Outcome("ok"))

    def apply(self, slot: int, request: Request) -> Outcome:
        """Apply one operation of this room. A function of state, slot and operation alone."""
        op = request.op
        if op.READ_ONLY:
            return self._APPLY[type(op)](self, slot, op)
        outcome = self._follow(slot, request)
        if outcome is None:
            outcome = (
                self._once(slot, request.client, op) if type(op) is ApiWrite else self._work_out(slot, op)
            )
            self._lead(slot, request, outcome)
        return outcome

    def _follow(self, slot: int, cause: Any) -> Outcome | None:
        """Do as another copy did in this state; None if none has."""
        step = None if self.steps is None else self.steps.known(self.state, slot, cause)
        if step is None or (self.listened and not step.telling):
            return None
        for deed, args in step.deeds:
            deed(self, *args)
        self.generated = step.generated
        self._stand(step.after)
        return step.outcome

    def _lead(self, slot: int, cause: Any, outcome: Outcome) -> None:
        """Let other copies know what was done."""
        deeds, self.deeds = self.deeds, []
        if self.steps is not None:
            self._stand(self.steps.take(self.state, slot, cause, deeds, self.generated, outcome))

    def _stand(self, state: int) -> None:
        self.state = state
        if self.listened and self.steps is not None:
            self.steps.hear(state)

    def _once(self, slot: int, session: str, op: ApiWrite) -> Outcome:
        """Apply a write, or repeat its result. After a timeout, the API server retries in the same session."""
        id, status, result = self.last_writes.get(session, ("", "", None))
        if op.id and op.id == id:
            return Outcome(status, result)
        outcome = self._work_out(slot, op)
        self.do(Tables.keep_last_write, session, (op.id, outcome.status, outcome.result))
        return outcome

    def _work_out(self, slot: int, op: Any) -> Outcome:
        ballot: Ballot | None = getattr(op, "ballot", None)
        if ballot is not None and ballot < self.epoch:
            event = WriteSuperseded(op.label(), str(ballot), str(self.epoch))
            return Outcome("superseded", events=(event,))
        begun: tuple[Event, ...] = () if self.revision else (self._begin(),)
        outcome = self._APPLY[type(op)](self, slot, op)
        if outcome.status == "ok":
            for note in getattr(op, "notes", ()):
                record(self, note, op.at_us)
        if self.noted or begun:
            outcome = replace(outcome, events=(*begun, *self._with_notes(outcome.events)))
        return outcome

    def _begin(self) -> ClusterBegan:
        """What every cluster has from the start comes with the first write."""
        things: list[AnyObject] = [*map(namespace, FIRST_NAMESPACES), *SYSTEM_CLASSES, STANDARD]
        kept = [self._keep(thing) for thing in things]
        return ClusterBegan(tuple((thing.KIND, thing.key, picture_of(thing)) for thing in kept))

    def _with_notes(self, events: tuple[Event, ...]) -> tuple[Event, ...]:
        """The Events that a write recorded travel with the first thing that it changed."""
        if not self.noted:
            return events
        notes, self.noted = tuple(self.noted), []
        for at, event in enumerate(events):
            if type(event) is ObjectStored or type(event) is ObjectDeleted:
                return (*events[:at], replace(event, notes=notes), *events[at + 1 :])
        return (*events, EventsRecorded(notes))

    _APPLY: ClassVar[dict[type[Operation], Callable[[ObjectStore, int, Any], Outcome]]] = {
        CreateObject: objects.create,
        UpdateObject: objects.update,
        UpdateStatus: objects.update_status,
        PatchObject: patch.patch,
        ApiWrite: api_write.execute,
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
    """The operations that a session table routes here."""


OPERATIONS = ObjectStore.operations
"""The operations that belong to this store."""

__all__ = ["OPERATIONS", "AnyObject", "ObjectStore", "Tables"]

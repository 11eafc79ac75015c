"""The object store's data: one table of immutable objects per kind, the revision and the indexes.

A write replaces an object, increments the revision, which becomes the object's resource version, and emits an
event.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from itertools import islice
from typing import Any, TypeVar

from msgspec.structs import replace

from app.orchestration.objects import KINDS
from app.orchestration.objects.addresses import held_by
from app.orchestration.objects.deployment import Deployment
from app.orchestration.objects.disruption_budget import PodDisruptionBudget
from app.orchestration.objects.event import Event as KubeEvent
from app.orchestration.objects.job import Job
from app.orchestration.objects.meta import (
    IMPORTED_UID,
    JOB_TRACKING,
    KubeObject,
    OwnerReference,
    entity_fields,
    key_of,
)
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import Lease, Node
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.priority_class import PriorityClass
from app.orchestration.objects.replica_set import ReplicaSet
from app.orchestration.objects.unstructured import table_of
from app.orchestration.protocol.events import ATTEMPTS_MAX, ObjectDeleted, ObjectStored
from app.orchestration.protocol.operations import Attempt
from app.orchestration.store.label_index import LabelIndex
from app.orchestration.store.serialisation import SerialisationCache
from app.orchestration.store.steps import Mutation, Steps
from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.checksum import Table, new_changes
from app.vocabulary.ids import ZERO, Ballot

FINISHED_PODS = 500
FINISHED_JOBS = 100
REMOVED_MACHINES_MAX = 256
LAST_WRITES_MAX = 1_024
DELETED_JOBS_MAX = 1_024

T = TypeVar("T")
AnyObject = KubeObject
Index = dict[str, dict[str, None]]


class Tables:
    """Objects by kind and key, scheduling attempts, and derived indexes.

    revision: incremented by every write.
    epoch: the ballot of the latest leader whose first entry has been applied.
    objects: a table for each of KINDS (aliased as `pods`, `nodes` and so on) and for each unmodelled kind.
    finished, finished_jobs: keys in order of finishing. The oldest are removed beyond the limits.
    job_number: the last number in the name of a `NUMBERED` Job. None is used twice.
    removed_machines: recently removed machines, with their `ForgetNode.before`.
    last_writes: (id, status, result) of the latest API write of each recent session.
    deleted_jobs: UID -> key of the latest deleted Jobs without an owner, whose requests may still be repeated.
    owned: owner UID -> "kind/key" of its dependents.
    on_node: pods by node.
    allocated: the IP addresses and node ports in use, each with the number of objects that hold it.
    orphans, loosened: pods without a controller, and a version that changes when one may have become adoptable.
    observed: whether this is the one replica whose events are observed; see `detailed`.
    event_keys: Event keys by identity, for aggregating repeats.
    pending_notes, mutations: the Events recorded and the mutations made by the current write.
    changed: the entries of `tables` that the state checksum has yet to read.
    steps, state: the steps shared with other replicas, and this replica's state number.
    """

    def __init__(
        self,
        finished_pods: int = FINISHED_PODS,
        finished_jobs: int = FINISHED_JOBS,
        observed: bool = True,
        steps: Steps | None = None,
    ) -> None:
        self.observed = observed
        self.finished_pods_max = finished_pods
        self.finished_jobs_max = finished_jobs
        self.revision = 0
        self.epoch: Ballot = ZERO
        self.generated = 0
        self.job_number = 0
        self.attempts: dict[str, tuple[Attempt, ...]] = {}
        self.inputs: dict[str, tuple[str, ...]] = {}
        self.finished: dict[str, None] = {}
        self.finished_jobs: dict[str, None] = {}
        self.removed_machines: dict[str, int] = {}
        self.last_writes: dict[str, tuple[str, str, Any]] = {}
        self.deleted_jobs: dict[str, str] = {}
        self.pending_notes: list[tuple[str, Fields | int | None]] = []
        self.mutations: list[Mutation] = []
        self.steps = steps
        self.state = 0
        self._serialisation_cache = SerialisationCache()
        self.changed = new_changes()
        self._set_objects({kind: {} for kind in KINDS})

    def _set_objects(self, objects: dict[str, dict[str, Any]]) -> None:
        self.objects = objects
        self.pods: dict[str, Pod] = objects[Pod.KIND]
        self.jobs: dict[str, Job] = objects[Job.KIND]
        self.nodes: dict[str, Node] = objects[Node.KIND]
        self.leases: dict[str, Lease] = objects[Lease.KIND]
        self.namespaces: dict[str, Namespace] = objects[Namespace.KIND]
        self.priority_classes: dict[str, PriorityClass] = objects[PriorityClass.KIND]
        self.budgets: dict[str, PodDisruptionBudget] = objects[PodDisruptionBudget.KIND]
        self.deployments: dict[str, Deployment] = objects[Deployment.KIND]
        self.replica_sets: dict[str, ReplicaSet] = objects[ReplicaSet.KIND]
        self.events: dict[str, KubeEvent] = objects[KubeEvent.KIND]
        self.owned: Index = {}
        self.on_node: Index = {}
        self.allocated: dict[str, int] = {}
        self._by_label = LabelIndex()
        self.orphans: dict[str, None] = {}
        self.loosened = self.revision
        self.event_keys: dict[tuple[str, ...], str] = {}

    def tables(self) -> dict[str, Table]:
        """Return the tables of objects by kind, and the other tables under names that no kind can have."""
        return {
            **self.objects,
            "/attempts": self.attempts,
            "/inputs": self.inputs,
            "/finished": self.finished,
            "/finished_jobs": self.finished_jobs,
            "/removed_machines": self.removed_machines,
            "/last_writes": self.last_writes,
            "/deleted_jobs": self.deleted_jobs,
        }

    def snapshot(self) -> Any:
        """Return a value for `restore`. It shares the immutable objects."""
        return (
            self.revision, self.epoch, self.generated, {kind: table.copy() for kind, table in self.objects.items()},
            dict(self.attempts), dict(self.inputs), tuple(self.finished), tuple(self.finished_jobs),
            dict(self.removed_machines), dict(self.last_writes),
            *([self.job_number] if self.job_number or self.deleted_jobs else []),
            *([dict(self.deleted_jobs)] if self.deleted_jobs else []),  # The snapshots of stored runs stay the same.
        )  # fmt: skip

    def restore(self, snapshot: Any) -> None:
        """Restore the state from a snapshot, in place."""
        if self.steps is not None:
            self.state = self.steps.new_state()
        self.revision, self.epoch, self.generated, objects, attempts, inputs, finished, jobs, gone, writes = (
            snapshot[:10]
        )
        (self.job_number,) = snapshot[10:11] or (0,)
        self.deleted_jobs = dict(*snapshot[11:])
        self._set_objects({kind: dict(table) for kind, table in objects.items()})
        self.attempts, self.inputs = dict(attempts), dict(inputs)
        self.finished, self.finished_jobs = dict.fromkeys(finished), dict.fromkeys(jobs)
        self.removed_machines, self.last_writes = dict(gone), dict(writes)
        for kind, table in self.objects.items():
            for key, obj in table.items():
                self._index(kind, key, obj)
                self._index_addresses(None, obj)
                if type(obj) is Pod:
                    self._index_orphan(key, obj)
        self.event_keys = {identity(event): key for key, event in self.events.items()}

    def view(self) -> ClusterState:
        """Return the store's entities for `World.view()`."""
        serialised = self._serialisation_cache.table
        entities: ClusterState = {
            kind: serialised(kind, table, entity_fields) for kind, table in self.objects.items()
        }
        entities["placement"] = serialised("placement", self.attempts, placement_fields)
        return entities

    # Reading

    def get(self, kind: str, key: str) -> Any:
        """Return the object, or None."""
        return self.objects.get(kind, {}).get(key)

    def dependents(self, owner: KubeObject) -> list[KubeObject]:
        """Return the objects that reference this owner's UID, in creation order."""
        return [self._resolve(name) for name in self.owned.get(owner.metadata.uid, ())]

    def pods_of(self, owner: KubeObject) -> list[Pod]:
        """Return the owner's pods by UID, excluding any left by an earlier owner of the same name."""
        return [obj for obj in self.dependents(owner) if type(obj) is Pod]

    def pods_on(self, node: str) -> list[Pod]:
        """Return the pods bound to a node, sorted by key."""
        return [self.pods[key] for key in sorted(self.on_node.get(node, ()))]

    def pods_that_may_have(self, labels: Mapping[str, str]) -> Iterable[Pod]:
        """Return the pods that have all these labels, and possibly others, in creation order."""
        return self._by_label.candidates(self.pods, labels)

    def owner(self, obj: KubeObject, reference: OwnerReference) -> KubeObject | None:
        """Resolve an owner reference, or return None if the owner is gone."""
        found = self.named_owner(obj, reference)
        return found if found is not None and found.metadata.uid == reference.uid else None

    def named_owner(self, obj: KubeObject, reference: OwnerReference) -> KubeObject | None:
        """Return the object with a reference's kind and name, whatever its UID."""
        kind = KINDS.get(reference.kind)
        namespace = obj.metadata.namespace if kind is None or kind.NAMESPACED else ""
        table = reference.kind if kind is not None else table_of(reference.api_version, reference.kind)
        objects = self.objects.get(table, {})
        found: KubeObject | None = objects.get(key_of(namespace, reference.name)) or objects.get(
            reference.name
        )
        return found

    def surplus_finished(self) -> list[Pod]:
        """Return the oldest finished pods beyond the limit, except those that their Job has not counted yet."""
        surplus = len(self.finished) - self.finished_pods_max
        if surplus <= 0:
            return []
        counted = (
            self.pods[key] for key in self.finished if JOB_TRACKING not in self.pods[key].metadata.finalizers
        )
        return list(islice(counted, surplus))

    def _resolve(self, name: str) -> KubeObject:
        kind, _, key = name.partition("/")
        obj: KubeObject = self.objects[kind][key]
        return obj

    # Writing

    @property
    def detailed(self) -> bool:
        """Whether events include the objects' fields, or only say which object changed.

        Fields are included by the observed replica, and by replicas that are ahead of it on the same history.
        """
        return self.observed or (self.steps is not None and self.state in self.steps.detailed_states)

    def mutate(self, mutation: Callable[..., T], *args: Any) -> T:
        """Call one of the methods under "Mutations", recording it so that other replicas can replay it."""
        self.mutations.append((mutation, args))
        return mutation(self, *args)

    def put(self, obj: KubeObject) -> ObjectStored:
        """Store a new or changed object."""
        obj = self._store(obj)
        metadata = obj.metadata
        return ObjectStored(
            obj.KIND, metadata.namespace, metadata.name, metadata.resource_version, self.fields_for_event(obj)
        )

    def fields_for_event(self, obj: KubeObject) -> Fields:
        """Return the object's fields for an event, or nothing if events omit them."""
        return entity_fields(obj) if self.detailed else {}

    def _store(self, obj: KubeObject) -> KubeObject:
        obj = replace(obj, metadata=replace(obj.metadata, resource_version=str(self.revision + 1)))
        event_id = identity(obj) if type(obj) is KubeEvent else None
        self.mutate(Tables.place, obj.KIND, obj.key, obj, event_id)
        return obj

    def remove(self, obj: KubeObject, reason: str) -> ObjectDeleted:
        """Remove an object. `collection.py` handles the effects on other objects."""
        placed, metadata = self.mutate(Tables.delete, obj.KIND, obj.key, obj), obj.metadata
        version = str(self.revision)
        return ObjectDeleted(obj.KIND, metadata.namespace, metadata.name, version, placed, reason)

    # Mutations. Each adds the entries that it writes or deletes to `changed`.

    def place(self, kind: str, key: str, obj: KubeObject, event_id: tuple[str, ...] | None) -> None:
        """Insert or replace an object. `event_id` is the identity of an Event."""
        self.revision += 1
        table = self.objects.setdefault(kind, {})
        old = table.get(key)
        if old is not None and old.metadata.owner_references != obj.metadata.owner_references:
            self._forget_owners(kind, key, old)
        table[key] = obj
        self.changed.append((kind, key))
        self._index(kind, key, obj)
        if type(obj) is Lease:
            return  # Most writes renew a lease, which is in none of the other indexes.
        self._index_addresses(old, obj)
        if event_id is not None:
            self.event_keys[event_id] = key
        if type(obj) is Pod and (old is None or _identity_changed(old, obj)):
            self._by_label.discard()
            self._index_orphan(key, obj)
        if type(obj) is Pod and obj.finished and key not in self.finished:
            self.finished[key] = None
            self.changed.append(("/finished", key))

    def delete(self, kind: str, key: str, obj: KubeObject) -> bool:
        """Delete an object. Return whether it was a pod with scheduling attempts."""
        self.revision += 1
        placed = False
        self._index_addresses(self.objects[kind].pop(key), None)
        self.changed.append((kind, key))
        self._forget_owners(kind, key, obj)
        if type(obj) is Pod:
            self._by_label.discard()
            self.orphans.pop(key, None)
            placed = self.attempts.pop(key, None) is not None
            self.finished.pop(key, None)
            self.changed += (("/attempts", key), ("/finished", key))
            _discard(self.on_node, obj.spec.node_name, key)
        elif type(obj) is Job:
            self.inputs.pop(key, None)
            self.finished_jobs.pop(key, None)
            self.changed += (("/inputs", key), ("/finished_jobs", key))
            if not obj.metadata.owner_references:
                self._set_newest("/deleted_jobs", self.deleted_jobs, obj.metadata.uid, key, DELETED_JOBS_MAX)
        return placed

    def pop_event(self, key: str) -> KubeEvent:
        """Pop an Event that is about to be repeated, so that it is reinserted as the newest."""
        self.changed.append((KubeEvent.KIND, key))
        return self.events.pop(key)

    def forget_event_id(self, what: tuple[str, ...]) -> None:
        """Remove an Event's identity from the index."""
        self.event_keys.pop(what, None)

    def set_attempts(self, key: str, attempts: tuple[Attempt, ...]) -> None:
        self.attempts[key] = attempts
        self.changed.append(("/attempts", key))

    def set_inputs(self, key: str, inputs: tuple[str, ...]) -> None:
        self.inputs[key] = inputs
        self.changed.append(("/inputs", key))

    def end_job(self, key: str) -> None:
        self.inputs.pop(key, None)
        self.finished_jobs[key] = None
        self.changed += (("/inputs", key), ("/finished_jobs", key))

    def record_removed_machine(self, node: str, before: int) -> None:
        self._set_newest("/removed_machines", self.removed_machines, node, before, REMOVED_MACHINES_MAX)

    def next_job_number(self) -> int:
        self.job_number += 1
        return self.job_number

    def set_last_write(self, session: str, write: tuple[str, str, Any]) -> None:
        self._set_newest("/last_writes", self.last_writes, session, write, LAST_WRITES_MAX)

    def _set_newest(self, name: str, table: dict[str, T], key: str, value: T, limit: int) -> None:
        """Store an entry as the newest of its table, and remove the oldest beyond the limit."""
        table.pop(key, None)
        table[key] = value
        self.changed.append((name, key))
        if len(table) > limit:
            oldest = next(iter(table))
            del table[oldest]
            self.changed.append((name, oldest))

    def _index(self, kind: str, key: str, obj: KubeObject) -> None:
        for owner in obj.metadata.owner_references:
            self.owned.setdefault(owner.uid, {})[f"{kind}/{key}"] = None
        if type(obj) is Pod and obj.spec.node_name:
            self.on_node.setdefault(obj.spec.node_name, {})[key] = None

    def _index_addresses(self, old: KubeObject | None, new: KubeObject | None) -> None:
        before, after = held_by(old), held_by(new)
        if before == after:
            return
        for address in after:
            self.allocated[address] = self.allocated.get(address, 0) + 1
        for address in before:
            self.allocated[address] -= 1
            if not self.allocated[address]:
                del self.allocated[address]

    def _index_orphan(self, key: str, pod: Pod) -> None:
        if pod.controller is not None:
            self.orphans.pop(key, None)
            return
        self.orphans[key] = None
        self.loosened = self.revision

    def _forget_owners(self, kind: str, key: str, obj: KubeObject) -> None:
        for owner in obj.metadata.owner_references:
            _discard(self.owned, owner.uid, f"{kind}/{key}")


def _identity_changed(old: KubeObject, new: KubeObject) -> bool:
    """Check whether the owners or labels changed, which can make the object adoptable."""
    before, after = old.metadata, new.metadata
    return before.owner_references != after.owner_references or before.labels != after.labels


def identity(event: KubeEvent) -> tuple[str, ...]:
    """Return the key under which repeated Events are aggregated."""
    about = event.involved_object
    return (
        about.kind,
        about.namespace,
        about.name,
        about.uid,
        event.type,
        event.reason,
        event.message,
        event.source,
    )


def _discard(index: Index, group: str, member: str) -> None:
    members = index.get(group)
    if members is not None:
        members.pop(member, None)
        if not members:
            del index[group]


def placement_fields(attempts: tuple[Attempt, ...]) -> Fields:
    """Return a pod's scheduling attempts as fields of the cluster state (see `events.tried`)."""
    fields: Fields = {}
    for attempt in attempts:
        fields[str(attempt.attempt % ATTEMPTS_MAX)] = attempt.fields()
        fields["last"], fields["node"] = attempt.attempt, attempt.node
    return fields


def descends_from_import(store: Tables, pod: Pod) -> bool:
    """Check whether a pod, its controller or that one's controller was imported."""
    reference = pod.controller
    if pod.imported or reference is None:
        return pod.imported
    owner = store.owner(pod, reference)
    parent = None if owner is None else owner.controller
    return any(one is not None and one.uid.startswith(IMPORTED_UID) for one in (reference, parent))

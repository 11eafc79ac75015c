"""Generic store operations: writes, validation, ownership, eviction and Events."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from app.orchestration.objects.deployment import REVISION, DeploymentStatus
from app.orchestration.objects.event import NORMAL, Note
from app.orchestration.objects.job import Job, JobSpec
from app.orchestration.objects.meta import ObjectMeta, owner_of
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.pod import Container, Pod, PodSpec, PodTemplate, Resources
from app.orchestration.objects.priority_class import PriorityClass
from app.orchestration.protocol.commands import LabelNode, RestartRollout, SetImage, UndoRollout
from app.orchestration.protocol.events import ClusterBegan, EventsRecorded, ObjectDeleted, ObjectStored
from app.orchestration.protocol.operations import (
    CreateObject,
    DeleteObject,
    EvictPod,
    PatchObject,
    ReleasePod,
    UpdateObject,
    UpdateStatus,
)
from app.orchestration.protocol.wording import with_wording
from app.orchestration.store.events import EVENTS_MAX
from tests.orchestration.store_log import SPEC, TEMPLATE, StoreLog, budget, deployment, replica_set, write_of


def image(name: str) -> PodTemplate:
    return replace(TEMPLATE, spec=replace(SPEC, containers=(Container("main", name),)))


def message(outcome: Any) -> str:
    assert outcome.status == "failed", outcome
    return str(with_wording(outcome.result).get("message", outcome.result["why"]))


# Writing


def test_first_write_creates_the_built_in_objects():
    log = StoreLog()
    first = log.apply(CreateObject(deployment(), 0)).events
    assert type(first[0]) is ClusterBegan
    assert list(log.store.namespaces) == ["default", "kube-system", "kube-public", "kube-node-lease"]
    assert list(log.store.priority_classes) == ["system-cluster-critical", "system-node-critical"]
    assert ClusterBegan not in [type(event) for event in log.apply(CreateObject(replica_set("a"), 0)).events]


def test_update_checks_the_version_and_increments_the_generation():
    log = StoreLog()
    obj = log.create(deployment())
    assert obj.metadata.generation == 1
    bigger = replace(obj, spec=replace(obj.spec, replicas=3))
    assert log.apply(UpdateObject(bigger, 1)).status == "ok"
    assert log.apply(UpdateObject(bigger, 1)).result["why"] == "Conflict", "it is of an older version"
    now = log.store.deployments["default/web"]
    assert (now.spec.replicas, now.metadata.generation) == (3, 2)
    annotated = replace(now, metadata=replace(now.metadata, annotations={"a": "b"}))
    log.apply(UpdateObject(annotated, 2))
    assert log.store.deployments["default/web"].metadata.generation == 2, "the spec is unchanged"
    same = log.store.deployments["default/web"]
    assert log.apply(UpdateObject(same, 3)).events == (), "a no-op update emits no events"


def test_status_is_updated_separately():
    log = StoreLog()
    obj = log.create(deployment())
    status = DeploymentStatus(1, 3)
    assert log.apply(UpdateStatus("Deployment", obj.key, "0", status, 1)).result["why"] == "Conflict"
    assert (
        log.apply(UpdateStatus("Deployment", obj.key, obj.metadata.resource_version, status, 1)).status
        == "ok"
    )
    log.apply(UpdateObject(replace(obj, metadata=ObjectMeta("web", "default"), status=DeploymentStatus()), 2))
    assert log.store.deployments[obj.key].status == status, "an update leaves the status alone"
    assert log.apply(UpdateStatus("Deployment", obj.key, "", status, 1)).events == ()


@pytest.mark.parametrize(
    ("obj", "changed", "expected"),
    [
        pytest.param(
            deployment(),
            lambda it: replace(
                it, spec=replace(it.spec, selector=replace(it.spec.selector, match_labels={}))
            ),
            'Deployment "web" is invalid: spec.selector: Invalid value: {}: field is immutable',
            id="selector",
        ),
        pytest.param(
            Job(ObjectMeta("j", "default"), JobSpec(TEMPLATE)),
            lambda it: replace(it, spec=replace(it.spec, template=image("other"))),
            'Job "j" is invalid: spec.template: Invalid value: {',
            id="template of a Job",
        ),
        pytest.param(
            PriorityClass(ObjectMeta("urgent"), 5),
            lambda it: replace(it, value=6),
            'PriorityClass "urgent" is invalid: value: Forbidden: may not be changed in an update.',
            id="value of a class",
        ),
        pytest.param(
            Pod(ObjectMeta("p", "default"), SPEC),
            lambda it: replace(it, spec=replace(it.spec, hostname="x")),
            'Pod "p" is invalid: spec: Forbidden: pod updates may not change fields other than',
            id="pod",
        ),
    ],
)
def test_immutable_fields_cannot_be_updated(obj, changed, expected):
    log = StoreLog()
    assert message(log.apply(UpdateObject(changed(log.create(obj)), 1))).startswith(expected)


@pytest.mark.parametrize(
    ("op", "expected"),
    [
        (CreateObject(Pod(ObjectMeta("p", "nowhere"), SPEC), 0), 'namespaces "nowhere" not found'),
        (
            CreateObject(Pod(ObjectMeta("p", "default"), replace(SPEC, priority_class_name="high")), 0),
            'pods "p" is forbidden: no PriorityClass with name high was found',
        ),
        (DeleteObject("Deployment", "default/web", 0), 'deployments.apps "web" not found'),
        (
            DeleteObject("Namespace", "default", 0),
            'namespaces "default" is forbidden: this namespace may not be deleted',
        ),
        (
            CreateObject(PriorityClass(ObjectMeta("system-x"), 5), 0),
            'PriorityClass "system-x" is invalid: metadata.name: Forbidden: priority class names with "system-"',
        ),
        (
            PatchObject("DaemonSet", "default/d", 0, fields={"replicas": 2}),
            'daemonsets.apps "d" not found',
        ),
        (EvictPod("default/p", 0), 'pods "p" not found'),
    ],
)
def test_error_messages_match_kubernetes(op, expected):
    assert message(StoreLog().apply(op)).startswith(expected)


# Pod admission


def test_priority_comes_from_the_class():
    log = StoreLog()
    log.create(PriorityClass(ObjectMeta("urgent"), 1_000, preemption_policy="Never"))
    log.create(PriorityClass(ObjectMeta("usual"), 7, global_default=True))
    urgent, usual = log.pod("a", priority_class_name="urgent"), log.pod("b")
    assert (urgent.spec.priority, urgent.spec.preemption_policy) == (1_000, "Never")
    assert (usual.spec.priority, usual.spec.priority_class_name) == (7, "usual")
    assert log.pod("c", priority=3).spec.priority == 3
    both = Pod(ObjectMeta("d", "default"), replace(SPEC, priority=5, priority_class_name="urgent"))
    assert "must not be provided in pod spec" in message(log.apply(CreateObject(both, 0)))
    second = PriorityClass(ObjectMeta("other"), 8, global_default=True)
    assert "PriorityClass usual is already marked as default" in message(log.apply(CreateObject(second, 0)))


@pytest.mark.parametrize(
    ("requests", "limits", "expected"),
    [
        ({}, {}, "BestEffort"),
        ({"cpu": "1"}, {}, "Burstable"),
        ({"cpu": "1", "memory": "1Gi"}, {"cpu": "1", "memory": "1Gi"}, "Guaranteed"),
        ({"cpu": "1", "memory": "1Gi"}, {"cpu": "2", "memory": "1Gi"}, "Burstable"),
        ({"example.com/dongle": "1"}, {"example.com/dongle": "1"}, "BestEffort"),
    ],
)
def test_quality_of_service(requests, limits, expected):
    log = StoreLog()
    container = Container("main", resources=Resources(requests, limits))
    obj = log.create(Pod(ObjectMeta("p", "default"), PodSpec((container,))))
    assert obj.status.qos_class == expected


def test_failed_create_is_reported_on_the_owner():
    log = StoreLog()
    owner = log.create(replica_set("web-1"))
    metadata = ObjectMeta("p", "default", owner_references=(owner_of(owner),))
    spec = replace(SPEC, priority_class_name="high")
    for _ in range(2):
        outcome = log.apply(CreateObject(Pod(metadata, spec), 0))
    assert [type(event) for event in outcome.events] == [EventsRecorded]
    (event,) = log.store.events.values()
    assert (event.reason, event.count, event.involved_object.name) == ("FailedCreate", 2, "web-1")
    assert event.message == 'Error creating: pods "p" is forbidden: no PriorityClass with name high was found'


# Owner references


def tree(log: StoreLog) -> None:
    """Create web -> web-1 -> web-1-a (running) and web-1-b (pending)."""
    top = log.create(deployment())
    middle = log.create(replica_set("web-1", top))
    log.running("web-1-a", owner=middle)
    log.pod("web-1-b", owner=middle)


def test_background_deletion_cascades():
    log = StoreLog()
    tree(log)
    log.apply(DeleteObject("Deployment", "default/web", 5))
    assert not log.store.deployments
    assert not log.store.replica_sets
    (remaining,) = log.store.pods.values()
    assert (remaining.metadata.name, remaining.terminating) == ("web-1-a", True), (
        "its kubelet must release it"
    )
    assert remaining.metadata.deletion_grace_period_seconds == 30


def test_orphan_deletion_keeps_dependents():
    log = StoreLog()
    tree(log)
    log.apply(DeleteObject("Deployment", "default/web", 5, propagation="Orphan"))
    assert not log.store.deployments
    assert log.store.replica_sets["default/web-1"].metadata.owner_references == ()
    assert len(log.store.pods) == 2


def test_foreground_deletion_removes_the_owner_last():
    log = StoreLog()
    tree(log)
    log.apply(DeleteObject("Deployment", "default/web", 5, propagation="Foreground"))
    assert log.store.deployments["default/web"].terminating
    assert log.store.replica_sets["default/web-1"].metadata.finalizers == ("foregroundDeletion",)
    pod = log.store.pods["default/web-1-a"]
    outcome = log.apply(ReleasePod(pod.key, pod.metadata.uid, "c1", 6))
    deleted = [event.name for event in outcome.events if type(event) is ObjectDeleted]
    assert deleted == ["web-1-a", "web-1", "web"]


def test_object_with_two_owners_is_deleted_with_the_last():
    log = StoreLog()
    first, second = log.create(deployment("one")), log.create(deployment("two"))
    both = (owner_of(first), replace(owner_of(second), controller=False))
    log.create(replica_set("shared", owner_references=both))
    log.apply(DeleteObject("Deployment", "default/one", 1))
    assert log.store.replica_sets["default/shared"].metadata.owner_references == both[1:]
    log.apply(DeleteObject("Deployment", "default/two", 2))
    assert not log.store.replica_sets


def test_create_for_a_deleted_owner_fails():
    log = StoreLog()
    owner = log.create(replica_set("web-1"))
    log.apply(DeleteObject("ReplicaSet", owner.key, 1))
    assert log.apply(CreateObject(replica_set("late", owner), 2)).result["why"] == "OwnerGone"


def test_finalizer_blocks_deletion_until_removed():
    log = StoreLog()
    log.create(replica_set("a", finalizers=("example.com/hold",)))
    log.apply(DeleteObject("ReplicaSet", "default/a", 1))
    held = log.store.replica_sets["default/a"]
    assert held.terminating
    log.apply(UpdateObject(replace(held, metadata=replace(held.metadata, finalizers=())), 2))
    assert not log.store.replica_sets


def test_namespace_is_deleted_once_empty():
    log = StoreLog()
    log.create(Namespace(ObjectMeta("team")))
    assert log.store.namespaces["team"].metadata.labels == {"kubernetes.io/metadata.name": "team"}
    log.running("other")
    namespaced = replace(deployment(), metadata=ObjectMeta("web", "team"))
    log.create(namespaced)
    log.create(Pod(ObjectMeta("held", "team", finalizers=()), SPEC))
    pod = log.create(Pod(ObjectMeta("far", "team"), replace(SPEC, node_name="c1")))
    log.apply(DeleteObject("Namespace", "team", 5))
    assert log.store.namespaces["team"].status.phase == "Terminating"
    assert [key for key in log.store.pods if key.startswith("team/")] == ["team/far"]
    late = log.apply(CreateObject(replace(namespaced, metadata=ObjectMeta("late", "team")), 6))
    assert message(late) == (
        'deployments.apps "late" is forbidden: unable to create new content in namespace team because it is being'
        " terminated"
    )
    log.apply(ReleasePod("team/far", pod.metadata.uid, "c1", 7))
    assert "team" not in log.store.namespaces
    assert "default/other" in log.store.pods


# Evictions


def test_exhausted_budget_blocks_eviction():
    log = StoreLog()
    first, second = log.running("a"), log.running("b")
    log.create(budget(1))
    assert log.apply(EvictPod(first.key, 5)).status == "ok"
    conditions = {it.type: it for it in log.store.pods[first.key].status.conditions}
    assert conditions["DisruptionTarget"].reason == "EvictionByEvictionAPI"
    assert log.store.budgets["default/pdb"].status.disrupted_pods == {"a": 5}
    assert message(log.apply(EvictPod(second.key, 6))) == (
        "Cannot evict pod as it would violate the pod's disruption budget. The disruption budget pdb needs 2 healthy pods"
        " and has 2 currently"
    )
    assert not log.store.pods[second.key].terminating


@pytest.mark.parametrize(
    ("ready", "policy", "evicted"),
    [(True, "AlwaysAllow", False), (False, "AlwaysAllow", True), (False, "IfHealthyBudget", True)],
)
def test_unhealthy_pod_eviction_policy(ready, policy, evicted):
    log = StoreLog()
    pod = log.running("a", ready)
    log.create(budget(0, unhealthy_pod_eviction_policy=policy))
    assert (log.apply(EvictPod(pod.key, 5)).status == "ok") is evicted
    assert log.store.budgets["default/pdb"].status.disruptions_allowed == 0


def test_pending_pod_is_evicted_regardless_of_budget():
    log = StoreLog()
    log.create(budget(0))
    assert log.apply(EvictPod(log.pod("a").key, 5)).status == "ok"
    assert not log.store.pods


# Events


def note(text: str) -> Note:
    return Note("Deployment", "default/web", NORMAL, "ScalingReplicaSet", text, "deployment-controller")


def test_events_are_recorded_with_the_write_and_deduplicated():
    log = StoreLog()
    outcome = log.apply(CreateObject(deployment(), 1, (note("up"),)))
    stored = [event for event in outcome.events if type(event) is ObjectStored]
    assert [len(event.notes) for event in stored] == [1]
    log.apply(
        PatchObject("Deployment", "default/web", 2, fields={"replicas": 2}, notes=(note("up"), note("more")))
    )
    counted = [
        (it.message, it.count, it.first_timestamp, it.last_timestamp) for it in log.store.events.values()
    ]
    assert counted == [("up", 2, 1, 2), ("more", 1, 2, 2)]
    failed = log.apply(PatchObject("Deployment", "default/none", 3, notes=(note("never"),)))
    assert (failed.status, failed.events) == ("failed", ())


@pytest.mark.slow
def test_only_the_newest_events_are_kept():
    log = StoreLog()
    log.create(deployment())
    for number in range(EVENTS_MAX + 5):
        log.apply(
            PatchObject(
                "Deployment", "default/web", number, notes=(note(f"n{number % 3 if number < 3 else number}"),)
            )
        )
    assert len(log.store.events) == EVENTS_MAX
    assert next(iter(log.store.events.values())).message == "n5"


# Rollouts, patches and snapshots


def test_rollback_to_an_earlier_revision():
    log = StoreLog()
    top = log.create(deployment(template=image("web:3")))
    for number in (1, 2, 3):
        labels = {"app": "web", "pod-template-hash": str(number)}
        one = replica_set(f"web-{number}", top, annotations={REVISION: str(number)})
        template = replace(image(f"web:{number}"), metadata=ObjectMeta("", labels=labels))
        log.create(replace(one, spec=replace(one.spec, template=template)))

    def current_image() -> str:
        return log.store.deployments["default/web"].spec.template.spec.containers[0].image

    assert message(log.apply(write_of(UndoRollout("Deployment", "web", 9)))) == (
        "unable to find specified revision 9 in history"
    )
    log.apply(write_of(UndoRollout("Deployment", "web", 0)))
    assert current_image() == "web:2"
    log.apply(write_of(UndoRollout("Deployment", "web", 1)))
    assert current_image() == "web:1"
    assert log.store.deployments["default/web"].spec.template.metadata.labels == {"app": "web"}
    log.apply(PatchObject("Deployment", "default/web", 2, fields={"paused": True}))
    assert message(log.apply(write_of(UndoRollout("Deployment", "web", 2)))).startswith(
        "you cannot rollback a paused"
    )
    assert message(log.apply(write_of(RestartRollout("Deployment", "web")))).startswith(
        "can't restart paused deployment"
    )


def test_taints_and_labels_of_a_node():
    log = StoreLog()
    log.running("a")
    log.apply(PatchObject("Node", "c1", 4, taints=(("zone", "b", "NoSchedule"), ("zone", "b", "NoExecute"))))
    log.apply(PatchObject("Node", "c1", 5, taints=(("zone", "c", "NoSchedule"),)))
    log.apply(write_of(LabelNode("c1", "disk", "ssd")))
    taints = [(it.effect, it.value, it.time_added) for it in log.store.nodes["c1"].spec.taints]
    assert taints == [("NoExecute", "b", 4), ("NoSchedule", "c", None)]
    assert log.store.nodes["c1"].metadata.labels == {"disk": "ssd"}
    log.apply(PatchObject("Node", "c1", 6, taints=(("zone", "", "-"),)))
    log.apply(write_of(LabelNode("c1", "disk")))
    assert (log.store.nodes["c1"].spec.taints, log.store.nodes["c1"].metadata.labels) == ((), {})
    assert message(log.apply(PatchObject("Node", "c1", 7, taints=(("zone", "", "NoSchedule-"),)))) == (
        'taint "zone:NoSchedule" not found'
    )


def test_set_image():
    log = StoreLog()
    log.create(deployment())
    log.apply(write_of(SetImage("Deployment", "web", "web:2", "main")))
    assert log.store.deployments["default/web"].spec.template == image("web:2")
    assert message(log.apply(write_of(SetImage("Deployment", "web", "x", "side")))) == (
        'unable to find container named "side"'
    )


def test_restored_store_behaves_like_the_original():
    log = StoreLog()
    tree(log)
    log.apply(PatchObject("Deployment", "default/web", 1, fields={"replicas": 2}, notes=(note("up"),)))
    log.replica.restore(log.store.snapshot())
    log.apply(PatchObject("Deployment", "default/web", 2, fields={"replicas": 3}, notes=(note("up"),)))
    log.apply(DeleteObject("Deployment", "default/web", 5, propagation="Foreground"))
    assert log.replica.view() == log.store.view()
    assert log.reasons()[-2:] == ["Scheduled", "ScalingReplicaSet"]

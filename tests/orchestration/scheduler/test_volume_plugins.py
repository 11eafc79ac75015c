"""Filter results of the volume scheduler plugins."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from app.i18n import translate_code
from app.orchestration.manifests import objects_of
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.persistent_volume import AVAILABLE, PersistentVolume, VolumeStatus
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim, VolumeClaimStatus
from app.orchestration.objects.pod import Pod
from app.orchestration.scheduler.framework import Code, Hint
from app.orchestration.scheduler.node_info import PodInfo, pod_info
from app.orchestration.scheduler.plugins import PLUGINS
from app.orchestration.scheduler.plugins.pod_claims import CLAIM_CHANGED, CLAIM_PLUGINS
from app.orchestration.scheduler.snapshot import Snapshot
from app.orchestration.scheduler.storage import STORAGE_KINDS
from tests.orchestration.scheduler.manifests import filtered, node, snapshot
from tests.orchestration.storage_builders import (
    Manifest,
    claim,
    csi_node,
    pod_with_claims,
    storage_class,
    volume,
)
from tests.support.advice import checked_suggestions

ZONE = "topology.kubernetes.io/zone"
STATIC_CLASS = storage_class("made")
DEFAULT = storage_class("standard", "disks.example.com")
DEFAULT["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
DYNAMIC_CLASS = storage_class("makes", "disks.example.com")


def mounting(name: str, *claims: str) -> PodInfo:
    (found,) = objects_of(pod_with_claims(name, *claims))
    return pod_info(found)  # type: ignore[arg-type]


def bound(pvc: Manifest, to: Manifest) -> tuple[Manifest, Manifest]:
    """Bind a claim and a volume to each other."""
    key = {"namespace": "default", "name": pvc["metadata"]["name"]}
    return (
        {**pvc, "spec": {**pvc["spec"], "volumeName": to["metadata"]["name"]}},
        {**to, "spec": {**to["spec"], "claimRef": key}},
    )


def as_stored(obj: KubeObject) -> KubeObject:
    """Add the status that the store would set: a claim that names a volume is Bound."""
    if type(obj) is PersistentVolumeClaim and obj.spec.volume_name:
        return replace(obj, status=VolumeClaimStatus("Bound"))
    if type(obj) is PersistentVolume:
        return replace(obj, status=VolumeStatus("Bound" if obj.spec.claim_ref else AVAILABLE))
    return obj


def cluster(*manifests: Manifest, **running: PodInfo) -> Snapshot:
    """Build a snapshot of nodes a and b, in zones 1 and 2, with these objects. `running` maps a node to its pod."""
    names = {"a": "1", "b": "2"}
    nodes = [node(name, {ZONE: zone, "kubernetes.io/hostname": name}) for name, zone in names.items()]
    view = snapshot(nodes, {name: [pod] for name, pod in running.items()})
    objects: dict[str, dict[str, Any]] = {kind: {} for kind in STORAGE_KINDS}
    for obj in map(as_stored, objects_of(list(manifests)) if manifests else ()):
        objects[obj.KIND][obj.key] = obj
    view.storage.read(objects)
    return view


def filter_reasons(plugin: str, view: Snapshot, *claims: str) -> list[str]:
    """Return the plugin's rejection reasons for nodes a and b."""
    statuses = filtered(PLUGINS[plugin]({}), mounting("p", *claims), view)
    return ["; ".join(status.reasons) if status else "" for status in statuses.values()]


NO_VOLUME = "node(s) didn't find available persistent volumes to bind"
AFFINITY_MISMATCH = "node(s) didn't match PersistentVolume's node affinity"
UNBOUND = "pod has unbound immediate PersistentVolumeClaims"


@pytest.mark.parametrize(
    ("manifests", "a", "b"),
    [
        pytest.param([], 'persistentvolumeclaim "c" not found', 'persistentvolumeclaim "c" not found', id="no claim"),
        pytest.param([claim("c", storageClassName="")], UNBOUND, UNBOUND, id="no class: bound by the controller"),
        pytest.param(
            [storage_class("now", volumeBindingMode="Immediate"), claim("c", storageClassName="now")],
            UNBOUND, UNBOUND, id="immediate",
        ),
        pytest.param([STATIC_CLASS, claim("c", storageClassName="made")], NO_VOLUME, NO_VOLUME, id="nothing there"),
        pytest.param(
            [STATIC_CLASS, claim("c", storageClassName="made"), volume("v", on="b")], NO_VOLUME, "", id="one at b"
        ),
        pytest.param(
            [STATIC_CLASS, claim("c", "2Gi", storageClassName="made"), volume("v")], NO_VOLUME, NO_VOLUME, id="too small"
        ),
        pytest.param(
            [STATIC_CLASS, claim("c", mode="ReadWriteMany", storageClassName="made"), volume("v")],
            NO_VOLUME, NO_VOLUME, id="for one node only",
        ),
        pytest.param([DYNAMIC_CLASS, claim("c", storageClassName="makes")], "", "", id="dynamic provisioning"),
        pytest.param(
            [
                storage_class(
                    "makes", "disks.example.com",
                    allowedTopologies=[{"matchLabelExpressions": [{"key": ZONE, "values": ["2", "3"]}]}],
                ),
                claim("c", storageClassName="makes"),
            ],
            NO_VOLUME, "", id="provisioning limited to some zones",
        ),
        pytest.param([*bound(claim("c"), volume("v", on="a"))], "", AFFINITY_MISMATCH, id="bound, at a"),
        pytest.param([bound(claim("c"), volume("v"))[0]], *[
            "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"
        ] * 2, id="bound to nothing"),
    ],
)  # fmt: skip
def test_volume_binding(manifests: list[Manifest], a: str, b: str) -> None:
    assert filter_reasons("VolumeBinding", cluster(*manifests), "c") == [a, b]


def test_two_claims_of_a_pod_do_not_share_a_volume() -> None:
    pvc = [claim("small", storageClassName="made"), claim("large", "3Gi", storageClassName="made")]
    one, two = volume("one", "5Gi"), volume("two", "4Gi", on="a")
    assert (
        filter_reasons("VolumeBinding", cluster(STATIC_CLASS, *pvc, one), "small", "large") == [NO_VOLUME] * 2
    )
    assert filter_reasons("VolumeBinding", cluster(STATIC_CLASS, *pvc, one, two), "small", "large") == [
        "",
        NO_VOLUME,
    ]


@pytest.mark.parametrize(
    ("labels", "expected"),
    [
        ({}, ["", ""]),
        ({ZONE: "1"}, ["", "node(s) had no available volume zone"]),
        ({ZONE: "1__2"}, ["", ""]),
        ({"failure-domain.beta.kubernetes.io/zone": "2"}, ["node(s) had no available volume zone", ""]),
    ],
)
def test_volume_zone(labels: dict[str, str], expected: list[str]) -> None:
    assert (
        filter_reasons("VolumeZone", cluster(*bound(claim("c"), volume("v", labels=labels))), "c") == expected
    )


def test_read_write_once_pod_claim_is_exclusive() -> None:
    alone, shared = claim("alone", mode="ReadWriteOncePod"), claim("shared")
    in_use = (
        "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode"
        " already in-use by another pod"
    )
    view = cluster(alone, shared, a=mounting("other", "alone", "shared"))
    assert filter_reasons("VolumeRestrictions", view, "alone") == [in_use, in_use]
    assert filter_reasons("VolumeRestrictions", view, "shared") == ["", ""]
    assert filter_reasons("VolumeRestrictions", cluster(alone), "alone") == ["", ""]


def disk(reads: bool = False, **source: Any) -> PodInfo:
    """Build a pod with an inline disk volume."""
    ((kind, fields),) = source.items()
    given = {"name": "disk", kind: {**fields, **({"readOnly": True} if reads else {})}}
    (found,) = objects_of(pod_with_claims(str(source), volumes=[given]) | {"metadata": {"name": "p"}})
    return pod_info(found)  # type: ignore[arg-type]


GCE, ISCSI = {"gcePersistentDisk": {"pdName": "d"}}, {"iscsi": {"iqn": "i", "targetPortal": "t", "lun": 0}}
AWS = {"awsElasticBlockStore": {"volumeID": "d"}}


@pytest.mark.parametrize(
    ("one", "other", "free"),
    [
        (disk(**GCE), disk(**GCE), False),
        (disk(True, **GCE), disk(**GCE), False),
        (disk(True, **GCE), disk(True, **GCE), True),
        (disk(True, **AWS), disk(True, **AWS), False),
        (disk(**GCE), disk(**AWS), True),
        (disk(**ISCSI), disk(**ISCSI), False),
        (
            disk(rbd={"monitors": ["a", "b"], "image": "i"}),
            disk(rbd={"monitors": ["b"], "image": "i"}),
            False,
        ),
        (disk(rbd={"monitors": ["a"], "image": "i"}), disk(rbd={"monitors": ["b"], "image": "i"}), True),
    ],
)
def test_inline_disk_conflicts(one: PodInfo, other: PodInfo, free: bool) -> None:
    statuses = filtered(
        PLUGINS["VolumeRestrictions"]({}), one, cluster(a=replace(other, key="default/other"))
    )
    assert statuses["b"] is None
    assert (statuses["a"] is None) is free
    assert free or statuses["a"].reasons == ("node(s) had no available disk",)  # type: ignore[union-attr]


def test_csi_volume_limit_per_node() -> None:
    claims = [claim(name, storageClassName="makes") for name in ("c", "d", "e")]
    limits = csi_node("a", **{"disks.example.com": 2, "other.example.com": 0})
    view = cluster(
        DYNAMIC_CLASS, *claims, limits, a=mounting("other", "d", "e"), b=mounting("more", "d", "e")
    )
    full = "node(s) exceed max volume count"
    assert filter_reasons("NodeVolumeLimits", view, "c") == [full, ""], "b has no limit"
    assert filter_reasons("NodeVolumeLimits", view, "d") == ["", ""], "an attached volume counts once"


@pytest.mark.parametrize("name", CLAIM_PLUGINS)
def test_pods_without_claims_are_skipped(name: str) -> None:
    plugin: Any = PLUGINS[name]({})
    _, status = plugin.pre_filter(None, mounting("p"), cluster())
    assert status.code is Code.SKIP


@pytest.mark.parametrize(
    ("manifests", "advice"),
    [
        pytest.param([DEFAULT], "create PersistentVolumeClaim c", id="no claim"),
        pytest.param([claim("c", storageClassName="fast")], "create StorageClass fast", id="no class"),
        pytest.param(
            [STATIC_CLASS, claim("c", storageClassName="made")],
            "create a 1Gi PersistentVolume of class made for claim c", id="no volume",
        ),
        pytest.param(
            [claim("c", storageClassName="")], "create a 1Gi PersistentVolume for claim c", id="no class wanted"
        ),
        pytest.param(
            [*bound(claim("c", mode="ReadWriteOncePod"), volume("v"))],
            "stop other: only one pod can use the claim", id="in use",
        ),
    ],
)  # fmt: skip
def test_volume_suggestions_work_when_applied(manifests: list[Manifest], advice: str) -> None:
    (pending,) = objects_of(pod_with_claims("p", "c", preemptionPolicy="Never"))
    assert isinstance(pending, Pod)
    view = cluster(*manifests, a=mounting("other", "c"))
    for one in view.nodes:
        one.allocatable["pods"] = 10
    found = [translate_code("advice", code, fields) for code, fields in checked_suggestions(pending, view)]
    assert advice in found


def test_only_own_claim_changes_requeue_a_pod() -> None:
    mine, other = objects_of([claim("c"), claim("d")])
    assert CLAIM_CHANGED.hint is not None
    assert CLAIM_CHANGED.hint(mounting("p", "c"), None, mine) is Hint.QUEUE
    assert CLAIM_CHANGED.hint(mounting("p", "c"), None, other) is Hint.SKIP


def test_claim_ref_reserves_a_volume() -> None:
    (reserved,) = objects_of(volume("v", claimRef={"name": "c"}))
    mine, other = objects_of([claim("c"), claim("d")])
    assert isinstance(reserved, PersistentVolume)
    assert [reserved.is_reserved_for(one) for one in (mine, other)] == [True, False]  # type: ignore[arg-type]

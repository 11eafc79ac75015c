"""Dynamic provisioning of volumes, including their node affinity.

Source: kubernetes-csi/external-provisioner, pkg/controller/topology.go; sig-storage-lib-external-provisioner.
"""

from __future__ import annotations

from collections.abc import Iterable

from app.orchestration.objects.hashing import uuid_of
from app.orchestration.objects.meta import ObjectMeta
from app.orchestration.objects.node import HOSTNAME_LABEL, ZONE_LABEL, Node
from app.orchestration.objects.persistent_volume import (
    PROVISIONED_BY,
    CsiSource,
    PersistentVolume,
    VolumeNodeAffinity,
    VolumeSpec,
)
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.quantity import STORAGE
from app.orchestration.objects.selector import IN, NodeSelector, NodeSelectorTerm, Requirement
from app.orchestration.objects.storage_class import StorageClass

TOPOLOGY_KEYS = {
    **dict.fromkeys(("rancher.io/local-path", "openebs.io/local", "local.csi.openebs.io", "topolvm.io"), HOSTNAME_LABEL),
    **dict.fromkeys(
        (
            "ebs.csi.aws.com", "pd.csi.storage.gke.io", "disk.csi.azure.com", "cinder.csi.openstack.org",
            "kubernetes.io/aws-ebs", "kubernetes.io/gce-pd", "kubernetes.io/azure-disk", "kubernetes.io/cinder",
        ),
        ZONE_LABEL,
    ),
}  # fmt: skip
"""The topology label of each node-local or zonal provisioner. Other volumes are accessible from every node."""


def new_volume(
    claim: PersistentVolumeClaim, kind: StorageClass, nodes: Iterable[Node]
) -> PersistentVolume | None:
    """Provision a volume that one of `nodes` can access. Return None if the class allows none of them."""
    allowed = [node for node in nodes if kind.allows(node.metadata.labels)]
    if not allowed:
        return None
    spec, name = claim.spec, f"pvc-{uuid_of(claim.metadata.uid)}"
    return PersistentVolume(
        ObjectMeta(name, annotations={PROVISIONED_BY: kind.provisioner}),
        VolumeSpec(
            {STORAGE: spec.resources.requests[STORAGE]},
            spec.access_modes,
            persistent_volume_reclaim_policy=kind.reclaim_policy,
            storage_class_name=kind.metadata.name,
            volume_mode=spec.volume_mode,
            node_affinity=_affinity(claim, kind, allowed),
            csi=CsiSource(kind.provisioner, name),
        ),
    )


def _affinity(
    claim: PersistentVolumeClaim, kind: StorageClass, allowed: list[Node]
) -> VolumeNodeAffinity | None:
    """Return the volume's node affinity, if any. A StatefulSet's claims are spread across the topologies."""
    keys = [TOPOLOGY_KEYS[kind.provisioner]] if kind.provisioner in TOPOLOGY_KEYS else []
    keys += [one.key for term in kind.allowed_topologies for one in term.match_label_expressions]
    segments = {
        tuple((key, node.metadata.labels[key]) for key in dict.fromkeys(keys) if key in node.metadata.labels)
        for node in allowed
    }
    found = sorted(segment for segment in segments if segment)
    if not found:
        return None
    number = claim.metadata.name.rpartition("-")[2]
    at = int(number) if number.isascii() and number.isdigit() else 0
    wanted = tuple(Requirement(key, IN, (value,)) for key, value in found[at % len(found)])
    return VolumeNodeAffinity(NodeSelector((NodeSelectorTerm(wanted),)))

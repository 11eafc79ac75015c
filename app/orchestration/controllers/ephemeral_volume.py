"""The ephemeral volume controller, which creates the claims of a pod's generic ephemeral volumes.

Source: kubernetes/kubernetes, pkg/controller/volume/ephemeral/controller.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from app.orchestration.controllers.base import NOTHING, Plan, ReconcileContext
from app.orchestration.objects.meta import KubeObject, ObjectMeta, owner_of
from app.orchestration.objects.persistent_volume_claim import PersistentVolumeClaim
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.operations import CreateObject
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation


class EphemeralVolumeController:
    """Reconciles pods with ephemeral volumes."""

    name = "ephemeral-volume"
    watches: tuple[str, ...] = (Pod.KIND, PersistentVolumeClaim.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the key of a pod with ephemeral volumes, or the pods that reference a deleted claim."""
        if type(obj) is Pod:
            return (obj.key,) if any(it.ephemeral for it in obj.spec.volumes) else ()
        if obj.key in store.objects[PersistentVolumeClaim.KIND]:
            return ()
        return [key for key, pod in store.pods.items() if pod.spec.volumes and obj.key in pod.claims]

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Create the missing claims. An existing claim of the same name is left unchanged."""
        pod = ctx.store.pods.get(key)
        if pod is None or pod.terminating or pod.finished:
            return NOTHING
        claims = ctx.store.objects[PersistentVolumeClaim.KIND]
        writes: list[Operation] = []
        for name, volume in pod.claims.items():
            if volume.ephemeral is not None and name not in claims:
                template = volume.ephemeral.volume_claim_template
                metadata = ObjectMeta(
                    volume.claim_for(pod.metadata.name),
                    pod.metadata.namespace,
                    labels=template.metadata.labels,
                    annotations=template.metadata.annotations,
                    owner_references=(owner_of(pod),),
                )
                writes.append(CreateObject(PersistentVolumeClaim(metadata, template.spec), ctx.now_us))
        return Plan(tuple(writes))

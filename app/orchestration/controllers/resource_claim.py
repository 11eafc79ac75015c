"""The ResourceClaim controller, which creates claims from templates and releases the devices of finished pods.

Source: kubernetes/kubernetes, pkg/controller/resourceclaim/controller.go.
"""

from __future__ import annotations

from collections.abc import Iterable

from msgspec.structs import replace

from app.orchestration.controllers.base import Plan, ReconcileContext
from app.orchestration.objects.device import ResourceClaim, ResourceClaimTemplate
from app.orchestration.objects.meta import KubeObject, ObjectMeta, key_of, owner_of
from app.orchestration.objects.pod import Pod
from app.orchestration.protocol.operations import CreateObject, UpdateStatus
from app.orchestration.store import ObjectStore
from app.vocabulary.base import Operation


class ResourceClaimController:
    """Reconciles pods with resource claims."""

    name = "resource-claim"
    watches: tuple[str, ...] = (Pod.KIND, ResourceClaim.KIND, ResourceClaimTemplate.KIND)

    def affected(self, store: ObjectStore, kind: str, obj: KubeObject) -> Iterable[str]:
        """Return the key of a pod with claims, or the pods that reference a claim or template."""
        if type(obj) is Pod:
            return (obj.key,) if obj.spec.resource_claims else ()
        waiting = [pod for pod in store.pods.values() if pod.spec.resource_claims and not pod.finished]
        if type(obj) is ResourceClaim:
            return [pod.key for pod in waiting if any(key == obj.key for key, _ in pod.devices)]
        names = obj.metadata.name
        return [
            pod.key
            for pod in waiting
            if any(one.resource_claim_template_name == names for one in pod.spec.resource_claims)
        ]

    def reconcile(self, ctx: ReconcileContext, key: str) -> Plan:
        """Create the pod's missing claims, or release its claims if it has finished."""
        pod = ctx.store.pods.get(key)
        if pod is None or pod.finished:
            return Plan(tuple(self._release_claims(ctx, key)))
        return Plan(() if pod.terminating else tuple(self._create_claims(ctx, pod)))

    def _create_claims(self, ctx: ReconcileContext, pod: Pod) -> Iterable[Operation]:
        objects, namespace = ctx.store.objects, pod.metadata.namespace
        for one in pod.spec.resource_claims:
            name = one.claim_for(pod.metadata.name)
            template = objects[ResourceClaimTemplate.KIND].get(
                key_of(namespace, one.resource_claim_template_name)
            )
            if template is not None and key_of(namespace, name) not in objects[ResourceClaim.KIND]:
                meta = template.spec.metadata
                metadata = ObjectMeta(
                    name, namespace, labels=meta.labels, annotations=meta.annotations, owner_references=(owner_of(pod),)
                )  # fmt: skip
                yield CreateObject(ResourceClaim(metadata, template.spec.spec), ctx.now_us)

    def _release_claims(self, ctx: ReconcileContext, key: str) -> Iterable[Operation]:
        """Remove the pod's reservations, and deallocate claims that have none left."""
        store, (namespace, _, name) = ctx.store, key.rpartition("/")
        for claim in store.objects[ResourceClaim.KIND].values():
            users = claim.status.reserved_for
            if claim.metadata.namespace == namespace and any(one.name == name for one in users):
                left = tuple(one for one in users if one.name != name)
                status = replace(
                    claim.status, reserved_for=left, allocation=claim.status.allocation if left else None
                )
                version = claim.metadata.resource_version
                yield UpdateStatus(ResourceClaim.KIND, claim.key, version, status, ctx.now_us)

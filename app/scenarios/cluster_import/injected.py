"""Add to a workload's template the containers that admission added to its pods, such as the proxy of a service mesh."""

from __future__ import annotations

import re
from contextlib import suppress

from app.orchestration.controllers.deployment.revisions import find_new
from app.orchestration.manifests.restored import read_restored
from app.orchestration.objects.fields import ManifestError
from app.orchestration.objects.meta import key_of
from app.scenarios.cluster_import.dump import Document, mapping_at, mappings_in
from app.scenarios.cluster_import.objects import Inventory, Item, owner_of

_GROUPS = ("initContainers", "containers")
_PLACEMENT_FIELDS = ("name", "image", "ports", "resources", "restartPolicy", "securityContext")
"""What scheduling and Pod Security admission look at."""
_INJECTION_KEY = re.compile(r"(?<!readiness-gate-)(inject|injection|istio\.io/rev)$")
"""The labels and annotations by which Istio, Linkerd, Consul, Vault and others are asked for a sidecar."""


def injected_names(pod: Document, owner: Document) -> list[str]:
    """Return the containers of a pod that its owner's template lacks."""
    template = mapping_at(owner, "spec", "template", "spec")
    known = _containers(template)
    return [name for name in _containers(mapping_at(pod, "spec")) if template and name not in known]


def awaits_sidecar(pod: Document, owner: Document, namespace: Document) -> bool:
    """Return whether a pod has no injected container, although its template or else its namespace asks for one."""
    template = mapping_at(owner, "spec", "template")
    is_injected = injected_names(pod, owner) or "sidecar.istio.io/status" in mapping_at(
        pod, "metadata", "annotations"
    )
    if is_injected or mapping_at(pod, "spec").get("hostNetwork"):
        return False
    values = _injection_values(template) or _injection_values(namespace)
    return bool(values) and {"disabled", "false", "off"}.isdisjoint(values)


def _injection_values(document: Document) -> list[str]:
    marks = mapping_at(document, "metadata", "labels") | mapping_at(document, "metadata", "annotations")
    return [str(value).lower() for key, value in marks.items() if _INJECTION_KEY.search(key)]


def add_injected_containers(inventory: Inventory, dependents: dict[str, list[Item]]) -> None:
    """Make replacements as large as the present pods. No webhook runs in the simulation."""
    for kind in ("ReplicaSet", "ReplicationController", "StatefulSet", "Job"):
        for item in inventory.all(kind):
            pods = (one for one in dependents.get(item.subject, ()) if one.kind == "Pod")
            model = max(pods, key=lambda pod: len(_containers(pod.manifest["spec"])), default=None)
            if model is None or not injected_names(model.manifest, item.manifest):
                continue
            key = key_of(item.obj.metadata.namespace, owner_of(item.dumped).get("name", ""))
            parent = inventory.get("Deployment", key) if kind == "ReplicaSet" else None
            # A Deployment knows its current ReplicaSet by their equal templates.
            owners = [parent, item] if parent and find_new(parent.obj, [item.obj]) else [item]
            with suppress(ManifestError):
                manifests = [_with_containers_of(model.manifest["spec"], one.manifest) for one in owners]
                for one, manifest, obj in list(
                    zip(owners, manifests, map(read_restored, manifests), strict=True)
                ):
                    one.manifest, one.obj = manifest, obj
                inventory.report.assume("injected", owners[0].subject)


def _containers(spec: Document) -> dict[str, Document]:
    return {str(one.get("name")): one for group in _GROUPS for one in mappings_in(spec, group)}


def _with_containers_of(pod_spec: Document, manifest: Document) -> Document:
    """Return a workload with the pod's containers. Their order matters: a sidecar adds to later init containers."""
    template = manifest["spec"]["template"]
    spec, known = dict(template["spec"]), _containers(template["spec"])
    for group in _GROUPS:
        names = [one.get("name") for one in mappings_in(pod_spec, group)]
        spec[group] = [
            known.get(one["name"]) or {field: one[field] for field in _PLACEMENT_FIELDS if field in one}
            for one in mappings_in(pod_spec, group)
        ] + [one for one in mappings_in(spec, group) if one.get("name") not in names]
    return manifest | {"spec": manifest["spec"] | {"template": template | {"spec": spec}}}

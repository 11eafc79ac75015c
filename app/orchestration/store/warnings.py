"""Warnings in the response to a successful write."""

from __future__ import annotations

from typing import Any

from app.orchestration.containers.behaviour import command_warnings
from app.orchestration.containers.misspellings import intended_image
from app.orchestration.containers.registry import BUILT_IN_IMAGES
from app.orchestration.containers.start_problems import is_valid_image
from app.orchestration.containers.unsimulated import unsimulated_fields
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.pod import Pod, PodSpec, template_of
from app.orchestration.objects.resize import is_resize
from app.orchestration.objects.unstructured import KNOWN, Unstructured
from app.orchestration.patching import STRATEGIC
from app.orchestration.protocol.commands import APPLY, CREATE, ApiRequest
from app.orchestration.store.pod_security import namespace_warnings, template_warnings
from app.orchestration.store.tables import Tables

IMAGE_WARNING = "a container has no image, which Kubernetes would reject"
PRIORITY_WARNING = (
    "Kubernetes rejects spec.priority without a PriorityClass: set spec.priorityClassName instead"
)
STRATEGIC_WARNING = "Kubernetes rejects strategic merge patches of custom resources: use --type=merge"
SELECTOR_WARNING = (
    "Kubernetes rejects a new Job with another Job's selector: remove it and the controller-uid labels"
)
ORPHAN_WARNING = (
    "its owners do not exist, so this object is garbage-collected: remove metadata.ownerReferences"
)
RESIZE_WARNING = (
    "Kubernetes rejects this update: it changes the resources of a pod only with --subresource=resize"
)


def write_warnings(store: Tables, old: KubeObject | None, new: KubeObject) -> list[str]:
    """Return the warnings of Pod Security, and what Synod assumes about the containers that this write adds or changes."""
    if type(new) is Namespace and type(old) is Namespace:
        return namespace_warnings(store, old, new)
    template, before = template_of(new), template_of(old)
    if template is None:
        return []
    warnings = template_warnings(store, old, new, template)
    if before == template:
        return warnings
    in_job = new.KIND in ("Job", "CronJob")
    known = [] if before is None else command_warnings(before, in_job)
    warnings += [warning for warning in command_warnings(template, in_job) if warning not in known]
    fields = unsimulated_fields(template.spec)
    if fields and (before is None or fields != unsimulated_fields(before.spec)):
        warnings.append(f"these fields are stored but not simulated: {', '.join(fields)}")
    return warnings + _image_warnings(None if before is None else before.spec, template.spec)


def _image_warnings(old: PodSpec | None, new: PodSpec) -> list[str]:
    """Warn about changed images and probable misspellings, since a mistyped image runs like any other."""
    known = set() if old is None else {one.image for one in (*old.init_containers, *old.containers)}
    warnings = []
    for image in dict.fromkeys(one.image for one in (*new.init_containers, *new.containers)):
        if image in known or image in BUILT_IN_IMAGES or not is_valid_image(image):
            continue
        hint = f' (did you mean "{intended}"?)' if (intended := intended_image(image)) else ""
        if hint or old is not None:
            warnings.append(
                f'Synod does not look up the image "{image}"{hint}. To simulate that it does not exist, run'
                f' "synod fault remove-image {image}" first'
            )
    return warnings


def leniency_warnings(
    request: ApiRequest, old: KubeObject | None, new: KubeObject, document: dict[str, Any]
) -> list[str]:
    """Return warnings about a write that Synod accepts although Kubernetes would not."""
    if request.patch_type == STRATEGIC and type(new) is Unstructured and new.KIND not in KNOWN:
        return [STRATEGIC_WARNING]
    if old is None and new.KIND == "Job" and document["spec"].get("selector"):
        return [SELECTOR_WARNING]
    template = template_of(new) if request.verb in (APPLY, CREATE) else None
    if template and not all(one.image for one in (*template.spec.init_containers, *template.spec.containers)):
        return [IMAGE_WARNING]
    if not request.full_validation or request.subresource or type(new) is not Pod:
        return []
    if type(old) is not Pod:
        return [PRIORITY_WARNING] if new.spec.priority and not new.spec.priority_class_name else []
    return [RESIZE_WARNING] if is_resize(old.spec, new.spec) else []

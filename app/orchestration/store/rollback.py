"""Rollback to an earlier revision, as in `kubectl rollout undo`.

Source: kubernetes/kubernetes, staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollback.go.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.deployment import REVISION, Deployment
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.objects.replica_set import POD_TEMPLATE_HASH, ReplicaSet
from app.orchestration.objects.stateful_set import ControllerRevision

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


PAUSED = "rollout-paused"


class Problem(Struct, frozen=True):
    """Why a rollback is impossible. `code` and `details` are for a rejected command; `message` is kubectl's message."""

    code: str
    message: str
    details: dict[str, str | int]


def rollback_problem(store: ObjectStore, obj: Any, revision: int) -> Problem | None:
    """Return why the object cannot roll back to a revision (0 for the previous one), or None."""
    kind, name = obj.KIND, obj.metadata.name
    details: dict[str, str | int] = {"kind": kind, "name": name}
    if type(obj) is Deployment and obj.spec.paused:
        why = "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again"
        return Problem(PAUSED, why, details)
    history = revisions(store, obj)
    if _template_at(history, revision) is not None:
        return None
    if revision:
        why = f"unable to find specified revision {revision} in history"
        allowed = ", ".join(map(str, history)) or "none"
        return Problem("no-such-revision", why, {**details, "revision": revision, "allowed": allowed})
    why = "no last revision to roll back to"
    if kind == Deployment.KIND:
        why = f'no rollout history found for deployment "{name}"'
    return Problem("no-rollout-history", why, {**details, "message": why})


def earlier_template(store: ObjectStore, obj: Any, revision: int) -> PodTemplate:
    """Return the template of a revision, or of the previous one for 0. Raises ApiError."""
    problem = rollback_problem(store, obj, revision)
    if problem is not None:
        raise ApiError("Invalid" if problem.code == PAUSED else "NotFound", problem.message)
    template = _template_at(revisions(store, obj), revision)
    assert template is not None, "a missing revision has an error"
    return template


def revisions(store: ObjectStore, obj: Any) -> dict[int, PodTemplate]:
    """Return the templates by revision, oldest first."""
    found: dict[int, PodTemplate] = {}
    for dependent in store.dependents(obj):
        number = _number(dependent)
        if number:
            found[number] = _template(dependent)
    return {number: found[number] for number in sorted(found)}


def _template_at(history: dict[int, PodTemplate], revision: int) -> PodTemplate | None:
    """Return the template of a revision, or of the previous one for 0."""
    if revision:
        return history.get(revision)
    numbers = list(history)
    return history[numbers[-2]] if len(numbers) > 1 else None


def _number(dependent: KubeObject) -> int:
    if type(dependent) is ControllerRevision:
        return dependent.revision
    if type(dependent) is ReplicaSet:
        text = dependent.metadata.annotations.get(REVISION, "")
        return int(text) if text.isascii() and text.isdigit() else 0
    return 0


def _template(dependent: KubeObject) -> PodTemplate:
    if type(dependent) is ControllerRevision:
        return dependent.data
    assert type(dependent) is ReplicaSet
    template = dependent.spec.template
    labels = {name: value for name, value in template.metadata.labels.items() if name != POD_TEMPLATE_HASH}
    return replace(template, metadata=replace(template.metadata, labels=labels))

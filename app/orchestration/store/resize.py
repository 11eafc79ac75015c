"""Apply LimitRanges and quotas to in-place pod resizes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.pod import ContainerStatus, Pod
from app.orchestration.objects.resize import actual_spec, is_resize, resources_of
from app.orchestration.store.limits import apply_limit_ranges
from app.orchestration.store.quota import charge
from app.vocabulary.base import Event
from app.vocabulary.replicated import Outcome

if TYPE_CHECKING:
    from app.orchestration.store import ObjectStore


def apply_limits(store: ObjectStore, old: Pod, new: Pod) -> Pod | Outcome:
    """Apply the LimitRange defaults and constraints to a resized pod."""
    if not is_resize(old.spec, new.spec):
        return new
    limited = apply_limit_ranges(store, new)
    assert type(limited) is Pod or type(limited) is Outcome
    return limited


def charge_resize(store: ObjectStore, old: Pod, new: Pod) -> tuple[Pod | Outcome, list[Event]]:
    """Charge a resize to the quotas. The pod's status keeps the current resources until the kubelet reports."""
    if not is_resize(old.spec, new.spec):
        return new, []
    full, events = charge(store, new, old)
    if full is not None:
        return full, []
    actual, status = actual_spec(old), new.status
    current = resources_of(actual)

    def each(statuses: tuple[ContainerStatus, ...]) -> tuple[ContainerStatus, ...]:
        return tuple(replace(one, resources=current.get(one.name)) for one in statuses)

    status = replace(
        status,
        container_statuses=each(status.container_statuses),
        init_container_statuses=each(status.init_container_statuses),
        resources=actual.resources if status.container_statuses else None,
    )
    return replace(new, status=status), events

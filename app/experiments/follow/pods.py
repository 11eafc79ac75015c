"""What the controllers, the scheduler and the kubelets do to a group of pods, and the rule behind each change."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from app.experiments.follow.story import Progress, RuleQuery, Story
from app.orchestration.objects.meta import condition_of
from app.orchestration.objects.pod import DISRUPTION_TARGET, EVICTED, FAILED, PREEMPTED, SUCCEEDED, Pod
from app.orchestration.protocol.events import (
    ContainerFinished,
    ObjectDeleted,
    ObjectStored,
    PodUnschedulable,
    entity_id,
)
from app.orchestration.store.collection import API_EVICTION, DISRUPTIONS
from app.vocabulary.base import Event
from app.vocabulary.ids import SECOND
from app.world.world import World

DECISION_US = 8 * SECOND
"""How long before its commit a controller's decision is looked for."""
POD_STEPS_MAX = 100
"""After this many steps, changes of pods are only counted, so that a large story still reaches its end."""

KINDS = ("task", "node", "drain", "scale", "rollout")
PHASES: Mapping[str, tuple[int | None, ...]] = {
    "preempted": (1, 3, 3, 2, 1),
    "evicted": (2, 2, 1, None, None),
    "drained": (2, 2, 1, None, None),
    "protected": (None, None, 1, None, None),
    "deleted": (2, 2, 1, 1, 3),
    "failed": (2, 2, 3, 3, 2),
    "created": (1, 3, 3, 1, 1),
    "unschedulable": (1, 3, 3, 2, 1),
    "bound": (1, 3, 3, 2, 1),
    "crashed": (2, 3, 3, 3, 2),
    "succeeded": (2, 3, 3, 3, 2),
    "ready": (2, 3, 3, 3, 2),
    "removed": (2, 2, 2, 1, 3),
}
"""Change -> its phase in each of `KINDS`. Of the changes at one instant, the first in this table is described."""
_DELETIONS = {
    DISRUPTIONS[reason][0]: change
    for reason, change in ((EVICTED, "evicted"), (PREEMPTED, "preempted"), (API_EVICTION, "drained"))
}


def decision(story: Story, rule: str, **where: Any) -> RuleQuery:
    """Select the last evaluation of a rule before this instant, at which its result is committed."""
    now_us = story.now_us
    return RuleQuery(rule, "", max(0, now_us - DECISION_US), where=where, last=True, before_us=now_us)


def rule_behind(story: Story, change: str, pod: Pod) -> RuleQuery | None:
    """Select the rule that led to a change of a pod."""
    node, owner = pod.spec.node_name, pod.controller
    if change in ("created", "deleted") and owner and owner.kind in ("Job", "ReplicaSet"):
        rule = "job" if owner.kind == "Job" else "replica-set"
        return decision(story, rule, owner=owner.uid, change=change)
    budget = RuleQuery("disruption-budget", "", story.now_us, where={"pod": pod.key}, last=True)
    scheduling = decision(story, "schedule", pod=pod.key, node=node)
    return {
        "bound": scheduling,
        "unschedulable": scheduling,
        "evicted": decision(story, "eviction", pod=pod.key, holds=True),
        "preempted": decision(story, "preemption", node=node),
        "drained": budget,
        "protected": budget,
        "crashed": budget._replace(rule="restart-backoff"),
    }.get(change)


def deletion_of(pod: Pod) -> str:
    """Return the change that made a pod terminate."""
    condition = condition_of(pod.status.conditions, DISRUPTION_TARGET)
    return _DELETIONS.get(condition.reason if condition else "", "deleted")


def victims_of(world: World, key: str) -> list[Pod]:
    """Return the preempted pods whose place a pod is waiting for."""
    pod = world.objects.pods.get(key)
    node = pod.status.nominated_node_name if pod else ""
    return [one for one in world.objects.pods_on(node) if deletion_of(one) == "preempted"] if node else []


def counted(count: int, of: int) -> Progress:
    """Return the state of a phase that `of` pods or nodes must pass."""
    return Progress(count >= of, "learned", {"count": count, "of": of}) if of else Progress(True, "skipped")


def _change(old: Pod | None, new: Pod) -> str:
    if old is None:
        return "bound" if new.spec.node_name else "created"
    if new.terminating:
        return "" if old.terminating or old.finished else deletion_of(new)
    if new.finished and not old.finished:
        return "failed" if new.status.phase == FAILED else "succeeded"
    if new.spec.node_name != old.spec.node_name:
        return "bound"
    return "ready" if new.ready and not old.ready else ""


class PodGroup:
    """The pods of a story.

    pods: key -> the stored pod. One that has succeeded stays after its removal.
    admits: decides whether another pod that was stored joins the group.
    """

    def __init__(self, story: Story, admits: Callable[[Pod], bool]) -> None:
        self._story, self._admits = story, admits
        self.pods: dict[str, Pod] = {}
        self._changes: dict[str, dict[str, Pod]] = {}

    def useful(self) -> list[Pod]:
        """Return the pods that need no replacement."""
        return [
            pod
            for pod in self.pods.values()
            if pod.status.phase == SUCCEEDED or not (pod.finished or pod.terminating)
        ]

    def is_on(self, node: str) -> bool:
        """Return whether an unfinished pod is bound to this node."""
        return any(pod.spec.node_name == node and not pod.finished for pod in self.pods.values())

    def read(self, event: Event) -> None:
        """Note what an event does to the group."""
        world = self._story.world
        if isinstance(event, ObjectStored | ObjectDeleted) and event.kind == "Pod":
            key = entity_id(event.namespace, event.name)
            old, new = self.pods.get(key), world.objects.pods.get(key)
            if new is not None and (old is not None or self._admits(new)):
                self.pods[key] = new
                self.note(_change(old, new), new)
            elif old is not None and old.status.phase != SUCCEEDED:
                self.note("removed" if old.terminating or old.finished else "deleted", self.pods.pop(key))
        elif type(event) is PodUnschedulable and event.pod in self.pods:
            self.note("unschedulable", self.pods[event.pod])
            for victim in victims_of(world, event.pod):
                self.note("preempted", victim)
        elif type(event) is ContainerFinished and event.exit_code:
            if (pod := self.pods.get(event.pod)) and not pod.terminating:
                self.note("crashed", pod)

    def note(self, change: str, pod: Pod) -> None:
        """Add a change to those of this instant."""
        if change:
            self._changes.setdefault(change, {})[pod.key] = pod

    def describe(self) -> None:
        """Describe the most important change of this instant."""
        story, changes, self._changes = self._story, self._changes, {}
        if not changes or len(story.steps) >= POD_STEPS_MAX:
            return
        change = next(one for one in PHASES if one in changes)
        first = next(iter(changes[change].values()))
        story.describe(
            f"pods-{change}",
            PHASES[change][KINDS.index(story.subject["kind"])],
            first.spec.node_name,
            rule_behind(story, change, first),
            weight=2,
            pod=first.key,
            pods=list(changes[change]),
            nodes=list(dict.fromkeys(pod.spec.node_name for pod in changes[change].values())),
            # Each restart has its own back-off, so it is not a repeated step.
            restarts=sum(one.restart_count for one in first.status.container_statuses),
        )

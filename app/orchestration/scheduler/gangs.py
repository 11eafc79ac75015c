"""Gang scheduling: the pods of a group are placed together or not at all.

When one pod of a gang is popped, all its queued pods are tried in order, each assuming that the earlier ones are
placed and their victims are gone. Bindings or preemptions are written only if at least minCount pods then have a
node. After a preemption, the whole gang is tried again.
Source: pkg/scheduler/schedule_one_podgroup.go (v1.36), podGroupSchedulingDefaultAlgorithm,
submitPodGroupAlgorithmResult.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from app.orchestration.objects.meta import Condition, key_of, with_condition
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.pod_group import SCHEDULED, PodGroup
from app.orchestration.protocol.operations import UpdateStatus
from app.orchestration.scheduler.decision import Decision
from app.orchestration.scheduler.framework import Action, Nomination
from app.orchestration.scheduler.node_info import Gang, PodInfo, pod_info
from app.orchestration.scheduler.plugins.gang_scheduling import NAME, NOT_YET
from app.orchestration.scheduler.queue import QueuedPod
from app.vocabulary.base import Moment

if TYPE_CHECKING:
    from app.orchestration.scheduler.driver import SchedulerDriver, Write

PREEMPTING = "pod group is waiting for preemption to complete"
WAITING = (NOT_YET, PREEMPTING)
"""Condition messages of pods that fit a node but are waiting for the rest of their group."""


class Gangs:
    """Tracks pod groups. `members` holds the unfinished pods by group key; `group_of` is the inverse."""

    def __init__(self, driver: SchedulerDriver) -> None:
        self.driver = driver
        self.members: dict[str, dict[str, None]] = {}
        self.group_of: dict[str, str] = {}
        for pod in driver.store.pods.values():
            self._count(pod.key, _group(pod))

    # Membership

    def on_change(self, at: Moment, kind: str, key: str) -> None:
        """Handle a stored or deleted pod or group, which may gate or ungate the group's other pods."""
        if kind == PodGroup.KIND:
            self._refresh_members(at, key)
            return
        pod = self.driver.store.pods.get(key)
        group, before = "" if pod is None else _group(pod), self.group_of.get(key, "")
        if group != before:
            self._count(key, group)
            self._refresh_members(at, group or before)

    def info(self, pod: Pod) -> PodInfo:
        """Return the pod's PodInfo, including its group if the profile enables gang scheduling."""
        info, key = pod_info(pod), _group(pod)
        if not key:
            return info
        scheduler = self.driver.schedulers.get(info.scheduler_name)
        enabled = scheduler is not None and NAME in scheduler.profile.plugins
        return replace(info, gang=self._gang(key)) if enabled else info

    def _count(self, key: str, group: str) -> None:
        before = self.group_of.pop(key, "")
        if before:
            del self.members[before][key]
            if not self.members[before]:
                del self.members[before]
        if group:
            self.group_of[key] = group
            self.members.setdefault(group, {})[key] = None

    def _gang(self, key: str) -> Gang:
        group = self.driver.store.objects[PodGroup.KIND].get(key)
        return Gang(key, None if group is None else group.min_count, len(self.members.get(key, ())))

    def _refresh_members(self, at: Moment, group: str) -> None:
        driver = self.driver
        for key in self.members.get(group, ()):
            waiting = driver.queue.waiting.get(key)
            if waiting is not None and waiting.pod.gang is not None:
                info = replace(waiting.pod, gang=self._gang(group))
                driver.queue.update(info, Action(0), at.now_us)
                driver.gating.observe(at, driver.store.pods[key], waiting)

    # Placement

    def attempt(self, at: Moment, first: QueuedPod) -> list[Write]:
        """Try to schedule all queued pods of the group."""
        driver, gang = self.driver, first.pod.gang
        assert gang is not None
        assert gang.min_count is not None, "PreEnqueue rejects pods without a group"
        waiting = [one for key in self.members[gang.key] if (one := driver.queue.take(key)) is not None]
        waiting.sort(key=lambda one: (driver.queue.sort.key(one), one.arrived))
        found = self._simulate(at, waiting)
        placed = sum(decision.node != "" or _preempts(decision) for decision in found)
        assigned = sum(key in driver.cache.node_of for key in self.members[gang.key])
        enough = placed > 0 and placed + assigned >= gang.min_count
        preempting = enough and any(map(_preempts, found))
        writes: list[Write] = []
        for one, decision in zip(waiting, found, strict=True):
            pod = driver.store.pods[one.key]
            if enough and not preempting and decision.node:
                writes += driver.bind(at, one, pod, decision)
            else:
                writes += driver.unschedulable(at, one, pod, _hold_back(one, decision, enough))
        why = "" if enough and not preempting else PREEMPTING if enough else NOT_YET
        return [*writes, *self._update_condition(at, gang.key, why, first.cause)]

    def _simulate(self, at: Moment, waiting: list[QueuedPod]) -> list[Decision]:
        """Schedule each pod assuming that the earlier ones are placed, then restore the cache."""
        cache, found = self.driver.cache, []
        victims: list[tuple[PodInfo, str, int | None]] = []
        for one in waiting:
            decision = self.driver.scheduler(one.pod.scheduler_name).choose(one.pod)
            found.append(decision)
            nomination = decision.nomination
            if nomination is not None and nomination.node:
                for victim in nomination.victims:
                    info = cache.nodes[victim.node].pods[victim.pod]
                    victims.append((info, victim.node, cache.assumed.get(victim.pod)))
                    cache.remove(victim.pod)
                cache.assume(one.pod, nomination.node, at.now_us)
            elif decision.node:
                cache.assume(one.pod, decision.node, at.now_us)
        for one in waiting:
            cache.remove(one.key)
        for info, node, assumed_us in victims:
            if assumed_us is None:
                cache.confirm(info, node)
            else:
                cache.assume(info, node, assumed_us)
        return found

    def _update_condition(self, at: Moment, key: str, why: str, cause: int) -> list[Write]:
        """Update the group's scheduled condition. Once true, it stays true."""
        group: PodGroup = self.driver.store.objects[PodGroup.KIND][key]
        condition = Condition(
            SCHEDULED, "False" if why else "True", "Unschedulable" if why else "Scheduled", why, at.wall_us
        )
        old = next((one for one in group.status.conditions if one.type == SCHEDULED), None)
        if old is not None and (old.status == "True" or (old.status, old.message) == (condition.status, why)):
            return []
        status = replace(group.status, conditions=with_condition(group.status.conditions, condition))
        version, ballot = group.metadata.resource_version, self.driver.ballot
        return [(UpdateStatus(PodGroup.KIND, key, version, status, at.wall_us, ballot=ballot), cause)]


def _group(pod: Pod) -> str:
    """Return the key of the pod's group, or "" if it has none or has finished."""
    group = pod.spec.scheduling_group
    return "" if group is None or pod.finished else key_of(pod.metadata.namespace, group.pod_group_name)


def _preempts(decision: Decision) -> bool:
    return decision.nomination is not None and decision.nomination.node != ""


def _hold_back(waiting: QueuedPod, decision: Decision, enough: bool) -> Decision:
    """Adjust the decision for a pod that is not bound now. Never preempt for a group that still could not start."""
    if not decision.node:
        return decision if enough or not _preempts(decision) else replace(decision, nomination=None)
    kept = Nomination(decision.node) if enough else Nomination("") if waiting.pod.nominated else None
    message = PREEMPTING if enough else NOT_YET
    return replace(decision, node="", message=message, nomination=kept, refused_by=(NAME,))

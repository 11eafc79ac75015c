"""Report a drain that PodDisruptionBudgets hold up."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import Struct

from app.orchestration.controllers.drain import DRAINED, RETRY_US
from app.orchestration.objects.node import DRAIN
from app.orchestration.objects.selector import LabelSelector
from app.vocabulary.base import ClusterState, Event, Fields
from app.vocabulary.ids import SECOND
from app.world.report.context import Context
from app.world.report.detector import Detector, on
from app.world.report.detectors.workloads import PROBLEM_US
from app.world.report.model import Action

KIND = "drain-blocked"


class Drain(Struct):
    """until_us: when a client that evicts the pods itself, such as kubectl, counts as having given up."""

    cause: Action | None
    until_us: int | None = None
    blocked_us: int | None = None


class Drains(Detector):
    """drains: by node. budgets: by key, each one's selector and whether it allows an eviction now."""

    KINDS = (KIND,)

    drains: dict[str, Drain] = {}
    budgets: dict[str, tuple[LabelSelector, bool]] = {}

    @on("object-stored", "object-deleted")
    def on_object(self, context: Context, event: Any) -> None:
        if event.kind == "Node":
            self._store_node(context, event.name, getattr(event, "object", {}))
        elif event.kind == "PodDisruptionBudget":
            self._store_budget(f"{event.namespace}/{event.name}", getattr(event, "object", {}))

    @on("command-taken")
    def on_command(self, context: Context, event: Event) -> None:
        action = context.causes.of_entry(context.seq)
        if action is None or action.arguments.get("verb") != "evict":
            return
        key = f"{action.arguments.get('namespace') or 'default'}/{action.arguments.get('name')}"
        if (pod := context.inventory.pods.get(key)) and (cordon := context.faults.get(f"Node/{pod.node}")):
            drain = self.drains.setdefault(pod.node, Drain(cordon.cause or action, 0))
            if drain.until_us is not None:
                drain.until_us = context.now_us + RETRY_US + SECOND
                self.wake_at(context, context.now_us + 1)

    def restore(self, context: Context, state: ClusterState) -> None:
        for key, stored in state.get("PodDisruptionBudget", {}).items():
            self._store_budget(key, stored)
        for node, stored in state.get("Node", {}).items():
            self._store_node(context, node, stored)

    def on_due(self, context: Context) -> None:
        for node, drain in list(self.drains.items()):
            if drain.until_us is not None and context.now_us > drain.until_us:
                self._end(context, node)
            else:
                self._check(context, node, drain)
                self.wake_at(context, context.now_us + SECOND)

    def _store_node(self, context: Context, node: str, stored: Fields) -> None:
        progress = (stored.get("metadata", {}).get("annotations") or {}).get(DRAIN, DRAINED)
        if progress != DRAINED:
            self.drains.setdefault(node, Drain(context.causes.active.get(f"Node/{node}"))).until_us = None
            self.wake_at(context, context.now_us + 1)
        elif node in self.drains and (
            self.drains[node].until_us is None or f"Node/{node}" not in context.faults
        ):
            self._end(context, node)

    def _store_budget(self, key: str, stored: Fields) -> None:
        if (selector := stored.get("spec", {}).get("selector")) is None:
            self.budgets.pop(key, None)
        else:
            allows = (stored.get("status") or {}).get("disruptionsAllowed", 0) > 0
            self.budgets[key] = msgspec.convert(selector, LabelSelector), allows

    def _end(self, context: Context, node: str) -> None:
        del self.drains[node]
        context.end(KIND, node)

    def _check(self, context: Context, node: str, drain: Drain) -> None:
        """A normal drain waits briefly for each replacement, so only a longer wait is reported."""
        if not (budgets := self._blocking(context, node)):
            drain.blocked_us = None
            context.end(KIND, node)
        elif drain.blocked_us is None:
            drain.blocked_us = context.now_us
        elif context.now_us - drain.blocked_us >= PROBLEM_US:
            episode = context.begin(KIND, node, "warning", drain.cause, drain.blocked_us)
            names = [key.removeprefix("default/") for key in budgets]
            affected = [f"PodDisruptionBudget/{key}" for key in budgets]
            context.episodes.update(episode, affected, node=node, budgets=names)

    def _blocking(self, context: Context, node: str) -> list[str]:
        """Return the budgets that forbid an eviction. A pod with several budgets can never be evicted."""
        found: dict[str, None] = {}
        for pod in context.inventory.pods_on(node):
            if pod.has_ended or pod.owner.startswith("DaemonSet/"):
                continue
            own = {
                key: allows
                for key, (selector, allows) in self.budgets.items()
                if key.partition("/")[0] == pod.key.partition("/")[0] and selector.matches(pod.labels)
            }
            if len(own) > 1 or not all(own.values()):
                found |= dict.fromkeys(own)
        return sorted(found)

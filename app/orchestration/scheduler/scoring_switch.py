"""Switches a running scheduler between spreading and packing.

A real scheduler is restarted with another configuration file. Here the choice is an annotation of the `kube-system`
namespace, so that it is replicated and a new leader keeps it.
"""

from __future__ import annotations

from copy import copy
from typing import Any

from app.orchestration.objects.namespace import SCORING, Namespace
from app.orchestration.scheduler.profile import Profile
from app.orchestration.store import ObjectStore

STRATEGIES = {"spread": "LeastAllocated", "pack": "MostAllocated"}


def chosen_scoring(store: ObjectStore) -> str:
    """Return a key of `STRATEGIES`, or "" for the scenario's own configuration."""
    namespace = store.get(Namespace.KIND, "kube-system")
    choice: str = namespace.metadata.annotations.get(SCORING, "") if namespace else ""
    return choice if choice in STRATEGIES else ""


def with_scoring(profile: Profile, scoring: str) -> Profile:
    """Return a profile with the same filters and this scoring. Packing also drops the default scores that spread pods."""
    if not scoring:
        return profile
    plugins: dict[str, Any] = dict(profile.plugins)
    if fit := copy(plugins.get("NodeResourcesFit")):
        fit.strategy, plugins[fit.name] = STRATEGIES[scoring], fit
    if scoring == "pack":
        plugins.pop("NodeResourcesBalancedAllocation", None)
        if (spread := copy(plugins.get("PodTopologySpread"))) and spread.system_defaulted:
            spread.defaults, plugins[spread.name] = (), spread
    points = {
        point: [plugins[plugin.name] for plugin in enabled if plugin.name in plugins]
        for point, enabled in profile.points.items()
    }
    return Profile(profile.name, points, profile.weights, profile.percentage)

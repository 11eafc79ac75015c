"""Compute which failures a cluster survives."""

from __future__ import annotations

from functools import reduce
from itertools import accumulate

from msgspec import Struct

from app.i18n import translate
from app.protocols import PROTOCOLS
from app.scenarios.topology import placement
from app.world.scenario import Scenario


class Tolerance(Struct, frozen=True):
    """The failures after which the initial voters can still elect a leader and commit.

    replicas: any this many may fail.
    zones: any this many zones or regions may fail.
    critical: the zones whose loss alone stops the cluster.
    """

    replicas: int
    zones: int
    critical: tuple[str, ...]


def tolerance(scenario: Scenario) -> Tolerance | None:
    """Return what a cluster tolerates, or None if Synod does not know its protocol's quorums."""
    protocol = PROTOCOLS[scenario.protocol]
    if not protocol.replicates or protocol.plugin:
        return None
    configuration = scenario.configurations().current
    # The leader may be among the failed, so the survivors must form both quorums.
    spare = len(configuration.members) - max(configuration.q1, configuration.q2)
    counts = {zone: count for zone, count in placement(scenario).items() if zone}
    worst_losses = accumulate(sorted(counts.values(), reverse=True))
    zones = sum(lost <= spare for lost in worst_losses)
    return Tolerance(spare, zones, tuple(zone for zone, count in counts.items() if count > spare))


def tolerance_text(scenario: Scenario) -> str:
    """Describe what a cluster tolerates in one sentence."""
    found = tolerance(scenario)
    if found is None:
        return translate("design-tolerance-unknown")
    if not found.replicas:
        return translate("design-tolerates-nothing")
    kind = "region" if scenario.network.regions else "zone"
    if found.critical:
        names = reduce(lambda one, other: translate("design-or", one=one, other=other), found.critical)
        return translate("design-tolerates-replicas", count=found.replicas, kind=kind, names=names)
    if found.zones:
        return translate(f"design-tolerates-{kind}s", count=found.replicas, zones=found.zones)
    return translate("design-tolerates-unzoned", count=found.replicas)

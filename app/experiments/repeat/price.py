"""Say what a design adds. This comes from its inputs, because a side that is down also sends and uses less."""

from __future__ import annotations

from collections.abc import Iterator

from app.experiments.repeat.plan import SUBMISSIONS, Plan, election_us
from app.experiments.repeat.pod_edits import cpu_milli
from app.experiments.repeat.workloads import objects_of, pod_counts
from app.i18n import translate_code
from app.scenarios.design import short_values

_FEATURES = {
    "preStop": "pre-stop",
    "readinessProbe": "readiness",
    "PodDisruptionBudget": "budget",
    "tolerationSeconds": "eviction",
}


def added_costs(one: Plan, other: Plan) -> Iterator[str]:
    """Yield the resources and risks that the second plan adds."""
    old, new = _amounts(one), _amounts(other)
    for name, amount in new.items():
        if name in old and amount > old[name]:
            code = _FEATURES.get(name, name.partition(" ")[0])
            yield translate_code("repeat", f"price-{code}", {"count": amount - old[name]})


def _amounts(plan: Plan) -> dict[str, int]:
    """Return what costs something when it grows, by the code of its message."""
    scenario, commands = plan.scenario(), [step.commands[0] for step in plan.actions]
    texts = [str(one.get("manifest") or one.get("object")) for one in commands]
    amounts = {
        "machines": len(scenario.of_role("storage")) + len(scenario.of_role("compute")),
        "pods": sum(counts[-1] for counts in pod_counts(plan.steps).values()),
        "regions" if scenario.network.regions else "zones": len(scenario.zones()),
        "tolerance": -((int(short_values(scenario)["replicas"]) - 1) // 2),
        "elections": -election_us(scenario),
        "failover": election_us(scenario),
        "pre-vote": getattr(scenario.consensus, "pre_vote", None) is not False,
        "disks": -max(scenario.disk.fsync_us),
        "eviction by default": -scenario.kube.toleration_us - scenario.kube.grace_us,
        "authentication": scenario.network.authentication,
        "retries": max((one.get("retries", 0) for one in commands), default=0),
    }
    requests = [one["cpu_milli"] for one in commands if "cpu_milli" in one and one["type"] in SUBMISSIONS]
    requests += filter(
        None, (cpu_milli(one, "requests") for step in plan.actions for one in objects_of(step).values())
    )
    amounts[f"requests of {len(requests)}"] = -sum(requests)
    return amounts | {word: any(word in text for text in texts) for word in _FEATURES}

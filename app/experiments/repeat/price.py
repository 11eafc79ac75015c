"""Say what a design adds.

Pods, machines and the length of rollouts are measured. The rest comes from the inputs, because a side that is down
also sends and uses less.
"""

from __future__ import annotations

from collections.abc import Iterator
from statistics import median_low

import msgspec

from app.experiments.repeat.effect import typical_usage
from app.experiments.repeat.fairness import added_handovers, dropped_rollouts, unmatched
from app.experiments.repeat.ideas.actions import ADMINISTRATION, DISK_FAULTS
from app.experiments.repeat.ideas.consensus import replicas_by_zone
from app.experiments.repeat.ideas.defaults import altered_settings
from app.experiments.repeat.inputs import action_text
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.manifest_costs import Amounts, manifest_amounts
from app.experiments.repeat.plan import OPERATIONS, SUBMISSIONS, Plan, election_us
from app.experiments.repeat.recovery import lasting_kinds
from app.experiments.repeat.usage import SAMPLE_US
from app.experiments.repeat.workloads import workload_names
from app.faults import commands_with
from app.i18n import translate, translate_code
from app.orchestration.objects.node import OUT_OF_SERVICE
from app.scenarios.design import short_values
from app.simulation.loop import NEVER_US
from app.vocabulary.fault_effects import DEGRADING_LINKS
from app.world.services.protocol import RequestSettings

_AVOIDED_COMMANDS = {
    "mirror": commands_with("blocks-images"),
    "sound-network": commands_with("partitions", "cuts-links", *DEGRADING_LINKS),
    "sound-disks": DISK_FAULTS,
    "sound-clocks": commands_with("shifts-clock"),
    "maintenance": ("cordon-node", "drain-node"),
}
"""By price, the commands that it takes an effort to do without."""


def added_costs(judgement: Judgement) -> Iterator[str]:
    """Yield the resources and risks that the second side adds."""
    yield from list(_specific_costs(judgement)) or _given_up(*judgement.plans)
    if "rollout-stalled" in lasting_kinds(judgement.pairs, 1) - lasting_kinds(judgement.pairs, 0):
        yield translate("repeat-price-stalled")
    yield from _displaced_pods(judgement)
    handovers = (one for pair in judgement.pairs for one in added_handovers(judgement.plans, 1, pair[1]))
    if pauses_us := [episode.cost.downtime_us for episode in handovers]:
        yield translate("repeat-price-handover", length_us=median_low(pauses_us))


def _displaced_pods(judgement: Judgement) -> Iterator[str]:
    """Yield the pods that a workload loses although it lacked room already, so that it has no new problem."""
    old, new = (typical_usage(judgement.plans, judgement.pairs, side) for side in (0, 1))
    crowded = {
        episode.affected[0]
        for pair in judgement.pairs
        for episode in pair[0].episodes
        if episode.reason == "no-room" and episode.to_us is None
    }
    for name in sorted(crowded & old.keys() & new.keys()):
        count = min(old[name].final_pods, new[name].wanted_pods) - new[name].final_pods
        if count > 0:
            yield translate("repeat-price-displaced", count=count, workload=name.rpartition("/")[2])


def _given_up(old: Plan, new: Plan) -> Iterator[str]:
    """Yield the user's own choices that a change undoes. They had a purpose, although it is unknown."""
    for step in unmatched(old, new):
        if step.type in (*ADMINISTRATION, "remove-replica"):
            yield translate("repeat-price-left-out", action=action_text(step))
    if old.scenario_text != new.scenario_text:
        for path in sorted(altered_settings(old.scenario()).keys() - altered_settings(new.scenario())):
            yield translate("repeat-price-restored", field=path)


def _specific_costs(judgement: Judgement) -> Iterator[str]:
    for old, new in zip(_amounts(judgement, 0), _amounts(judgement, 1), strict=True):
        yield from _increases(old, new)
    old_objects, new_objects = (manifest_amounts(plan) for plan in judgement.plans)
    dropped = dropped_rollouts(1, judgement.plans, judgement.pairs)
    for name, amounts in new_objects.items():
        if any(name in workload_names(step) for step in dropped):
            continue  # The version that was already running adds nothing.
        if name in old_objects:
            yield from _increases(old_objects[name], amounts)
        elif name.startswith("PodDisruptionBudget/"):
            yield translate("repeat-price-budget")
        elif name.startswith("PriorityClass/"):
            yield translate("repeat-price-priority")
    yield from _rollout_costs(judgement)


def _increases(old: Amounts, new: Amounts) -> Iterator[str]:
    added = {name: amount - old[name] for name, amount in new.items() if name in old and amount > old[name]}
    for name, count in added.items():
        if name.endswith("-limit") and added.get(name.removesuffix("-limit")) == count:
            continue  # The request has risen with it, and says the same.
        code, _, field = name.partition(" ")
        yield translate_code("repeat", f"price-{code}", {"count": count, "field": field})


def _amounts(judgement: Judgement, side: int) -> list[Amounts]:
    plan = judgement.plans[side]
    return [
        _measured_amounts(judgement, side),
        _cluster_amounts(plan),
        _quorum_amounts(plan),
        _command_amounts(plan),
        _transfer_amounts(plan),
    ]


def _measured_amounts(judgement: Judgement, side: int) -> Amounts:
    scenario = judgement.plans[side].scenario()
    final_nodes = median_low(pair[side].figures.get("compute_nodes") or 0 for pair in judgement.pairs)
    usages = typical_usage(judgement.plans, judgement.pairs, side)
    pods = {name: usage.most_pods for name, usage in usages.items()}
    if side == 0:  # Running the pods that were wanted all along is the gain, and no price.
        for name, changed in typical_usage(judgement.plans, judgement.pairs, 1).items():
            if name in usages:
                pods[name] = max(pods[name], min(usages[name].wanted_pods, changed.most_pods))
                kept_pods = changed.final_pods - usages[name].wanted_pods
                if kept_pods > 0:  # Not scaling down has a price, although the peak is the same.
                    pods[name] = min(pods[name], changed.most_pods - kept_pods)
    for step in judgement.plans[side].actions:
        pods |= {name: 1 for name in workload_names(step) if name.startswith("Pod/")}
    if judgement.is_void:
        pods |= {deviation.workload: deviation.ran for deviation in judgement.deviations}
    return {
        "machines": len(scenario.of_role("storage")) + max(final_nodes, len(scenario.of_role("compute"))),
        "pods": sum(pods.values()),
    }


def _cluster_amounts(plan: Plan) -> Amounts:
    scenario = plan.scenario()
    nodes = [machine for machine in scenario.machines if machine.role == "compute"]
    is_packing = "MostAllocated" in str(scenario.scheduler)
    eviction_us = scenario.kube.toleration_us + scenario.kube.grace_us
    return {
        "regions" if scenario.network.regions else "zones": len(scenario.zones()),
        "larger-nodes cpu": max((node.cpu_milli for node in nodes), default=0),
        "larger-nodes memory": max((node.memory_mib for node in nodes), default=0),
        "tolerance": -((int(short_values(scenario)["replicas"]) - 1) // 2),
        "elections": -election_us(scenario),
        "faster-cpu": -scenario.cpu.message_us,
        "failover": election_us(scenario),
        "pre-vote": getattr(scenario.consensus, "pre_vote", None) is not False,
        "check-quorum": getattr(scenario.consensus, "check_quorum", None) is not False,
        "confirmed-reads": short_values(scenario).get("reads") != "lease",
        "batches": getattr(scenario.consensus, "batch_max", 1),
        "disks": -max(scenario.disk.fsync_us),
        "eviction": -eviction_us,
        "late-eviction": eviction_us,
        "force-deletion": -NEVER_US if scenario.kube.pod_gc_us is None else -scenario.kube.pod_gc_us,
        "authentication": scenario.network.authentication,
        "detach": -scenario.kube.detach_us,
        "heartbeats of the leader": -getattr(scenario.consensus, "heartbeat_us", 0),
        "heartbeats of the nodes": -scenario.kube.lease_us,
        "rejoin": getattr(scenario.consensus, "rejoin_as_new", None) is not False,
        "checksums": scenario.disk.checksums,
        "sound-network": -scenario.network.loss_ppm,
        "shared-nodes density": scenario.kube.pods_per_node,
        "shared-nodes packing": is_packing,
        "fragmentation": not is_packing,
    }


def _quorum_amounts(plan: Plan) -> Amounts:
    """The keys include the cluster's size, because a larger cluster has a price of its own."""
    scenario = plan.scenario()
    count = int(short_values(scenario)["replicas"])
    by_zone = replicas_by_zone(scenario)
    return {
        f"election-quorum of {count}": getattr(scenario.consensus, "quorum1", 0) or count // 2 + 1,
        f"commit-quorum of {count}": getattr(scenario.consensus, "quorum2", 0) or count // 2 + 1,
        f"cross-zone of {count} in {len(scenario.zones())}": -max(by_zone.values(), default=0),
    }


def _command_amounts(plan: Plan) -> Amounts:
    amounts: Amounts = {}
    commands = [step.commands[0] for step in plan.actions]
    tasks = [command for command in commands if command["type"] in SUBMISSIONS]
    for code, field in (("requests", "cpu_milli"), ("less-memory", "memory_mib")):
        requests = [task[field] for task in tasks if field in task]
        amounts[f"{code} of {len(requests)}"] = -sum(requests)
    for code, types in _AVOIDED_COMMANDS.items():
        amounts[code] = -sum(command["type"] in types for command in commands)
    reads = [command for command in commands if command["type"] in ("get-key", "read-range")]
    amounts[f"leader-reads of {len(reads)}"] = sum(not read.get("replica") for read in reads)
    amounts["learner"] = sum(command["type"] == "add-learner" for command in commands)
    amounts["maintenance taints"] = -sum(command.get("effect") == "NoExecute" for command in commands)
    amounts["priority"] = max((task.get("priority", 0) for task in tasks), default=0)
    switches = [command for command in commands if command["type"] == "set-authentication"]
    amounts["authentication"] = all(switch.get("on") for switch in switches)
    amounts["repair"] = sum(command["type"] == "restart-node" for command in commands)
    amounts["out-of-service"] = sum(command.get("key") == OUT_OF_SERVICE for command in commands)
    amounts["pool"] = sum(command["max"] for command in commands if command["type"] == "set-node-pool")
    operations = [command for command in commands if command["type"] in OPERATIONS]
    amounts[f"discovery of {len(operations)}"] = sum(not operation.get("via") for operation in operations)

    loads = [command for command in commands if command["type"] == "set-requests"]
    if loads:
        highest = {
            field: max((load[field] for load in loads if field in load), default=default)
            for field, default in msgspec.to_builtins(RequestSettings()).items()
        }
        amounts |= {
            "balancer": any(load.get("policy") == "least-requests" for load in loads),
            "endpoints": -highest["delay_ms"],
            "retries": highest["retries"],
            "fewer-retries": -highest["retries"],
            "waiting timeout": highest["timeout_ms"],
            "waiting queue": highest["queue"],
            "shorter-timeout": -highest["timeout_ms"],
            "shorter-queue": -highest["queue"],
        }
    return amounts


def _transfer_amounts(plan: Plan) -> Amounts:
    """A transfer goes to any healthy follower, which is a role, or else to a preferred replica."""
    by_role = [bool(step.roles) for step in plan.actions if step.type == "transfer-leadership"]
    return {"transfer": by_role.count(True), "preferred-leader": by_role.count(False)}


def _rollout_costs(judgement: Judgement) -> Iterator[str]:
    plans, pairs = judgement.plans, judgement.pairs
    if dropped_rollouts(1, plans, pairs):
        yield translate("repeat-price-version")
    if any(outcome.figures["stuck_workloads"] for pair in pairs for outcome in pair):
        return  # An unfinished rollout has no length.
    old_us, new_us = (
        sum(usage.rollout_us for usage in typical_usage(plans, pairs, side).values()) for side in (0, 1)
    )
    if old_us and new_us > old_us + 2 * SAMPLE_US:
        yield translate("repeat-price-rollout", old_us=old_us, new_us=new_us)

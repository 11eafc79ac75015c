"""Choose the targets of a step in a running simulation. A recorded name is kept if it has the same role."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from itertools import count

import msgspec

from app.experiments.repeat.interpret import names_of
from app.experiments.repeat.plan import COMPUTE_ROLES, Plain, Role, Step
from app.experiments.repeat.roles import SIZED_ROLES, Cluster, targets
from app.faults.partition import LABEL_MAX

Binding = dict[str, list[str]]
"""The names that replace each recorded name. The key "" has the ID of the fault that the step began."""
ZONES = ("zone", "zone-replicas", "leader-zone", "largest-zone")
"""Only plans of earlier releases have the last two, which now mean the same as the first."""
MINORITIES = ("minority", "leader-minority")


class Resolution:
    """The targets and commands of one step.

    concurrent: see `concurrent_binding`. Its names keep their targets, and other names get other targets.
    missing: the kinds of role that nothing had. Any compute node replaces a missing one.
    """

    def __init__(
        self, step: Step, cluster: Cluster, earlier: Mapping[int, Binding], concurrent: Binding
    ) -> None:
        self._step, self._cluster, self._earlier = step, cluster, earlier
        self._concurrent = concurrent
        self.missing: list[str] = []
        self.binding: Binding = {name: [name] for name in names_of(step) if name not in step.roles}
        group = step.group
        if group and group.kind == "all-replicas":
            self._bind([node for node in cluster.running("storage") if node in cluster.voters])
        if group and group.kind in (*ZONES, "zone-compute"):
            self._choose_zone(group)
            return
        for name, role in sorted(step.roles.items(), key=lambda item: item[1].kind != "earlier"):
            self.binding[name] = self._choose(name, role)
        if group and group.kind in MINORITIES:
            self._resize_minority()

    @property
    def chosen(self) -> list[str]:
        return [name for names in self.binding.values() for name in names]

    def commands(self) -> list[Plain]:
        """Return the commands for the targets that were found."""
        step, found = self._step, []
        if step.type == "partition":
            return [] if "leader" in self.missing or not self.chosen else [self._partition()]
        for command in [step.portable] if step.portable else step.commands:
            copies = [command]
            for field in targets(command):
                names = self.binding[str(command[field])]
                copies = [_with_name(one, field, name) for one in copies for name in names]
            found += copies
        return found

    def _choose(self, name: str, role: Role) -> list[str]:
        cluster = self._cluster
        if role.kind in ("earlier", "fault"):
            return self._earlier.get(role.step, {}).get(name if role.kind == "earlier" else "", [])
        if role.kind == "new":
            free = (f"c{number}" for number in count(1) if f"c{number}" not in cluster.nodes)
            return [next(free) if name in cluster.nodes else name]
        is_compute = role.kind in COMPUTE_ROLES
        affected = _chosen_for_others(name, [self._concurrent])
        used = _chosen_for_others(name, self._earlier.values()) if is_compute else affected
        taken = set(self.chosen)
        pool = [key for key in cluster.candidates(role) if key not in taken]
        if not pool:
            self.missing.append(role.kind)
        if is_compute and affected.issuperset(pool):
            pool += [node for node in cluster.running("compute") if node not in taken]

        def similarity(key: str) -> tuple[int, ...]:
            shared = set(role.traits) & set(cluster.traits(role.kind, key) if role.traits else ())
            is_bound, is_named = key in self._concurrent.get(name, ()), key.rpartition("/")[2] == name
            return is_bound, key not in affected, key not in used, len(shared), is_named

        return [max(pool, key=similarity).rpartition("/")[2]] if pool else []

    def _choose_zone(self, role: Role) -> None:
        """Keep the zone's name, so that it holds the same replicas in every seed. The last replaces one that is gone."""
        cluster = self._cluster
        zone = role.about if role.about in cluster.zones else "".join(cluster.zones[-1:])
        members = cluster.zone_members(zone, self._step.type, "compute" * (role.kind == "zone-compute"))
        if role.kind == "zone-replicas":
            members = [node for node in members if node in cluster.voters]
        if not members:
            self.missing.append("zone")
        self._bind(members)

    def _bind(self, members: list[str]) -> None:
        """A later restart of one recorded node should restart a node of the same kind."""
        names = names_of(self._step)
        self.binding = {name: [name] if name in members else [] for name in names}
        for node in members:
            if node not in self.binding:
                heir = min(names, key=lambda name: (name[0] != node[0], len(self.binding[name])))
                self.binding[heir].append(node)

    def _resize_minority(self) -> None:
        """Make the chosen voters the largest minority of this cluster."""
        cluster = self._cluster
        size = (len(cluster.voters) - 1) // 2
        chosen = sorted((one for one in self.chosen if one in cluster.voters), key=cluster.leader.__ne__)
        spare = [one for one in cluster.candidates(Role("follower")) if one not in chosen]
        excess = chosen[max(1, size) :]
        self.binding = {
            name: [one for one in nodes if one not in excess] for name, nodes in self.binding.items()
        }
        next(iter(self.binding.values())).extend(spare[: max(0, size - len(chosen))])
        if len(chosen) + len(spare) >= size:
            self.missing = [kind for kind in self.missing if kind not in ("follower", "replica")]

    def _partition(self) -> Plain:
        step, nodes, taken = self._step, self._cluster.nodes, set(self.chosen)
        command = step.commands[0]
        listed = [name for group in command["groups"] for name in group]
        kinds = {nodes[name]["role"] for name in step.others if name in nodes} | {"storage"}
        added = [node for node, one in nodes.items() if one["role"] in kinds & set(SIZED_ROLES)]
        if step.group and step.group.kind in ZONES:
            added = list(nodes) if "client" in kinds else added
        known = [name for name in (*step.others, *listed) if name in nodes or name == "balancer"]
        others = [name for name in dict.fromkeys((*known, *added)) if name not in taken]
        groups = [
            others if group == step.others else [node for name in group for node in self.binding[name]]
            for group in command["groups"]
        ]
        if len(groups) > 2 and step.others:
            self._keep_without_majority(groups, others, listed)
        return command | {"groups": [group for group in groups if group], "label": self._label()}

    def _keep_without_majority(self, groups: list[list[str]], others: list[str], listed: list[str]) -> None:
        """If no recorded group had a majority, the added replicas must not all join one."""
        voters = set(self._cluster.voters)
        had_majority = 2 * len(voters.intersection(self._step.others)) > len(voters.intersection(listed))
        for _ in () if had_majority else voters.difference(listed):
            if 2 * len(own := [name for name in others if name in voters]) > len(voters):
                others.remove(own[-1])
                min(groups, key=lambda group: len(voters.intersection(group))).append(own[-1])

    def _label(self) -> str:
        label = self._step.commands[0].get("label", "")
        is_changed = any(nodes != [name] for name, nodes in self.binding.items())
        has_names = not self.binding.keys().isdisjoint(re.findall(r"[\w.-]+", label))
        return ", ".join(self.chosen)[:LABEL_MAX] if is_changed and has_names else str(label)


def concurrent_binding(step: Step, steps: Iterable[Step], earlier: Mapping[int, Binding]) -> Binding:
    """Return the targets of the earlier steps of the same type or time, unless these have been repaired."""
    active: dict[int, Binding] = {}
    for other in steps:
        if other.number not in earlier:
            continue
        if other.type in ("heal-network", "heal-everything"):
            active.clear()
        for role in other.roles.values():
            if role.kind in ("earlier", "fault") and other.type != "drain-node":
                active.pop(role.step, None)
        if other.type == step.type or other.at_us == step.at_us:
            active[other.number] = earlier[other.number]
    return {name: chosen for binding in active.values() for name, chosen in binding.items()}


def _chosen_for_others(name: str, bindings: Iterable[Binding]) -> set[str]:
    return {node for binding in bindings for old, nodes in binding.items() if old != name for node in nodes}


def _with_name(command: Plain, field: str, name: str) -> Plain:
    renamed = command | {field: int(name) if field == "message" else name}
    if field == "name" and name != command[field] and command.get("object"):
        old, new = (msgspec.json.encode(text).decode() for text in (command[field], name))
        renamed["object"] = command["object"].replace(old, new)
    return renamed

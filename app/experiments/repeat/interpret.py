"""Turn recorded commands into steps, using the cluster state that the record shows before each."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from itertools import islice
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from app.experiments.repeat.plan import Plain, Role, Step
from app.experiments.repeat.roles import SIZED_ROLES, Cluster, targets
from app.faults import commands_with
from app.vocabulary.base import ClusterState

REPAIRS = {
    "restart-node": tuple(
        command for command in commands_with("stops-node", "crashes-on-write") if command != "pause-node"
    ),
    "resume-node": ("pause-node",),
    "uncordon-node": ("cordon-node", "drain-node"),
    "untaint-node": ("taint-node",),
    "heal-link": ("cut-link",),
    "release-message": ("hold-message",),
    "add-replica": ("add-learner", "remove-replica"),
    "remove-node": ("add-node", "drain-node"),
    "drain-node": ("cordon-node",),
    "api-request": ("api-request",),
}
"""The commands that act on whatever an earlier command of these types has chosen."""
_STOPS = ("kill-node", "pause-node")
_POWER = (*_STOPS, "restart-node", "resume-node")


class Recorded(NamedTuple):
    """A command that became the entry `seq`. See `Step` for `portable`."""

    at_us: int
    seq: int
    command: Plain
    portable: Plain


def interpret(commands: Sequence[Recorded], state_before: Callable[[int], ClusterState | None]) -> list[Step]:
    """Return the steps of a run.

    state_before: is called with ascending seqs, and returns None for what retention has removed.
    """
    parts = [
        Recorded(one.at_us, one.seq, *msgspec.json.decode(msgspec.json.encode(pair)))
        for one in commands
        for pair in zip(_parts(one.command), _parts(one.portable), strict=True)
    ]
    steps, submitted, index = list[Step](), dict[int, tuple[int, str]](), 0
    while index < len(parts):
        at_us, seq, command, portable = parts[index]
        step = Step(index + 1, at_us, [command], portable=None if portable == command else portable)
        if targets(command) or step.type == "partition":
            if (state := state_before(seq)) is None:
                step = replace(step, group=Role("unknown"))
            else:
                step = _with_roles(step, islice(parts, index, None), Cluster(state, submitted), steps)
        if step.job_prefix:
            submitted[step.number] = at_us, step.job_prefix
        steps.append(step)
        index += len(step.commands)
    return steps


def _parts(command: Plain) -> list[Plain]:
    return list(command["commands"]) if command["type"] == "together" else [command]


def _with_roles(step: Step, following: Iterable[Recorded], cluster: Cluster, earlier: list[Step]) -> Step:
    if step.type == "partition":
        return _partition(step, cluster, earlier)
    if step.type in _POWER:
        step = _with_other_nodes(step, following, cluster)
    roles = {}
    for command in [] if step.group else step.commands:
        for field, kind in targets(command).items():
            if role := _role(command, kind, str(command[field]), cluster, earlier):
                roles[str(command[field])] = role
    return replace(step, roles=roles)


def _with_other_nodes(step: Step, following: Iterable[Recorded], cluster: Cluster) -> Step:
    """Add the commands that stop the rest of a zone at the same time, or that were sent together with the first."""
    alike = []
    for one in following:
        if one.at_us != step.at_us or one.command["type"] != step.type:
            break
        alike.append(one)
    for role in ("", "compute"):
        members = cluster.zone_members(cluster.zone_of(step.commands[0]["node"]), step.type, role)
        commands = [recorded.command for recorded in alike[: len(members)]]
        nodes = [command["node"] for command in commands]
        if step.type in _STOPS and (zone := _zone_role(nodes, step.type, cluster, role)):
            return replace(step, commands=commands, group=zone)
    commands = [recorded.command for recorded in alike]
    if step.type in _STOPS and (zone := _replicas_role([command["node"] for command in commands], cluster)):
        return replace(step, commands=commands, group=zone)
    return replace(step, commands=[one.command for one in alike if one.seq == alike[0].seq])


def _replicas_role(nodes: Sequence[str], cluster: Cluster) -> Role | None:
    """Recognise all replicas, or those of a zone that the quorum needs. Added replicas would be lost with them."""
    if len(nodes) < 2 or not set(nodes) <= set(cluster.running("storage")):
        return None
    zone = cluster.zone_of(nodes[0])
    is_whole = sorted(nodes) == sorted(node for node in cluster.voters if cluster.zone_of(node) == zone)
    if zone and is_whole and len(cluster.zones) > 1 and 2 * len(nodes) >= len(cluster.voters):
        return Role("zone-replicas", zone)
    return Role("all-replicas") if sorted(nodes) == sorted(cluster.voters) else None


def _zone_role(nodes: Sequence[str], command: str, cluster: Cluster, role: str = "") -> Role | None:
    """Recognise all nodes of a zone, or those with a role in one of several zones."""
    if len(nodes) < 2 or (role and len(cluster.zones) < 2):
        return None
    zone = cluster.zone_of(nodes[0])
    is_whole = set(nodes) == set(cluster.zone_members(zone, command, role))
    return Role(f"zone-{role}" if role else "zone", zone) if is_whole else None


def _role(command: Plain, kind: str, name: str, cluster: Cluster, earlier: list[Step]) -> Role | None:
    if kind in ("fault", "partition"):
        began = cluster.state.get(kind, {}).get(name, {})
        fields = began.get("detail") or ({"groups": began.get("groups")} if kind == "partition" else {})
        fields = msgspec.json.decode(msgspec.json.encode(fields))
        for step in reversed(earlier):
            if step.at_us == began.get("since_us") and _has_fields(step.commands[0], fields):
                return Role("fault", step=step.number)
        return None
    if command["type"] == "add-node":
        return Role("new")
    is_stopped = kind == "node" and cluster.nodes.get(name, {}).get("state", "up") != "up"
    for types in (REPAIRS.get(command["type"], ()), _STOPS if is_stopped else ()):
        for step in reversed(earlier):
            if step.type in types and name in names_of(step):
                return Role("earlier", step=step.number)
    return cluster.role_of(kind, name, command.get("namespace", ""))


def _has_fields(command: Plain, fields: Plain) -> bool:
    shared = fields.keys() & command.keys()
    return all(command[name] == fields[name] for name in shared) and bool(shared or len(command) == 1)


def names_of(step: Step) -> list[str]:
    """Return the names that a step has chosen."""
    if step.type == "partition":
        others = set(step.others)
        return [name for group in step.commands[0]["groups"] for name in group if name not in others]
    return [str(command[field]) for command in step.commands for field in targets(command)]


def _partition(step: Step, cluster: Cluster, earlier: list[Step]) -> Step:
    """Interpret the group with the most voters as "the others", if the partition leaves out no voter."""
    command, voters = step.commands[0], set(cluster.voters)
    *sides, largest = sorted(command["groups"], key=lambda group: (len(voters & set(group)), len(group)))
    if voters <= {name for group in command["groups"] for name in group}:
        step = replace(step, others=largest)
    if step.others and len(sides) == 1:
        if zone := _zone_role(sides[0], step.type, cluster):
            return replace(step, group=zone)
        if zone := _zone_role(largest, step.type, cluster):
            return replace(step, group=zone, others=sides[0])
        zone = _replicas_role(largest, cluster)
        if len(largest) == len(voters) and zone and zone.kind == "zone-replicas":
            return replace(step, group=zone, others=sides[0])
        step = replace(step, group=_zone_role(sides[0], step.type, cluster, "compute"))
        count = len(voters & set(sides[0]))
        has_client = any(cluster.nodes.get(name, {}).get("role") not in SIZED_ROLES for name in sides[0])
        if count and count == (len(voters) - 1) // 2 and (count > 1 or has_client):
            step = replace(step, group=Role("leader-minority" if cluster.leader in sides[0] else "minority"))
    found = {name: _role(command, "node", name, cluster, earlier) for name in names_of(step)}
    return replace(step, roles={name: role for name, role in found.items() if role})

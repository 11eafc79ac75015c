"""Find the role of a name in one cluster state, and the names that have a role in another."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from functools import cached_property

from app.experiments.repeat.plan import Plain, Role
from app.experiments.repeat.workloads import SCALABLE, at
from app.teaching.script import queries, symbols
from app.teaching.script.scene import Scene
from app.vocabulary.base import ClusterState, Fields

NODE_FIELDS = ("node", "src", "dst", "target", "claims", "replica", "via")
SIZED_ROLES = ("storage", "compute")
"""The nodes whose number and names depend on the settings."""
_NAMED_KINDS = {"delete-pod": "Pod", "evict-pod": "Pod", "delete-job": "Job"}


def targets(command: Plain) -> dict[str, str]:
    """Return the fields of a command that name something, with the kind of entity that each names."""
    found = {field: "node" for field in NODE_FIELDS if command.get(field)}
    kind = _NAMED_KINDS.get(command["type"], command.get("kind"))
    if (
        kind in ("Node", "Pod", "Job")
        and command.get("name")
        and command.get("verb") not in ("create", "read")
    ):
        found["name"] = "node" if kind == "Node" else kind
    if isinstance(command.get("message"), int):
        found["message"] = "message"
    return found | {field: field for field in ("fault", "partition") if field in command}


class Cluster:
    """A cluster state, read with the selectors of lesson scripts.

    submitted: by step number, the time and `Step.job_prefix` of each submission that has one.
    """

    def __init__(self, state: ClusterState, submitted: Mapping[int, tuple[int, str]]) -> None:
        self.state, self._submitted, self._scene = state, submitted, Scene(state)
        self.nodes, self.leader = state.get("node", {}), queries.leader(state)
        self.voters = queries.voters(state)

    def role_of(self, kind: str, name: str, namespace: str = "") -> Role | None:
        """Return the role of a name, or None if the name is kept as it is."""
        key = f"{namespace or 'default'}/{name}" if kind in ("Pod", "Job") else name
        if (fields := self.state.get(kind, {}).get(key)) is None:
            return None
        if kind == "node":
            return self._node_role(name)
        if kind == "message":
            return Role("message", fields["kind"], self.traits("message", name))
        if kind == "Job":
            return Role("job", f"Job/{key}", step=self._job_steps[key]) if key in self._job_steps else None
        owner = self._owner(fields)
        return Role("pod", owner, self.traits("pod", key), self._step_of(owner)) if owner else None

    def candidates(self, role: Role) -> list[str]:
        """Return the nodes, messages or object keys that have a role, the most typical first."""
        if role.kind == "leader":
            return [self.leader] if self.leader else []
        if role.kind in ("follower", "cut-off", "replica"):
            return symbols.followers(self._scene, "")
        if role.kind == "spare":
            return [node for node in self.running("storage") if node not in self.voters]
        if role.kind == "message":
            return [key for key, one in self.state.get("message", {}).items() if one["kind"] == role.about]
        if role.kind == "job":
            return [key for key, step in self._job_steps.items() if step == role.step]
        if role.kind == "pod":
            pods = self.state.get("Pod", {})
            return [key for key, pod in pods.items() if self._is_about(role, self._owner(pod))]
        if role.kind == "fallback":
            nodes = self._usable_nodes(role.about)
            return [node for node in nodes if role.about not in self._owners.get(node, ())] or nodes
        if role.kind == "idle":
            return [node for node in self.running("compute") if node not in self._owners]
        return [
            node
            for node in self.running("compute")
            if any(self._is_about(role, owner) for owner in self._owners.get(node, ()))
        ]

    def traits(self, kind: str, name: str) -> tuple[str, ...]:
        """Return what distinguishes a candidate from others with the same role."""
        if kind == "message":
            message = self.state["message"][name]
            return f"from {message['src']}", f"to {message['dst']}", f"held {bool(message.get('held'))}"
        if kind == "pod":
            pod = self.state["Pod"][name]
            return f"phase {pod.get('status', {}).get('phase')}", f"live {_is_live(pod)}"
        faults = self.state.get("fault", {}).values()
        return (
            f"cut off {name in self._cut_off}",
            f"claims to lead {queries.memory(self.state, name).get('role') == 'leader'}",
            f"faulty {any(name in fault.get('nodes', ()) for fault in faults)}",
            f"pods {self._owners.get(name, Counter()).total()}",
        )

    def running(self, role: str) -> list[str]:
        return [node for node, one in self.nodes.items() if one["role"] == role and one["state"] == "up"]

    def zone_of(self, node: str) -> str:
        return str(self.nodes.get(node, {}).get("zone", ""))

    def zone_members(self, zone: str, command: str, role: str = "") -> list[str]:
        """Return the nodes of a zone to which a command applies, or only those with a role."""
        excluded = {"kill-node": ("down",), "pause-node": ("down", "paused")}.get(command, ())
        return [
            node
            for node, one in self.nodes.items()
            if zone and one.get("zone") == zone and one["state"] not in excluded and role in ("", one["role"])
        ]

    def _node_role(self, node: str) -> Role | None:
        role, traits = self.nodes[node]["role"], self.traits("node", node)
        if role not in SIZED_ROLES or self.nodes[node]["state"] != "up":
            return None
        if role == "compute":
            return self._compute_role(node, traits)
        if "+" in (claimed := str(queries.memory(self.state, node).get("role"))) or claimed in (
            "proposer",
            "acceptor",
        ):
            return None  # In single-decree Paxos, the name is the role.
        if node == self.leader:
            return Role("leader")
        if node not in self.voters:
            return Role("spare", traits=traits)
        return Role(
            "cut-off" if node in self._cut_off else "follower" if self.leader else "replica", "", traits
        )

    def _compute_role(self, node: str, traits: tuple[str, ...]) -> Role:
        """Name a node after the most important workload that runs on it, or that has few other nodes to use."""
        held = list(self._owners.get(node, ()))
        confined = [owner for owner, nodes in self._confined.items() if node in nodes]
        if not held and not confined:
            return Role("idle", traits=traits)
        owner = max(held + confined, key=self._importance)
        return Role("holder" if owner in held else "fallback", owner, traits, self._step_of(owner))

    def _usable_nodes(self, owner: str) -> list[str]:
        """Return the running nodes that a workload selects, or else those of the zones that it is in."""
        specs = self._pod_specs.get(owner, [])
        if specs and (selector := specs[0].get("nodeSelector")):
            return [
                node for node in self.running("compute") if selector.items() <= self._labels(node).items()
            ]
        zones = {self.zone_of(spec["nodeName"]) for spec in specs if spec.get("nodeName")}
        return [node for node in self.running("compute") if self.zone_of(node) in zones]

    def _labels(self, node: str) -> Plain:
        return at(self.state.get("Node", {}).get(node), "metadata", "labels") or {}

    def _importance(self, owner: str) -> tuple[bool, int, str]:
        """Rank a workload that receives requests first, and then the newest."""
        kind, _, key = owner.partition("/")
        backends = self.state.get("backends", {})
        is_served = any(
            owner in backends.get(one, {}).get("workloads", ()) for one in self.state.get("traffic", {})
        )
        metadata = self.state.get(kind, {}).get(key, {}).get("metadata", {})
        return is_served, metadata.get("creationTimestamp", 0), owner

    def _owner(self, child: Fields) -> str:
        """Return the workload of a pod as `Kind/namespace/name`, or ""."""
        metadata = child.get("metadata", {})
        for reference in metadata.get("ownerReferences", ()):
            kind, key = reference["kind"], f"{metadata.get('namespace', 'default')}/{reference['name']}"
            parent = self.state.get(kind, {}).get(key, {}).get("metadata", {})
            for top in parent.get("ownerReferences", ()):
                return f"{top['kind']}/{parent.get('namespace', 'default')}/{top['name']}"
            return f"{kind}/{key}"
        return ""

    def _step_of(self, owner: str) -> int:
        return self._job_steps.get(owner.removeprefix("Job/"), 0)

    def _is_about(self, role: Role, owner: str) -> bool:
        if role.step:
            return self._step_of(owner) == role.step
        # A change may run a bare pod in a Deployment of the same name.
        return owner in (role.about, role.about.replace("Pod/", "Deployment/"))

    @cached_property
    def zones(self) -> list[str]:
        return [zone for zone in dict.fromkeys(map(self.zone_of, self.nodes)) if zone]

    @cached_property
    def _job_steps(self) -> dict[str, int]:
        """The step that submitted each Job with a generated name. Such names differ between runs."""
        found, steps = {}, dict(self._submitted)
        jobs = {key: job["metadata"] for key, job in self.state.get("Job", {}).items()}
        # A client's submission takes time to arrive, so a Job can be younger than its step.
        for key in sorted(
            jobs, key=lambda key: (jobs[key].get("creationTimestamp", 0), len(key), key), reverse=True
        ):
            for number, (at_us, prefix) in reversed(steps.items()):
                if prefix == jobs[key].get("generateName") and at_us <= jobs[key].get("creationTimestamp", 0):
                    found[key] = number
                    del steps[number]
                    break
        return found

    @cached_property
    def _owners(self) -> dict[str, Counter[str]]:
        """The number of pods of each workload, by node."""
        found: dict[str, Counter[str]] = {}
        for key, pod in self.state.get("Pod", {}).items():
            if _is_live(pod) and (node := pod["spec"].get("nodeName")):
                found.setdefault(node, Counter())[self._owner(pod) or f"Pod/{key}"] += 1
        return found

    @cached_property
    def _pod_specs(self) -> dict[str, list[Plain]]:
        """The `spec` of each pod, by workload."""
        found: dict[str, list[Plain]] = {}
        for pod in self.state.get("Pod", {}).values():
            found.setdefault(self._owner(pod), []).append(pod["spec"])
        return found

    @cached_property
    def _confined(self) -> dict[str, list[str]]:
        """The usable nodes of each workload that a volume or a placement rule may keep off the others."""
        found = {}
        for owner, specs in self._pod_specs.items():
            if owner.startswith(SCALABLE) and _is_constrained(specs[0]):
                nodes = self._usable_nodes(owner)
                if len(nodes) < len(self.running("compute")):
                    found[owner] = nodes
        return found

    @cached_property
    def _cut_off(self) -> set[str]:
        """The nodes in a partition's groups that have no majority of the voters."""
        groups = [set(group) for one in self.state.get("partition", {}).values() for group in one["groups"]]
        return set().union(*(one for one in groups if 2 * len(one & set(self.voters)) <= len(self.voters)))


def _is_live(pod: Fields) -> bool:
    is_finished = pod.get("status", {}).get("phase") in queries.FINISHED_PHASES
    return not is_finished and not pod["metadata"].get("deletionTimestamp")


def _is_constrained(spec: Plain) -> bool:
    has_claim = any("persistentVolumeClaim" in volume for volume in spec.get("volumes", ()))
    return bool(has_claim or spec.get("nodeSelector") or at(spec, "affinity", "nodeAffinity"))

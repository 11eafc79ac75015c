"""Read values from the cluster state."""

from __future__ import annotations

from typing import Any

from app.checking.health import leader_of
from app.vocabulary.base import ClusterState, Fields

JOB_LABEL = "batch.kubernetes.io/job-name"
FINISHED_PHASES = ("Succeeded", "Failed")


def memory(state: ClusterState, node: str) -> Fields:
    """Return a node's volatile state, which is empty while it is down."""
    return state.get("memory", {}).get(node, {})


def node_state(state: ClusterState, node: str) -> str:
    """Return "up", "down", "paused" or, for a removed node, "absent"."""
    return str(state.get("node", {}).get(node, {}).get("state", "absent"))


def leader(state: ClusterState) -> str:
    """Return the leader that can commit, or ""."""
    return leader_of(state)


def voters(state: ClusterState) -> list[str]:
    """Return the members of the current configuration."""
    return list(state.get("configuration", {}).get("current", {}).get("members", ()))


def running_voters(state: ClusterState) -> list[str]:
    """Return the voters that are neither down nor paused."""
    return [node for node in voters(state) if node_state(state, node) == "up"]


def applied(state: ClusterState, node: str) -> int:
    """Return the last slot that a replica has applied."""
    return int(memory(state, node).get("applied", 0))


def last_slot(state: ClusterState) -> int:
    """Return the highest slot that any replica has applied."""
    return max((applied(state, node) for node in state.get("memory", {})), default=0)


def served(state: ClusterState) -> int:
    """Return the number of client operations that have succeeded."""
    return int(state.get("tally", {}).get("ops", {}).get("ok", 0))


def stored_value(state: ClusterState, key: str) -> str:
    """Return the value of a key in the replicated store, or ""."""
    return str(state.get("key", {}).get(key, {}).get("value", ""))


def learned(state: ClusterState) -> list[str]:
    """Return the value that each learner has saved, or "" for a learner that has none."""
    memories = state.get("memory", {}).values()
    return [
        value_text(item["decided"]) for item in memories if "learner" in str(item.get("role", "")).split("+")
    ]


def decision(state: ClusterState) -> str:
    """Return the value that the learners know to be chosen, or ""."""
    return next(filter(None, learned(state)), "")


def votes(state: ClusterState) -> dict[str, str]:
    """Return the last value that each acceptor has voted for."""
    return {str(vote["node"]): value_text(vote["value"]) for vote in state.get("vote", {}).values()}


def slot_of(state: ClusterState, word: str) -> int:
    """Return the last slot with a vote whose value mentions `word`, or 0."""
    all_votes = state.get("vote", {}).values()
    return max(
        (int(item["slot"]) for item in all_votes if any(word in label for label in item["value"])), default=0
    )


def holders(state: ClusterState, word: str) -> list[str]:
    """Return the nodes that store a vote or log entry whose value mentions `word`."""
    all_votes = state.get("vote", {}).values()
    return sorted({item["node"] for item in all_votes if any(word in label for label in item["value"])})


def ballot_text(ballot: Any) -> str:
    """Format a ballot as `round.node`, or return "" for none."""
    return f"{ballot[0]}.{ballot[1]}" if ballot and ballot[0] else ""


def ballot(state: ClusterState, node: str) -> str:
    """Return the latest ballot in a node's memory, or ""."""
    return ballot_text(memory(state, node).get("ballot"))


def promisers(state: ClusterState, proposer: str) -> list[str]:
    """Return the nodes whose latest promise is for the ballot of `proposer`."""
    wanted, nodes = ballot(state, proposer), state["node"]
    return [node for node in sorted(nodes) if wanted and ballot_text(nodes[node].get("promised")) == wanted]


def term(state: ClusterState, node: str) -> int:
    """Return the Raft term, or the round of the promised ballot, on a node's disk."""
    return int((state["node"].get(node, {}).get("promised") or [0])[0])


def log_end(state: ClusterState, node: str) -> int:
    """Return the last slot for which a node stores a vote or log entry, or 0."""
    return max(
        (int(item["slot"]) for item in state.get("vote", {}).values() if item["node"] == node), default=0
    )


def log_terms(state: ClusterState, node: str) -> list[int]:
    """Return the term, or the round of the ballot, of each slot on a node's disk. A slot without a vote has 0."""
    stored = [state["vote"].get(f"{slot}/{node}") for slot in range(1, log_end(state, node) + 1)]
    return [int(vote["ballot"][0]) if vote else 0 for vote in stored]


def summary(state: ClusterState) -> str:
    """Describe the voters and the stopped nodes in one line, such as `s1 leader 2.s1 log 5; s2 down 1.s3 log 4`."""

    def describe(node: str) -> str:
        status = (
            memory(state, node).get("role") if node_state(state, node) == "up" else node_state(state, node)
        )
        end = log_end(state, node)
        parts = node, status, ballot_text(state["node"][node].get("promised")), end and f"log {end}"
        return " ".join(str(part) for part in parts if part)

    nodes = [node for node in state["node"] if node in voters(state) or node_state(state, node) != "up"]
    return "; ".join(map(describe, nodes))


def value_text(labels: Any) -> str:
    """Return a value's first label without its verb."""
    return " ".join(str(part) for part in labels[0][1:]) if labels else ""


def pods(state: ClusterState, job: str | None = None) -> list[Fields]:
    """Return the pods of a Job, or all pods."""
    every_pod = state.get("Pod", {}).values()
    return [
        pod for pod in every_pod if job is None or pod["metadata"].get("labels", {}).get(JOB_LABEL) == job
    ]


def phase(pod: Fields) -> str:
    """Return a pod's phase."""
    return str((pod.get("status") or {}).get("phase", "Pending"))


def pending(state: ClusterState, job: str | None) -> int:
    """Return the number of pods that are not bound to a node."""
    return sum(not pod["spec"].get("nodeName") for pod in pods(state, job))


def containers(state: ClusterState, job: str | None = None) -> dict[str, int]:
    """Return the number of running containers on each compute node, according to its kubelet."""
    names = (job, f"default/{job}")
    return {
        node: sum(job is None or row[3] in names for row in kubelet["running"])
        for node, kubelet in state.get("memory", {}).items()
        if "running" in kubelet
    }


def containers_on_live_nodes(state: ClusterState) -> dict[str, int]:
    """Return the number of running containers on each compute node that is up."""
    return {node: count for node, count in containers(state).items() if node_state(state, node) == "up"}


def running(state: ClusterState, job: str | None) -> int:
    """Return the number of running containers."""
    return sum(containers(state, job).values())


def kubernetes_object(state: ClusterState, reference: str) -> Fields:
    """Return the object `Kind/namespace/name` or `Kind/name`, or an empty dict."""
    kind, _, key = reference.partition("/")
    return state.get(kind, {}).get(key, {})


def events(state: ClusterState, pattern: str) -> list[Fields]:
    """Return the Kubernetes Events that match `reason` or `reason/message prefix`."""
    reason, _, prefix = pattern.partition("/")
    recorded = state.get("Event", {}).values()
    return [event for event in recorded if event["reason"] == reason and event["message"].startswith(prefix)]

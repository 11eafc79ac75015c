"""Who leads, and who claims to. The dashboard has the same in `static/src/model/health/leaders.ts`."""

from __future__ import annotations

from app.checking.health.replicas import Replicas
from app.vocabulary.base import ClusterState
from app.vocabulary.ids import NodeId


def leader_of(state: ClusterState, replicas: Replicas | None = None) -> NodeId:
    """Return the leader that can commit, or "".

    The tally ignores promises, and in runs of earlier releases also some faults.
    """
    replicas = replicas or Replicas(state)
    leader: NodeId = state.get("tally", {}).get("leadership", {}).get("leader", "")
    if not is_outbid(state, leader):
        return leader if replicas.can_commit(leader) else ""
    successors = filter(replicas.can_commit, claimants_of(state))
    return next((node for node in successors if not is_outbid(state, node)), "")


def is_outbid(state: ClusterState, leader: NodeId) -> bool:
    """Return whether a leader lacks a quorum only because voters have promised a higher ballot."""
    ballot = state.get("memory", {}).get(leader, {}).get("ballot")
    constants = state.get("run", {}).get("run", {}).get("constants", {})
    if not ballot or "switches" in constants:  # With a planted bug, they may still vote.
        return False
    compared = 1 if constants.get("terms") else 2  # Raft compares only the terms.
    rejecting = [
        node
        for node, fields in state.get("node", {}).items()
        if (promised := fields.get("promised")) and tuple(promised[:compared]) > tuple(ballot[:compared])
    ]
    if not rejecting:
        return False
    replicas = Replicas(state)
    willing = [node for node in replicas.reached_by(leader) if node not in rejecting]
    return replicas.can_commit(leader) and len(willing) < replicas.q2


def claimants_of(state: ClusterState) -> list[NodeId]:
    """Return the running replicas that act as leaders, the highest ballot last."""
    nodes = state.get("node", {})
    claims = [
        (tuple(memory.get("ballot") or ()), node)
        for node, memory in state.get("memory", {}).items()
        if memory.get("leading") and nodes.get(node, {}).get("state") == "up"
    ]
    return [node for _, node in sorted(claims)]

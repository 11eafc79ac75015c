"""Describe the health of a cluster, for `simulate` and `runs show`."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec

from app.cli.client import Server
from app.i18n import translate, translate_code

if TYPE_CHECKING:
    from app.checking.health import Health
    from app.vocabulary.base import ClusterState


class _Keyframe(msgspec.Struct):
    seq: int
    view: msgspec.Raw


def cluster_fields(server: Server, run_path: str, seq: int) -> list[tuple[str, str]]:
    """Return the leader, health and faults of a run at entry `seq`, as rows for `format_fields`."""
    from app.checking.health import assess

    try:
        state = fetch_state(server, run_path, seq)
    except msgspec.DecodeError:
        return []  # Another simulation version recorded the log.
    health = assess(state)

    def nodes(node_state: str) -> str:
        return ", ".join(name for name, node in state.get("node", {}).items() if node["state"] == node_state)

    partitions = [
        f"{name} ({' | '.join(','.join(group) for group in partition['groups'])})"
        for name, partition in state.get("partition", {}).items()
    ]
    consensus = [
        ("cli-field-leader", health.leader or translate("cli-no-leader")),
        ("cli-field-health", describe_health(health)),
    ]
    # Synod knows nothing about the leaders and quorums of node programs.
    has_programs = state.get("run", {}).get("run", {}).get("constants", {}).get("protocol") == "external"
    return [
        *(() if has_programs else consensus),
        ("cli-field-nodes-down", nodes("down")),
        ("cli-field-nodes-paused", nodes("paused")),
        ("cli-field-faults", ", ".join(state.get("fault", {}))),
        ("cli-field-partitions", ", ".join(partitions)),
        ("cli-field-cut-links", ", ".join(state.get("cut", {}))),
    ]


def fetch_state(server: Server, run_path: str, seq: int) -> ClusterState:
    """Rebuild the cluster state at an entry from a keyframe and the entries after it."""
    from app.experiments.placement.recorded_state import state_at

    keyframe = server.request("GET", f"{run_path}/keyframe", _Keyframe, fields={"seq": seq})
    wires: list[bytes] = []
    while (from_seq := keyframe.seq + 1 + len(wires)) <= seq:
        query: dict[str, Any] = {"from_seq": from_seq, "to_seq": seq, "limit": 5_000}
        page = server.request("GET", f"{run_path}/entries", list[msgspec.Raw], fields=query)
        if not page:
            break
        wires += map(bytes, page)
    return state_at(bytes(keyframe.view), wires)


def describe_health(health: Health) -> str:
    """Describe the health status and its causes, with the dashboard's messages."""

    def text(code: str, **fields: object) -> str:
        return translate_code("ui", code, fields)

    quorum = text(
        "health-quorum", voters=len(health.voters), members=len(health.members), needed=health.needed
    )
    parts = [text(f"status-{health.status}"), quorum]
    if health.tolerates >= 0:
        parts.append(text("health-tolerates", count=health.tolerates))
    for problem in dict.fromkeys(health.problems.values()):
        nodes = [node for node, node_problem in health.problems.items() if node_problem == problem]
        parts.append(text(f"problem-{problem}", nodes=nodes))
    if health.cut_off_clients:
        parts.append(
            text("health-clients-cut-off", clients=list(health.cut_off_clients), leader=health.leader)
        )
    if health.unavailable_workloads:
        parts.append(text("health-no-ready-pod", workloads=list(health.unavailable_workloads)))
    if health.degraded_by:
        parts.append(
            text("tolerance-degraded", faults=[text(f"degraded-{name}") for name in health.degraded_by])
        )
    return text("health-separator").join(parts)

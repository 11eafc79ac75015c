"""Accept `leader` in place of a node's name."""

from __future__ import annotations

from functools import cache
from typing import Any

from app.cli.base import CliError
from app.cli.client import Server
from app.i18n import translate

LEADER = "leader"
NODE_FIELDS = ("node", "src", "dst", "via", "replica", "target", "claims", "groups")
NAMING_COMMANDS = ("add-node", "remove-node")
"""These name a compute node that may not exist."""


def with_leader(server: Server, run_path: str, fields: dict[str, Any]) -> dict[str, Any]:
    """Return a command's fields with the current leader's name in place of `leader`. Raises CliError if none leads."""
    if fields.get("type") in NAMING_COMMANDS:
        return fields
    leader = cache(lambda: _leader(server, run_path))

    def resolve(value: Any) -> Any:
        if isinstance(value, list):
            return [resolve(one) for one in value]
        return leader() if value == LEADER else value

    return {name: resolve(value) if name in NODE_FIELDS else value for name, value in fields.items()}


def _leader(server: Server, run_path: str) -> str:
    """Return the leader that `runs show` prints, unless a node is called `leader`."""
    from app.checking.health.leaders import leader_of
    from app.cli.cluster_health import fetch_state

    state = fetch_state(server, run_path, server.rebuilt_run(run_path)["head_seq"])
    if leader := LEADER if LEADER in state.get("node", {}) else leader_of(state):
        return leader
    raise CliError(translate("cli-leader-missing"))

"""Explains from the state reports why a Raft makes no progress."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from app.nodes.cluster.messages import Hint, RecordShortfall
from app.nodes.harness.roles import Roles, Status
from app.vocabulary.ids import SECOND, NodeId

RECENT_US = 15 * SECOND
"""Half of the shortest wait for progress."""
APPENDS_MIN = 10
"""A node that reports this many appends in a row without a commit is not just waiting for a message."""


def diagnose(roles: Roles, nodes: Sequence[NodeId], now_us: int) -> Hint:
    """Return the step at which these connected nodes are stuck, or "" if their reports do not show it."""
    statuses, since_us = [roles.statuses[node] for node in nodes], now_us - RECENT_US
    if any(status.term_us > since_us for status in statuses):
        return "unstable" if roles.elected_us > since_us else "no-winner"
    if not roles.leaders(nodes):
        return "no-retry" if any(status.role == "candidate" for status in statuses) else "no-campaign"
    leader = max((status for status in statuses if status.leads), key=lambda status: status.term)
    if leader.commit_us > since_us:
        return "no-response"
    if leader.uncommitted_appends < APPENDS_MIN or roles.has_learners:
        return ""
    copies = sum(
        one.term == leader.term
        and one.own_index >= leader.commit + APPENDS_MIN
        and one.uncommitted_appends >= APPENDS_MIN
        for one in statuses
    )
    if 2 * copies > len(roles.statuses):
        return "no-commit"
    return (
        "no-replication"
        if 2 * sum(one.own_index > leader.commit for one in statuses) <= len(roles.statuses)
        else ""
    )


def with_states(failure: RecordShortfall, roles: Roles, hint: Hint = "") -> RecordShortfall:
    """Add a line for each node, with the fields that it reports."""
    lines = (f"{node}: {_describe(status)}" for node, status in roles.statuses.items())
    return replace(failure, states="\n".join(lines), hint=hint)


def _describe(status: Status) -> str:
    parts = {
        "role": f"role={status.role}",
        "term": f"term={status.term}",
        "log": f"last_index={status.last_index}",
        "commit": f"commit={status.commit}",
    }
    return " ".join(text for field, text in parts.items() if field in status.given)

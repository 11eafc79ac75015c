"""Will anything be decided within ten seconds? Whether any slot is chosen in that time."""

from __future__ import annotations

from app.consensus.events import ValueChosen
from app.teaching.audience.questions.base import Question, Resolution, Resolver
from app.vocabulary.base import ClusterState


def options(state: ClusterState) -> tuple[str, ...]:
    """Return no options if nothing writes to the log, since even a healthy cluster then decides nothing."""
    has_traffic = any(memory.get("rate") for memory in state.get("memory", {}).values())
    is_quiet = state["run"]["run"]["constants"].get("unlogged_leases") and not has_traffic
    return () if is_quiet else ("yes", "no")


def make_resolver() -> Resolver:
    return lambda entry: Resolution("yes", entry) if type(entry.event) is ValueChosen else None


QUESTION = Question("decided", options, make_resolver, within_us=10_000_000, timeout_answer="no")

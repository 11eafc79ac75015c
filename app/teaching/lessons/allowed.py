"""Decide which commands end an attempt because the exercise's goals and explanation do not apply after them."""

from __future__ import annotations

from app.teaching.script.schema import Step, as_list

ORDERING = frozenset(
    {"deliver-message", "hold-message", "release-message", "delay-message", "reorder-message"}
    | {"duplicate-message", "set-delivery", "end-fault", "heal-network", "heal-everything"}
)
"""The commands that only decide when messages arrive."""
IRREVERSIBLE = frozenset(
    {
        "wipe-disk",
        "rot-disk",
        "lose-fsync",
        "edit-message",
        "forge-message",
        "forge-prepare",
        "tamper-on-link",
    }
    | {"add-replica", "remove-replica", "remove-node", "delete-job", "delete-object"}
)
"""The commands that destroy or forge data, or change what the cluster consists of."""


def is_allowed(step: Step, command_type: str) -> bool:
    """Return whether an attempt at the step's exercise may use a type of command."""
    if step.allows == "ordering" and command_type in ORDERING:
        return True
    if not step.allows or (step.allows == "reversible" and command_type not in IRREVERSIBLE):
        return True
    own = [*as_list(step.actions), *(command for goal in step.goals for command in as_list(goal.solution))]
    return any(command.get("type") == command_type for command in own)

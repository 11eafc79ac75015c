"""Classify an episode by what would help. The repairs and the suggestions of What if both start from this."""

from __future__ import annotations

from app.faults import FAULTS
from app.vocabulary.fault_effects import FaultEffect
from app.world.report.crashes import CRASH_REASONS
from app.world.report.model import Action, Episode

BUSY_PERCENT = 60
"""The share of their CPU that requests may take from pods. The rest drains the queues."""
_BY_REASON = {
    "electing": "no-leader",
    "returned": "disruptive-replica",
    "overdue": "slow-replicas",
    "overloaded": "leader-overload",
    "no-room": "no-room",
    "too-large": "too-large",
    "not-listening": "early-requests",
    **dict.fromkeys(("queue-full", "timeout", "autoscaler-limit"), "overload"),
    **dict.fromkeys(("no-port", "wrong-port"), "wrong-port"),
    **dict.fromkeys(("pod-stopped", "reset"), "late-requests"),
    **dict.fromkeys(("node-down", "unreachable", "node-stopped"), "lost-node"),
    **dict.fromkeys(("image", "config", "crashing", "exit-code", *CRASH_REASONS), "broken-pod"),
}


def diagnose(episode: Episode) -> str:
    """Return the class of an episode's reason, or else its kind."""
    return _BY_REASON.get(episode.reason, episode.kind)


def effect_of(action: Action) -> FaultEffect:
    """Return the effect of the fault that an action began. Without a command, the action is the fault's event."""
    for fault in FAULTS:
        if action.code == "fault-began":
            if action.arguments.get("fault") == fault.name:
                return fault.effect
        elif action.code in (fault.begin_tag, fault.sentence):
            return fault.effect
    return "none"

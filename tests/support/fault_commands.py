"""Helpers for injecting faults into a cluster."""

from __future__ import annotations

from app.faults import ACTIONS
from app.vocabulary.base import Command, Refused
from app.vocabulary.effects import Send, SetTimer
from tests.world.toys import Note

ACTION_BY_COMMAND = {action.command: action for action in ACTIONS}


def talkers() -> dict:
    """Make a and b send each other a message every 40 us, with a delay of 100 us."""

    def talk(to: str) -> dict:
        return {
            "start": lambda toy, at: [Send(to, Note("hi")), SetTimer("talk", 40)],
            "timer": lambda *_: [Send(to, Note("hi")), SetTimer("talk", 40)],
        }

    return {"a": talk("b"), "b": talk("a")}


def do(host, command: Command) -> Refused | None:
    action = ACTION_BY_COMMAND[type(command)]
    rejected = action.check(host, command)
    if rejected is None:
        action.perform(host, command, 0)
    return rejected


def rejection_code(rejected: Refused | None) -> str:
    assert rejected is not None
    return rejected.code

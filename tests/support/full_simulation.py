"""A complete simulation of the control plane."""

from __future__ import annotations

from typing import Any

from app.scenarios import load_scenario
from app.vocabulary.base import Command, Entry, Event
from app.vocabulary.ids import SECOND
from app.world.world import World


class Run:
    """A run of the classroom scenario and its log."""

    def __init__(self, seed: int = 42) -> None:
        self.world = World(load_scenario("classroom"), seed)
        self.log: list[Entry] = self.world.start()

    def until(self, seconds: int) -> Run:
        self.log += self.world.advance(seconds * SECOND)
        assert self.world.failure is None, self.world.failure
        return self

    def submit(self, command: Command) -> None:
        entries = self.world.take(command)
        assert isinstance(entries, list), entries
        self.log += entries

    def events_of(self, kind: type[Event]) -> list[Any]:
        return [entry.event for entry in self.log if type(entry.event) is kind]

    def causes(self, kind: type[Event]) -> list[type[Event]]:
        """Return the event types in the causal chain of the first event of type `kind`."""
        entry = next(entry for entry in self.log if type(entry.event) is kind)
        chain: list[type[Event]] = []
        while entry.cause is not None:
            entry = self.log[entry.cause]
            chain.append(type(entry.event))
        return chain

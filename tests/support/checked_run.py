"""A simulation of a built-in scenario whose entries are all checked and folded."""

from __future__ import annotations

from collections.abc import Mapping, Set
from typing import Any, Self, TypeVar

from app.checking.invariants import Checker, RuleGroup
from app.scenarios.loader import load_shipped
from app.vocabulary.base import ClusterState, Command, Entry, Event, Refused
from app.vocabulary.ids import SECOND
from app.vocabulary.state import fold
from app.world.registry import decode_command
from app.world.world import World

E = TypeVar("E", bound=Event)


class CheckedRun:
    """Fails on a violation, an internal error, or a folded state that differs from the nodes'."""

    def __init__(
        self,
        scenario: str,
        settings: Mapping[str, Any] | None = None,
        seed: int = 42,
        histories: RuleGroup | None = None,
    ) -> None:
        self.world = World(load_shipped(scenario, settings or {}), seed)
        self.checker = Checker(histories)
        self.state: ClusterState = {}
        self.entries: list[Entry] = []
        self._check(self.world.start())

    def _check(self, entries: list[Entry]) -> list[Entry]:
        assert self.world.failure is None, self.world.failure
        for entry in entries:
            assert not (verdicts := self.checker.on_entry(entry)), verdicts
            fold(self.state, entry.changes())
        assert {kind: found for kind, found in self.state.items() if found} == self.world.view()
        self.entries += entries
        return entries

    def advance(self, seconds: float, stop_on: Set[type[Event]] = frozenset()) -> list[Entry]:
        return self._check(self.world.advance(self.world.now_us + round(seconds * SECOND), None, stop_on))

    def until(self, seconds: float) -> Self:
        """Advance to a time since the start of the run."""
        self._check(self.world.advance(round(seconds * SECOND)))
        return self

    def submit(self, command: Command) -> list[Entry]:
        result = self.world.take(command)
        assert not isinstance(result, Refused), result
        return self._check(result)

    def do(self, kind: str, **fields: Any) -> list[Entry]:
        """Submit a command given as plain data."""
        return self.submit(decode_command({"type": kind, **fields}))

    def attempt(self, command: Mapping[str, Any]) -> None:
        """Submit a command given as plain data, unless it is rejected."""
        result = self.world.take(decode_command(command))
        if not isinstance(result, Refused):
            self._check(result)

    def rejection(self, command: Command) -> Refused:
        result = self.world.take(command)
        assert isinstance(result, Refused), f"{command} was accepted"
        return result

    def events(self, kind: type[E]) -> list[E]:
        return [entry.event for entry in self.entries if isinstance(entry.event, kind)]

    def _with_role(self, role: str) -> list[str]:
        return sorted(node for node, memory in self.state["memory"].items() if memory.get("role") == role)

    @property
    def leader(self) -> str:
        [leader] = self._with_role("leader")
        return leader

    @property
    def followers(self) -> list[str]:
        return self._with_role("follower")

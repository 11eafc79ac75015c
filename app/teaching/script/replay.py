"""Replay a student's commands in order to judge them. A replay can continue, because a whole class polls for results."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Sequence
from typing import Any, Generic, TypeVar

from app.vocabulary.base import Entry
from app.vocabulary.commands import without_acceptance
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.runner import Runner, skip_rejected
from app.world.world import World

TimedCommand = dict[str, Any]
"""`{at_us, command}`."""


class Replay(ABC):
    """A simulation of one attempt. Continuing it gives the same result as replaying from the start.

    task: identifies what is attempted, including its scenario and seed.
    """

    def __init__(self, task: object, world: World) -> None:
        self.task, self.world = task, world
        self._applied: list[TimedCommand] = []
        self._decided = False
        self._runner = Runner(world, self.add, skip_rejected)
        self._runner.max_entries = None
        self._runner.start()

    @abstractmethod
    def add(self, entries: list[Entry]) -> None:
        """Take the entries of one command, or of whole instants."""

    @abstractmethod
    def is_decided(self) -> bool:
        """Return whether the rest of the attempt cannot change the result."""

    def leads_to(self, task: object, commands: Sequence[TimedCommand], until_us: int) -> bool:
        """Return whether everything replayed so far is the beginning of this attempt."""
        applied = self._applied
        if task != self.task or list(commands[: len(applied)]) != applied:
            return False
        next_us, _ = next(_schedule(commands[len(applied) :], until_us))
        return self.world.now_us <= next_us and all(item["at_us"] < until_us for item in applied[-1:])

    def advance(self, commands: Sequence[TimedCommand], until_us: int) -> int | None:
        """Return the time at which the attempt was decided, or None.

        That is tested every virtual second, at commands and at the end.
        """
        world = self.world
        for at_us, item in _schedule(commands[len(self._applied) :], until_us):
            while True:
                arrived = world.now_us >= at_us or world.failure is not None
                if self._decided and (arrived or world.now_us % SECOND == 0):
                    return world.now_us
                if arrived:
                    break
                self._runner.advance(min(at_us, (world.now_us // SECOND + 1) * SECOND))
                self._decided = self.is_decided()
            if item is not None:
                self._runner.submit(decode_command(without_acceptance(item["command"])))
                self._applied.append(item)
        return None


R = TypeVar("R", bound=Replay)


class ReplayCache(Generic[R]):
    """Keeps the `size` most recently used replays, of a few megabytes each."""

    def __init__(self, size: int) -> None:
        self._size = size
        self._recent: list[R] = []

    def take(
        self, task: object, commands: Sequence[TimedCommand], until_us: int, create: Callable[[], R]
    ) -> R:
        """Remove and return the replay that is furthest along this attempt, or create one."""
        usable = [replay for replay in self._recent if replay.leads_to(task, commands, until_us)]
        if not usable:
            return create()
        furthest = max(usable, key=lambda replay: replay.world.now_us)
        self._recent.remove(furthest)
        return furthest

    def failure(self) -> str | None:
        """Return the traceback of the internal error that stopped the most recent replay, if any."""
        return self._recent[-1].world.failure if self._recent else None

    def put(self, replay: R) -> None:
        self._recent.append(replay)
        if len(self._recent) > self._size:
            del self._recent[0]


def _schedule(commands: Sequence[TimedCommand], until_us: int) -> Iterator[tuple[int, TimedCommand | None]]:
    for item in commands:
        if item["at_us"] >= until_us:
            break
        yield item["at_us"], item
    yield until_us, None

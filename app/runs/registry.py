"""The runs that are live, and the loop that gives each its slice in turn."""

from __future__ import annotations

import logging
import secrets
import threading
import time
from collections.abc import Callable, Sequence
from typing import Any, TypeVar

from app.runs.about import about, parent_of
from app.runs.live import LiveRun
from app.runs.ports import Archive, Engine, Shared, Sink, StoredRun
from app.runs.slices import Slices
from app.runs.tickets import Inbox, Ticket
from app.vocabulary.problem import Problem

T = TypeVar("T")

ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz"
CLOSE_S = 5.0
"""So long a server that is to stop tries to record what its runs did last."""
IDLE_S = 0.004
"""How long the loop rests when no run has anything due: also how late an entry may be shown."""


class TooManyRuns(Problem):
    """As many runs are live as may be."""

    code, status = "too-many-runs", 409


class NoSuchRun(Problem):
    """No run of that name is recorded."""

    code, status = "run-unknown", 404


class ReadOnly(Problem):
    """The run can be looked at but not go on. The sentence says why."""

    code, status = "run-read-only", 409


def new_run_id() -> str:
    """Eight characters that cannot be mistaken for each other when read aloud."""
    return "".join(secrets.choice(ALPHABET) for _ in range(8))


class RunRegistry:
    """Live runs by id. Every method below `ask` is called in the loop.

    runs_max: how many may be live at once.
    """

    def __init__(
        self,
        engine: Engine,
        archive: Archive,
        sink: Sink,
        slices: Slices,
        runs_max: int = 4,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self.engine, self.archive, self.slices = engine, archive, slices
        self.live: dict[str, LiveRun] = {}
        self.default = ""
        self._sink, self._runs_max, self._clock = sink, runs_max, clock
        self._wake = threading.Event()
        self._inbox = Inbox(self._wake.set)
        self._stopping = False
        self._diverged: set[str] = set()
        self._new_default: Callable[[], LiveRun] | None = None
        self._turns = 0

    def ask(self, question: Callable[[], T]) -> Ticket[T]:
        """Have `question` called in the loop. Raises: Busy."""
        return self._inbox.ask(question)

    def create(self, scenario: str, scenario_text: str, seed: int, origin: str = "") -> LiveRun:
        """A new run, playing. origin: as `Origin.recorded` gives it.

        Raises: TooManyRuns; whatever the scenario's text is wrong about.
        """
        self.engine.build(scenario_text, seed)
        self._make_room()
        return self._start(self._stored(scenario, scenario_text, seed, origin))

    def create_scripted(
        self,
        scenario: str,
        scenario_text: str,
        seed: int,
        commands: Sequence[Any],
        reached_us: int,
        origin: str = "",
        shared: Shared | None = None,
        name: str = "",
        plan: str = "",
        run: str = "",
    ) -> LiveRun:
        """A new run whose commands are known: executed up to `reached_us`, recorded, and paused there.

        commands: as the archive stores them.
        shared: if it repeats the beginning of another run.
        plan: a `ReplayPlan` as JSON, if the commands' seqs are not known yet.
        run: its ID, if the caller has chosen one.
        Raises: TooManyRuns; whatever the scenario's text is wrong about.
        """
        self.engine.build(scenario_text, seed)
        self._make_room()
        stored = self._stored(scenario, scenario_text, seed, origin, run)
        return self._start(self.archive.script(stored.run, commands, reached_us, shared, name, plan))

    def open(self, run: str) -> LiveRun:
        """A recorded run, live again: at once if it is, else rebuilt from its commands.

        A run of another simulation version resumes if the rebuild reproduces its log. Otherwise it is closed again,
        unchanged, and raises ReadOnly from then on.

        Raises: NoSuchRun, ReadOnly, TooManyRuns.
        """
        if run in self.live:
            self.live[run].touch()
            return self.live[run]
        stored = self.archive.get(run)
        if stored is None:
            raise NoSuchRun(f"No run is called {run!r}.")
        other_version = stored.core_version != self.engine.core_version
        if run in self._diverged or (other_version and self.archive.replay_plan(run)):
            raise ReadOnly(
                f"Run {run} was recorded by a version of Synod whose worlds behaved otherwise "
                f"({stored.core_version}, now {self.engine.core_version}): it can be looked at, but not go on."
            )
        if stored.state == "failed":
            raise ReadOnly(f"Run {run} stopped with an error: it can be looked at, but not go on.")
        self._check(stored)
        self._make_room()
        return self._start(stored)

    def _check(self, stored: StoredRun) -> None:
        """Raises: ReadOnly for a run that cannot be executed here: it is damaged, or needs a plug-in that is gone."""
        try:
            self.engine.build(stored.scenario_text, stored.seed)
            for one in self.archive.commands(stored.run):
                self.engine.decode_command(one.command)
        except ValueError as error:
            why = str(error).rstrip(".")
            raise ReadOnly(f"Run {stored.run} can be looked at, but not go on: {why}.") from error

    def open_default(self, scenario: str, load: Callable[[str], str], seed: int) -> LiveRun:
        """The run that `/` shows: the latest one if it can go on, else a new one, of the same kind if that can be."""
        self._new_default = lambda: self.create(scenario, load(scenario), seed)
        return self._choose_default(self.archive.latest())

    def _choose_default(self, latest: StoredRun | None) -> LiveRun:
        assert self._new_default is not None
        run = (None if latest is None else self._like(latest)) or self._new_default()
        self.default = run.run
        return run

    def _like(self, latest: StoredRun) -> LiveRun | None:
        try:
            return self.open(latest.run)
        except ReadOnly:
            pass
        try:
            return self.create(latest.scenario, latest.scenario_text, latest.seed)
        except ValueError:
            return None

    def open_again(self, runs: Sequence[str]) -> None:
        """Go on with runs that were live when the last server ended; the last of them is the latest.

        Each that cannot go on is named in the server's log.
        """
        for run in runs:
            try:
                self.open(run)
            except ReadOnly as why:
                logging.getLogger(__name__).warning("%s", why)
            except TooManyRuns as why:
                logging.getLogger(__name__).warning("Run %s does not go on after the restart. %s", run, why)

    def close(self, run: str, for_good: bool = True) -> None:
        """Nobody is shown any more of the run until it is opened; for_good: as in `LiveRun.close`.

        Raises: OSError if it cannot be recorded; then it stays live.
        """
        self.live[run].close(for_good)
        del self.live[run]

    def discard(self, run: str) -> None:
        """Delete a run whose replay the user stopped."""
        self.archive.delete(run)
        if self.live.pop(run, None) is not None:
            self._sink.stopped(run, f"No run is called {run!r}.")
        if run == self.default:
            self._choose_default(self.archive.latest())

    def _abandon_upgrade(self, run: LiveRun) -> None:
        """Close a run of another simulation version that did not replay identically."""
        log = logging.getLogger(__name__)
        del self.live[run.run]
        self._diverged.add(run.run)
        log.warning(
            "Run %s of simulation version %s stays read-only. %s", run.run, run.stored.core_version, run.error
        )
        try:
            if run.run == self.default:
                self._choose_default(run.stored)
            self._sink.closed(run.run)
        except (OSError, Problem) as error:
            log.warning("%s", error)

    def rename(self, run: str, name: str) -> dict[str, Any]:
        """Call a run something, or nothing. Raises: NoSuchRun."""
        self.archive.rename(run, name)
        stored = self.archive.get(run)
        if stored is None:
            raise NoSuchRun(f"No run is called {run!r}.")
        if run in self.live:
            self.live[run].stored = stored
        return self.meta(run)

    def metas(self) -> list[dict[str, Any]]:
        """The newest runs first, then older ones that some of them go on from."""
        listed = list(self.archive.runs())
        known = {stored.run for stored in listed}
        for stored in listed:
            parent = parent_of(stored.origin)
            if parent and parent not in known:
                known.add(parent)
                older = self.archive.get(parent)
                listed += [] if older is None else [older]
        return [self.meta_of(stored) for stored in listed]

    def meta(self, run: str) -> dict[str, Any]:
        """Raises: NoSuchRun."""
        if run in self.live:
            self.live[run].touch()
            return self.live[run].meta()
        stored = self.archive.get(run)
        if stored is None:
            raise NoSuchRun(f"No run is called {run!r}.")
        return self.meta_of(stored)

    def meta_of(self, stored: StoredRun) -> dict[str, Any]:
        """The same fields for a run that is live and one that is not."""
        if stored.run in self.live:
            return self.live[stored.run].meta()
        return {
            **about(stored),
            "head_seq": stored.head_seq,
            "now_us": stored.head_us,
            "reached_us": stored.reached_us,
            "playing": False,
            "speed": stored.speed,
            "true_speed": 0.0,
            "pace_changes": 0,
            "state": "failed" if stored.state == "failed" else "stored",
            "digest": stored.digest,
            "rebuilding": None,
            "waiting": "",
            "error": stored.error,
            "violations": stored.violations,
            "viewers": self._sink.watched(stored.run),
        }

    def _stored(self, scenario: str, text: str, seed: int, origin: str, run: str = "") -> StoredRun:
        return self.archive.create(
            run or new_run_id(), scenario, text, seed, self.engine.core_version, origin
        )

    def _start(self, stored: StoredRun) -> LiveRun:
        run = LiveRun(stored, self.engine, self.archive, self._sink, self._clock, self.slices)
        self.live[stored.run] = run
        return run

    def full_of_replays(self) -> bool:
        """Return whether starting another run would interrupt a replay."""
        unwatched = self._unwatched()
        return (
            len(self.live) >= self._runs_max and bool(unwatched) and all(run.replaying for run in unwatched)
        )

    def _unwatched(self) -> list[LiveRun]:
        return [
            run for name, run in self.live.items() if name != self.default and not self._sink.watched(name)
        ]

    def _make_room(self) -> None:
        """Store a run that nobody watches, if there are too many."""
        if len(self.live) < self._runs_max:
            return
        if unwatched := self._unwatched():
            self.close(min(unwatched, key=lambda run: run.replaying).run)
            return
        raise TooManyRuns(
            f"{len(self.live)} runs are live and watched, the most that SYNOD_RUNS_MAX allows; close one first."
        )

    # -- the loop -----------------------------------------------------------------------------------

    def loop(self) -> None:
        """Give every run its slice in turn, until `stop`. Runs in a greenlet (or thread) of its own."""
        while not self._stopping:
            busy = self.turn()
            # Even a busy loop rests for a moment: sockets are served while it does.
            self._wake.wait(0.0005 if busy else IDLE_S)
            self._wake.clear()

    def turn(self) -> bool:
        """One round; True when some run has more to do."""
        busy = self._inbox.drain()
        now_s = self._clock()
        slow = [run for run in self.live.values() if run.replaying or run.upgrading]
        rebuilding = [run for run in self.live.values() if run.rebuilding and run not in slow]
        # One after the other, so that the first is soon back; the one that most people look at before all others.
        later = sorted(rebuilding, key=lambda run: run.run != self.default)[1:]
        # These start from the beginning and can take hours. They take turns, so a long one delays no other.
        self._turns += 1
        later += [run for place, run in enumerate(slow) if place != self._turns % len(slow)]
        for run in list(self.live.values()):
            busy = (run not in later and run.turn(now_s)) or busy
            if run.upgrading and run.error:
                self._abandon_upgrade(run)
        return busy or any(not run.waiting for run in slow)

    def stop(self) -> None:
        """End the loop; call `close_all` when it has ended."""
        self._stopping = True
        self._wake.set()

    def close_all(self, patience_s: float = CLOSE_S) -> str:
        """Record everything of every run; what stands in the way if that has not worked after `patience_s`, else ""."""
        until_s = time.monotonic() + patience_s
        while True:
            problem = ""
            for run in list(self.live):
                try:
                    self.close(run, for_good=False)
                except OSError as error:
                    problem = str(error)
            if not problem or time.monotonic() > until_s:
                return problem
            time.sleep(0.1)

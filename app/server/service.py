"""Where the parts meet: runs, history and streaming, as one thing that the web, the sockets and the commands can ask."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from typing import Any, TypeVar

import msgspec

from app.config import Settings
from app.history.alone import claim
from app.history.archive import Archive, StoredCommand, StoredRun, utc_now
from app.history.comparisons import Comparisons
from app.history.database import Database, patiently
from app.history.measurements import Measurements
from app.history.reader import Reader
from app.history.seal import Seal, own_key, sources
from app.history.searches import Searches
from app.runs.about import Origin
from app.runs.answers import Owed, Taken
from app.runs.live import LiveRun
from app.runs.ports import Engine, Shared
from app.runs.registry import NoSuchRun, RunRegistry
from app.runs.report import ReplayPlan
from app.runs.slices import Slices
from app.runs.tickets import Busy, Overdue
from app.runs.until import Until, until_of
from app.scenarios.pasted import read_manifest, with_manifests
from app.scenarios.yaml_text import ManifestTextError
from app.search.client import Worker
from app.search.scalability import Scalability
from app.server.beside import beside
from app.server.comparisons import ComparisonService
from app.server.errors import RefusedError
from app.server.futures import FutureService
from app.server.kubernetes import Kubernetes
from app.server.permissions import token_role, writes
from app.server.processes import Processes
from app.server.replays import POLL_S, Replays
from app.server.scenario_text import scenario_text
from app.server.scripts import Script, numbered
from app.server.searches import SearchService
from app.streaming.hub import Hub, Line
from app.vocabulary.base import Command, Refused

T = TypeVar("T")
OWED_S = 0.05
Answer = dict[str, Any]


def _read(manifest: str) -> str:
    return beside(lambda: read_manifest(manifest), len(manifest))


class Silent:
    """Where no sockets are served: packets go nowhere."""

    def send(self, event: str, data: Answer, to: str) -> None: ...

    def enter(self, sid: str, room: str) -> None: ...

    def leave(self, sid: str, room: str) -> None: ...

    def backlog(self, sid: str) -> int:
        return 0


class Synod:
    """The server's parts. Nothing runs and no database is opened before `start`.

    Methods are called from any greenlet; what touches a run is done in the loop.
    """

    def __init__(self, settings: Settings, engine: Engine | None = None, line: Line | None = None) -> None:
        self.settings = settings
        self.hub = Hub(line or Silent())
        self.slices = Slices(settings.unwatched_pause_s, pause_on_violation=settings.pause_on_violation)
        self.replays = Replays(self)
        self._engine = engine
        self._lock = threading.Lock()
        self._loop: threading.Thread | None = None
        self._begun = False
        self._unrecorded = ""
        self.ready = False
        self.address = ""
        """Where the server listens, if that is known."""

    # -- start and stop -----------------------------------------------------------------------------

    def connect(self) -> None:
        """Bring the database's tables up to date, and have archive, reader and registry. Raises: DatabaseError."""
        self.database.upgrade()
        seal = Seal(own_key(self.settings.snapshot_key), sources())
        self.reader = Reader(self.database)
        if self._engine is None:
            from app.runs.engine import real_engine

            self._engine = real_engine()
        self.engine = self._engine
        self.archive = Archive(self.database, self.settings.retain_bytes, seal, self.engine.core_version)
        self.worker = Worker()
        self.curve = self._new_curve()
        processes, version = Processes(self.settings.search_workers), self.engine.core_version
        self.processes = processes
        self.searches = SearchService(Searches(self.database), version, processes, self.record)
        self.futures = FutureService(processes, self.record)
        self.comparisons = ComparisonService(Comparisons(self.database), version, processes, self.record)
        self.kubernetes = Kubernetes(self)
        self.registry = RunRegistry(self.engine, self.archive, self.hub, self.slices, self.settings.runs_max)

    def start(self, address: str = "") -> None:
        """Bring the default run back, or make the first one, and let the loop run. Does nothing the second time.

        address: where the server listens, if that is known; it is told to a second server on the same database.
        Raises: DatabaseError (InUse where another server has the database), ScenarioError.
        """
        with self._lock:
            if self._begun:
                return
            self.address = address
            self.database = Database(self.settings.database)
            self._release = claim(self.database, address)
            try:
                self.connect()
                were_live = patiently(self.archive.recover)
                self.searches.store.cut_off()
                self.comparisons.store.cut_off()
                # Only a first run begins with it, but a wrong name is told at every start.
                scenario_text(self.settings.scenario)
                self.registry.open_again(were_live)
                self.registry.open_default(self.settings.scenario, scenario_text, self.settings.seed)
            except BaseException:
                self._release()
                raise
            self._begun = True
            self._loop = threading.Thread(target=self.registry.loop, name="loop", daemon=True)
            self._loop.start()
            if self.settings.scalability:
                threading.Thread(target=self.curve.measure, name="scalability", daemon=True).start()
            self.ready = True

    def stop(self) -> str:
        """End the loop and record everything, for good. Returns when that is done, whoever asked first.

        What stood in the way if something could not be recorded, else "".
        """
        with self._lock:
            if self._loop is None:
                return self._unrecorded
            self.ready = False
            self.curve.stop()
            self.processes.stopping = True
            self.searches.stop()
            self.processes.close()
            self.registry.stop()
            self._loop.join()
            self._loop = None
            self._unrecorded = self.registry.close_all()
            self.worker.close()
            self._release()
            self.database.dispose()
            return self._unrecorded

    def _new_curve(self) -> Scalability:
        kept, version = Measurements(self.database), self.engine.core_version
        return Scalability(
            self.worker,
            lambda: scenario_text("datacenter"),
            lambda: kept.get("scalability", version),
            lambda curve: kept.put("scalability", version, curve),
            utc_now,
        )

    def ask(self, question: Callable[[], T], timeout_s: float | None = None) -> T:
        """Have `question` answered in the loop.

        Raises: RefusedError when the loop is busy or slow; whatever the question raised.
        """
        try:
            return self.registry.ask(question).wait(timeout_s or self.settings.api_timeout_s)
        except Busy:
            raise RefusedError("server-busy", 503) from None
        except Overdue:
            raise self._overdue() from None

    # -- runs ---------------------------------------------------------------------------------------

    def stored(self, run: str) -> StoredRun:
        """Raises: RefusedError when there is none."""
        stored = self.archive.get(run)
        if stored is None:
            raise RefusedError("run-unknown", 404, run=run)
        return stored

    def metas(self) -> list[Answer]:
        return self.ask(self.registry.metas)

    def meta(self, run: str) -> Answer:
        try:
            return self.ask(lambda: self.registry.meta(run))
        except NoSuchRun:
            raise RefusedError("run-unknown", 404, run=run) from None

    @writes
    def create_run(self, scenario: str, text: str, seed: int, origin: Origin | None = None) -> Answer:
        """A new live run. origin: if it is not begun for its own sake. Raises: TooManyRuns, ScenarioError."""
        why = "" if origin is None else origin.recorded()
        return self.ask(lambda: self.registry.create(scenario, text, seed, why).meta())

    @writes
    def open_run(self, run: str, wait: bool = True) -> Answer:
        """A recorded run goes on. Raises: NoSuchRun, ReadOnly, TooManyRuns.

        wait: for the check of a run of another simulation version, but no longer than the API timeout.
        """
        until_s = time.monotonic() + (self.settings.api_timeout_s if wait else 0)
        while True:
            meta = self.ask(lambda: self.registry.open(run).meta())
            if meta["current_version"] == self.engine.core_version or time.monotonic() >= until_s:
                return meta
            time.sleep(POLL_S)

    @writes
    def rename(self, run: str, name: str) -> Answer:
        return self.ask(lambda: self.registry.rename(run, name))

    @writes
    def command(self, run: str, id: str, wish: dict[str, Any]) -> Taken | Refused:
        """Take a command; durable when this returns Taken. Raises: RefusedError.

        If the database falls silent in the very moment, the answer comes when it is back.
        """
        try:
            command = self.engine.decode_command(with_manifests(wish, _read))
        except ManifestTextError as error:
            return error.refused
        except (msgspec.ValidationError, ValueError, RecursionError) as error:
            raise RefusedError("command-malformed", 422, problem=str(error)) from None
        until_s = time.monotonic() + self.settings.api_timeout_s
        while isinstance(taken := self.ask(lambda: self._live(run).take(id, command)), Owed):
            if time.monotonic() > until_s:
                raise self._overdue()
            time.sleep(OWED_S)
        return taken

    def _overdue(self) -> RefusedError:
        return RefusedError("answer-overdue", 504, seconds=int(self.settings.api_timeout_s))

    @writes
    def replay(self, scenario: str, text: str, seed: int, wish: Command) -> tuple[Answer, Taken | Refused]:
        """A new live run whose first command is `wish`: (meta, what was answered)."""

        def begin() -> tuple[Answer, Taken | Refused]:
            live = self.registry.create(scenario, text, seed, Origin("trace", {}).recorded())
            taken = live.take("trace", wish)
            if isinstance(taken, Owed):
                raise self._overdue()
            return live.meta(), taken

        return self.ask(begin)

    @writes
    def open_scripted(
        self,
        scenario: str,
        text: str,
        seed: int,
        commands: list[Answer],
        until_us: int,
        origin: Origin,
        shared: Shared | None = None,
    ) -> Answer:
        """A new run of known commands `{at_us, seq, command}`, paused at `until_us`. Raises: TooManyRuns."""
        return self.replays.start(Script(scenario, text, seed, numbered(commands), until_us, origin, shared))

    def record(
        self,
        scenario: str,
        text: str,
        seed: int,
        commands: list[Answer],
        until_us: int,
        origin: Origin,
        shared: Shared | None = None,
    ) -> Answer:
        """Replay commands `{at_us, command}` as a new run, paused at `until_us`. Raises TooManyRuns.

        A command may bring its `secrets`. Those that the run shares with another must have their `seq`.
        """
        due = numbered(one for one in commands if one["at_us"] <= until_us)
        return self.replays.execute(
            Script(scenario, text, seed, due, until_us, origin, shared, plan=ReplayPlan())
        )

    @writes
    def fan_out(self, run: str, at_seq: int | None, count: int, horizon_us: int) -> Answer:
        """Futures from an instant of a run, from now if at_seq is None. Raises: RefusedError."""
        fan = {"count": count, "horizon_us": horizon_us}
        if at_seq is None:
            return self.ask(lambda: self._fan_out_now(run, fan))
        stored, at_us, before = self._past(run, at_seq)
        if stored.core_version != self.engine.core_version:
            raise RefusedError("run-other-code", 409, run=run)
        return self.futures.fan_out(stored, at_us, at_seq, before, None, fan)

    def branch(self, run: str, at_seq: int) -> Answer:
        """A new run that goes on from an instant of this one, paused there; if that was recorded when worlds behaved
        otherwise, with the same commands as they would go today.

        Raises: RefusedError, TooManyRuns.
        """
        return self.replays.branch(*self._past(run, at_seq), at_seq)

    def _past(self, run: str, at_seq: int) -> tuple[StoredRun, int, list[StoredCommand]]:
        """The run, the instant after an entry of it, and the commands up to there. Raises: RefusedError."""
        stored = self.replays.require_finished(run)
        if not stored.first_seq <= at_seq <= stored.head_seq:
            raise RefusedError("seq-unknown", 404, run=run, seq=at_seq, last=stored.head_seq)
        entry = msgspec.msgpack.decode(next(self.reader.wires(run, at_seq)))
        # The world stands between two instants: the whole instant of that entry belongs to what was.
        at_us = int(entry[1]) + 1
        return stored, at_us, [one for one in self.archive.commands(run) if one.at_us < at_us]

    def _fan_out_now(self, run: str, fan: Answer) -> Answer:
        live = self._live(run)
        if not live.ready:
            raise RefusedError("run-not-ready", 409, run=run)
        now_us, head_seq = live.body.world.now_us, live.body.tail.head_seq
        before = self.archive.commands(run)
        return self.futures.fan_out(live.stored, now_us, head_seq, before, live, fan)

    @writes
    def set_pace(
        self, run: str, playing: bool | None, speed: float | None, step: str | None, until: str | None = None
    ) -> Answer:
        """until: what the run goes on to at its pace; see `app.runs.until`. Raises: RefusedError, UntilError."""
        wanted = step if until is None else until_of(until)

        def change() -> Answer:
            live = self._live(run)
            live.touch()
            if isinstance(wanted, Until):
                wanted.check(live.body.world.now_us, live.body.world.scenario.of_role("storage"))
            live.set_pace(playing, speed, wanted)
            return live.meta()

        return self.ask(change)

    def settle(self, run: str) -> StoredRun:
        """The run as the database holds it, with everything that happened up to now. Raises: RefusedError."""

        def flush() -> None:
            live = self.registry.live.get(run)
            if live is not None:
                live.touch()
                live.flush()

        self.ask(flush)
        return self.stored(run)

    def touched(self, run: str) -> LiveRun:
        """The live run, which somebody looks at. Called in the loop. Raises: RefusedError."""
        live = self._live(run)
        live.touch()
        return live

    def _live(self, run: str) -> LiveRun:
        live = self.registry.live.get(run)
        if live is None:
            self.stored(run)
            raise RefusedError("run-not-live", 409, run=run)
        if live.error:
            raise RefusedError("run-failed", 409, run=run)
        return live

    def scalability(self) -> Answer:
        """The scalability curve, as far as it is measured."""
        return self.curve.curve()

    def role(self, token: str | None) -> str:
        """ "drive", "watch", or "" for a token; everybody drives where no tokens are asked for."""
        return token_role(self.settings, token)

"""The registry of live runs, and the loop that runs them."""

from __future__ import annotations

import logging
import secrets
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from contextvars import Context
from itertools import accumulate
from typing import Any, TypeVar

import msgspec

from app.i18n import translate, without_full_stop
from app.runs.calls import Inbox, PendingCall
from app.runs.capacity import STUDENT_LIVE_MAX, Capacity, is_recording
from app.runs.info import code_of, is_recorded_file, is_scratch, is_talk, parent_of, run_metadata
from app.runs.lane import BUSY_SLEEP_S, Lane, Offload
from app.runs.live import HOUSEKEEPING_S, LiveRun
from app.runs.ports import Archive, Engine, Shared, Sink, StoredRun
from app.runs.position import promised_seq, stored_position
from app.runs.scheduler import Scheduler
from app.runs.slices import Slices
from app.vocabulary.errors import SynodError

T = TypeVar("T")

ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz"
CLOSE_TIMEOUT_S = 5.0
"""How long a stopping server keeps trying to flush its runs."""
UNUSED_S = 30.0
LARGE_SCENARIO_CHARS, LARGE_RUN_BYTES = 20_000, 200_000
"""Such a run starts in its lane."""
STARTING_MAX = 4


class TooManyRunsError(SynodError):
    """The maximum number of runs is already playing for viewers."""

    code, status = "too-many-runs", 409


class SandboxQuotaError(SynodError):
    """A student has as many runs as one may keep."""

    code, status = "student-runs-max", 409

    def __init__(self, student: str, most: int) -> None:
        super().__init__(translate("refused-student-runs-max", most=most))
        self._fields = {"student": student, "most": most}

    @property
    def fields(self) -> dict[str, Any]:
        return self._fields


class RunNotFoundError(SynodError):
    """There is no run with this ID."""

    code, status = "run-unknown", 404


class ReadOnlyRunError(SynodError):
    """The run can be viewed but not resumed. The message says why."""

    code, status = "run-read-only", 409


def new_run_id() -> str:
    """Generate an ID of eight characters, avoiding easily confused ones."""
    return "".join(secrets.choice(ALPHABET) for _ in range(8))


def _are_large(commands: Sequence[Any]) -> bool:
    """Return whether commands take long to store. Only the first `LARGE_RUN_BYTES` are examined."""
    sizes = accumulate(len(msgspec.json.encode(item)) for item in commands)
    return any(size > LARGE_RUN_BYTES for size in sizes)


class RunRegistry:
    """The live runs by ID. Every method below `call_in_loop` must be called in the loop.

    runs_max, unload_after_s: see `Capacity`.
    sandboxes_max: how many runs one student may keep.
    offload: see `Lane`.
    """

    def __init__(
        self,
        engine: Engine,
        archive: Archive,
        sink: Sink,
        slices: Slices,
        runs_max: int = 100,
        unload_after_s: float = 300.0,
        sandboxes_max: int = 30,
        clock: Callable[[], float] = time.monotonic,
        offload: Offload | None = None,
    ) -> None:
        self._sandboxes_max = sandboxes_max
        self.engine, self.archive, self.slices = engine, archive, slices
        self.live: dict[str, LiveRun] = {}
        self.default = ""
        self._sink, self._clock = sink, clock
        self._capacity, self._scheduler = Capacity(runs_max, unload_after_s), Scheduler()
        self._wake = threading.Event()
        self._inbox = Inbox(self._wake.set, lane_of=self._lane_of)
        self._offload, self._loop_id = offload, 0
        self._starting: dict[str, Lane] = {}
        self._opening: list[str] = []
        self.stopping = False
        self._diverged: set[str] = set()
        self._new_default: Callable[[], LiveRun] | None = None
        self._pace_changes: dict[str, int] = {}
        self._due_s = self._unload_due_s = 0.0

    def call_in_loop(self, function: Callable[[], T], run: str = "") -> PendingCall[T]:
        """Queue `function` to be called in the loop. Raises QueueFullError.

        run: the only run that it works on, if any. It may then be called in that run's lane instead.
        """
        return self._inbox.submit(function, run)

    def _lane_of(self, run: str) -> Lane | None:
        live = self.live.get(run)
        if live is None:
            return self._starting.get(run)
        return live.lane if live.lane.busy or live.needs_lane else None

    def create(self, scenario: str, scenario_text: str, seed: int, origin: str = "") -> LiveRun:
        """Create a playing run. origin: the result of `Origin.serialize`.

        Raises TooManyRunsError, or a validation error for the scenario.
        """
        self._validate(scenario_text, seed)
        self._make_room_for_new(origin)
        version = self.engine.core_version
        return self._start(self.archive.create(new_run_id(), scenario, scenario_text, seed, version, origin))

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
        """Create a run from known commands. It is executed up to `reached_us`, recorded, and paused there.

        commands: in the archive's form.
        shared: another run with the same log prefix.
        plan: a `ReplayPlan` as JSON, if the commands' seqs are not known yet.
        run: its ID, if the caller has chosen one.
        Raises TooManyRunsError, or a validation error for the scenario.
        """
        run, is_large = run or new_run_id(), _are_large(commands)
        self._validate(scenario_text, seed, run)
        self._make_room_for_new(origin)

        def store(lane: Lane) -> StoredRun:
            self.archive.create(
                run, scenario, scenario_text, seed, self.engine.core_version, origin, hidden=True
            )
            try:
                return self.archive.store_commands(
                    run, commands, reached_us, shared, name, plan, lane.compute, lane.rest
                )
            except Exception:
                with suppress(OSError):
                    self.archive.delete(run)
                raise

        return self._start(self._prepare(run, store, is_large), is_large=is_large)

    def is_starting(self, run: str) -> bool:
        """Return whether an earlier call is still storing or loading a run."""
        return run in self._starting

    def is_open(self, run: str) -> bool:
        """Return whether a run is live or is being opened. Its row says so only once it has a recorder."""
        return run in self._opening or run in self.live

    def open(self, run: str, resumed: bool = False) -> LiveRun:
        """Return a run if it is live, or else start rebuilding it from its commands.

        It resumes if the rebuild reproduces its log. Otherwise it is closed again, unchanged, and raises
        ReadOnlyRunError from then on. resumed: a restart opens it, not a user.

        Raises RunNotFoundError, ReadOnlyRunError or TooManyRunsError.
        """
        if run in self._starting:
            self._starting[run].wait()
        if run in self.live:
            self.live[run].touch()
            return self.live[run]
        self._opening.append(run)
        try:
            return self._open_stored(run, resumed)
        finally:
            self._opening.remove(run)

    def _open_stored(self, run: str, resumed: bool) -> LiveRun:
        stored = self.archive.get(run)
        if stored is None:
            raise RunNotFoundError(translate("error-run-not-found", run=repr(run)))
        if is_talk(stored.origin) and not self.archive.replay_plan(run):
            raise ReadOnlyRunError(translate("error-run-is-talk", run=run))
        other_version = stored.core_version != self.engine.core_version
        if run in self._diverged and not other_version:
            if self.engine.uses_plugin(stored.scenario_text):
                raise ReadOnlyRunError(translate("error-run-plugin-changed", run=run))
            raise ReadOnlyRunError(translate("error-run-diverged", run=run))
        if run in self._diverged or (other_version and self.archive.replay_plan(run)):
            raise ReadOnlyRunError(
                translate(
                    "error-run-other-version",
                    run=run,
                    recorded=stored.core_version,
                    current=self.engine.core_version,
                )
            )
        if stored.state == "failed":
            raise ReadOnlyRunError(translate("error-run-failed", run=run))
        self._check(stored)
        self._ensure_capacity(stored.origin, stored.owner)
        check = self.engine.uses_plugin(stored.scenario_text) and stored.head_seq >= 0
        return self._start(stored, check and not self.archive.replay_plan(run), resumed=resumed)

    def load(self, run: str) -> None:
        """Start resuming a run if it was unloaded, or opened from a recording.

        Raises ReadOnlyRunError or TooManyRunsError.
        """
        if run in self.live or (stored := self.archive.get(run)) is None:
            return
        version = self.engine.core_version
        is_recorded = is_recorded_file(stored.origin) and stored.core_version == version
        if is_recorded or self.archive.is_unloaded(run, version):
            loaded = self.open(run)
            loaded.awaited = loaded.rebuilding and not loaded.replaying

    def _check(self, stored: StoredRun) -> None:
        """Raise ReadOnlyRunError if the run cannot be executed because it is damaged or needs a missing plugin."""
        try:
            self._validate(stored.scenario_text, stored.seed, stored.run)
            for stored_command in self.archive.commands(stored.run):
                self.engine.decode_command(stored_command.command)
        except ValueError as error:
            reason = without_full_stop(error)
            raise ReadOnlyRunError(translate("error-run-read-only", run=stored.run, reason=reason)) from error

    def open_default(self, scenario: str, load: Callable[[str], str], seed: int) -> LiveRun:
        """Open the run that `/` shows. If it cannot resume, replace it, with the same scenario if possible."""
        self._new_default = lambda: self.create(scenario, load(scenario), seed)
        return self._choose_default(self.archive.default_run())

    def set_default(self, run: str) -> None:
        """Make a run the one that `/` shows, also after a restart. Raises OSError."""
        self.archive.set_default_run(run)
        self.default = run

    def _choose_default(self, former: StoredRun | None) -> LiveRun:
        assert self._new_default is not None
        run = (None if former is None else self._resume_or_recreate(former)) or self._new_default()
        self.default = run.run  # The former one may be gone, so this holds even if the write fails.
        if former is None or former.run != run.run:
            self.set_default(run.run)
        return run

    def _resume_or_recreate(self, former: StoredRun) -> LiveRun | None:
        try:
            return self.open(former.run)
        except ReadOnlyRunError:
            pass
        try:
            return self.create(former.scenario, former.scenario_text, former.seed)
        except ValueError:
            return None

    def resume_runs(self, runs: Sequence[str]) -> None:
        """Resume the runs that were live when the last server exited, the most recently opened last.

        Runs that cannot resume are logged.
        """
        for run in runs:
            try:
                self.open(run, resumed=True)
            except ReadOnlyRunError as reason:
                logging.getLogger(__name__).warning("%s", reason)
            except TooManyRunsError as reason:
                logging.getLogger(__name__).warning(
                    "Run %s was not resumed after the restart. %s", run, reason
                )
            if run not in self.live:
                self.archive.stop_resuming(run)

    def close(self, run: str, state: str = "stored") -> None:
        """Close a live run. state: as in `LiveRun.close`.

        Raises OSError if it cannot be recorded; it then stays live.
        """
        self.live[run].close(state)
        del self.live[run]

    def _unload(self, run: LiveRun) -> None:
        """Close a run so that it resumes on demand. Its viewers stay joined and notice nothing. Raises OSError."""
        if run.watched and run.ready and not run.waiting:
            run.publish()
            # Viewers ignore the playback state of frames with a lower count.
            self._pace_changes[run.run] = run.pace.changes
        self.close(run.run, "unloaded")

    def discard(self, run: str) -> None:
        """Delete a run, if it still exists, without recording anything more of it."""
        if (lane := self._lane_of(run)) is not None:
            lane.wait()
        if self.archive.get(run) is not None:
            self.archive.delete(run)
        self._diverged.discard(run)
        self.live.pop(run, None)
        self._sink.stopped(run, translate("error-run-not-found", run=repr(run)))
        if run == self.default:
            self._choose_default(None)

    def discard_expired(self, run: str) -> None:
        """Discard a run that was listed as expired, unless it has been named or given a note since."""
        if self.archive.expires(run):
            self.discard(run)

    def _close_diverged(self, run: LiveRun) -> None:
        """Close a run that did not replay identically."""
        log = logging.getLogger(__name__)
        del self.live[run.run]
        self._diverged.add(run.run)
        log.warning(
            "Run %s of simulation version %s stays read-only. %s", run.run, run.stored.core_version, run.error
        )
        try:
            if run.run == self.default:
                self._choose_default(run.stored)
            self._sink.condition(run.run, run.condition())
            self._sink.closed(run.run)
        except (OSError, SynodError) as error:
            log.warning("%s", error)

    def rename(self, run: str, name: str) -> dict[str, Any]:
        """Set a run's name; "" removes it. Raises RunNotFoundError."""
        before = self.archive.get(run)
        if name and before:
            self.require_quota_to_keep(before)
        self.archive.rename(run, name)
        stored = self.archive.get(run)
        if stored is None:
            raise RunNotFoundError(translate("error-run-not-found", run=repr(run)))
        if run in self.live:
            self.live[run].stored = stored
        return self.meta(run)

    def metas(self) -> list[dict[str, Any]]:
        """Return the metadata of the `listed` runs."""
        return [self.meta_of(stored) for stored in self.listed()]

    def listed(self) -> list[StoredRun]:
        """Return the newest runs, followed by any older runs that they branch from."""
        listed = list(self.archive.runs())
        known = {stored.run for stored in listed}
        for stored in listed:
            parent = parent_of(stored.origin)
            if parent and parent not in known:
                known.add(parent)
                older = self.archive.get(parent)
                listed += [] if older is None else [older]
        return listed

    def meta(self, run: str) -> dict[str, Any]:
        """Return a run's metadata. Its position is stored first, so that it survives a crash. Raises RunNotFoundError."""
        if run in self.live:
            self.live[run].touch()
            if self.live[run].ready:
                self.live[run].flush()
            return self.live[run].meta()
        stored = self.archive.get(run)
        if stored is None:
            raise RunNotFoundError(translate("error-run-not-found", run=repr(run)))
        return self.meta_of(stored)

    def meta_of(self, stored: StoredRun) -> dict[str, Any]:
        """Return a run's metadata, with the same fields whether it is live or stored."""
        if stored.run in self.live:
            return self._listed_meta(self.live[stored.run], stored)
        return {
            **run_metadata(stored),
            **stored_position(stored, promised_seq(stored) if self.may_resume(stored) else stored.head_seq),
            "reached_us": stored.reached_us,
            "playing": False,
            "speed": stored.speed,
            "true_speed": 0.0,
            "pace_changes": 0,
            "state": "failed" if stored.state == "failed" else "stored",
            "resumes_on_demand": self.resumes_on_demand(stored),
            "outdated": stored.run in self._diverged and stored.core_version != self.engine.core_version,
            "rebuilding": None,
            "waiting": "",
            "error": stored.error,
            "viewers": self._sink.watched(stored.run),
        }

    def _listed_meta(self, live: LiveRun, stored: StoredRun) -> dict[str, Any]:
        """Describe a live run by entries that survive a crash, without a write for every playing run in a list."""
        if live.ready and (live.pace.playing or live.lane.busy) and stored.head_seq >= 0:
            return live.meta() | {"head_seq": stored.head_seq, "digest": stored.digest}
        if live.ready and not live.lane.busy:
            live.flush()
        return live.meta()

    def may_resume(self, stored: StoredRun) -> bool:
        """Return whether this code is expected to reproduce a stored run."""
        is_current = stored.core_version == self.engine.core_version
        return is_current and stored.state != "failed" and stored.run not in self._diverged

    def resumes_on_demand(self, stored: StoredRun) -> bool:
        """Return whether viewing a run that is not live leaves it so, because its replay may never be needed."""
        return is_recorded_file(stored.origin) and not stored.playing and self.may_resume(stored)

    def _validate(self, scenario_text: str, seed: int, run: str = "") -> None:
        """Raise a validation error if a scenario cannot be built."""

        def build(lane: Lane) -> None:
            lane.compute(lambda: self.engine.build(scenario_text, seed) and None)

        self._prepare(run or new_run_id(), build, len(scenario_text) > LARGE_SCENARIO_CHARS)

    def _start(
        self, stored: StoredRun, check: bool = False, is_large: bool = False, resumed: bool = False
    ) -> LiveRun:
        def start(lane: Lane) -> LiveRun:
            run = LiveRun(
                stored, self.engine, self.archive, self._sink, self._clock, self.slices, lane, check, resumed
            )
            run.pace.changes = self._pace_changes.pop(stored.run, 0)
            self.live[stored.run] = run
            return run

        is_large |= len(stored.scenario_text) > LARGE_SCENARIO_CHARS or stored.bytes > LARGE_RUN_BYTES
        return self.live.get(stored.run) or self._prepare(stored.run, start, is_large)

    def _prepare(self, run: str, work: Callable[[Lane], T], is_large: bool) -> T:
        """Call `work` with a new lane for a run that is not live. For a large run, the loop goes on meanwhile."""
        lane = Lane(self._offload, self._wake.set)
        if not is_large or threading.get_ident() != self._loop_id or len(self._starting) >= STARTING_MAX:
            return work(lane)
        result: PendingCall[T] = PendingCall()
        self._starting[run] = lane
        try:
            lane.start(lambda: result.settle(lambda: work(lane)))
            Context().run(self._loop_while, lambda: not result.done)
        finally:
            self._starting.pop(run, None)
        return result.wait(0)

    def full_of_replays(self, owner: str) -> bool:
        """Return whether starting another run of `owner` would interrupt a replay."""
        runs = self.live.values()
        if not self._capacity.is_full(runs, self.default, owner):
            return False
        unloadable = self._capacity.unloadable(runs, self.default, owner)
        return bool(unloadable) and unloadable[0].replaying

    def require_sandbox_quota(self, student: str, count: int) -> None:
        """Raise SandboxQuotaError unless a student may create `count` more runs. May be called outside the loop."""
        if count and self.archive.count(student) + count > self._sandboxes_max:
            raise SandboxQuotaError(student, self._sandboxes_max)

    def require_quota_to_keep(self, stored: StoredRun) -> None:
        """Raise SandboxQuotaError unless a run may get a name or a note, with which it no longer expires."""
        if stored.owner and is_scratch(stored.origin) and self.archive.expires(stored.run):
            self.require_sandbox_quota(stored.owner, 1)

    def _make_room_for_new(self, origin: str) -> None:
        if (owner := self.archive.new_owner()) and code_of(origin) not in ("detour", "talk"):
            if not is_scratch(origin):
                self.require_sandbox_quota(owner, 1)
            elif (
                self.archive.count(owner) > self._sandboxes_max
            ):  # Commands have made earlier sides permanent.
                raise SandboxQuotaError(owner, self._sandboxes_max)
        self._ensure_capacity(origin, owner)

    def _ensure_capacity(self, origin: str, owner: str) -> None:
        """Unload runs to make room for one with this origin and owner. Raises TooManyRunsError if that is impossible."""
        if is_recording(origin):
            return
        capacity, runs = self._capacity, self.live.values()
        for run in capacity.over_memory(runs, self.default, owner):
            self._unload(run)
        while capacity.is_full(runs, self.default, owner):
            if unloadable := capacity.unloadable(runs, self.default, owner):
                self._unload(unloadable[0])
            elif capacity.is_at_student_limit(runs, owner):
                raise TooManyRunsError(translate("refused-student-playing-max", most=STUDENT_LIVE_MAX))
            else:
                raise TooManyRunsError(translate("error-too-many-runs", count=capacity.runs_max))

    def retire(self, run: str) -> None:
        """Pause and unload a run if it is live. Raises OSError."""
        if run in self.live:
            self.live[run].set_pace(playing=False)
            self._unload(self.live[run])

    # -- the loop -----------------------------------------------------------------------------------

    def loop(self) -> None:
        """Run rounds, sleeping until work is due, until `stop` is called. Runs in its own greenlet or thread."""
        self._loop_id = threading.get_ident()
        self._loop_while(lambda: not self.stopping)

    def _loop_while(self, condition: Callable[[], bool]) -> None:
        while condition():
            self.turn()
            if self._wake.is_set():
                time.sleep(BUSY_SLEEP_S)  # Even a busy loop yields, so that sockets are served.
            self._wake.wait(max(BUSY_SLEEP_S, self._due_s - self._clock()))
            self._wake.clear()
        self._wake.set()  # An enclosing loop may have work too.

    def drain(self) -> None:
        """Execute the queued calls, without advancing any run."""
        self._inbox.drain()

    def idle_s(self) -> float:
        """Return how long after the last turn the next one is due."""
        return max(0.0, self._due_s - self._clock())

    def turn(self) -> bool:
        """Run one round, and return whether more work is due."""
        self._inbox.drain()
        now_s, runs = self._clock(), list(self.live.values())
        due_s = self._scheduler.run_round(runs, self.default, now_s)
        for run in list(self.live.values()):
            if run.diverged and not run.lane.busy:
                self._close_diverged(run)
                due_s = now_s
        if now_s >= self._unload_due_s:
            self._unload_unused(now_s)
        self._due_s = min(due_s, self._unload_due_s)
        return self._due_s <= now_s

    def _unload_unused(self, now_s: float) -> None:
        """Unload one unused run per round, because that may take a snapshot."""
        self._unload_due_s = (now_s // HOUSEKEEPING_S + 1) * HOUSEKEEPING_S
        free = [run for run in self.live.values() if not run.lane.busy]
        if unused := self._capacity.unused(free, self.default, now_s):
            # If the database is unavailable, the run stays live until a later attempt.
            with suppress(OSError):
                self._unload(unused[0])
                self._unload_due_s = now_s

    def is_unused(self) -> bool:
        """Return whether no run has been watched or used for `UNUSED_S`."""
        return all(self._clock() - run.used_s > UNUSED_S for run in self.live.values())

    def stop(self) -> None:
        """Ask the loop to exit. Call `close_all` after it has."""
        self.stopping = True
        self._wake.set()

    def close_all(self, timeout_s: float = CLOSE_TIMEOUT_S) -> str:
        """Close all runs, retrying for up to `timeout_s`. Return the remaining error message, or ""."""
        until_s = time.monotonic() + timeout_s
        while True:
            problem = ""
            for run in list(self.live):
                try:
                    self.close(run, "halted")
                except OSError as error:
                    problem = str(error)
            if not problem or time.monotonic() > until_s:
                return problem
            time.sleep(0.1)

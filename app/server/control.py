"""Access to the live and stored runs, on which every other service builds."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any, TypeVar

import msgspec
from msgspec.structs import replace

from app.environment.config import Settings
from app.history.archive import Archive, StoredCommand, StoredRun
from app.history.database import Database
from app.history.ownership import creator
from app.history.reader import Reader
from app.history.series import SeriesReader
from app.history.signing import SnapshotSigner, load_or_create_key, source_fingerprint
from app.history.summaries import Reading, Summaries
from app.i18n.validation import validation_message
from app.orchestration.custom.validation import lacks_library_for
from app.runs.calls import PendingCall, QueueFullError
from app.runs.info import Origin, is_recorded_file, is_talk
from app.runs.live import LiveRun
from app.runs.outcomes import is_write
from app.runs.ports import Engine
from app.runs.position import promised_seq
from app.runs.registry import ReadOnlyRunError, RunNotFoundError, RunRegistry, TooManyRunsError
from app.runs.responses import CommandAccepted, UnrecordedCommand
from app.runs.slices import Slices
from app.runs.submission import Accepted, submit
from app.runs.until import Until, parse_until
from app.scenarios.pasted import read_manifest, with_manifests
from app.scenarios.plugin_files import plugin_fingerprint
from app.scenarios.redaction import redact_command
from app.scenarios.redaction.placeholders import keyed, sender_key
from app.scenarios.yaml_text import ManifestTextError
from app.server.common.errors import RefusedError, RunNotReadyError
from app.server.common.host import Host
from app.server.common.offload import offload_for_runs, parse_in_thread
from app.server.common.permissions import token_role, writes
from app.server.common.scenario_text import default_speed, runs_programs
from app.server.streaming.hub import Hub
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import without_acceptance
from app.vocabulary.errors import SynodError
from app.vocabulary.sender import Sender
from app.world.report.model import Report
from app.world.report.series.axis import SeriesQuery
from app.world.report.series.model import Series

T = TypeVar("T")
POLL_S, UNRECORDED_POLL_S = 0.02, 0.05
Response = dict[str, Any]


def _read_manifest(manifest: str) -> str:
    converted = parse_in_thread(lambda: read_manifest(manifest), len(manifest))
    if lacks_library_for(converted):
        raise RefusedError("formats-need-server", 409)
    return converted


class NullTransport:
    """A transport that discards all packets, for when no sockets are served."""

    def send(self, event: str, data: Response, to: str) -> None: ...

    def enter(self, sid: str, room: str) -> None: ...

    def leave(self, sid: str, room: str) -> None: ...

    def disconnect(self, sid: str) -> None: ...

    def backlog(self, sid: str) -> int:
        return 0


class RunControl:
    """Creates runs, and passes commands and other work to the run loop. Methods may be called from any greenlet.

    The database, archive, reader, engine and registry exist once `open` has been called.
    """

    def __init__(self, settings: Settings, host: Host, engine: Engine | None = None) -> None:
        self.settings, self.host, self._engine = settings, host, engine
        self.hub = Hub(NullTransport())
        self.slices = Slices(settings.unwatched_pause_s, pause_on_violation=settings.pause_on_violation)
        self.ready = False
        self.rebuild_wait_s = settings.api_timeout_s
        """How long a request waits for a rebuild before it is rejected with RunNotReadyError."""
        self.address = ""
        """The address that the server listens on, if known."""

    def open(self, database: Database) -> None:
        """Migrate the database, and create the archive, reader and registry. Raises DatabaseError."""
        from app.runs.engine import real_engine

        self.database, settings = database, self.settings
        database.upgrade()
        code_version = source_fingerprint() + plugin_fingerprint()
        self.secret = load_or_create_key(settings.snapshot_key)
        signer = SnapshotSigner(self.secret, code_version)
        self.reader = Reader(database)
        self.engine = self._engine or real_engine()
        self.archive = Archive(database, settings.retain_bytes, signer, self.engine.core_version)
        self.archive.retention.is_watched = self.hub.watched
        self.summaries = Summaries(self.archive, self.reader)
        self._series = SeriesReader(self.summaries, self.reader)
        limits = settings.runs_max, settings.unload_after_s, settings.student_runs_max
        self.registry = RunRegistry(
            self.engine, self.archive, self.hub, self.slices, *limits, offload=offload_for_runs()
        )
        self.archive.retention.is_open = self.registry.is_open

    def call_in_loop(self, function: Callable[[], T], timeout_s: float | None = None, run: str = "") -> T:
        """Call `function` in the run loop and return its result.

        run: the only run that it works on, if any. Name it, or the call blocks the loop while that run is busy.
        Raises RefusedError if the loop's queue is full or the call times out, and whatever `function` raises.
        """
        try:
            return self._result(self.registry.call_in_loop(function, run), timeout_s)
        except QueueFullError:
            raise RefusedError("server-busy", 503) from None

    def _result(self, pending: PendingCall[T], timeout_s: float | None = None) -> T:
        if not self.host.wait(pending.settled, timeout_s or self.settings.api_timeout_s):
            raise self._timeout_error()
        return pending.wait(0)

    def call_on_run(self, run: str, function: Callable[[LiveRun], T]) -> T:
        """Call `function` in the run loop with a live run. If the run was unloaded, resume it first.

        Raises RefusedError or TooManyRunsError, and whatever `function` raises.
        """

        def attempt() -> list[T]:
            self.registry.load(run)
            if run in self.registry.live and self.registry.live[run].diverged:
                return []  # It is about to be closed, and the next attempt says why.
            live = self._live(run)
            return [] if live.awaited else [function(live)]

        return self._wait_for_rebuild(run, lambda: self.call_in_loop(attempt, run=run))[0]

    def _wait_for_rebuild(self, run: str, attempt: Callable[[], T]) -> T:
        """Repeat `attempt` until its result is true. Raises RunNotReadyError."""
        until_s = time.monotonic() + self.rebuild_wait_s
        while not (result := attempt()):
            if time.monotonic() >= until_s:
                raise RunNotReadyError(run)
            self.host.sleep(POLL_S)
        return result

    def load(self, run: str) -> None:
        """Resume a run if it was unloaded and the server has room for it. Otherwise it can still be read."""
        live = self.registry.live.get(run)
        if live is None or live.awaited:
            with suppress(SynodError):
                self.call_on_run(run, lambda _live: None)

    def reproduces(self, stored: StoredRun) -> bool:
        """Return whether this code produces a run's log. The recording from a file is replayed to find out.

        Raises RefusedError or TooManyRunsError.
        """
        run, is_current = stored.run, stored.core_version == self.engine.core_version
        if is_current and is_recorded_file(stored.origin) and stored.state != "failed":
            try:
                self._wait_for_rebuild(run, lambda: self.call_on_run(run, lambda live: not live.rebuilding))
            except ReadOnlyRunError:
                return False
        return is_current

    def stored(self, run: str) -> StoredRun:
        """Return a stored run. Raises RefusedError if it does not exist."""
        stored = self.archive.get(run)
        if stored is None:
            raise RefusedError("run-unknown", 404, run=run)
        return stored

    def metas(self) -> list[Response]:
        return self.call_in_loop(self.registry.metas)

    def meta(self, run: str) -> Response:
        try:
            return self.call_in_loop(lambda: self.registry.meta(run), run=run)
        except RunNotFoundError:
            raise RefusedError("run-unknown", 404, run=run) from None

    def summary(self, run: str, from_us: int = 0, to_us: int | None = None) -> Response:
        """Return the summary of a run's recorded part. This does not resume the run."""
        return self._read_report(run, from_us, to_us).summary()

    def report(self, run: str, from_us: int = 0) -> Report:
        """Return the report behind `summary`. Raises RunNotReadyError until it is complete."""
        reading = self._read_report(run, from_us, None)
        if not reading.complete:
            raise RunNotReadyError(run)
        return reading.report

    def series(self, run: str, query: SeriesQuery) -> Series:
        """Return a run's metrics over time. Raises SeriesError."""
        now_us = self.meta(run)["now_us"]
        return self._series.read(self.flush_run(run), now_us, query, self.reader.throttle.begin())

    def _read_report(self, run: str, from_us: int, to_us: int | None) -> Reading:
        live = self.registry.live.get(run)
        if live is not None and not live.has_whole_log:
            raise RunNotReadyError(run)
        now_us = self.meta(run)["now_us"]
        stored, budget = self.stored(run), self.reader.throttle.begin()
        if not from_us and (to_us is None or to_us > now_us):
            return self.summaries.report(stored, now_us, budget)
        if from_us > (end_us := now_us if to_us is None else min(now_us, to_us)):
            raise RefusedError("range-empty", 422, from_us=from_us, to_us=end_us)
        if stored.first_seq and end_us <= (first_us := self.reader.starting_keyframe(run, 0).at_us):
            raise RefusedError("range-trimmed", 409, first_us=first_us, reason=stored.missing_reason)
        return self.summaries.report_range(stored, now_us, budget, from_us, to_us)

    @writes
    def create_run(
        self,
        scenario: str,
        text: str,
        seed: int,
        origin: Origin | None = None,
        speed: float | None = None,
        playing: bool = True,
    ) -> Response:
        """Create a live run. origin: what it is created for, if anything. Raises TooManyRunsError or ScenarioError."""
        origin_text = "" if origin is None else origin.serialize()
        speed = speed or default_speed(text)

        def create() -> Response:
            live = self.registry.create(scenario, text, seed, origin_text)
            if speed != 1 or not playing:
                live.set_pace(playing, speed)
            return live.meta()

        return self.call_in_loop(create)

    @writes
    def open_run(self, run: str, wait: bool = True) -> Response:
        """Resume a recorded run. Raises RunNotFoundError, ReadOnlyRunError or TooManyRunsError.

        wait: wait for the check of a run from another simulation version or a plugin, up to the API timeout.
        """
        if not wait and (stored := self.archive.get(run)) and is_talk(stored.origin):
            return self.meta(run)  # The dashboard tries every stored run. This one stays a recording.
        until_s = time.monotonic() + (self.rebuild_wait_s if wait else 0)

        def resume() -> tuple[Response, bool]:
            live = self.registry.open(run)
            return live.meta(), live.upgrading

        while True:
            meta, upgrading = self.call_in_loop(resume, run=run)
            if not upgrading or time.monotonic() >= until_s:
                return meta
            self.host.sleep(POLL_S)

    @writes
    def rename(self, run: str, name: str) -> Response:
        return self.call_in_loop(lambda: self.registry.rename(run, name), run=run)

    @writes
    def command(
        self,
        run: str,
        id: str,
        request: dict[str, Any],
        check_target: bool = True,
        light: bool = False,
        sender: Sender | None = None,
    ) -> Accepted | Refused:
        """Submit a command. It is durable when this returns `Accepted`. Raises RefusedError.

        If the database becomes unavailable during the write, this waits for it, up to the API timeout.
        light: the caller knows that the command causes no long step.
        sender: by default, whoever has made the current HTTP request.
        """
        sender = sender or Sender.of(creator.get().student)
        try:
            given = self.engine.decode_command(with_manifests(without_acceptance(request), _read_manifest))
            command = self.redact(given, sender.student or "")
        except ManifestTextError as error:
            return error.refused
        except (msgspec.ValidationError, ValueError, RecursionError) as error:
            raise RefusedError("command-malformed", 422, problem=validation_message(error)) from None
        has_list = any(isinstance(value, list | tuple | dict) for value in request.values())
        if (has_list or is_write(request)) and not light:
            self.expect_long_steps(run)
        until_s = time.monotonic() + self.settings.api_timeout_s
        while isinstance(
            result := self.call_on_run(run, lambda live: submit(live, id, command, check_target, sender)),
            UnrecordedCommand,
        ):
            if time.monotonic() > until_s:
                raise self._timeout_error()
            self.host.sleep(UNRECORDED_POLL_S)
        return result if isinstance(result, Refused) else replace(result, redacted=command is not given)

    def placeholder_key(self, student: str = "") -> bytes:
        """Return the key for the placeholders of a student, by default of whoever has made the current HTTP request."""
        return sender_key(self.secret, student or creator.get().student)

    def redact[C: Command](self, command: C, student: str = "") -> C:
        """Return a client's command without the credentials of a real cluster, or the same object if it has none."""
        plain, placeholders = msgspec.to_builtins(command), keyed(self.placeholder_key(student))
        redacted = parse_in_thread(lambda: redact_command(plain, placeholders), len(str(plain)))
        return command if redacted is plain else msgspec.convert(redacted, type(command))

    def expect_long_steps(self, run: str) -> None:
        """Move a run to its lane before a request whose cost depends on its content."""
        if (live := self.registry.live.get(run)) is not None:
            live.run_state.expect_long_steps()

    def _timeout_error(self) -> RefusedError:
        return RefusedError("answer-overdue", 504, seconds=int(self.settings.api_timeout_s))

    @writes
    def replay(
        self, scenario: str, text: str, seed: int, request: Command
    ) -> tuple[Response, CommandAccepted | Refused]:
        """Create a live run whose first command is `request`. Return its metadata and the command's result."""

        def begin(live: LiveRun) -> tuple[Response, CommandAccepted | Refused]:
            result = live.submit("trace", request)
            if isinstance(result, UnrecordedCommand):
                raise self._timeout_error()
            return live.meta(), result

        def create() -> PendingCall[tuple[Response, CommandAccepted | Refused]]:
            live = self.registry.create(scenario, text, seed, Origin("trace", {}).serialize())
            live.run_state.expect_long_steps()
            # In the lane, the command comes before the run's first turn without blocking the loop.
            pending: PendingCall[tuple[Response, CommandAccepted | Refused]] = PendingCall()
            live.lane.start(lambda: pending.settle(lambda: begin(live)))
            return pending

        return self._result(self.call_in_loop(create))

    def require_no_programs(self, run: str) -> None:
        """Raise RefusedError for a test of node programs, whose future only the programs can produce."""
        if runs_programs(self.stored(run).scenario_text):
            raise RefusedError("run-needs-programs", 409, run=run)

    def past(self, run: str, at_seq: int) -> tuple[StoredRun, int, list[StoredCommand]]:
        """Return the run, the time just after an entry, and the commands up to that entry. Raises RefusedError."""
        stored = self.flush_run(run)
        if not stored.first_seq <= at_seq <= stored.head_seq:
            raise RefusedError(
                "seq-unknown", 404, run=run, seq=at_seq, first=stored.first_seq, last=stored.head_seq
            )
        entry = msgspec.msgpack.decode(next(self.reader.wire_entries(run, at_seq)))
        # The simulation stops only between steps, so everything with that entry's timestamp is in the past,
        # except for the later commands of the same pause.
        at_us, commands = int(entry[1]) + 1, self.archive.commands(run)
        return stored, at_us, [item for item in commands if item.at_us < at_us and item.seq <= at_seq]

    @writes
    def set_pace(
        self,
        run: str,
        playing: bool | None,
        speed: float | None,
        step: str | int | None,
        until: str | None = None,
    ) -> Response:
        """Change playback. until: a stop condition; see `app.runs.until`. Raises RefusedError or UntilError."""
        stop_condition = step if until is None else parse_until(until)

        def change(live: LiveRun) -> Response:
            live.touch()
            if live.rebuilding and stop_condition is not None:
                raise RunNotReadyError(run)
            if isinstance(stop_condition, Until):
                stop_condition.check(
                    live.run_state.world.now_us, live.run_state.world.scenario.of_role("storage")
                )
            live.set_pace(playing, speed, stop_condition)
            return self.registry.meta(run)

        return self.call_on_run(run, change)

    def wait_for_step(self, run: str) -> Response:
        """Return a run's metadata once it no longer advances towards a stop condition. Raises RefusedError."""
        until_s = time.monotonic() + self.settings.api_timeout_s
        while self.call_on_run(run, lambda live: live.stepping):
            if time.monotonic() > until_s:
                raise self._timeout_error()
            self.host.sleep(POLL_S)
        return self.meta(run)

    def flush_run(self, run: str) -> StoredRun:
        """Return a run once its whole log is in the database. Call this before reading a log. Raises RefusedError."""

        def flush() -> bool | None:
            live = self.registry.live.get(run)
            if live is None:
                return None
            live.touch()
            if live.has_whole_log:
                live.flush()
            return live.has_whole_log

        def attempt() -> bool:
            is_whole = self.call_in_loop(flush, run=run)
            return not self._resume_if_unfinished(self.stored(run)) if is_whole is None else is_whole

        self._wait_for_rebuild(run, attempt)
        return self.stored(run)

    def _resume_if_unfinished(self, stored: StoredRun) -> bool:
        """Resume a run that was closed before its log was whole, and return whether it is one."""
        run, archive = stored.run, self.archive
        if not self.registry.may_resume(stored):
            return False
        if stored.head_seq >= promised_seq(stored, archive.last_command_seq(run)) and not archive.replay_plan(
            run
        ):
            return False
        try:
            with suppress(TooManyRunsError):
                self.call_in_loop(
                    lambda: self.registry.full_of_replays(stored.owner) or self.registry.open(run)
                )
        except ReadOnlyRunError:
            return False
        return True

    def touch_live(self, run: str) -> LiveRun:
        """Return a live run and mark it as watched. Called in the run loop. Raises RefusedError."""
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

    def role(self, token: str | None) -> str:
        """Return a token's role: "drive", "watch" or "". Every caller drives if the server requires no tokens."""
        return token_role(self.settings, token)

"""A live run: pacing, commands, recording and streaming. Everything here runs in the loop's greenlet.

The journal writes the run to the database, and the sink streams it to viewers. The lease (`_leased_us`) is unrelated
to consensus: it is a virtual time, recorded in advance, up to which viewers may have seen the run. After a crash, the
run is rebuilt (re-executed) to that time.
"""

from __future__ import annotations

import math
import traceback
from collections.abc import Callable, Sequence
from typing import Any

from app.checking.invariants import Checker
from app.i18n import without_full_stop
from app.orchestration.api.secrets import Sealed, SecretValues
from app.runs.feed import REAL_TIME_SLICE_US, SLICE_US, Feed, FeedRecorder
from app.runs.frames import Frames
from app.runs.info import run_metadata
from app.runs.intervals import IN_USE_S, Intervals
from app.runs.lane import Lane
from app.runs.monitor import InvariantMonitor
from app.runs.outage import Outage
from app.runs.pace import SPEED_MAX, SPEED_MIN, Pace
from app.runs.ports import Archive, Engine, Journal, Sink, StoredRun
from app.runs.position import promised_seq, stored_position
from app.runs.rebuild import DivergenceError, Rebuild
from app.runs.replay import Replay
from app.runs.responses import CommandAccepted, ResponseCache, UnrecordedCommand, escaped_id
from app.runs.restore import restore
from app.runs.run_state import RunState, SimulationFailedError
from app.runs.slices import Slices
from app.runs.snapshot import Snapshots
from app.runs.step import Step
from app.runs.until import Until
from app.runs.upgrade import UpgradeJournal, open_journal
from app.vocabulary.base import Command, Entry, Refused
from app.vocabulary.sender import Sender

PROGRESS_INTERVAL_S = 0.25
HOUSEKEEPING_S = 0.5
"""How often a paused run flushes its log, checks the database files and reports a changed number of viewers."""
RESPONSIVE_S = 0.25
RESPONSIVE_TURNS = 12
"""For `RESPONSIVE_S` after a request to the cluster, whose client waits, a run advances this many times per frame."""


class LiveRun:
    """A run that can advance, either new or rebuilt from its stored commands.

    clock: returns monotonic seconds.
    used_s: when it was last watched or used.
    check: record nothing until it has reproduced its log, even if the simulation version is the same.
    awaited: it was loaded on demand, and requests wait for its rebuild.
    diverged: its rebuild did not reproduce the stored log, which is left as it was.
    """

    # Set by `attach`, which only a test of node programs calls.
    _feed: Feed | None = None
    _feed_recorder: FeedRecorder | None = None

    def __init__(
        self,
        stored: StoredRun,
        engine: Engine,
        archive: Archive,
        sink: Sink,
        clock: Callable[[], float],
        slices: Slices,
        lane: Lane,
        check: bool = False,
        resumed: bool = False,
    ) -> None:
        self.run, self.stored, self.lane = stored.run, stored, lane
        self.error, self.paused_unwatched = "", False
        self.pace = Pace(stored.playing, stored.speed)
        self._archive, self._sink, self._clock, self._slices = archive, sink, clock, slices
        self._journal: Journal = open_journal(stored, archive, engine.core_version, check, resumed, lane)
        self._leased_us = stored.reached_us
        commands = archive.commands(stored.run, lane.pause)
        self._stored_seq = stored.head_seq
        self._position = stored_position(stored, promised_seq(stored, commands[-1].seq if commands else -1))
        self._responses = ResponseCache(commands, bool(stored.origin))
        sealed = (Sealed(one.command, one.secrets) for one in commands)
        self.secrets = lane.compute(lambda: SecretValues(sealed))
        self._unrecorded: UnrecordedCommand | None = None
        self._sent_condition: dict[str, Any] = {}
        self._outage, self._step, self._intervals = Outage(stored.run), Step(), Intervals()
        self.used_s = clock()
        self.awaited = self.diverged = self._busy = False
        self._turned_s = self._commanded_s = -math.inf
        self._rebuild: Rebuild | None = None
        self._monitor = InvariantMonitor(
            stored.run, self._journal, sink, slices.pause_on_violation, self._step.check_verdict
        )
        self.run_state = RunState(engine, stored.scenario_text, stored.seed, self._handle_entries, lane)
        self.frames = Frames(self.run, self.run_state, self.pace, sink)
        self._snapshots = Snapshots(self.run_state, self._monitor)
        self._rebuild = restore(stored, commands, self.run_state, self._snapshots, engine, archive)
        self.pace.rebase(self.run_state.world.now_us, self._clock())

    # -- requests, called in the loop ---------------------------------------------------------------

    @property
    def ready(self) -> bool:
        """Whether it can be shown: it is rebuilt, has not failed, and has no unrecorded command."""
        return self._rebuild is None and not self.error and self._unrecorded is None

    @property
    def rebuilding(self) -> bool:
        """Whether it is still being re-executed to its previous position."""
        return self._rebuild is not None

    @property
    def replaying(self) -> bool:
        """Whether its commands are being executed for the first time."""
        return isinstance(self._rebuild, Replay)

    @property
    def has_whole_log(self) -> bool:
        """Whether its stored log can be read. A rebuild that has entries to add would expose a growing part of it."""
        known_seq = max(self._position["head_seq"], self.run_state.tail.head_seq)
        return self._rebuild is None or (not self.replaying and 0 <= known_seq <= self._stored_seq)

    @property
    def upgrading(self) -> bool:
        """Whether it belongs to another simulation version and has not yet proved to replay identically."""
        return isinstance(self._journal, UpgradeJournal)

    @property
    def waiting(self) -> str:
        """The error that blocks the run until the database accepts its writes, or ""."""
        return self._outage.problem

    @property
    def watched(self) -> bool:
        """Whether it has viewers."""
        return self._sink.watched(self.run) > 0

    @property
    def stepping(self) -> bool:
        """Whether it is advancing towards a stop condition."""
        return bool(self._step)

    @property
    def idle(self) -> bool:
        """Whether it is paused or has failed, and has no work left."""
        working = self.pace.playing or self._step or self._rebuild or self._feed or self.waiting
        return bool(self.error) or not working

    @property
    def machines(self) -> int:
        """The size of its cluster."""
        return self.run_state.machines

    @property
    def needs_lane(self) -> bool:
        """Whether its next turn or call may take too long for the loop."""
        is_slow = self.run_state.has_long_steps or self._snapshots.is_slow or self._snapshots.due()
        return self.lane.enabled and (is_slow or self.rebuilding or self._feed is not None)

    def condition(self) -> dict[str, Any]:
        """Return what blocks the run: `rebuilding` ({at_us, reached_us} or None) and `waiting`."""
        rebuild, now_us = self._rebuild, self.run_state.now_us
        progress = {"at_us": now_us, "reached_us": rebuild.reached_us} if rebuild else None
        return {"rebuilding": progress, "waiting": self.waiting}

    @property
    def checker(self) -> Checker:
        """The run's checker, in its current state."""
        return self._monitor.checker

    @property
    def recent_snapshots(self) -> dict[int, bytes]:
        """See `Snapshots.recent`. It is replaced as a whole, so it can be read outside the loop."""
        return self._snapshots.recent

    def snapshot(self) -> tuple[int, bytes]:
        """Return the last entry, and a snapshot after it. The run must be `ready`."""
        data = self._snapshots.serialize(self._responses.commands)
        return self.run_state.tail.head_seq, data

    def meta(self) -> dict[str, Any]:
        """Return the run's metadata for the API. During a rebuild, only `rebuilding` shows the progress."""
        position = {
            "head_seq": self.run_state.tail.head_seq,
            "now_us": self.run_state.now_us,
            "digest": self.run_state.digest,
            "violations": self._monitor.violations,
        }
        return {
            **run_metadata(self.stored),
            **(position if self._rebuild is None else self._position | {"now_us": self._rebuild.reached_us}),
            "reached_us": self._leased_us,
            **self.pace.meta(),
            "state": "failed" if self.error else "live",
            "resumes_on_demand": False,
            "outdated": False,
            **self.condition(),
            "error": self.error,
            "viewers": self._sink.watched(self.run),
        }

    def attach(self, create: Callable[[FeedRecorder], Feed], on_finished: Callable[[], None]) -> None:
        """Let a feed advance this new run, and start it. The run pauses when the feed has finished."""
        self._feed_recorder = FeedRecorder(self.run_state, self._responses, self._journal)
        self._feed, self._on_feed_finished = create(self._feed_recorder), on_finished
        self._run(1)

    def _detach_feed(self) -> None:
        feed, self._feed = self._feed, None
        if feed is not None:
            try:
                feed.close()
                self._flush()
            finally:
                self._on_feed_finished()

    def _store_feed_commands(self) -> None:
        if self._feed_recorder is not None:
            self._feed_recorder.store()

    def touch(self) -> None:
        """Mark the run as watched, and resume it if it was paused for lack of viewers."""
        self.used_s = self._clock()
        if self.paused_unwatched:
            self.paused_unwatched = False
            self.set_pace(playing=True)

    def submit(
        self, id: str, command: Command, check_target: bool = True, sender: Sender | None = None
    ) -> CommandAccepted | Refused | UnrecordedCommand:
        """Apply a command at the current virtual time. A retry with the same ID gets the same response.

        The command is durable when this returns `CommandAccepted`. A rejection changes nothing and is remembered only
        temporarily.
        """
        self.lane.wait()
        known = self._responses.get(id := escaped_id(id))
        if known is not None:
            return known
        if self._unrecorded is not None and self._unrecorded.id == id:
            return self._unrecorded
        if self.waiting:
            return Refused("run-waits", {"problem": without_full_stop(self.waiting)})
        if not self.ready:
            return Refused("run-not-ready", {"run": self.run})
        try:
            return self._submit_now(id, command, check_target, sender)
        except OSError as error:
            self._start_backoff(error)
            return self._unrecorded or Refused("run-waits", {"problem": without_full_stop(self.waiting)})
        except Exception as error:
            self._fail(error)
            return self._responses.get(id) or Refused("run-failed", {"run": self.run})

    def _submit_now(
        self, id: str, command: Command, check_target: bool, sender: Sender | None
    ) -> CommandAccepted | Refused:
        self._snapshots.keep_recent()
        safe, sealed = self.secrets.seal_command(command, literal=True)
        entries = safe if isinstance(safe, Refused) else self.run_state.world.take(safe, check_target)
        if isinstance(entries, Refused):
            self._responses.add_refused(id, entries)
            return entries
        taken = CommandAccepted(entries[0].seq, entries[0].at_us)
        self.secrets.remember(sealed)
        self.used_s = self._clock()
        if taken.seq in (self.run_state.world.open_commands() or ()):
            self._commanded_s = self.used_s

        def record() -> CommandAccepted:
            self._journal.command(self._responses.commands + 1, id, taken.at_us, taken.seq, *sealed, sender)
            self._responses.add_accepted(id, taken)
            self._unrecorded = None
            self.run_state.append(entries)
            self._check_world()
            self.frames.make_due()
            return taken

        self._unrecorded = UnrecordedCommand(id, record)
        return record()

    def _check_world(self) -> None:
        if self.run_state.world.failure is not None:
            self.publish()
            raise SimulationFailedError(self.run_state.world.failure)

    def set_pace(
        self, playing: bool | None = None, speed: float | None = None, step: str | int | Until | None = None
    ) -> None:
        """Play, pause, change the speed, or advance by one step, to a seq or until a condition and then pause."""
        self.lane.wait()
        if self.error:
            return
        pace, now_us = self.pace, self.run_state.world.now_us
        pace.changes += 1
        if speed is not None or step is not None:
            pace.slow_motion = 0.0
        if speed is not None:
            assert SPEED_MIN <= speed <= SPEED_MAX, f"speed {speed} is validated by the caller"
            pace.speed = 1.0 if self._feed is not None and self._feed.real_time else speed
        if playing is not None:
            pace.playing = playing
            self._step.end()
            self.paused_unwatched = False
        if isinstance(step, int) and step <= self.run_state.tail.head_seq:
            pace.playing = False
        elif step is not None:
            pace.playing = self._step.begin(step, now_us)
        pace.rebase(now_us, self._clock())
        self.frames.make_due()
        if self._rebuild is None:
            # Viewers have seen nothing later, so a paused run resumes exactly here after a restart.
            self._leased_us = now_us
        self._record(lambda: self._journal.pace(pace.playing, pace.speed, self._leased_us))

    def set_slow_motion(self, speed: float) -> None:
        """Limit the speed for a few seconds, or end that with 0. A run above 1x, or with a feed, ignores it."""
        self.lane.wait()
        if self.pace.speed <= 1 and self._feed is None and not self._step:
            self.pace.set_slow_motion(speed, self.run_state.world.now_us, self._clock())
            self.frames.make_due()

    def flush(self) -> None:
        """Write all buffered entries to the database."""
        self.lane.wait()
        if not self.error:
            self._record(self._flush)

    def _flush(self) -> None:
        self._store_feed_commands()
        self._journal.flush(self.run_state.digest, self.run_state.world.view, self._clock(), force=True)

    def _record(self, write: Callable[[], None]) -> None:
        """Perform a write. During an outage it is skipped; `_retry_writes` records the run's state afterwards."""
        if self.waiting:
            return
        try:
            write()
        except OSError as error:
            self._start_backoff(error)
        except Exception as error:
            self._fail(error)

    def _start_backoff(self, error: OSError) -> None:
        """Handle a failed write: stop advancing and streaming, and retry with backoff."""
        self._outage.failed(error, self._clock())
        self._send_condition()

    def _retry_writes(self) -> None:
        """Retry all pending writes, since a full disk may accept only some of them. Raises OSError."""
        if self._unrecorded is not None:
            self._unrecorded.record()
        self._journal.pace(self.pace.playing, self.pace.speed, self._leased_us)
        self._flush()
        if self._snapshots.due():
            self._take_snapshot()
        self._outage.clear()
        self.pace.rebase(self.run_state.world.now_us, self._clock())

    def _send_condition(self) -> None:
        condition = self.condition()
        if condition != self._sent_condition:
            self._sent_condition = condition
            self._sink.condition(self.run, condition)

    def close(self, state: str = "stored") -> None:
        """Flush the log and record the run's position. Raises OSError.

        state: `stored`; `unloaded` if it resumes on demand; or `halted` if the next server resumes it.
        """
        self.lane.wait()
        if self.error:
            return
        try:
            self._complete(state)
        except OSError:
            raise
        except Exception as error:
            self._fail(error)

    def _complete(self, state: str) -> None:
        self._detach_feed()
        if self._unrecorded is not None:
            self._unrecorded.record()
        if self._rebuild is None:
            self._flush()
            self._leased_us = self.run_state.world.now_us
            self._journal.pace(self.pace.playing or self.paused_unwatched, self.pace.speed, self._leased_us)
        # A slow snapshot here would stall the other runs, unless the server is stopping anyway.
        if self._snapshots.due(closing=True) and (state == "halted" or not self._snapshots.is_slow):
            self._take_snapshot()
        self._journal.end(state)

    # -- the loop's turn ----------------------------------------------------------------------------

    def due_s(self, intervals: Intervals) -> float:
        """Return when the run needs its next turn. The time is negative if a user waits for the next frame."""
        interval_s = intervals.frame_s
        if self.error or self.lane.busy:
            return math.inf
        if self._outage.problem:
            return self._outage.retry_at_s
        if self._busy or self._rebuild is not None or self._turned_s < 0:
            return min(0.0, self.frames.due_s(interval_s))
        if self.pace.playing and self._turned_s < self._commanded_s + RESPONSIVE_S:
            return min(self.frames.due_s(interval_s), self._turned_s + interval_s / RESPONSIVE_TURNS)
        if self.pace.playing or self.frames.stale:
            is_unused = self._turned_s - self.used_s > IN_USE_S
            return self.frames.due_s(intervals.unused_s if is_unused else interval_s)
        # All paused runs share these instants, so that the loop wakes once for them.
        return (self._turned_s // HOUSEKEEPING_S + 1) * HOUSEKEEPING_S

    def turn(self, now_s: float, intervals: Intervals | None = None) -> None:
        """Do one slice of work. intervals: they apply from now on."""
        if self.error or not self._outage.due(now_s):
            return
        self._turned_s, self._intervals = now_s, intervals or self._intervals
        if self.needs_lane:
            self.lane.start(lambda: self._turn(now_s))
        else:
            self._turn(now_s)

    def _turn(self, now_s: float) -> None:
        try:
            if self.waiting:
                self._retry_writes()
            self._busy = self._rebuild_slice() if self._rebuild else self._advance(now_s)
            self._check_world()
            self._update_feed()
            self._pause_on_violation()
            self._publish_if_due(now_s)
            digest, view = self.run_state.digest, self.run_state.world.view
            self._journal.flush(digest, view, now_s, interval_s=self._intervals.write_s)
            # A snapshot that has become due in the loop is left to the next turn, which is in the lane.
            closing = self.idle and self._snapshots.is_slow
            if self._snapshots.due(closing) and (self.lane.held or not self.lane.enabled):
                self._take_snapshot()
            self._pause_if_unwatched(now_s)
        except OSError as error:
            self._start_backoff(error)
        except Exception as error:
            self._fail(error)

    def _update_feed(self) -> None:
        if self._feed is not None and self._feed.finished:
            self._detach_feed()
            self.set_pace(playing=False)
        elif self._feed is not None and not (self.pace.playing or self._step):
            self._feed.suspend()

    def _take_snapshot(self) -> None:
        """Take a snapshot from which the run can resume."""
        if not self.upgrading:
            self._flush()
            self._snapshots.store(self._journal, self._responses.commands, self._rebuild)

    def _advance(self, now_s: float) -> bool:
        world = self.run_state.world
        target_us = self.pace.target_us(world.now_us, now_s)
        if self._feed is not None and self._feed.real_time and self.pace.playing:
            target_us = world.now_us + REAL_TIME_SLICE_US + 1
        # Playing up to a time needs no check between two timestamps, so it uses whole slices.
        deadline_us = self._step.deadline_us(world.now_us) if self.pace.playing and not self._feed else None
        if self._step and deadline_us is None:
            return self._step_slice(target_us if self.pace.playing else None)
        target_us = min(target_us, deadline_us or target_us)
        if target_us <= world.now_us:
            return False
        self._lease(world.now_us)
        self._run(min(target_us, self._leased_us))
        self.pace.sample(world.now_us, now_s)
        return self._step_slice(None) if world.now_us == deadline_us else world.now_us < target_us

    def _step_slice(self, target_us: int | None) -> bool:
        """Advance until the step's condition is met, then pause."""
        more = self._step.advance(self._feed or self.run_state.world, self._lease, self._run, target_us)
        if self._step.found:
            self._step.end()
            self.pace.playing, self._leased_us = False, self.run_state.world.now_us
            self._journal.pace(False, self.pace.speed, self._leased_us)
            self.frames.make_due()
        return more

    def _rebuild_slice(self) -> bool:
        rebuild = self._rebuild
        assert rebuild is not None
        if self._slices.measure(rebuild.slice, self.run_state):
            if isinstance(self._journal, UpgradeJournal):
                self._journal = self._journal.commit()
                self._monitor.record_to(self._journal)
            self._replace_outdated_report()
            self._flush()
            self._responses = rebuild.finish(self._journal) or self._responses
            self.stored = self._archive.get(self.run) or self.stored
            self._rebuild, self.awaited = None, False
            self.frames.drop()
            self._leased_us = max(self._leased_us, self.run_state.world.now_us)
            self.pace.rebase(self.run_state.world.now_us, self._clock())
            self.frames.make_due()
        return True

    def _replace_outdated_report(self) -> None:
        """New entries carry only the report's changes, which must not be applied to that of another version."""
        if self._stored_seq >= 0:
            recorded = self._archive.state(self.run, self._stored_seq)
            if self.run_state.world.replace_report(recorded):
                self.frames.require_keyframes()

    def _run(self, until_us: int) -> None:
        world, run_state, feed = self.run_state.world, self.run_state, self._feed
        if feed is not None:
            feed.advance(min(until_us, world.now_us + (REAL_TIME_SLICE_US if feed.real_time else SLICE_US)))
            self._store_feed_commands()
            return
        self._slices.measure(
            lambda max_entries: run_state.append(world.advance(until_us, max_entries)), run_state
        )

    def _pause_on_violation(self) -> None:
        """Pause the run on an invariant violation, so that viewers can inspect it."""
        if self._monitor.pop_pause_request() and self._rebuild is None:
            self.set_pace(playing=False)

    def _lease(self, at_us: int) -> None:
        """Durably record, in advance, that viewers may see events up to some time past `at_us`."""
        if at_us >= self._leased_us:
            leased_us = at_us + 1 + self.pace.ahead_us(self._intervals.write_s)
            self._journal.lease(leased_us)
            self._leased_us = leased_us

    def _handle_entries(self, entries: Sequence[Entry], wires: list[bytes]) -> None:
        self.frames.extend(wires)
        record = self._journal.add
        for entry, wire in zip(entries, wires, strict=True):
            record(entry, wire)
        self._monitor.check_entries(entries, self._rebuild is not None, self.lane)
        for entry in entries if self._step else ():
            self._step.check_entry(entry)

    def _publish_if_due(self, now_s: float) -> None:
        """Send a frame to the sink, at most once per interval and only if something changed."""
        if self._rebuild is not None:
            self.frames.drop()
            if self.frames.due(now_s, PROGRESS_INTERVAL_S):
                self._send_condition()
        elif self.frames.due(now_s, self._intervals.frame_s):
            self._send_condition()
            self.publish()

    def publish(self) -> None:
        """Send viewers all new entries, then the verdicts about them."""
        self.frames.send()
        self._monitor.send_verdicts()

    def _pause_if_unwatched(self, now_s: float) -> None:
        """Pause the run if it has had no viewers for too long."""
        if self.watched or self._feed is not None:
            self.used_s = now_s
        elif self.pace.playing and self._rebuild is None and now_s - self.used_s > self._slices.unwatched_s:
            self.set_pace(playing=False)
            self.paused_unwatched = True

    def _fail(self, error: Exception) -> None:
        """Stop this run without affecting others, and keep its log. Call this from the `except` block."""
        self.error = (
            str(error)
            if isinstance(error, DivergenceError | SimulationFailedError)
            else traceback.format_exc()
        )
        self.diverged = self.upgrading or self._is_divergence(error)
        self.pace.playing = False
        self._rebuild = None
        try:
            self._detach_feed()
            if self.diverged:
                self._journal.end("stored")
            else:
                self._journal.flush(self.run_state.digest, None, self._clock(), force=True)
                self._journal.end("failed", self.error)
        except Exception:
            self.error += "\nIts recording could not be completed:\n" + traceback.format_exc()
        if not self.diverged:
            self._sink.stopped(self.run, self.error)

    def _is_divergence(self, error: Exception) -> bool:
        """Check whether an error arose in a part of the run that an earlier execution completed."""
        if self._rebuild is None or self.replaying or self._stored_seq < 0:
            return False
        return isinstance(error, DivergenceError) or self.run_state.tail.head_seq <= self._stored_seq

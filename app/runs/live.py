"""One live run: paced, asked, recorded, shown. All of it happens in the loop's greenlet."""

from __future__ import annotations

import traceback
from collections.abc import Callable
from typing import Any

from app.checking.invariants import Checker
from app.orchestration.api.secrets import Sealed, SecretValues
from app.runs.about import about
from app.runs.answers import Answers, Owed, Taken
from app.runs.body import Body, WorldFailed
from app.runs.frames import Frames
from app.runs.judging import Judging
from app.runs.outage import Outage
from app.runs.pace import SPEED_MAX, SPEED_MIN, Pace
from app.runs.ports import Archive, Engine, Journal, Sink, StoredRun
from app.runs.rebuild import Diverged, Rebuild
from app.runs.replay import Replay
from app.runs.restore import restore
from app.runs.slices import Slices
from app.runs.snapshot import Snapshots
from app.runs.step import Step
from app.runs.until import Until
from app.runs.upgrade import UpgradeJournal, open_journal
from app.vocabulary.base import Command, Entry, Refused

FRAME_S = 0.05
PROGRESS_S = 0.25


class LiveRun:
    """A run that can go on. Made new (`stored` never ran) or rebuilt from its commands.

    clock: monotonic seconds.
    """

    def __init__(
        self,
        stored: StoredRun,
        engine: Engine,
        archive: Archive,
        sink: Sink,
        clock: Callable[[], float],
        slices: Slices,
    ) -> None:
        self.run = stored.run
        self.stored = stored
        self.error = ""
        self.paused_unwatched = False
        self.pace = Pace(stored.playing, stored.speed)
        self._archive, self._sink, self._clock, self._slices = archive, sink, clock, slices
        self._journal: Journal = open_journal(stored, archive, engine.core_version)
        self._leased_us = stored.reached_us
        commands = archive.commands(stored.run)
        self._answers = Answers(commands)
        self.secrets = SecretValues(Sealed(one.command, one.secrets) for one in commands)
        self._owed: Owed | None = None
        self._outage = Outage(stored.run)
        self._told: dict[str, Any] = {}
        self._step = Step()
        self._watched_s = clock()
        self._rebuild: Rebuild | None = None
        self._judging = Judging(stored.run, self._journal, sink, slices.pause_on_violation, self._step.judge)
        self.body = Body(engine, stored.scenario_text, stored.seed, self._heard)
        self.frames = Frames(self.run, self.body, self.pace, sink)
        self._snapshots = Snapshots(self.body, self._judging)
        self._rebuild = restore(stored, commands, self.body, self._snapshots, engine, archive)
        self.pace.rebase(self.body.world.now_us, self._clock())

    # -- what others ask, in the loop ---------------------------------------------------------------

    @property
    def ready(self) -> bool:
        """Stands where it was, and can be looked at: all that has happened in it may be known."""
        return self._rebuild is None and not self.error and self._owed is None

    @property
    def rebuilding(self) -> bool:
        """Whether it is still on its way to where it stood."""
        return self._rebuild is not None

    @property
    def replaying(self) -> bool:
        """Whether its commands are being executed for the first time."""
        return isinstance(self._rebuild, Replay)

    @property
    def upgrading(self) -> bool:
        """Whether it belongs to another simulation version and has not yet proved to replay identically."""
        return isinstance(self._journal, UpgradeJournal)

    @property
    def waiting(self) -> str:
        """Why the run stands still until the database takes what it has to record; "" if it does not."""
        return self._outage.problem

    def condition(self) -> dict[str, Any]:
        """What keeps the run from going on: `rebuilding {at_us, reached_us}` or None, and `waiting`."""
        rebuild, now_us = self._rebuild, self.body.world.now_us
        way = {"at_us": now_us, "reached_us": rebuild.reached_us} if rebuild else None
        return {"rebuilding": way, "waiting": self.waiting}

    @property
    def checker(self) -> Checker:
        """What judges this run, as it stands."""
        return self._judging.checker

    def meta(self) -> dict[str, Any]:
        """What a list or a page wants to know about this run."""
        return {
            **about(self.stored),
            "head_seq": self.body.tail.head_seq,
            "now_us": self.body.world.now_us,
            "reached_us": self._leased_us,
            **self.pace.meta(),
            "state": "failed" if self.error else "live",
            "digest": self.body.digest,
            **self.condition(),
            "error": self.error,
            "violations": self._judging.violations,
            "viewers": self._sink.watched(self.run),
        }

    def touch(self) -> None:
        """Somebody asked for this run: it stays awake, or wakes if it had fallen asleep for want of viewers."""
        self._watched_s = self._clock()
        if self.paused_unwatched:
            self.paused_unwatched = False
            self.set_pace(playing=True)

    def take(self, id: str, command: Command) -> Taken | Refused | Owed:
        """Take a command at the world's now. The same id gets the same answer.

        Durable when this returns `Taken`. A refusal changes nothing and is remembered only for a while.
        """
        known = self._answers.get(id)
        if known is not None:
            return known
        if self._owed is not None and self._owed.id == id:
            return self._owed
        if self.waiting:
            return Refused("run-waits", {"problem": self.waiting.rstrip(".")})
        if not self.ready:
            return Refused("run-not-ready", {"run": self.run})
        try:
            return self._take_now(id, command)
        except OSError as error:
            self._wait(error)
            return self._owed or Refused("run-waits", {"problem": self.waiting.rstrip(".")})
        except Exception as error:
            self._fail(error)
            return self._answers.get(id) or Refused("run-failed", {"run": self.run})

    def _take_now(self, id: str, command: Command) -> Taken | Refused:
        safe, sealed = self.secrets.seal_command(command, literal=True)
        entries = safe if isinstance(safe, Refused) else self.body.world.take(safe)
        if isinstance(entries, Refused):
            self._answers.refuse(id, entries)
            return entries
        taken = Taken(entries[0].seq, entries[0].at_us)
        self.secrets.remember(sealed)

        def settle() -> Taken:
            self._journal.command(self._answers.commands + 1, id, taken.at_us, taken.seq, *sealed)
            self._answers.take(id, taken)
            self._owed = None
            self.body.absorb(entries)
            self._check_world()
            self.frames.hurry()
            return taken

        self._owed = Owed(id, settle)
        return settle()

    def _check_world(self) -> None:
        if self.body.world.failure is not None:
            self.show()
            raise WorldFailed(self.body.world.failure)

    def set_pace(
        self, playing: bool | None = None, speed: float | None = None, step: str | Until | None = None
    ) -> None:
        """Play, pause, change speed, or go on by one step, or until something happens (which pauses)."""
        if self.error:
            return
        pace, now_us = self.pace, self.body.world.now_us
        pace.changes += 1
        if speed is not None:
            assert SPEED_MIN <= speed <= SPEED_MAX, f"speed {speed} is checked at the edge"
            pace.speed = speed
        if playing is not None:
            pace.playing = playing
            self._step.end()
            self.paused_unwatched = False
        if step is not None:
            pace.playing = self._step.begin(step, now_us)
        pace.rebase(now_us, self._clock())
        self.frames.hurry()
        if self._rebuild is None:
            # Nothing beyond now was shown: a paused run that is brought back stands exactly here.
            self._leased_us = now_us
            self._record(lambda: self._journal.pace(pace.playing, pace.speed, now_us))

    def flush(self) -> None:
        """Write everything that happened to the database."""
        if not self.error:
            self._record(self._flush)

    def _flush(self) -> None:
        self._journal.flush(self.body.digest, self.body.world.view, self._clock(), force=True)

    def _record(self, write: Callable[[], None]) -> None:
        """Write, or wait until it can be written: where the run stands is recorded again then."""
        if self.waiting:
            return
        try:
            write()
        except OSError as error:
            self._wait(error)
        except Exception as error:
            self._fail(error)

    def _wait(self, error: OSError) -> None:
        """The database did not take it: the run stands still, is shown no further, and tries again by itself."""
        self._outage.failed(error, self._clock())
        self._tell_condition()

    def _settle(self) -> None:
        """Record all there is, and how the run goes on: a full disk may have room for a little of it. Raises: OSError."""
        if self._owed is not None:
            self._owed.settle()
        self._journal.pace(self.pace.playing, self.pace.speed, self._leased_us)
        self._flush()
        if self._snapshots.due():
            self._freeze()
        self._outage.over()
        self.pace.rebase(self.body.world.now_us, self._clock())

    def _tell_condition(self) -> None:
        condition = self.condition()
        if condition != self._told:
            self._told = condition
            self._sink.condition(self.run, condition)

    def close(self, for_good: bool = True) -> None:
        """Record everything, and where the run stands. Raises: OSError.

        for_good: it is `stored` from now on; else only the server ends, and the next one goes on with the run.
        """
        if self.error:
            return
        try:
            self._complete(for_good)
        except OSError:
            raise
        except Exception as error:
            self._fail(error)

    def _complete(self, for_good: bool) -> None:
        if self._owed is not None:
            self._owed.settle()
        if self._rebuild is None:
            self._flush()
            self._leased_us = self.body.world.now_us
            self._journal.pace(self.pace.playing or self.paused_unwatched, self.pace.speed, self._leased_us)
        if self._snapshots.due(closing=True):
            self._freeze()
        self._journal.end("stored" if for_good else "halted")

    # -- the loop's turn ----------------------------------------------------------------------------

    def turn(self, now_s: float) -> bool:
        """Do a slice of what there is to do; True when there is more."""
        if self.error or not self._outage.due(now_s):
            return False
        try:
            if self.waiting:
                self._settle()
            busy = self._rebuild_slice() if self._rebuild else self._advance(now_s)
            self._check_world()
            self._stop_the_show()
            self._show_if_due(now_s)
            self._journal.flush(self.body.digest, self.body.world.view, now_s)
            if self._snapshots.due():
                self._freeze()
            self._doze(now_s)
        except OSError as error:
            self._wait(error)
            return False
        except Exception as error:
            self._fail(error)
            return False
        return busy

    def _freeze(self) -> None:
        """Keep the run as it stands, to be brought back from here."""
        if not self.upgrading:
            self._flush()
            self._snapshots.store(self._journal, self._answers.commands, self._rebuild)

    def _advance(self, now_s: float) -> bool:
        world = self.body.world
        target_us = self.pace.target_us(world.now_us, now_s)
        if self._step:
            return self._step_slice(target_us if self.pace.playing else None)
        if target_us <= world.now_us:
            return False
        self._lease(world.now_us)
        self._run(min(target_us, self._leased_us))
        self.pace.sample(world.now_us, now_s)
        return world.now_us < target_us

    def _step_slice(self, target_us: int | None) -> bool:
        """Advance until something of the asked kind was among the entries, and stand there."""
        more = self._step.advance(self.body.world, self._lease, self._run, target_us)
        if self._step.found:
            self._step.end()
            self.pace.playing, self._leased_us = False, self.body.world.now_us
            self._journal.pace(False, self.pace.speed, self._leased_us)
            self.frames.hurry()
        return more

    def _rebuild_slice(self) -> bool:
        rebuild = self._rebuild
        assert rebuild is not None
        if self._slices.measure(rebuild.slice, self.body):
            if isinstance(self._journal, UpgradeJournal):
                self._journal = self._journal.commit()
                self._judging.record_to(self._journal)
            self._flush()
            self._answers = rebuild.finish(self._journal) or self._answers
            self.stored = self._archive.get(self.run) or self.stored
            self._rebuild = None
            self._leased_us = max(self._leased_us, self.body.world.now_us)
            self.pace.rebase(self.body.world.now_us, self._clock())
            self.frames.hurry()
        return True

    def _run(self, until_us: int) -> None:
        world, body = self.body.world, self.body
        self._slices.measure(lambda most: body.absorb(world.advance(until_us, most)), body)

    def _stop_the_show(self) -> None:
        """A broken invariant is the one thing that pauses a run by itself: everybody should look."""
        if self._judging.stops() and self._rebuild is None:
            self.set_pace(playing=False)

    def _lease(self, at_us: int) -> None:
        """Let the database know, durably and ahead, that viewers may see what happens at `at_us`, and some time on."""
        if at_us >= self._leased_us:
            leased_us = at_us + 1 + self.pace.ahead_us()
            self._journal.lease(leased_us)
            self._leased_us = leased_us

    def _heard(self, entry: Entry, wire: bytes) -> None:
        self.frames.add(wire)
        self._journal.add(entry, wire)
        self._judging.hear(entry, self._rebuild is not None)
        self._step.hear(entry)

    def _show_if_due(self, now_s: float) -> None:
        """Hand a frame to the sink, twenty times a second if anything moved."""
        if self._rebuild is not None:
            self.frames.drop()
            if self.frames.due(now_s, PROGRESS_S):
                self._tell_condition()
        elif self.frames.due(now_s, FRAME_S):
            self._tell_condition()
            self.show()

    def show(self) -> None:
        """Show viewers all that has happened, and then what is wrong with it."""
        self.frames.show()
        self._judging.tell()

    def _doze(self, now_s: float) -> None:
        """Pause a run that nobody watches."""
        if self._sink.watched(self.run):
            self._watched_s = now_s
        elif (
            self.pace.playing and self._rebuild is None and now_s - self._watched_s > self._slices.unwatched_s
        ):
            self.set_pace(playing=False)
            self.paused_unwatched = True

    def _fail(self, error: Exception) -> None:
        """This run stops here, alone; its log is kept. Called where the error is caught."""
        self.error = str(error) if isinstance(error, Diverged | WorldFailed) else traceback.format_exc()
        self.pace.playing = False
        self._rebuild = None
        try:
            self._journal.flush(self.body.digest, None, self._clock(), force=True)
            self._journal.end("failed", self.error)
        except Exception:
            self.error += "\nIts record could not be completed:\n" + traceback.format_exc()
        if not self.upgrading:
            self._sink.stopped(self.run, self.error)

"""Make and edit talks. Each is a recording of its own: a read-only run that ends at its latest step."""

from __future__ import annotations

import logging
from collections.abc import Collection, Mapping
from contextvars import Context, copy_context
from functools import partial
from typing import Any, TypeVar

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from app.experiments.workers.tasks import Task
from app.formats.images import MissingImageError
from app.formats.talk import Talk, TalkPast
from app.history.archive import StoredRun, command_batches
from app.history.clock_anchors import ClockAnchors
from app.history.excerpts import add_keyframe, copy_commands, copy_entries, excerpt_bytes
from app.history.fingerprints import step_fingerprints, with_changes
from app.history.ownership import Creator, creator
from app.history.talks import TALKS_MAX, StoredTalk, Talks, talk_origin
from app.runs.capacity import is_recording
from app.runs.info import Origin, field_of, is_talk
from app.runs.registry import new_run_id
from app.runs.report import ReplayPlan
from app.scenarios.redaction.placeholders import keyed
from app.server.common.errors import RefusedError, RunNotReadyError
from app.server.common.offload import call_in_thread
from app.server.common.permissions import writes
from app.server.common.scripts import Script, as_replay, script_command_id, stored_outcomes
from app.server.common.talk_actions import parse_talk_with_actions, with_redacted_actions
from app.server.common.talk_past import CONTEXT_US, SlideCharts, continuation
from app.server.control import RunControl
from app.server.jobs.job import TALK_UPKEEP, ServerStoppingError, report_to_job
from app.server.jobs.service import Jobs
from app.server.runs.action_roles import early_roles
from app.server.runs.replays import Replays
from app.vocabulary.errors import SynodError

T = TypeVar("T")

SPACE_PERCENT, STUDENT_SPACE_PERCENT = 50, 1
"""The space for the server's talks, and for each student's, relative to `SYNOD_RETAIN_BYTES` and in addition to it."""
SNAPSHOT_ENTRIES, SNAPSHOTS_MAX = 10_000, 20
"""A step gets a snapshot unless there is one within this many entries. A long talk spaces them further apart."""


def _included_images(plain: Any) -> Collection[str]:
    """Return the IDs of the pictures in a talk that is yet to be validated."""
    images = plain.get("images") if isinstance(plain, dict) else None
    return images if isinstance(images, dict) else ()


class TalkService:
    """Its methods raise RefusedError."""

    def __init__(self, runs: RunControl, jobs: Jobs, replays: Replays) -> None:
        self._runs, self._jobs, self._replays = runs, jobs, replays
        self._archive, self._reader, self.store = runs.archive, runs.reader, Talks(runs.database)
        self._turns: dict[str, object] = {}
        self._prepared: dict[str, list[int]] = {}
        replays.finish_talk = self._finish_import

    @writes
    def create(self, source: str, plain: Any) -> StoredTalk:
        """Make a new talk from a run."""
        stored = self._runs.flush_run(source)
        talk = self._parse(with_redacted_actions(plain, keyed(self._runs.placeholder_key())), source)
        if is_talk(stored.origin) and talk.first_us >= (start_us := self.start_us(source)):
            talk = replace(talk, past=TalkPast(start_us))
        return self._jobs.complete(self._record(stored, talk, 1, is_alias=False))

    @writes
    def save(self, run: str, plain: Any, revision: int, source: str = "") -> StoredTalk:
        """Replace or, with None, delete the talk that a run's ID leads to. source: where later events come from."""
        plain = with_redacted_actions(plain, keyed(self._runs.placeholder_key()))
        return self._jobs.complete(
            self._in_turn(self.store.holder(run) or run, self._save(run, plain, revision, source))
        )

    def _save(self, run: str, plain: Any, revision: int, source: str) -> Task[StoredTalk]:
        current = self.store.get(run, _included_images(plain))
        holder = self._runs.stored(current.run or run)
        if is_recording(holder.origin):
            raise RefusedError("talk-on-recording", 409)
        other = self._archive.get(source or field_of(holder.origin, "source"))
        source = other.run if other and other.owner == holder.owner else ""
        sizes, is_stale = self.store.image_sizes(holder.run), revision != current.revision
        talk = (
            None if plain is None else self._parse(plain, holder.run, source, sizes=sizes, is_stale=is_stale)
        )
        if talk == current.shared(include_notes=True):
            return current
        if is_stale:
            raise RefusedError("talk-changed", 409)
        creator.set(Creator(holder.owner))
        added_bytes = talk.image_bytes(sizes) - sum(sizes.values()) if talk else 0
        if talk and not current.talk and is_talk(holder.origin):
            self._require_room(holder.bytes + added_bytes, 1)
        elif current.talk and added_bytes > 0:
            self._require_room(added_bytes)
        if talk and not (is_talk(holder.origin) and (yield from self._extend(holder, talk, source))):
            if is_talk((stored := self._runs.flush_run(run)).origin):
                raise RefusedError("talk-outside-recording", 409)
            earlier = self.store.get(run).talk
            images = ((earlier and earlier.images) or {}) | (talk.images or {})
            talk = self._parse(plain | {"images": images}, run)
            return (yield from self._record(stored, talk, revision + 1, replaces=current.run))
        talk = talk and self._with_past(talk, holder.run, holder.run, source)
        if self.store.put(holder.run, talk, revision) is None:
            raise RefusedError("talk-changed", 409)
        return StoredTalk(revision + 1, talk, holder.run)

    def _parse(
        self, plain: Any, *runs: str, sizes: Mapping[str, int] | None = None, is_stale: bool = False
    ) -> Talk:
        """Validate a talk about these runs. sizes: those of its stored pictures, which it need not include.

        is_stale: it was edited from an earlier revision, whose pictures may have been removed since.
        """
        until_us = max(
            (self._runs.meta(one.run)["now_us"] for one in self._archive.get_many(runs)), default=0
        )
        try:
            return parse_talk_with_actions(plain, until_us, sizes)
        except ValueError as error:
            if is_stale and isinstance(error, MissingImageError):
                raise RefusedError("talk-changed", 409) from None
            raise RefusedError("talk-invalid", 422, problem=str(error)) from None

    def _in_turn(self, key: str, task: Task[T]) -> Task[T]:
        """Run a task once no other has this key. A lock would block a browser's only thread."""
        while self._turns.setdefault(key, task) is not task:
            yield ()
        try:
            return (yield from task)
        finally:
            del self._turns[key]

    def _require_room(self, size: int, count: int = 0) -> None:
        owner, student = creator.get().owner, creator.get().student
        most = self._runs.settings.retain_bytes * (STUDENT_SPACE_PERCENT if student else SPACE_PERCENT) // 100
        talks, used = self.store.usage(owner)
        if talks + count > TALKS_MAX:
            raise RefusedError("talks-max", 409, most=TALKS_MAX)
        if used + size > most:
            raise RefusedError(
                "talks-full", 409, needed=f"{(used + size) / 1e6:,.2f}", most=f"{most / 1e6:,.2f}"
            )
        if student:
            self._runs.registry.require_sandbox_quota(student, count)

    # -- recordings ---------------------------------------------------------------------------------

    def start_us(self, run: str) -> int:
        """Return the earliest moment that a run can show."""
        return self._reader.starting_keyframe(run, -1).at_us

    def _first_seq(self, run: str, talk: Talk) -> int:
        """Return where a recording begins. That of a copy begins where the original's does."""
        start_us = talk.first_us - CONTEXT_US
        if talk.past:
            start_us = talk.past.start_us or -1  # A keyframe at time 0 follows the first entries.
            add_keyframe(self._reader, run, start_us)  # A replay has its keyframes at other moments.
        return max(0, self._reader.starting_keyframe(run, at_us=start_us).seq)

    def _with_past(self, talk: Talk, recording: str, run: str, source: str = "") -> Talk:
        """Add the charts that a recording cannot draw. They are read from `run`, or from its continuation."""
        charts = SlideCharts(self._archive, self._reader, self._runs.stored(run), source)
        return replace(talk, past=charts.past_of(talk, self.start_us(recording)))

    def _record(
        self,
        source: StoredRun,
        talk: Talk,
        revision: int,
        is_alias: bool = True,
        replaces: str = "",
        limited: bool = True,
    ) -> Task[StoredTalk]:
        """Create a recording. It gets the talk in the last transaction, in which the run `replaces` loses it."""
        run, origin = new_run_id(), talk_origin(source.run, is_alias)
        first_seq, last_seq = (
            self._first_seq(source.run, talk),
            self._reader.seq_at(source.run, talk.end_us - 1),
        )
        if limited:
            size = excerpt_bytes(self._runs.database, source.run, first_seq, last_seq)
            self._require_room(size + talk.image_bytes(), 0 if replaces else 1)
            self._replays.expire_detours()
        try:
            if talk.first_us < self.start_us(source.run):
                talk = yield from self._rebuild(source, run, origin, talk)
            else:
                inputs = source.scenario, source.scenario_text, source.seed, source.core_version
                self._archive.create(run, *inputs, origin, hidden=True)
                self.store.set_start(run, first_seq, early_roles(self._runs, source.run, first_seq))
                yield from self._copy(source, run, first_seq, -1, talk)
                self._copy_snapshot(source.run, run, talk)
            if limited and not replaces:
                size = excerpt_bytes(self._runs.database, run, self._first_seq(run, talk), 1 << 62)
                self._require_room(size + talk.image_bytes())
            talk = self._with_past(talk, run, source.run)
            self.store.publish(run, talk, revision, replaces)
        except Exception:
            self._runs.call_in_loop(lambda: self._runs.registry.discard(run), run=run)
            self._archive.delete(run)  # It may still be hidden.
            raise
        return StoredTalk(revision, talk, run)

    def _copy(self, source: StoredRun, run: str, first_seq: int, head_seq: int, talk: Talk) -> Task[None]:
        database, budget = self._runs.database, self._reader.throttle.begin()
        last_seq = self._reader.seq_at(source.run, talk.end_us - 1)
        commands = [
            one for one in self._archive.commands(source.run, budget.checkpoint) if one.seq <= last_seq
        ]
        batches = call_in_thread(partial(copy_context().run, command_batches, run, commands))
        copy_commands(database, run, batches, head_seq, budget)
        try:
            for _ in copy_entries(database, source.run, run, first_seq, last_seq):
                if not budget.checkpoint():
                    yield ()
                    budget = self._reader.throttle.begin()
        except LookupError:
            raise RunNotReadyError(source.run) from None
        anchors = ClockAnchors(database)
        if head_seq < 0 and (clock := [one for one in anchors.of(source.run) if one[0] < talk.end_us]):
            anchors.add(run, clock)
        self.store.set_end(run, talk.end_us)

    def _rebuild(self, source: StoredRun, run: str, origin: str, talk: Talk) -> Task[Talk]:
        """Execute the commands again, because retention has removed the events. Return the checked talk."""
        commands = [one for one in self._archive.commands(source.run) if one.at_us < talk.end_us]
        last_seq = self._reader.seq_at(source.run, talk.end_us - 1)
        digests = {seq: one for seq, one in self._archive.digests(source.run).items() if seq <= last_seq}
        inputs = source.scenario, source.scenario_text, source.seed, commands, talk.end_us
        plan = ReplayPlan(digests, stored_outcomes(self._reader, source, commands))
        script = as_replay(Script(*inputs, Origin.parse(origin)), plan, self._runs.engine.decode_command)
        yield from self._replays.follow(run, report_to_job, script)
        self._close(run, talk)
        is_identical = self._replays.report(run).identical
        if is_identical is None:
            is_identical = self._runs.registry.may_resume(self._archive.get(source.run) or source)
        before, after = (step_fingerprints(self._reader, one, talk) for one in (source.run, run))
        return with_changes(talk, before, after, is_identical)

    def _close(self, run: str, talk: Talk) -> None:
        """End the replay of a recording, and drop its events from long before the earliest step."""
        registry = self._runs.registry
        self._runs.call_in_loop(lambda: registry.close(run) if run in registry.live else None, run=run)
        self.store.set_end(run, talk.end_us)
        first_seq = self._first_seq(run, talk)
        self.store.set_start(run, first_seq, early_roles(self._runs, run, first_seq))
        self._archive.cleanup.add(run)
        self._archive.cleanup.start()

    def continuation(self, recording: StoredRun, run: str = "") -> StoredRun | None:
        """Return a run, by default the talk's source, if its log continues from the end of the recording."""
        return continuation(self._archive, self._reader, recording, run)

    def _extend(self, recording: StoredRun, talk: Talk, source: str) -> Task[bool]:
        """Add events to a recording if its talk has become longer. Return whether it has every step."""
        if talk.first_us < self.start_us(recording.run):
            return False
        is_reached, next_us = talk.last_us <= recording.reached_us, self._next_us(recording, source)
        if is_reached and all(step.at_us != next_us or step.seq is not UNSET for step in talk.steps):
            return True
        if (other := self.continuation(recording, source)) is None:
            return is_reached
        head_seq, last_seq = recording.head_seq, self._reader.seq_at(source, talk.end_us - 1)
        self._require_room(excerpt_bytes(self._runs.database, source, head_seq + 1, last_seq))
        if next_us is not None and next_us < recording.reached_us:
            self._archive.drop_snapshots(recording.run)  # One from that instant lacks the new commands.
            self._prepared[recording.run] = []
        yield from self._copy(other, recording.run, head_seq + 1, head_seq, talk)
        return True

    def _next_us(self, recording: StoredRun, source: str) -> int | None:
        """Return the time of the source's first entry that a recording lacks, if there is one."""
        if not source or self._runs.flush_run(source).head_seq <= recording.head_seq:
            return None
        wire = next(self._reader.wire_entries(source, recording.head_seq + 1), None)
        return None if wire is None else int(msgspec.msgpack.decode(wire)[1])

    def with_entries(self, talk: Talk, recording: StoredRun, source: str) -> Talk:
        """Name the entry of each step at whose time the paused source has since taken more commands."""
        next_us = self._next_us(recording, source)
        steps = [
            replace(step, seq=recording.head_seq) if (step.at_us, step.seq) == (next_us, UNSET) else step
            for step in talk.steps
        ]
        return replace(talk, steps=steps)

    # -- talks that are still stored with a run -----------------------------------------------------

    def _finish_import(self, run: str, script: Script) -> Task[None]:
        assert script.talk is not None
        if script.recording is not None:
            yield from self._publish_recorded(run, script, script.talk)
            return
        after = step_fingerprints(self._reader, run, script.talk)
        is_identical, seqs = bool(self._replays.report(run).identical), self._seqs_in_pauses(run, script)
        talk = with_changes(script.talk, script.fingerprints, after, is_identical, seqs)
        self.store.put(run, talk, revision=1)  # Unless a user has edited it during the replay.
        yield from self._in_turn(run, self._detach(run))
        stored = self.store.get(run)
        try:
            self._require_room(0)
        except RefusedError:
            for one in {run, stored.run or run}:
                yield from self._replays.discard(one)
            raise
        self.prepare(stored)

    def _seqs_in_pauses(self, run: str, script: Script) -> dict[int, int]:
        """Return, by the index of a step within a pause, the entry before its next command in the replay."""
        seqs = {one.id: one.seq for one in self._archive.commands(run)} if script.next_commands else {}
        ids = {index: script_command_id(number) for index, number in script.next_commands.items()}
        return {index: seqs[one] - 1 for index, one in ids.items() if seqs.get(one, -1) >= 0}

    def _publish_recorded(self, run: str, script: Script, talk: Talk) -> Task[None]:
        """Add the talk to the recording from its file. The steps need no check, because nothing was replayed."""
        if script.origin.code == "talk":
            self._require_room(excerpt_bytes(self._runs.database, run, 0, 1 << 62) + talk.image_bytes(), 1)
            self.store.publish(run, talk, 1, replaces="")
        else:
            yield from self._record(self._runs.stored(run), talk, 1)

    def _detach(self, run: str) -> Task[None]:
        """Turn the talk that is stored with a run into a finished recording."""
        if self._archive.replay_plan(run):
            yield from self._replays.follow(run, report_to_job)
        (revision, talk, holder), stored = self.store.get(run), self._runs.stored(run)
        creator.set(Creator(stored.owner))
        if talk and is_talk(stored.origin):
            self._close(run, talk)
        elif talk and holder == run:
            yield from self._record(stored, talk, revision, replaces=run, limited=False)

    def finish_recordings(self) -> None:
        """Give a recording to each talk that lacks one, as after an interrupted import, in the background."""

        def detach_all() -> Task[None]:
            for run in pending:
                yield ()
                try:
                    yield from self._in_turn(run, self._detach(run))
                except ServerStoppingError:
                    raise
                except SynodError as error:
                    logging.getLogger(__name__).warning(
                        "The talk of run %s stays with that run. %s", run, error
                    )

        if pending := self.store.unfinished():
            self._start(detach_all())

    def _start(self, task: Task[None]) -> None:
        Context().run(self._jobs.start, TALK_UPKEEP, new_run_id(), self, task)

    # -- snapshots ----------------------------------------------------------------------------------

    def prepare(self, stored: StoredTalk) -> None:
        """Take the snapshots that detours start from, in the background. An upgrade invalidates the earlier ones."""
        times = sorted({step.at_us for step in stored.talk.steps}) if stored.talk else []
        if times and self._prepared.get(stored.run) != times:
            self._prepared[stored.run] = times
            self._start(self._in_turn("", self._take_snapshots(stored.run, times)))

    def _snapshot_seq(self, run: str, at_us: int) -> int:
        """Return where a step's snapshot belongs. A branch uses only those within the whole chunks that it shares."""
        step_seq = self._reader.seq_at(run, at_us)
        return max(sorted(seq for seq in self._archive.digests(run) if seq < step_seq)[:-1], default=-1)

    def _copy_snapshot(self, source: str, run: str, talk: Talk) -> None:
        last_seq = self._snapshot_seq(source, talk.first_us)
        seq = max((seq for seq in self._archive.snapshot_seqs(source) if seq <= last_seq), default=-1)
        if snapshot := self._archive.snapshot(source, seq):
            self._archive.add_snapshot(run, seq, snapshot, call_in_thread)

    def _take_snapshots(self, run: str, times: list[int]) -> Task[None]:
        archive, stored, version = self._archive, self._runs.stored(run), self._runs.engine.core_version
        if (
            not is_talk(stored.origin)
            or stored.head_seq < SNAPSHOT_ENTRIES
            or run in self._runs.registry.live
        ):
            return
        creator.set(Creator(stored.owner))
        if archive.snapshot(run) is None:
            archive.drop_snapshots(run)
        gap = max(SNAPSHOT_ENTRIES, (stored.head_seq - stored.first_seq) // SNAPSHOTS_MAX)
        for at_us in times:
            yield ()
            if self._prepared[run] is not times:
                return
            seq = self._snapshot_seq(run, at_us)
            usable_seq = min((one for one in archive.digests(run) if one > seq), default=0)
            if seq >= gap and not any(seq - gap < one < usable_seq for one in archive.snapshot_seqs(run)):
                if (taken := (yield from self._replays.snapshot_at(run, seq))) is None:
                    return
                archive.add_snapshot(run, *taken, call_in_thread)
        if stored.core_version != version and (yield from self._replays.snapshot_at(run, stored.head_seq)):
            archive.set_version(run, version, stored.upgraded_from or stored.core_version)

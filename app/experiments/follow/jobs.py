"""The worker's jobs: the steps of a subject, the fields of a message, and the other ending of a write.

A job works for one time slice. It returns its result, `{"problem": code}`, or the state "replaying", in which case the
same call continues it. That response may have a `need` (see `Work`), which the next call passes as `[need, value]`.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Hashable
from typing import Any

import msgspec
from msgspec import Struct

from app.experiments.follow.alternative import find_alternative
from app.experiments.follow.entry import EntryStory
from app.experiments.follow.messages import fields_of
from app.experiments.follow.reading import read
from app.experiments.follow.recording import RecordedRun, Recording, Work
from app.experiments.follow.story import Source, Step, message_in
from app.experiments.follow.subjects import Subject, locate
from app.world.replay import DivergenceError

BUDGET_S = 0.1
"""The CPU time after which a job returns, so that other requests get their turn."""
SUSPENDED_MAX = 128

Plain = dict[str, Any]


class Followed(Struct):
    """The steps of a subject. Those beyond the run's last entry will happen unless another command is given.

    state: "replaying" (request it again), "finished", "open" (more may happen after `until_us`) or "cut" (too long).
    replayed: the number of entries up to the furthest point that the replay has reached.
    algorithm: "paxos", "raft" or "kubernetes".
    messages: the IDs of the messages that concern the subject.
    """

    state: str
    replayed: int
    algorithm: str = ""
    subject: dict[str, Any] = {}
    steps: list[Step] = []
    messages: list[int] = []
    sources: list[Source] = []
    until_us: int = 0


def follow_job(run: Plain, subject: Plain, supplied: list[Any] | None = None) -> Plain:
    """Work on the `Followed` of a `Subject` in a `RecordedRun`."""
    return _resume(RecordedRun(**run), supplied, _follow, Subject(**subject))


def message_job(run: Plain, message: int, at_us: int | None, supplied: list[Any] | None = None) -> Plain:
    """Work on the fields of a message that is in flight at a time (None: now)."""
    return _resume(RecordedRun(**run), supplied, _message_fields, message, at_us)


def alternative_job(run: Plain, seq: int, supplied: list[Any] | None = None) -> Plain:
    """Work on the `Alternative` of the write whose command is the entry `seq`."""
    return _resume(RecordedRun(**run), supplied, _alternative, seq)


def _follow(recording: Recording, subject: Subject) -> Work[Plain]:
    if subject == Subject():
        replay = yield from recording.seek(recording.run.logged_us)
        return _plain(Followed("finished", replay.entries))
    start = yield from locate(recording, subject)
    if start is None:
        return {"problem": "subject-unknown"}
    reading = yield from read(recording, start)
    story = reading.story
    used = dict.fromkeys(source for step in story.steps if step.rule for source in step.rule.sources)
    return _plain(
        Followed(
            reading.state,
            reading.entries,
            story.family if isinstance(story, EntryStory) else "kubernetes",
            story.subject,
            story.steps,
            [*story.messages, *story.also_related],
            [reading.sources[source] for source in used],
            reading.world.now_us,
        )
    )


def _message_fields(recording: Recording, message: int, at_us: int | None) -> Work[Plain]:
    head_us = recording.run.head_us
    replay = yield from recording.seek(1 + (head_us if at_us is None else min(at_us, head_us)))
    found = message_in(replay.world, message)
    if found is None:
        return {"problem": "message-not-in-flight"}
    return {"state": "finished", "replayed": replay.entries, "fields": list(fields_of(found).items())}


def _alternative(recording: Recording, seq: int) -> Work[Plain]:
    found = yield from find_alternative(recording, seq)
    until_us = found.until_us if found else 0
    return {"state": "finished", "alternative": msgspec.to_builtins(found), "until_us": until_us}


def _plain(followed: Followed) -> Plain:
    return dict(msgspec.to_builtins(followed))


class _Job:
    """Work on a run that keeps changing. `run` is its latest state, and `recording` the one that is being read."""

    def __init__(self, run: RecordedRun, work: Callable[[Recording], Work[Plain]]) -> None:
        self.run, self.recording = run, Recording(run)
        self.need: list[Any] | None = None
        self.reached = 0
        self.steps = self._until_current(work)

    def _until_current(self, work: Callable[[Recording], Work[Plain]]) -> Work[Plain]:
        """Catch up once with a run that has advanced meanwhile, and again whenever a command may change the steps."""
        result = yield from work(self.recording)
        is_outdated = self.run != self.recording.run
        while is_outdated:
            read_run, self.recording = self.run, Recording(self.run)
            result = yield from work(self.recording)
            added = [] if self.recording.runs_programs else self.run.commands[len(read_run.commands) :]
            is_outdated = bool(added) and added[0]["at_us"] < result.get("until_us", 0)
        return result


_suspended: dict[Hashable, _Job] = {}


def _resume(
    run: RecordedRun, supplied: list[Any] | None, work: Callable[..., Work[Plain]], *arguments: Hashable
) -> Plain:
    key = run.run, run.scenario, run.seed, arguments
    job = _suspended.pop(key, None) or _Job(run, lambda recording: work(recording, *arguments))
    job.run, end_s = run, time.process_time() + BUDGET_S
    need, value = supplied if supplied and job.need else (None, None)
    try:
        # Two viewers may poll for the same job, so what is supplied may no longer be what it needs.
        if need == job.need:
            job.need = job.steps.send(value)
        while job.need is None and time.process_time() < end_s:
            job.need = next(job.steps)
    except StopIteration as end:
        return dict(end.value)
    except DivergenceError:
        return {"problem": "run-other-code"}
    _suspended[key] = job
    job.reached = max(job.reached, job.recording.reached)
    if len(_suspended) > SUSPENDED_MAX:
        del _suspended[next(iter(_suspended))]
    return {**_plain(Followed("replaying", job.reached)), "need": job.need}

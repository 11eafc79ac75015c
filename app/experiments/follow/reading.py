"""Read a story from a replay, up to the end of the log and beyond it, and trace the rules of its steps."""

from __future__ import annotations

from app.consensus.initial import StateGiven
from app.experiments.follow.recording import Recording, Work
from app.experiments.follow.story import NODE_TAGS, Source, Story, host_of
from app.experiments.follow.subjects import Start
from app.experiments.follow.task import TaskStory
from app.experiments.follow.tracing import Tracer
from app.vocabulary.base import Entry
from app.vocabulary.ids import SECOND
from app.world.replay import Replay, ReplayCache

AHEAD_US, AHEAD_ENTRIES = 60 * SECOND, 20_000
"""How far the run is continued beyond its end."""
STEPS_MAX = 300
TRACED_ENTRIES = 50
"""The size of a batch while tracing, which is several times as slow."""
TRACED_US = SECOND // 8
"""The last evaluation of a rule is first looked for in this time before its step, and then in ever longer ones."""


class Reading(Replay):
    """A replay that feeds a story.

    sources: the code of the rules so far, by ID.
    ahead: a copy that has gone beyond the end of the log. A new command makes it useless.
    """

    def __init__(self, replay: Replay, story: Story, sources: dict[str, Source]) -> None:
        super().__init__(replay.inputs, story.world, replay.commands, replay.entries)
        self.story, self.sources = story, sources
        self.ahead: Reading | None = None

    def add(self, entries: list[Entry]) -> None:
        self.story.add_instant(entries)

    @property
    def state(self) -> str:
        return "finished" if self.story.finished else "cut" if len(self.story.steps) >= STEPS_MAX else "open"


_readings: ReplayCache[Reading] = ReplayCache(64)


def read(recording: Recording, start: Start) -> Work[Reading]:
    """Return a story with its rules, continuing from the last request for it."""
    past = _readings.take(recording.inputs, recording.run.logged_us, start)
    past = yield from _read_log(recording, past or (yield from _begin(recording, start)))
    reading = (yield from _look_ahead(recording, past)) if past.state == "open" else past
    _readings.put(past, start)
    return reading


def _begin(recording: Recording, start: Start) -> Work[Reading]:
    replay, first = ((yield from recording.seek(start.at_us)), []) if start.at_us else recording.start()
    recording.save(replay)
    story = start.story(replay.world, **start.arguments)
    if given := [entry for entry in first if type(entry.event) is StateGiven]:
        story.add_instant(given)
    return Reading(replay, story, {})


def _read_log(recording: Recording, reading: Reading) -> Work[Reading]:
    until_us, skipped_at = recording.run.logged_us, -1
    while True:
        yield from _feed(recording, reading, until_us, reading.entries + recording.spacing)
        story = reading.story
        if reading.state != "open" or not reading.is_before(until_us):
            return reading
        if isinstance(story, TaskStory) and skipped_at != len(story.steps) and story.is_idle():
            reading, skipped_at = (yield from _skip_idle_time(recording, reading, story)), len(story.steps)


def _skip_idle_time(recording: Recording, reading: Reading, story: TaskStory) -> Work[Reading]:
    """Jump to the last snapshot or checkpoint before anything happens to a running task or its node."""
    now_us, state = reading.world.now_us, story.pod_state(reading.world)
    kept_us, events = yield ["key-events", story.node]
    if now_us < kept_us:
        return reading
    faults_us = [
        at_us for _, at_us, tag, _ in events if at_us >= now_us and tag in {*NODE_TAGS, "node-unreachable"}
    ]
    later = yield from recording.rewind(
        min([recording.run.logged_us, *faults_us]),
        lambda world: world.now_us <= now_us or story.pod_state(world) == state,
    )
    if later.world.now_us <= now_us:
        return reading
    story.skip_to(later.world, has_commands=later.commands > reading.commands)
    return Reading(later, story, reading.sources)


def _look_ahead(recording: Recording, past: Reading) -> Work[Reading]:
    head_us, ahead = recording.run.head_us, past.ahead
    end_us = head_us + (1 if recording.runs_programs else AHEAD_US)
    if ahead is None or ahead.entries < past.entries or not past.inputs.passes(ahead.position, end_us):
        ahead = past.ahead = Reading(past, past.story.copy(), dict(past.sources))
    ahead.inputs = past.inputs
    yield from _feed(recording, ahead, end_us, past.entries + AHEAD_ENTRIES, at_least_us=head_us + 1)
    del ahead.inputs
    return ahead


def _feed(
    recording: Recording, reading: Reading, until_us: int, entries: int, at_least_us: int = 0
) -> Work[None]:
    """Read one instant at a time, up to a time or a number of entries. Then add the rules of the new steps."""
    while reading.state == "open" and reading.is_before(
        until_us if reading.entries < entries else at_least_us
    ):
        recording.step(reading, until_us, 1)
        yield None
    steps, queries, span_us = reading.story.steps, reading.story.queries, TRACED_US
    while queries:
        narrowed = {
            at: query._replace(from_us=max(query.from_us, steps[at].at_us - span_us)) if query.last else query
            for at, query in queries.items()
        }
        tracer = yield from _trace(
            recording, [(one.from_us, steps[at].at_us) for at, one in narrowed.items()]
        )
        for at, query in narrowed.items():
            steps[at].rule = tracer.applied(query, steps[at].at_us, reading.sources)
            if steps[at].rule is not None or query == queries[at]:
                del queries[at]
        span_us *= 4


def _trace(recording: Recording, spans: list[tuple[int, int]]) -> Work[Tracer]:
    """Execute inclusive spans of time again, with tracing."""
    tracer = Tracer()
    replay: Replay | None = None
    for from_us, to_us in sorted(spans):
        replay = yield from recording.seek(from_us, replay)
        while replay.is_before(to_us + 1):
            with tracer.tracing(host_of(replay.world)):
                replay.step(to_us + 1, TRACED_ENTRIES)
            yield None
    return tracer

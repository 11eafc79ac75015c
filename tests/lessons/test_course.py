"""The shipped course says nothing that is not so, in every language."""

from __future__ import annotations

import msgspec
import pytest
from msgspec.structs import replace

from app.lessons import shipped_lessons
from app.lessons.play import Played, finished
from app.lessons.reader import Read
from app.words.language import LANGUAGES
from app.world.registry import decode_command
from app.world.world import World

COURSE = shipped_lessons()
each = pytest.mark.parametrize("read", COURSE, ids=lambda read: read.lesson.id)
IDS = [read.lesson.id for read in COURSE]


def spoken(played: Played) -> list[dict[str, str]]:
    questions = [step.question for step in played.steps if step.question is not None]
    answers = [answer for question in questions for answer in question.answers]
    return [*(step.say for step in played.steps), *(question.say for question in questions), *answers]


@each
def test_every_sentence_is_true(read: Read) -> None:
    """`finished` raises where a claim does not hold, or what was announced does not come."""
    played = finished(read)
    moments = [(step.at_us, step.seq) for step in played.steps]
    assert moments == sorted(moments)
    assert played.until_us > moments[-1][0]


@each
def test_it_goes_the_same_way_each_time(read: Read) -> None:
    assert finished(read) == finished(read)


@each
@pytest.mark.parametrize("seed", [101, 102])
def test_it_is_true_of_other_runs_too(read: Read, seed: int) -> None:
    """A lesson tells how such a cluster behaves, not what chance did once: its answers are right whatever the seed."""

    def right(played: Played) -> list[int]:
        return [step.question.right for step in played.steps if step.question is not None]

    other = replace(read, lesson=replace(read.lesson, seed=seed))
    assert right(finished(other)) == right(finished(read))


@each
def test_its_commands_make_the_run_that_it_speaks_of(read: Read) -> None:
    """Given again at their times, each is the same entry of the log."""
    played = finished(read)
    world = World(read.scenario, read.lesson.seed)
    world.start()
    for one in played.commands:
        world.advance(one["at_us"])
        assert world.take(decode_command(one["command"]))[0].seq == one["seq"]


@each
def test_it_asks_something_and_has_a_reader_s_length(read: Read) -> None:
    steps = read.lesson.steps
    assert 8 <= len(steps) <= 14
    assert any(step.ask for step in steps[-4:]), "a lesson ends with a question"
    assert all(step.claim for step in steps), "every sentence is held by a claim"


@each
def test_every_language_has_its_own_sentences(read: Read) -> None:
    for text in spoken(finished(read)):
        assert set(text) == set(LANGUAGES)
        assert len(set(text.values())) == len(LANGUAGES), f"not translated: {text['en']}"
        assert not any("{" in one for one in text.values()), f"a name that stands for nothing: {text}"


@each
def test_it_builds_on_lessons_before_it(read: Read) -> None:
    assert set(read.lesson.after) <= set(IDS[: IDS.index(read.lesson.id)])


def test_the_course_has_twelve_lessons() -> None:
    assert len(COURSE) == 12


def test_what_a_worker_process_makes_of_it_is_the_same() -> None:
    from app.lessons.play import performed
    from app.search.worker import outcome

    read, heard = COURSE[0], []
    found = outcome(performed(read.source.text, read.source.name), heard.append)
    assert msgspec.convert(found, Played) == finished(read)
    assert heard == list(range(1, len(read.lesson.steps) + 1))

"""Every common question leads to a step that exists, and the search knows where each term is defined."""

from __future__ import annotations

from typing import Any

import pytest

from app.i18n.language import LANGUAGES
from app.teaching.demos.library import known_demos
from app.teaching.learn_index import common_questions, learn_index
from app.teaching.lessons import builtin_lessons
from app.teaching.recordings.demos import record_demo

LESSONS = {file.lesson.id: file.lesson for file in builtin_lessons()}


def full_index() -> dict[str, Any]:
    return learn_index(LESSONS.values(), [file.demo for file in known_demos().values()])


def test_every_question_is_translated_and_has_its_lesson_and_step() -> None:
    listed = full_index()["questions"]
    assert [one["ask"] for one in listed] == [question.ask for question in common_questions()]
    for one, question in zip(listed, common_questions(), strict=True):
        assert tuple(question.ask) == LANGUAGES
        assert one["heading"]["en"] == question.step
        if question.step and question.lesson in LESSONS:
            assert LESSONS[question.lesson].steps[one["step"] - 1].title == one["heading"]


@pytest.mark.slow
def test_step_of_a_talk_is_counted_as_in_its_recording() -> None:
    slides = [one for one in full_index()["questions"] if one["lesson"] not in LESSONS and one["step"] > 1]
    assert slides
    for one in slides:
        talk = record_demo(known_demos()[one["lesson"].removeprefix("demo:")]).talk
        assert talk is not None
        assert talk.steps[one["step"] - 1].heading == one["heading"]


def test_partial_course_lists_only_the_questions_that_it_answers() -> None:
    index = learn_index([LESSONS["why-a-majority"]], [])
    assert [one["lesson"] for one in index["questions"]] == ["why-a-majority"]


def test_term_is_listed_with_the_step_that_defines_it() -> None:
    [found] = [one for one in full_index()["terms"] if "fsync" in one["terms"]["en"]]
    assert (found["lesson"], found["step"]) == ("log-with-holes", 1)
    assert "持久性" in found["terms"]["zh"]

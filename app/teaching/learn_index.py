"""What Learn's search knows besides titles: the common questions of `faq.yaml`, and the terms that lessons define."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import msgspec
from msgspec import Struct

from app.i18n.language import ENGLISH
from app.scenarios.document import read_document
from app.teaching.demos.demo import ID_PREFIX, Demo
from app.teaching.lessons.lesson import Lesson
from app.teaching.script.schema import Text, Translations, localize, translations

FAQ = Path(__file__).with_name("faq.yaml")
TERM = re.compile(r"\*\*(.+?)\*\*", re.DOTALL)


class Question(Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of `faq.yaml`, which describes the fields."""

    ask: Translations
    lesson: str
    step: str = ""
    keywords: str = ""


@cache
def common_questions() -> tuple[Question, ...]:
    """Return the questions in the order in which Learn lists them."""
    document, _ = read_document(FAQ.read_text("utf-8"), FAQ.name)
    return msgspec.convert(document, tuple[Question, ...])


def learn_index(lessons: Iterable[Lesson], demos: Iterable[Demo]) -> dict[str, Any]:
    """Return the body of `GET /learn-index`. A question is omitted if none of these scripts answers it."""
    course = {lesson.id: lesson for lesson in lessons}
    scripts: dict[str, Lesson | Demo] = {**course, **{ID_PREFIX + demo.id: demo for demo in demos}}
    return {
        "questions": [
            _describe(question, scripts[question.lesson])
            for question in common_questions()
            if question.lesson in scripts
        ],
        "terms": [terms for lesson in course.values() for terms in _terms_of(lesson)],
    }


def _describe(question: Question, script: Lesson | Demo) -> dict[str, Any]:
    headings = _headings(script)
    index = [localize(one, ENGLISH) for one in headings].index(question.step) if question.step else 0
    return {
        "ask": question.ask,
        "keywords": question.keywords,
        "lesson": question.lesson,
        "step": index + 1,
        "title": translations(script.title),
        "heading": translations(headings[index] if question.step else ""),
    }


def _headings(script: Lesson | Demo) -> list[Text]:
    """Return the heading of each step that a reader sees. A talk has an introduction, and a slide for each caption."""
    captioned = [step.title for step in script.steps if step.say]
    return [script.title, *captioned] if isinstance(script, Demo) else captioned


def _terms_of(lesson: Lesson) -> Iterator[dict[str, Any]]:
    for number, step in enumerate(lesson.steps, 1):
        terms = {language: TERM.findall(text) for language, text in translations(step.say).items()}
        if any(terms.values()):
            yield {"lesson": lesson.id, "step": number, "terms": terms}

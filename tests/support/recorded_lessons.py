"""The built-in lessons, each recorded once for all tests."""

from functools import cache

from app.teaching.lessons import builtin_lessons
from app.teaching.lessons.recorder import Recording, record_lesson


@cache
def recording_of(lesson: str) -> Recording:
    return record_lesson(next(file for file in builtin_lessons() if file.lesson.id == lesson))

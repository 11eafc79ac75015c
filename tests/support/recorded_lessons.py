"""The built-in lessons, as the build has recorded them, or else each recorded once for all tests."""

from functools import cache

from app.teaching.lessons import builtin_lessons
from app.teaching.lessons.recorder import Recording, record_lesson
from app.teaching.recordings.lessons import prerecorded


@cache
def recording_of(lesson: str) -> Recording:
    file = next(file for file in builtin_lessons() if file.lesson.id == lesson)
    built = prerecorded(file)
    return built.recording if built else record_lesson(file)

"""`synod lesson`: list lessons, or play them without a server to check their claims or print their text."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING

import click

from app.cli.base import CliError, command, load_settings
from app.cli.output import counted, echo, print_lines, warn
from app.i18n import translate

if TYPE_CHECKING:
    from app.teaching.demos.demo import DemoFile
    from app.teaching.lessons.lesson import LessonFile
    from app.teaching.lessons.recorder import Recording


@command("lesson", local=True)
@click.argument("what", type=click.Choice(["check", "list", "show"]))
@click.argument("files", nargs=-1, metavar="[FILE]...")
def lesson(what: str, files: tuple[str, ...]) -> None:
    """List, check or print lessons."""
    from app.i18n.language import current_locale
    from app.teaching.script.schema import localize

    if what == "list" and files:
        raise click.UsageError(translate("cli-list-takes-no-file"))
    demos, demo_errors, others = ([], [], files) if what == "list" else _load_demos(files)
    lessons, read_errors = _load(others) if others or not files else ([], [])
    read_errors += demo_errors
    failures = []
    for loaded in lessons:
        if what == "list":
            print_lines(f"{loaded.lesson.id:22}{localize(loaded.lesson.title, current_locale())}")
        elif failure := _play(loaded, show=what == "show"):
            failures.append(failure)
    failures += filter(None, (_play_demo(demo, show=what == "show") for demo in demos))
    for message in (*read_errors, *failures):
        warn(message)
    sys.exit(2 if read_errors else 1 if failures else 0)


def _load_demos(files: tuple[str, ...]) -> tuple[list[DemoFile], list[str], tuple[str, ...]]:
    """Return the demos among these file names and IDs, the errors of invalid ones, and the remaining names."""
    from app.teaching.demos.demo import ID_PREFIX
    from app.teaching.demos.library import all_demos, is_demo_file, known_demos, read_demo
    from app.teaching.script.errors import ScriptError

    if not files:
        known, errors = all_demos(load_settings().demos)
        return [file for name, file in known.items() if name not in known_demos()], errors, ()
    demos, errors, others = [], [], []
    for file in files:
        known = all_demos(load_settings().demos)[0] if file.startswith(ID_PREFIX) else {}
        found = known.get(file.removeprefix(ID_PREFIX))
        try:
            if found or (Path(file).is_file() and is_demo_file(file)):
                demos.append(found or read_demo(file))
            else:
                others.append(file)
        except ScriptError as error:
            errors.append(error.sentence)
    return demos, errors, tuple(others)


def _load(files: tuple[str, ...]) -> tuple[list[LessonFile], list[str]]:
    """Return the lessons with these file names or IDs, and an error message for each one that cannot be read."""
    from app.teaching.lessons.library import find_lesson, known_lessons, read_file
    from app.teaching.script.errors import ScriptError

    known: dict[str, LessonFile] = {}
    if not files or not all(Path(file).is_file() for file in files):
        try:
            known, errors = known_lessons(load_settings().lessons)
        except ScriptError as error:
            raise CliError(str(error)) from None
        if not files:
            return list(known.values()), errors
    lessons, errors = [], []
    for file in files:
        try:
            found = None if Path(file).is_file() else find_lesson(known, file)
            lessons.append(found or read_file(file))
        except ScriptError as error:
            errors.append(error.sentence)
    return lessons, errors


def _play(loaded: LessonFile, show: bool) -> str:
    """Play a lesson. Return the error message if it fails; otherwise print its text or a summary and return ""."""
    from app.teaching.lessons.library import builtin_lessons
    from app.teaching.lessons.recorder import record_lesson
    from app.teaching.lessons.shortcuts import find_shortcuts
    from app.teaching.lessons.transcript import transcript
    from app.teaching.recordings.lessons import with_log
    from app.teaching.recordings.pictures import picture_warnings
    from app.teaching.script.errors import ScriptError
    from app.world.runner import SimulationFailedError

    try:
        played = record_lesson(loaded)
    except ScriptError as error:
        cause = error.arguments.get("error")
        if isinstance(cause, ScriptError) and cause.message_id == "script-simulation-failed":
            raise SimulationFailedError(cause.arguments["error"]) from None
        return error.sentence
    if show:
        echo("\n".join(transcript(loaded.lesson.title, loaded.lesson.about, played)))
        return ""
    # The tests try these on the built-in lessons.
    if loaded not in builtin_lessons():
        pictures = picture_warnings(loaded.source, loaded.lesson.steps, with_log(loaded, played))
        for warning in (*pictures, *find_shortcuts(loaded, played)):
            warn(warning.sentence)
    _report(loaded.source.name, played)
    return ""


def _play_demo(file: DemoFile, show: bool) -> str:
    """Play a demo, with the same results as `_play`."""
    from app.teaching.lessons.transcript import transcript
    from app.teaching.recordings.demos import record_demo
    from app.teaching.recordings.pictures import picture_warnings
    from app.teaching.script.errors import ScriptError

    try:
        script = record_demo(file)
    except ScriptError as error:
        return error.sentence
    if show:
        echo("\n".join(transcript(file.demo.title, file.demo.about, script.recording)))
    else:
        for warning in picture_warnings(file.source, file.demo.steps, script):
            warn(warning.sentence)
        _report(file.source.name, script.recording)
    return ""


def _report(name: str, played: Recording) -> None:
    steps, seconds = counted("cli-count-steps", len(played.steps)), f"{played.until_us / 1_000_000:.0f}"
    echo(translate("cli-lesson-passed", lesson=name, steps=steps, seconds=seconds))

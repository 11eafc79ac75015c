"""Format a recorded lesson as Markdown, for proofreading or as a handout."""

from __future__ import annotations

from collections.abc import Iterator

from app.i18n import translate
from app.i18n.language import current_locale
from app.teaching.lessons.recorder import Question, RecordedCheck, RecordedStep, Recording
from app.teaching.script.schema import Text, localize


def transcript(title: Text, about: Text, recording: Recording) -> Iterator[str]:
    """Yield the lesson's paragraphs in the current language. Each ends with a newline."""
    paragraphs = [f"# {_local(title)}", _local(about)]
    for number, step in enumerate(recording.steps, 1):
        paragraphs += [f"## {number}. {_local(step.title)}".rstrip(), *_paragraphs(step)]
    yield from (f"{paragraph}\n" for paragraph in paragraphs)


def _paragraphs(step: RecordedStep) -> Iterator[str]:
    if (watch := _local(step.watch)) and step.watch != step.say:
        yield translate("script-transcript-watch", text=watch)
    yield _local(step.say)
    for group in step.look.groups:
        yield translate("script-transcript-group", label=_local(group.label), nodes=group.machine)
    if chart := step.look.chart:
        rows = [f"| {_local(bar.label)} | {bar.value} |" for bar in chart.bars]
        yield "\n".join([f"| | {_local(chart.title)} |", "|---|---|", *rows])
    if step.look.messages:
        yield translate("script-transcript-messages", types=step.look.messages)
    if exercise := _local(step.exercise):
        yield translate("script-transcript-exercise", text=exercise)
    if step.question:
        yield _local(step.question.say)
        yield "\n".join(_answers(step.question))
    if step.check:
        yield from _checklist(step.check)


def _checklist(check: RecordedCheck) -> Iterator[str]:
    yield "\n".join(f"{number}. {_local(goal.say)}" for number, goal in enumerate(check.goals, 1))
    if hint := _local(check.hint):
        yield translate("script-transcript-hint", text=hint)
    if explanation := _local(check.explanation):
        yield translate("script-transcript-explanation", text=explanation)


def _answers(question: Question) -> Iterator[str]:
    for index, (answer, feedback) in enumerate(zip(question.answers, question.feedback, strict=True)):
        yield f"- [{'x' if index == question.right else ' '}] {_local(answer)}"
        if _local(feedback):
            yield f"  - {_local(feedback)}"


def _local(text: Text) -> str:
    return localize(text, current_locale())

"""Default names for runs, such as "Classroom, s1 killed at 10.8 s".

They are derived on request and never stored, so they follow the request's language and do not exempt a run from
retention as a user-defined name does.
"""

from __future__ import annotations

__lazy_modules__ = ["app.scenarios.setting_values"]  # `synod runs list` loads no scenario.

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any

import msgspec

from app.formats.scenario_label import SET, split_label
from app.history.archive import Archive, StoredRun
from app.history.talks import Talks
from app.i18n import has_message, translate, translate_code, translate_or
from app.i18n.language import current_locale
from app.runs.info import branched_at_us, code_of, is_talk, parent_of, title_of
from app.scenarios.setting_values import shorten
from app.server.common.scenario_text import runs_programs

COMMAND_CHARS_MAX = 60
ANCESTORS_MAX = 5
TALK_WORDS = "talks demos 演示"
"""A search for one of these finds every talk."""


def default_name(archive: Archive, run: StoredRun, first_commands: Mapping[str, Any] | None = None) -> str:
    """Name a run after its scenario and its first command. A branch ignores the commands that it inherited.

    A run of a demo, lesson or challenge has its title instead. first_commands: see `Archive.first_commands`.
    """
    name = _plain_name(archive, run, first_commands)
    if code_of(run.origin) == "repeat":
        return translate("runname-repeat", name=name, changed=bool(parent_of(run.origin)))
    return name


def _plain_name(archive: Archive, run: StoredRun, first_commands: Mapping[str, Any] | None) -> str:
    if is_talk(run.origin) and (talk := Talks(archive.database).outline(run.run)):
        titles = talk.title if isinstance(talk.title, dict) else {"en": talk.title}
        return (
            titles.get(current_locale()) or next(iter(titles.values()), "") or translate("ui-demo-untitled")
        )
    if title := title_of(run.origin):
        return title
    if title := _lesson_title(archive, run):
        return translate("runname-attempt", title=title)
    scenario = _scenario_title(run.scenario)
    if runs_programs(run.scenario_text):
        return scenario
    branched_us = branched_at_us(run.origin)
    if first_commands is not None and branched_us is None:
        first = first_commands.get(run.run)
    else:
        first = archive.first_command(run.run, -1 if branched_us is None else branched_us)
    if first is not None:
        at_us, command = first
        return translate(
            "runname-first-command", scenario=scenario, command=_describe(command), at=_seconds(at_us)
        )
    if branched_us is not None:
        return translate("runname-branch", scenario=scenario, at=_seconds(branched_us))
    return scenario


def default_names(archive: Archive, runs: Sequence[StoredRun]) -> list[str]:
    """Return the default names of several runs, with few queries."""
    first_commands = archive.first_commands([run.run for run in runs])
    return [default_name(archive, run, first_commands) for run in runs]


def search_labels(archive: Archive, owners: list[str] | None = None) -> dict[str, str]:
    """Return each run's name, scenario, title and captions as one text, newest first."""
    scenario_title, title = cache(_scenario_title), cache(title_of)
    talks = {
        run: " ".join(
            one if isinstance(one, str) else " ".join(one.values())
            for one in (TALK_WORDS, talk.title, *(step.caption for step in talk.steps))
        )
        for run, _, talk in Talks(archive.database).of_owners(owners)
    }
    return {
        run: f"{name} {scenario} {scenario_title(scenario)} {title(origin)} {talks.get(run, '')}"
        for run, name, scenario, origin in archive.labels(owners)
    }


def change_name(stored: str) -> str:
    """Return the name of a side's change in the current language, given `Run.change`."""
    return msgspec.json.decode(stored or "{}", type=dict[str, str]).get(current_locale(), "")


def distinct_names(archive: Archive, runs: Sequence[StoredRun]) -> list[str]:
    """Return each run's name or else its default name, followed by its ID if several runs have that name."""
    names = [run.name or default_name(archive, run) for run in runs]
    return [
        name if names.count(name) == 1 else translate("runname-with-id", name=name, id=run.run)
        for name, run in zip(names, runs, strict=True)
    ]


def _lesson_title(archive: Archive, run: StoredRun) -> str:
    """Return the title of the lesson that a branch descends from, or ""."""
    for _ in range(ANCESTORS_MAX):
        parent = archive.get(parent_of(run.origin)) if code_of(run.origin) == "branch" else None
        if parent is None:
            break
        run = parent
    return title_of(run.origin) if code_of(run.origin) == "lesson" else ""


def _scenario_title(scenario: str) -> str:
    """Format a scenario's name, which may select a protocol and have settings: `classroom:raft --set replicas=9`."""
    if SET in scenario:
        name, settings = split_label(scenario)
        protocol = settings.pop("protocol", "")
        title = _scenario_title(f"{name.partition(':')[0]}:{protocol}" if protocol else name)
        return ", ".join((title, *(f"{key}={shorten(value)}" for key, value in settings.items())))
    name, _, protocol = scenario.partition(":")
    if protocol and has_message(f"ui-protocol-{protocol}"):
        protocol_name = translate(f"ui-protocol-{protocol}")
        return translate("runname-protocol", scenario=_scenario_title(name), protocol=protocol_name)
    return translate_or(f"name-scenario-{scenario}", scenario[:1].upper() + scenario[1:])


def _describe(command: dict[str, Any]) -> str:
    if command["type"] == "together" and command["commands"]:
        command = command["commands"][0]
    kind = str(command["type"])
    if has_message(f"runname-command-{kind}"):
        text = translate_code("runname", f"command-{kind}", command)
    else:
        text = translate_code("command", kind, command)
    return text if len(text) <= COMMAND_CHARS_MAX else text[: COMMAND_CHARS_MAX - 1] + "…"


def _seconds(us: int) -> str:
    return f"{us / 1_000_000:,.1f} s"

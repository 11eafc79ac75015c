"""Scheduler profiles and workloads: shipped ones by name, others by path. The comment on top of a file is its about."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.files.text import tidy
from app.files.values import NotJson, json_values
from app.orchestration.scheduler.configuration import (
    API_VERSION,
    KIND,
    ConfigurationError,
    read_configuration,
)
from app.scenarios.foreign_plugins import without_foreign
from app.scenarios.kinds import mistaken
from app.scenarios.loader import FOLDER, SUFFIXES, parse_document, read_scenario_text
from app.scenarios.pasted import unless_recorded, with_manifests
from app.scenarios.yaml_text import ManifestTextError
from app.vocabulary.events import CommandTaken
from app.vocabulary.ids import SECOND
from app.words import word
from app.world.registry import decode_command
from app.world.scenario import Scenario, ScenarioError

PROFILES, WORKLOADS = FOLDER / "profiles", FOLDER / "workloads"
US_MAX = 1 << 53


class Profile(Struct, frozen=True):
    """A KubeSchedulerConfiguration document. foreign: plug-ins that were left out of it, since nobody here knows them."""

    name: str
    about: str
    document: dict[str, Any]
    foreign: tuple[str, ...] = ()


class Workload(Struct, frozen=True):
    """Commands `{at_us, command}` in the order of their times. where: where each was read."""

    name: str
    about: str
    commands: tuple[dict[str, Any], ...]
    where: tuple[str, ...] = ()

    @property
    def until_s(self) -> int:
        """A good time to compare for."""
        return -(-max((int(one["at_us"]) for one in self.commands), default=0) // SECOND) + TAIL_S


def shipped_profiles() -> tuple[str, ...]:
    return tuple(sorted(path.stem for path in PROFILES.glob("*.yaml")))


def shipped_workloads() -> tuple[str, ...]:
    return tuple(sorted(path.stem for path in WORKLOADS.glob("*.jsonl")))


def load_profile(name: str) -> Profile:
    """A shipped profile by name, or any by path. Raises: ScenarioError, one sentence."""
    if name in shipped_profiles():
        return _shipped_profile(name)
    if Path(name).suffix.lower() not in SUFFIXES and not Path(name).is_file():
        allowed = ", ".join(shipped_profiles())
        raise ScenarioError(
            f"There is no profile {name!r}; shipped are {allowed}, or give the path of a .yaml file."
        )
    return read_profile(read_scenario_text(name, "profile"), Path(name).name)


@cache
def _shipped_profile(name: str) -> Profile:
    return read_profile((PROFILES / f"{name}.yaml").read_text("utf-8"), name)


def read_profile(text: str, name: str) -> Profile:
    """A KubeSchedulerConfiguration in YAML or JSON. Raises: ScenarioError."""
    return checked_profile(parse_document(text, name), name, _about(text))


def checked_profile(document: Any, name: str, about: str = "") -> Profile:
    """A parsed KubeSchedulerConfiguration. Raises: ScenarioError."""
    if problem := mistaken(document, "a scheduler profile"):
        raise ScenarioError(f"{name}: {problem}.")
    document, foreign = without_foreign(document)
    try:
        read_configuration(document)
    except ConfigurationError as error:
        raise ScenarioError(f"{name}: {error}") from None
    called = f"{name} without {', '.join(foreign)}" if foreign else name
    return Profile(called, about, document, foreign)


def profile_with(plugins: Sequence[str]) -> Profile:
    """The default profile with these plug-ins at all their extension points."""
    enabled = {"multiPoint": {"enabled": [{"name": name} for name in plugins]}}
    document = {"apiVersion": API_VERSION, "kind": KIND, "profiles": [{"plugins": enabled}]}
    return checked_profile(document, f"with {', '.join(plugins)}")


def with_profile(scenario: Scenario, profile: Profile) -> Scenario:
    """The same scenario, scheduled by that profile."""
    return replace(scenario, scheduler=profile.document)


TAIL_S = 30
"""What came last in a workload is watched for so long."""


def load_workload(name: str) -> Workload:
    """A shipped workload. Raises: ScenarioError."""
    if name not in shipped_workloads():
        raise ScenarioError(f"There is no workload {name!r}; shipped are {', '.join(shipped_workloads())}.")
    return read_workload((WORKLOADS / f"{name}.jsonl").read_text("utf-8"), name)


def read_workload(text: str, name: str) -> Workload:
    """Commands in JSON: one a line, in a list, or entries of a log. Raises: ScenarioError."""
    try:
        found = [
            (checked_command(plain, f"{name}, {at}"), f"{name}, {at}") for at, plain in json_values(text)
        ]
    except NotJson as error:
        raise ScenarioError(f"{name}, {error}") from None
    found.sort(key=lambda one: one[0]["at_us"])
    return Workload(name, _about(text), tuple(one for one, _ in found), tuple(where for _, where in found))


def checked_command(plain: Any, where: str) -> dict[str, Any]:
    """A command of a workload. Raises: ScenarioError."""
    if isinstance(plain, dict) and plain.get("type") == CommandTaken.__struct_config__.tag:
        # As `synod entries --type command-taken` prints it.
        plain = {name: plain[name] for name in ("at_us", "command") if name in plain}
    if not isinstance(plain, dict) or set(plain) != {"at_us", "command"}:
        raise ScenarioError(f'{where}: a line is {{"at_us": N, "command": {{"type": ...}}}}.')
    at_us, command = plain["at_us"], plain["command"]
    at_us = int(at_us) if isinstance(at_us, float) and at_us.is_integer() else at_us
    if not isinstance(at_us, int) or isinstance(at_us, bool) or not 0 <= at_us < US_MAX:
        raise ScenarioError(f"{where}: at_us is {at_us!r}; allowed is a whole number of microseconds from 0.")
    try:
        if isinstance(command, dict):
            command = with_manifests(command, unless_recorded)
        return {"at_us": at_us, "command": msgspec.to_builtins(decode_command(command))}
    except ManifestTextError as error:
        sentence = word("refused", error.refused.code, error.refused.fields)
        raise ScenarioError(f"{where}: the manifest: {sentence}.") from None
    except (msgspec.ValidationError, ValueError) as error:
        raise ScenarioError(f"{where}: {error}.") from None


def _about(text: str) -> str:
    lines = tidy(text).splitlines()
    return lines[0].lstrip("# ").strip() if lines and lines[0].startswith("#") else ""

"""Load scheduler profiles and workloads, by built-in name or by path. A file's first comment line is its description."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.formats.text import normalize_text
from app.formats.values import JsonError, json_values
from app.i18n import translate, translate_code, with_full_stop
from app.i18n.validation import validation_message
from app.orchestration.scheduler.configuration import (
    API_VERSION,
    KIND,
    ConfigurationError,
    read_configuration,
)
from app.scenarios.document import parse_document
from app.scenarios.external_plugins import remove_unknown_plugins
from app.scenarios.kinds import wrong_kind_message
from app.scenarios.loader import FOLDER, SUFFIXES, read_scenario_text
from app.scenarios.pasted import read_command
from app.scenarios.redaction.placeholders import COMMANDS, Numbered
from app.scenarios.yaml_text import ManifestTextError
from app.vocabulary.events import CommandTaken
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command
from app.world.scenario import Scenario, ScenarioError

PROFILES, WORKLOADS = FOLDER / "profiles", FOLDER / "workloads"
US_MAX = 1 << 53


class Profile(Struct, frozen=True):
    """A KubeSchedulerConfiguration document.

    Attributes:
        unknown_plugins: The unknown plugins that were removed from it.
    """

    name: str
    about: str
    document: dict[str, Any]
    unknown_plugins: tuple[str, ...] = ()


class Workload(Struct, frozen=True):
    """Commands `{at_us, command}` in time order.

    Attributes:
        where: The source location of each.
    """

    name: str
    about: str
    commands: tuple[dict[str, Any], ...]
    where: tuple[str, ...] = ()

    @property
    def until_s(self) -> int:
        """The suggested duration of a comparison."""
        return -(-max((int(item["at_us"]) for item in self.commands), default=0) // SECOND) + TAIL_S


def shipped_profiles() -> tuple[str, ...]:
    return tuple(sorted(path.stem for path in PROFILES.glob("*.yaml")))


def shipped_workloads() -> tuple[str, ...]:
    return tuple(sorted(path.stem for path in WORKLOADS.glob("*.jsonl")))


def load_profile(name: str) -> Profile:
    """Load a profile by built-in name or by path. Raises ScenarioError."""
    if name in shipped_profiles():
        return _shipped_profile(name)
    if Path(name).suffix.lower() not in SUFFIXES and not Path(name).is_file():
        allowed = ", ".join(shipped_profiles())
        raise ScenarioError(translate("error-profile-or-path", name=repr(name), names=allowed))
    return read_profile(read_scenario_text(name), Path(name).name)


@cache
def _shipped_profile(name: str) -> Profile:
    return read_profile((PROFILES / f"{name}.yaml").read_text("utf-8"), name)


def read_profile(text: str, name: str) -> Profile:
    """Parse a KubeSchedulerConfiguration in YAML or JSON. Raises ScenarioError."""
    return validate_profile(parse_document(text, name), name, _description(text))


def validate_profile(document: Any, name: str, about: str = "") -> Profile:
    """Validate a parsed KubeSchedulerConfiguration. Raises ScenarioError."""
    if problem := wrong_kind_message(document, "error-kind-profile"):
        raise ScenarioError(with_full_stop(f"{name}: {problem}"))
    document, unknown_plugins = remove_unknown_plugins(document)
    try:
        read_configuration(document)
    except ConfigurationError as error:
        raise ScenarioError(f"{name}: {error}") from None
    label = f"{name} without {', '.join(unknown_plugins)}" if unknown_plugins else name
    return Profile(label, about, document, unknown_plugins)


def profile_with(plugins: Sequence[str]) -> Profile:
    """Return the default profile with these plugins enabled at all their extension points."""
    enabled = {"multiPoint": {"enabled": [{"name": name} for name in plugins]}}
    document = {"apiVersion": API_VERSION, "kind": KIND, "profiles": [{"plugins": enabled}]}
    return validate_profile(document, f"with {', '.join(plugins)}")


def with_profile(scenario: Scenario, profile: Profile) -> Scenario:
    """Return the scenario with this scheduler profile."""
    return replace(scenario, scheduler=profile.document)


TAIL_S = 30
"""How long a comparison continues after the workload's last command."""


def load_workload(name: str) -> Workload:
    """Load a built-in workload. Raises ScenarioError."""
    if name not in shipped_workloads():
        raise ScenarioError(
            translate("error-workload-not-found", name=repr(name), names=", ".join(shipped_workloads()))
        )
    return read_workload((WORKLOADS / f"{name}.jsonl").read_text("utf-8"), name)


def read_workload(text: str, name: str) -> Workload:
    """Parse commands from JSON Lines, a JSON list or log entries. Raises ScenarioError."""
    placeholders = Numbered(COMMANDS, text)
    try:
        found = [
            (validate_command(plain, f"{name}, {at}", placeholders), f"{name}, {at}")
            for at, plain in json_values(text)
        ]
    except JsonError as error:
        raise ScenarioError(f"{name}, {error}") from None
    found.sort(key=lambda item: item[0]["at_us"])
    return Workload(
        name, _description(text), tuple(item for item, _ in found), tuple(where for _, where in found)
    )


def validate_command(plain: Any, where: str, placeholders: Numbered) -> dict[str, Any]:
    """Validate and normalise one command of a workload. Raises ScenarioError."""
    if isinstance(plain, dict) and plain.get("type") == CommandTaken.__struct_config__.tag:
        # The format printed by `synod runs log --type command-taken`.
        plain = {name: plain[name] for name in ("at_us", "command") if name in plain}
    if not isinstance(plain, dict) or set(plain) != {"at_us", "command"}:
        raise ScenarioError(translate("error-command-line", where=where))
    at_us, command = plain["at_us"], plain["command"]
    at_us = int(at_us) if isinstance(at_us, float) and at_us.is_integer() else at_us
    if not isinstance(at_us, int) or isinstance(at_us, bool) or not 0 <= at_us < US_MAX:
        raise ScenarioError(translate("error-command-time", where=where, value=repr(at_us)))
    try:
        if isinstance(command, dict):
            command = read_command(command, placeholders)
        return {"at_us": at_us, "command": msgspec.to_builtins(decode_command(command))}
    except ManifestTextError as error:
        message = translate_code("refused", error.refused.code, error.refused.fields)
        raise ScenarioError(translate("error-command-manifest", where=where, problem=message)) from None
    except (msgspec.ValidationError, ValueError) as error:
        raise ScenarioError(with_full_stop(f"{where}: {validation_message(error)}")) from None


def _description(text: str) -> str:
    lines = normalize_text(text).splitlines()
    return lines[0].lstrip("# ").strip() if lines and lines[0].startswith("#") else ""

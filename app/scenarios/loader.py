"""Load a `Scenario` by built-in name, from a file or from text, following `extends`."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any

import msgspec

from app.formats.text import FileError, read_file
from app.i18n import translate, with_full_stop
from app.protocols import PROTOCOLS
from app.scenarios.document import (
    BYTES_MAX,
    Lines,
    check_length,
    error_at,
    line_at,
    parse_document,
    read_document,
    split_path,
    validation_error,
)
from app.scenarios.fields import with_durations, with_strict_initial
from app.scenarios.kinds import wrong_kind_message
from app.scenarios.legacy import without_removed_settings
from app.scenarios.redaction import redact_objects
from app.scenarios.redaction.placeholders import Numbered
from app.scenarios.setting_values import SettingError
from app.scenarios.settings import SETTINGS, with_settings
from app.world.scenario import Scenario, ScenarioError, check, type_for, unknown_protocol
from app.world.variants import in_protocol

FOLDER = Path(__file__).parent
SUFFIXES = (".yaml", ".yml", ".json", ".gz", ".zip")
"""A name with one of these suffixes, in any letter case, is a file path."""
FILE_MAX = 4 * BYTES_MAX
"""The limit on file size, allowing four bytes per character."""
EXTENDS_MAX = 16
"""The limit on the number of files in a chain of `extends`."""


def shipped() -> tuple[str, ...]:
    """Return the names of the built-in scenarios."""
    return tuple(sorted(path.stem for path in FOLDER.glob("*.yaml")))


def load_scenario(name: str, settings: Mapping[str, object] | None = None) -> Scenario:
    """Load a scenario by built-in name or by path. `classroom:raft` is the `classroom` cluster running Raft.

    settings: overrides, as for `with_settings`.

    Raises ScenarioError.
    """
    return with_settings(_load(name, ()), settings or {})


def load_shipped(name: str, settings: Mapping[str, object] | None = None) -> Scenario:
    """Load a built-in scenario, optionally with another protocol and other settings. Raises ScenarioError.

    Use this for remote callers, who must not be able to read local files.
    """
    base, colon, protocol = name.lower().partition(":")
    if base not in shipped():
        raise ScenarioError(
            translate("error-scenario-not-found", name=repr(name), names=", ".join(shipped()))
        )
    return with_settings(in_protocol(_shipped(base), protocol) if colon else _shipped(base), settings or {})


def parse_scenario(text: str, source: str = "scenario") -> Scenario:
    """Parse and validate a scenario, which can extend only a built-in one.

    Raises ScenarioError, whose message starts with `source`.
    """
    return _parse(text, source, ())


def extends_file(text: str) -> bool:
    """Return whether a text is a scenario that extends a file, which `parse_scenario` would reject."""
    try:
        document = parse_document(text, "") if "extends" in text else None
    except ScenarioError:
        return False
    parent = document.get("extends") if isinstance(document, dict) else None
    return isinstance(parent, str) and parent.lower().partition(":")[0] not in shipped()


def read_scenario_text(name: str) -> str:
    """Read a scenario file of at most `FILE_MAX` bytes. Raises ScenarioError."""
    try:
        return read_file(name, FILE_MAX)
    except FileError as error:
        raise ScenarioError(str(error)) from None


@cache
def _shipped(name: str) -> Scenario:
    return parse_scenario((FOLDER / f"{name}.yaml").read_text("utf-8"), f"{name}.yaml")


def _load(name: str, files: tuple[Path, ...]) -> Scenario:
    """Load a scenario. `files` are those that extend it, and a path is relative to the last of them."""
    if name in shipped():
        return _shipped(name)
    base, colon, protocol = name.rpartition(":")
    if colon and (base.lower() in shipped() or protocol.lower() in PROTOCOLS):
        return in_protocol(_load(base, files), protocol.lower())
    path = files[-1].parent / name if files else Path(name)
    if path.suffix.lower() not in SUFFIXES and not os.path.isfile(path):
        if name.lower() in shipped():
            return _shipped(name.lower())
        allowed = ", ".join(shipped())
        raise ScenarioError(translate("error-scenario-or-path", name=repr(name), names=allowed))
    text = read_scenario_text(str(path) if files else name)
    if any(path.resolve() == file.resolve() for file in files):
        cycle = " -> ".join(file.name for file in (*files, path))
        raise ScenarioError(translate("error-extends-cycle", files=cycle))
    if len(files) >= EXTENDS_MAX:
        raise ScenarioError(translate("error-extends-depth", limit=EXTENDS_MAX))
    return _parse(text, path.name, (*files, path))


def _parse(text: str, source: str, files: tuple[Path, ...]) -> Scenario:
    check_length(text, source)
    document, lines = read_document(text, source)
    if problem := wrong_kind_message(document, "error-kind-scenario"):
        raise ScenarioError(with_full_stop(f"{source}: {problem}"))
    document = without_removed_settings(document)
    try:
        if "extends" in document:
            return _extend(document, files)
        return _complete(document, lines, source)
    except SettingError as error:
        where = (error.setting,) if (error.setting,) in lines else split_path(error.setting)
        raise error_at(source, line_at(where, lines), str(error)) from None


def _extend(document: dict[str, Any], files: tuple[Path, ...]) -> Scenario:
    """Apply a document's settings to the scenario that it extends. Without a name, it takes its file's."""
    settings = dict(document)
    parent = settings.pop("extends")
    if not isinstance(parent, str) or not parent.isprintable():
        raise SettingError("extends", translate("error-extends-type"))
    try:
        base = _load(parent, files) if files else load_shipped(parent)
    except ScenarioError as error:
        raise SettingError("extends", f"extends{translate('list-colon')}{error}") from None
    stem = re.sub("[^a-z0-9]+", "-", files[-1].stem.lower())[:63].strip("-") if files else ""
    settings.setdefault("name", stem or "custom")
    return with_settings(base, settings)


def _complete(document: dict[str, Any], lines: Lines, source: str) -> Scenario:
    """Validate a document that lists everything itself."""
    if unknown := unknown_protocol(document):
        raise error_at(source, line_at(("protocol",), lines), unknown)
    for name in document:
        if name in SETTINGS and name not in Scenario.__struct_fields__:
            raise SettingError(name, translate("error-extends-missing", setting=name))
    document = with_strict_initial(with_durations(document, ()))
    if "objects" in document:
        document["objects"] = redact_objects(document["objects"], Numbered(earlier=str(document["objects"])))
    try:
        scenario = msgspec.convert(document, type_for(document))
    except msgspec.ValidationError as error:
        raise validation_error(str(error), document, type_for(document), lines, source) from None
    for where, message in check(scenario):
        raise error_at(source, line_at(where, lines), message)
    return scenario

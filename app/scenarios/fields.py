"""Change any field of a scenario's plain form by its dotted path, such as `consensus.batch_max`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from msgspec import inspect

from app.consensus.notation import NotationError
from app.consensus.notation_state import read_initial
from app.i18n import translate
from app.protocols import DEFAULT
from app.scenarios.document import Where, split_path
from app.scenarios.setting_values import SettingError, parse_duration, parse_text, unknown
from app.world.scenario import Scenario

FREE_FORM = ("scheduler", "objects", "labels", "extended", "allocatable")
"""Fields whose keys the user chooses. A name ending in `_us` there is not a duration."""


@cache
def field_types(kind: type[Scenario]) -> dict[Where, inspect.Type]:
    """Return the type of every field, including those of nested sections."""
    return dict(_walk(inspect.type_info(kind), ()))


def _walk(info: inspect.Type, where: Where) -> Iterator[tuple[Where, inspect.Type]]:
    if isinstance(info, inspect.UnionType):
        info = info.types[0]
    if where:
        yield where, info
    if isinstance(info, inspect.StructType):
        for field in info.fields:
            yield from _walk(field.type, (*where, field.name))


def dotted(where: Where) -> str:
    return ".".join(map(str, where))


def is_duration(name: str | int) -> bool:
    """Return whether a field holds microseconds, as `heartbeat_us` and `election_us_min` do."""
    return "us" in str(name).split("_")[1:]


def with_durations(value: Any, where: Where) -> Any:
    """Return a copy of plain data with durations such as `150ms` in microseconds. Raises SettingError."""
    if any(part in FREE_FORM for part in where):
        return value
    if isinstance(value, Mapping):
        return {key: with_durations(item, (*where, key)) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [with_durations(item, (*where, index)) for index, item in enumerate(value)]
    name = next((part for part in reversed(where) if isinstance(part, str)), "")
    return parse_duration(dotted(where), value) if isinstance(value, str) and is_duration(name) else value


def assignments(
    kind: type[Scenario], name: str, value: object, short_names: tuple[str, ...]
) -> Iterator[tuple[Where, Any]]:
    """Yield (path, value) for each field that a setting changes. A section changes only the fields that it lists.

    short_names: further names to suggest for an unknown one.

    Raises SettingError.
    """
    types, where = field_types(kind), split_path(name)
    owner = next((where[:n] for n in range(len(where), 0, -1) if where[:n] in types), ())
    if not owner or (
        owner != where and not isinstance(types[owner], inspect.VarTupleType | inspect.DictType)
    ):
        raise unknown(name, (*short_names, *map(dotted, types)))
    if not isinstance(types.get(where), inspect.StrType):
        value = parse_text(name, value)
    if isinstance(types.get(where), inspect.StructType) and isinstance(value, Mapping):
        for key, item in value.items():
            yield from assignments(kind, f"{name}.{key}", item, short_names)
    else:
        yield where, with_durations(value, where)


def assign(plain: dict[str, Any], where: Where, value: Any) -> None:
    """Set a value in plain data, copying the containers on its path. None restores the default.

    Raises SettingError if the path leads through a missing list item or a scalar.
    """
    parent: Any = plain
    for depth, part in enumerate(where):
        if isinstance(parent, dict):
            part = str(part)
        elif not (isinstance(parent, list) and isinstance(part, int) and part < len(parent)):
            raise unknown(dotted(where), ())
        if depth < len(where) - 1:
            child = parent.get(part, {}) if isinstance(parent, dict) else parent[part]
            if isinstance(child, list | tuple | dict):
                child = dict(child) if isinstance(child, dict) else list(child)
            parent[part] = child
            parent = child
        elif value is None and isinstance(parent, dict):
            parent.pop(part, None)
        else:
            parent[part] = value


def with_strict_initial(plain: dict[str, Any]) -> dict[str, Any]:
    """Return a scenario's plain form with the logs of `initial` in their strict form. Raises SettingError."""
    if not plain.get("initial"):
        return plain
    try:
        return plain | {"initial": read_initial(plain["initial"], plain.get("protocol", DEFAULT))}
    except NotationError as error:
        name = dotted(("initial", *error.where))
        raise SettingError(name, f"{name}{translate('list-colon')}{error}") from None

"""Generates the dashboard's TypeScript contract from the Python definitions. Run by `python -m app.generate`.

static/src/contract/events.gen.ts: events, key event tags and commands, from their structs.
static/src/contract/entities.gen.ts: the cluster state entities, from app/world/entities.py.
static/src/contract/faults.gen.ts: the faults and their forms, from app/faults.
static/src/contract/series.gen.ts: the metrics and charts, from app/world/report/series.
app/checking/health/effects_gen.py: the effect of each fault, for the quorum model in Python.
"""

from __future__ import annotations

import json
import sys
import types
import typing
from pathlib import Path
from typing import Any, get_args

import msgspec
from msgspec import Struct

from app.faults import FAULTS
from app.faults.nemesis import DEFAULT as NEMESIS_FAULTS
from app.vocabulary.background import JOB_PREFIX
from app.vocabulary.fault_effects import FaultEffect
from app.world.entities import ENTITIES
from app.world.registry import COMMANDS, EVENTS, LANDMARKS
from app.world.report.detectors.requests import NO_ENDPOINTS
from app.world.report.model import VERSION as REPORT_VERSION
from app.world.report.series.metrics import CHARTS, METRICS, Scope, Unit

ROOT = Path(__file__).parents[2]
EVENTS_TS = ROOT / "static" / "src" / "contract" / "events.gen.ts"
ENTITIES_TS = ROOT / "static" / "src" / "contract" / "entities.gen.ts"
FAULTS_TS = ROOT / "static" / "src" / "contract" / "faults.gen.ts"
SERIES_TS = ROOT / "static" / "src" / "contract" / "series.gen.ts"
EFFECTS_PY = ROOT / "app" / "checking" / "health" / "effects_gen.py"

_PRIMITIVES = {
    int: "number",
    float: "number",
    str: "string",
    bool: "boolean",
    type(None): "null",
    Any: "unknown",
}


def ts_type(hint: Any) -> str:
    """Return the TypeScript type of a Python type's wire form. Raises TypeError for an unsupported type."""
    if hint in _PRIMITIVES:
        return _PRIMITIVES[hint]
    origin, arguments = typing.get_origin(hint), typing.get_args(hint)
    if origin in (typing.Union, types.UnionType):
        return " | ".join(dict.fromkeys(ts_type(one) for one in arguments if one is not msgspec.UnsetType))
    if origin is typing.Literal:
        return " | ".join(repr(argument) for argument in arguments)
    if origin is typing.Annotated:
        return ts_type(arguments[0])
    if origin is tuple and len(arguments) == 2 and arguments[1] is Ellipsis:
        return f"readonly {_grouped(ts_type(arguments[0]))}[]"
    if origin is tuple:
        return f"readonly [{', '.join(ts_type(argument) for argument in arguments)}]"
    if origin is list:
        return f"readonly {_grouped(ts_type(arguments[0]))}[]"
    if origin is dict:
        return f"Readonly<Record<string, {ts_type(arguments[1])}>>"
    if isinstance(hint, type) and issubclass(hint, Struct):
        return _struct(hint)
    raise TypeError(f"no TypeScript type for {hint!r}")


def _grouped(text: str) -> str:
    return f"({text})" if " " in text else text


def _struct(kind: type[Struct]) -> str:
    config = kind.__struct_config__
    hints = typing.get_type_hints(kind, include_extras=True)
    fields = [(field.encode_name, ts_type(hints[field.name])) for field in msgspec.structs.fields(kind)]
    if config.array_like:
        tag = [f"tag: '{config.tag}'"] if config.tag is not None else []
        return f"readonly [{', '.join(tag + [f'{name}: {text}' for name, text in fields])}]"
    return f"{{ {'; '.join(f'{name}: {text}' for name, text in fields)} }}"


def _summary(kind: type[Struct]) -> str:
    return (kind.__doc__ or "").strip().split("\n")[0]


def _interface(name: str, kind: type[Struct], type_line: str, doc: str) -> list[str]:
    hints = typing.get_type_hints(kind, include_extras=True)
    lines = [f"/** {doc} */", f"export interface {name} {{", type_line]
    for field in msgspec.structs.fields(kind):
        optional = "" if field.required or type_line == _NO_TYPE else "?"
        lines.append(f"  {field.encode_name}{optional}: {ts_type(hints[field.name])};")
    return [line for line in lines if line] + ["}"]


_NO_TYPE = ""
_OPTIONAL = " "
"""A `type_line` for an interface that has no `type` field and whose fields with defaults are optional."""
_HEADER = "// Generated from {source} by `python -m app.generate`. Do not edit."


def events_ts() -> str:
    """Return the text of events.gen.ts."""
    lines = [_HEADER.format(source="the structs of the core"), ""]
    lines.append(
        "/** The names of an event's fields, in the order in which they follow its tag on the wire. */"
    )
    lines.append("export const FIELDS: Record<string, readonly string[]> = {")
    for tag in sorted(EVENTS):
        names = ", ".join(f"'{name}'" for name in EVENTS[tag].__struct_fields__)
        lines.append(f"  '{tag}': [{names}],")
    lines += ["};", "", "/** Tags of the key events. */"]
    lines.append("export const LANDMARKS: readonly string[] = [")
    lines += [f"  '{tag}'," for tag in sorted(LANDMARKS)]
    lines += ["];", ""]
    lines += [
        "/** Matches the Jobs and pods of background traffic. */",
        f"export const BACKGROUND_NAME = /^(default\\/)?{JOB_PREFIX}/;",
        "",
    ]
    for tag in sorted(EVENTS):
        kind = EVENTS[tag]
        lines += [*_interface(f"{kind.__name__}Event", kind, _NO_TYPE, _summary(kind)), ""]
    lines.append("/** The fields of each event, by tag. */")
    lines.append("export interface EventFields {")
    lines += [f"  '{tag}': {EVENTS[tag].__name__}Event;" for tag in sorted(EVENTS)]
    lines += ["}", ""]
    for tag in sorted(COMMANDS):
        kind_line = f"  type: '{tag}';"
        command = COMMANDS[tag]
        lines += [*_interface(f"{command.__name__}Command", command, kind_line, _summary(command)), ""]
    lines.append("export type Command =")
    lines += [f"  | {COMMANDS[tag].__name__}Command" for tag in sorted(COMMANDS)]
    lines[-1] += ";"
    lines += ["", "/** The fields of every command, by its type. */"]
    lines.append("export const COMMANDS: Record<string, readonly string[]> = {")
    for tag in sorted(COMMANDS):
        names = ", ".join(f"'{name}'" for name in COMMANDS[tag].__struct_fields__)
        lines.append(f"  '{tag}': [{names}],")
    return "\n".join([*lines, "};", "", *_role_commands(), ""])


def _role_commands() -> list[str]:
    """Return the lines of `ASKS`: the commands addressed to a node in a given role, with their fields."""
    lines = ["/** Commands addressed to a node in a given role, with their fields other than `node`. */"]
    shape = "{ type: string; part: string; texts: readonly string[]; numbers: readonly string[] }"
    lines.append(f"export const ASKS: readonly {shape}[] = [")
    for tag, command in sorted(COMMANDS.items()):
        if command.PART:
            fields = [field for field in msgspec.structs.fields(command) if field.name != "node"]
            texts, numbers = ([field.name for field in fields if field.type is kind] for kind in (str, int))
            lines.append(
                f"  {{ type: '{tag}', part: '{command.PART}', texts: {texts}, numbers: {numbers} }},"
            )
    return [*lines, "];"]


_FAULTS_HEAD = """
export interface FormField {
  name: string;
  kind: string;
  default: string | number | boolean;
  low: number;
  high: number;
  choices: readonly string[];
}

/**
 * group: the section of the fault palette.
 * begin, end: command types. `end` is null for a fault that ends on its own, and 'end-fault' takes the ID of the "fault"
 * entity. If `end` equals `begin`, the fault is undone by the same command with its signed fields negated.
 * model: whether it is 'inside' or 'outside' the protocol's fault model, or 'depends' on settings and other faults.
 * effect: what it does (app/vocabulary/fault_effects.py).
 * band: a colour token. sentence: the tag of the event that reports it. form: the fields of `begin`, in order.
 */
export interface FaultInfo {
  name: string;
  group: string;
  begin: string;
  end: string | null;
  model: 'inside' | 'outside' | 'depends';
  effect: EFFECTS;
  band: string;
  sentence: string;
  form: readonly FormField[];
}
"""
_EFFECTS_HEAD = '''"""The effect of each fault, for the quorum model, which may not import the faults.

Generated from app/faults by `python -m app.generate`. Do not edit.
"""

from app.vocabulary.fault_effects import FaultEffect
'''


def entities_ts() -> str:
    """Return the text of entities.gen.ts."""
    lines = [_HEADER.format(source="app/world/entities.py"), ""]
    lines += [f"export const REPORT_VERSION = {REPORT_VERSION};", ""]
    lines += [f"export const NO_ENDPOINTS: readonly string[] = {json.dumps(NO_ENDPOINTS)};", ""]
    for kind in ENTITIES.values():
        interface = _interface(kind.__name__, kind, _OPTIONAL, _summary(kind))
        lines += [*(line for line in interface if line != _OPTIONAL), ""]
    return "\n".join(lines)


def faults_ts() -> str:
    """Return the text of faults.gen.ts."""
    lines = [
        _HEADER.format(source="app/faults"),
        _FAULTS_HEAD.replace("EFFECTS", " | ".join(map(repr, get_args(FaultEffect)))),
        "export const FAULTS: readonly FaultInfo[] = [",
    ]
    for fault in FAULTS:
        fields = {
            "name": fault.name,
            "group": fault.group,
            "begin": fault.begin_tag,
            "end": fault.end_tag,
            "model": fault.model_shown,
            "effect": fault.effect,
            "band": fault.band,
            "sentence": fault.sentence,
            "form": [msgspec.to_builtins(field) for field in fault.form],
        }
        lines.append(f"  {json.dumps(fields, ensure_ascii=False)},")
    default = f"export const NEMESIS_FAULTS: readonly string[] = {json.dumps(NEMESIS_FAULTS)};"
    return "\n".join([*lines, "];", "", "/** The faults that a nemesis injects by default. */", default, ""])


def effects_py() -> str:
    """Return the text of the quorum model's table of effects."""
    rows = "".join(f'    "{fault.name}": "{fault.effect}",\n' for fault in FAULTS)
    return f"{_EFFECTS_HEAD}\nEFFECTS: dict[str, FaultEffect] = {{\n{rows}}}\n"


def series_ts() -> str:
    """Return the text of series.gen.ts, as Prettier formats it."""

    def key(name: str) -> str:
        return name if name.isidentifier() else repr(name)

    metrics = (
        f"  {key(name)}: {{ unit: {one.unit!r}, scopes: {list(one.scopes)} }},"
        for name, one in METRICS.items()
    )
    lines = [
        "// Generated from app/world/report/series/metrics.py by `python -m app.generate`. Do not edit.",
        "",
        f"export type Unit = {ts_type(Unit)};",
        f"export type Scope = {ts_type(Scope)};",
        "",
        "export const METRICS: Readonly<Record<string, { unit: Unit; scopes: readonly Scope[] }>> = {",
        *metrics,
        "};",
        "",
        "export const CHARTS: Readonly<Record<string, readonly string[]>> = {",
        *(f"  {key(name)}: {list(chart)}," for name, chart in CHARTS.items()),
        "};",
        "",
    ]
    return "\n".join(lines)


def outputs() -> dict[Path, str]:
    """Return the path and text of every generated file."""
    return {
        EVENTS_TS: events_ts(),
        ENTITIES_TS: entities_ts(),
        FAULTS_TS: faults_ts(),
        SERIES_TS: series_ts(),
        EFFECTS_PY: effects_py(),
    }


def main() -> None:
    """Rewrite the files that are out of date."""
    for path, text in outputs().items():
        if not path.exists() or path.read_text("utf-8") != text:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, "utf-8")
            sys.stdout.write(f"wrote {path.relative_to(ROOT)}\n")


if __name__ == "__main__":
    main()

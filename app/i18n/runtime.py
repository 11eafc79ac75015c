"""Format one Fluent pattern. The arguments and functions match those of `static/src/i18n/runtime.ts`."""

from __future__ import annotations

import re
import warnings
from collections.abc import Callable, Mapping
from functools import cache
from typing import Any

from fluent.runtime import FluentBundle, FluentResource, resolver
from fluent.runtime.types import FluentNone, FluentType, NumberFormatOptions

from app.i18n.catalog import VARIABLE, format_message
from app.i18n.values import show, with_unit

# The limit protects against untrusted catalogues. Ours are trusted, and arguments may be long, such as a list of errors.
resolver.MAX_PART_LENGTH = 1 << 30

_OPTIONAL = re.compile(r"(?:HAS|OPTIONAL)\(\$([A-Za-z][\w-]*)")
_INTEGER = re.compile(r"0|[1-9][0-9]{0,3}")


class _Integer(FluentType, int):
    """An integer that selects plural forms and is formatted like every other number in Synod."""

    def format(self, locale: Any) -> str:
        return show(int(self))

    @property
    def options(self) -> NumberFormatOptions:
        """The bundle converts integer arguments to its own type, and keeps only these options."""
        return NumberFormatOptions(useGrouping="," in self.format(None))


def format_pattern(source: str, language: str, arguments: Mapping[str, Any]) -> str:
    """Format a pattern. A missing argument appears as `{name}`, and raises a warning that fails any test."""
    pattern, variables = _compile(source, language)
    bundle = _bundle(language)
    values = {name: _argument(name, arguments[name]) for name in variables if name in arguments}
    text, errors = bundle.format_pattern(pattern, values)
    if not errors:
        return str(text)
    absent = variables - values.keys()
    for name in sorted(absent - set(_OPTIONAL.findall(source))):
        # A variant that was not selected may use arguments that this call does not need.
        if any(str(error) == f"Unknown external: {name}" for error in errors):
            warnings.warn(f"Missing message argument: ${name} in {source.strip()!r}", stacklevel=2)
    placeholders = {name: FluentNone(f"{{{name}}}") for name in absent}
    return str(bundle.format_pattern(pattern, values | placeholders)[0])


@cache
def _compile(source: str, language: str) -> tuple[Any, frozenset[str]]:
    bundle = _bundle(language)
    # The ID only has to be unique in the bundle.
    key = f"m{source.encode().hex()}"
    bundle.add_resource(FluentResource(f"{key} = {source}\n"))
    return bundle.get_message(key).value, frozenset(VARIABLE.findall(source))


@cache
def _bundle(language: str) -> FluentBundle:
    return FluentBundle([language], functions=_FUNCTIONS, use_isolating=False)


def _argument(name: str, value: Any) -> str | _Integer:
    value = with_unit(name, value)
    return _Integer(value) if type(value) is int else _number_or_text(show(value))


def _number_or_text(text: str) -> str | _Integer:
    return _Integer(text) if _INTEGER.fullmatch(text) else text


def _text(value: Any) -> str:
    if isinstance(value, FluentNone):
        return ""
    return show(int(value)) if isinstance(value, int) else str(value)


def _name(value: Any) -> Any:
    return (format_message(f"name-{value}", {}) or value) if isinstance(value, str) else value


def _zone(value: Any) -> Any:
    return re.sub(r"^zone (?=\S+$)", f"{_name('zone')} ", value) if isinstance(value, str) else value


def _link(src: str, dst: str, both: str) -> str:
    way = "one-way" if both != "yes" else "between" if src and dst else "around"
    return format_message(f"list-link-{way}", {"src": src, "dst": dst, "node": src or dst}) or ""


def _round(ballot: Any) -> str | _Integer:
    return _number_or_text(_text(ballot).replace("none", "0", 1).partition(".")[0])


_FUNCTIONS: dict[str, Callable[..., Any]] = {
    "HAS": lambda value: "yes" if _text(value) else "no",
    "OPTIONAL": lambda value, before="", after="": f"{before}{text}{after}" if (text := _text(value)) else "",
    "LINK": _link,
    "NAME": _name,
    "ZONE": _zone,
    "ROUND": _round,
    "PROPOSER": lambda ballot: _text(ballot).partition(".")[2],
}

"""Parse the values of short settings: counts, durations, ranges and names."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from difflib import get_close_matches
from typing import Any

from app.i18n import translate, with_full_stop, without_full_stop
from app.scenarios.document import BYTES_MAX, read_document
from app.simulation.percentiles import ALL_PPM
from app.vocabulary.durations import duration_to_us
from app.world.scenario import ScenarioError

SHOWN_MAX = 60
"""The number of characters of a name or value that an error repeats."""
_RANGE = re.compile(r"\s*(?:-|\u2013|~|\.\.|to)\s*")
_DAYS = re.compile(r"\s*([0-9.]+)\s*d(?:ays?)?\s*(.*)")
_UNIT = re.compile(r"[a-zµμ]+$")
_PERCENTILE = re.compile(r"p(100|[0-9]{1,2}(?:\.[0-9]{1,4})?)")
_RANK_NAMES = {"min": "p0", "median": "p50", "p999": "p99.9", "p9999": "p99.99", "max": "p100"}


class SettingError(ScenarioError):
    """An unknown setting, or an invalid or impossible value. `setting` is its name."""

    def __init__(self, setting: str, message: str) -> None:
        super().__init__(setting, with_full_stop(without_full_stop(message)))
        self.setting = setting

    def __str__(self) -> str:
        return str(self.args[1])

    @property
    def fields(self) -> dict[str, Any]:
        return {"setting": self.setting}


class ConflictError(SettingError):
    """A well-formed value that is impossible together with the other settings."""


def as_text(value: object) -> str:
    """Format a value as `--set` accepts it."""
    return value if isinstance(value, str) else json.dumps(value, ensure_ascii=False, default=str)


def shorten(text: str) -> str:
    return text if len(text) <= SHOWN_MAX else f"{text[:SHOWN_MAX]}..."


def invalid(name: str, value: object, expected: str) -> SettingError:
    """Return the error for a value that is not what `expected` describes."""
    shown = repr(shorten(value)) if isinstance(value, str) else shorten(as_text(value))
    return SettingError(name, translate("error-invalid", field=name, value=shown, expected=expected))


def unknown(name: str, known: Iterable[str]) -> SettingError:
    """Return the error for an unknown setting, with the most similar of the `known` ones."""
    names, shown = list(known), shorten(name)
    last = shown.lower().replace("-", "_").rpartition(".")[2]
    matches = (
        [other for other in names if other.rpartition(".")[2] in (last, f"{last}_us")]
        or get_close_matches(shown, names, 1, 0.7)
        or [other for other in names if last and last in other]
        or [other for other in names if other in last.split("_")]
    )
    hint = translate("error-did-you-mean", name=matches[0]) if matches else translate("error-setting-list")
    return SettingError(name, translate("error-setting-unknown", setting=repr(shown), hint=hint))


def parse_text(name: str, value: object) -> Any:
    """Parse command-line text as a YAML value. Return any other value as it is."""
    if not isinstance(value, str):
        return value
    try:
        if value.strip() and len(value) <= BYTES_MAX:
            return read_document(value, name)[0]
    except ScenarioError:
        pass
    raise invalid(name, value, translate("error-setting-form-value"))


def parse_count(name: str, value: object, low: int, high: int) -> int:
    if type(value) is not int or not low <= value <= high:
        raise invalid(name, value, translate("error-setting-form-count", low=low, high=high))
    return value


def parse_duration(name: str, value: object, low_us: int = 0, high_us: int = 1 << 53) -> int:
    """Parse a duration into microseconds. It needs a unit, because `100` could mean any."""
    span_us = _to_us("0s" if str(value) == "0" else value)
    if span_us is None:
        raise invalid(name, value, translate("error-setting-form-duration"))
    if not low_us <= span_us <= high_us:
        raise invalid(name, value, translate("error-setting-form-between", low_us=low_us, high_us=high_us))
    return span_us


def parse_range(name: str, value: object, low_us: int, high_us: int) -> tuple[int, ...]:
    """Parse one duration, or two in ascending order: `150ms-300ms`, `1 to 2 s` or `[1s, 2s]`."""
    parts = list(value) if isinstance(value, list | tuple) else _RANGE.split(shorten(str(value)).strip())
    if len(parts) == 2 and not _UNIT.search(str(parts[0])) and (unit := _UNIT.search(str(parts[1]))):
        parts[0] = f"{parts[0]}{unit[0]}"
    if not 1 <= len(parts) <= 2 or any(_to_us(part) is None for part in parts):
        raise invalid(name, value, translate("error-setting-form-range"))
    spans_us = tuple(parse_duration(name, part, low_us, high_us) for part in parts)
    if spans_us[0] > spans_us[-1]:
        raise invalid(name, value, translate("error-setting-form-ascending"))
    return spans_us


def parse_percentiles(
    name: str, value: Mapping[Any, object], low_us: int, high_us: int
) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """Parse `{p50: 4ms, p99.9: 1s, max: 4s}` into ascending durations, and their ranks in parts per million."""
    points = {}
    for key, text in value.items():
        rank = str(key).lower()
        if match := _PERCENTILE.fullmatch(_RANK_NAMES.get(rank, rank)):
            points[round(float(match[1]) * ALL_PPM / 100)] = parse_duration(name, text, low_us, high_us)
    ranks = sorted(points)
    spans_us = [points[rank] for rank in ranks]
    if not ranks or len(ranks) < len(value) or 2 * ranks[0] > ALL_PPM or spans_us != sorted(spans_us):
        example = "{p50: 4ms, p99.9: 1s, max: 4s}"
        raise invalid(name, value, translate("error-setting-form-percentiles", example=example))
    return tuple(spans_us), tuple(ranks)


def _to_us(value: object) -> int | None:
    if not isinstance(value, str) or len(value) > SHOWN_MAX or not _UNIT.search(value.strip()):
        return None
    days, rest = match.groups() if (match := _DAYS.fullmatch(value)) else ("0", value)
    days_us, rest_us = duration_to_us(f"{days}h"), duration_to_us(re.sub("[µμ]", "u", rest or "0"))
    return None if days_us is None or rest_us is None else 24 * days_us + rest_us


def duration_text(span_us: int) -> str:
    """Format a duration exactly, as a setting accepts it: `150ms`, `1.5s`."""
    if not span_us:
        return "0"
    unit, size = (
        ("s", 1_000_000) if span_us >= 1_000_000 else ("ms", 1_000) if span_us >= 1_000 else ("us", 1)
    )
    whole, rest = divmod(span_us, size)
    return f"{whole}.{str(size + rest)[1:]}".rstrip("0").rstrip(".") + unit

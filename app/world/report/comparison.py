"""List the figures in which two reports differ."""

from __future__ import annotations

from msgspec import Struct

from app.i18n import show, translate, translate_code
from app.i18n.values import with_unit
from app.world.report.detectors import KINDS

NAMED_MAX = 3
_FIRST = (
    "violated_checks",
    "downtime_us",
    "is_down",
    "failed_requests",
    "unanswered_operations",
    "failed_tasks",
    "accepted_forgeries",
    "stale_reads",
    "overwritten_writes",
    *KINDS,
)


class ChangedFigure(Struct, frozen=True):
    """A figure, or the number of episodes of a kind, with its value and text in each run."""

    name: str
    label: str
    values: list[int | None]
    texts: list[str]


def changed_figures(one: dict[str, int | None], other: dict[str, int | None]) -> list[ChangedFigure]:
    """Return every figure that differs, the failures first."""
    return [
        _describe(name, [one[name], other[name]])
        for name in dict.fromkeys((*_FIRST, *one))
        if one[name] != other[name]
    ]


def changes_text(changed: list[ChangedFigure], runs: tuple[str, str]) -> str:
    """Name the first changes in a sentence."""
    if not changed:
        return translate("comparison-equal")
    parts = [
        translate("comparison-change", label=one.label, one=one.texts[0], other=one.texts[1])
        for one in changed[:NAMED_MAX]
    ]
    return translate("comparison-changes", one=runs[0], other=runs[1], changes="; ".join(parts))


def _describe(name: str, values: list[int | None]) -> ChangedFigure:
    if name in KINDS:
        label = translate("comparison-episodes", kind=translate_code("episode", f"name-{name}"))
    else:
        label = translate_code("comparison", f"figure-{name.replace('_', '-')}")
    texts = [_text(name, value) for value in values]
    if texts[0] == texts[1]:  # Only durations are rounded.
        texts = [f"{(value or 0) / 1_000:,.3f} ms" for value in values]
    return ChangedFigure(name, label, [None if value is None else int(value) for value in values], texts)


def _text(name: str, value: int | None) -> str:
    if value is None:
        return "-"
    if isinstance(value, bool):
        return translate("cli-yes" if value else "cli-no")
    if name.endswith("_milli"):
        return f"{value / 1_000:.3f}"
    return show(with_unit(name, value)) if value else "0"

"""Format measured values, with three significant digits."""

from __future__ import annotations

from collections.abc import Sequence
from math import floor, log10

from app.experiments.measure.estimates import NEVER
from app.i18n import translate

MILLION = 1_000_000
UNKNOWN = "\u2013"
_SPANS = (("d", 86_400), ("h", 3_600), ("min", 60), ("s", 1), ("ms", 0.001))


def plain(value: int | None) -> float | None:
    """Convert millionths to the unit. A censored value becomes None."""
    return None if value is None or value == NEVER else value / MILLION


def number_text(value: float) -> str:
    if not value:
        return "0"
    value = float(f"{value:.3g}")
    return f"{value:,.{max(0, 2 - floor(log10(abs(value))))}f}"


def percent_text(share: float | None) -> str:
    """Format a share so that two digits of its shortfall show: `87%`, `99.13%`."""
    if share is None:
        return UNKNOWN
    decimals = 0 if share >= 1 else min(10, max(0, -1 - floor(log10(1 - share))))
    return f"{share * 100:.{decimals}f}%"


def span_text(span_s: float | None, interval: Sequence[float] | None = None) -> str:
    """Format seconds in the largest unit of which they make two, with their interval: `12.2 h (12.1-12.3)`."""
    if span_s is None:
        return UNKNOWN
    symbol, size = next(
        (unit for unit in _SPANS if span_s >= (2 if unit[1] > 1 else 1) * unit[1]), _SPANS[-1]
    )
    low, high = (number_text(end / size) for end in interval or (0, 0))
    return f"{number_text(span_s / size)} {symbol}" + (f" ({low}\u2013{high})" if low != high else "")


def value_text(value: int | None, unit: str = "s", interval: tuple[int, int] | None = None) -> str:
    """Format millionths of seconds or of operations per second, and their interval: `1.10 s (1.07-1.13)`."""
    if value is None:
        return UNKNOWN
    if value == NEVER:
        return translate("measure-censored")
    size, symbol = (1_000, "ms") if unit == "s" and 0 < value < 999_500 else (MILLION, unit)
    text = f"{number_text(value / size)} {translate('measure-ops') if unit == 'ops/s' else symbol}"
    if interval is None or interval[1] == NEVER:
        return text
    return f"{text} ({number_text(interval[0] / size)}\u2013{number_text(interval[1] / size)})"

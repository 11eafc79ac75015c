"""Format a run's summary for `simulate` and `runs show`."""

from __future__ import annotations

from typing import Any

from app.cli.output import seconds
from app.i18n import translate
from app.i18n.columns import pad_left


def format_summary(summary: dict[str, Any], label_width: int = 17) -> str:
    """Format the downtime, and each line with its time."""
    rows = [(translate("summary-downtime"), seconds(summary["downtime_us"]))]
    rows += [(seconds(line["at_us"]), _printable(line["text"])) for line in summary["lines"]]
    if summary["omitted"]:
        rows.append(("", translate("summary-omitted", count=summary["omitted"])))
    return "\n".join(f"{pad_left(label, label_width)}  {text}" for label, text in rows)


def _printable(text: str) -> str:
    return "".join(character if character.isprintable() else " " for character in text)

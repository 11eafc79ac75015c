"""Fill in the chart of a lesson step."""

from __future__ import annotations

from math import inf

from app.teaching.script.errors import ScriptError, located
from app.teaching.script.player import Player
from app.teaching.script.schema import Bar, Chart


def resolve_chart(chart: Chart, player: Player) -> Chart:
    """Return the chart with its values, and its texts in every language. Raises ScriptError."""
    bars = []
    for index, bar in enumerate(chart.bars):
        with located("steps", player.index, "look", "chart", "bars", index):
            value = player.resolve(bar.value)
            if type(value) not in (int, float) or not 0 <= value < inf:
                raise ScriptError("script-bar-invalid", value=value)
        bars.append(Bar(player.format(bar.label), value))
    return Chart(player.format(chart.title), bars)

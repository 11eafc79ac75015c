"""Merge the periods without a leader and those of `app.world.outages`, as the timeline does."""

from __future__ import annotations

from msgspec import Struct

from app.world.summary.lines import Line, Lines

RECENT_MAX = 50
"""An overload is detected one client timeout after it began, so it can absorb outages that have ended since."""


class Downtime(Struct):
    """count: all outages. ended_us: the length of those that have ended. sources: what keeps the last one open."""

    count: int = 0
    ended_us: int = 0
    recent: list[Line] = []
    sources: list[str] = []

    @property
    def current(self) -> Line | None:
        """The outage that has not ended."""
        return self.recent[-1] if self.sources else None

    def begin(self, lines: Lines, source: str, seq: int, from_us: int) -> Line:
        """Begin an outage, or extend those that reach `from_us`."""
        line = None
        while self.recent and (self.recent[-1].until_us is None or self.recent[-1].until_us >= from_us):
            line = self.recent.pop()
            lines.changed[line.number] = None
            self.count -= 1
            self.ended_us -= line.length_us(line.at_us)
        line = line or lines.add(seq, from_us, "outage", "", {"causes": [], "workloads": []})
        line.at_us, line.until_us = min(line.at_us, from_us), None
        lines.changed[line.number] = line
        self.count += 1
        self.recent = [*self.recent[-RECENT_MAX:], line]
        if source not in self.sources:
            self.sources.append(source)
        return line

    def explain(self, lines: Lines, cause: str) -> None:
        """Add a cause to the current outage. A more specific cause replaces a general one."""
        if (line := self.current) is None:
            return
        causes = [*line.fields["causes"], cause]
        for general, specific in (("no-leader", "no-quorum"), ("stalled", "overloaded")):
            if specific in causes:
                causes = [specific if known == general else known for known in causes]
        line.code, line.fields["causes"] = causes[0], list(dict.fromkeys(causes))
        lines.changed[line.number] = line

    def end(self, lines: Lines, source: str, at_us: int) -> None:
        """End the current outage, unless another source keeps it open."""
        if source not in self.sources:
            return
        self.sources.remove(source)
        if self.sources:
            return
        line = self.recent[-1]
        line.until_us, lines.changed[line.number] = at_us, line
        self.ended_us += line.length_us(at_us)
        if at_us == line.at_us:
            lines.changed[self.recent.pop().number] = None
            self.count -= 1

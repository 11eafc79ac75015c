"""Merge the outages of all episodes, so that no time counts twice."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec import Struct

from app.world.report.lines import Line, Lines

RECENT_MAX = 100
"""An overload is detected one client timeout after it began, so it can absorb outages that have ended since."""
NAMED_MAX = 5
_NAMED_IN = {"workload": "workloads", "requests": "services"}


class Downtime(Struct):
    """The outages from `from_us` on.

    count: all outages. ended_us: the length of those that have ended. sources: what keeps the last one open.
    last_end_us: the latest end of any source. Ends can be reported late, and so out of order.
    """

    count: int = 0
    ended_us: int = 0
    recent: list[Line] = []
    sources: list[str] = []
    last_end_us: int = 0
    from_us: int = 0

    @property
    def current(self) -> Line | None:
        """The outage that has not ended."""
        return self.recent[-1] if self.sources else None

    def total_us(self, now_us: int) -> int:
        return self.ended_us + (self.current.length_us(now_us) if self.current else 0)

    def begin_range(self, lines: Lines, from_us: int) -> None:
        """Forget the time before `from_us`, and the causes of the current outage."""
        self.recent = [self.current] if self.current else []
        self.count, self.ended_us, self.from_us = len(self.recent), 0, from_us
        for line in self.recent:
            line.at_us, line.fields = from_us, {"causes": [], "workloads": []}
            lines.changed[line.number] = line

    def begin(self, lines: Lines, source: str, seq: int, from_us: int) -> Line:
        """Begin an outage, or extend those that reach `from_us`."""
        from_us, merged = max(from_us, self.from_us), list[Line]()
        while self.recent and (self.recent[-1].until_us is None or self.recent[-1].until_us >= from_us):
            merged.insert(0, line := self.recent.pop())
            lines.changed[line.number] = None
            self.count -= 1
            self.ended_us -= line.length_us(line.at_us)
        line = merged[0] if merged else lines.add(seq, from_us, "outage", "", {"causes": [], "workloads": []})
        line.at_us, line.until_us = min(line.at_us, from_us), None
        lines.changed[line.number] = line
        self.count += 1
        self.recent = [*self.recent[1 - RECENT_MAX :], line]
        if source not in self.sources:
            self.sources.append(source)
        for other in merged[1:]:
            for cause in other.fields["causes"]:
                self.explain(lines, cause, other.fields.get(_NAMED_IN.get(cause, ""), ()))
        return line

    def explain(self, lines: Lines, cause: str, affected: Sequence[str] = (), is_first: bool = False) -> None:
        """Add a cause to the current outage. A more specific cause replaces a general one.

        is_first: it was detected late, and began before the others.
        """
        if (line := self.current) is None:
            return
        causes = [cause, *line.fields["causes"]] if is_first else [*line.fields["causes"], cause]
        for general, specific in (("no-leader", "no-quorum"), ("stalled", "overloaded")):
            if specific in causes:
                causes = [specific if known == general else known for known in causes]
        line.code, line.fields["causes"] = causes[0], list(dict.fromkeys(causes))
        if field := _NAMED_IN.get(cause):
            line.fields[field] = list(dict.fromkeys([*line.fields.get(field, ()), *affected]))[:NAMED_MAX]
        lines.changed[line.number] = line

    def replace_cause(self, lines: Lines, old: str, new: str) -> None:
        """Correct a cause of the current outage."""
        line = self.recent[-1]
        line.fields["causes"] = [new if cause == old else cause for cause in line.fields["causes"]]
        self.explain(lines, new)

    def end(self, lines: Lines, source: str, at_us: int) -> None:
        """End the current outage, unless another source keeps it open."""
        if source not in self.sources:
            return
        self.sources.remove(source)
        self.last_end_us = at_us = max(at_us, self.last_end_us)
        if self.sources:
            return
        line = self.recent[-1]
        line.until_us, lines.changed[line.number] = at_us, line
        self.ended_us += line.length_us(at_us)
        if at_us <= line.at_us:
            lines.changed[self.recent.pop().number] = None
            self.count -= 1

"""Store what a comparison's link stands for, so that it outlasts both of its runs."""

from __future__ import annotations

import threading

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.change import Change
from app.experiments.repeat.plan import Plan
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.trial import Outcome
from app.history.measurements import Measurements
from app.server.repeat.caching import Recent

LINKS_MAX = 1_000
_PREFIXES = ("link ", "student-link ")
"""Students' links have their own limit, so that they cannot displace the lecturer's."""


class Side(Struct, frozen=True):
    """run: it may have been deleted. label: its scenario's. outcome: of that run.

    skips: a simulation with its own seed skips the quiet periods. source: the run that has its Secret values.
    """

    run: str
    label: str
    source: str
    plan: Plan
    outcome: Outcome
    skips: bool = False


class Link(Struct, frozen=True):
    """change: set if the second side repeats the first, whose source was then `source_until_us` long.

    episode: the one that was asked about. version: that of the outcomes. is_current: it also recorded the source.
    """

    sides: list[Side]
    subject: Subject | None
    source_until_us: int
    version: str
    is_current: bool = True
    change: Change | None = None
    episode: int | None = None
    owner: str = ""
    is_swapped: bool = False

    @property
    def plans(self) -> list[Plan]:
        return [side.plan for side in self.sides]

    def swapped(self) -> Link:
        return replace(self, sides=self.sides[::-1], is_swapped=not self.is_swapped)


class Links:
    def __init__(self, store: Measurements) -> None:
        self._store, self._recent = store, Recent[str, Link]()
        self._lock = threading.Lock()

    def get(self, one: str, other: str) -> Link | None:
        """Return the link of two runs, in this order."""
        if (link := self._recent.get(name := _name(one, other))) is None:
            if (
                found := next(
                    filter(None, (self._store.get(prefix + name, "") for prefix in _PREFIXES)), None
                )
            ) is None:
                return None
            link = self._recent[name] = msgspec.convert(found, Link, str_keys=True)
        return link if link.sides[0].run == one else link.swapped()

    def put(self, link: Link) -> None:
        name, prefix = _name(*(side.run for side in link.sides)), _PREFIXES[bool(link.owner)]
        with self._lock:  # In PostgreSQL, two transactions could insert the same name.
            self._store.put(prefix + name, "", msgspec.to_builtins(link, str_keys=True))
        self._store.trim(prefix, LINKS_MAX)
        self._recent[name] = link


def _name(*runs: str) -> str:
    return " ".join(sorted(runs))

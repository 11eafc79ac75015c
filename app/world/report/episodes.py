"""Keep the open and the recent episodes. Detectors refer to an episode by its kind and a subject of their choice."""

from __future__ import annotations

from collections.abc import Iterable

from msgspec import Struct
from msgspec.structs import astuple

from app.world.report.model import Cost, Episode

RECENT_MAX = 100
AFFECTED_MAX = 20


class Episodes(Struct):
    """open: by key. recent: the latest ended ones by number, with their keys. changed: None for a withdrawn one."""

    count: int = 0
    open: dict[str, Episode] = {}
    recent: dict[int, tuple[str, Episode]] = {}
    changed: dict[int, Episode | None] = {}
    counts: dict[str, int] = {}

    def add(self, key: str, episode: Episode) -> None:
        self.open[key] = self.changed[episode.number] = episode
        self.counts[episode.kind] = self.counts.get(episode.kind, 0) + 1

    def close(self, key: str, may_be_instant: bool) -> None:
        """Move an episode to the recent ones. A state that had neither a length nor a cost is withdrawn."""
        episode = self.open.pop(key)
        if episode.to_us == episode.from_us and episode.cost == Cost() and not may_be_instant:
            self.changed[episode.number] = None
            self.counts[episode.kind] -= 1
            return
        self.changed[episode.number], self.recent[episode.number] = episode, (key, episode)
        if len(self.recent) > RECENT_MAX:
            del self.recent[next(iter(self.recent))]

    def absorb(self, episode: Episode, key: str, keeps_downtime: bool = False) -> None:
        """Withdraw the ended episodes of a key that lie within `episode`, which was detected late and takes their cost."""
        for other_key, other in self.ended_since(episode.from_us):
            if other_key == key and other.from_us >= episode.from_us:
                if not keeps_downtime:
                    other.cost.downtime_us = 0
                episode.cost = Cost(*map(sum, zip(astuple(episode.cost), astuple(other.cost), strict=True)))
                del self.recent[other.number]
                self.changed |= {other.number: None, episode.number: episode}
                self.counts[other.kind] = max(0, self.counts.get(other.kind, 0) - 1)

    def ended_since(self, from_us: int) -> list[tuple[str, Episode]]:
        """Return the recent episodes that lasted until this time or longer, with their keys, the latest first."""
        return [item for item in reversed(self.recent.values()) if (item[1].to_us or 0) >= from_us]

    def update(
        self, episode: Episode, affected: Iterable[str] = (), reason: str | None = None, **details: object
    ) -> None:
        """Add to whom an episode affects, and replace its reason and these details."""
        before = episode.affected, episode.reason, episode.details
        after = (
            list(dict.fromkeys([*episode.affected, *affected]))[:AFFECTED_MAX],
            episode.reason if reason is None else reason,
            episode.details | details,
        )
        if after != before:
            episode.affected, episode.reason, episode.details = after
            self.changed[episode.number] = episode

"""Turn the changes of a report into changes of the cluster state, which digests ignore. README.md lists the entities."""

from __future__ import annotations

from itertools import repeat

from msgspec import to_builtins

from app.vocabulary.base import Changes, ClusterState, Fields
from app.vocabulary.ids import MS
from app.vocabulary.state import fold
from app.world.report.context import NEVER, Context
from app.world.report.model import VERSION, Episode
from app.world.report.problems import Problems

INTERVAL_US = 500 * MS
"""An episode's start and end are published at once. Its growing cost is published at most this often."""
_FIGURES = ("version", "measured_from_us", "downtime_us", "down_since_us", "manual_us", "authentication")
_KINDS = ("figures", "episode", "problem", "outage", "not-serving", "backends", "unavailable", "outcome")
_COUNTS = ("stale_reads", "overwritten_writes", "accepted_forgeries", "rejected_messages")


def is_current(state: ClusterState) -> bool:
    """Return whether a cluster state has a report of the current version."""
    return bool(state.get("figures", {}).get("run", {}).get("version") == VERSION)


def _removals(state: ClusterState) -> Changes:
    removals: Changes = [(kind, key, None) for kind in _KINDS for key in state.get(kind, ())]
    return [*removals, *[("tally", key, None) for key in ("service", "overload", "starvation")]]


class Publisher:
    """state: all that has been published. due_us: when the postponed changes are published.

    replacement: changes to attach to the next entry, before any others.
    """

    def __init__(self) -> None:
        self.state: ClusterState = {}
        self.due_us = NEVER
        self.replacement: Changes = []
        self._postponed: dict[int, Episode] = {}
        self._ended: dict[int, None] = {}
        self._figures: tuple[object, ...] = ()
        self._changes: Changes = []
        self._problems = Problems()

    def view(self) -> Changes:
        """Return the changes that create all published entities."""
        return [(kind, key, fields) for kind, some in self.state.items() for key, fields in some.items()]

    def replace(self, recorded: ClusterState) -> None:
        """Publish the whole report again, in place of the one in a state that another version has recorded."""
        self.replacement = [
            *_removals(recorded),
            *((kind, key, dict(one or {})) for kind, key, one in self.view()),
        ]

    def withdraw(self) -> Changes:
        """Return the changes that remove the report, even if `changes` has raised an error."""
        return [*_removals(self.state), *(change for change in self._changes if change[2] is None)]

    def changes(self, context: Context) -> Changes:
        """Return what has changed since the last call."""
        for change in context.shown:
            self._set(*change)
        if context.now_us >= self.due_us:
            postponed, self._postponed = self._postponed, {}
            self.due_us = context.now_us + INTERVAL_US if postponed else NEVER
            for episode in postponed.values():
                self._set("episode", str(episode.number), to_builtins(episode))
        for number, changed in context.episodes.changed.items():
            self._on_episode(context, number, changed)
        while self._ended and (number := next(iter(self._ended))) not in context.episodes.recent:
            self._on_episode(context, number, None)
        for line in context.lines.changed.values():
            if line is None or line.kind == "outage":
                self._set_outages(context)
                break
        self._set_figures(context)
        published = [int(key) for kind, key, _ in self._changes if kind == "episode"]
        for key, problem in self._problems.changes(context, published, self.state.get("backends", {})):
            self._set("problem", key, to_builtins(problem))
        changes, self._changes = self._changes, []
        return changes

    def _on_episode(self, context: Context, number: int, episode: Episode | None) -> None:
        shown = self.state.get("episode", {}).get(str(number))
        if (
            episode
            and shown
            and (shown["to_us"] is None) == (episode.to_us is None)
            and (shown["down_since_us"], shown["reason"]) == (episode.down_since_us, episode.reason)
            and shown["origins"] == to_builtins(episode.origins)
            and (shown["details"], shown["is_recovering"]) == (episode.details, episode.is_recovering)
            and [one["seq"] for one in shown["sustained_by"]] == [one.seq for one in episode.sustained_by]
        ):
            if self.due_us != NEVER:
                self._postponed[number] = episode
                return
            self.due_us = context.now_us + INTERVAL_US
        self._postponed.pop(number, None)
        self._set("episode", str(number), to_builtins(episode))
        if episode and episode.to_us is not None:
            self._ended[number] = None
        else:
            self._ended.pop(number, None)

    def _set_outages(self, context: Context) -> None:
        outages = {
            str(line.at_us): {
                "from_us": line.at_us,
                "to_us": line.until_us,
                "workloads": line.fields["workloads"],
            }
            for line in context.downtime.recent
        }
        for key in self.state.get("outage", {}) | outages:
            self._set("outage", key, outages.get(key))

    def _set_figures(self, context: Context) -> None:
        current = context.downtime.current
        times = context.measured_from_us, context.downtime.ended_us, current.at_us if current else None
        counts = map(context.counts.get, _COUNTS, repeat(0))
        figures = VERSION, *times, context.manual_us, context.is_authenticated, *counts
        if figures != self._figures:
            self._figures = figures
            self._set("figures", "run", dict(zip(_FIGURES + _COUNTS, figures, strict=True)))

    def _set(self, kind: str, key: str, fields: Fields | None) -> None:
        shown = self.state.get(kind, {}).get(key)
        if fields == shown:
            return
        if fields and shown:
            fields = {name: value for name, value in fields.items() if shown[name] != value}
        self._changes.append((kind, key, fields))
        fold(self.state, self._changes[-1:])

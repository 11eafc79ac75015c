"""Filter results and scores shared by equivalent pods."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import cached_property
from typing import Any

import numpy as np

from app.orchestration.scheduler.vectorised.affinity import AffinityCounts, normalise
from app.orchestration.scheduler.vectorised.cells import Cells, Column, View
from app.orchestration.scheduler.vectorised.matrix import Ints
from app.orchestration.scheduler.vectorised.rejections import AFFINITY, Codes, DomainLimit
from app.orchestration.scheduler.vectorised.reserved import NominatedNodes
from app.orchestration.scheduler.vectorised.spreading import HardSpread
from app.orchestration.scheduler.vectorised.table import BALANCED, FIT, Table, Totals

Part = tuple[int, int, int]
"""(raw, normalised, weighted)."""

PluginScore = int | tuple[int, int]
"""A plugin's score for a node: raw, or (raw, normalised) if it depends on the other nodes."""

CACHED_ROWS_MAX = 1_024
"""Maximum number of cached score rows."""


class Case:
    """The cached state for one class of equivalent pods.

    Attributes:
        table: Shared by all pods with the same requests.
        hard, self_match: The hard spread constraints, and whether each matches the pod itself.
        cells: The scores that are normalised across nodes, including spreading.
        affinity: Inter-pod affinity.
        row_templates: Score row templates, by the plugins that vary between nodes.
        nominated_by_priority: By priority, the filter results of nodes with nominated pods.
        has_had_limits: Existing pods have caused rejections.
    """

    def __init__(self, table: Table, cells: Cells) -> None:
        self.table = table
        self.cells = cells
        self.hard: HardSpread | None = None
        self.self_match: tuple[bool, ...] = ()
        self.has_had_limits = False
        self.affinity: AffinityCounts | None = None
        self.nominated_by_priority: dict[int, NominatedNodes] = {}
        self.row_templates: dict[Any, RowTemplate] = {}

    @property
    def outdated(self) -> bool:
        """Whether a taint change invalidated the set of eligible nodes."""
        return self.cells.outdated or (self.hard is not None and self.hard.outdated)

    @property
    def depends_on_pods(self) -> bool:
        """Whether a filter depends on the existing pods."""
        affinity = self.affinity
        return self.hard is not None or (affinity is not None and affinity.filtering)

    def catch_up(self) -> None:
        """Apply the changes since the last call."""
        self.table.catch_up()
        if self.affinity is not None:
            self.affinity.catch_up()
        if self.cells.soft is not None:
            self.cells.soft.catch_up()

    def limits(self) -> list[DomainLimit]:
        """Return the filter limits that depend on existing pods."""
        limits = [] if self.hard is None else self.hard.domain_limits(self.self_match)
        if self.affinity is not None:
            limits += self.affinity.limits()
        if limits and not self.has_had_limits:
            self.has_had_limits = True
            self.cells = Cells(self.table, self.cells.soft)  # the previous cells are shared with other cases
        return limits


class NodeScores:
    """One cycle's results for every node.

    Attributes:
        totals: Negative where the pod does not fit.
        view: The cells rejected because of existing pods, if any.
        nominated: Rejections caused by nominated pods.
        columns: (raw, normalised) scores by cell.
        affinity_scores: InterPodAffinity scores by node.
        only: The only node evaluated, or None for all.
    """

    def __init__(self, case: Case, nominated: NominatedNodes, only: int | None = None) -> None:
        self.table = table = case.table
        self.nominated = nominated
        self.only = only
        self.row_templates = case.row_templates
        self.columns: dict[str, Column] = {}
        self.affinity_scores: tuple[Ints, Ints] | None = None
        self.view: View | None = None
        limits = case.limits()
        self.cells = cells = case.cells
        refused = self._refused()
        totals = table.totals
        if limits or cells.soft is not None or table.statics.version:
            view = cells.catch_up(limits)
            self.view = view if view.refused else None
            hist = cells.hist
            if refused is not None:
                hist = hist - np.bincount(cells.of.take(refused), minlength=len(hist))
            by_cell, self.columns = cells.scores(hist, view)
            totals = totals + by_cell.take(cells.of)
        if refused is not None:
            totals = totals.copy() if totals is table.totals else totals
            totals[refused] = table.infeasible_score
        self.totals: Totals = totals
        raws = case.affinity.raw_scores() if case.affinity is not None and AFFINITY in table.weights else None
        if raws is not None:
            self._add_affinity_scores(raws)

    @cached_property
    def codes(self) -> Codes | None:
        """Rejection codes of the otherwise feasible nodes that existing pods rule out, or None."""
        return None if self.view is None else self.view.codes.take(self.cells.of)

    def rejection_counts(self) -> list[int]:
        """Count the nodes rejected with each code, starting at code 1."""
        numbers: list[int] = [] if self.view is None else (self.view.members @ self.cells.hist).tolist()
        return numbers

    @property
    def rejected_by_nominated(self) -> Ints:
        """Indexes of the nodes rejected because of nominated pods."""
        return (self.nominated.plugin_numbers > 0).nonzero()[0]

    def _refused(self) -> Ints | None:
        """Return the indexes of the nodes that nominated pods rule out or that are not evaluated."""
        if self.only is None:
            return self.rejected_by_nominated if self.nominated.refused else None
        others = np.ones(len(self.table.lack), np.bool_)
        others[self.only] = self.nominated.plugin_numbers[self.only] > 0
        return np.flatnonzero(others)

    def _add_affinity_scores(self, raws: Ints) -> None:
        fits = self.totals >= 0
        if fits.any():
            scores = normalise(raws, fits)
            self.affinity_scores = raws, scores
            self.totals = self.totals + (self.table.weights[AFFINITY] * scores * fits).astype(
                self.totals.dtype
            )

    def row_template(self) -> RowTemplate:
        """Return the score row template, with the scores common to all nodes filled in."""
        key = (*self.columns, self.affinity_scores is None)
        found = self.row_templates.get(key)
        if found is None:
            table = self.table
            compared = [*self.columns] if self.affinity_scores is None else [*self.columns, AFFINITY]
            same = {name: score for name, score in table.same.items() if name not in self.columns}
            uneven = [name for name in table.columns if name not in same or table.statics.varies[name]]
            found = self.row_templates[key] = RowTemplate(table.weights, same, [*uneven, *compared])
        return found

    def plugin_scores(self, name: str, shown: Ints) -> list[PluginScore]:
        """Return the plugin's scores for the `shown` nodes."""
        if name in self.columns:
            raws, scores = self.columns[name]
            cells = self.cells.of.take(shown).tolist()
            if isinstance(raws, list):
                return [(raws[cell], scores[cell]) for cell in cells]
            return [(int(raws[cell]), int(scores[cell])) for cell in cells]
        if name == AFFINITY and self.affinity_scores is not None:
            raws, scores = self.affinity_scores
            return list(zip(raws.take(shown).tolist(), scores.take(shown).tolist(), strict=True))
        table = self.table
        plugin_scores: Any = (
            table.fit
            if name == FIT
            else table.balance_scores
            if name == BALANCED
            else table.statics.raws[name]
        )
        found: list[PluginScore] = plugin_scores.take(shown).tolist()
        return found


class RowTemplate:
    """A template for a node's score row, in the profile's plugin order.

    same, added: the normalised scores that are equal on all nodes, and their weighted sum.
    open: the plugins whose scores vary.
    filled: cached rows by the varying scores, so that equal nodes share one.
    """

    def __init__(self, weights: Mapping[str, int], same: Mapping[str, int], differing: Sequence[str]) -> None:
        self.weights = weights
        self.same = same
        self.added = sum([weights[name] * score for name, score in same.items()])
        self.scores: dict[str, Part | None] = {
            name: None if name in differing else (0, same[name], weight * same[name])
            for name, weight in weights.items()
            if name in differing or name in same
        }
        self.open = [name for name, part in self.scores.items() if part is None]
        self.filled: dict[tuple[PluginScore, ...], dict[str, Part | None]] = {}

    def fill(self, node_scores: tuple[PluginScore, ...]) -> dict[str, Part | None]:
        """Build and cache the row for the given scores of the varying plugins."""
        if len(self.filled) > CACHED_ROWS_MAX:
            self.filled.clear()
        found = self.filled[node_scores] = self.scores.copy()
        for name, plugin_score in zip(self.open, node_scores, strict=True):
            raw, score = (
                plugin_score
                if isinstance(plugin_score, tuple)
                else (plugin_score, self.same.get(name, plugin_score))
            )
            found[name] = raw, score, self.weights[name] * score
        return found

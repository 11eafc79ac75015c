"""Judge a comparison: what became of its subject, and whether the second side is better as a whole."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Literal

from app.experiments.repeat.effect import deviations
from app.experiments.repeat.fairness import (
    SLOWDOWN,
    Advantage,
    Pairs,
    advantage_of,
    early_action,
    given_names,
    missed_action,
    paired_figures,
    skipped_action,
)
from app.experiments.repeat.plan import Plan
from app.experiments.repeat.recovery import ends_broken
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.verdict import Finding, Verdict, compare_figures, deciding, overall

SEEDS_MIN = 7
"""With fewer, even a unanimous sign test is not significant."""
ADDED_SEEDS_FACTOR = 4
"""While the evidence is one-sided, the seeds are doubled, up to this many times the first number."""
SIMILAR = 0.1
SLIGHT = 0.2
"""A gain is slight if it removes less than this share of the subject."""
_WORK = ("job_us", "request_mean_us", "operation_mean_us")

Fate = Literal["gone", "shorter", "same", "longer", "new", "unclear", "absent", "too-early"]


class Judgement:
    """The verdict on the second of two plans, from their outcomes with the same seeds.

    main: the finding about the subject, or else about the user's work.
    advantage: why the side `favoured` faced another test, if that may explain the result.
    is_void: the change did not take effect, so it gets no credit.
    broken_seeds: those in which the subject's object ends down or failed on the second side.
    is_futile: a figure improved, but most seeds end that way, so the change gets no credit either.
    """

    def __init__(self, plans: Sequence[Plan], subject: Subject | None, pairs: Pairs) -> None:
        self.plans, self.subject, self.pairs = plans, subject, pairs
        self.given_names = given_names(plans)
        self.figures = [paired_figures(plans, subject, pair, self.given_names) for pair in pairs]
        self.findings = compare_figures(self.figures)
        self.by_name = {one.name: one for one in self.findings}
        self.main = self._main()
        is_idle = not (
            subject or any(plan.actions for plan in plans) or plans[0].scenario().clients.per_1000_s
        )
        self.verdict: Verdict = overall(self.findings, is_idle)
        self.fate = self._fate()
        self.favoured, self.advantage = self._advantage()
        if subject and (self.verdict, self.fate) == ("better", "gone"):
            self.advantage = self.advantage or missed_action(plans, subject.episode)
        if self.advantage:
            self.verdict = "mixed" if self.advantage.reason == "less-work" else "unclear"
        elif self.fate == "too-early" or (
            self.verdict == "not-exercised" and self.fate == "same" and subject
        ):
            self.verdict = "unclear"
        self.deviations = list(deviations(plans, pairs))
        self.is_void = self._is_void()
        if self.is_void and not any(finding.burdens(side) for finding in self.findings for side in (0, 1)):
            self.verdict = "unclear"
        self.broken_seeds = sum(ends_broken(plans[1], subject, pair[1]) for pair in pairs) if subject else 0
        self.is_futile = self.is_broken and (self.verdict == "better" or self.fate in ("gone", "shorter"))
        if self.is_futile:
            self.fate = "unclear"
            self.verdict = "unclear" if self.verdict == "better" else self.verdict

    @property
    def is_broken(self) -> bool:
        return 2 * self.broken_seeds > len(self.pairs)

    @cached_property
    def as_asked(self) -> Judgement:
        """The judgement on the episode that the user asked about, which a remedy need not address."""
        asked = self.subject.asked if self.subject else None
        return Judgement(self.plans, asked, self.pairs) if asked else self

    @property
    def helps(self) -> bool:
        """Whether the change gets credit for reducing the subject."""
        return self.fate in ("gone", "shorter") and self.verdict != "unclear"

    @property
    def gain(self) -> float:
        """The share of the subject that the change removes. Ending one that would go on is never a slight gain."""
        old, new = (mean or 0 for mean in self.main.means)
        if not (self.helps and old):
            return 0
        flag = "is_ongoing" if self.subject else self.main.measure.open_if
        ended = sum(bool(before.get(flag)) - bool(after.get(flag)) for before, after in self.figures)
        return max(1 - new / old, SLIGHT if 2 * ended > len(self.pairs) else 0)

    def _advantage(self) -> tuple[int, Advantage | None]:
        for side in (1, 0):
            if early := early_action(side, self.plans, self.pairs):
                return side, early
        if self.verdict in ("better", "worse"):
            side = int(self.verdict == "better")
            lead = max(abs(sum(finding.signs)) for finding in deciding(self.findings))
            return side, skipped_action(side, self.plans, self.pairs, lead) or advantage_of(
                side, self.plans, self.pairs
            )
        # A skipped action can also be why a side looks no worse, or better in part.
        for side, loss in ((1, "worse"), (0, "better")):
            skipped = skipped_action(side, self.plans, self.pairs, len(self.pairs))
            if skipped and self.main.trend != loss:
                return side, skipped
        return 0, None

    def _is_void(self) -> bool:
        """Return whether added pods did not last, and in most seeds did not solve the problem while they ran."""
        has_void_change = any(deviation.is_void for deviation in self.deviations)
        if not has_void_change or self.plans[0].scenario_text != self.plans[1].scenario_text:
            return False
        unsolved = sum(all(side.get("is_ongoing") for side in pair) for pair in self.figures)
        return 2 * unsolved > len(self.figures) or self.main.trend not in ("better", "worse")

    @property
    def is_conclusive(self) -> bool:
        """Whether the first seeds suffice: each value of one side beats all of the other's, and nothing points back.

        With seven seeds, luck separates the sides 2 times in 3,432 (an exact rank-sum test).
        """
        sign = -1 if self.verdict == "better" else 1
        if self.main.trend != self.verdict or set(self.main.signs) != {sign}:
            return False
        low, high = ([value or 0 for value in side] for side in self.main.values[::sign])
        return max(low) < min(high) and not any(
            -sign in one.endings or (one.is_promising and sign * sum(one.signs) < 0)
            for one in self.findings
            if one.measure.role == "failure"
        )

    def next_count(self, planned: int, most: int) -> int:
        """Return how many seeds the verdict needs, which is their present number once it is final."""
        count = len(self.pairs)
        if count < planned:
            return count if self.is_conclusive else planned
        return max(count, min(2 * count, most)) if self.needs_more_seeds else count

    @property
    def needs_more_seeds(self) -> bool:
        if self.is_void:
            return False
        return self.main.is_promising or (
            self.verdict == "unclear"
            and (self.by_name["downtime_us"].is_promising or bool(self.likely_losses))
        )

    @property
    def likely_losses(self) -> list[Finding]:
        """The figures that are probably worse, but need more seeds to decide the verdict."""
        return [finding for finding in self.findings if finding.leaning > 0 and finding.measure.property]

    def _main(self) -> Finding:
        if self.findings[0].name == SLOWDOWN:
            return self.findings[0]
        if self.subject is None:
            work = (self.by_name[name] for name in _WORK)
            return next((one for one in work if any(one.means)), self.by_name["downtime_us"])
        own, total = self.findings[0], self.by_name[self.subject.cost or "downtime_us"]
        if self.subject.is_outage and own.trend in ("better", "worse") and total.trend != own.trend:
            longer = own.trend == "worse"
            if (own.means[longer] or 0) >= (1 - SIMILAR) * (total.means[longer] or 0):
                own.trend = total.trend  # Another outage has taken its place.
                return total
        is_total = (self.subject.cost or self.subject.is_outage) and total.trend == own.trend
        return total if is_total and total.values == own.values else own

    def _fate(self) -> Fate:
        main = self.main
        old, new = (mean or 0 for mean in main.means)
        if main.trend == "better":
            return "shorter" if new else "gone"
        if main.trend == "worse":
            return "longer" if old else "new"
        is_pending = 2 * sum(any(side["is_pending"] for side in pair) for pair in self.figures) > len(
            self.pairs
        )
        if is_pending and not deciding(self.findings):
            return "too-early"
        if not (old or new):
            return "absent"
        return "same" if abs(new - old) <= SIMILAR * max(old, new) and not is_pending else "unclear"

"""Choose the steps of a talk: each kind of failure once, from its cause to its recovery, before any repetition."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator

from app.teaching.drafts.model import Candidate, telling

STEPS_MAX, HARMLESS_STEPS, SHORT_STEPS = 18, 14, 10
"""The lengths up to which failures, harmless actions and repetitions are added, without the opening and the closing."""
SPARE_STEPS = 2
"""Beyond `STEPS_MAX`, for a failure without its recovery, or else for a detection."""
_FIXES = ("manifest-submitted", "api-request", "add-node")
Incident = list[Candidate]


def select(candidates: list[Candidate]) -> list[Candidate]:
    """Return the candidates to tell. They are given and returned in order of time."""
    if _length(candidates) <= SHORT_STEPS:
        return candidates
    selection = _Selection(candidates)
    incidents = sorted(_incidents(candidates), key=lambda incident: min(map(_rank, incident)))
    failures = [incident for incident in incidents if incident[-1].role == "harm"]
    for incident in failures:
        if selection.has_new_kind(member for member in incident if member.role == "harm"):
            if not selection.add_thread(incident, STEPS_MAX):
                selection.add(incident, STEPS_MAX + SPARE_STEPS)
    for incident in failures:
        if selection.has_new_kind(incident):
            selection.add_thread(incident, STEPS_MAX)
    selection.add_detections()
    for incident in incidents:
        if selection.has_new_kind(incident):
            selection.add_thread(incident, HARMLESS_STEPS)
    selection.add_detections()
    for incident in incidents:
        selection.add_thread(incident, SHORT_STEPS)
    selection.add_scalings()
    return [candidate for candidate in candidates if candidate in selection.chosen]


class _Selection:
    def __init__(self, candidates: list[Candidate]) -> None:
        self.chosen = {candidate for candidate in candidates if candidate.kind == "website"}
        self._candidates = candidates
        self._detections: list[Candidate] = []

    def has_new_kind(self, more: Iterable[Candidate]) -> bool:
        return not {candidate.kind for candidate in more} <= {candidate.kind for candidate in self.chosen}

    def add(self, more: Iterable[Candidate], most: int) -> bool:
        """Add all or none, and return whether they fit."""
        extended = self.chosen.union(more)
        if _length(extended) > most:
            return False
        self.chosen = extended
        return True

    def add_thread(self, incident: Incident, most: int) -> bool:
        if _length(self.chosen) >= most:
            return False
        thread = _thread(incident, self._candidates)
        if not self.add((member for member in thread if member.role != "detection"), most):
            return False
        self._detections += [member for member in thread if member.role == "detection"]
        return True

    def add_detections(self) -> None:
        """Add the first detection of each kind in the chosen threads."""
        for detection in sorted(self._detections, key=lambda candidate: candidate.at_us):
            if self.has_new_kind([detection]):
                self.add([detection], STEPS_MAX + SPARE_STEPS)

    def add_scalings(self) -> None:
        """Add the last scaling before each step that counts a workload's pods, so that the counts add up."""
        latest: dict[str, Candidate] = {}
        for candidate in self._candidates:
            if candidate.kind == "scaled":
                latest.update(dict.fromkeys(candidate.about, candidate))
            elif candidate in self.chosen and candidate.kind in ("served", "ready"):
                self.chosen.update(latest[name] for name in candidate.about & latest.keys())


def _rank(candidate: Candidate) -> float:
    return math.inf if candidate.rank is None else candidate.rank


def _length(candidates: Iterable[Candidate]) -> int:
    return sum(candidate.is_step for candidate in candidates)


def _incidents(candidates: list[Candidate]) -> list[Incident]:
    """Add the harm of each incident to the step of its cause. A harm without one stands alone."""
    actions = [candidate for candidate in candidates if candidate.lines]
    incidents = {one: [one] for one in candidates if one.role in ("setup", "action") or one.lines}
    for harm in (candidate for candidate in candidates if candidate.role == "harm"):
        incidents.setdefault((harm.cause and telling(actions, *harm.cause)) or harm, []).append(harm)
    return list(incidents.values())


def _thread(incident: Incident, candidates: list[Candidate]) -> list[Candidate]:
    """Extend an incident with the introduction of what it affects, and with what follows until each has recovered."""
    thread = list(incident)
    for member in incident:
        index = candidates.index(member)
        for name in sorted(member.about):
            thread += [other for other in candidates[:index] if other.role == "setup" and name in other.about]
            if member.role != "repair":
                thread += _until_recovery(member, name, candidates[index + 1 :])
        if member.episode and member.episode.to_us:
            actions = [
                other for other in candidates[index:] if other.lines and other.at_us <= member.episode.to_us
            ]
            thread += [last for last in actions[-1:] if last.role == "repair" or last.kind.startswith(_FIXES)]
    return thread


def _until_recovery(start: Candidate, name: str, later: list[Candidate]) -> Iterator[Candidate]:
    """Yield the last response of each kind that concerns `name`, and its recovery."""
    responses: dict[str, Candidate] = {}
    for candidate in later:
        if name not in candidate.about:
            continue
        if candidate.role == "action" and start.role != "harm":
            break
        if candidate.role not in ("action", "harm"):
            responses[candidate.kind] = candidate
        if candidate.role == "recovery":
            break
    yield from responses.values()

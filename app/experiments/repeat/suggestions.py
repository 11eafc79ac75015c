"""Look up the usual remedies for an episode. They are questions: only a simulation can answer them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress

from msgspec.structs import replace

from app.experiments.repeat import remedy_table as table
from app.experiments.repeat.ideas import Case, Idea, Suggestion
from app.experiments.repeat.plan import Plan
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.workloads import MALFORMED
from app.faults import FAULTS
from app.i18n import translate
from app.vocabulary.fault_effects import FaultEffect
from app.world.report.detectors.sustaining import is_about_kubernetes
from app.world.report.incidents import COSTS, incident_key, ranked
from app.world.report.inventory import WORKLOADS
from app.world.report.model import Action, Episode

SUGGESTIONS_MAX = 5
ADDRESSED_MAX = 12


def suggest(plan: Plan, subject: Subject | None, episodes: Sequence[Episode]) -> list[Suggestion]:
    """Return the changes for a subject and the other episodes of its incident, or else for the user's work."""
    lists = []
    for episode in _addressed(plan, subject, episodes):
        case = Case(plan, episode, episodes)
        lists += [_fitted(case, row) for row in rows_for(episode)]
    if subject is None:
        case = Case(plan, None, episodes)
        lists.append(
            _fitted(case, table.FOR_REQUESTS + table.FOR_WORK if case.requests.rate else table.FOR_WORK)
        )
    return _shortlist(lists)


def rows_for(episode: Episode) -> list[table.Row]:
    """Return the rows that apply to an episode. The repairs of its causes come last."""
    kind = table.BY_KIND[episode.kind]
    actions = [action for action in (episode.cause, *episode.sustained_by) if action]
    effects = [table.BY_EFFECT[effect_of(action)] for action in actions] or [table.UNKNOWN_CAUSE]
    rows = [
        table.BY_REASON.get(episode.reason, ()),
        *(effect.designs.get(kind.object, ()) for effect in effects),
        kind.remedies,
        table.FOR_PODS if is_about_kubernetes(episode) else table.FOR_REPLICAS,
        *(effect.repairs for effect in effects),
    ]
    return list(dict.fromkeys(rows))


def unsimulated(episode: Episode) -> str:
    """Return a sentence about a usual remedy that cannot be simulated, or ""."""
    message = table.UNSIMULATED.get(episode.reason or episode.kind)
    return translate(message) if message else ""


def effect_of(action: Action) -> FaultEffect:
    """Return the effect of the fault that an action began. Without a command, the action is the fault's event."""
    if action.arguments.get("way", "both") != "both":
        return "cuts-links"  # A node that is isolated in one direction is still in touch with the others.
    for fault in FAULTS:
        if action.code == "fault-began":
            if action.arguments.get("fault") == fault.name:
                return fault.effect
        elif action.code in (fault.begin_tag, fault.sentence):
            return fault.effect
    return table.LIKE_FAULTS.get(action.code, "none")


def _addressed(plan: Plan, subject: Subject | None, episodes: Sequence[Episode]) -> list[Episode]:
    """Return the subject, and the worst episode of each other problem in its incident.

    Those that last come before those that are counted, because they show a remedy at work.
    """
    found = {_problem(subject.episode): subject.episode} if subject else {}
    for episode in sorted(ranked(episodes, plan.until_us), key=lambda episode: episode.kind in COSTS):
        key = _problem(episode)
        if key not in found and (subject is None or incident_key(episode) == incident_key(subject.episode)):
            found[key] = episode
        if len(found) == ADDRESSED_MAX:
            break
    return list(found.values())


def _problem(episode: Episode) -> tuple[str, ...]:
    """Return what episodes with the same remedies have in common."""
    return episode.kind, episode.reason, *(name for name in episode.affected if name.startswith(WORKLOADS))


def _fitted(case: Case, ideas: Iterable[Idea]) -> list[Suggestion]:
    found = []
    for idea in ideas:
        with suppress(*MALFORMED):  # A run also records the manifests that were rejected.
            found += [replace(suggestion, episode=case.episode) for suggestion in idea(case)]
    return found


def _shortlist(lists: Sequence[Sequence[Suggestion]]) -> list[Suggestion]:
    """Keep the order, but drop the least usual remedies of each list first, so that no list crowds out another."""
    by_code: dict[str, Suggestion] = {}
    ranks: dict[str, int] = {}
    for suggestions in lists:
        for rank, suggestion in enumerate(suggestions):
            equal = (code for code, known in by_code.items() if known.change == suggestion.change)
            code = next(equal, suggestion.code + suggestion.fields.get("field", ""))
            by_code.setdefault(code, suggestion)
            ranks[code] = min(rank, ranks.get(code, rank))
    kept = sorted(ranks, key=lambda code: ranks[code])[:SUGGESTIONS_MAX]
    return [suggestion for code, suggestion in by_code.items() if code in kept]

"""Find the changes that have a verdict for a run, so that a talk can show them without simulating them again."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import partial

import msgspec

from app.experiments.repeat.plan import Plain
from app.experiments.repeat.remedy_list import TestedChange, describe_row, rank, title_of
from app.history.ownership import creator
from app.i18n import translate_code
from app.runs.info import field_of, is_talk, parent_of
from app.server.common.offload import call_in_thread
from app.server.control import RunControl
from app.server.repeat.remedies import Remedies
from app.server.repeat.repetitions import Repetitions
from app.world.report.incidents import incident_key
from app.world.report.text import cause_text


class TestedChanges:
    """The rows of the lists that are still in memory, and the comparisons that were watched. Raises RefusedError."""

    def __init__(self, runs: RunControl, remedies: Remedies, repetitions: Repetitions) -> None:
        self._runs, self._remedies, self._repetitions = runs, remedies, repetitions

    def of(self, run: str, incidents: Collection[str] | None = None) -> list[Plain]:
        """List those of a run or of a talk's source, the best first. incidents: the keys of those to consider."""
        origin = self._runs.stored(run).origin
        run = field_of(origin, "source") if is_talk(origin) else run
        if self._runs.archive.get(run) is None:
            return []
        found: dict[tuple[bytes, str | None], Plain] = {}
        for one in sorted([*self._remedies.judged(run), *self._watched(run)], key=lambda one: rank(one.row)):
            key = incident_key(one.subject.episode) if one.subject else None
            if one.row["verdict"] and (incidents is None or key in incidents):
                found.setdefault((msgspec.json.encode(one.change), key), _describe(run, one))
        return list(found.values())

    def _watched(self, run: str) -> Iterator[TestedChange]:
        archive = self._runs.archive
        for side in archive.get_many(archive.rebuildable(run, creator.get().owner)):
            link = self._repetitions.links.get(parent_of(side.origin), side.run)
            if link and link.change and link.version == self._repetitions.results.version:
                seeds = self._repetitions.results.seeds_of(link.plans)
                title, pairs = title_of(link.plans[0], link.change, None), seeds.pairs(seeds.stored.finished)
                row = call_in_thread(partial(describe_row, title, link.plans, link.subject, pairs))
                yield TestedChange(link.change, link.source_until_us, link.episode, link.subject, row)


def _describe(run: str, tested: TestedChange) -> Plain:
    origins = tested.subject.episode.origins if tested.subject else []
    return {
        "run": run,
        "until_us": tested.until_us,
        "episode": tested.episode,
        "change": msgspec.to_builtins(tested.change, str_keys=True),
        "title": tested.row["title"],
        "problem": translate_code("episode", f"name-{tested.subject.episode.kind}") if tested.subject else "",
        "cause": cause_text(origins[0], "") if origins else "",
        "label": tested.row["label"],
    }

"""Store what a comparison's link stands for, so that it outlasts both of its runs."""

from __future__ import annotations

from functools import partial

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.experiments.repeat.change import Change
from app.experiments.repeat.inputs import action_text, differing_inputs, distinct_changes, side_names
from app.experiments.repeat.legacy import convert_link
from app.experiments.repeat.plan import Plain, Plan
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.trial import Outcome
from app.formats.parts import join, split
from app.history.database import call_with_retry
from app.history.ownership import creator, owners_of
from app.i18n.language import LANGUAGES, use_locale
from app.scenarios import ScenarioError
from app.server.common.errors import RefusedError
from app.server.common.offload import call_in_thread
from app.server.common.permissions import writes
from app.server.common.run_names import change_name
from app.server.control import RunControl
from app.server.repeat.caching import Recent
from app.server.repeat.results import result_key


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
    """Its methods raise DatabaseUnavailableError."""

    def __init__(self, runs: RunControl) -> None:
        self._runs, self._archive, self._store = runs, runs.archive, runs.archive.links
        self._decoded = Recent[bytes, Link]()

    def get(self, one: str, other: str) -> Link | None:
        """Return the link of two runs, in this order."""
        if (root := self._store.root((one, other))) is None:
            return None
        if (link := self._decoded.get(root)) is None:
            if (stored := self._store.get((one, other))) is None:
                return None
            link = call_in_thread(lambda: msgspec.convert(convert_link(join(stored)), Link, str_keys=True))
            self._decoded[stored.root] = link
        return link if link.sides[0].run == one else link.swapped()

    def put(self, link: Link) -> None:
        """Store a link, and the name of its change with the changed side."""
        link = link.swapped() if link.is_swapped else link
        runs = [side.run for side in link.sides]
        content = call_in_thread(lambda: split(msgspec.to_builtins(link, str_keys=True)))
        key, names = call_in_thread(lambda: (result_key(link.plans), change_names(link)))
        source = self._archive.get(link.sides[0].source)
        titles = call_in_thread(lambda: _titles(link, names, source.name if source else ""))

        def store() -> None:
            self._store.put(runs, link.owner, _encoded(titles), key, content)
            self._archive.set_change(runs[1], _encoded(names))

        call_with_retry(store, only_transient=True)

    def listed(self, student: str) -> list[Plain]:
        """Return the links of a student, or for "" those of no student, newest first."""
        return [
            {
                "runs": link.runs,
                "change": change_name(link.change),
                "stored_at": link.stored_at,
                "bytes": link.size,
            }
            for link in self._store.newest(owners_of(student))
        ]

    @writes
    def delete(self, one: str, other: str) -> None:
        """Delete a link, and the unused sides that any link has made of its source. A student may delete only their own.

        Raises RefusedError.
        """
        link = self.get(one, other)
        if link is None or creator.get().student not in ("", link.owner):
            raise RefusedError("link-unknown", 404)
        call_with_retry(lambda: self._store.delete((one, other)), only_transient=True)
        for run in self._archive.rebuildable(link.sides[0].source, link.owner):
            is_needed = self._store.has_run(run) or (run not in (one, other) and self._runs.hub.watched(run))
            if not is_needed:
                self._runs.call_in_loop(partial(self._runs.registry.discard_expired, run), run=run)
        self._archive.cleanup.start()


def change_names(link: Link) -> dict[str, str]:
    """Name the second side's change in each language."""
    names = {}
    for language in LANGUAGES:
        with use_locale(language):
            try:
                changes = distinct_changes(differing_inputs(link.plans[0], link.plans[1], True))
            except ScenarioError:
                break
            names[language] = side_names(changes)[1] if changes else ""
    return names


def _titles(link: Link, names: dict[str, str], source_name: str) -> dict[str, str]:
    """Add what tells links apart: the action that caused the subject, or else the first, and the source's name."""
    cause = link.subject.episode.cause if link.subject else None
    actions = link.plans[0].actions
    causes = [step for step in actions if cause and step.may_be(cause)]
    titles = {}
    for language, name in names.items():
        with use_locale(language):
            parts = [name, *map(action_text, (causes or actions)[:1]), source_name]
        titles[language] = " · ".join(filter(None, parts)) if name else ""
    return titles


def _encoded(names: dict[str, str]) -> str:
    return msgspec.json.encode(names).decode()

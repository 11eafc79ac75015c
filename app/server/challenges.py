"""Challenges: a run to begin one with, and the score of any run that is an attempt at one."""

from __future__ import annotations

from collections import OrderedDict
from typing import Any

import msgspec

from app.challenges.attempt import LABEL_PATTERN, Attempt, attempt_of, attempt_scenario
from app.challenges.challenge import shipped_challenges
from app.challenges.score import Score
from app.history.archive import StoredRun
from app.lessons.lesson import in_language
from app.runs.about import Origin, code_of, parent_of
from app.scenarios import scenario_from
from app.server.errors import RefusedError
from app.server.scenario_text import text_of
from app.server.service import Synod
from app.vocabulary.ids import SECOND
from app.words.language import ENGLISH

ATTEMPTS = ("challenge", "file", "branch")
"""Why a run was made that may be an attempt: somebody else's seed may be that of a challenge by chance."""
KEPT = 64
"""So many runs have their latest score remembered."""


def begin_challenge(synod: Synod, name: str) -> dict[str, Any]:
    """A run that waits for its player. Raises: RefusedError, TooManyRuns, WorkerFailed."""
    known = shipped_challenges()
    challenge = known.get(name)
    if challenge is None:
        raise RefusedError("challenge-unknown", 404, challenge=name, allowed=", ".join(known))
    scenario = attempt_scenario(challenge, synod.engine.core_version)
    cluster = (challenge.scenario, text_of(scenario), challenge.seed)
    origin = Origin("challenge", {"title": in_language(challenge.title, ENGLISH)})
    return synod.record(*cluster, challenge.commands(), challenge.begins_us, origin)


class Scores:
    """The scores of runs. A class that watches one attempt asks all the time: each second of it is executed once."""

    def __init__(self, synod: Synod) -> None:
        self._synod = synod
        self._latest: OrderedDict[str, tuple[tuple[int, int], Score]] = OrderedDict()

    def of(self, run: str) -> tuple[Attempt, Score] | None:
        """What a run has come to so far; None: it is no attempt at a challenge. Raises: RefusedError, WorkerFailed."""
        synod = self._synod
        made = synod.stored(run)
        root = self._root(made)
        if code_of(root.origin) not in ATTEMPTS:
            return None
        plain = msgspec.json.decode(made.scenario_text)
        seeds = {challenge.seed for challenge in shipped_challenges().values()}
        if made.seed not in seeds and not LABEL_PATTERN.fullmatch(plain["about"]):
            return None
        stored = synod.settle(run)
        commands = [{"at_us": one.at_us, "command": one.command} for one in synod.archive.commands(run)]
        versions = _recorded_version(root), synod.engine.core_version
        attempt = attempt_of(scenario_from(plain), stored.seed, commands, *versions)
        if attempt is None:
            return None
        key = len(commands), stored.head_us // SECOND
        known = self._latest.get(run)
        if known is None or known[0] != key:
            job = {"challenge": attempt.challenge.id, "commands": commands, "until_us": stored.head_us + 1}
            found = synod.processes.interactive().submit("score", **job, modified=attempt.modified).result()
            known = self._latest[run] = key, msgspec.convert(found, Score)
            if len(self._latest) > KEPT:
                self._latest.popitem(last=False)
        return attempt, known[1]

    def _root(self, run: StoredRun) -> StoredRun:
        """Return the oldest stored run that `run` was branched from, or `run` itself."""
        while code_of(run.origin) == "branch" and (parent := self._synod.archive.get(parent_of(run.origin))):
            run = parent
        return run


def _recorded_version(run: StoredRun) -> str:
    """Return the simulation version of the file that a run was opened from, or else the run's own."""
    return str(msgspec.json.decode(run.origin, type=Origin).fields.get("behaviour", run.core_version))

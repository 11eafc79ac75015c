"""Scripted runs, and their comparison over seeds in this process."""

from __future__ import annotations

from functools import lru_cache

import msgspec

import synod
from app.experiments.repeat.change import Change, both_sides, validated
from app.experiments.repeat.inputs import differing_inputs, distinct_changes, side_names
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.question import Question
from app.experiments.repeat.suggestions import suggest
from app.experiments.repeat.text import conclude, names_as_run
from app.experiments.repeat.trial import Outcome, repeat_job, seed_trial
from app.experiments.workers.tasks import complete
from app.scripting.repetition import plan_of


def scripted(actions, until_s, settings=None, scenario="explore", seed=1):
    """Return a run after `(time, command, fields)`. A field that is a function receives the run."""
    run = synod.Run(scenario, seed, settings)
    for at_s, command, fields in actions:
        run.advance(at_s - run.now_s)
        run.do(command, **{name: value(run) if callable(value) else value for name, value in fields.items()})
    run.advance(until_s - run.now_s)
    return run


def leader(run):
    return run.picture["tally"]["leadership"]["leader"]


def kill(at_s, node=leader):
    return at_s, "kill-node", {"node": node}


def plan(run):
    return plan_of(run._world, run.entries)


def changed(run, **change):
    original = plan(run)
    return both_sides(original, validated(original, Change(**change)))[1]


def outcomes(one, seeds=20):
    return [cached(seed_trial(one, seed)) for seed in range(1, seeds + 1)]


_job = lru_cache(maxsize=500)(repeat_job)


def cached(trial):
    return msgspec.json.decode(_job(msgspec.json.encode(trial)), type=Outcome)


def _simulate(trial):
    yield from ()
    return cached(trial)


class WhatIf:
    """A question about a run's episode of one kind, or else its worst."""

    def __init__(self, run, kind="", settles=True, number=None):
        episodes = run.report().episodes
        number = next(one.number for one in episodes if one.kind == kind) if kind else number
        self.question = Question(plan(run), episodes, number, settles)
        self.baseline = complete(self.question.baseline(_simulate))

    @property
    def suggestions(self):
        return suggest(self.baseline.plan, self.baseline.subject, self.baseline.episodes)

    def compare(self, change, seeds=20, first=1):
        change = validated(self.question.plan, change)
        episode = self.question.addressed_episode(self.baseline, change)
        baseline = complete(self.question.focused(self.baseline, episode, _simulate))
        plans, _ = complete(self.question.sides(baseline, change, _simulate))
        pairs = [[cached(seed_trial(one, seed)) for one in plans] for seed in range(first, first + seeds)]
        return Judgement(plans, baseline.subject, pairs)

    def answer(self, change, seeds=20):
        return described(self.compare(change, seeds))


def unanimous(what_if, change):
    """Judge a change whose effect needs no luck, as if ten seeds had the outcome of the first."""
    first = what_if.compare(change, 1)
    return Judgement(first.plans, first.subject, list(first.pairs) * 10)


def names_of(judgement):
    return names_as_run(judgement, side_names(distinct_changes(differing_inputs(*judgement.plans, True))))


def described(judgement):
    return conclude(judgement, names_of(judgement), True)

"""Scripted runs, and their comparison over seeds in this process."""

from __future__ import annotations

import synod
from app.experiments.repeat.change import Change, both_sides, validated
from app.experiments.repeat.trial import simulate, with_seed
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
    return [simulate(with_seed(one, seed)) for seed in range(1, seeds + 1)]

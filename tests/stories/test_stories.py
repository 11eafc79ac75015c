"""Every reader tells the same story. `--rewrite` regenerates the texts, which must then be reviewed."""

import json
from functools import cache
from pathlib import Path

import pytest

from app.experiments.repeat.change import Change
from app.experiments.repeat.subject import opening, worst_subject
from app.experiments.repeat.suggestions import suggest
from app.experiments.repeat.trial import Trial, simulate
from app.history.difference import summarize_side
from app.i18n.language import use_locale
from app.world.report.comparison import changed_figures, changes_text
from app.world.report.detectors import KINDS
from app.world.report.text import action_text
from tests.stories.table import STORIES
from tests.support.drafts import drafted
from tests.support.repetition import WhatIf, described, plan, scripted

TEXTS = Path(__file__).with_name("texts")
every_story = pytest.mark.parametrize("name", STORIES)


@cache
def played(name):
    story = STORIES[name]
    return scripted(story.actions, story.until_s, story.settings)


def problems_of(run):
    return sorted(run.picture.get("problem", {}).items())


def blame(episode):
    commands = " ".join(str(action.command) for action in episode.actions)
    return f"{episode.kind}/{episode.reason}".rstrip("/") + f" < {commands}" + "..." * (episode.to_us is None)


@every_story
def test_report_says_what_was_expected(name):
    story, run = STORIES[name], played(name)
    repairs = [one["repairs"][0]["name"] for _, one in problems_of(run) if one["repairs"]]
    assert (sorted(map(blame, run.report().episodes)), sorted(repairs)) == (
        sorted(story.episodes),
        sorted(story.repairs),
    )
    assert story.downtime_s[0] <= run.summary["downtime_us"] / 1e6 <= story.downtime_s[1]


@every_story
def test_summary_stage_diff_and_what_if_agree(name):
    run = played(name)
    now_us, figures, shown = run.report().to_us, run.report().figures.flat(), run.picture["figures"]["run"]
    since_us = now_us if shown["down_since_us"] is None else shown["down_since_us"]
    assert shown["downtime_us"] + now_us - since_us == run.summary["downtime_us"] == figures["downtime_us"]
    side = summarize_side(
        run.entries, 10_000_000, [one for one in run.verdicts if one.status == "invalid"], (0, 0), now_us
    )
    assert figures.items() <= side.figures.items()
    assert (
        simulate(Trial(plan(run))).figures.items()
        >= (figures | {"may_fail": max(0, figures["may_fail"])}).items()
    )


def describe_problem(key, problem):
    cause = problem["cause"] and action_text(problem["cause"]["message"], problem["cause"]["arguments"], "")
    repairs = [
        f"{one['name']}: " + ", ".join(" ".join(map(str, command.values())) for command in one["commands"])
        for one in problem["repairs"]
    ]
    title = (
        f"episode {key}"
        if problem["kind"] == "episode"
        else " ".join([problem["kind"], *problem["affected"]])
    )
    return " | ".join(filter(None, [title, cause, *repairs]))


def describe_timing(run, episode):
    """An episode can become known later than it began."""
    seconds = [run.entries[seq].at_us / 1e6 for seq in (episode.seq, episode.end_seq) if seq is not None]
    return f"{episode.kind} ({episode.severity}) of {', '.join(episode.affected)}: {seconds}"


def describe_service(run, key):
    return json.dumps(
        [run.summary["services"][key], run.picture.get("backends", {}).get(key)], sort_keys=True
    )


def figures_of(run):
    kinds = [episode.kind for episode in run.report().episodes]
    return run.report().figures.flat() | {kind: kinds.count(kind) for kind in KINDS}


def verdict_of(run, settings):
    judgement = WhatIf(run, settles=False).compare(Change(settings), 9)
    found = described(judgement)
    at_us, _ = opening(judgement.subject, [one.episodes for one in judgement.pairs[0]], run.report().to_us)
    rows = [
        f"{row.label}: {' to '.join(row.texts)} ({row.trend}) {row.remark}".strip() for row in found.figures
    ]
    parting = f"The sides part at {at_us / 1e6} s"
    return [
        f"{found.verdict}: {found.sentence}",
        f"Price: {found.price}",
        *rows,
        *found.notes,
        found.rest,
        parting,
    ]


def sections_of(name):
    run = played(name)
    summary, talk = run.summary, drafted(run).talk
    yield (
        "Summary",
        [summary["headline"], *(f"{one['at_us'] / 1e6:.1f} {one['text']}" for one in summary["lines"])],
    )
    incidents = sorted(summary["incidents"], key=lambda one: one["at_us"])
    yield "Incidents", [f"{one['at_us'] / 1e6:.1f} {one['text']}" for one in incidents]
    yield (
        "Figures",
        [
            f"{group}: " + ", ".join(f"{key} {value}" for key, value in figures.items())
            for group, figures in summary["figures"].items()
        ],
    )
    yield "Known at", [describe_timing(run, episode) for episode in run.report().episodes]
    yield "Services", [describe_service(run, key) for key in summary["services"]]
    changed = changed_figures(*(figures_of(one) for one in (played("healthy"), run)))
    yield "Difference from the healthy story", [changes_text(changed, ("healthy", name))]
    yield "Problems", [describe_problem(*item) for item in problems_of(run)]
    episodes = run.report().episodes
    yield (
        "Suggestions",
        [one.title for one in suggest(plan(run), worst_subject(plan(run), episodes), episodes)],
    )
    yield (
        f"Draft: {talk.title}",
        [
            f"{step.at_us / 1e6:.1f} [{' '.join(step.subject.parts)}] {step.heading}: {step.caption}"
            for step in talk.steps
        ],
    )
    if change := STORIES[name].change:
        yield "Verdict", verdict_of(run, change)
    with use_locale("zh"):
        yield "Episodes in Chinese", [one["text"] for one in run.summary["episodes"]]


@every_story
def test_whole_text_is_as_reviewed(name, pytestconfig):
    text = "\n".join("\n".join([f"# {title}", *lines, ""]) for title, lines in sections_of(name) if lines)
    path = TEXTS / f"{name}.txt"
    if pytestconfig.getoption("--rewrite"):
        path.write_text(text, "utf-8")
    assert text == path.read_text("utf-8")


def test_every_text_has_a_story():
    assert sorted(path.stem for path in TEXTS.iterdir()) == sorted(STORIES)

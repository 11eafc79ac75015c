"""Known answers over several seeds, and the claims of the seven experiments."""

from __future__ import annotations

from itertools import pairwise
from statistics import fmean

import msgspec
import pytest

from app.experiments.repeat.change import Change
from app.experiments.repeat.inputs import differing_inputs
from app.experiments.repeat.judgement import Judgement
from app.experiments.repeat.presets import load_preset, preset_names
from app.experiments.repeat.text import conclude
from app.formats.talk import StepComparison, StepFigure
from app.i18n.language import LANGUAGES, use_locale
from app.teaching.recordings.comparisons import EXPERIMENTS, experiment_result
from app.world.version import BEHAVIOUR
from tests.stories.table import STORIES, apply, host, requests
from tests.support.repetition import WhatIf, changed, kill, names_of, outcomes, plan, scripted
from tests.support.sampled_comparison import each_sample, sampled_answer
from tests.support.sides import hatched_us, sides_of
from tests.support.web_service import deployment, manifest, service

pytestmark = pytest.mark.slow
ELECTION_MAX_S = 5
"""The longest election timeout, by default."""
WEBSITE = (
    4,
    "submit-manifest",
    {"manifest": manifest(service(), deployment(resources={"limits": {"cpu": "1"}}))},
)


def seconds(results, name="downtime_us"):
    return fmean(one.figures[name] for one in results) / 1e6


def conclusion(plans, one, other):
    return conclude(Judgement(plans, None, list(zip(one, other, strict=True))), ["A", "B"], True)


def test_only_five_replicas_survive_two_dead_leaders():
    run = scripted([kill(10), kill(25)], 60)
    three, four, five = (outcomes(changed(run, settings={"replicas": count}), 10) for count in (3, 4, 5))
    # Without a majority, the cluster is down from the second crash to the end. Otherwise it only elects twice.
    assert seconds(five) < 2 * ELECTION_MAX_S < 60 - 25 < min(seconds(three), seconds(four))
    assert all(one.figures["leaders_killed"] == 2 for one in five)
    assert conclusion([plan(run)] * 2, three, five).verdict == "better"
    no_gain = conclusion([plan(run)] * 2, three, four)
    assert next(row.trend for row in no_gain.figures if row.name == "downtime_us") == "open"
    assert no_gain.sentence.endswith("Both sides are still down at the end.")


@pytest.fixture(scope="module")
def failover():
    run = scripted([kill(10)], 40)
    return run, outcomes(plan(run))


@pytest.mark.parametrize(
    ("settings", "timeout_s", "verdict"),
    [
        ({"election_timeout": "6s-10s"}, (6, 10), "worse"),
        ({"compute_nodes": 7}, (3, 5), "unclear"),
        ({"protocol": "raft", "election_timeout": "3s-5s"}, (3, 5), "unclear"),
    ],
)
def test_failover(failover, settings, timeout_s, verdict):
    run, before = failover
    after = outcomes(changed(run, settings=settings))
    assert conclusion([plan(run)] * 2, before, after).verdict == verdict
    assert 3 < seconds(before) < ELECTION_MAX_S
    assert timeout_s[0] < seconds(after) < timeout_s[1]


def test_second_change_that_comes_with_raft_is_listed():
    run = scripted([], 1)
    inputs = differing_inputs(plan(run), changed(run, settings={"protocol": "raft"}), True)
    assert [one.values for one in inputs] == [["Multi-Paxos", "Raft"], ["3s-5s", "3s-8s"]]


def test_more_compute_nodes_finish_tasks_sooner():
    run = scripted([(10, "submit-tasks", {"count": 24, "cpu_milli": 2_000})], 100)
    times = [seconds(outcomes(changed(run, settings={"compute_nodes": n}), 1), "job_us") for n in (3, 6, 12)]
    assert all(1.3 < fewer / more < 2.5 for fewer, more in pairwise(times))


def website(annotations=None, **spec):
    workload = deployment(2, annotations, lifecycle={"preStop": {"sleep": {"seconds": 5}}})
    workload["spec"] |= spec
    return apply(service(), workload)


ROLLOUT = 22, "restart-rollout", {"kind": "Deployment", "name": "web"}


@pytest.mark.parametrize(
    ("actions", "title"),
    [
        ([WEBSITE, requests(10), ROLLOUT], "add a preStop sleep of 5 s"),
        ([WEBSITE, requests(10), kill(20, host("web"))], "retry failed requests twice"),
        ([WEBSITE, requests(45)], "run at least 8 pods"),
        ([website({"sim/listen-after": "3s"}), requests(10), ROLLOUT], "add a readiness probe"),
        ([website(strategy={"type": "Recreate"}), ROLLOUT], "start new pods before stopping old ones"),
        (STORIES["returning-follower"].actions, "turn on pre-vote"),
        (STORIES["large-task"].actions, "reduce the resource requests to fit a node"),
        (STORIES["blocked-drain"].actions, "run at least 2 pods"),
        (STORIES["task-kill"].actions, "shorten the toleration of a lost node to 1 s"),
        ([kill(10 + n, f"s{5 - n}") for n in range(4)], "use 9 replicas"),
        (
            [apply(deployment(1, {"sim/usage": "200m,300Mi"}, resources={"limits": {"memory": "128Mi"}}))],
            "raise the memory limit above the usage",
        ),
        (STORIES["bad-rollout"].actions, "stay on the previous version"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
@each_sample
def test_first_suggestion_is_the_usual_remedy_and_works(actions, title, seeds):
    what_if = WhatIf(scripted(actions, 40))
    found = sampled_answer(what_if, what_if.suggestions[0].change, seeds)
    assert (what_if.suggestions[0].title, found.verdict) == (title, "better"), found.sentence
    assert found.fate in ("gone", "shorter")


@each_sample
def test_version_that_crashes_after_it_is_ready_is_rolled_back(seeds):
    update = 20, *apply(deployment(3, {"sim/exit-code": "1", "sim/duration": "3s"}))[1:]
    what_if = WhatIf(scripted([WEBSITE, requests(10), update], 50), settles=False)
    change = next(one.change for one in what_if.suggestions if one.code == "keep-version")
    assert sampled_answer(what_if, change, seeds).fate == "gone"


@each_sample
def test_retries_do_not_cure_an_overload(seeds):
    what_if = WhatIf(scripted([WEBSITE, requests(45)], 45))
    found = sampled_answer(what_if, Change(edit={2: {"retries": 2}}), seeds)
    assert found.verdict in ("worse", "unclear")


@each_sample
def test_rollout_that_never_starts_is_not_simply_better(seeds):
    update = 13, "submit-manifest", {"manifest": manifest(deployment(image="nginx:1.28"))}
    run = scripted([WEBSITE, (11, "set-requests", {"service": "web", "work_ms": 10}), update], 36)
    too_large = manifest(deployment(resources={"requests": {"cpu": "500"}}))
    found = sampled_answer(WhatIf(run), Change(edit={3: {"manifest": too_large}}), seeds)
    assert found.verdict == "mixed"
    assert 'Only this side ends with "Stalled rollout"' in found.sentence


SHOWN = {
    "availability": (26_812_500, False),
    "consistency": (25_312_500, False),
    "fault-tolerance": (45_000_000, False),
    "load-balance": (48_958_333, True),
    "performance": (7_041_666, False),
    "scalability": (20_000_000, True),
    "security": (10_464_080, False),
}
"""By experiment, the moment that the tour shows, and whether it shows the pods."""


def step_comparison(name, judgement, figure):
    """Return what a talk shows of a comparison by one figure, in every language."""
    names, found = {}, {}
    for language in LANGUAGES:
        with use_locale(language):
            names[language] = names_of(judgement)
            found[language] = conclude(judgement, names[language], True)

    def text(translations):
        return dict(zip(LANGUAGES, translations, strict=True))

    figures = [
        StepFigure(
            text(row.label for row in rows),
            tuple(text(row.texts[side] for row in rows) for side in (0, 1)),
            tuple(rows[0].values),
            rows[0].trend,
            text(row.remark for row in rows),
        )
        for rows in zip(*(one.figures for one in found.values()), strict=True)
        if rows[0].name == figure
    ]
    sides = tuple(map(text, zip(*names.values(), strict=True)))
    sentence = text(one.sentence for one in found.values())
    remarks = text(" ".join(one.notes) for one in found.values())
    price, verdict = text(one.price for one in found.values()), found["en"].verdict
    states, seeds = sides_of(judgement, figure, *SHOWN[name]), len(judgement.pairs)
    return StepComparison(sides, sentence, seeds, BEHAVIOUR, figures, remarks, price, verdict, states)


@pytest.mark.parametrize("name", preset_names())
def test_experiment_shows_what_it_claims(name, pytestconfig):
    preset = load_preset(name)
    actions = [(one["at_us"] / 1e6, one["command"].pop("type"), one["command"]) for one in preset.commands()]
    run = scripted(actions, preset.until_s, preset.settings, preset.scenario, preset.seed)
    judgement = WhatIf(run, preset.subject, settles=False).compare(preset.change, 20 if name in SHOWN else 10)
    found = conclude(judgement, ["A", "B"], True)
    assert {row.name: row.trend for row in found.figures if row.name in preset.claims} == preset.claims
    assert "Not every action" not in found.sentence
    if name not in SHOWN:
        return
    shown = step_comparison(name, judgement, next(iter(preset.claims)))
    for side, values in zip(shown.sides.states, shown.figures[0].values, strict=True):
        if side.leaders:
            assert hatched_us(side.leaders, shown.sides.until_us) == pytest.approx(values[0], rel=0.02)
    wrong = [value.node for value in shown.sides.states[0].values or () if value.is_wrong]
    assert wrong == {"security": ["s2"], "consistency": ["s4", "s5"]}.get(name, [])
    if pytestconfig.getoption("--rewrite"):
        (EXPERIMENTS / f"{name}.json").write_bytes(msgspec.json.encode(shown) + b"\n")
    assert experiment_result(name) == shown, "The tour shows another result. Run this test with --rewrite."

"""The rules of a verdict, on written outcomes. Nothing is simulated."""

from random import Random

import msgspec
import pytest
from msgspec.structs import replace

from app.experiments.repeat.effect import deviations
from app.experiments.repeat.judgement import ADDED_SEEDS_FACTOR, SEEDS_MIN, Judgement
from app.experiments.repeat.plan import SEEDS, Plan, Step
from app.experiments.repeat.subject import Subject
from app.experiments.repeat.trial import Outcome, Trial
from app.experiments.repeat.usage import Usage
from app.experiments.repeat.verdict import MEASURES
from app.scenarios import load_shipped
from app.vocabulary.ids import SECOND
from app.world.report.model import Cost, Episode
from app.world.scenario import to_plain
from tests.support.web_service import deployment, manifest

WEB = "Deployment/default/web"
PLAN = Plan(msgspec.json.encode(to_plain(load_shipped("explore", {}))).decode(), 1, [], 60 * SECOND)
FIGURES = {name: 0 for name in MEASURES if not name.startswith("episode_")} | {"answered_operations": 1}
MOST = ADDED_SEEDS_FACTOR * SEEDS


def election(length_s):
    length_us = round(length_s * SECOND)
    return Episode(1, "no-leader", "outage", 1, 0, cost=Cost(downtime_us=length_us), to_us=length_us)


def down(length_s, *others, **figures):
    episodes = [election(length_s)] * bool(length_s)
    figures = FIGURES | {"downtime_us": round(length_s * SECOND)} | figures
    return Outcome(figures, {}, PLAN.until_us, [*episodes, *others])


def judged(old, new):
    sides = ([one if isinstance(one, Outcome) else down(one) for one in side] for side in (old, new))
    return Judgement([PLAN] * 2, Subject(election(4)), list(zip(*sides, strict=True)))


SLOW, FAST = [3.2, 3.5, 3.7, 4, 4.1, 4.5, 4.9], [1.6, 1.7, 1.8, 2, 2.1, 2.3, 2.4]
STUCK = Episode(2, "pods-not-ready", "warning", 1, 0, [WEB])


@pytest.mark.parametrize(
    ("old", "new", "verdict", "count"),
    [
        pytest.param(SLOW, FAST, "better", 7, id="separated"),
        pytest.param(FAST, SLOW, "worse", 7, id="separated the other way"),
        pytest.param(SLOW, [0] * 7, "better", 7, id="gone"),
        pytest.param(SLOW, [*FAST[:6], 3.3], "better", 20, id="unanimous, but overlapping"),
        pytest.param(SLOW, [*FAST[:6], 6], "unclear", 20, id="one loss"),
        pytest.param([4] * 7, [3.9] * 7, "unclear", 20, id="separated by too little"),
        pytest.param(SLOW, SLOW, "unclear", 20, id="identical"),
        pytest.param(SLOW, [*FAST[:6], down(2, STUCK)], "better", 20, id="one seed ends with a new problem"),
        pytest.param(SLOW, [*FAST[:6], down(2, violated_checks=1)], "mixed", 20, id="one violation"),
        pytest.param(SLOW, [*FAST[:4], *[down(2, stale_reads=1)] * 3], "better", 20, id="a hint of a loss"),
        pytest.param(SLOW, [*FAST[:6], down(2, stale_reads=1)], "better", 7, id="one stale read"),
        pytest.param([4] * 20, [2] * 20, "better", 20, id="clear with the planned seeds"),
        pytest.param([4] * 20, [3] * 15 + [5] * 5, "unclear", 40, id="one-sided"),
        pytest.param([4] * 20, [3, 5] * 10, "unclear", 20, id="even"),
        pytest.param([4] * 80, [3] * 48 + [5] * 32, "unclear", 80, id="one-sided at the limit"),
    ],
)
def test_seeds_stop_once_the_answer_is_clear(old, new, verdict, count):
    judgement = judged(old, new)
    assert (judgement.verdict, judgement.next_count(SEEDS, MOST)) == (verdict, count)


@pytest.mark.parametrize(
    ("old", "new", "fate", "gain"),
    [
        (4, 0, "gone", 1),
        (4, 1, "shorter", 0.75),
        (4, 4, "same", 0),
        (4, 8, "longer", 0),
        (0, 4, "new", 0),
        (0, 0, "absent", 0),
    ],
)
def test_fate_and_gain_of_the_subject(old, new, fate, gain):
    judgement = judged([old] * 10, [new] * 10)
    assert (judgement.fate, judgement.gain) == (fate, gain)


@pytest.mark.parametrize(("unsettled", "fate"), [(["consensus"], "too-early"), (["pods"], "same")])
def test_outage_that_can_still_end_is_too_early_to_judge(unsettled, fate):
    ongoing = replace(down(0, replace(election(1), to_us=None), is_down=1), unsettled=unsettled)
    assert judged([ongoing] * 10, [ongoing] * 10).fate == fate


def scaled_to(count):
    command = {"type": "submit-manifest", "manifest": manifest(deployment(count))}
    return replace(PLAN, steps=[Step(1, 0, [command])])


@pytest.mark.parametrize(
    ("usage", "expected"),
    [
        pytest.param(Usage(4, 4, 4), [], id="in effect"),
        pytest.param(Usage(4, 3, 3), [(3, "unplaced", False)], id="room for some"),
        pytest.param(Usage(4, 2, 2), [(2, "unplaced", True)], id="room for none"),
        pytest.param(Usage(2, 4, 2), [(2, "autoscaler", True)], id="scaled back"),
        pytest.param(Usage(6, 6, 6), [(6, "autoscaler", False)], id="scaled further"),
    ],
)
def test_four_pods_instead_of_two_are_void_if_only_two_ran(usage, expected):
    pair = [replace(down(0), usage={WEB: one}) for one in (Usage(2, 2, 2), usage)]
    found = deviations([scaled_to(2), scaled_to(4)], [pair])
    assert [(one.ran, one.reason, one.is_void) for one in found] == expected


@pytest.mark.parametrize(("awaits_outages", "kinds"), [(True, ["no-leader"]), (False, [])])
def test_trial_waits_only_for_outages_and_only_on_request(awaits_outages, kinds):
    awaited = Trial(PLAN, awaits_outages=awaits_outages).awaited_outages([election(1), STUCK])
    assert [one.kind for one in awaited] == kinds


def sequential_verdict(draw):
    pairs, count = [], SEEDS_MIN
    while count > len(pairs):
        pairs += [draw() for _ in range(count - len(pairs))]
        judgement = judged(*zip(*pairs, strict=True))
        count = judgement.next_count(SEEDS, MOST)
    return judgement.verdict


@pytest.mark.slow
@pytest.mark.parametrize(("factor", "least", "most"), [(1, 0, 0.01), (0.5, 0.95, 1)])
def test_stopping_early_keeps_the_error_rates(factor, least, most):
    rng, trials = Random(1), 500

    def draw():
        return [seconds * rng.lognormvariate(0, 0.5) for seconds in (8, 8 * factor)]

    assert least <= [sequential_verdict(draw) for _ in range(trials)].count("better") / trials <= most

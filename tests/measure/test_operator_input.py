"""A measurement accepts the figures and the comparisons that an operator has."""

import re

import pytest

from app.environment.release import ROOT
from app.experiments.measure import QUESTIONS
from app.experiments.measure.plan import unused_settings
from app.scenarios import SettingError, load_scenario, with_settings
from app.scenarios.design import short_values, timeout_warning
from app.simulation.randomness import stream
from tests.support.measurements import measured, plan_of

STALLS = "{p50: 4ms, p99: 1s, max: 4s}"
RARE = {"mtbf": "30d", "mttr": "1h"}


@pytest.mark.parametrize("question", QUESTIONS)
def test_documented_defaults_can_be_spelled_out(question):
    (line,) = re.findall(rf"^\| `{question}` .*", (ROOT / "docs/guides/measure.md").read_text("utf-8"), re.M)
    defaults = dict(re.findall(r"`(\w+)=(\w+)`", line))
    assert defaults
    assert unused_settings(plan_of(question, **defaults)) == ()


@pytest.mark.parametrize(
    ("vary", "invalid"),
    [
        ({"heartbeat": ["100ms", "1s"], "election_timeout": ["1s", "5s"]}, ["1s", "1s"]),
        ({"heartbeat": ["2s", "100ms"]}, ["2s"]),
        ({"replicas": [3, 5], "quorum1": [3, 4]}, ["3", "4"]),
    ],
)
def test_impossible_combination_is_marked_and_the_others_are_measured(vary, invalid):
    shown = measured("failover", vary=vary, observe=0)
    *lines, last = shown["table"]["lines"]
    assert last["cells"][: len(vary) + 1] == [*invalid, "invalid"]
    assert shown["complete"]
    assert [shown["rows"][line["row"]]["trials"] for line in lines] == [1] * (2 ** len(vary) - 1)
    assert sum("was not measured" in warning for warning in shown["warnings"]) == 1


@pytest.mark.parametrize("values", [["100ms", "soon"], ["2s", "3s"]])
def test_malformed_value_or_no_possible_row_is_an_error(values):
    with pytest.raises(SettingError, match="heartbeat"):
        plan_of("failover", vary={"heartbeat": values})


def test_syncs_follow_their_percentiles():
    scenario = load_scenario("etcd", {"disk_sync": STALLS})
    model, rng = scenario.disk_model(), stream(1, "disk")
    draws = [model.draw_fsync_us(rng) for _ in range(20_000)]
    for span_us, share in ((4_000, 0.5), (63_000, 0.07), (1_000_000, 0.01), (4_000_000, 0)):
        assert sum(draw > span_us for draw in draws) / len(draws) == pytest.approx(share, rel=0.2)
    assert sum(draws) / len(draws) == pytest.approx(model.mean_fsync_us(), rel=0.2)
    assert load_scenario("etcd", {"disk_sync": short_values(scenario)["disk_sync"]}).disk == scenario.disk
    for settings in ({"disk_sync": "1ms"}, {"disk.fsync_us": "[1ms, 2ms, 3ms]"}):
        assert not with_settings(scenario, settings).disk.fsync_ranks_ppm


@pytest.mark.parametrize(
    "text", ["{}", "{p99: 1s}", "{p50: 1s, p99: 1ms}", "{p50: 1ms, p101: 1s}", "{p50: 1ms, median: 2ms}"]
)
def test_wrong_percentiles_get_an_example(text):
    with pytest.raises(SettingError, match="p50: 4ms"):
        load_scenario("etcd", {"disk_sync": text})


@pytest.mark.slow
def test_stalls_under_load_add_downtime():
    idle, loaded = measured(
        "availability", "etcd", 3, {"load": [0, 20]}, replicas=3, disk_sync=STALLS, **RARE
    )["rows"]
    assert loaded["downtime_per_year"] > 100 * idle["downtime_per_year"]


@pytest.mark.parametrize(
    ("vary", "words"),
    [
        ({"replicas": [1, 3]}, "with replicas=3 to"),
        ({"replicas": [3, 5]}, "with replicas=5 to"),
        ({"replicas": [5, 7]}, "more seeds"),
    ],
)
def test_few_seeds_are_enough_if_the_formula_decides(vary, words):
    assert words in measured("availability", "etcd", 2, vary, duration="1s", **RARE)["finding"]


@pytest.mark.parametrize(
    ("name", "heartbeat", "timeout", "warns"),
    [
        ("etcd", "200ms", "1s", False),
        ("etcd", "201ms", "1s", True),
        ("etcd", "1s", "51s", True),
        ("datacenter:raft", "500ms", "1s", False),
    ],
)
def test_timings_that_etcd_rejects_get_a_warning(name, heartbeat, timeout, warns):
    scenario = load_scenario(name, {"heartbeat": heartbeat, "election_timeout": timeout})
    assert ("etcd does not start" in timeout_warning(scenario)) == warns


@pytest.mark.parametrize(
    ("flag", "name"), [("heartbeat-interval", "heartbeat"), ("election-timeout", "election_timeout")]
)
def test_flag_of_etcd_suggests_the_setting(flag, name):
    with pytest.raises(SettingError, match=rf"mean \W?{name}\W"):
        plan_of("failover", "etcd", **{flag: "1s"})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "settings"), [("availability", RARE | {"duration": "2s"}), ("failover", {"observe": "2s"})]
)
def test_a_load_is_sent_in_full_or_reported_as_too_high(question, settings):
    shown = measured(
        question, "etcd", 1, {"message_cost": ["20us", "1ms"]}, load=500, disk_sync="10ms", **settings
    )
    carried, overloaded = shown["rows"]
    assert carried["load_sent"] == pytest.approx(500, rel=0.15)
    assert (carried["censored"], overloaded["censored"], overloaded.get("availability")) == (0, 1, None)
    assert shown["finding"].startswith("With message_cost=1ms, the cluster could not carry the load")
    assert shown["table"]["columns"][-2:] == ["Load sent", "Backlog or no leader"]


@pytest.mark.slow
def test_a_backlog_does_not_hide_the_elections():
    stalls = {"disk.fsync_us": "[2ms, 2ms, 2ms, 2ms, 2ms, 6s, 6s]"}
    [row] = measured("failover", "etcd", 2, {}, load=8, replicas=3, observe="30s", **stalls)["rows"]
    assert (row["overloaded_trials"], row["observed_s"], row["median"]) == (2, 60, None)
    assert row["needless_elections"] > 0 < row["load_unanswered"]
    assert row["cause"] in ("leader-lost", "lost-under-load")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("question", "settings", "figures"),
    [
        ("failover", {"observe": "0"}, ["needless_elections", "needless_per_hour", "needless_interval"]),
        ("availability", RARE, ["trials_with_downtime", "availability", "downtime_per_year", "election"]),
        ("latency", {}, ["requests", "unanswered", "p99"]),
    ],
)
def test_a_figure_that_was_not_measured_is_null(question, settings, figures):
    [row] = measured(question, "etcd", 1, {}, load=500, disk_sync="10ms", message_cost="1ms", **settings)[
        "rows"
    ]
    assert [row[name] for name in figures] == [None] * len(figures)

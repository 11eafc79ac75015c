"""Validation, workers, cancellation and exports."""

from __future__ import annotations

import csv
import io
import itertools
import json
import xml.etree.ElementTree as ET
from contextlib import closing

import msgspec
import pytest

from app.experiments.measure import QUESTIONS, MeasureError, Result, make_plan, report, run, to_csv, to_svg
from app.experiments.workers.pool import DaskPool, LocalPool, WorkerPoolError
from app.i18n.language import use_locale
from app.scenarios import SettingError, load_scenario
from tests.support.measurements import plan_of

QUICK = {
    "failover": {"observe": "1s"},
    "latency": {},
    "throughput": {"message_cost": "100us", "replicas": 1, "concurrency": 1},
    "availability": {"duration": "5s", "failure": "region"},
    "tasks": {"tasks": 2, "task_duration": "1s"},
}


@pytest.mark.parametrize(
    ("setting", "request_"),
    [
        ("question", {"question": "speed"}),
        ("seeds", {"seeds": 0}),
        ("seeds", {"seeds": True}),
        ("seeds", {"seeds": 50_001, "vary": {"replicas": [3, 5]}}),
        ("seeds", {"question": "availability", "failure": "region", "seeds": 2}),
        ("vary", {"vary": {"replicas": [3], "heartbeat": ["1ms"], "batch_size": [1]}}),
        ("vary", {"vary": {"batch_size": itertools.count(1)}}),
        ("replicas", {"vary": {"replicas": []}}),
        ("replicas", {"vary": {"replicas": "3,5"}}),
        ("replicas", {"vary": {"replicas": [3, 3]}}),
        ("replicas", {"vary": {"replicas": [3, 0]}}),
        ("replicas", {"vary": {"replicas": [3]}, "replicas": 5}),
        ("replcas", {"vary": {"replcas": [3]}}),
        ("protocol", {"scenario": "single-decree"}),
        ("mtbf", {"mtbf": "1s"}),
        ("limit", {"limit": "soon"}),
        ("load", {"question": "latency", "load": 0}),
        ("message_cost", {"question": "throughput", "message_cost": 0}),
        ("concurrency", {"question": "throughput", "concurrency": 10**6}),
        ("failure", {"question": "availability", "failure": "mars"}),
        ("leader", {"question": "latency", "scenario": "three-regions", "leader": "asia"}),
        ("compute_nodes", {"question": "tasks", "compute_nodes": 0}),
    ],
)
def test_invalid_request_names_the_setting(setting, request_):
    with pytest.raises(SettingError, match=setting) as raised:
        plan_of(**{"question": "failover", **request_})
    assert raised.value.setting == setting


def test_trial_beyond_the_event_budget_ends_the_measurement(monkeypatch):
    monkeypatch.setattr("app.experiments.measure.trial.EVENTS_MAX", 1_000)
    with pytest.raises(MeasureError, match=r"more than 1000 events.*heartbeat"):
        run(plan_of("failover", heartbeat="1ms"))


def test_cancelling_keeps_the_finished_trials():
    progress = []
    plan = plan_of("failover", seeds=100, vary={"replicas": [3, 5]})
    shown = report(run(plan, None, lambda *counts: progress.append(counts), lambda: len(progress) == 3))
    assert progress == [(1, 200), (2, 200), (3, 200)]
    assert (shown["complete"], [row["trials"] for row in shown["rows"]]) == (False, [2, 1])
    assert shown["assumptions"][-1] == "Stopped after 3 of 200 trials."


@pytest.mark.parametrize("question", QUESTIONS)
def test_result_without_trials_can_be_shown(question):
    result = run(plan_of(question), cancelled=lambda: True)
    assert report(result)["finding"] == "No trial has finished."
    assert to_csv(result).count("\n") == 2
    ET.fromstring(to_svg(result))


def parallel_plans():
    return [
        plan_of("failover", seeds=30, vary={"replicas": [3, 5]}, observe="1s"),
        plan_of("latency", "three-regions", 2, placement="2+1"),
    ]


@pytest.mark.slow
def test_result_is_the_same_on_several_workers():
    with closing(LocalPool(3)) as pool:
        for plan in parallel_plans():
            assert run(plan, pool) == run(plan)


def dask_cluster(workers):
    """Even without a dashboard, a scheduler serves HTTP. It warns if another one has the default port."""
    return pytest.importorskip("distributed").LocalCluster(
        n_workers=workers,
        threads_per_worker=2,
        processes=False,
        dashboard_address=None,
        scheduler_kwargs={"dashboard_address": "127.0.0.1:0"},
    )


@pytest.mark.slow
def test_result_is_the_same_on_dask():
    with dask_cluster(1) as cluster, closing(DaskPool(cluster.scheduler_address)) as pool:
        for plan in parallel_plans():
            assert run(plan, pool) == run(plan)


@pytest.mark.slow
def test_dask_pool_says_what_its_cluster_lacks(monkeypatch):
    with dask_cluster(0) as cluster:
        with closing(DaskPool(cluster.scheduler_address)) as pool:
            assert pool.is_empty()
        monkeypatch.setattr("app.experiments.workers.pool.__name__", "not_installed")
        with pytest.raises(WorkerPoolError, match=r"on the Dask scheduler at .*not_installed"):
            DaskPool(cluster.scheduler_address)


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("vary", "joined"),
    [
        ({"placement": ["3", "2+1"]}, False),
        ({"reads": ["log", "lease"]}, False),
        ({"disk_sync": ["2ms", "1ms"]}, True),
    ],
)
def test_chart_joins_only_ordered_values_and_keeps_its_series_apart(vary, joined):
    chart = report(run(plan_of("latency", vary=vary)))["chart"]
    places = [point["x"] for series in chart["series"] for point in series["points"]]
    assert (chart["joined"], len(set(places))) == (joined, 4)


@pytest.mark.parametrize(
    ("question", "conditions", "figures", "cell"),
    [
        ("failover", {"load": 0, "limit_us": 1}, {"needless_elections": 0, "observed_s": 2.0}, "0 in 2.00 s"),
        ("latency", {"load": 1, "reads": 0, "window_us": 1}, {}, "1.00 s"),
        ("throughput", {"concurrency": 512, "reads": 0, "requests": 1}, {"concurrency": 512}, "512"),
        (
            "availability",
            {"lost": [], "mtbf_us": 1, "mttr_us": 1, "duration_us": 1},
            {"availability": 1.0, "availability_interval": None},
            "not observed",
        ),
    ],
)
def test_result_of_an_earlier_release_is_shown_as_outdated(question, conditions, figures, cell):
    model = ("message_us", "delay_min_us", "delay_max_us", "fsync_min_us", "fsync_max_us", "loss_ppm")
    summary = dict.fromkeys(("interval", "p90", "p99", "slowest")) | {
        "trials": 1,
        "censored": 0,
        "median": 10**6,
    }
    row = {"label": "old", "conditions": dict.fromkeys(model, 1) | conditions, "regions": {}, "cdf": []}
    rows = [row | {"summary": summary | {"figures": figures}}]
    result = msgspec.convert(
        {"plan": msgspec.to_builtins(plan_of(question)), "rows": rows, "complete": True}, Result
    )
    shown = report(result)
    assert cell in shown["table"]["lines"][0]["cells"]
    assert "Measure it again" in shown["warnings"][0]
    assert "Measure it again" in " ".join(ET.fromstring(to_svg(result)).itertext())


@pytest.mark.sweep
@pytest.mark.parametrize("language", ["zh", "en"])
@pytest.mark.parametrize("question", QUESTIONS)
def test_stored_result_gives_a_complete_report(question, language):
    result = run(plan_of(question, seeds=3, vary={"disk_sync": ["1ms", "2ms"]}, **QUICK[question]))
    stored = msgspec.convert(json.loads(json.dumps(msgspec.to_builtins(result))), Result)
    with use_locale(language):
        shown, drawn = report(stored), "".join(ET.fromstring(to_svg(stored)).itertext())
        assert shown == report(result)
    chart, table = shown["chart"], shown["table"]
    texts = [
        shown["title"],
        shown["finding"],
        *shown["assumptions"],
        chart["y"]["label"],
        *table["columns"][1:],
    ]
    assert language == "en" or not any(text.isascii() for text in texts)
    assert {len(line["cells"]) for line in table["lines"]} == {len(table["columns"])}
    for axis in "xy":
        (low, _), *_, (high, _) = chart[axis]["ticks"]
        assert all(low <= point[axis] <= high for series in chart["series"] for point in series["points"])
        assert chart[axis]["label"] in drawn


def test_exports_keep_user_text_as_text():
    name = "=1+1<script>\x01"
    result = run(
        make_plan("failover", load_scenario("datacenter"), name, {"observe": "1s"}, {"replicas": [2, 3]}, 6)
    )
    never, three = csv.DictReader(io.StringIO(to_csv(result).removeprefix("\ufeff")))
    assert (never["scenario"], never["setting:replicas"], never["median"]) == (f"'{name}", "2", "")
    assert float(three["median_low"]) <= float(three["median"]) == report(result)["rows"][1]["median"]
    svg = ET.fromstring(to_svg(result))
    assert "=1+1<script>" in "".join(svg.itertext())
    assert not [element for element in svg.iter() if "script" in element.tag]

"""Parsing the production trace into pod arrivals, and rejecting malformed CSV files."""

from __future__ import annotations

import contextlib
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from app.orchestration.api.admission import admit
from app.orchestration.api.traced import GPU_LABEL
from app.orchestration.kubelet import Capacity
from app.orchestration.protocol.events import PodBound
from app.orchestration.settings import DATACENTER
from app.scenarios.production_trace import TraceError, read_nodes, read_pods
from tests.orchestration.harness import Cluster

HEADER = (
    "name,cpu_milli,memory_mib,num_gpu,gpu_milli,gpu_spec,qos,pod_phase,"
    "creation_time,deletion_time,scheduled_time\n"
)


def row(
    name="p",
    cpu="100",
    memory="10",
    gpus="0",
    share="0",
    created="0",
    deleted="600",
    scheduled="0",
    models="",
) -> str:
    return f"{name},{cpu},{memory},{gpus},{share},{models},LS,Running,{created},{deleted},{scheduled}\n"


def test_gaps_are_capped_lifetimes_divided_and_clipped():
    text = HEADER + (
        row("a", created="100", deleted="1300", scheduled="100")  # 1,200 s / 60 = 20 s
        + row("b", created="101", deleted="131", scheduled="101")  # 30 s / 60 = 0.5 s, raised to 1 s
        + row("c", created="900", deleted="99999", scheduled="950", gpus="2", share="1000")  # cut to 60 s
        + row("d", created="900", deleted="1500", scheduled="")  # never scheduled: from its creation, 10 s
    )
    trace = read_pods(text)
    assert [(name, after, gpu, duration) for name, after, _, _, gpu, duration in trace.rows] == [
        ("a", 0, 0, 20_000_000),
        ("b", 1_000_000, 0, 1_000_000),
        ("c", 3_000_000, 2_000, 60_000_000),
        ("d", 3_000_000, 0, 10_000_000),
    ]
    assert (trace.gaps_capped, trace.clipped_short, trace.clipped_long) == (1, 1, 1)
    assert (trace.span_us, trace.original_span_s) == (3_000_000, 800)
    assert admit(trace.command()) is None


def test_arrivals_are_in_the_order_of_creation():
    assert [r[0] for r in read_pods(HEADER + row("b", created="9", scheduled="9") + row("a")).rows] == [
        "a",
        "b",
    ]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        pytest.param(
            "",
            "pods, line 1: none of the required columns is present: name, cpu_milli, memory_mib, num_gpu, gpu_milli,",
            id="empty file",
        ),
        pytest.param(HEADER, "pods: there are no rows below the header.", id="header only"),
        pytest.param(
            "a,b\n1,2\n",
            "pods, line 1: none of the required columns is present: name, cpu_milli, memory_mib, num_gpu, gpu_milli,",
            id="another file",
        ),
        pytest.param(
            HEADER + row() + "x,1\n",
            "pods, line 3: expected 11 fields, as in the header (got 2).",
            id="short row",
        ),
        pytest.param(
            HEADER + row(cpu="many"),
            "pods, line 2: cpu_milli must be an integer between 0 and 1,000,000 (got 'many').",
            id="no number",
        ),
        pytest.param(
            HEADER + row(cpu="-5"),
            "pods, line 2: cpu_milli must be an integer between 0 and 1,000,000 (got '-5').",
            id="negative",
        ),
        pytest.param(
            HEADER + row(share="1001"),
            "pods, line 2: gpu_milli must be an integer between 0 and 1000 (got '1001').",
            id="more than a GPU",
        ),
        pytest.param(
            HEADER + row(created="9", scheduled="9", deleted="3"),
            "pods, line 2: deletion_time must be an integer between 9 and 10,000,000,000 (got '3').",
            id="deleted before creation",
        ),
        pytest.param(
            HEADER + row() + row(),
            "pods, line 3: name p already appears in an earlier line.",
            id="twice",
        ),
        pytest.param(
            HEADER + row("Pod 1"),
            "pods, line 2: name must be up to 63 lowercase letters, digits, '-' and '.' (got 'Pod 1').",
            id="name",
        ),
        pytest.param(
            HEADER + '"unclosed', "pods, line 2: invalid CSV: unexpected end of data.", id="open quote"
        ),
    ],
)
def test_bad_csv_names_line_column_and_value(text, expected):
    with pytest.raises(TraceError) as caught:
        read_pods(text)
    assert expected in str(caught.value)


def test_invalid_factors_are_rejected():
    bad: list[dict[str, Any]] = [{"limit": 0}, {"gap_max_us": -1}, {"compress": 0}]
    for factors in bad:
        with pytest.raises(TraceError, match=next(iter(factors))):
            read_pods(HEADER + row(), **factors)


PODS = (
    HEADER + row("a", gpus="1", share="500", models="V100M16|V100M32", created="7", scheduled="7") + row("b")
)


def changed(old: str, new: str) -> str:
    return PODS.replace(old, new)


@pytest.mark.parametrize(
    "text",
    [
        pytest.param(changed(",", ";"), id="semicolons"),
        pytest.param(changed(",", "\t"), id="tabs"),
        pytest.param("sep=;\n" + changed(",", ";"), id="the separator named"),
        pytest.param("\ufeff" + changed("\n", "\r\n"), id="Windows"),
        pytest.param("Our cluster,,,,,,,,,,\n\n" + PODS, id="a title"),
        pytest.param(PODS + "\n,,,,,,,,,,\n  \n", id="empty rows"),
        pytest.param(changed("\n", ",,\n"), id="empty columns"),
        pytest.param(
            PODS.replace(HEADER, HEADER.replace("_", " ").title()), id="names of columns in capitals"
        ),
        pytest.param(changed(",500,", ",500.0,"), id="decimals"),
        pytest.param(changed(",", ";").replace(";500;", ";500,00;"), id="decimal commas"),
        pytest.param(changed(",600,", ",6.00e2,"), id="exponents"),
        pytest.param(changed(",,LS", ",nan,LS"), id="nan for an empty cell"),
    ],
)
def test_csv_dialects_parse_identically(text):
    trace = read_pods(text)
    assert trace == read_pods(PODS)
    assert [(r[0], r[4]) for r in trace.rows] == [("b", 0), ("a", 500)]
    assert trace.gpu_models == {"a": ("V100M16", "V100M32")}


def test_only_relative_times_matter():
    since_1970 = HEADER + "".join(
        row(
            name,
            created=f"{1_700_000_000 + at}",
            scheduled=f"{1_700_000_000 + at}",
            deleted=f"{1_700_000_600 + at}",
        )
        for name, at in (("a", 0), ("b", 1))
    )
    since_0 = HEADER + row("a") + row("b", created="1", scheduled="1", deleted="601")
    assert read_pods(since_1970).rows == read_pods(since_0).rows


def test_total_pod_count_is_reported():
    trace = read_pods(HEADER + row("a") + row("b") + row("c"), 2)
    assert (len(trace.rows), trace.total) == (2, 3)


def test_gpu_model_constrains_placement():
    text = HEADER + "".join(
        row(name, gpus="1", share="1000", models=models)
        for name, models in (("a", "T4"), ("b", "G2"), ("c", "A10|G2"))
    )
    nodes = read_nodes("sn,cpu_milli,memory_mib,gpu,model\nn-1,96000,393216,8,T4\nn-2,96000,393216,8,G2\n")
    capacities = {
        name: Capacity(cpu, memory, gpu, labels={GPU_LABEL: model}) for name, cpu, memory, gpu, model in nodes
    }
    cluster = Cluster(capacities, DATACENTER)
    cluster.run(2)
    cluster.submit(read_pods(text).command())
    cluster.run(3)
    assert {event.pod: event.node for event in cluster.events_of(PodBound)} == {
        "default/a": "n-1",
        "default/b": "n-2",
        "default/c": "n-2",
    }


@pytest.mark.slow
@given(st.text(max_size=80))
def test_arbitrary_text_raises_only_trace_errors(text):
    for read in (read_pods, read_nodes):
        for whole in (text, HEADER + text):
            with contextlib.suppress(TraceError):
                read(whole)


def test_the_real_trace(shared_dir):
    nodes = read_nodes((shared_dir / "data" / "openb_node_list_all_node.csv").read_text("utf-8"))
    assert len(nodes) == 1_523
    trace = read_pods((shared_dir / "data" / "openb_pod_list_default.csv").read_text("utf-8"))
    assert len(trace.rows) == 8_152
    assert all(1_000_000 <= r[5] <= 60_000_000 for r in trace.rows)


@pytest.mark.slow
def test_first_pods_of_the_real_trace_on_all_its_nodes(shared_dir):
    """Pods are bound on arrival, each to a node that has enough GPUs."""
    nodes = read_nodes((shared_dir / "data" / "openb_node_list_all_node.csv").read_text("utf-8"))
    trace = read_pods((shared_dir / "data" / "openb_pod_list_default.csv").read_text("utf-8"), 40)
    cluster = Cluster({name: Capacity(cpu, memory, gpu) for name, cpu, memory, gpu, _ in nodes}, DATACENTER)
    cluster.run(2)
    assert len(cluster.store.nodes) == 1_523
    cluster.submit(trace.command())
    cluster.run(30)
    bound = cluster.events_of(PodBound)
    arrived = sum(r[1] <= 29_900_000 for r in trace.rows)
    assert len(bound) == arrived
    gpus = {name: gpu * 1_000 for name, _, _, gpu, _ in nodes}
    requested = {f"default/{r[0]}": r[4] for r in trace.rows}
    for event in bound:
        assert requested[event.pod] <= gpus[event.node]
        assert len(event.attempt["rows"]) == 10

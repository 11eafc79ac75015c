"""Each metric, on logs small enough to verify by hand."""

from __future__ import annotations

from typing import Any

import pytest

from app.consensus.client import OperationEnded
from app.consensus.events import ConfigurationInForce, ValueApplied, ValueChosen
from app.consensus.log_events import LeaderElected
from app.faults.events import FaultBegan, FaultEnded
from app.orchestration.protocol.events import ContainerStarted, KubeletStarted
from app.vocabulary.base import Entry, Event
from app.vocabulary.events import (
    LinkCut,
    LinkHealed,
    MachineAdded,
    MachineRemoved,
    MachineSpec,
    MessageRefused,
    MessageSent,
    NetworkPartitioned,
    NodeKilled,
    NodePaused,
    NodeRestarted,
    NodeResumed,
    PartitionHealed,
    RunStarted,
)
from app.vocabulary.ids import SECOND, Ballot
from app.vocabulary.load_balance import NONE
from app.world.events import LeadershipTallied
from app.world.report.latencies import percentile
from app.world.report.metrics import metrics_of
from tests.support.metrics import metrics_reporter

ONE = Ballot(1, "s1")
STORAGE = tuple(MachineSpec(f"s{n}", "storage") for n in (1, 2, 3, 4, 5))
COMPUTE = tuple(MachineSpec(f"c{n}", "compute") for n in (1, 2, 3, 4))
RUN = RunStarted("test", 1, STORAGE + COMPUTE, {})


def read(*timed):
    """Read a log of (second, event) pairs."""
    return metrics_reporter(
        Entry(seq, at_s * SECOND, None, event) for seq, (at_s, event) in enumerate([(0, RUN), *timed])
    )


def ended(status: str, latency_us: int = 1_000) -> OperationEnded:
    return OperationEnded("w1", "w1.0@0", 1, status, None, latency_us, 0, 0, 0, 0)


def running(node: str, tasks: int) -> ContainerStarted:
    rows: Any = tuple((f"pod-{n}", 0, None, "", None) for n in range(tasks))
    return ContainerStarted(node, "pod-0", "main", 0, rows)


PARTITION = NetworkPartitioned("p1", (("s1", "s2"), ("s3", "s4", "s5")), "", 0)

RING_OF = ("s1", "s2", "s3", "s4", "s5", "s1", "s2")
RING = FaultBegan("ring", "ring", (), tuple(zip(RING_OF, RING_OF[2:], strict=False)), {}, 1, True)
"""A ring: links between non-adjacent nodes are cut."""

METRIC_CASES: dict[str, tuple[list[tuple[int, Event]], dict[str, int]]] = {
    "nothing has happened": (
        [],
        {
            "availability_ops_ppm": NONE,
            "availability_leader_ppm": NONE,
            "performance_op_p50_us": NONE,
            "performance_commit_p99_us": NONE,
            "fault_tolerance_may_fail": 2,
            "fault_tolerance_recovered_us": NONE,
            "consistency_violations": 0,
            "consistency_equal_at": NONE,
            "security_refused": 0,
            "load_balance_milli": NONE,
        },
    ),
    "three of four operations completed, counting a failed compare": (
        [(1, ended("ok")), (2, ended("failed")), (3, ended("ok")), (4, ended("unknown"))],
        {"availability_ops_ppm": 750_000, "performance_ops_per_1000_s": 750},
    ),
    "an operation of 11 s ago is out of the window, but counts for availability": (
        [(1, ended("unknown")), (2, ended("ok", 10)), (13, ended("ok", 30))],
        {"availability_ops_ppm": 666_666, "performance_ops_per_1000_s": 100, "performance_op_p50_us": 30},
    ),
    "a leader from 2 to 6 and from 8 on, asked at 10: 6 of the 8 s since there first was one": (
        [
            (2, LeadershipTallied("s1", 0, 2 * SECOND, 1, None)),
            (6, LeadershipTallied("", 4 * SECOND, None, 1, None)),
            (8, LeadershipTallied("s2", 4 * SECOND, 8 * SECOND, 2, 2 * SECOND)),
            (10, ended("ok")),
        ],
        {"availability_leader_ppm": 750_000, "fault_tolerance_recovered_us": 2 * SECOND},
    ),
    "commit times 1, 2, 3, 100": (
        [(1, ValueChosen("s1", 1, ONE, ("s1",), [], 0, took_us)) for took_us in (3, 1, 100, 2)],
        {"performance_commit_p50_us": 2, "performance_commit_p99_us": 100, "performance_commits_per_1000_s": 4_000},
    ),
    "two of five are down, one of them paused": (
        [(1, NodeKilled("s1", 1)), (1, NodePaused("s2", 1))], {"fault_tolerance_may_fail": 0},
    ),
    "down and back": (
        [(1, NodeKilled("s1", 1)), (1, NodePaused("s2", 1)), (2, NodeRestarted("s1", 2)), (2, NodeResumed("s2", 2, 0))],
        {"fault_tolerance_may_fail": 2},
    ),
    "three of five are down: one is missing": (
        [(1, NodeKilled(f"s{n}", 1)) for n in (1, 2, 3)], {"fault_tolerance_may_fail": -1},
    ),
    "2 and 3: the larger side tolerates no failure": ([(1, PARTITION)], {"fault_tolerance_may_fail": 0}),
    "healed": ([(1, PARTITION), (2, PartitionHealed("p1", ""))], {"fault_tolerance_may_fail": 2}),
    "one link cut: every other replica still reaches all five": (
        [(1, LinkCut("s1", "s2", 1))], {"fault_tolerance_may_fail": 2},
    ),
    "one replica is cut off from all others, one link at a time": (
        [(1, LinkCut("s1", f"s{n}", 1)) for n in (2, 3, 4, 5)], {"fault_tolerance_may_fail": 1},
    ),
    "s3 alone joins both halves: without it nobody has a majority": (
        [(1, LinkCut(src, dst, 1)) for src in ("s1", "s2") for dst in ("s4", "s5")], {"fault_tolerance_may_fail": 0},
    ),
    "a ring of five: whoever fails, those across from it still reach three": (
        [(1, RING)], {"fault_tolerance_may_fail": 1},
    ),
    "the ring is gone": ([(1, RING), (2, FaultEnded("ring", "ring", ()))], {"fault_tolerance_may_fail": 2}),
    "a slow link is a link": (
        [(1, FaultBegan("d", "link-delay", (), (("s1", "s2"),), {}, 1, True))], {"fault_tolerance_may_fail": 2},
    ),
    "three of the five are members": (
        [(1, ConfigurationInForce(1, ("s1", "s2", "s3"), (0, 0, 0), 2, 2, 1)), (2, NodeKilled("s4", 2))],
        {"fault_tolerance_may_fail": 1},
    ),
    "a link cut and healed": (
        [(1, LinkCut("s1", f"s{n}", 1)) for n in (2, 3, 4, 5)] + [(1, LinkHealed("s1", f"s{n}")) for n in (2, 3, 4, 5)],
        {"fault_tolerance_may_fail": 2},
    ),
    "two elections": ([(1, LeaderElected("s1", ONE, (), 0, 0))] * 2, {"fault_tolerance_elections": 2}),
    "two replicas agree at slot 7 and one lags": (
        [(1, ValueApplied("s1", 1, 7, 9)), (1, ValueApplied("s2", 1, 7, 9)), (1, ValueApplied("s3", 1, 6, 5))],
        {"consistency_equal_at": 7},
    ),
    "two replicas differ at slot 7": (
        [(1, ValueApplied("s1", 1, 7, 9)), (1, ValueApplied("s2", 1, 7, 8))], {"consistency_equal_at": NONE},
    ),
    "one of two messages was forged": (
        [
            (1, MessageSent(1, "prepare", "x1", "s1", 0, 1, ("prepare",))),
            (1, MessageSent(2, "prepare", "s2", "s1", 0, 1, ("prepare",))),
            (1, MessageRefused(1, "prepare", "x1", "s2", "s1", 1)),
        ],
        {"security_refused": 1, "security_messages": 2},
    ),
    "3, 1, 0, 0 tasks: the busiest has 3 times the mean of 1": (
        [(1, running("c1", 3)), (1, running("c2", 1))],
        {"load_balance_milli": 3_000, "load_balance_jain_milli": 400, "load_balance_tasks": 4},
    ),
    "a dead node neither runs nor counts: 1 and 1 on three nodes": (
        [(1, running("c1", 1)), (1, running("c2", 1)), (1, running("c3", 5)), (2, NodeKilled("c3", 2))],
        {"load_balance_milli": 1_500, "load_balance_tasks": 2},
    ),
    "tasks on a paused node do not count": (
        [(1, running("c1", 1)), (1, running("c2", 2)), (2, NodePaused("c2", 2))],
        {"load_balance_milli": 3_000, "load_balance_tasks": 1},
    ),
    "a kubelet starts empty": ([(1, running("c1", 1)), (2, KubeletStarted("c1"))], {"load_balance_milli": NONE}),
}  # fmt: skip


@pytest.mark.parametrize(("timed", "expected"), METRIC_CASES.values(), ids=METRIC_CASES.keys())
def test_metrics(timed: list[tuple[int, Event]], expected: dict[str, int]) -> None:
    metrics = metrics_of(read(*timed), timed[-1][0] * SECOND if timed else 0)
    assert {name: metrics[name] for name in expected} == expected
    assert all(type(metric) is int for metric in metrics.values())


def test_load_balance_follows_added_and_removed_nodes() -> None:
    added = [(1, running("c1", 2)), (2, MachineAdded("n1", "", 1, 1, 0, "", 0))]
    assert metrics_of(read(*added), 5 * SECOND)["load_balance_milli"] == 5_000
    assert metrics_of(read(*added, (3, MachineRemoved("n1"))), 5 * SECOND)["load_balance_milli"] == 4_000


def test_availability_advances_without_entries() -> None:
    reporter = read(
        (1, LeadershipTallied("s1", 0, 1 * SECOND, 1, None)),
        (3, LeadershipTallied("", 2 * SECOND, None, 1, None)),
    )
    assert metrics_of(reporter, 5 * SECOND)["availability_leader_ppm"] == 500_000


def test_memory_is_bounded_without_queries() -> None:
    reporter = read(*[(second, ended("ok")) for second in range(1_000)])
    assert len(reporter.detectors[-1].samples["op"]) <= 21


@pytest.mark.parametrize(
    ("ascending", "percent", "expected"),
    [
        pytest.param([], 50, NONE, id="of nothing"),
        pytest.param([4], 99, 4, id="of one"),
        pytest.param([1, 2, 3, 4], 50, 2, id="p50 of 4 is the 2nd"),
        pytest.param(list(range(1, 101)), 99, 99, id="p99 of 100 is the 99th"),
        pytest.param(list(range(1, 201)), 99, 198, id="99 % of 200 is the 198th"),
    ],
)
def test_percentile(ascending: list[int], percent: int, expected: int) -> None:
    assert percentile(ascending, percent) == expected

"""How a test counts its operations and faults, and when they are too few."""

import pytest

from app.faults.events import FaultBegan, FaultEnded
from app.nodes.cluster.messages import TestPhaseChanged
from app.nodes.cluster.settings import Settings
from app.nodes.harness.coverage import Coverage
from app.nodes.harness.options import Program, TestOptions
from app.vocabulary.base import Entry
from app.vocabulary.events import LinkCut, LinkHealed, NodeKilled, NodePaused, NodeRestarted, NodeResumed

KILL, PAUSE, CUT = NodeKilled("a", 0), NodePaused("a", 0), LinkCut("a", "b", 0)
RESTART, HEAL = NodeRestarted("a", 0), LinkHealed("a", "b")


def covered(instants):
    coverage = Coverage()
    for at_us, events in enumerate(instants):
        for event in events:
            coverage.on_entry(Entry(0, at_us, None, event))
    return coverage


def fault(name):
    return [[FaultBegan(name, name, (), (), {}, 0, True)], [FaultEnded(name, name, ())]]


@pytest.mark.parametrize(
    ("instants", "faults", "periods"),
    [
        ([[KILL], [RESTART], [KILL], [RESTART]], {"kill": 2}, [("kill", 0, 1), ("kill", 2, 3)]),
        ([[KILL], [NodeKilled("b", 0)], [RESTART]], {"kill": 2}, [("kill", 0, None)]),
        ([[PAUSE], [KILL], [RESTART]], {"pause": 1, "kill": 1}, [("pause", 0, 1), ("kill", 1, 2)]),
        (
            [[PAUSE, NodePaused("b", 0)], [NodeResumed("a", 0, 0)], [KILL]],
            {"pause": 1, "kill": 1},
            [("pause", 0, None), ("kill", 2, None)],
        ),
        ([[HEAL], [CUT], [HEAL]], {"one-way": 1}, [("one-way", 1, 2)]),
        (fault("ring"), {"partition": 1}, [("partition", 0, 1)]),
        (fault("bridge"), {"partition": 1}, [("partition", 0, 1)]),
        (fault("link-loss"), {"loss": 1}, [("loss", 0, 1)]),
    ],
)
def test_overlapping_faults_of_one_kind_are_one_period(instants, faults, periods):
    coverage = covered(instants)
    assert coverage.faults == faults
    assert [(one.kind, one.start_us, one.end_us) for one in coverage.periods] == periods


def test_the_load_lasts_until_the_recovery():
    running, recovery, ended = ([TestPhaseChanged(name, True)] for name in ("running", "recovery", "ended"))
    assert covered([[], running, [], recovery, ended]).load_us == 2


@pytest.mark.parametrize(
    ("workload", "invoked", "skipped", "options", "expected"),
    [
        ("echo", {"echo": 10}, 90, {}, None),
        ("echo", {"echo": 10}, 91, {}, ("starved", "10/101")),
        ("echo", {"echo": 99}, 5000, {}, ("starved", "99/5,099")),
        ("echo", {"echo": 100}, 5000, {}, None),
        ("echo", {"echo": 1}, 0, {}, ("one-operation", "")),
        ("lin-kv", {"write": 1, "cas": 1}, 0, {}, ("never-invoked", "read")),
        ("g-set", {"add": 2}, 0, {}, None),
        ("echo", {"echo": 2}, 0, {"nemeses": ("kill", "loss"), "node_count": 2}, ("never-injected", "loss")),
        ("echo", {"echo": 2}, 0, {"nemeses": ("kill", "loss"), "node_count": 1}, None),
    ],
)
def test_too_few_operations_or_faults_are_a_shortfall(workload, invoked, skipped, options, expected):
    coverage = covered([[KILL]])
    coverage.invoked.update(invoked)
    coverage.skipped = skipped
    found = coverage.shortfall(
        TestOptions(Program((), ""), Settings(workload=workload, concurrency=1), **options)
    )
    assert (found and (found.reason, found.detail)) == expected

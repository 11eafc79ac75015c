"""The final check of a node program, over stubs of its nodes and probes."""

from unittest.mock import Mock

import pytest

from app.nodes.cluster.messages import RecordShortfall
from app.nodes.harness import recovery
from app.vocabulary.commands import HealNetwork, Partition


def check(
    size=3,
    nemeses=("kill",),
    has_learners=False,
    clients=5,
    failing_probe=0,
    on_wait=lambda statuses: None,
    commit=5,
):
    """Return the commands of a check. The last node leads and has committed 5 entries, and n0 has `commit`."""
    nodes, taken, due, probed = [f"n{n}" for n in range(size)], [], [], []

    def probe(targets):
        probed.append(targets)
        yield 0
        return RecordShortfall("no-recovery", "") if len(probed) == failing_probe else None

    statuses = {node: Mock(given={"commit", "log"}, commit=5, follower_appends=100) for node in nodes}
    statuses["n0"].commit, statuses["n0"].uncommitted_appends = commit, recovery.APPENDS_MIN
    options = Mock(
        nodes=nodes, nemeses=nemeses, workload=Mock(final_reads=None), settings=Mock(concurrency=clients)
    )
    roles = Mock(leader=nodes[-1], has_learners=has_learners, statuses=statuses)
    runner, on_done = Mock(now_us=0, take=taken.append, schedule=lambda *call: due.append(call)), Mock()
    recovery.RecoveryCheck(options, roles, Mock(run=probe, wait_us=0), runner, on_done).start()
    for delay_us, resume in due:
        runner.now_us += delay_us
        if delay_us:
            on_wait(statuses)
        resume()
    on_done.assert_called_once()
    return taken


@pytest.mark.parametrize(
    ("options", "groups"),
    [
        ({"clients": 3}, (("n2",), ("n0", "n1"))),
        ({"size": 4}, (("n3",), ("n0", "n1", "n2"))),
        ({"size": 5}, (("n0", "n4"), ("n1", "n2", "n3"))),
        *((one, None) for one in ({"size": 2}, {"nemeses": ()}, {"has_learners": True}, {"clients": 2})),
    ],
)
def test_leader_is_cut_off_with_the_largest_minority(options, groups):
    assert check(**options) == ([Partition(groups), HealNetwork()] if groups else [])


@pytest.mark.parametrize(
    ("probe", "hint", "expected"),
    [
        (1, "", ("no-recovery", "")),
        (1, "no-commit", ("no-commit", "")),
        (2, "", ("no-majority-service", "n2")),
        (2, "no-commit", ("no-majority-commit", "n2")),
    ],
)
def test_failure_names_its_stage_and_diagnosis(monkeypatch, probe, hint, expected):
    monkeypatch.setattr(recovery, "diagnose", lambda *_: hint)
    failure = check(failing_probe=probe)[-1]
    assert (failure.reason, failure.detail) == expected


@pytest.mark.parametrize(
    ("node", "appends", "failures"),
    [
        ("n0", 20, [("no-follower-commit", "n0")]),
        ("n1", 20, [("not-caught-up", "n0")]),
        ("n0", 19, []),
        ("n1", 19, []),
    ],
)
def test_lagging_node_fails_only_if_reports_are_frequent(node, appends, failures):
    def report(statuses):
        statuses[node].follower_appends += appends

    assert [(one.reason, one.detail) for one in check(nemeses=(), commit=4, on_wait=report)] == failures

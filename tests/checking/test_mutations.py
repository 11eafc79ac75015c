"""Bugs that are patched into running replicas are reported by the right check, at their first wrong step."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

import synod
from app.consensus.chosen import Chosen
from app.consensus.keys import Delete
from app.consensus.member import Member
from app.consensus.multipaxos.acceptor import Acceptor
from app.consensus.multipaxos.leader import Leader as PaxosLeader
from app.consensus.raft.leader import Leader as RaftLeader
from app.consensus.raft.log import Log
from app.consensus.state import SessionTable
from app.orchestration.store.tables import Tables
from app.vocabulary.replicated import Request

BOTH = pytest.mark.parametrize("scenario", ["classroom", "raft"])


def started(scenario: str, **settings: Any) -> tuple[synod.Run, str, str]:
    """Return a run that has a leader, the leader and a follower."""
    run = synod.Run(scenario, settings={f"consensus.{name}": value for name, value in settings.items()})
    run.advance("12s")
    leader = run.entries_of("leader-ready")[-1].event.node
    return run, leader, "s5" if leader == "s4" else "s4"


def replica_of(run: synod.Run, node: str) -> Any:
    return run._world.fault_context().machines[node].process.replica


def restart(run: synod.Run, node: str) -> None:
    run.do("kill-node", node=node)
    run.do("restart-node", node=node)


def first_verdict(run: synod.Run) -> tuple[str, str]:
    return run.verdicts[0].check, run.verdicts[0].code


@BOTH
def test_wrong_value_is_blamed_on_its_slot(scenario, monkeypatch) -> None:
    run, _, follower = started(scenario)
    learner, choose = replica_of(run, follower).learner, Chosen.choose
    wrong = learner.applied + 3
    monkeypatch.setattr(
        Chosen,
        "choose",
        lambda self, slot, value: choose(self, slot, () if self is learner and slot == wrong else value),
    )
    run.advance("5s")
    assert first_verdict(run) == ("applied", "applied-another-value")
    assert run.verdicts[0].fields == {"node": follower, "slot": wrong}


def relabel_node(table: SessionTable) -> None:
    nodes = table.stores[1].nodes
    name, node = next(iter(nodes.items()))
    nodes[name] = replace(node, metadata=replace(node.metadata, labels={}))


def forget_result(table: SessionTable) -> None:
    name, record = next(iter(table.sessions.items()))
    table.sessions[name] = replace(record, result="other")


DAMAGE = {
    "an object is lost": lambda table: table.stores[1].priority_classes.popitem(),
    "an object is changed": relabel_node,
    "an input is invented": lambda table: table.stores[1].inputs.update(job=("a",)),
    "a session is lost": lambda table: table.sessions.popitem(),
    "a response is changed": forget_result,
    "a key is lost": lambda table: table.stores[0].entries.popitem(),
}


@pytest.mark.parametrize("damage", DAMAGE.values(), ids=DAMAGE.keys())
def test_wrongly_restored_state_is_reported_at_the_restart(damage, monkeypatch) -> None:
    run, _, follower = started("classroom", snapshot_every=4)
    restore = SessionTable.restore
    monkeypatch.setattr(SessionTable, "restore", lambda self, state: (restore(self, state), damage(self)))
    restart(run, follower)
    assert first_verdict(run) == ("equal-states", "states-differ")
    assert run.verdicts[0].seq == run.entries_of("replica-started")[-1].seq


def test_object_that_changes_outside_a_write_is_reported_after_a_snapshot() -> None:
    run, _, follower = started("classroom", snapshot_every=4)
    DAMAGE["an object is lost"](replica_of(run, follower).learner.machine)
    run.advance("8s")
    assert first_verdict(run) == ("equal-states", "states-differ")


def test_object_that_one_replica_stores_differently_is_reported(monkeypatch) -> None:
    run, _, follower = started("classroom")
    store, index = replica_of(run, follower).learner.machine.stores[1], Tables._index

    def annotate(self, kind, key, obj):
        index(self, kind, key, obj)
        if self is store:
            self.objects[kind][key] = replace(obj, metadata=replace(obj.metadata, annotations={"a": "b"}))

    monkeypatch.setattr(Tables, "_index", annotate)
    run.do("submit-tasks", count=1)
    run.advance("4s")
    assert first_verdict(run) == ("equal-states", "states-differ")


@pytest.mark.parametrize(("scenario", "part"), [("classroom", Acceptor), ("raft", Log)])
def test_restart_without_the_last_vote_is_reported(scenario, part, monkeypatch) -> None:
    run, _, follower = started(scenario, snapshot_every=1_000)
    restart(run, follower)
    assert not run.verdicts
    last, build = run.entries_of("replica-started")[-1].event.last, part.__init__

    def skip_last(self, node, disk):
        build(self, node, {key: value for key, value in disk.items() if not key.endswith(f"/{last}")})

    monkeypatch.setattr(part, "__init__", skip_last)
    restart(run, follower)
    assert [verdict.fields for verdict in run.verdicts] == [{"node": follower, "slot": last}]


@pytest.mark.parametrize("check_quorum", [True, False])
def test_leader_that_ignores_its_successor_is_reported(check_quorum, monkeypatch) -> None:
    run, leader, _ = started("classroom", check_quorum=check_quorum)
    stubborn, step_down = replica_of(run, leader), Member.step_down
    monkeypatch.setattr(
        Member, "step_down", lambda self, *args: [] if self is stubborn else step_down(self, *args)
    )
    run.do("pause-node", node=leader)
    run.advance("12s")
    run.do("resume-node", node=leader)
    run.advance("15s")
    assert [verdict.fields["other"] for verdict in run.verdicts if verdict.code == "two-leaders"] == [leader]


@pytest.mark.parametrize(
    ("scenario", "part", "method"), [("classroom", PaxosLeader, "propose"), ("raft", RaftLeader, "append")]
)
def test_forged_operation_at_the_end_of_a_batch_is_reported(scenario, part, method, monkeypatch) -> None:
    run, _, _ = started(scenario)
    original, forged = getattr(part, method), (Request("", 0, Delete("absent")),)
    monkeypatch.setattr(
        part, method, lambda self, now, value, *rest: original(self, now, value * 5 + forged, *rest)
    )
    run.advance("3s")
    assert first_verdict(run) == ("validity", "never-proposed")
    assert run.verdicts[0].fields["operation"] == "del absent"

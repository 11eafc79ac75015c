"""`time-out-node` starts an election through the protocol, and `via` sends a request to a chosen replica."""

from __future__ import annotations

import pytest

from app.consensus.client import OperationEnded
from app.consensus.commands import TimeOutNode
from app.consensus.keys import KeyWritten
from app.consensus.log_events import CampaignStarted, PrevoteStarted
from app.faults.wipe import WipeDisk
from app.i18n import translate_code
from app.vocabulary.commands import GetKey, KillNode, Partition, PauseNode, PutKey, RestartNode, SetRate
from tests.support.checked_run import CheckedRun

both_protocols = pytest.mark.parametrize("protocol", ["multipaxos", "raft"])


def idle_run(protocol: str, settings: dict[str, object] | None = None) -> CheckedRun:
    run = CheckedRun("classroom", {"protocol": protocol, **(settings or {})})
    run.submit(SetRate(0))
    run.advance(20)
    return run


@both_protocols
def test_without_pre_vote_the_replica_campaigns_at_once(protocol):
    run = idle_run(protocol, {"consensus.pre_vote": False})
    node = run.followers[0]
    taken, *entries = run.submit(TimeOutNode(node))
    [started] = [entry for entry in entries if type(entry.event) is CampaignStarted]
    assert (started.event.node, started.cause) == (node, taken.seq)
    assert not run.events(PrevoteStarted)


@both_protocols
def test_pre_vote_keeps_a_working_leader(protocol):
    run = idle_run(protocol)
    leader, node, campaigns = run.leader, run.followers[0], run.events(CampaignStarted)
    assert PrevoteStarted in {type(entry.event) for entry in run.submit(TimeOutNode(node))}
    run.advance(10)
    assert (run.leader, run.events(CampaignStarted)) == (leader, campaigns)


@both_protocols
def test_only_a_running_follower_can_time_out(protocol):
    run = idle_run(protocol)
    dead, paused, wiped = run.followers[:3]
    for command in (KillNode(dead), PauseNode(paused), KillNode(wiped), WipeDisk(wiped), RestartNode(wiped)):
        run.submit(command)
    expected = {
        run.leader: "leads-already",
        dead: "not-up",
        paused: "not-up",
        wiped: "not-rejoined",
        "c1": "not-storage",
        "s9": "unknown-node",
    }
    assert {node: run.rejection(TimeOutNode(node)).code for node in expected} == expected


@both_protocols
def test_a_replica_keeps_the_lease_it_granted(protocol):
    run = idle_run(protocol, {"reads": "lease"})
    refused = run.rejection(TimeOutNode(run.followers[0]))
    assert "lease, so it cannot start an election" in translate_code("refused", refused.code, refused.fields)


@pytest.mark.parametrize(
    ("scenario", "node", "code"),
    [("spares", "s4", "not-a-member"), ("single-decree", "p1", "no-election-timer")],
)
def test_nodes_outside_elections_are_rejected(scenario, node, code):
    assert CheckedRun(scenario).rejection(TimeOutNode(node)).code == code


@both_protocols
def test_a_follower_redirects_a_request_to_its_leader(protocol):
    run = idle_run(protocol)
    for command in (PutKey("w1", "x", "7", run.followers[0]), GetKey("w2", "x", via=run.followers[1])):
        assert [e.event.dst for e in run.submit(command) if hasattr(e.event, "dst")] == [command.via]
        run.advance(6)
    assert [(end.status, end.result) for end in run.events(OperationEnded)] == [("ok", None), ("ok", "7")]


@both_protocols
@pytest.mark.parametrize(("chosen", "values"), [(True, ["1"]), (False, ["1", "7"])])
def test_a_write_through_a_chosen_replica_is_not_retried(protocol, chosen, values):
    run = idle_run(protocol)
    run.submit(PutKey("w1", "x", "1"))
    run.advance(6)
    leader = run.leader
    run.submit(Partition(((leader,), tuple(run.followers))))
    run.submit(PutKey("w1", "x", "7", leader if chosen else ""))
    run.advance(20)
    assert [write.value for write in run.events(KeyWritten)] == values
    assert run.events(OperationEnded)[-1].status == ("unknown" if chosen else "ok")


@pytest.mark.parametrize(
    ("command", "code"),
    [(PutKey("w1", "x", "7", "c1"), "not-storage"), (GetKey("w1", "x", "s1", "s2"), "via-and-replica")],
)
def test_invalid_via_is_rejected(command, code):
    assert CheckedRun("classroom").rejection(command).code == code

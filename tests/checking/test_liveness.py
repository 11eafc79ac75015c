"""The liveness checks pass on the built-in protocols, and each one catches a bug that is put into them."""

import pytest

from app.checking.liveness import Liveness
from app.consensus.leases import Grants
from app.consensus.member import Member
from app.consensus.multipaxos.maintenance import LogMaintenance
from app.consensus.raft.server import Server
from app.consensus.session import ClientSession
from app.orchestration.api.job_watch import JobWatch
from app.scenarios import load_scenario
from app.scenarios.settings import with_settings
from app.vocabulary.leader_belief import LeaderBelief
from app.world.world import World
from tests.support.seeds import wide
from tests.support.source_edits import edit
from tests.support.stage_schedules import PROTOCOLS, CheckedRun, play

SEEDS_PER_CASE = 20
WRITE = ("put-key", {"client": "w1", "key": "x", "value": "7"})
TASK = ("submit-tasks", {"client": "w1", "count": 1, "name": "task-", "duration_ms": 10_000})
LATE_REPLIES = [
    ("delay-link", {"src": node, "dst": "s1", "delay_us": 1_300_000}) for node in ("s2", "s3", "s4")
]
LATE_REQUESTS = [
    ("delay-link", {"src": "s1", "dst": node, "delay_us": 1_300_000}) for node in ("s2", "s3", "s4")
]
RAFT = {"protocol": "raft"}

# The settings of `explore`, the steps, the verdict and the change. A number is a wait, in seconds.
BUGS = {
    "late-votes-do-not-count": (
        RAFT,
        ["kill-node s1 s3 s4", "time-out-node s2", 1, "restart-node s3", 10],
        "winner-not-elected",
        (
            Server._on_vote,
            "on_vote(sender, message):",
            "on_vote(sender, message) and at.now_us < leader.began_us + 1e6:",
        ),
    ),
    "check-quorum-is-a-lease": (
        {"consensus.check_quorum": True},
        [*LATE_REPLIES, 5, *LATE_REQUESTS, 20],
        "answered-leader-stepped-down",
        (Member.has_lost_quorum, "leader.replied_us()", "leader.answered_us()"),
    ),
    "each-request-has-its-own-belief": (
        {},
        ["time-out-node s2", 10],
        "asked-old-leader",
        (ClientSession._request, "if self._via else self.leader", ""),
    ),
    "watch-stays-with-the-old-leader": (
        {},
        [TASK, 8, "kill-node s1", 25],
        "result-late",
        (JobWatch.send, "Send(leader.target", "Send('s1'"),
    ),
    "removed-replica-is-heard": (
        RAFT,
        ["kill-node s5", 2, "remove-replica s5", 5, "restart-node s5", 10],
        "deposed-by-removed",
        (Member.ignores_candidate, "led_us is not None", "False"),
    ),
    "transfer-does-not-wait": (
        RAFT,
        ["kill-node s4", WRITE, 1.5, "restart-node s4", "transfer-leadership s4", 8],
        "transfer-late",
        (Member.begin_transfer, "self.beat(at, leader)", "self.hand_over(at, target, 'transferred')"),
    ),
    "transfer-waits-for-the-lease": (
        {"reads": "lease"},
        ["transfer-leadership s4", 8],
        "transfer-late",
        (Grants.release, "ballot == self.holder", "False"),
    ),
    "follower-never-campaigns": (
        RAFT,
        ["kill-node s1", 70],
        "leader-late",
        (Server._on_election_timer, "not election.eligible()", "self.ballot.round"),
    ),
    "gaps-are-not-fetched": (
        {},
        ["kill-node s4", WRITE, 3, "restart-node s4", 20],
        "catch-up-late",
        (LogMaintenance.notice_gap, "if self.waiting", "if True"),
    ),
    "timeouts-try-no-other-replica": (
        {},
        ["kill-node s1", ("set-background", {"on": True}), 30],
        "response-late",
        (LeaderBelief.on_timeout, "asked == self.target", "False"),
    ),
}


def codes_of(settings, steps):
    run = CheckedRun(with_settings(load_scenario("explore"), settings), 1)
    for step in (10, *steps):
        if isinstance(step, str):
            command, *nodes = step.split()
            assert all(run.do(command, node=node) for node in nodes)
        elif isinstance(step, tuple):
            assert run.do(step[0], **step[1])
        else:
            run.wait(step)
    return run.codes


@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_one_schedule_passes(protocol):
    assert play(protocol, 0).verdicts == []


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("first", wide(range(1, 500, SEEDS_PER_CASE), in_ci=2))
def test_schedules_of_stage_actions_pass(protocol, first):
    for seed in range(first, first + SEEDS_PER_CASE):
        assert play(protocol, seed).verdicts == [], f"seed {seed}"


def test_transfer_to_a_replica_that_is_then_wiped_raises_no_alarm():
    assert codes_of({}, ["transfer-leadership s3", 0.4, "wipe-disk s3", "restart-node s3", 20]) == set()


def test_lost_result_arrives_after_both_watches_are_renewed():
    lose_it = [TASK, 5, ("cut-link", {"src": "api1", "dst": "w1", "both": True}), 15.5, ("heal-network", {})]
    assert codes_of({"kube.sync_us": "10s"}, [0.1, *lose_it, 30]) == set()


@pytest.mark.sweep
@pytest.mark.parametrize("name", list(BUGS))
def test_bug_is_caught(name, monkeypatch):
    settings, steps, code, change = BUGS[name]
    assert codes_of(settings, steps) == set()
    edit(monkeypatch, *change)
    assert code in codes_of(settings, steps)


@pytest.mark.parametrize("name", ["single-decree", "textbook-raft", "textbook-multipaxos"])
def test_other_protocols_and_manual_delivery_get_no_verdict(name):
    world = World(load_scenario(name), 1)
    assert Liveness(1, 1).on_entries([*world.start(), *world.advance(100_000_000)]) == []

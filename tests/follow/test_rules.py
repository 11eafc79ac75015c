"""The displayed rules are the ones that ran. Subjects are followed through runs with random interference."""

import random
import re

import msgspec
import pytest

from app.experiments.follow.messages import fields_of
from app.experiments.follow.story import host_of
from app.experiments.follow.tracing import Tracer
from app.i18n.catalog import entries
from app.vocabulary.base import Refused
from app.vocabulary.rules import CONDITIONS
from app.world.registry import decode_command
from app.world.wire import Digest
from app.world.world import World
from tests.support.followed_run import SECOND, FollowedRun, check_messages, codes, find, partition, write
from tests.support.seeds import wide

APPLIES = {
    "granted": True,
    "refused": False,
    "prevote-granted": True,
    "prevote-refused": False,
    "vote-arrived": False,
    "elected": True,
    "stored": True,
    "rival-stored": True,
    "overwritten": True,
    "rejected": False,
    "reply-arrived": False,
    "chosen": True,
    "lost": True,
    "stepped-down": True,
    "stored-already": True,
    "vote-repeated": False,
    "adopted": True,
    "adopted-other": True,
}
"""What the event log says about each kind of step, independently of the trace."""
ALWAYS_HAS_RULE = (
    "granted",
    "refused",
    "prevote-granted",
    "prevote-refused",
    "elected",
    "rejected",
    "chosen",
    "picked",
)
SEEDS = {"explore": 3, "explore:raft": 2, "single-decree": 0, "intro": 1, "intro:raft": 2}
"""Together, these runs show every condition with each outcome."""


def random_command(run, rng):
    """Draw a command that a user could give on the stage."""
    nodes = run.scenario.of_role("storage")
    node, other = rng.sample(nodes, 2)
    messages = [int(id) for id in run.world.view().get("message", {})] or [0]
    subjects = [
        {"type": "time-out-node", "node": node},
        {
            "type": "put-key",
            "client": "w1",
            "key": "x",
            "value": str(rng.randrange(99)),
            "via": rng.choice(["", node]),
        },
        {"type": "submit-tasks", "count": 1, "duration_ms": 2000},
        {"type": "propose-value", "node": rng.choice(nodes[:2]), "value": rng.choice(["red", "blue"])},
    ]
    faults = [
        {
            "type": rng.choice(["kill-node", "restart-node", "restart-node", "pause-node", "resume-node"]),
            "node": node,
        },
        {
            "type": rng.choice(["drop-message", "duplicate-message", "hold-message"]),
            "message": rng.choice(messages),
        },
        {"type": "partition", "groups": [[node, other], [one for one in nodes if one not in (node, other)]]},
        {"type": "heal-network"},
    ]
    return rng.choice([*subjects, subjects[0], subjects[1], *faults, faults[-1]])


def interfered(scenario, seed):
    """Give random commands. Return the stories as they were right after their commands, and as they are at the end."""
    run, rng, early = FollowedRun(scenario, seed), random.Random(seed), {}
    for _ in range(24):
        command = random_command(run, rng)
        seq = run.try_command(command)
        if seq is not None and command["type"] in (
            "time-out-node",
            "put-key",
            "submit-tasks",
            "propose-value",
        ):
            early[seq] = run.follow(command=seq)
        run.wait(rng.choice([0, 0.05, 0.2, 0.4, 1, 3]))
    return run, early, {seq: run.follow(command=seq) for seq in early}


def check_rules(followed):
    for step in followed.steps:
        if step.rule is None:
            assert step.code not in ALWAYS_HAS_RULE, step
        elif step.rule.name == "schedule":
            assert step.rule.lines[0].values["node"] == step.fields.get("target", step.fields["node"])
        elif followed.algorithm != "kubernetes":
            assert step.rule.node == step.fields["node"]
            # A reply can also commit an earlier entry.
            if not (step.code == "reply-arrived" and step.rule.name == "raft-commit" and step.rule.applies):
                assert step.rule.applies == APPLIES.get(step.code, step.rule.applies), step


def checked_stories(scenario, seed):
    """Check the rules and messages of a random run's stories, and that no command changed an earlier step."""
    run, early, late = interfered(scenario, seed)
    for seq, followed in late.items():
        check_rules(followed)
        check_messages(followed)
        following = min([one["seq"] for one in run.commands if one["seq"] > seq], default=len(run.entries))
        before = [[step for step in story.steps if step.seq < following] for story in (early[seq], followed)]
        assert before[0] == before[1]
    return list(late.values())


@pytest.mark.slow
@pytest.mark.parametrize("seed", wide(range(3), in_ci=0))
@pytest.mark.parametrize("scenario", SEEDS)
def test_rules_agree_with_the_log_in_random_runs(scenario, seed):
    """In CI, the next test makes the same check with one seed of each scenario."""
    assert checked_stories(scenario, seed)


def figure_8():
    """Return the story of an entry that a later Raft leader finds on a majority before it has committed its own."""
    run = FollowedRun("explore:raft", settings={"consensus.entries_max": 1})
    partition(run, "s1")
    command = write(run, via="s1")
    run.wait(1)
    run.do("kill-node", node="s1")
    run.do("heal-network")
    run.do("restart-node", node="s1")
    run.do("time-out-node", node="s1")
    return run.follow(command=command)


def rival_candidates():
    """Return the story of a Raft candidate that asks a rival in the same term."""
    run = FollowedRun("explore:raft")
    run.do("time-out-node", node="s3")
    return run.follow(command=run.do("time-out-node", node="s2"))


def lagging_follower():
    """Return the story of a new Raft leader's first entry, which a follower rejects because it lacks the one before."""
    run = FollowedRun("explore:raft")
    run.do("kill-node", node="s5")
    write(run)
    run.wait(3)
    run.do("kill-node", node="s1")
    run.do("restart-node", node="s5")
    return run.follow(command=run.do("time-out-node", node="s2"))


@pytest.mark.slow
def test_every_condition_is_shown_with_each_outcome_and_agrees_with_the_log(monkeypatch):
    monkeypatch.setattr("app.experiments.follow.reading.AHEAD_US", 12 * SECOND)
    stories = [one for name, seed in SEEDS.items() for one in checked_stories(name, seed)]
    shown = {
        (step.rule.name, line.line, line.holds)
        for followed in (*stories, figure_8(), lagging_follower(), rival_candidates())
        for step in followed.steps
        for line in (step.rule.lines if step.rule else ())
        if line.values is not None
    }
    computed = {"raft-learn"}
    # A value that a proposer passes over, or that a replica fetches, is not a step of its own. Nor is staying leader.
    only_true = {"paxos-adopt", "paxos-learn", "step-down", "check-quorum"}
    expected = {
        (one.rule, one.line, holds)
        for one in CONDITIONS
        if ".consensus." in one.method.__module__  # See test_controllers.py for the others.
        for holds in ([None] if one.rule in computed else [True] if one.rule in only_true else [True, False])
    }
    assert expected - shown == set()


def test_every_condition_has_pseudocode_and_shows_only_its_own_values():
    messages = entries("rule")
    for one in CONDITIONS:
        assert f"rule-{one.rule}-on" in messages
        if one.rule != "schedule":
            assert f"rule-{one.rule}-{one.line}" in messages
            text = messages[f"rule-{one.rule}-{one.line}-values"] + messages.get(
                f"rule-{one.rule}-{one.line}-no", ""
            )
            assert set(re.findall(r"\$(\w+)", text)) <= set(one.values), one.method


def test_raft_rejects_an_entry_whose_predecessor_is_missing():
    followed = lagging_follower()
    check_rules(followed)
    assert find(followed, "rejected", node="s5").rule.lines[1].values["ownTerm"] is None


def test_raft_does_not_commit_an_entry_of_an_earlier_term_by_counting():
    followed = figure_8()
    check_rules(followed)
    outcomes = [
        [line.holds for line in step.rule.lines] for step in followed.steps if step.code == "reply-arrived"
    ]
    assert [True, False] in outcomes


@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
def test_tracing_changes_no_entry(scenario):
    run = FollowedRun(scenario)
    world, tracer = World(run.scenario, run.seed), Tracer()
    with tracer.tracing(host_of(world)):
        traced = world.start() + world.advance(10 * SECOND)
    digests = Digest(), Digest()
    digests[0].extend(traced)
    digests[1].extend(run.entries)
    assert digests[0].hex == digests[1].hex
    assert len({one.condition.rule for one in tracer.evaluations}) >= 5


@pytest.mark.slow
def test_a_planted_bug_shows_its_own_code_and_outcome():
    run = FollowedRun("explore:raft", bug="raft-votes-without-comparing-logs")
    run.do("kill-node", node="s5")
    write(run)
    run.wait(3)
    run.do("restart-node", node="s5")
    followed = run.follow(command=run.do("time-out-node", node="s5"))
    rule = find(followed, "granted").rule
    assert (rule.modified, rule.lines[1].holds) == (True, True)
    assert rule.lines[1].values["lastLogIndex"] < rule.lines[1].values["ownIndex"]
    sources = {source.name: source for source in followed.sources if source.id in rule.sources}
    assert sources["AnyLogVoter.is_up_to_date"].text.endswith("return True\n")
    assert "Voter.is_up_to_date" not in sources


def test_a_bug_in_a_handler_is_shown_with_the_rule_that_it_calls():
    run = FollowedRun("explore", bug="promises-lower-ballots")
    followed = run.follow(command=run.do("time-out-node", node="s2"))
    assert "elected" in codes(followed)
    ids = find(followed, "granted").rule.sources
    assert [(one.name, one.planted) for id in ids for one in followed.sources if one.id == id] == [
        ("LowerPromiseAcceptor.on_prepare", True),
        ("Acceptor.may_promise", False),
        ("Acceptor.on_prepare", False),
    ]


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["classroom", "raft", "spares"])
def test_every_message_of_a_run_under_faults_has_plain_fields(scenario):
    world = World(FollowedRun(scenario, start_s=0).scenario, 1)
    world.start()
    assert not isinstance(world.take(decode_command({"type": "set-nemesis", "per_1000_s": 500})), Refused)
    kinds = set()
    while world.now_us < 60 * SECOND:
        world.advance(world.now_us + SECOND // 10)
        for flight in host_of(world).network.flights.values():
            kinds.add(type(flight.message))
            assert 2 < len(msgspec.json.encode(fields_of(flight.message))) < 20_000
    assert len(kinds) >= 10

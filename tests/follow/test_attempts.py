"""The phases describe the current attempt, and every way in which one ends is named."""

import pytest

from tests.support.followed_run import FollowedRun, codes, find, partition, write

BOTH = pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("restart_worker")]


def notes(step):
    return [phase.code for phase in step.progress]


@BOTH
def test_a_retry_has_its_own_phases_and_number(scenario):
    run = FollowedRun(scenario)
    run.do("partition", groups=[["s1", "s5", "w1"], ["s2", "s3", "s4"]])
    command = write(run)
    run.wait(6)
    run.do("heal-network")
    run.wait(5)
    followed = run.follow(command=command)
    retry = find(followed, "proposed", attempt=2)
    assert retry.progress[2].fields["count"] == 0
    assert not any("lost" in notes(step) for step in followed.steps if step.seq >= retry.seq)
    assert find(followed, "learned").fields["attempt"] == 2


@BOTH
def test_a_crashed_leaders_election_and_replies_no_longer_count(scenario):
    run = FollowedRun(scenario)
    command = write(run, via="s1")
    run.step_to(find(run.follow(command=command), "reply-arrived"))
    run.do("kill-node", node="s1")
    followed = run.follow(command=command)
    assert notes(find(followed, "event", tag="node-killed")) == ["", "", "copies", "", ""]
    assert notes(find(followed, "granted")) == ["", "votes", "copies", "", ""]


@BOTH
def test_a_leader_without_a_quorum_says_why_and_its_redirect_is_no_timeout(scenario):
    run = FollowedRun(scenario, settings={"consensus.check_quorum": True})
    partition(run, "s1", "s2")
    followed = run.follow(command=write(run, via="s1"))
    values = find(followed, "stepped-down", reason="no-quorum").rule.lines[0].values
    assert values["silent_us"] >= values["limit_us"] > 0
    assert {"unknown-redirect", "gave-up"} & set(codes(followed)) == {"unknown-redirect"}


@BOTH
def test_a_write_to_a_deposed_leader_is_lost_when_the_network_heals(scenario):
    run = FollowedRun(scenario)
    partition(run, "s1", "s2")
    run.wait(10)
    command = write(run, via="s1")
    run.wait(11)
    run.do("heal-network")
    followed = run.follow(command=command)
    assert {"proposed-late", "gave-up"} <= set(codes(followed))
    values = find(followed, "stepped-down", reason="outbid").rule.lines[0].values
    assert values["seen"] > values["own"]
    assert (followed.state, notes(followed.steps[-1])[3]) == ("finished", "lost")
    assert all(phase.done for step in followed.steps[1:] for phase in step.progress[:2])


@BOTH
def test_the_second_reply_to_a_duplicate_is_a_step_and_does_not_count(scenario):
    run = FollowedRun(scenario)
    command = write(run)
    run.step_to(find(run.follow(command=command), "proposed"))
    first, *others = run.in_flight("append" if "raft" in scenario else "accept")
    run.do("duplicate-message", message=first)
    for message in others:
        run.do("drop-message", message=message)
    assert find(run.follow(command=command), "reply-repeated").progress[3].fields["count"] == 2


@pytest.mark.parametrize("reads", ["log", "read-index", "lease"])
def test_a_read_ends_with_its_value(reads):
    run = FollowedRun("explore", settings={"reads": reads})
    step = find(run.follow(command=run.do("get-key", client="w1", key="x")), "read", result="1")
    assert ("skipped" in notes(step)) == (reads != "log")
    run.wait(5)
    for slot in step.slots:
        assert find(run.follow(slot=slot, round=1, node="s1"), "read", result="1").seq == step.seq
    assert "read-nothing" in codes(run.follow(command=run.do("get-key", client="w1", key="z", replica="s2")))


@BOTH
def test_manual_delivery_has_the_usual_steps(scenario):
    run = FollowedRun(scenario)
    run.do("set-delivery", manual=True)
    command = write(run, via="s1")
    while waiting := run.world.view().get("message"):
        run.do("deliver-message", message=min(map(int, waiting)))
    found = codes(run.follow(command=command))
    assert found[:5] == ["sent", "proposed", "stored", "reply-arrived", "chosen"]
    assert "message-released" not in found


@pytest.mark.parametrize("fault", ["kill-node", "delete-pod", "evict-pod"])
def test_a_stopped_task_is_not_shown_as_running(fault):
    run = FollowedRun("explore")
    key, pod = min(run.world.view()["Pod"].items())
    target = {"node": pod["spec"]["nodeName"]} if fault == "kill-node" else {"name": pod["metadata"]["name"]}
    seq = run.do(fault, **target)
    run.wait(40)
    steps = [step for step in run.follow(pod=key).steps if step.seq > seq]
    assert [notes(step)[2] for step in steps if step.pod == key][-1] == "stopped"
    assert steps[-1].progress[3].code == "endless"


def test_an_evicted_task_on_an_isolated_node_has_yet_to_stop():
    run = FollowedRun("explore")
    key, pod = min(run.world.view()["Pod"].items())
    partition(run, pod["spec"]["nodeName"])
    run.wait(30)
    last = [step for step in run.follow(pod=key).steps if step.pod == key][-1]
    assert [one.code for one in last.progress[2:]] == ["not-stopped", "evicted"]


@pytest.mark.parametrize("is_isolated", [True, False])
@pytest.mark.parametrize("delay_s", [0, 0.3])
def test_a_task_is_lost_with_the_api_server_unless_a_leader_receives_it(is_isolated, delay_s):
    run = FollowedRun("explore")
    if is_isolated:
        partition(run, "api1")
    command = run.do("submit-tasks", count=1)
    run.wait(delay_s)
    run.do("kill-node", node="api1")
    run.wait(5)
    run.do("restart-node", node="api1")
    found = codes(run.follow(command=command))
    assert ("submission-lost" in found, "started" in found) == (is_isolated, not is_isolated)
    assert is_isolated or found.index("kubernetes-resumed") < found.index("queued")


def test_retries_to_a_paused_replica_do_not_fill_the_story():
    run = FollowedRun("explore")
    run.do("pause-node", node="s2")
    for node in ("s1", "s3"):
        run.do("kill-node", node=node)
    steps = run.follow(command=run.do("submit-tasks", client="w1", count=1)).steps
    held = [
        (one.fields["kind"], one.fields["src"]) for one in steps if one.fields.get("tag") == "message-held"
    ]
    assert len(held) == len(set(held)) > 0

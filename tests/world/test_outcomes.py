"""Each of the user's writes, reads and tasks ends with what became of it, and why."""

import pytest

import synod
from app.i18n.language import use_locale
from app.vocabulary.state import fold
from app.world.report.context import OUTCOMES_MAX
from app.world.report.reporter import Reporter
from tests.support.outcome_runs import Stage

both_protocols = pytest.mark.parametrize("protocol", ["", ":raft"])


def chosen(stage):
    stage.write()


def reply_lost(stage):
    stage.write()
    stage.until("vote-cast", value=[["put", "x", "7"]])
    stage.do("isolate-node", node="w1")


def retried(stage):
    stage.write()
    stage.until("key-written", key="x")
    stage.do("isolate-node", node="w1")
    stage.run.advance(1)
    stage.do("heal-network")


def recovered(stage):
    stage.write(via=stage.leader)
    stage.until_stored_by(stage.followers)
    stage.do("kill-node", node=stage.leader)


def replaced(stage):
    stage.split(stage.leader, stage.followers[0], "w1")
    stage.write(via=stage.leader)


def stored_without_quorum(stage):
    for node in stage.followers[1:]:
        stage.do("kill-node", node=node)
    stage.write(via=stage.leader)


def no_quorum(stage):
    for node in (stage.leader, *stage.followers[2:]):
        stage.do("kill-node", node=node)
    stage.write()


def not_delivered(stage):
    stage.do("isolate-node", node="w1")
    stage.write()


def in_flight(stage):
    stage.do("pause-node", node=stage.followers[0])
    stage.write(via=stage.followers[0])


def never_sent(stage):
    for _ in range(9):  # A client has eight sessions.
        stage.write()
    stage.do("kill-node", node="w1")


def comparison_fails(stage):
    stage.do("compare-and-set", client="w1", key="x", expected="9", value="7")


def comparison_of_keys_named_like_a_result(stage):
    stage.do(
        "transact", client="w1", expect=dict.fromkeys(("found", "more", "silent_us"), "1"), put={"x": "7"}
    )


def identical_writes(stage):
    stage.write(via=stage.leader)
    stage.write(via=stage.leader)


def identical_comparisons_time_out(stage):
    comparison_fails(stage)
    comparison_fails(stage)
    stage.do("isolate-node", node="w1", way="deaf")


def read(stage):
    stage.do("get-key", client="w1", key="x")


def read_nothing(stage):
    stage.do("get-key", client="w1", key="q", replica=stage.followers[0])


def stale_read(stage):
    stage.split(stage.followers[0], "w2")
    stage.write()
    stage.run.advance(3)
    stage.do("get-key", client="w2", key="x", replica=stage.followers[0])


def task_runs(stage):
    stage.submit()


def task_starts_over(stage):
    stage.submit()
    stage.do("kill-node", node=stage.until("container-started").node)


def task_completes_twice(stage):
    stage.submit()
    stage.do("isolate-node", node=stage.until("container-started").node)


def task_on_paused_node(stage):
    stage.submit()
    stage.do("pause-node", node=stage.until("container-started").node)


def task_too_large(stage):
    stage.submit(cpu_milli=64_000)


def task_deleted(stage):
    stage.submit(name="sum")
    stage.until("container-started")
    stage.do("delete-job", name="sum")


def task_deleted_on_paused_node(stage):
    stage.submit(name="sum")
    stage.do("pause-node", node=stage.until("container-started").node)
    stage.do("delete-job", name="sum")


def task_orphaned_before_it_has_a_node(stage):
    nodes = list(stage.run.picture["Node"])
    for node in nodes:
        stage.do("cordon-node", node=node)
    stage.run.advance(3)
    stage.submit(name="sum")
    stage.run.advance(6)
    stage.do("delete-object", kind="Job", name="sum", propagation="Orphan")
    stage.run.advance(8)
    stage.do("uncordon-node", node=nodes[0])


def batch_without_client(stage):
    stage.do("submit-tasks", count=3)


STORIES = [
    (chosen, "ok", 1, True, "took-effect/chosen"),
    (reply_lost, "timed-out", 1, True, "took-effect/reply-lost"),
    (retried, "ok", 1, True, "took-effect/retried"),
    (recovered, "timed-out", 1, True, "took-effect/recovered"),
    (replaced, "timed-out", 0, True, "never/replaced"),
    (stored_without_quorum, "timed-out", 0, False, "may-still/stored-without-quorum"),
    (no_quorum, "timed-out", 0, True, "never/no-quorum"),
    (not_delivered, "timed-out", 0, True, "never/missed"),
    (in_flight, "timed-out", 0, False, "may-still/in-flight"),
    (never_sent, "timed-out", 0, True, "never/never-sent"),
    (comparison_fails, "rejected", 0, True, "never/failed"),
    (comparison_of_keys_named_like_a_result, "rejected", 0, True, "never/failed"),
    (identical_comparisons_time_out, "timed-out", 0, False, "unknown/twin"),
    (read, "ok", 1, True, "read/answered"),
    (read_nothing, "ok", 1, True, "read-nothing/local"),
    (stale_read, "ok", 1, True, "read/stale"),
    (task_runs, "ok", 1, True, "task-completed/ran"),
    (task_starts_over, "ok", 1, True, "task-completed/started-over"),
    (task_completes_twice, "ok", 2, True, "task-repeated/ran-again"),
    (task_on_paused_node, "ok", 1, False, "task-completed/may-run-twice"),
    (task_too_large, "waiting", 0, False, "task-stuck/too-large"),
    (task_deleted, "rejected", 0, True, "task-ended/deleted"),
    (task_deleted_on_paused_node, "rejected", 0, False, "pending/ending"),
    (task_orphaned_before_it_has_a_node, "rejected", 1, True, "task-completed/ran"),
    (batch_without_client, "ok", 3, True, "task-completed/ran"),
]


def last_outcome(story, protocol=""):
    story(stage := Stage(f"explore{protocol}"))
    stage.run.advance(70 if "task" in story.__name__ else 25)
    return stage, stage.run.summary["outcomes"][-1]


@both_protocols
@pytest.mark.parametrize(("story", "told", "times", "settled", "why"), STORIES)
def test_story_has_its_outcome(protocol, story, told, times, settled, why):
    _, one = last_outcome(story, protocol)
    found = one["told"], one["times"], one["settled"], f"{one['verdict']}/{one['reason']}"
    assert found == (told, times, settled, why), one["sentence"]


def test_sentence_names_the_replicas_that_had_a_replaced_write_and_those_that_did_not():
    stage, one = last_outcome(replaced)
    had, lacked = sorted([stage.leader, stage.followers[0]]), stage.followers[1:]
    assert one["sentence"] == (
        "x=7 never took effect. Only {} and {} stored it. "
        "{}, {} and {} elected the next leader, and none of them had it."
    ).format(*had, *lacked)
    assert one["seen"] in ("A timeout, so it cannot know.", "No result, so it cannot know.")
    assert type(stage.run.entries[one["moment_seq"]].event).__name__ == "LeaderElected"
    with use_locale("zh"):
        assert stage.run.summary["outcomes"][-1]["sentence"].startswith("x=7 从未生效。只有")


@both_protocols
def test_write_without_a_quorum_takes_effect_once_the_replicas_return(protocol):
    stage, _ = last_outcome(stored_without_quorum, protocol)
    stage.do("restart-node", node=stage.followers[1])
    stage.run.advance(30)
    [one] = stage.run.report().outcomes
    assert (one.told, one.times, one.settled) == ("timed-out", 1, True)


@both_protocols
def test_identical_writes_are_not_taken_for_retries(protocol):
    stage, _ = last_outcome(identical_writes, protocol)
    assert [one.reason for one in stage.run.report().outcomes] == ["chosen", "chosen"]


@both_protocols
def test_lost_write_does_not_borrow_the_reason_of_its_repetition(protocol):
    stage = Stage(f"explore{protocol}")
    stage.do("isolate-node", node="w1")
    stage.do("put-key", client="w2", key="x", value="7", via=stage.leader)
    stage.until("message-delivered", kind="client-request", src="w2")
    stage.do("isolate-node", node=stage.leader)
    stage.write()
    stage.run.advance(25)
    stage.do("heal-network")
    stage.run.advance(5)
    assert [(one.verdict, one.settled) for one in stage.run.report().outcomes] == [("never", True)] * 2
    assert stage.run.report().outcomes[0].reason == "twin"


def test_write_takes_effect_although_a_planted_bug_records_its_timeout_as_a_failure():
    reply_lost(stage := Stage("explore", switches=["timed-out-recorded-as-failed"]))
    stage.run.advance(15)
    [one] = stage.run.report().outcomes
    assert (one.told, one.verdict, one.times) == ("rejected", "took-effect", 1)


def test_stale_read_says_that_it_missed_an_empty_value():
    stage = Stage("explore")
    stage.split(stage.followers[0], "w2")
    stage.do("put-key", client="w1", key="x", value="")
    stage.run.advance(3)
    stage.do("get-key", client="w2", key="x", replica=stage.followers[0])
    stage.run.advance(3)
    assert stage.run.summary["outcomes"][-1]["sentence"].endswith("but x was already empty.")


def test_traffic_and_the_opening_of_a_scenario_have_no_outcomes():
    run = synod.Run("explore")
    run.do("set-background", on=True)
    run.do("set-rate", per_1000_s=2_000)
    run.advance(20)
    assert run.report().outcomes == []


def test_only_the_latest_outcomes_are_kept():
    stage = Stage("explore")
    for number in range(OUTCOMES_MAX + 20):
        stage.do("put-key", client="w1", key="x", value=str(number))
    stage.run.advance(60)
    outcomes = stage.run.report().outcomes
    assert [one.subject["value"] for one in outcomes] == [str(n) for n in range(20, OUTCOMES_MAX + 20)]
    assert {(one.told, one.times) for one in outcomes} == {("ok", 1)}
    assert len(stage.run.picture["outcome"]) == OUTCOMES_MAX


def test_open_outcome_becomes_unknown_after_a_gap_in_the_log():
    stage, _ = last_outcome(stored_without_quorum)
    entries, state, reporter = stage.run.entries, {}, Reporter(10_000_000)
    for entry in entries:
        fold(state, entry.changes())
    reporter.read(entries[:-10])
    reporter.skip_to(entries[-1].seq, entries[-1].at_us, state, entries[-10].at_us)
    [one] = reporter.report(entries[-1].at_us).outcomes
    assert (one.verdict, one.settled) == ("unknown", False)

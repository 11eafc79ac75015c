"""The steps of a write, an election and a task, with and without interference."""

import pytest

from tests.support.followed_run import FollowedRun, codes, find, partition, write

BOTH = pytest.mark.parametrize("scenario", ["explore", "explore:raft"])


def in_order(followed, *expected):
    found = iter(codes(followed))
    return all(code in found for code in expected)


@BOTH
def test_a_write_passes_through_all_five_phases(scenario):
    run = FollowedRun(scenario)
    followed = run.follow(command=write(run))
    assert followed.state == "finished"
    assert in_order(followed, "sent", "proposed", "stored", "reply-arrived", "chosen", "learned")
    assert sorted(step.fields["node"] for step in followed.steps if step.code == "stored") == [
        "s1",
        "s2",
        "s3",
        "s4",
        "s5",
    ]
    assert [phase.code for phase in followed.steps[-1].progress[:2]] == ["at-election"] * 2
    assert all(phase.done for phase in followed.steps[-1].progress)


@BOTH
def test_the_run_then_takes_the_predicted_steps(scenario):
    run = FollowedRun(scenario)
    command = write(run)
    predicted = run.follow(command=command).steps
    for step in predicted:
        run.step_to(step)
    assert run.follow(command=command).steps == predicted


@BOTH
def test_dropped_requests_are_sent_again(scenario):
    run = FollowedRun(scenario)
    command = write(run)
    run.step_to(find(run.follow(command=command), "proposed"))
    for message in run.in_flight("append" if "raft" in scenario else "accept"):
        run.do("drop-message", message=message)
    assert in_order(run.follow(command=command), "proposed", "message-dropped", "resent", "chosen")


def test_a_copy_of_a_message_is_not_described_as_a_retransmission():
    run = FollowedRun("explore")
    command = write(run)
    run.step_to(find(run.follow(command=command), "proposed"))
    run.do("duplicate-message", message=run.in_flight("accept")[0])
    found = codes(run.follow(command=command))
    assert "duplicated" in found
    assert "resent" not in found


@BOTH
def test_a_write_on_a_minority_is_lost(scenario):
    run = FollowedRun(scenario)
    partition(run, "s1", "s2")
    command = write(run, via="s1")
    run.wait(14)
    run.do("heal-network")
    followed = run.follow(command=command)
    assert in_order(followed, "stored", "campaign", "elected", "lost")
    assert find(followed, "lost").progress[:2] == find(followed, "proposed").progress[:2]
    assert "chosen" not in codes(followed)
    assert {"stepped-down", "overwritten" if "raft" in scenario else "superseded"} <= set(codes(followed))
    assert followed.steps[-1].phase != 2, "the entry is no longer waiting to be stored"
    assert followed.state == "finished"


@BOTH
def test_a_minoritys_futile_elections_are_one_step_each(scenario):
    run = FollowedRun(scenario)
    partition(run, "s1", "s2")
    steps = run.follow(command=write(run, via="s1")).steps
    assert {step.fields["node"] for step in steps if step.code == "campaign"} <= {"s3", "s4", "s5"}
    assert len(steps) < 40


def test_other_elections_complete_no_phase_of_a_write_that_never_arrived():
    run = FollowedRun("explore")
    run.do("partition", groups=[["s1"], ["s2", "s3", "s4", "s5", "w1"]])
    followed = run.follow(command=write(run, via="s1"))
    assert in_order(followed, "message-dropped", "elected", "gave-up")
    assert not any(phase.done for step in followed.steps for phase in step.progress)


@BOTH
def test_a_new_leader_completes_a_write_that_a_majority_stored(scenario):
    run = FollowedRun(scenario)
    command = write(run, via="s1")
    run.step_to([step for step in run.follow(command=command).steps if step.code == "stored"][3])
    run.do("kill-node", node="s1")
    followed = run.follow(command=command)
    assert in_order(followed, "node-killed", "campaign", "chosen")
    assert find(followed, "chosen").fields["node"] != "s1"


@BOTH
@pytest.mark.parametrize("replicas", [1, 2, pytest.param(15, marks=pytest.mark.slow)])
def test_any_number_of_replicas(scenario, replicas):
    run = FollowedRun(scenario, settings={"replicas": replicas})
    followed = run.follow(command=write(run))
    assert len(find(followed, "chosen").fields["voters"]) == replicas // 2 + 1
    assert followed.steps[-1].progress[4].fields == {"count": replicas, "of": replicas}
    assert "chosen" in codes(run.follow(node="s1"))


@BOTH
def test_an_election_continues_with_the_winners_first_entry(scenario):
    run = FollowedRun(scenario)
    followed = run.follow(command=run.do("time-out-node", node="s3"))
    assert in_order(followed, "campaign", "asked", "granted", "vote-arrived", "elected", "chosen", "learned")
    run.wait(5)
    assert run.follow(node="s3").steps == followed.steps


def test_a_raft_candidate_with_an_old_log_is_refused_for_that_reason():
    run = FollowedRun("explore:raft")
    run.do("kill-node", node="s5")
    write(run)
    run.wait(3)
    run.do("restart-node", node="s5")
    followed = run.follow(command=run.do("time-out-node", node="s5"))
    may_vote, up_to_date = find(followed, "refused").rule.lines
    assert (may_vote.holds, up_to_date.holds) == (True, False)
    assert up_to_date.values["lastLogIndex"] == up_to_date.values["ownIndex"] - 1
    assert followed.steps[-1].code == "cannot-win"


@pytest.mark.parametrize("scenario", ["intro", "intro:raft"])
def test_pre_vote_prevents_the_election(scenario):
    run = FollowedRun(scenario, start_s=15)
    followed = run.follow(command=run.do("time-out-node", node=run.followers[0]))
    assert in_order(followed, "prevote", "prevote-refused", "prevote-lost")


def test_a_second_proposer_adopts_the_chosen_value():
    run = FollowedRun("single-decree")
    first = run.follow(command=run.do("propose-value", node="p1", value="blue"))
    assert list(dict.fromkeys(step.phase for step in first.steps)) == [0, 1, 2, 3, 4]
    run.wait(5)
    second = run.follow(command=run.do("propose-value", node="p2", value="red"))
    assert find(second, "adopted-other").rule.lines[0].values["value"] == {"commands": [["propose", "blue"]]}
    assert second.state == "finished"


@BOTH
def test_a_cell_has_the_steps_of_its_write(scenario):
    run = FollowedRun(scenario)
    by_command = run.follow(command=write(run))
    run.wait(5)
    slot = find(by_command, "chosen").fields["slot"]
    by_cell = run.follow(slot=slot, round=1, node="s1")
    assert by_cell.subject["value"] == {"commands": [["put", "x", "7"]]}
    assert [step.seq for step in by_cell.steps] == [
        step.seq for step in by_command.steps if step.code != "sent"
    ]


@BOTH
def test_a_task_is_submitted_scheduled_run_and_reported(scenario):
    run = FollowedRun(scenario)
    followed = run.follow(command=run.do("submit-tasks", count=1, cpu_milli=3500))
    assert in_order(followed, "submitted", "queued", "picked", "bound", "started", "reported")
    assert all(phase.done for phase in followed.steps[-1].progress)
    values = find(followed, "picked").rule.lines[0].values
    assert values["node"] == find(followed, "started").fields["node"]
    # Two nodes already run a task.
    assert [free["cpu"] for free in values["free"].values()] == [3000, 3000]
    assert "NodeResourcesFit.insufficient" in [source.name for source in followed.sources]


def test_a_task_that_fits_nowhere_has_a_reason_for_every_node():
    run = FollowedRun("explore")
    followed = run.follow(command=run.do("submit-tasks", count=1, cpu_milli=9000))
    rows = find(followed, "unschedulable").rule.lines[0].values["rows"]
    assert [row[1] for row in rows] == [{"NodeResourcesFit": ["Insufficient cpu"]}] * 6


@pytest.mark.sweep
@pytest.mark.parametrize("kind", ["job", "replica set"])
def test_a_task_on_a_crashed_node_is_followed_to_its_replacement(kind):
    run = FollowedRun("explore")
    if kind == "job":
        subject = {"command": run.do("submit-tasks", count=1, duration_ms=30_000)}
    else:
        subject = {"pod": min(run.world.view()["Pod"])}
    run.wait(5)
    before = find(run.follow(**subject), "started")
    run.do("kill-node", node=before.fields["node"])
    followed = run.follow(**subject)
    assert in_order(
        followed,
        "node-killed",
        "node-unreachable",
        "rerun" if kind == "job" else "replaced",
        "bound",
        "started",
    )
    assert followed.steps[-1].pod != before.pod


@pytest.mark.parametrize(
    "subject",
    [{"command": 3}, {"slot": 99, "round": 1, "node": "s1"}, {"node": "s4"}, {"pod": "default/none"}],
)
def test_an_unknown_subject_is_rejected(subject):
    assert FollowedRun("explore").follow(**subject) == "subject-unknown"


def test_a_run_that_this_code_does_not_reproduce_is_rejected():
    run = FollowedRun("explore")
    command = write(run)
    run.commands[0]["seq"] += 1
    assert run.follow(command=command + 1) == "run-other-code"


def test_messages_have_the_papers_field_names():
    run = FollowedRun("explore:raft")
    followed = run.follow(command=write(run))
    run.step_to(step := find(followed, "proposed"))
    index = step.fields["slot"]
    assert run.fields(message := run.in_flight("append")[0]) == {
        "term": 1,
        "leaderId": "s1",
        "prevLogIndex": index - 1,
        "prevLogTerm": 1,
        "entries": [{"index": index, "term": 1, "value": {"commands": [["put", "x", "7"]]}}],
        "leaderCommit": index - 1,
    }
    run.wait(2)
    assert run.fields(message) == "message-not-in-flight"


@pytest.mark.parametrize(
    ("command", "fields", "tag"),
    [
        ("put-key", {"client": "w1", "key": "x", "value": "7"}, "operation-invoked"),
        ("time-out-node", {"node": "s3"}, "campaign-started"),
        ("submit-tasks", {"client": "w1", "count": 2, "duration_ms": 500}, "task-requested"),
        ("submit-tasks", {"count": 1, "duration_ms": 500}, "tasks-submitted"),
    ],
)
def test_first_entry_selects_the_same_steps_as_its_command(
    command: str, fields: dict[str, object], tag: str
) -> None:
    run = FollowedRun("explore")
    seq = run.do(command, **fields)
    first = next(entry for entry in run.entries[seq:] if entry.event.__struct_config__.tag == tag)
    assert run.follow(entry=first.seq, at_us=first.at_us).steps == run.follow(command=seq).steps
    for at_us in (None, first.at_us - 1, 10**12):
        assert run.follow(entry=first.seq, at_us=at_us) == "subject-unknown"


def test_prepare_is_over_only_when_an_acceptor_has_replied() -> None:
    run = FollowedRun("explore")
    followed = run.follow(command=run.do("time-out-node", node="s3"))
    assert [find(followed, code).progress[0].done for code in ("asked", "granted")] == [False, True]

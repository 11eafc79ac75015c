"""Following starts from snapshots, works in slices and continues earlier work, without changing its results."""

import pytest

from app.experiments.follow import jobs, reading, recording, story
from tests.support.followed_run import FollowedRun, codes, find, partition, write


def age(run, periods, seconds):
    for _ in range(periods):
        run.wait(seconds)
        run.snapshot()


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
def test_results_from_snapshots_equal_those_from_the_start(scenario, restart_worker):
    run = FollowedRun(scenario)
    run.snapshot()
    pod, slot = min(run.world.view()["Pod"]), run.world.view()["memory"]["s1"]["last"] + 1
    partition(run, "s1", "s2")
    run.snapshot()
    subjects = [{"command": write(run, via="s1")}, {"slot": slot, "round": 1, "node": "s1"}, {"pod": pod}]
    age(run, 6, 1.9)
    run.do("heal-network")
    subjects += [{"command": run.do("submit-tasks", count=1, duration_ms=1_000)}, {"node": run.leader}]
    age(run, 3, 2)
    messages = [(int(id), run.world.now_us) for id in run.world.view()["message"]]

    def results():
        restart_worker()
        return [run.follow(**one) for one in subjects], [run.fields(*one) for one in messages]

    from_snapshots = results()
    assert all(followed.steps for followed in from_snapshots[0])
    # Neither snapshots of other code nor a log that retention has shortened may change them.
    run.snapshots = dict.fromkeys(run.snapshots) | {min(run.snapshots): b"not a pickle"}
    run.kept_us = run.world.now_us
    assert results() == from_snapshots


@pytest.mark.slow
def test_recent_subjects_execute_nothing_before_the_last_snapshots(restart_worker):
    run = FollowedRun("explore")
    age(run, 1, 100)
    age(run, 1, 6)
    slot, pods = run.world.view()["memory"]["s1"]["last"] + 1, set(run.world.view()["Pod"])
    subjects = [{"command": write(run)}, {"slot": slot, "round": 1, "node": "s1"}, {"node": "s3"}]
    run.do("submit-tasks", count=1, duration_ms=1_000)
    run.wait(3)
    subjects.append({"pod": min(run.world.view()["Pod"].keys() - pods)})
    run.do("time-out-node", node="s3")
    run.wait(1)
    for subject in subjects:
        executed = restart_worker()
        assert run.follow(**subject).steps
        assert executed.total() < min(run.snapshots) / 2, subject


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["kill-node", "pause-node", "partition"])
def test_an_old_task_has_all_its_steps_without_its_idle_time(fault, restart_worker, monkeypatch):
    run = FollowedRun("explore")
    pod, fields = min(run.world.view()["Pod"].items())
    node = fields["spec"]["nodeName"]
    age(run, 3, 120)
    if fault == "partition":
        partition(run, node)
    else:
        run.do(fault, node=node)
    if fault == "pause-node":
        run.do("resume-node", node=node)
    age(run, 3, 15)
    executed = restart_worker()
    followed = run.follow(pod=pod)
    assert ("node-resumed" if fault == "pause-node" else "replaced") in codes(followed)
    assert executed.total() < len(run.entries) * 0.6
    restart_worker()
    monkeypatch.setattr(reading.TaskStory, "is_idle", lambda self: False)
    assert run.follow(pod=pod) == followed


def test_unrelated_entries_do_not_hide_the_cause_of_a_step(restart_worker, monkeypatch):
    run = FollowedRun("explore")
    command = write(run)
    expected = find(run.follow(command=command), "stored", node="s3")
    restart_worker()
    monkeypatch.setattr(story, "RECENT_ENTRIES", 1)
    assert expected.rule is not None
    assert find(run.follow(command=command), "stored", node="s3") == expected


@pytest.mark.slow
def test_every_part_yields_and_a_repeated_request_continues(restart_worker, monkeypatch):
    run = FollowedRun("explore", start_s=30)
    command = run.do("submit-tasks", count=1, cpu_milli=9_000)
    run.wait(20)
    executed = restart_worker()
    expected, total = run.follow(command=command), executed.total()
    restart_worker()
    monkeypatch.setattr(jobs, "BUDGET_S", -1)
    slices = [executed.pop("entries", 0) for _ in run.slices(jobs.follow_job, {"command": command})]
    assert max(slices) < 2 * recording.BATCH_ENTRIES
    assert sum(slices) == total
    run.name += "-branch"
    assert (run.follow(command=command), executed.total()) == (expected, 0)


def test_a_command_between_two_slices_is_taken_into_account(restart_worker, monkeypatch):
    run = FollowedRun("explore")
    command = write(run, via="s1")
    restart_worker()
    monkeypatch.setattr(jobs, "BUDGET_S", -1)
    next(one for one in run.slices(jobs.follow_job, {"command": command}) if one["replayed"] > command + 20)
    run.do("kill-node", node="s1")
    continued = run.follow(command=command)
    assert "chosen" not in codes(continued)
    restart_worker()
    assert run.follow(command=command) == continued

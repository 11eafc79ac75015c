"""A write has another ending only if a trial with one moved reply reverses its outcome."""

import msgspec
import pytest

from app.experiments.follow.alternative import Alternative
from app.experiments.follow.jobs import alternative_job
from tests.support.followed_run import FollowedRun, partition, write
from tests.support.found_seeds import first_found


def stored_by_two(run):
    """Let only s1 and s2 store a write, and kill its client and s1."""
    assert run.leader == "s1"
    partition(run, "s1", "s2")
    seq = write(run, via="s1")
    run.wait(1.5)
    for node in ("w1", "s1"):
        run.do("kill-node", node=node)
    return seq


def holder_can_answer(run):
    seq = stored_by_two(run)
    run.do("heal-network")
    return seq


def holder_is_asked_late(run):
    seq = holder_can_answer(run)
    run.do("delay-link", dst="s2", delay_us=400_000)
    return seq


def holder_is_cut_off(run):
    return stored_by_two(run)


def all_must_answer(run):
    seq = holder_can_answer(run)
    run.do("kill-node", node="s3")
    return seq


def alternative_of(run, seq):
    *_, result = run.slices(alternative_job, seq)
    return msgspec.convert(result["alternative"], Alternative | None)


@pytest.mark.parametrize(
    ("scenario", "story", "reason", "offer"),
    [
        ("explore", holder_can_answer, "replaced", ("s2", "first", "deliver-message")),
        ("explore", holder_is_asked_late, "replaced", ("s2", "first", "delay-message")),
        ("explore", holder_can_answer, "recovered", ("s2", "later", "delay-message")),
        ("explore", holder_is_cut_off, "replaced", None),
        ("explore", all_must_answer, "recovered", None),
        ("explore", write, "chosen", None),
        ("explore:raft", holder_can_answer, "replaced", None),  # The holder's answer is a refusal.
    ],
)
def test_other_ending_is_offered_only_if_the_order_decided(scenario, story, reason, offer, request):
    def attempt(seed):
        seq = story(run := FollowedRun(scenario, seed))
        run.wait(10)
        if run.world.reporter.context.outcomes[seq].reason != reason:
            return False
        change = (found := alternative_of(run, seq)) and found.change
        assert offer or not change
        return (change and (change.replica, change.order, change.command["type"])) == offer

    assert first_found(request, range(1, 60), attempt)


def test_later_command_is_omitted_only_if_it_names_a_message_sent_after_the_change():
    seq = holder_can_answer(run := FollowedRun("explore", 1))
    run.wait(10)
    while not run.in_flight("heartbeat"):
        run.wait(0.05)
    dropped = run.do("drop-message", message=run.in_flight("heartbeat")[0])
    run.do("restart-node", node="s1")
    assert alternative_of(run, seq).omitted == [dropped]


def test_open_write_and_unknown_entry_have_no_other_ending():
    seq = holder_can_answer(run := FollowedRun("explore", 1))
    assert alternative_of(run, seq) is alternative_of(run, seq + 1) is None

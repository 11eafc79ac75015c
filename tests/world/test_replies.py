"""The cluster state says what a promise reports, why a vote is refused, and which values lost a slot."""

from __future__ import annotations

import pytest

from app.consensus.log_events import LeaderElected
from app.consensus.raft.messages import VoteReply
from app.vocabulary.base import Entry
from app.vocabulary.events import MessageSent
from app.vocabulary.ids import Ballot
from app.world import commits, replies
from app.world.wire import encode_entry, is_same_entry
from tests.support.checked_run import CheckedRun

WRITE = [["put", "q", "7"]]


def partitioned(scenario: str = "explore") -> CheckedRun:
    """Return a run whose leader, s1, reaches only s2 and the client w1."""
    run = CheckedRun(scenario)
    run.advance(12)
    run.do("partition", groups=[["s1", "s2", "w1"], ["s3", "s4", "s5"]])
    return run


def write(run: CheckedRun) -> None:
    run.do("put-key", client="w1", key="q", value="7", via="s1")
    run.advance(0.8)


def promising() -> tuple[CheckedRun, str]:
    """Return a run in which s2's promise with the write is in flight, and the ID of that message."""
    run = partitioned()
    write(run)
    run.do("kill-node", node="s1")
    run.do("heal-network")
    run.do("time-out-node", node="s4")
    for _ in range(100):
        run.advance(1, {MessageSent})
        for message_id, message in run.state["message"].items():
            if (message["kind"], message["src"]) == ("promise", "s2"):
                return run, message_id
    raise AssertionError("s2 sent no promise")


def test_promise_has_the_values_that_it_reports_and_an_older_recording_still_matches() -> None:
    run, message_id = promising()
    record = run.state[replies.KIND][message_id]
    assert record["ballot"] == [2, "s4"]
    assert WRITE in [reported["value"] for reported in record["reported"]]
    entry = next(
        one for one in run.entries if type(one.event) is MessageSent and one.event.id == int(message_id)
    )
    plain = Entry(entry.seq, entry.at_us, entry.cause, entry.event)
    assert is_same_entry(encode_entry(plain), encode_entry(entry.with_change((replies.KIND, "1", record))))


def test_edited_promise_loses_its_record() -> None:
    run, message_id = promising()
    run.do("edit-message", message=int(message_id), field="chosen_to", value="1")
    assert message_id not in run.state[replies.KIND]


@pytest.mark.parametrize(
    ("promised", "refusal"),
    [(Ballot(3, ""), "term"), (Ballot(2, "s3"), "rival"), (Ballot(2, ""), "log"), (Ballot(2, "s5"), "log")],
)
def test_refused_vote_has_its_reason(promised: Ballot, refusal: str) -> None:
    contents = VoteReply(Ballot(2, "s5"), False, promised).shown_contents()
    assert contents is not None
    assert contents["refusal"] == refusal


@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
@pytest.mark.parametrize("writes_first", [True, False])
def test_commit_names_the_replicas_that_stored_another_value(scenario: str, writes_first: bool) -> None:
    run = partitioned(scenario)
    if writes_first:
        write(run)
    run.do("time-out-node", node="s4")
    run.advance(2, {LeaderElected})
    run.advance(0.8)
    if not writes_first:
        write(run)
    run.advance(2)
    assert {"s1": WRITE, "s2": WRITE} in [
        record.get("displaced") for record in run.state[commits.KIND].values()
    ]

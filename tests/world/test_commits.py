"""The cluster state records how the latest slots were committed."""

from __future__ import annotations

from app.consensus.events import ValueChosen
from app.vocabulary.base import Entry
from app.vocabulary.commands import KillNode
from app.world import commits
from app.world.wire import encode_entry, is_same_entry
from tests.support.checked_run import CheckedRun


def last_commit(run: CheckedRun) -> Entry:
    return next(entry for entry in reversed(run.entries) if type(entry.event) is ValueChosen)


def test_a_record_outlives_the_leader_and_only_the_latest_are_kept(monkeypatch):
    monkeypatch.setattr(commits, "KEPT_MAX", 3)
    run = CheckedRun("explore", {"protocol": "raft"})
    run.advance(10)
    run.submit(KillNode("s1"))
    entry = last_commit(run)
    slot = entry.event.slot
    assert list(run.state[commits.KIND]) == [str(slot - 2), str(slot - 1), str(slot)]
    assert run.state[commits.KIND][str(slot)] == {
        "node": "s1",
        "voters": list(entry.event.voters),
        "value": [["put", "y", "4"]],
        "at_us": entry.at_us,
        "seq": entry.seq,
    }


def test_a_recording_without_records_still_matches():
    run = CheckedRun("explore")
    run.advance(2)
    entry = last_commit(run)
    plain = Entry(entry.seq, entry.at_us, entry.cause, entry.event)
    recorded = plain.with_change((commits.KIND, "1", run.state[commits.KIND]["1"]))
    assert is_same_entry(encode_entry(plain), encode_entry(recorded))

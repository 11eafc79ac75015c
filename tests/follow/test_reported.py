"""An entry of a user's Raft is followed through its state reports."""

import pytest

from app.consensus.events import ValueChosen, VoteCast
from app.consensus.log_events import EntryStored, LogCut
from app.vocabulary.events import MessageSent
from app.world.registry import plain_command
from tests.nodes.reporting_raft import Style, run_raft
from tests.support.followed_run import FollowedRun


class FollowedTest(FollowedRun):
    """Re-executes a test from its recorded output, without the programs."""

    def __init__(self, style, seed):
        test = run_raft(style, seed)
        super().__init__(test.world.scenario, seed, start_s=0)
        for timed in test.commands:
            self.entries += self.world.advance(timed.at_us)
            assert self.try_command(plain_command(timed.command)) is not None

    def events(self, *kinds):
        return [(one.at_us, one.event) for one in self.entries if type(one.event) in kinds]


@pytest.mark.slow
@pytest.mark.parametrize(
    "style", [Style(), Style(chance=0.3), Style(snapshot_every=5)], ids=["every input", "seldom", "snapshots"]
)
def test_steps_agree_with_the_reports(style):
    run = FollowedTest(style, 2)
    stored = run.events(VoteCast, EntryStored)
    chosen = {(event.slot, event.mark) for _, event in run.events(ValueChosen)}
    entries = sorted({(event.slot, event.ballot.round, event.mark) for _, event in stored})
    assert chosen
    for slot, term, mark in entries[:: len(entries) // 5]:
        steps = run.follow(slot=slot, round=term).steps
        copies = {(at_us, one.node) for at_us, one in stored if (one.slot, one.mark) == (slot, mark)}
        described = {(step.at_us, step.nodes[0]) for step in steps if step.code == "stored"}
        codes = {step.code for step in steps}
        assert described <= copies
        assert [step.seq for step in steps] == sorted({step.seq for step in steps})
        assert steps[-1].seq <= run.entries[-1].seq
        assert not any(step.rule for step in steps)
        if (slot, mark) in chosen:
            assert "chosen" in codes
        elif any(other == slot for other, _ in chosen):
            assert "chosen" not in codes


def test_removal_of_an_entry_is_a_step_even_after_its_commit():
    run = FollowedTest(Style(mistake="any-log"), 2)
    committed = {(one.slot, one.ballot.round, at_us) for at_us, one in run.events(ValueChosen)}
    slot, term = next(
        (slot, term)
        for cut_us, cut in run.events(LogCut)
        for slot, term, at_us in sorted(committed)
        if cut.first <= slot <= cut.last and at_us < cut_us
    )
    codes = [step.code for step in run.follow(slot=slot, round=term).steps]
    assert {"removed", "overwritten"} & set(codes[codes.index("chosen") :])


def test_message_has_the_fields_that_the_program_sent():
    run = FollowedTest(Style(), 2)
    at_us, sent = next(one for one in run.events(MessageSent) if one[1].label == ("program", "vote"))
    assert run.fields(sent.id, at_us) == {"type": '"vote"', "term": "1"}


def test_election_of_a_program_is_not_a_subject():
    assert FollowedTest(Style(), 2).follow(node="n0") == "subject-unknown"

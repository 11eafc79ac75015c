"""Each stored counterexample is short, triggers its planted bug and is harmless to the correct protocol."""

from __future__ import annotations

import json
import re

import pytest
from msgspec.structs import replace

from app.experiments.search import counterexamples
from app.protocols import PROTOCOLS

BUG_IDS = tuple(bug.id for spec in PROTOCOLS.values() for bug in spec.switches)
REGENERATE_HINT = "regenerate it: make search-all SWITCH={}"


def test_every_planted_bug_has_a_counterexample() -> None:
    assert set(counterexamples.names()) == set(BUG_IDS)


@pytest.mark.parametrize("bug", counterexamples.names())
def test_counterexample_triggers_its_bug(bug: str) -> None:
    finding = counterexamples.load(bug)
    assert finding.switch == bug
    assert len(finding.steps) <= counterexamples.STEPS_MAX
    violation = counterexamples.replay_counterexample(finding).violation
    assert violation is not None, (
        f"the trace of {bug} no longer causes a violation; " + REGENERATE_HINT.format(bug)
    )
    assert violation.check == finding.verdict.check, REGENERATE_HINT.format(bug)


@pytest.mark.sweep
@pytest.mark.parametrize("bug", counterexamples.names())
def test_counterexample_ends_at_its_violation(bug: str) -> None:
    finding = counterexamples.load(bug)
    outcome = counterexamples.replay_counterexample(finding)
    assert outcome.violated_us == finding.until_us, (
        f"the trace of {bug} continues past its violation; " + REGENERATE_HINT.format(bug)
    )
    truncated = counterexamples.replay_counterexample(replace(finding, until_us=finding.until_us - 1))
    assert truncated.violation is None, (
        f"the trace of {bug} continues past its violation; " + REGENERATE_HINT.format(bug)
    )


@pytest.mark.parametrize("bug", counterexamples.names())
def test_correct_protocol_survives_counterexample(bug: str) -> None:
    outcome = counterexamples.replay_counterexample(counterexamples.load(bug), with_bug=False)
    assert outcome.violations == ()


@pytest.mark.parametrize("bug", counterexamples.names())
def test_counterexample_file_is_well_formed(bug: str) -> None:
    plain = json.loads(counterexamples.path_of(bug).read_text("utf-8"))
    assert set(plain) - {"overrides"} == {"scenario", "switch", "seed", "commands", "until_us", "verdict"}
    assert [one["at_us"] for one in plain["commands"]] == sorted(one["at_us"] for one in plain["commands"])


@pytest.mark.parametrize(
    ("bug", "proof", "words"),
    [
        ("raft-votes-twice-in-a-term", 4, r"(s\d) voted twice in term \d+, for (s\d) and for (?!\2)s\d"),
        ("raft-vote-before-disk", 2, r"()with \d votes?"),
    ],
)
def test_wrong_election_shows_a_second_vote_if_there_was_one(bug: str, proof: int, words: str) -> None:
    finding = counterexamples.load(bug)
    assert counterexamples.replay_counterexample(finding).violation == finding.verdict
    said = re.search(words, finding.sentence)
    assert said, finding.sentence
    assert (finding.verdict.fields.get("voter", ""), len(finding.verdict.entries)) == (said[1], proof)

"""Unit tests for Raft. Each case cites Ongaro and Ousterhout (2014); "d." refers to Ongaro's dissertation.

Cluster-level tests are in `tests/world/test_protocols.py`, `tests/search/test_trial.py` and the counterexamples.
"""

from __future__ import annotations

from typing import Any

import pytest

from app.checking.invariants import CHECKS
from app.consensus.configuration import Configurations, Reconfigure, VoterId, first_of
from app.consensus.raft.assembly import PARTS
from app.consensus.raft.leader import Leader
from app.consensus.raft.log import Log, entry_key
from app.consensus.raft.messages import AppendReply, Entry, LogEnd, RequestVote, VoteReply
from app.consensus.raft.settings import Settings
from app.consensus.raft.voter import TERM, Voter
from app.experiments.search.finding import plant_bug
from app.experiments.search.trial import trial
from app.protocols import PROTOCOLS
from app.scenarios import load_scenario
from app.vocabulary.effects import Effect, Emit, Persist, Send
from app.vocabulary.ids import ZERO, Ballot
from app.vocabulary.replicated import Request

LEADERS = {0: "", 1: "s1", 2: "s5", 3: "s5", 4: "s1", 5: "s2"}


def entry(index: int, term: int, op: Any = None) -> Entry:
    value = () if op is None else (Request("", 0, op),)
    return Entry(index, Ballot(term, LEADERS[term]), value, 100 * term + index)


def log_of(*terms: int) -> Log:
    """Build a log whose entries have these terms, starting at index 1."""
    return Log("s1", {entry_key(index): entry(index, term) for index, term in enumerate(terms, 1)})


def terms_in(log: Log) -> list[int]:
    return [log.entries[index].ballot.round for index in range(log.first, log.last + 1)]


@pytest.mark.parametrize(
    ("local_terms", "prev_index", "prev_term", "matches", "agrees_to"),
    [
        pytest.param((1, 1, 2), 3, 2, True, 3, id="5.3: the same index and term"),
        pytest.param((1, 1), 3, 2, False, 2, id="5.3: entries are missing"),
        pytest.param((1, 1, 2), 3, 3, False, 2, id="5.3: another term there"),
        pytest.param((1, 2, 2, 2), 4, 3, False, 1, id="5.3: a whole term is skipped at once"),
        pytest.param((), 0, 0, True, 0, id="5.3: nothing comes before the first entry"),
    ],
)
def test_log_consistency_check(
    local_terms: tuple[int, ...], prev_index: int, prev_term: int, matches: bool, agrees_to: int
) -> None:
    log = log_of(*local_terms)
    assert log.matches(prev_index, prev_term) is matches
    if not matches:
        assert log.conflict_index(prev_index, committed=0) == agrees_to


@pytest.mark.parametrize(
    ("local_terms", "sent", "cut", "left"),
    [
        pytest.param((1, 1), {3: 2}, [], [1, 1, 2], id="5.3: new entries are appended"),
        pytest.param((1, 1, 1), {2: 2}, [2, 3], [1, 2], id="5.3: a conflict truncates the log"),
        pytest.param((1, 1, 2), {2: 1}, [], [1, 1, 2], id="figure 2: a stale message truncates nothing"),
        pytest.param((1, 2), {2: 2, 3: 3}, [], [1, 2, 3], id="figure 2: existing entries are skipped"),
    ],
)
def test_follower_merges_leader_entries(
    local_terms: tuple[int, ...], sent: dict[int, int], cut: list[int], left: list[int]
) -> None:
    log = log_of(*local_terms)
    truncated, _ = log.take([entry(index, term) for index, term in sent.items()])
    assert truncated == cut
    assert terms_in(log) == left


def vote_replies(effects: list[Effect]) -> list[VoteReply]:
    found: list[VoteReply] = []
    for effect in effects:
        if isinstance(effect, Send) and isinstance(effect.message, VoteReply):
            found.append(effect.message)
        elif isinstance(effect, Persist | Emit):
            found += vote_replies(list(effect.then))
    return found


@pytest.mark.parametrize(
    ("promised", "local_terms", "ballot", "last", "granted"),
    [
        pytest.param(ZERO, (1,), Ballot(2, "s5"), LogEnd(1, 1), True, id="5.2: first candidate of a term"),
        pytest.param(Ballot(2, "s2"), (1,), Ballot(2, "s5"), LogEnd(1, 1), False, id="5.2: one vote in a term"),
        pytest.param(Ballot(2, "s5"), (1,), Ballot(2, "s5"), LogEnd(1, 1), True, id="5.2: repeated request"),
        pytest.param(Ballot(2, ""), (1,), Ballot(2, "s5"), LogEnd(1, 1), True, id="5.2: in the term, not voted yet"),
        pytest.param(Ballot(3, "s5"), (1,), Ballot(2, "s5"), LogEnd(1, 1), False, id="5.1: stale term"),
        pytest.param(ZERO, (1, 2), Ballot(3, "s5"), LogEnd(1, 9), False, id="5.4.1: a longer log of an earlier term"),
        pytest.param(ZERO, (1, 1), Ballot(2, "s5"), LogEnd(1, 1), False, id="5.4.1: a shorter log of the same term"),
        pytest.param(ZERO, (1, 1, 1), Ballot(3, "s5"), LogEnd(2, 1), True, id="5.4.1: a shorter log of a later term"),
    ],
)  # fmt: skip
def test_vote_granting_rules(
    promised: Ballot, local_terms: tuple[int, ...], ballot: Ballot, last: LogEnd, granted: bool
) -> None:
    voter = Voter("s1", {TERM: promised}, log_of(*local_terms))
    effects = voter.on_request_vote("s5", RequestVote(ballot, last))
    assert [response.granted for response in vote_replies(effects)] == [granted]
    assert voter.promised.round == max(promised.round, ballot.round), "5.1: a server adopts any later term"
    if granted:
        assert isinstance(effects[0], Persist), "figure 2: a vote is persisted before the reply"


def leader_of(term: int, *terms: int, size: int = 5) -> Leader:
    """Build a leader for `term` whose log entries have `terms`."""
    nodes = tuple(f"s{number}" for number in range(1, size + 1))
    group = Configurations(1, first_of(nodes))
    leader = Leader("s1", Settings(), Ballot(term, "s1"), 0, group, log_of(*terms))
    leader.votes["s1"] = 0
    leader.ready_slot = len(terms) + 1
    return leader


def stored(leader: Leader, index: int, *nodes: str) -> None:
    for node in nodes:
        leader.on_reply(node, AppendReply(leader.ballot, True, index, index - 1))


@pytest.mark.parametrize(
    ("terms", "holders", "agreed", "commits"),
    [
        pytest.param((1, 4), {2: "s1 s2 s3"}, 2, True, id="5.3: a majority has an entry of its own term"),
        pytest.param((1, 4), {2: "s1 s2", 1: "s3"}, 1, False, id="5.3: two of five is not a majority"),
        pytest.param(
            (1, 2), {2: "s1 s2 s3"}, 2, False, id="5.4.2, figure 8: nobody commits an older entry by counting"
        ),
        pytest.param(
            (1, 2, 4), {3: "s1 s2 s3"}, 3, True, id="5.4.2, figure 8: but by one of its own after it"
        ),
    ],
)
def test_leader_commit_rules(
    terms: tuple[int, ...], holders: dict[int, str], agreed: int, commits: bool
) -> None:
    leader = leader_of(4, *terms)
    for index, nodes in holders.items():
        stored(leader, index, *nodes.split())
    assert leader.agreed_to() == agreed
    assert leader.may_commit(agreed) is commits


def test_wiped_server_does_not_count_until_it_rejoins() -> None:
    leader = leader_of(4, 4, size=3)
    stored(leader, 1, "s1")
    leader.on_reply("s2", AppendReply(leader.ballot, True, 1, 0, -1))
    assert leader.agreed_to() == 0
    stored(leader, 1, "s2")
    assert leader.agreed_to() == 1


def test_only_last_membership_change_may_be_uncommitted() -> None:
    """d. 4.1: a leader starts a change only after the previous one is committed."""
    change = Reconfigure(1, "add", "s4", (VoterId("s1"),))
    disk = {entry_key(index): entry(index, 1, change if index in (2, 4) else None) for index in range(1, 6)}
    log = Log("s1", disk)
    assert log.settled_to() == 2
    assert log.next_change(0, 5) == 2
    assert log.next_change(2, 5) == 4
    assert log.next_change(4, 5) == 5


@pytest.mark.parametrize(
    ("on_disk", "kept", "stray"),
    [
        pytest.param({1: 1, 2: 1, 3: 2}, [1, 1, 2], (), id="whole"),
        pytest.param({1: 1, 3: 2}, [1], (3,), id="a write ended half-way, and left a gap"),
        pytest.param({1: 1, 2: 3, 3: 2}, [1, 3], (3,), id="the last entry has an older term"),
    ],
)
def test_log_recovers_contiguous_prefix_from_disk(
    on_disk: dict[int, int], kept: list[int], stray: tuple[int, ...]
) -> None:
    log = Log("s1", {entry_key(index): entry(index, term) for index, term in on_disk.items()})
    assert terms_in(log) == kept
    assert log.stray == stray


def test_the_registry_of_planted_bugs_is_complete() -> None:
    spec = PROTOCOLS["raft"]
    others = {
        one.id for name, it in PROTOCOLS.items() if name != "raft" for one in (*it.switches, *it.controls)
    }
    names = [one.id for one in (*spec.switches, *spec.controls)]
    assert len({*names, *others}) == len(names) + len(others), "counterexamples are kept by these names"
    for bug in spec.switches:
        assert set(bug.caught_by) <= {*CHECKS, "linearizability"}, bug.id
        for part, plant in bug.plants.items():
            assert issubclass(plant, getattr(PARTS, part)), bug.id


@pytest.mark.slow
@pytest.mark.parametrize("control", [control.id for control in PROTOCOLS["raft"].controls])
def test_controls_are_never_reported(control: str) -> None:
    scenario = plant_bug(load_scenario("search"), control)
    assert {seed: trial(scenario, seed).violation for seed in range(25)} == dict.fromkeys(range(25))


def test_non_member_takes_part_in_election() -> None:
    """The candidate's log may make it a member. A two-node group stalled when it took its own timer for leader
    contact.
    """
    assert trial(load_scenario("search:raft"), 3957).violations == ()

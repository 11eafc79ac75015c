"""Single-decree Paxos. Each case cites its section of "Paxos Made Simple" (PMS)."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache
from itertools import permutations
from typing import Any

import msgspec
import pytest

from app.consensus.singledecree.acceptor import PROMISED, VOTE, Acceptor
from app.consensus.singledecree.messages import (
    Accept,
    Accepted,
    Nack,
    Prepare,
    Promise,
    Proposal,
    Vote,
)
from app.consensus.singledecree.proposer import TRIED, Proposer
from app.consensus.singledecree.settings import Settings, role_error
from app.protocols import PROTOCOLS
from app.vocabulary.base import Message, Moment
from app.vocabulary.effects import Effect, Emit, Persist, Send
from app.vocabulary.ids import ZERO, Ballot
from app.vocabulary.replicated import Request, Value
from tests.consensus.script import FixedRandom

ACCEPTORS = ("a1", "a2", "a3")
SETTINGS = Settings(("p1", "p2"), ACCEPTORS, ("l1",))
ONE, TWO = Ballot(1, "p1"), Ballot(1, "p2")
AT = Moment(0, 0)


def value(text: str) -> Value:
    return (Request("", 0, Proposal(text)),)


RED, BLUE = value("red"), value("blue")


def flat(effects: Any) -> Iterator[Effect]:
    for effect in effects:
        yield effect
        if isinstance(effect, Emit | Persist):
            yield from flat(effect.then)


def sent(effects: Any) -> list[tuple[str, Message]]:
    found = [(effect.to, effect.message) for effect in flat(effects) if isinstance(effect, Send)]
    return list(dict.fromkeys(found))


def before_disk(effects: Any) -> list[Effect]:
    """Return the effects that do not wait for a disk write."""
    found: list[Effect] = []
    for effect in effects:
        found.append(effect)
        if isinstance(effect, Emit):
            found += before_disk(effect.then)
    return found


def acceptor(**disk: Any) -> Acceptor:
    return Acceptor("a1", {key.replace("_", "/"): content for key, content in disk.items()})


@pytest.mark.parametrize(
    ("disk", "message", "response"),
    [
        pytest.param({}, Prepare(ONE), Promise(ONE, None), id="PMS 2.2, 1b: a first number is promised"),
        pytest.param({PROMISED: ONE}, Prepare(ONE), Promise(ONE, None), id="PMS 2.2, 1b: repeated prepare"),
        pytest.param({PROMISED: ONE}, Prepare(TWO), Promise(TWO, None), id="PMS 2.2, 1b: a higher one"),
        pytest.param({PROMISED: TWO}, Prepare(ONE), Nack(ONE, TWO), id="PMS 2.5: a lower one is refused"),
        pytest.param(
            {PROMISED: ONE, VOTE: Vote(ONE, RED, 7)},
            Prepare(TWO),
            Promise(TWO, Vote(ONE, RED, 7)),
            id="PMS 2.2, 1b: with the accepted proposal of the highest number",
        ),
        pytest.param(
            {}, Accept(ONE, RED, 7), Accepted(ONE), id="PMS 2.1, P1: the first proposal is accepted"
        ),
        pytest.param({PROMISED: ONE}, Accept(TWO, RED, 7), Accepted(TWO), id="PMS 2.2, P1a: not promised"),
        pytest.param({PROMISED: TWO}, Accept(ONE, RED, 7), Nack(ONE, TWO), id="PMS 2.2, P1a: promised"),
        pytest.param(
            {PROMISED: ONE, VOTE: Vote(ONE, RED, 7)},
            Accept(ONE, RED, 7),
            Accepted(ONE),
            id="PMS 2.5: the same again",
        ),
    ],
)
def test_acceptor_responses(disk: dict[str, Any], message: Any, response: Message) -> None:
    subject = Acceptor("a1", disk)
    handler = subject.on_prepare if isinstance(message, Prepare) else subject.on_accept
    effects = handler("p1", message)
    assert sent(effects) == [("p1", response)]
    if not isinstance(response, Nack):
        assert not [effect for effect in before_disk(effects) if isinstance(effect, Send)], (
            "PMS 2.5: disk first"
        )


def test_conflicting_accept_is_reported_and_first_vote_kept() -> None:
    subject = Acceptor("a1", {PROMISED: ONE, VOTE: Vote(ONE, RED, 7)})
    (result,) = subject.on_accept("p1", Accept(ONE, BLUE, 8))
    assert isinstance(result, Emit)
    assert type(result.event).__name__ == "ConflictingAcceptSeen"
    assert subject.vote == Vote(ONE, RED, 7)


def proposer(settings: Settings = SETTINGS, node: str = "p1", **disk: Any) -> Proposer:
    return Proposer(node, settings, disk, FixedRandom())


def test_ballot_is_persisted_before_prepare_is_sent() -> None:
    """PMS 2.5: a proposer remembers the highest-numbered proposal it has tried, and begins with a higher one."""
    effects = proposer(SETTINGS, "p1", **{TRIED: Ballot(4, "p1")}).propose(AT, "red")
    assert not [effect for effect in before_disk(effects) if isinstance(effect, Send)]
    assert sent(effects) == [(name, Prepare(Ballot(5, "p1"))) for name in ACCEPTORS]
    (write,) = [effect for effect in flat(effects) if isinstance(effect, Persist)]
    assert write.writes == ((TRIED, Ballot(5, "p1")),)


@pytest.mark.parametrize(
    ("votes", "expected"),
    [
        pytest.param((None, None), RED, id="nobody has accepted anything: its own value"),
        pytest.param((None, Vote(ZERO, BLUE, 8)), BLUE, id="one was accepted: that one"),
        pytest.param(
            (Vote(Ballot(0, "a"), RED, 7), Vote(Ballot(0, "b"), BLUE, 8)), BLUE, id="the highest-numbered"
        ),
        pytest.param((Vote(Ballot(0, "b"), BLUE, 8), Vote(Ballot(0, "a"), RED, 7)), BLUE, id="in any order"),
    ],
)
def test_proposer_adopts_highest_accepted_value(votes: tuple[Vote | None, ...], expected: Value) -> None:
    """PMS 2.2, P2c, phase 2a."""
    leader = proposer()
    leader.propose(AT, "red")
    requested: list[tuple[str, Message]] = []
    for name, vote in zip(ACCEPTORS, votes, strict=False):
        requested = sent(leader.on_promise(AT, name, Promise(ONE, vote)))
    assert [to for to, _ in requested] == list(ACCEPTORS)
    assert {message.value for _, message in requested if isinstance(message, Accept)} == {expected}


def test_duplicate_stale_and_foreign_responses_are_ignored() -> None:
    """PMS 2.2: a quorum consists of distinct acceptors that responded to this ballot."""
    leader = proposer()
    leader.propose(AT, "red")
    assert not sent(leader.on_promise(AT, "a1", Promise(ONE, None)))
    assert leader.on_promise(AT, "a1", Promise(ONE, None)) == [], "twice"
    assert leader.on_promise(AT, "a2", Promise(Ballot(0, "p1"), None)) == [], "to another number"
    assert leader.on_promise(AT, "l1", Promise(ONE, None)) == [], "from a non-acceptor"
    assert leader.on_accepted(AT, "a2", Accepted(ONE)) == [], "before phase 2"
    assert sent(leader.on_promise(AT, "a2", Promise(ONE, None)))


def test_back_off_and_duel() -> None:
    """PMS 2.4: backoff lets the other proposer finish. Without it, the next prepare is sent immediately."""
    waits = proposer()
    waits.propose(AT, "red")
    assert sent(waits.on_nack(AT, "a1", Nack(ONE, TWO))) == []
    duels = proposer(msgspec.structs.replace(SETTINGS, retry_us_min=0, retry_us_max=0))
    duels.propose(AT, "red")
    assert sent(duels.on_nack(AT, "a1", Nack(ONE, TWO)))[0] == ("a1", Prepare(Ballot(2, "p1")))


def test_duelling_proposers_livelock() -> None:
    """PMS 2.4: each proposer completes phase 1 with a higher ballot, so the other's accepts are rejected.

    Nothing is ever chosen, but safety holds.
    """
    at_once = msgspec.structs.replace(SETTINGS, retry_us_min=0, retry_us_max=0)
    acceptors = {name: Acceptor(name, {}) for name in ACCEPTORS}
    proposers = {"p1": proposer(at_once, "p1"), "p2": proposer(at_once, "p2")}

    def deliver_all(node: str, requested: list[tuple[str, Message]]) -> list[tuple[str, Message]]:
        """Deliver the requests and return (acceptor, response) pairs."""
        responses = []
        for name, message in requested:
            subject = acceptors[name]
            if isinstance(message, Prepare):
                responses += [(name, response) for _, response in sent(subject.on_prepare(node, message))]
            elif isinstance(message, Accept):
                responses += [(name, response) for _, response in sent(subject.on_accept(node, message))]
        return responses

    def phase_one(node: str, prepares: list[tuple[str, Message]]) -> list[tuple[str, Message]]:
        """Run phase 1 and return the resulting accept messages, undelivered."""
        accepts: list[tuple[str, Message]] = []
        for name, response in deliver_all(node, prepares):
            assert isinstance(response, Promise)
            accepts += sent(proposers[node].on_promise(AT, name, response))
        return accepts

    late = {"p1": phase_one("p1", sent(proposers["p1"].propose(AT, "red")))}
    late["p2"] = phase_one("p2", sent(proposers["p2"].propose(AT, "blue")))
    for round_ in range(100):
        loser = ("p1", "p2")[round_ % 2]
        rejections = deliver_all(loser, late[loser])
        assert all(isinstance(response, Nack) for _, response in rejections)
        again = [
            msg for name, response in rejections for msg in sent(proposers[loser].on_nack(AT, name, response))
        ]  # type: ignore[arg-type]
        late[loser] = phase_one(loser, again)
    assert all(subject.vote is None for subject in acceptors.values())
    assert proposers["p2"].ballot.round > 50


# Exhaustive exploration of one instance


State = tuple[Any, ...]
"""(acceptor disks, all messages sent, persisted votes, proposers in phase 2)"""


@cache
def _deliver(disk_items: tuple[Any, ...], msg: tuple[str, str, Any]) -> tuple[Any, ...]:
    """Rebuild an acceptor from its disk, deliver a message and persist all its writes."""
    sender, name, message = msg
    disk = dict(disk_items)
    subject = Acceptor(name, disk)
    handler = subject.on_prepare if isinstance(message, Prepare) else subject.on_accept
    effects = list(flat(handler(sender, message)))
    for effect in effects:
        if isinstance(effect, Persist):
            disk.update(effect.writes)
    responses = frozenset(
        (name, to, response) for to, response in sent(effects) if not isinstance(response, Nack)
    )
    votes = frozenset({(name, disk[VOTE].ballot, disk[VOTE].mark)} if VOTE in disk else ())
    return tuple(sorted(disk.items())), responses, votes


@cache
def _propose(node: str, text: str, received: tuple[tuple[str, Promise], ...]) -> frozenset[Any]:
    """Return the messages that a proposer sends after receiving these promises in order."""
    leader = proposer(node=node)
    leader.propose(AT, text)
    for name, promise in received:
        requested = sent(leader.on_promise(AT, name, promise))
        if requested:
            return frozenset((node, to, message) for to, message in requested)
    return frozenset()


def _moves(state: State) -> Iterator[State]:
    disks, messages, cast, requested = state
    for msg in messages:
        if msg[1] in ACCEPTORS:
            index = ACCEPTORS.index(msg[1])
            disk, responses, votes = _deliver(disks[index], msg)
            written = (*disks[:index], disk, *disks[index + 1 :])
            yield written, messages | responses, cast | votes, requested
    for node, text in (("p1", "red"), ("p2", "blue")):
        if node in requested:
            continue
        promises = [
            (src, message) for src, to, message in messages if to == node and type(message) is Promise
        ]
        for received in permutations(promises, 2):
            proposal = _propose(node, text, received) if received[0][0] != received[1][0] else frozenset()
            if proposal:
                yield disks, messages | proposal, cast, requested | {node}


@pytest.mark.slow
def test_every_order_of_two_proposals_chooses_one_value() -> None:
    """PMS 2.2, P2: safety holds under any reordering, duplication, loss and restarts."""
    prepares = frozenset((ballot.node, name, Prepare(ballot)) for ballot in (ONE, TWO) for name in ACCEPTORS)
    level: list[State] = [(((),) * 3, prepares, frozenset(), frozenset())]
    seen = set(level)
    chosen_somewhere: set[int] = set()
    while level:
        following = []
        for state in level:
            tally: dict[tuple[Ballot, int], int] = {}
            for _, ballot, mark in state[2]:
                tally[ballot, mark] = tally.get((ballot, mark), 0) + 1
            chosen = {mark for (_, mark), count in tally.items() if count >= 2}
            assert len(chosen) <= 1, state
            chosen_somewhere |= chosen
            for after in _moves(state):
                if after not in seen:
                    seen.add(after)
                    following.append(after)
        level = following
    assert len(chosen_somewhere) == 2, "either value can win"
    assert len(seen) > 1_000


# Settings and registry


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        pytest.param(
            {"proposers": ()},
            "proposers must list at least one node, each only once (got empty)",
            id="nobody",
        ),
        pytest.param(
            {"acceptors": ("a1", "a1")},
            "acceptors must list at least one node, each only once (got a1, a1)",
            id="one twice",
        ),
        pytest.param(
            {"retry_us_min": 2, "retry_us_max": 1},
            "retry_us_min must be between 0 and retry_us_max (got 2 and 1)",
            id="minimum above maximum",
        ),
        pytest.param({"resend_us": 0}, "resend_us must be at least 1 (got 0)", id="no pause"),
    ],
)
def test_bad_settings(changes: dict[str, Any], message: str) -> None:
    with pytest.raises(ValueError, match=f"^{re.escape(message)}$"):
        msgspec.structs.replace(SETTINGS, **changes)


def test_roles_must_name_existing_nodes() -> None:
    assert role_error(SETTINGS, ("p1", "p2", *ACCEPTORS, "l1")) == ""
    assert (
        role_error(SETTINGS, ("p1", *ACCEPTORS))
        == "proposers has the unknown name 'p2'. Available: p1, a1, a2, a3"
    )


def test_protocol_is_registered() -> None:
    spec = PROTOCOLS["singledecree"]
    assert spec.settings is Settings
    assert not spec.replicates
    assert {message.KIND for message in spec.messages} >= {"prepare", "promise", "accept", "accepted"}

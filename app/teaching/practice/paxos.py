"""Questions about Paxos: what must a proposer propose?"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.consensus.events import BallotPromised, VoteCast
from app.consensus.initial import State, Stored
from app.i18n import translate
from app.simulation.randomness import Stream
from app.teaching.practice.question import NODES, QUORUM, Choice, Question, Situation, Trial
from app.vocabulary.ids import ZERO

ACCEPTORS = [f"a{number + 1}" for number in range(NODES)]
VALUES = ("V", "W", "X", "Y", "Z")
PROPOSER, RIVAL = "p1", "p2"
Acceptors = dict[str, dict[str, Any]]


def proposal(rng: Stream, is_free: bool = False) -> Question:
    """Ask what a proposer sends once a quorum of acceptors has answered its Prepare.

    is_free: none of that quorum has accepted a value.
    """
    wanted, *others = rng.shuffle(VALUES)
    acceptors, last_round = _draw_acceptors(rng, others)
    while is_free and len(_without_vote(acceptors)) < QUORUM:
        acceptors, last_round = _draw_acceptors(rng, others)
    # Earlier ballots have even rounds, so both of these are unused.
    number = last_round - 1 if rng.chance_ppm(200_000) else last_round + 1
    ballot, reached = (
        f"{number}.{PROPOSER}",
        sorted(rng.shuffle(_without_vote(acceptors) if is_free else ACCEPTORS)[:QUORUM]),
    )
    situation = Situation("textbook-singledecree", acceptors, NODES)

    trial = Trial(situation.load())
    opening = {"type": "propose-value", "node": PROPOSER, "value": wanted, "round": number}
    trial.submit(**opening)
    trial.deliver(kind="prepare", dst=reached)
    promised = {promise.node for promise in trial.events(BallotPromised)}
    trial.deliver(dst=PROPOSER)
    trial.deliver(kind="accept", dst=reached)
    sent = next((vote.value[0][-1] for vote in trial.events(VoteCast)), None)

    values = sorted({wanted, *(state["value"] for state in acceptors.values() if "value" in state)})
    choices = [Choice(value, value == sent) for value in values]
    choices.append(Choice(translate("practice-proposal-nothing"), sent is None))
    replies = [_describe_reply(node, acceptors[node], node in promised) for node in reached]
    outcome = "refused" if sent is None else "free" if sent == wanted else "adopted"
    return Question(
        situation,
        translate("practice-proposal-question", value=wanted, number=ballot, reached=reached),
        False,
        choices,
        [*replies, translate("practice-proposal-rule", outcome=outcome, value=sent or "")],
        [opening],
    )


def balanced_proposal(rng: Stream) -> Question:
    """Ask the same, so that the proposer's own value is right about as often as any other choice."""
    return proposal(rng, is_free=rng.chance_ppm(300_000))


def entered_questions(situation: Situation, state: State, quorum: int) -> Iterator[Question]:
    """Ask for each slot of an entered state which values a new proposer may send."""
    running = {node: one.log for node, one in state.replicas.items() if not one.down}
    slots = sorted({slot for one in state.replicas.values() for slot in one.log}) or [1]
    for slot in slots:
        votes = {node: log.get(slot, Stored(ZERO, "")) for node, log in running.items()}
        # A vote is the highest of some quorum if enough others are not higher.
        ranked = sorted(votes, key=lambda node: votes[node].ballot)
        quorums = {votes[node].value: sorted([*ranked[: quorum - 1], node]) for node in ranked[quorum - 1 :]}
        values = sorted({one.log[slot].value for one in state.replicas.values() if slot in one.log})
        choices = [
            Choice(value or translate("practice-values-own"), value in quorums) for value in (*values, "")
        ]
        lines = [
            translate("practice-values-quorum", nodes=nodes, value=value, free=not value)
            for value, nodes in quorums.items()
        ]
        yield Question(
            situation,
            translate("practice-values-question", slot="" if slots == [1] else str(slot)),
            True,
            [*choices, Choice(translate("practice-proposal-nothing"), not quorums)],
            [*lines, translate("practice-values-rule", quorum=quorum)],
        )


def _without_vote(acceptors: Acceptors) -> list[str]:
    return [node for node, state in acceptors.items() if "value" not in state]


def _draw_acceptors(rng: Stream, values: list[str]) -> tuple[Acceptors, int]:
    """Draw the state after a few ballots that each reached only some acceptors. Also return the last round."""
    while True:
        acceptors: Acceptors = {node: {"promised": 0} for node in ACCEPTORS}
        votes: dict[str, tuple[int, str]] = {}
        last_round = 2 * rng.uniform_int(2, len(values))
        for number, own_value in zip(range(2, last_round + 1, 2), values, strict=False):
            ballot = f"{number}.{RIVAL if number == last_round else rng.pick((PROPOSER, RIVAL))}"
            reached = rng.shuffle(ACCEPTORS)[: rng.pick((QUORUM - 1, QUORUM, QUORUM, QUORUM))]
            _, value = max((votes[node] for node in reached if node in votes), default=(0, own_value))
            for node in reached:
                acceptors[node]["promised"] = ballot
            for node in reached[: rng.pick((1, 1, 2))] if len(reached) == QUORUM else ():
                votes[node] = number, value
                acceptors[node] |= {"accepted": ballot, "value": value}
        if len({value for _, value in votes.values()}) > 1:
            return acceptors, last_round


def _describe_reply(node: str, state: dict[str, Any], promised: bool) -> str:
    if not promised:
        return translate("practice-proposal-refuses", node=node, number=state["promised"])
    if "value" not in state:
        return translate("practice-proposal-empty", node=node)
    return translate("practice-proposal-reports", node=node, number=state["accepted"], value=state["value"])

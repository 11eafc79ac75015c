"""Practice questions, generated from a seed or asked about an entered state."""

from __future__ import annotations

from collections.abc import Callable

import msgspec

from app.scenarios import Scenario
from app.simulation.randomness import Stream, stream
from app.teaching.practice import paxos, raft
from app.teaching.practice.question import Question, Situation

KINDS: dict[str, Callable[[Stream], Question]] = {
    "election": raft.election,
    "safe-entries": raft.safe_entries,
    "proposal": paxos.proposal,
    "proposed-value": paxos.balanced_proposal,
}


def generate(kind: str, seed: int) -> Question:
    """Return a question in the current language. Raises KeyError for an unknown kind."""
    return KINDS[kind](stream(seed, f"practice/{kind}"))


def questions_about(scenario: Scenario) -> list[Question]:
    """Return the questions about a scenario's initial state. There are none unless the state editor can show it."""
    if not scenario.initial or scenario.switches:
        return []
    state = scenario.initial_state()
    prefix = "a" if scenario.protocol == "singledecree" else "s"
    if list(state.replicas) != [f"{prefix}{number}" for number in range(1, 10)][: len(state.replicas)]:
        return []
    situation = Situation(
        f"textbook-{scenario.protocol}", msgspec.to_builtins(scenario.initial), len(state.replicas)
    )
    if scenario.protocol == "raft":
        return list(raft.entered_questions(situation, state))
    return list(paxos.entered_questions(situation, state, scenario.configurations().current.q1))

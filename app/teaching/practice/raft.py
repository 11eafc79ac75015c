"""Questions about Raft logs: who can win an election, and which entries are safe."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import takewhile
from typing import Any, NamedTuple

from msgspec.structs import replace

from app.consensus.events import BallotPromised
from app.consensus.initial import State
from app.consensus.log_events import LeaderElected
from app.i18n import translate
from app.simulation.randomness import Stream
from app.teaching.practice.question import NODES, QUORUM, Choice, Question, Situation, Trial

REPLICAS = [f"s{number + 1}" for number in range(NODES)]
ENTRIES_MAX = 6
Logs = dict[str, list[int]]
"""The term of each entry, by replica."""


class Election(NamedTuple):
    """The outcome for a replica that times out first, and reaches every running replica."""

    won: bool
    voters: list[str]


def election(rng: Stream) -> Question:
    """Ask which replicas can win the next election."""
    logs = _draw_logs(rng)
    down = rng.pick(REPLICAS) if rng.chance_ppm(300_000) else ""
    situation = _situation(logs, down)
    return _election_question(situation, logs, _elections(situation))


def entered_questions(situation: Situation, state: State) -> Iterator[Question]:
    """Ask both questions about an entered state. A replica whose term is behind can time out until it catches up."""
    logs = {node: [entry.ballot.round for entry in one.log.values()] for node, one in state.replicas.items()}
    down = [node for node, one in state.replicas.items() if one.down]
    questions = [_election_question(situation, logs, _elections(_situation(logs, *down)))]
    winners = _winners(_situation(logs))
    node = max(logs, key=lambda one: _end(logs[one]))
    proven = max(min(_shared(logs[node], log), _proven(logs, other)) for other, log in logs.items())
    if logs[node] and min(_shared(logs[node], logs[one]) for one in winners) == proven:
        questions.append(_safety_question(situation, logs, node, proven, winners))
    has_leader = any(one.leader and not one.down for one in state.replicas.values())
    for one in questions:
        yield replace(one, text=translate("practice-stepped-down", question=one.text)) if has_leader else one


def _election_question(situation: Situation, logs: Logs, elections: dict[str, Election]) -> Question:
    down = [node for node in logs if node not in elections]
    choices = [Choice(node, outcome.won) for node, outcome in elections.items()]
    if not any(choice.correct for choice in choices):
        choices.append(Choice(translate("practice-election-nobody"), True))
    explanation = [
        translate(
            "practice-election-outcome",
            node=node,
            term=_end(logs[node])[0],
            index=len(logs[node]),
            voters=outcome.voters,
            won=outcome.won,
        )
        for node, outcome in elections.items()
    ]
    return Question(
        situation,
        translate("practice-election-question", down=down, count=len(down)),
        True,
        choices,
        [*explanation, translate("practice-election-rule", majority=len(logs) // 2 + 1)],
    )


def safe_entries(rng: Stream) -> Question:
    """Ask which entries of a replica no future leader can overwrite."""
    # In half of the questions, a majority stores an entry that is not safe.
    is_tricky = rng.chance_ppm(500_000)
    while True:
        logs = _draw_logs(rng)
        node = max(rng.shuffle(REPLICAS), key=lambda one: len(logs[one]))
        proven = _proven(logs, node)
        if (proven < _on_majority(logs, node)) != is_tricky:
            continue
        situation = _situation(logs)
        winners = _winners(situation)
        # Otherwise the next entry would survive this election, but perhaps not a later one.
        if min(_shared(logs[node], logs[one]) for one in winners) == proven:
            return _safety_question(situation, logs, node, proven, winners)


def _safety_question(
    situation: Situation, logs: Logs, node: str, proven: int, winners: dict[str, Election]
) -> Question:
    threat = min(winners, key=lambda one: _shared(logs[node], logs[one]))
    is_tricky = proven < _on_majority(logs, node)
    explanation = [translate("practice-safe-kept", count=proven, winners=list(winners))] if proven else []
    if proven < len(logs[node]):
        voters = winners[threat].voters
        explanation.append(
            translate("practice-safe-lost", index=proven + 1, node=threat, voters=voters, majority=is_tricky)
        )
    choices = [
        Choice(translate("practice-safe-choice", count=count), count == proven)
        for count in range(len(logs[node]) + 1)
    ]
    text = translate("practice-safe-question", node=node)
    return Question(situation, text, False, choices, [*explanation, translate("practice-safe-rule")])


def _draw_logs(rng: Stream) -> Logs:
    """Draw the logs after a few terms, whose leaders each reached only some followers."""
    while True:
        logs: Logs = {node: [1] for node in REPLICAS}
        for term in range(1, rng.uniform_int(3, 4) + 1):
            median = sorted(map(_end, logs.values()))[QUORUM - 1]
            leader = rng.pick([node for node, log in logs.items() if _end(log) >= median])
            log = logs[leader] = logs[leader] + [term] * rng.uniform_int(term > 1, 2)
            for node in REPLICAS:
                shared = _shared(log, logs[node])
                if shared < len(log) and rng.chance_ppm(400_000):
                    logs[node] = log[: rng.uniform_int(shared + 1, len(log))]
        if max(map(len, logs.values())) <= ENTRIES_MAX and len(set(map(_end, logs.values()))) >= 3:
            return logs


def _end(log: list[int]) -> tuple[int, int]:
    return log[-1] if log else 0, len(log)


def _shared(one: list[int], other: list[int]) -> int:
    """Return the length of the common prefix."""
    return sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], zip(one, other, strict=False)))


def _on_majority(logs: Logs, node: str) -> int:
    """Return how many entries of a replica a majority stores."""
    return sorted(_shared(logs[node], log) for log in logs.values())[(len(logs) - 1) // 2]


def _proven(logs: Logs, node: str) -> int:
    """Return how many entries of a replica are certainly safe."""
    return max(index for index in range(_on_majority(logs, node) + 1) if _is_protected(logs, node, index))


def _is_protected(logs: Logs, node: str, index: int) -> bool:
    """Return whether every log without this entry of `node` is older than the entry.

    If a majority has the entry, then by induction every later leader has it, and no log without it becomes newer.
    """
    prefix = logs[node][:index]
    return all(log[:index] == prefix or _end(log) < _end(prefix) for log in logs.values())


def _situation(logs: Logs, *down: str) -> Situation:
    term = max(_end(log)[0] for log in logs.values())
    initial: dict[str, dict[str, Any]] = {node: {"term": term, "log": log} for node, log in logs.items()}
    for node in filter(None, down):
        initial[node]["down"] = True
    return Situation("textbook-raft", initial, len(logs))


def _winners(situation: Situation) -> dict[str, Election]:
    return {node: outcome for node, outcome in _elections(situation).items() if outcome.won}


def _elections(situation: Situation) -> dict[str, Election]:
    scenario, elections = situation.load(), {}
    for node, state in situation.initial.items():
        if state.get("down"):
            continue
        trial = Trial(scenario)
        trial.submit(type="time-out-node", node=node)
        trial.deliver(kind="request-vote")
        trial.deliver(kind="vote")
        voters = {vote.node for vote in trial.events(BallotPromised) if vote.ballot.node == node}
        elections[node] = Election(bool(trial.events(LeaderElected)), sorted(voters))
    return elections

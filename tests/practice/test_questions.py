"""Generated questions: their answers follow the papers' rules, and a link always names the same one."""

import json
import re
import zlib
from collections import Counter

import pytest

from app.consensus.log_events import LeaderElected
from app.i18n.language import use_locale
from app.scenarios import load_shipped
from app.teaching.practice import KINDS, generate, questions_about
from app.teaching.practice.question import Trial

SEEDS = range(25)


def answer(question):
    return [choice.text for choice in question.choices if choice.correct]


def logs_of(question):
    return {node: state["log"] for node, state in question.situation.initial.items() if not state.get("down")}


def electable(logs):
    ends = [(log[-1], len(log)) for log in logs.values()]
    return [node for node, log in logs.items() if sum(end <= (log[-1], len(log)) for end in ends) >= 3]


@pytest.mark.slow
def test_winners_are_as_up_to_date_as_a_majority():
    questions = [generate("election", seed) for seed in SEEDS]
    assert [answer(one) for one in questions] == [electable(logs_of(one)) for one in questions]
    assert {len(one.choices) for one in questions} == {4, 5}, "sometimes a replica is down"


@pytest.mark.slow
def test_safe_entries_are_those_that_every_possible_leader_has():
    tricky = 0
    for seed in SEEDS:
        question = generate("safe-entries", seed)
        logs, safe = logs_of(question), [choice.correct for choice in question.choices].index(True)
        own = logs[re.search(r"s\d", question.text)[0]]
        assert all(logs[winner][:safe] == own[:safe] for winner in electable(logs))
        if safe < len(own):
            assert any(logs[winner][: safe + 1] != own[: safe + 1] for winner in electable(logs))
            tricky += sum(log[: safe + 1] == own[: safe + 1] for log in logs.values()) >= 3
    assert 5 < tricky < 20, "a majority stores an entry that is not safe"


def test_election_explanation_names_the_voters():
    scenario = load_shipped("textbook-raft", {"replicas": 3, "initial": {"s1": "1", "s2": "1 1", "s3": "1"}})
    election, _ = questions_about(scenario)
    voters = [re.findall(r"s\d", line.partition("Votes:")[2]) for line in election.explanation[:3]]
    assert voters == [["s1", "s3"], ["s1", "s2", "s3"], ["s1", "s3"]]


def test_the_replica_named_as_a_threat_wins_with_only_the_named_votes():
    question = generate("safe-entries", 1)
    threat, *voters = re.findall(r"s\d", question.explanation[-2])
    trial = Trial(question.situation.load())
    trial.submit(type="time-out-node", node=threat)
    trial.deliver(kind="request-vote", dst=voters)
    trial.deliver(kind="vote")
    assert [event.node for event in trial.events(LeaderElected)] == [threat]


def test_proposer_adopts_the_value_of_the_highest_reported_ballot():
    def round_of(ballot):
        return int(str(ballot).partition(".")[0])

    outcomes = Counter()
    for seed in range(60):
        question = generate("proposal", seed)
        wanted, number = re.search(r"like (\w+) .* ballot (\d+)", question.text).groups()
        reached = [question.situation.initial[node] for node in re.findall(r"a\d", question.text)]
        votes = [(round_of(state["accepted"]), state["value"]) for state in reached if "value" in state]
        if any(round_of(state["promised"]) > int(number) for state in reached):
            outcome, expected = "refused", "It sends no Accept"
        else:
            outcome, expected = ("adopted", max(votes)[1]) if votes else ("free", wanted)
        assert answer(question) == [expected], seed
        outcomes[outcome] += 1
    assert outcomes.keys() == {"refused", "adopted", "free"}


@pytest.mark.parametrize("kind", KINDS)
def test_language_changes_only_the_words(kind):
    english = generate(kind, 7)
    with use_locale("zh"):
        chinese = generate(kind, 7)
    assert chinese.situation == english.situation
    assert [one.correct for one in chinese.choices] == [one.correct for one in english.choices]
    assert not set(chinese.explanation) & set(english.explanation)
    assert len(chinese.text) < len(english.text) <= 300, "it fits a scenario's question"


def test_links_keep_their_questions():
    states = [
        generate(kind, seed).situation.initial for kind in list(KINDS)[:3] for seed in (0, 7, 999_999_999)
    ]
    assert logs_of(generate("election", 7))["s5"] == [1, 1, 3, 3]
    assert zlib.crc32(json.dumps(states).encode()) == 1392114289


def test_own_value_is_often_the_answer() -> None:
    questions = [generate("proposed-value", seed) for seed in range(40)]
    assert 6 <= sum(f"like {answer(one)[0]} " in one.text for one in questions) <= 16


@pytest.mark.parametrize(
    ("protocol", "initial", "answers"),
    [
        ("raft", {"s1": "2 3 4", "s2": "2 5", "s3": "2 5"}, [["s2", "s3"], ["Entries 1 to 2"]]),
        ("raft", {"s1": {"log": [1], "down": True}, "s2": {"down": True}}, [["Nobody"], ["None"]]),
        ("singledecree", {"a1": "1 X", "a2": "2 Y"}, [["X", "Y"]]),
        ("multipaxos", {"s1": "1 a, 1 b", "s2": "1 a"}, [["a"], ["b", "Its own new value"]]),
    ],
)
def test_entered_state_is_answered(protocol: str, initial: object, answers: list[list[str]]) -> None:
    scenario = load_shipped(f"textbook-{protocol}", {"replicas": 3, "initial": initial})
    assert [answer(one) for one in questions_about(scenario)] == answers

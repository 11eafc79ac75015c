"""The rules of an audience session."""

from __future__ import annotations

from typing import Literal

import pytest

from app.teaching.audience.people import Person
from app.teaching.audience.prediction import Lesson
from app.teaching.audience.questions import QUESTIONS
from app.teaching.audience.session import ACTIONS, DISCONNECT_TIMEOUT_S, AudienceSession
from app.vocabulary.base import ClusterState, Refused
from app.world.registry import decode_command

STATE: ClusterState = {
    "run": {"run": {"constants": {"heartbeat_us": 1}}},
    "node": {
        **{node: {"role": "storage"} for node in ("s1", "s2", "s3")},
        "c1": {"role": "compute"},
        "w1": {"role": "client"},
    },
}


class Harness:
    """A session whose members are addressed by name."""

    def __init__(self, *names: str) -> None:
        self.session = AudienceSession("ABCDE")
        self.of = {name: self.enter(name) for name in names}

    def enter(self, name: str, key: str = "") -> Person:
        person = self.session.enter(name, key or f"the key of {name:>12}")
        assert isinstance(person, Person), person
        return person

    def rejection_code(self, name: str, key: str = "") -> str:
        rejection = self.session.enter(name, key or f"another key of {name}")
        assert isinstance(rejection, Refused)
        return rejection.code


def code(rejection: object) -> str:
    return rejection.code if isinstance(rejection, Refused) else ""


def test_reconnecting_phone_keeps_its_identity() -> None:
    harness = Harness("Ana", "Ben")
    ana = harness.of["Ana"]
    harness.session.set_rules(paused=None, control_enabled=True)
    harness.session.assign_machine(ana, "s1", STATE)
    harness.session.ask(QUESTIONS["next-leader"], STATE, 0)
    harness.session.vote(ana, "s2")
    harness.session.disconnect(ana, now_s=10)
    harness.session.release_abandoned_machines(now_s=10 + DISCONNECT_TIMEOUT_S)
    assert harness.enter("whatever", ana.key) is ana
    assert (ana.name, ana.machine, ana.disconnected_s) == ("Ana", "s1", None)
    assert harness.session.prediction is not None
    assert harness.session.prediction.votes == {ana.id: "s2"}


def test_node_is_released_when_its_controller_leaves() -> None:
    harness = Harness("Ana", "Ben", "Eve")
    ana, ben, eve = harness.of.values()
    harness.session.set_rules(paused=None, control_enabled=True)
    for person, machine in ((ana, "s1"), (ben, "s2"), (eve, "s3")):
        assert harness.session.assign_machine(person, machine, STATE) is None
    assert code(harness.session.assign_machine(eve, "s1", STATE)) == "part-taken"
    assert eve.machine == "s3"
    harness.session.leave(ana)
    harness.session.disconnect(ben, now_s=10)
    assert harness.session.assign_machine(eve, "s1", STATE) is None
    assert code(harness.session.assign_machine(eve, "s2", STATE)) == "part-taken"
    harness.session.release_abandoned_machines(now_s=11 + DISCONNECT_TIMEOUT_S)
    assert harness.session.assign_machine(eve, "s2", STATE) is None


def test_two_connections_of_one_phone_are_one_person() -> None:
    harness = Harness("Ana")
    ana = harness.enter("Ana", harness.of["Ana"].key)
    harness.session.disconnect(ana, now_s=1)
    assert ana.disconnected_s is None
    harness.session.disconnect(ana, now_s=2)
    assert ana.disconnected_s == 2


def test_joining_twice_is_idempotent() -> None:
    harness = Harness("Ana")
    assert harness.enter("Ana") is harness.of["Ana"]
    assert harness.rejection_code("Eve", "short") == "key-short"


def test_names_must_be_unique() -> None:
    harness = Harness("Ana")
    assert harness.rejection_code("ANA") == "name-taken"
    harness.session.leave(harness.of["Ana"])
    assert harness.enter("ANA").name == "ANA"


def test_kicked_person_cannot_rejoin() -> None:
    harness = Harness("Ana")
    ana = harness.of["Ana"]
    assert harness.session.kick(ana.id) is ana
    assert harness.rejection_code("Ana", ana.key) == "room-closed-to-you"
    assert code(harness.session.kick(ana.id)) == "person-unknown"


@pytest.mark.parametrize("student", ["", "0123456789abcdef"])
def test_only_the_presenter_unmutes_a_person_who_leaves_and_returns(student: str) -> None:
    harness = Harness()
    session = harness.session

    def enter() -> Person:
        return session.enter_student(student, "Ana") if student else harness.enter("Ana")

    for muted in (True, False):
        session.mute((person := enter()).id, muted)
        session.leave(person)
        assert enter().muted is muted


@pytest.mark.parametrize("silence", ["muted", "room-paused"])
def test_muted_person_cannot_vote_or_act(silence: str) -> None:
    harness = Harness("Ana")
    ana = harness.of["Ana"]
    harness.session.set_rules(paused=None, control_enabled=True)
    harness.session.ask(QUESTIONS["decided"], STATE, 0)
    if silence == "muted":
        harness.session.mute(ana.id, True)
    else:
        harness.session.set_rules(paused=True, control_enabled=None)
    results = (
        harness.session.vote(ana, "yes"),
        harness.session.assign_machine(ana, "s1", STATE),
        harness.session.act(ana, "kill"),
    )
    assert [code(rejection) for rejection in results] == [silence] * 3
    harness.session.mute(ana.id, False)
    harness.session.set_rules(paused=False, control_enabled=None)
    assert harness.session.vote(ana, "yes") is None


@pytest.mark.parametrize(
    ("machine", "expected"),
    [("s1", ""), ("c1", ""), ("w1", "part-unknown"), ("s9", "part-unknown"), ("", "")],
)
def test_which_nodes_can_be_controlled(machine: str, expected: str) -> None:
    harness = Harness("Ana")
    ana = harness.of["Ana"]
    assert code(harness.session.assign_machine(ana, machine, STATE)) == ("no-parts" if machine else "")
    harness.session.set_rules(paused=None, control_enabled=True)
    assert code(harness.session.assign_machine(ana, machine, STATE)) == expected
    harness.session.set_rules(paused=None, control_enabled=False)
    assert ana.machine == ""


@pytest.mark.parametrize("act", ACTIONS)
def test_action_becomes_a_command_for_the_controlled_node(act: str) -> None:
    harness = Harness("Ana")
    ana = harness.of["Ana"]
    assert code(harness.session.act(ana, act)) == "no-part"
    harness.session.set_rules(paused=None, control_enabled=True)
    harness.session.assign_machine(ana, "s2", STATE)
    command = harness.session.act(ana, act)
    assert not isinstance(command, Refused)
    assert "s2" in str(command)
    assert code(harness.session.act(ana, "wipe-disk")) == "act-unknown"


def test_question_without_options_is_rejected() -> None:
    harness = Harness("Ana")
    leaderless = {**STATE, "run": {"run": {"constants": {}}}}
    assert code(harness.session.vote(harness.of["Ana"], "s1")) == "nothing-asked"
    assert code(harness.session.ask(QUESTIONS["next-leader"], leaderless, 0)) == "question-not-here"
    assert harness.session.prediction is None
    harness.session.ask(QUESTIONS["next-leader"], STATE, 0)
    assert code(harness.session.vote(harness.of["Ana"], "c1")) == "vote-unknown"


def lesson(state: Literal["open", "going", "told"], key: str = "a-vote/4", right: int = 0) -> Lesson:
    return Lesson(key, {"en": "Why?"}, [{"en": "So"}, {"en": "Otherwise"}], state, right)


def test_session_follows_the_questions_of_a_lesson() -> None:
    harness = Harness("Ana", "Ben")
    ana, ben = harness.of.values()
    harness.session.follow(lesson("told", right=1))
    assert harness.session.prediction is None, "opening a lesson after a question does not ask it"
    harness.session.follow(lesson("open"))
    assert harness.session.vote(ana, "1") is None
    harness.session.follow(lesson("open"))
    harness.session.advance_to(now_us=1_000_000)
    assert harness.session.vote(ben, "0") is None, "the live run does not close a lesson's question"
    harness.session.follow(lesson("going"))
    assert code(harness.session.vote(ben, "1")) == "vote-late"
    harness.session.follow(lesson("told", right=1))
    assert [(one.correct, one.answered) for one in (ana, ben)] == [(1, 1), (0, 1)]
    harness.session.follow(lesson("open"))
    assert harness.session.prediction is not None
    assert harness.session.prediction.votes == {}, "asking again resets the votes"
    harness.session.follow(None)
    assert harness.session.prediction is None


def test_actions_are_rejected_while_the_past_is_shown() -> None:
    harness = Harness("Ana")
    ana = harness.of["Ana"]
    harness.session.set_rules(paused=None, control_enabled=True)
    harness.session.assign_machine(ana, "s1", STATE)
    harness.session.past = True
    results = (
        harness.session.act(ana, "kill"),
        harness.session.assign_machine(ana, "s2", STATE),
        harness.session.ask(QUESTIONS["decided"], STATE, 0),
    )
    assert [code(rejection) for rejection in results] == ["room-in-past"] * 3


def test_audience_commands_are_ordinary_commands() -> None:
    assert decode_command({"type": "kill-node", "node": "s1"}) == ACTIONS["kill"]("s1")

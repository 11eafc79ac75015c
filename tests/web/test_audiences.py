"""The audience service without sockets: slow phones, the presenter's view, session codes and restarts."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest
from flask import Flask

from app.server.classes.audiences import WINDOW, AudienceService
from app.server.streaming.audience import (
    Ask,
    Caption,
    Enter,
    Guest,
    Host,
    Kick,
    LessonPoll,
    PresenterView,
    SetRules,
    Vote,
)
from tests.patience import eventually
from tests.streaming.line import RecordingTransport
from tests.web.conftest import start_app


class Harness:
    """An audience service with an in-memory transport and a presenter console."""

    def __init__(self, synod: Any, run: str) -> None:
        self.transport = RecordingTransport()
        self.service = AudienceService(synod.runs, synod.classroom, self.transport)
        self.presenter = Guest("desk", True, "")
        self.code = self.service.host(self.presenter, Host(run))["code"]

    def phone(self, name: str) -> Guest:
        guest = Guest(name, False, "10.0.0.1")
        assert self.service.enter(guest, Enter(self.code, f"the key of {name:>12}", name))["ok"]
        return guest

    def updates(self, guest: Guest) -> list[dict[str, Any]]:
        return [data for event, data in self.transport.sent.get(guest.sid, []) if event == "show"]

    def change_setting(self, number: int) -> None:
        """Change a session setting and wait for the update to be broadcast."""
        paused = number % 2 == 0
        before = len(self.transport.sent.get("desk", []))
        self.service.handle_presenter_event(self.presenter, SetRules(paused=paused))
        eventually(lambda: len(self.transport.sent.get("desk", [])) > before, "the console is updated")


@pytest.fixture
def harness(app: Flask, run: str) -> Iterator[Harness]:
    harness = Harness(app.extensions["synod"], run)
    yield harness
    harness.service.handle_presenter_event(harness.presenter, None)


@pytest.mark.slow
def test_slow_phone_skips_updates_and_then_gets_the_latest(harness: Harness) -> None:
    quick, slow = harness.phone("quick"), harness.phone("slow")
    for number in range(2 * WINDOW):
        harness.change_setting(number)
        quick.acknowledged = quick.sent
    assert len(harness.updates(quick)) >= 2 * WINDOW
    assert len(harness.updates(slow)) <= WINDOW + 2
    slow.acknowledged = slow.sent
    eventually(lambda: harness.updates(slow)[-1] == harness.updates(quick)[-1], "the slow phone catches up")


def test_audience_sees_the_presenters_view(harness: Harness) -> None:
    phone = harness.phone("Ana")
    assert harness.updates(phone)[-1]["past"] is False
    state = {"node": {"s1": {"role": "storage", "zone": "a", "state": "down", "waiting": 7}}}
    caption = Caption({"en": "A lesson"}, {"en": "It is dead.", "zh": "它宕机了。"})
    assert harness.service.handle_presenter_event(harness.presenter, PresenterView(state, [], caption))["ok"]
    eventually(lambda: harness.updates(phone)[-1]["past"], "the past is shown")
    update = harness.updates(phone)[-1]
    assert update["picture"]["node"] == {"s1": {"role": "storage", "zone": "a", "state": "down"}}
    assert update["said"]["text"]["zh"] == "它宕机了。"
    harness.service.disconnected(harness.presenter)
    eventually(lambda: not harness.updates(phone)[-1]["past"], "the audience sees the live run again")
    harness.service.host(harness.presenter, Host(update["run"], harness.code))


def test_question_of_an_unknown_lesson_is_rejected(harness: Harness) -> None:
    view = PresenterView(lesson=LessonPoll("x", "open"))
    response = harness.service.handle_presenter_event(harness.presenter, view)
    assert response["refused"]["code"] == "lesson-unknown"


@pytest.mark.parametrize(("host", "address"), [("127.0.0.1", ""), ("0.0.0.0", "http://hall:5000")])
def test_presenter_receives_the_address_for_phones(
    app: Flask, run: str, monkeypatch: pytest.MonkeyPatch, host: str, address: str
) -> None:
    synod = app.extensions["synod"]
    monkeypatch.setattr(synod.runs, "settings", synod.settings.model_copy(update={"host": host}))
    monkeypatch.setattr(synod.runs, "address", "http://hall:5000")
    harness = Harness(synod, run)
    assert harness.service.host(harness.presenter, Host(run))["address"] == address
    harness.service.handle_presenter_event(harness.presenter, None)


def test_phones_reconnecting_before_the_presenter_are_not_rate_limited(harness: Harness) -> None:
    """They all retry the same, previously valid code from one address."""
    guests = [Guest(f"early-{number}", False, "10.0.0.9") for number in range(200)]
    responses = [harness.service.enter(guest, Enter("QQQQQ", "k" * 20, "Ann")) for guest in guests]
    assert {response["refused"]["code"] for response in responses} == {"room-unknown"}


@pytest.mark.slow
def test_code_guessing_is_rate_limited(harness: Harness) -> None:
    stranger = Guest("stranger", False, "10.0.0.2")
    codes = [
        harness.service.enter(stranger, Enter(f"WR{number}", "k" * 16, "Eve"))["refused"]["code"]
        for number in range(70)
    ]
    assert codes[0] == "room-unknown"
    assert codes[-1] == "codes-too-often"
    assert harness.phone("Ana"), "other addresses can still join"


class Restarts:
    """A server that can be restarted, with a session on its default run in which Ana has voted."""

    def __init__(self, folder: Any) -> None:
        self.folder, self.synod = folder, None
        self.restart()
        self.run = self.synod.runs.registry.default
        self.synod.runs.set_pace(self.run, False, None, None)
        self.harness = Harness(self.synod, self.run)
        assert self.present(Ask("decided"))["ok"]
        assert self.harness.service.handle_phone_event(self.harness.phone("Ana"), Vote("yes"))["ok"]

    def restart(self) -> None:
        if self.synod is not None:
            self.synod.stop()
        self.synod = start_app(self.folder).extensions["synod"]
        eventually(
            lambda: not self.synod.runs.meta(self.synod.runs.registry.default)["rebuilding"],
            "the run is ready",
        )

    def present(self, params: Any) -> dict[str, Any]:
        return self.harness.service.handle_presenter_event(self.harness.presenter, params)

    def rejoin(self, name: str) -> dict[str, Any]:
        """Reconnect a phone before the presenter."""
        service = AudienceService(self.synod.runs, self.synod.classroom, RecordingTransport())
        return service.enter(Guest(name, False, ""), Enter(self.harness.code, f"the key of {name:>12}", name))

    def console(self) -> dict[str, Any]:
        self.harness = Harness(self.synod, self.run)
        return self.present(SetRules())["desk"]

    def play_until(self, seconds: int) -> None:
        self.synod.runs.set_pace(self.run, True, 100, None, f"{seconds}s")
        eventually(lambda: not self.synod.runs.meta(self.run)["playing"], "the run has paused")


@pytest.fixture
def restarts(tmp_path: Any) -> Iterator[Restarts]:
    restarts = Restarts(tmp_path)
    yield restarts
    restarts.synod.stop()


@pytest.mark.slow
def test_open_poll_survives_a_restart(restarts: Restarts) -> None:
    restarts.harness.phone("Bo")
    restarts.present(Kick(2))
    code = restarts.harness.code
    restarts.restart()
    assert restarts.rejoin("Ana")["you"]["vote"] == "yes"
    assert restarts.rejoin("Bo")["refused"]["code"] == "room-closed-to-you"
    console = restarts.console()
    assert (console["code"], console["asked"]["state"], console["asked"]["votes"]) == (
        code,
        "open",
        [(1, "yes")],
    )


@pytest.mark.slow
def test_poll_is_graded_once_from_events_that_the_session_missed(restarts: Restarts) -> None:
    restarts.restart()
    restarts.play_until(12)
    graded = restarts.console()
    assert (graded["asked"]["answer"], graded["people"][0]["right"]) == ("yes", 1)
    restarts.restart()
    assert restarts.console() == graded


@pytest.mark.slow
def test_poll_is_withdrawn_if_its_answer_cannot_be_known(restarts: Restarts) -> None:
    restarts.restart()
    restarts.play_until(60)
    assert restarts.console()["asked"] is None


@pytest.mark.slow
def test_ended_session_is_not_restored(restarts: Restarts) -> None:
    restarts.present(None)
    restarts.restart()
    assert restarts.rejoin("Ana")["refused"]["code"] == "room-unknown"

"""The order of a demo's effects, caption timing and the presenter's controls."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from app.teaching.demos.playback import LINGER_S, Playback, reading_time_s
from app.teaching.script import queries
from app.teaching.script.player import Caption
from app.vocabulary.ids import SECOND
from tests.teaching.harness import SimulatedRun, demo_of

READING_S = reading_time_s(Caption({"en": "one"}))


@pytest.fixture
def run() -> SimulatedRun:
    return SimulatedRun()


@pytest.fixture
def held(run: SimulatedRun) -> Playback:
    """A demo that is holding the run for its first caption."""
    playback = run.start(demo_of({"say": "one", "rest_s": 1}, {"say": "two", "rest_s": 1}, {"say": "end"}))
    run.run_until_paused(playback)
    return playback


def shown_at(now_s: float, run: SimulatedRun, playback: Playback) -> str:
    run.now_s = now_s
    run.run_until_paused(playback)
    return playback.caption.text["en"] if playback.caption else ""


def test_caption_comes_before_the_commands_and_symbols_refer_to_that_moment(run: SimulatedRun) -> None:
    old = queries.leader(run.scene.state)
    kill = {"type": "kill-node", "node": "$leader"}
    step = {
        "let": {"old": "$leader"},
        "say": "{old} falls",
        "do": kill,
        "wait": {"leader_other_than": "$leader"},
    }
    playback = run.start(demo_of({"say": "one"}, step))
    assert (shown_at(0, run, playback), run.commands) == ("one", [])
    assert shown_at(READING_S, run, playback) == f"{old} falls"
    assert (playback.state, playback.progress) == ("done", 1)
    assert queries.leader(run.scene.state) not in ("", old)


@pytest.mark.parametrize("each", [["c1", "c2"], "c1,c2"])
def test_commands_of_a_step_are_submitted_together(run: SimulatedRun, each: Any) -> None:
    run.play(demo_of({"do": {"type": "kill-node", "each": each, "node": "$each"}}))
    (command,) = msgspec.to_builtins(run.commands)
    assert (command["type"], [part["node"] for part in command["commands"]]) == ("together", ["c1", "c2"])


def test_lists_are_formatted_for_each_language(run: SimulatedRun) -> None:
    playback = run.play(demo_of({"let": {"both": ["s1", "s2"]}, "say": "{both}"}))
    assert playback.caption == Caption({"en": "s1 and s2", "zh": "s1 和 s2"})


@pytest.mark.parametrize(
    ("step", "message"),
    [
        ({"do": {"type": "restart-node", "node": "s1"}}, "Command rejected: "),
        ({"do": {"node": "s1"}}, "Invalid command: "),
        ({"until": {"down": "s4"}, "within_s": 2}, 'Timed out after 2 s. Expected "down: s4", but observed {"s4": "up"}.'),
        ({"wait": {"empty": "c99"}}, 'empty: Node "c99" not found.'),
        ({"let": {"value": "$decision"}}, "No value has been chosen."),
        ({"claim": {"leader": False}}, "The claim is false"),
    ],
)  # fmt: skip
def test_failure_ends_the_demo_and_releases_the_run(
    run: SimulatedRun, step: dict[str, Any], message: str
) -> None:
    playback = run.play(demo_of({"say": "one"}, {"say": "two", **step}, {"say": "never"}))
    assert (playback.state, playback.caption, run.playing) == ("failed", None, True)
    assert playback.error is not None
    assert message in playback.error["en"]
    assert playback.error["en"] != playback.error["zh"]


def test_run_is_held_until_the_caption_has_been_read(run: SimulatedRun, held: Playback) -> None:
    assert (shown_at(READING_S - 0.01, run, held), run.playing) == ("one", False)
    assert shown_at(READING_S, run, held) == "two"
    assert reading_time_s(Caption({"en": "x" * 100, "zh": "x"})) > reading_time_s(Caption({"en": "x" * 50}))


def test_next_advances_by_one_caption(run: SimulatedRun, held: Playback) -> None:
    held.control("next")
    assert shown_at(0, run, held) == shown_at(0, run, held) == "two"


def test_pressing_play_counts_as_next(run: SimulatedRun, held: Playback) -> None:
    run.playing = True
    assert shown_at(0, run, held) == "two"


def test_next_skips_a_rest_but_not_a_wait(run: SimulatedRun) -> None:
    started_us = run.world.now_us
    playback = run.start(
        demo_of({"say": "one", "until": {"slots_decided": 2}, "rest_s": 100}, {"say": "two"})
    )
    playback.update(0)
    playback.control("next")
    assert shown_at(0, run, playback) == "two"
    assert started_us < run.world.now_us < started_us + 20 * SECOND


def test_manual_mode_waits_for_next(run: SimulatedRun, held: Playback) -> None:
    held.control("manual")
    assert shown_at(1e6, run, held) == "one"
    held.control("next")
    assert shown_at(1e6, run, held) == "two"
    held.control("auto")
    assert shown_at(2e6, run, held) == "end"


def test_demo_waits_while_an_earlier_caption_is_shown(run: SimulatedRun, held: Playback) -> None:
    shown_at(READING_S, run, held)
    held.control("back")
    held.control("back")
    assert shown_at(1e6, run, held) == "one"
    held.control("next")
    assert shown_at(READING_S, run, held) == "two"
    assert shown_at(1e6, run, held) == "end"


def test_paused_run_pauses_the_demo(run: SimulatedRun) -> None:
    playback = run.start(demo_of({"say": "one"}))
    run.playing = False
    assert shown_at(1e6, run, playback) == ""


def test_stop_releases_the_run(run: SimulatedRun, held: Playback) -> None:
    held.control("stop")
    assert (held.state, held.caption, held.limit_us, run.playing) == ("stopped", None, None, True)


def test_finished_demo_leaves_the_run_paused(run: SimulatedRun) -> None:
    playback = run.play(demo_of({"say": "end", "rest_s": 1}))
    assert (playback.state, run.playing) == ("done", False)
    playback.update(1e6)
    assert (playback.state, run.playing) == ("stopped", False)


def test_last_caption_lingers(run: SimulatedRun) -> None:
    playback = run.start(demo_of({"say": "end"}))
    assert shown_at(0, run, playback) == shown_at(READING_S, run, playback) == "end"
    assert (shown_at(READING_S + LINGER_S, run, playback), playback.state) == ("", "stopped")


def test_command_is_retried_while_the_run_cannot_take_it(
    run: SimulatedRun, monkeypatch: pytest.MonkeyPatch
) -> None:
    playback = run.start(demo_of({"do": {"type": "kill-node", "node": "c1"}}))
    with monkeypatch.context() as patch:
        patch.setattr(run, "submit", lambda step, command: False)
        playback.update(0)
    assert (playback.state, playback.limit_us) == ("playing", run.world.now_us)
    run.run_until_paused(playback)
    assert (playback.state, len(run.commands)) == ("done", 1)


def test_presenter_can_go_back_from_the_last_caption() -> None:
    playback = SimulatedRun().play(demo_of({"say": "One"}, {"say": "Two"}))
    playback.control("back")
    playback.update(10_000)
    assert playback.caption is not None
    assert (playback.visible_state, playback.caption.text["en"]) == ("playing", "One")
    playback.control("next")
    playback.update(10_000)
    assert (playback.visible_state, playback.caption.text["en"]) == ("done", "Two")


def test_last_caption_stays_without_autoplay() -> None:
    playback = SimulatedRun().play(demo_of({"say": "One"}))
    playback.control("manual")
    playback.update(10_000)
    assert playback.state == "done"

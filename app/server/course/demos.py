"""Serve `/runs/{run}/demo`: play demo files on live runs, and publish their captions to the viewers."""

from __future__ import annotations

import logging
import secrets
import threading
from typing import Any

from app.checking.verdict import Verdict
from app.i18n.language import ENGLISH, current_locale
from app.runs.info import Origin, code_of
from app.runs.live import LiveRun
from app.runs.pace import SPEED_MAX
from app.runs.responses import CommandAccepted
from app.scenarios.design import SET
from app.server.common.errors import RunNotReadyError
from app.server.common.permissions import writes
from app.server.common.scenario_text import text_of
from app.server.control import RunControl
from app.server.streaming.hub import Hub
from app.teaching.demos.demo import DemoFile
from app.teaching.demos.library import all_demos
from app.teaching.demos.playback import Action, Playback
from app.teaching.script.errors import ScriptError
from app.teaching.script.scene import Scene
from app.teaching.script.schema import localize, translations
from app.vocabulary.base import Command, Entry, Refused
from app.world.registry import decode_command

log = logging.getLogger(__name__)

PREPARE_TIMEOUT_S = 5.0
"""How long a request to start a demo waits for its first caption. The demo continues after that."""


class UnknownDemoError(ScriptError):
    """There is no demo with the requested ID."""

    code, status = "scenario-malformed", 422


def find_demo(demo_id: str, directory: str) -> DemoFile:
    """Return a demo by ID. Raises UnknownDemoError."""
    demos = all_demos(directory)[0]
    if demo_id not in demos:
        raise UnknownDemoError("script-demo-unknown", demo=demo_id, available=", ".join(demos))
    return demos[demo_id]


def demo_origin(file: DemoFile) -> Origin:
    """Return the origin of a run that was created for a demo."""
    return Origin("demo", {"title": localize(file.demo.title, ENGLISH)})


@writes
def start_demo(runs: RunControl, run: str, demo_id: str) -> dict[str, Any]:
    """Start a demo on `run`, or on a new run if this one is unsuitable, and return its status at the first caption.

    Any demo that is playing on `run` is stopped. Raises UnknownDemoError, RefusedError or TooManyRunsError.
    """
    file, language = find_demo(demo_id, runs.settings.demos), current_locale()
    scenario = file.demo.build_scenario()
    name = scenario.name if file.demo.has_scenario_file else file.demo.scenario or scenario.name
    scenario_text = text_of(scenario)

    def start() -> tuple[LiveRun, DemoDirector]:
        live = previous = runs.touch_live(run)
        if not live.ready:
            raise RunNotReadyError(run)
        modified = bool(file.demo.scenario) and SET in live.stored.scenario
        if modified or not file.demo.can_play_on(live.run_state.world.view()):
            seed = file.demo.cluster.seed if file.demo.cluster else live.stored.seed
            live = runs.registry.create(name, scenario_text, seed, demo_origin(file).serialize())
        if previous.director is not None:
            previous.director.close()
        live.director = director = DemoDirector(file, live, runs.hub, language)
        director.begin()
        return live, director

    runs.load(run)
    live, director = runs.call_in_loop(start)
    runs.host.wait(director.prepared, PREPARE_TIMEOUT_S)
    return runs.call_in_loop(lambda: _status(live), run=live.run)


@writes
def control_demo(runs: RunControl, run: str, action: Action) -> dict[str, Any]:
    """Apply a presenter's action to the run's demo, if there is one, and return its status. Raises RefusedError."""

    def control() -> dict[str, Any]:
        live = runs.touch_live(run)
        if isinstance(live.director, DemoDirector):
            live.director.control(action)
        return _status(live)

    return runs.call_in_loop(control, run=run)


def demo_status(runs: RunControl, run: str) -> dict[str, Any]:
    """Return the status of the run's demo. Raises RefusedError."""
    return runs.call_in_loop(lambda: _status(runs.touch_live(run)), run=run)


def _status(live: LiveRun) -> dict[str, Any]:
    return {
        "run": live.run,
        "demo": live.director.status() if isinstance(live.director, DemoDirector) else None,
    }


class DemoDirector:
    """Connects a `Playback` to a live run and its viewers. All methods are called in the run loop.

    language: that of the `caption` event's plain `title` and `text`.
    prepared: set once the steps before the first caption are over. They run at full speed.
    """

    def __init__(self, file: DemoFile, live: LiveRun, hub: Hub, language: str) -> None:
        self._live, self._hub, self._language = live, hub, language
        self._scene = Scene(live.run_state.world.view(), live.run_state.world.now_us)
        self._playback = Playback(file, self, self._scene)
        self._command_prefix = f"demo-{secrets.token_hex(6)}"
        self._published: dict[str, Any] | None = None
        self._had_presenter = self._fast_forwarding = False
        self.prepared = threading.Event()

    def begin(self) -> None:
        """Heal all faults and play the run at the demo's speed."""
        # The command is rejected if there is nothing to heal.
        self._live.submit(f"{self._command_prefix}-heal", decode_command({"type": "heal-everything"}))
        self._live.set_pace(playing=True, speed=self._playback.file.demo.speed)
        self._publish()

    def control(self, action: Action) -> None:
        """Apply a presenter's action."""
        unfinished = self._playback.state == "playing"
        self._playback.control(action)
        if action == "stop" and unfinished:
            self._pause_own_run()
        self._publish()

    def status(self) -> dict[str, Any] | None:
        """Return the demo's status as the API reports it, or None once it has stopped."""
        playback, caption = self._playback, self._playback.caption
        if playback.state == "stopped":
            return None
        return {
            "id": playback.file.demo.id,
            "title": translations(playback.file.demo.title),
            "state": playback.visible_state,
            "progress": playback.progress,
            "auto": playback.auto,
            "caption": caption.text if caption else None,
            "quote": caption.quote if caption else "",
            "error": playback.error,
        }

    # The `Director` interface of the live run.

    @property
    def limit_us(self) -> int | None:
        return self._playback.limit_us

    @property
    def expects_violations(self) -> bool:
        cluster = self._playback.file.demo.cluster
        return cluster is not None and bool(cluster.switches)

    def on_entry(self, entry: Entry) -> None:
        self._scene.apply(entry)

    def on_verdict(self, verdict: Verdict) -> None:
        self._scene.add_verdicts([verdict])

    def update(self, now_s: float) -> None:
        self._scene.now_us = self._live.run_state.world.now_us
        self._watch_presenter()
        was_playing = self._playback.state == "playing"
        try:
            self._playback.update(now_s)
        except Exception:
            log.exception("Demo %s failed", self._playback.file.demo.id)
            self._playback.fail(ScriptError("script-internal-error"))
        self._fast_forward(self._playback.preparing)
        if was_playing and self._playback.state == "failed":
            self._pause_own_run()
        self._publish()

    def close(self) -> None:
        self.control("stop")

    # The `Run` interface of the playback.

    @property
    def playing(self) -> bool:
        return self._live.pace.playing

    def set_playing(self, playing: bool) -> None:
        self._live.set_pace(playing=playing)

    def submit(self, step: int, command: Command) -> Refused | bool:
        # The ID makes a retry after a database outage idempotent.
        result = self._live.submit(f"{self._command_prefix}-{step}", command)
        if isinstance(result, Refused) and not self._live.waiting:
            return result
        return isinstance(result, CommandAccepted)

    def _watch_presenter(self) -> None:
        """Stop waiting for input once the last viewer who could give it has left."""
        present = self._playback.needs_presenter and self._hub.has_driver(self._live.run)
        if self._had_presenter and not present and self._playback.needs_presenter:
            self._playback.continue_unattended()
        self._had_presenter = present

    def _fast_forward(self, on: bool) -> None:
        if on != self._fast_forwarding:
            self._fast_forwarding = on
            self._live.set_pace(speed=SPEED_MAX if on else self._playback.file.demo.speed)

    def _pause_own_run(self) -> None:
        """Pause the run if it was created for a demo. Any other run continues when its demo is cut short."""
        if code_of(self._live.stored.origin) == "demo":
            self.set_playing(False)

    def _publish(self) -> None:
        if not self._playback.preparing:
            self._fast_forward(False)
            self.prepared.set()
        status = self.status()
        if status != self._published:
            self._published = status
            # Viewers must have the events before the caption that describes them.
            if self._live.ready and not self._live.waiting:
                self._live.publish()
            self._hub.show_demo(self._live.run, status, self._language)
        if status is None:
            self._live.director = None

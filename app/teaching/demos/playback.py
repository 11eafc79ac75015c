"""Play a demo on a run, pausing the run until each caption has been read.

Steps take virtual time, so pausing the run pauses the demo. Reading takes real time, whatever the playback speed.
A finished demo leaves the run paused on its result.
"""

from __future__ import annotations

import math
from typing import Literal, Protocol

from app.teaching.demos.demo import DemoFile
from app.teaching.script.errors import ScriptError
from app.teaching.script.player import Caption, Effect, Player, Submit, Wait
from app.teaching.script.scene import Scene
from app.teaching.script.schema import Translations
from app.vocabulary.base import Command, Refused

POLL_US = 20_000
"""Conditions are checked at this interval of virtual time, so a demo behaves the same at every speed."""
CHARACTERS_PER_S = 20
"""The usual reading speed for subtitles."""
GLANCE_S = 1.0
LINGER_S = 3.0
"""The last caption stays this long after it has been read, unless the presenter advances manually."""

State = Literal["playing", "done", "failed", "stopped"]
Action = Literal["next", "back", "auto", "manual", "stop"]


class Run(Protocol):
    """The run that a demo plays on."""

    @property
    def playing(self) -> bool: ...

    def set_playing(self, playing: bool) -> None: ...

    def submit(self, step: int, command: Command) -> Refused | bool:
        """Submit a step's command. Return True if it was accepted, or False to be called again later."""
        ...


def reading_time_s(caption: Caption) -> float:
    """Return the time needed to read a caption in its longest language."""
    return GLANCE_S + max(map(len, caption.text.values())) / CHARACTERS_PER_S


class Playback:
    """One demo on one run. The owner keeps `scene` current and calls `update` whenever the run or real time has advanced.

    auto: advance when a caption has been read, without waiting for "next".
    holding: the demo has paused the run, so that the current caption stays true while it is read.
    """

    def __init__(self, file: DemoFile, run: Run, scene: Scene) -> None:
        self.file = file
        self.state: State = "playing"
        self.error: Translations | None = None
        self.auto = True
        self.holding = False
        self._run, self._scene = run, scene
        self._player = Player(file.demo.steps, scene, announce=True)
        self._effects = self._player.play()
        self._effect: Effect = Wait(scene.now_us)
        self._captions: list[Caption] = []
        self._steps_back = 0
        self._next_requested = False
        self._read_at_s = -math.inf

    @property
    def caption(self) -> Caption | None:
        """The caption to display."""
        return self._captions[-1 - self._steps_back] if self._captions else None

    @property
    def preparing(self) -> bool:
        """Whether the steps before the first caption, which set the cluster up, are still running."""
        has_captions = any(step.say for step in self.file.demo.steps)
        return self.state == "playing" and has_captions and not self._captions

    @property
    def progress(self) -> float:
        """The fraction of the steps that are finished."""
        return 1.0 if self.state == "done" else self._player.index / len(self.file.demo.steps)

    @property
    def visible_state(self) -> State:
        """The state for viewers. A finished demo counts as playing while it shows an earlier caption."""
        return "playing" if self._steps_back else self.state

    @property
    def limit_us(self) -> int | None:
        """The virtual time that the run must not pass before the next `update`."""
        if self.state != "playing":
            return None
        return self._effect.until_us if isinstance(self._effect, Wait) else self._scene.now_us

    @property
    def needs_presenter(self) -> bool:
        """Whether the demo will wait for a presenter's input."""
        return self.state == "failed" or not self.auto or self._steps_back > 0

    def continue_unattended(self) -> None:
        """Stop waiting for a presenter's input."""
        self.auto, self._steps_back = True, 0
        if self.state == "failed":
            self._end("stopped")

    def control(self, action: Action) -> None:
        """Apply a presenter's action."""
        if action == "stop":
            self._end("stopped")
        elif action == "back":
            self._steps_back = max(0, min(len(self._captions) - 1, self._steps_back + 1))
        elif action != "next":
            self.auto = action == "auto"
        elif self._steps_back:
            self._steps_back -= 1
        else:
            self._next_requested = self._player.skip_rests = True
            # Polls keep their times, so that the moment of a key press does not change the run.
            if isinstance(self._effect, Wait) and not self._effect.polling:
                self._effect = Wait(self._scene.now_us)

    def update(self, now_s: float) -> None:
        """Perform the effects that are due. `now_s` is monotonic real time."""
        if self.state == "done" and (self._steps_back or not self.auto):
            self._read_at_s = max(self._read_at_s, now_s)
        if self.state == "done" and now_s >= self._read_at_s + LINGER_S:
            self._end("stopped")
        if self.state != "playing" or not (self.holding or self._run.playing):
            return
        if self.holding and self._run.playing:
            # Someone pressed Play while the run was held for a caption.
            self.holding, self._steps_back, self._next_requested = False, 0, True
        try:
            while self.state == "playing" and self._perform(self._effect, now_s):
                self._take_next_effect(now_s)
        except ScriptError as error:
            self.fail(self.file.source.locate(error))

    def fail(self, error: ScriptError) -> None:
        """End the demo with an error, which stays until a presenter dismisses it with "stop"."""
        self.error = error.translations()
        self._end("failed")

    def _take_next_effect(self, now_s: float) -> None:
        effect = next(self._effects, None)
        if effect is None:
            self.state, self._read_at_s = "done", max(now_s, self._read_at_s)
            self._run.set_playing(False)
        elif isinstance(effect, Wait) and effect.polling:
            self._effect = Wait(min(effect.until_us, self._scene.now_us + POLL_US), polling=True)
        else:
            self._effect = effect

    def _perform(self, effect: Effect, now_s: float) -> bool:
        """Perform an effect if it is due, and return whether it is finished."""
        if isinstance(effect, Wait):
            return self._scene.now_us >= effect.until_us
        if isinstance(effect, Submit):
            result = self._run.submit(self._player.index, effect.command)
            if isinstance(result, Refused):
                raise self._player.rejection(result)
            return result
        self._hold(not self._is_read(now_s))
        if not self.holding:
            self._captions.append(effect)
            self._next_requested, self._read_at_s = False, now_s + reading_time_s(effect)
        return not self.holding

    def _is_read(self, now_s: float) -> bool:
        if self._steps_back:
            return False
        return not self._captions or self._next_requested or (self.auto and now_s >= self._read_at_s)

    def _hold(self, holding: bool) -> None:
        if holding != self.holding:
            self.holding = holding
            self._run.set_playing(not holding)

    def _end(self, state: State) -> None:
        self.state, self._captions, self._steps_back = state, [], 0
        self._hold(False)

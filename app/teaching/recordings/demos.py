"""Record a demo as steps, so that it can be read like a lesson without a server."""

from __future__ import annotations

from typing import Any

import msgspec

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.i18n import translate
from app.i18n.language import LANGUAGES, use_locale
from app.teaching.demos.demo import Demo, DemoFile
from app.teaching.demos.playback import POLL_US
from app.teaching.lessons.recorder import RecordedStep, Recording
from app.teaching.recordings.lessons import RecordedScript
from app.teaching.recordings.log import record_log
from app.teaching.script.player import Caption, Player, Submit, Wait
from app.teaching.script.scene import Scene
from app.teaching.script.schema import Look, Translations, localize, translations
from app.vocabulary.base import Command, Entry
from app.vocabulary.ids import SECOND
from app.world.runner import Runner
from app.world.world import World

DEFAULT_SEED = 42


def seed_of(demo: Demo) -> int:
    """Return the seed of a demo's recording."""
    return demo.cluster.seed if demo.cluster else DEFAULT_SEED


def record_demo(file: DemoFile) -> RecordedScript:
    """Play a demo on a new run. Raises ScriptError.

    The first step introduces the demo. Each caption is then shown while its events play, up to the next caption.
    """
    with file.source.locating_errors():
        recording = _Recorder(file.demo).play()
    log = record_log(file.demo.build_scenario(), seed_of(file.demo), recording.commands, recording.until_us)
    return RecordedScript(recording, log)


class _Recorder:
    def __init__(self, demo: Demo) -> None:
        self._demo, self._scene, self._checker = demo, Scene(), Checker(LiveHistory())
        self._player = Player(demo.steps, self._scene, announce=True)
        self._runner = Runner(World(demo.build_scenario(), seed_of(demo)), self._apply, check_targets=True)
        self._commands: list[dict[str, Any]] = []
        self._entries = 0

    def play(self) -> Recording:
        runner, steps, text = self._runner, [], _introduction(self._demo)
        runner.start()
        for effect in self._player.play():
            if isinstance(effect, Submit):
                self._submit(effect.command)
            elif isinstance(effect, Wait):
                runner.run(
                    min(effect.until_us, runner.now_us + POLL_US) if effect.polling else effect.until_us
                )
            else:
                steps.append(self._step(text))
                text = _with_quote(effect)
        return Recording(self._commands, runner.now_us + SECOND, [*steps, self._step(text)])

    def _submit(self, command: Command) -> None:
        item = {"at_us": self._runner.now_us, "seq": self._entries, "command": msgspec.to_builtins(command)}
        if (refused := self._runner.take(command)) is not None:
            raise self._player.rejection(refused)
        self._commands.append(item)

    def _apply(self, entries: list[Entry]) -> None:
        for entry in entries:
            self._scene.apply(entry)
        self._scene.add_verdicts(self._checker.on_entries(entries))
        self._scene.now_us = self._runner.now_us
        self._entries += len(entries)

    def _step(self, text: Translations) -> RecordedStep:
        demo, empty = self._demo, translations("")
        look = Look([], panel="tasks" if demo.topic == "pods" else "log")
        at_us, seq = max(0, self._runner.now_us - 1), self._entries - 1
        return RecordedStep(at_us, seq, text, look, question=None, title=empty, watch=text, exercise=empty)


def _introduction(demo: Demo) -> Translations:
    texts = dict(translations(demo.about))
    for language in LANGUAGES if demo.source else ():
        with use_locale(language):
            texts[language] += " " + translate("ui-demo-source", source=localize(demo.source, language))
    return texts


def _with_quote(caption: Caption) -> Translations:
    quote = f" “{caption.quote}”" if caption.quote else ""
    return {language: text + quote for language, text in caption.text.items()}

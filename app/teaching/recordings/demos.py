"""Record a demo as steps, which the dashboard plays like those of a lesson."""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.formats.talk import ACTIONS_MAX, StepChart, StepDiagram, StepSubject, Talk, TalkStep
from app.i18n import translate
from app.i18n.language import LANGUAGES, use_locale
from app.orchestration.api.secrets import may_hold_secret
from app.scenarios import Scenario
from app.teaching.demos.demo import EMPHASES, Demo, DemoFile, parse_demo
from app.teaching.lessons.recorder import RecordedStep, Recording
from app.teaching.recordings.comparisons import comparison_of
from app.teaching.recordings.lessons import RecordedScript
from app.teaching.recordings.log import record_log
from app.teaching.script.errors import ScriptError, located
from app.teaching.script.player import Caption, Player, Submit, Wait
from app.teaching.script.scene import Scene
from app.teaching.script.schema import Look, Step, Text, Translations, as_list, localize, translations
from app.vocabulary.background import is_key_event
from app.vocabulary.base import Command, Entry
from app.vocabulary.ids import MS, SECOND
from app.world.runner import Runner
from app.world.world import World

DEFAULT_SEED = 42
POLL_US = 20 * MS
"""A step's conditions are checked at this interval of virtual time."""
PRELUDE_US = 150 * MS
"""A step plays from this long before its first visible change."""
_VISIBLE_KINDS = frozenset({"node", "vote", "commit", "Pod", "request", "promise"})


def seed_of(demo: Demo) -> int:
    """Return the seed of a demo's recording."""
    return demo.cluster.seed if demo.cluster else DEFAULT_SEED


def record_demo(file: DemoFile) -> RecordedScript:
    """Play a demo on a new run. Raises ScriptError.

    The first step introduces the demo. Each further step plays the events from its caption to the next one.
    """
    demo, scenario = file.demo, file.scenario()
    recorder = DemoRecorder(demo, scenario, seed_of(demo))
    with file.source.locating_errors():
        recording = recorder.play()
    log = record_log(scenario, seed_of(demo), recording.commands, recording.until_us)
    return RecordedScript(recording, log, Talk(demo.title, recorder.talk_steps, demo.source, demo.speed))


def record_demo_job(text: str, name: str) -> dict[str, Any]:
    """Record a demo in a worker process. Return the fields of a `RecordedScript`, or `{"error": translations}`."""
    try:
        return msgspec.structs.asdict(record_demo(parse_demo(text, name)))
    except ScriptError as error:
        return {"error": error.translations()}


class DemoRecorder:
    """Plays a demo on a private simulation. scene: the state that it has reached."""

    def __init__(self, demo: Demo, scenario: Scenario, seed: int) -> None:
        self.talk_steps: list[TalkStep] = []
        self._default_look = Look([], panel="tasks" if demo.topic == "pods" else "log")
        self._look = self._default_look
        self._shown = TalkStep(0, demo.about, emphasis=EMPHASES[self._look.panel])
        self._demo, self.scene, self._checker = demo, Scene(), Checker(LiveHistory())
        self._player = Player(demo.steps, self.scene, announce=True)
        self._runner = Runner(World(scenario, seed), self._apply, check_targets=True)
        self._commands: list[dict[str, Any]] = []
        self._entries = 0
        self._index: int | None = None
        self._active_us: int | None = None

    def play(self) -> Recording:
        """Play all steps. Raises ScriptError."""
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
                if not self.talk_steps and self._player.index:
                    self._begin_step(self._player.index - 1, self._demo.about)
                if self.talk_steps and not runner.now_us:
                    runner.run(1)  # Otherwise the step's moment would include the next step's commands.
                steps.append(self._step(text))
                text = _with_quote(effect)
                self._begin_step(self._player.index, text)
        return Recording(self._commands, runner.now_us + SECOND, [*steps, self._step(text)])

    def _submit(self, command: Command) -> None:
        item = {"at_us": self._runner.now_us, "seq": self._entries, "command": msgspec.to_builtins(command)}
        if (refused := self._runner.take(command)) is not None:
            raise self._player.rejection(refused)
        self._commands.append(item)
        # Messages are too fast to follow if the step also plays what preceded their command.
        if self._active_us is None or self._look.messages:
            self._active_us = self._runner.now_us

    def _apply(self, entries: list[Entry]) -> None:
        for entry in entries:
            self.scene.apply(entry)
            if self._active_us is None and self._is_visible(entry):
                self._active_us = entry.at_us
        self.scene.add_verdicts(self._checker.on_entries(entries))
        self.scene.now_us = self._runner.now_us
        self._entries += len(entries)

    def _is_visible(self, entry: Entry) -> bool:
        return is_key_event(entry.event) or any(
            kind in _VISIBLE_KINDS
            or (kind == "message" and fields and fields.get("kind") in self._look.messages)
            for kind, _, fields in entry.changes()
        )

    def _begin_step(self, index: int, text: Text) -> None:
        """Resolve the highlight and the notes in the state that the caption announces."""
        player = self._player
        step = self._demo.steps[index]
        with located("steps", index, "look"):
            nodes = player.resolve(step.look.machine) or []
        self._look = Look(
            nodes, panel=step.look.panel or self._default_look.panel, messages=step.look.messages
        )
        self._index, self._active_us = index, None
        self._shown = TalkStep(
            0,
            text,
            emphasis=EMPHASES[self._look.panel],
            notes=player.format(step.notes) if step.notes else "",
            comparison=comparison_of(step, index) if step.experiment else UNSET,
            heading=player.format(step.title) if step.title else UNSET,
            format=step.format or UNSET,
            text_only=step.text_only or UNSET,
            chapter=step.chapter or UNSET,
            phase=step.phase or UNSET,
        )

    def _subject(self, step: Step) -> StepSubject:
        """Resolve the subject at the end of its step, which may have created the slot or the pod."""
        fields = {"parts": step.parts, "service": step.service, "messages": step.look.messages}
        fields |= self._player.resolve({"slot": step.look.slot or 0, "pod": step.look.pod})
        try:
            return msgspec.convert(fields, StepSubject, strict=False)
        except msgspec.ValidationError as error:
            raise ScriptError("script-unreadable", error=error) from None

    def _with_kind(self, shown: TalkStep, step: Step) -> TalkStep:
        """Make a slide a chart, a diagram or a live one. Symbols refer to the end of its step, which it shows."""
        span_us = round(step.span_s * SECOND)
        if step.chart:
            scope = f"default/{step.service}" if step.service and "/" not in step.service else step.service
            return replace(shown, chart=StepChart(step.chart, scope, span_us), play_us=0)
        if step.diagram:
            return replace(shown, diagram=StepDiagram(span_us), play_us=0)
        commands = [one for template in as_list(step.live) for one in self._player.expand(template)]
        actions = msgspec.json.decode(msgspec.json.encode(commands))
        if len(actions) > ACTIONS_MAX or any(map(may_hold_secret, actions)):
            raise ScriptError("script-live-actions", most=ACTIONS_MAX)
        return replace(shown, actions=actions or UNSET)

    def _step(self, text: Translations) -> RecordedStep:
        look, empty = self._look, translations("")
        at_us, seq = max(0, self._runner.now_us - 1), self._entries - 1
        play_us = 0 if self._active_us is None else at_us - self._active_us + PRELUDE_US
        shown = replace(self._shown, at_us=at_us, play_us=play_us)
        if self._index is not None:
            with located("steps", self._index, "look"):
                nodes, subject = self.scene.nodes(look.machine), self._subject(self._demo.steps[self._index])
            shown = replace(shown, highlight=nodes, subject=subject if subject != StepSubject() else UNSET)
            with located("steps", self._index, "live"):
                shown = self._with_kind(shown, self._demo.steps[self._index])
            look = replace(look, machine=nodes)
        if not self.talk_steps:
            shown = replace(shown, heading=self._demo.title)
            shown = replace(shown, play_us=0, text_only=True) if self._demo.title_slide else shown
        self.talk_steps.append(shown)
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

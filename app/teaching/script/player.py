"""Run the steps of a script. The player does no I/O: it yields effects for its caller to perform."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import msgspec
from msgspec import Struct

from app.i18n import fill, format_rejection
from app.i18n.language import LANGUAGES, use_locale
from app.i18n.validation import validation_message
from app.scenarios.pasted import read_command
from app.scenarios.redaction.placeholders import COMMANDS, Numbered
from app.scenarios.yaml_text import ManifestTextError
from app.teaching.script.conditions import Check, compile_conditions, first_mismatch
from app.teaching.script.errors import ScriptError, located
from app.teaching.script.scene import Scene
from app.teaching.script.schema import CommandTemplate, Conditions, Step, Text, Translations, localize
from app.teaching.script.symbols import resolve
from app.vocabulary.base import Command, Refused
from app.vocabulary.commands import Together
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command


class Submit(Struct, frozen=True):
    """Submit a command now. If it is rejected, raise `Player.rejection`."""

    command: Command


class Wait(Struct, frozen=True):
    """Advance the simulation, but not beyond `until_us`. The player asks again if that was not far enough.

    polling: the player is waiting for a condition, so advance only a little.
    """

    until_us: int
    polling: bool = False


class Caption(Struct, frozen=True):
    """Show a caption."""

    text: Translations
    quote: str = ""


Effect = Submit | Wait | Caption


class Player:
    """Plays one script on a scene.

    announce: whether a caption announces its step, as in a demo (let, say, do, until, rest_s, claim), or describes the
        result, as in a lesson (do, until, rest_s, let, claim, say).
    index: the current step.
    variables: those that `let` has defined so far.
    """

    def __init__(self, steps: Sequence[Step], scene: Scene, announce: bool) -> None:
        self.index = 0
        self._steps, self._scene, self._announce = steps, scene, announce
        self.variables: dict[str, Any] = {}
        self._placeholders = Numbered(COMMANDS)

    def play(self) -> Iterator[Effect]:
        """Yield the effects of all steps. Update the scene before requesting the next one. Raises ScriptError."""
        for index, step in enumerate(self._steps):
            self.index = index
            self._scene.begin_step(self._scene.now_us)
            yield from self._announce_step(step) if self._announce else self._describe_step(step)

    def resolve(self, value: Any) -> Any:
        """Replace the symbols and variables in `value`."""
        return resolve(value, self.variables, self._scene)

    def compile(self, conditions: Conditions) -> list[Check]:
        """Resolve the symbols in `conditions` and validate the result."""
        return compile_conditions(self.resolve(conditions), self._scene)

    def format(self, text: Text) -> Translations:
        """Return a text in every language, with the variables filled in."""
        return format_text(text, self.variables)

    def rejection(self, refused: Refused) -> ScriptError:
        """Return the error for a command of the current step that was rejected."""
        reason = format_rejection(refused.code, refused.fields)
        return ScriptError("script-command-rejected", reason=reason).at("steps", self.index, "do")

    def _announce_step(self, step: Step) -> Iterator[Effect]:
        self._bind(step)
        yield from self._show_caption(step)
        # Symbols refer to the state that the caption announced, before the commands change it.
        awaited = self._awaited(step)
        yield from self._submit(step)
        yield from self._wait(step, awaited)
        self._check_claim(step)

    def _describe_step(self, step: Step) -> Iterator[Effect]:
        yield from self._submit(step)
        yield from self._wait(step, self._awaited(step))
        self._bind(step)
        self._check_claim(step)
        yield from self._show_caption(step)

    def _bind(self, step: Step) -> None:
        for name, value in step.let.items():
            with located("steps", self.index, "let", name):
                self.variables[name] = self.resolve(value)

    def _show_caption(self, step: Step) -> Iterator[Effect]:
        if step.say:
            with located("steps", self.index, "quote"):
                quote = str(self.resolve(step.quote))
            yield Caption(self.format(step.say), quote)

    def _submit(self, step: Step) -> Iterator[Effect]:
        for templates in [[one] for one in step.commands] if step.gap_s else [step.commands]:
            with located("steps", self.index, "do"):
                commands = [command for template in templates for command in self.expand(template)]
                if not commands:
                    continue
                together = {"type": Together.__struct_config__.tag, "commands": msgspec.to_builtins(commands)}
                command = commands[0] if len(commands) == 1 else self._decode(together)
            yield Submit(command)
            # At least finish the instant, so that the next commands come after everything in it.
            end_us = self._scene.now_us + max(1, int(step.gap_s * SECOND))
            while self._scene.now_us < end_us:
                yield Wait(end_us)

    def expand(self, template: CommandTemplate) -> Iterator[Command]:
        """Yield the template's command once, or once for every item of its `each` field."""
        fields = {name: value for name, value in template.items() if name != "each"}
        each = self.resolve(template.get("each", [""]))
        for item in each if isinstance(each, list) else [name.strip() for name in str(each).split(",")]:
            self.variables["each"] = item
            yield self._decode(self.resolve(fields))

    def _decode(self, fields: dict[str, Any]) -> Command:
        try:
            if isinstance(fields.get("manifest"), dict | list):
                fields = {**fields, "manifest": msgspec.json.encode(fields["manifest"]).decode()}
            return decode_command(read_command(fields, self._placeholders))
        except ManifestTextError as error:
            raise self.rejection(error.refused) from None
        except (msgspec.ValidationError, ValueError) as error:
            raise ScriptError("script-command-invalid", error=validation_message(error)) from None

    def _awaited(self, step: Step) -> Conditions:
        with located("steps", self.index, _wait_field(step)):
            conditions: Conditions = self.resolve(step.wait or step.until)
        return conditions

    def _wait(self, step: Step, awaited: Conditions) -> Iterator[Effect]:
        scene = self._scene
        deadline_us = scene.now_us + int(step.within_s * SECOND)
        with located("steps", self.index, _wait_field(step)):
            checks = compile_conditions(awaited, scene)
            while mismatch := first_mismatch(checks, scene):
                if scene.now_us > deadline_us:
                    raise ScriptError(
                        "script-timed-out", seconds=f"{step.within_s:g}", mismatch=mismatch.error()
                    )
                yield Wait(deadline_us + 1, polling=True)
        end_us = scene.now_us + int(step.rest_s * SECOND)
        while scene.now_us < end_us:
            yield Wait(end_us)

    def _check_claim(self, step: Step) -> None:
        with located("steps", self.index, "claim"):
            if mismatch := first_mismatch(self.compile(step.claim), self._scene):
                seconds = f"{self._scene.now_us / SECOND:.3f}"
                raise ScriptError("script-claim-false", seconds=seconds, mismatch=mismatch.error())


def format_text(text: Text, variables: Mapping[str, Any]) -> Translations:
    """Return a text in every language, with `{name}` replaced by the variable of that name."""
    formatted = {}
    for language in LANGUAGES:
        with use_locale(language):
            formatted[language] = fill(localize(text, language), variables)
    return formatted


def _wait_field(step: Step) -> str:
    return "wait" if step.wait else "until"

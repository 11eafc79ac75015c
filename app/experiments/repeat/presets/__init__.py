"""The experiment behind each of the seven tiles: a run, a change, and the claims that tests check."""

from __future__ import annotations

from pathlib import Path

import msgspec
from msgspec import Struct

from app.experiments.repeat.change import Change
from app.experiments.repeat.plan import Plain, RepeatError
from app.experiments.repeat.verdict import Trend
from app.scenarios.document import parse_document
from app.scenarios.pasted import with_manifests
from app.vocabulary.ids import SECOND
from app.world.registry import decode_command

FOLDER = Path(__file__).parent


class Preset(Struct, frozen=True, forbid_unknown_fields=True):
    """actions: commands, each with its time as `at_s`. claims: the trends that 20 seeds show, by figure.

    subject: the kind of episode that it is about, if that is not the worst.
    """

    until_s: int
    actions: list[Plain]
    change: Change
    claims: dict[str, Trend]
    scenario: str = "explore"
    settings: Plain = {}
    seed: int = 1
    subject: str = ""

    def commands(self) -> list[Plain]:
        """Return the actions as `{at_us, command}`."""
        found = []
        for action in self.actions:
            command = with_manifests({name: value for name, value in action.items() if name != "at_s"})
            found.append(
                {"at_us": action["at_s"] * SECOND, "command": msgspec.to_builtins(decode_command(command))}
            )
        return found


def preset_names() -> list[str]:
    return sorted(path.stem for path in FOLDER.glob("*.yaml"))


def load_preset(name: str) -> Preset:
    """Raises RepeatError."""
    if name not in preset_names():
        raise RepeatError("experiment", name=name, names=preset_names())
    document = parse_document((FOLDER / f"{name}.yaml").read_text("utf-8"), name)
    return msgspec.convert(document, Preset, str_keys=True)

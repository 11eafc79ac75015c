"""Submit a command to a live run, and describe the response so that it names the run."""

from __future__ import annotations

from typing import Any

from msgspec import Struct
from msgspec.structs import asdict

from app.i18n import translate
from app.runs.live import LiveRun
from app.runs.responses import UnrecordedCommand
from app.runs.results import CommandResult, initial_status, stored_run_label
from app.vocabulary.base import Command, Refused
from app.vocabulary.sender import Sender


class Accepted(Struct, frozen=True):
    """A run accepted a command as entry `seq` at `at_us`.

    Attributes:
        status: At that moment; see `CommandResult`.
        redacted: The command lost the credentials of a real cluster.
    """

    seq: int
    at_us: int
    run: str
    status: str
    sentence: str
    redacted: bool = False

    def plain(self) -> dict[str, Any]:
        """Return the fields of the response."""
        fields = asdict(self)
        if fields.pop("redacted"):
            fields["warnings"] = [translate("import-redacted")]
        return fields


def submit(
    live: LiveRun, id: str, command: Command, check_target: bool, sender: Sender | None = None
) -> Accepted | Refused | UnrecordedCommand:
    """Submit a command. Called in the loop.

    Args:
        check_target: See `World.take`.
    """
    response, label = live.submit(id, command, check_target, sender), stored_run_label(live.stored)
    if isinstance(response, UnrecordedCommand):
        return response
    if isinstance(response, Refused):
        return Refused(response.code, {**response.fields, "run": live.run, "run_label": label})
    result = CommandResult(response.seq, str(command.__struct_config__.tag), initial_status(command))
    return Accepted(response.seq, response.at_us, live.run, result.status, result.describe(label))

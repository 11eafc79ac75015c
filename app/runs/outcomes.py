"""Which Kubernetes writes succeeded, according to the log of a run.

A `seq` is an entry's position in the log. The API server's events name their command by its seq, in "command". A
stored command also has a number `n`, its position among the run's commands.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from typing import Any

from msgspec import Struct

from app.orchestration.protocol.commands import COMMANDS
from app.runs.ports import StoredCommand

Plain = dict[str, Any]
OK, FAILED, UNKNOWN = "ok", "failed", "unknown"
OUTCOME_TAGS = ("client-answered", "object-applied", "submission-failed", "api-started")
_API_COMMANDS = frozenset(kind.__struct_config__.tag for kind in COMMANDS)


class Outcome(Struct, frozen=True):
    """The result of a write command.

    status: `ok`, `failed` or `unknown`. A manifest is `ok` even if some of its objects failed.
    failed_objects: the objects of a manifest that were rejected, numbered from 1.
    """

    status: str = UNKNOWN
    failed_objects: tuple[int, ...] = ()


class Result(Struct, frozen=True):
    """The API server's response to one write.

    Attributes:
        number: Of the object in its manifest, or 0.
    """

    status: str
    number: int = 0
    object: str = ""
    message: str = ""
    reason: str = ""


def is_write(command: Plain) -> bool:
    """Return whether a command asks the API server to change something."""
    if command.get("type") == "together":
        return any(map(is_write, command["commands"]))
    return command.get("type") in _API_COMMANDS and command.get("verb") != "read"


class WriteLog:
    """Collects the events that say how writes ended."""

    def __init__(self) -> None:
        self._results: list[tuple[int, Result]] = []
        self._applied_seq = -2
        self._api_started_seq = -1
        self._unattributed_seq = -1

    def add(self, tag: str, seq: int, fields: Mapping[str, Any]) -> None:
        """Take in an event with one of `OUTCOME_TAGS`."""
        reason = fields.get("why", "")
        message = fields.get("message") or reason
        if tag == "api-started":
            self._api_started_seq = seq
        elif tag == "client-answered":
            self._results.append(
                (fields["command"], Result(fields["status"], message=message, reason=reason))
            )
        elif tag == "object-applied":
            self._applied_seq = seq
            if fields["did"] != "waiting":
                status = FAILED if fields["did"] == "refused" else OK
                self._results.append(
                    (fields["command"], Result(status, fields["number"], fields["object"], message, reason))
                )
        elif seq == self._applied_seq + 1:
            pass  # `submission-failed` repeats the rejection of a manifest's object.
        elif fields.get("command", 0) > 0:
            self._results.append((fields["command"], Result(FAILED, message=message, reason=reason)))
        else:
            # Before simulation version b6, `submission-failed` does not name its command.
            self._unattributed_seq = seq

    def results(self, seqs: Sequence[int]) -> dict[int, list[Result]]:
        """Group the results by command.

        Args:
            seqs: Of all commands, ascending; the parts of `together` count as one.
        """
        found: dict[int, list[Result]] = {}
        for seq, result in self._results:
            if index := bisect_right(seqs, seq):
                found.setdefault(seqs[index - 1], []).append(result)
        return found

    def api_restarted_after(self, seq: int) -> bool:
        """Return whether the API server restarted, and forgot its open requests, after entry `seq`."""
        return self._api_started_seq > seq

    def outcomes(self, commands: Sequence[StoredCommand], first_seq: int = 0) -> dict[int, Outcome]:
        """Return the known outcomes of the writes by command number.

        Args:
            first_seq: Where the log begins.
        """
        results = self.results([item.seq for item in commands])
        found = {
            item.n: self._outcome(item, results.get(item.seq, []))
            for item in commands
            if item.seq >= first_seq and is_write(item.command)
        }
        return {n: outcome for n, outcome in found.items() if outcome.status != UNKNOWN}

    def _outcome(self, stored: StoredCommand, results: list[Result]) -> Outcome:
        if not results:
            # Other commands have an event only when they fail.
            has_response = stored.command["type"] in ("api-request", "submit-manifest")
            return Outcome(UNKNOWN if has_response or self._unattributed_seq > stored.seq else OK)
        statuses = {item.status for item in results if not item.number}
        status = FAILED if FAILED in statuses else UNKNOWN if UNKNOWN in statuses else OK
        return Outcome(
            status, tuple(item.number for item in results if item.number and item.status == FAILED)
        )

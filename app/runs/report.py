"""What a replay is asked to check, and what it found. Both are stored with the run as JSON."""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from app.runs.outcomes import Outcome


class NotReapplied(Struct, frozen=True):
    """A command that did not have its original effect.

    number: its position in the original run, from 1.
    command: its type and target, such as `update Deployment default/shop`.
    code: a message in section `replay` of the catalogue. For `rejected`, `reason` is a code in section `refused`.
    """

    number: int
    at_us: int
    command: str
    code: str
    fields: dict[str, Any] = {}
    reason: str = ""


class ReplayReport(Struct, frozen=True):
    """How a replayed run differs from its source.

    identical: whether all digests matched; None if there were none to compare.
    entries: how many entries are known to match.
    differs_by: the entry of the first digest that did not match.
    other_version: the source was recorded by another simulation version.
    cursor_us: the time to show first.
    omitted_secrets: Secrets whose values the source lacks, as `namespace/name`.
    truncated_objects: objects of which an earlier release recorded only a part.
    removed_fields: values that this version cannot store, as `Kind name: path`.
    is_branch: the source is a run whose past the user expects to keep.
    recorded: nothing was replayed, because the run shows the recording in its file.
    omitted_recording: why the file could not hold its recording, so that it had to be replayed.
    """

    identical: bool | None = None
    entries: int = 0
    differs_by: int = 0
    other_version: bool = False
    cursor_us: int | None = None
    not_reapplied: tuple[NotReapplied, ...] = ()
    omitted_secrets: tuple[str, ...] = ()
    truncated_objects: tuple[str, ...] = ()
    removed_fields: tuple[str, ...] = ()
    is_branch: bool = False
    recorded: bool = False
    omitted_recording: str = ""

    @property
    def has_other_past(self) -> bool:
        """Whether this is a branch that is known to differ from its original."""
        return self.is_branch and self.identical is False

    @property
    def warnings(self) -> int:
        """The number of commands and objects that did not carry over completely, and of warnings about the log."""
        lists = self.not_reapplied, self.omitted_secrets, self.truncated_objects, self.removed_fields
        return self.has_other_past + bool(self.omitted_recording) + sum(map(len, lists))


class ReplayPlan(Struct, frozen=True):
    """What to compare a replay with.

    digests: of the original log, by seq.
    outcomes: of the original writes, by command number; None if the commands have never been executed.
    report: what is known before the replay starts.
    partial: the digests end early, so they can prove only a difference.
    """

    digests: dict[int, str] = {}
    outcomes: dict[int, Outcome] | None = None
    report: ReplayReport = ReplayReport()
    partial: bool = False


def describe(command: dict[str, Any]) -> str:
    """Name a command and its target."""
    name = command.get("name") or command.get("node")
    target = f"{command['namespace']}/{name}" if name and command.get("namespace") else name
    parts = (command.get("verb") or command.get("type"), command.get("kind"), target)
    return " ".join(str(part) for part in parts if part)[:400]

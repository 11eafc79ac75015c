"""The report of a replay, as the REST API returns it."""

from __future__ import annotations

from typing import Literal

from pydantic import BaseModel

from app.web.api.models import RunMeta


class NotReappliedModel(BaseModel):
    """A command that did not have its original effect. number: its position in the original run, from 1.

    code: `rejected` by the simulation; a write that `failed` or is `unconfirmed` although it succeeded originally; a write
    that failed and whose original result is unknown (`failed-unrecorded`); or one that `succeeded` only this time.
    """

    number: int
    at_us: int
    command: str
    code: Literal["rejected", "failed", "failed-unrecorded", "unconfirmed", "succeeded"]
    sentence: str


class ReplayReportModel(BaseModel):
    """identical: whether the log matches that of the file or original run; null if unknown. sentence: a summary.

    recorded: the run shows the recording in its file. Nothing was replayed, so `identical` is null.
    cursor_us: the time to show first, if the file names one.
    omitted_secrets: Secrets without values, as `namespace/name`.
    truncated_objects: objects of which an earlier release recorded only a part.
    removed_fields: values that were accepted originally but cannot be stored now, as `Kind name: path`.
    warnings: the four lists as messages, after one for a branch with a different past, or for a file that could not
    hold its recording.
    """

    identical: bool | None
    recorded: bool
    sentence: str
    cursor_us: int | None
    not_reapplied: list[NotReappliedModel]
    omitted_secrets: list[str]
    truncated_objects: list[str]
    removed_fields: list[str]
    warnings: list[str]


class BranchedRun(RunMeta, ReplayReportModel):
    """The new run. The report is empty unless the original had to be replayed because it does not run identically."""

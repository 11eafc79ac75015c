"""The declaration, on a view, of who may request it. `access.py` and `student_quotas.py` enforce it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass
from enum import Enum, IntEnum
from typing import Any

from flask import current_app, request

from app.server.jobs.job import Kind


class Permission(Enum):
    """The least privilege that a view requires of a token."""

    PUBLIC = "public"
    READ_RUN = "read-run"  # The embed token of the run in the `<run>` path parameter is enough.
    WATCH = "watch"
    DRIVE = "drive"


class Grant(Enum):
    """What a student may do with a view. Runs that the request creates belong to the student, except with `SHARED`."""

    PAGE = "page"  # The dashboard's HTML. It has no data, and reports by itself that a run is private.
    READ = "read"  # Changes nothing. The student must be allowed to read every run in the path.
    SHARED = "shared"  # Creates something for the whole class.
    CREATE = "create"  # Creates a run, or changes the student's own data.
    COPY = "copy"  # Creates a run from one that the student may read. Another's Secret values are not copied.
    OWN = "own"  # The run in the path must be the student's own.


class InPoll(IntEnum):
    """During which polls about a run a student may use a view on that run."""

    NONE = 0
    LIVE = 1  # About a live run. The view neither simulates the run, nor gives the means to do so.
    ANY = 2  # Also about a lesson's recording. The view sends no entry after the question.


@dataclass(frozen=True)
class Access:
    """A decorator that declares who may request a view. The defaults admit only the drive token."""

    permission: Permission = Permission.DRIVE
    grant: Grant | None = None
    """For the students of a class, and as a further limit for the watch token there. None denies the view to them."""
    _: KW_ONLY
    poll: InPoll = InPoll.NONE
    job: Kind | None = None
    """The kind of job as which a student's request counts."""
    new_runs: int = 0
    """How many of a student's runs that job creates. Detours and the sides of a comparison do not count."""
    queues: bool = False
    """A short request that uses a shared worker or the parser thread. A student's page sends several, so they queue."""

    def __call__[View: Callable[..., Any]](self, view: View) -> View:
        vars(view)["access"] = self
        return view


def requested_access() -> Access:
    """Return the declaration that applies to the current request. A view without one gets the defaults."""
    view = current_app.view_functions.get(request.endpoint or "")
    declared: Access = getattr(view, "access", Access())
    # No view runs for these: Flask answers 404 or 405, or lists the allowed methods.
    if view is None or (request.method == "OPTIONS" and declared.permission is not Permission.PUBLIC):
        return Access(Permission.WATCH)
    return declared

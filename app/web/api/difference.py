"""REST route to compare two runs."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify
from pydantic import BaseModel

from app.server.queries.difference import RunDifference, difference
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import Query, RunPath
from app.web.api.structs import fields_of
from app.web.route_access import Access, Grant, Permission
from app.world.report.comparison import ChangedFigure


class RunsPath(RunPath):
    """The IDs of two runs."""

    other: str


class DifferenceQuery(Query):
    """default_names: in `sentence`, refer to the runs by their `names`. Otherwise an unnamed run appears as its ID."""

    default_names: bool = False


class Difference(fields_of(RunDifference, "sides", "changed")):  # type: ignore[misc]
    """entries: the length of the common log prefix. digest: its digest. same: whether it covers all of one run.

    goes_on: the longer run, if the other is a prefix of it; otherwise "".
    at_us: when the runs diverge. until_us: the end of the compared time range.
    elsewhere: how many of the pods `placed` in both runs are on different nodes.
    names: each run's name or else its default name, with its ID if both are equal.
    """

    class Side(BaseModel):
        """first: the run's first differing entry. The other metrics cover the time since then.

        answered, lost: client operations with and without a response. leaderless_us: how long no node could commit.
        """

        run: str
        first: str
        answered: int
        lost: int
        messages: int
        leaderless_us: int

    class Figure(fields_of(ChangedFigure)):  # type: ignore[misc]
        """A figure of the reports up to `until_us`, or a number of episodes, that differs between the runs."""

    sides: list[Side]
    changed: list[Figure]
    elsewhere: int
    placed: int
    names: list[str]


def difference_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("difference", "Comparison of two runs.")

    @api.get("/runs/<run>/difference/<other>", responses={200: Difference})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def get_difference(path: RunsPath, query: DifferenceQuery) -> Response:
        """Get the first difference between two runs, its cause and its consequences."""
        return jsonify(difference(synod.runs, path.run, path.other, query.default_names))

    return api

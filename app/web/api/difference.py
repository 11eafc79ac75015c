"""Two runs side by side: where they part, why, and what came of it."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify
from pydantic import BaseModel

from app.server.difference import Told, difference
from app.server.service import Synod
from app.web.access import watchers
from app.web.api import blueprint
from app.web.api.models import RunPath
from app.web.api.structs import fields_of


class RunsPath(RunPath):
    """Two runs."""

    other: str


class Difference(fields_of(Told, "sides")):  # type: ignore[misc]
    """entries: how many both have from the beginning on; digest: of these. same: whether that is all there is of one.

    goes_on: the run that has more, where all of the other are the same; else "".
    at_us: when they part. until_us: how far they are compared.
    elsewhere: pods that stand on another node, of those `placed` in both.
    """

    class Side(BaseModel):
        """first: its first entry that differs. Since then: operations of clients that were answered, and that got no answer
        (lost); how long nobody could commit."""

        run: str
        first: str
        answered: int
        lost: int
        messages: int
        leaderless_us: int

    sides: list[Side]
    elsewhere: int
    placed: int


def difference_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("difference", "Two runs side by side.")

    @api.get("/runs/<run>/difference/<other>", responses={200: Difference})
    @watchers
    def get_difference(path: RunsPath) -> Response:
        """The first difference of two runs, its cause, and what came of it."""
        return jsonify(difference(synod, path.run, path.other))

    return api

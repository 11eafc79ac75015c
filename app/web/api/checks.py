"""REST routes for the checks and the history of client operations."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify

from app.server.common.verdicts import checks
from app.server.queries import explanations
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.checks_models import Checks, Operations, OperationsQuery
from app.web.api.history import json_response
from app.web.api.models import RunPath
from app.web.route_access import Access, Grant, InPoll, Permission


def checks_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("checks", "Safety and liveness checks, and the history of client operations.")

    @api.get("/checks", responses={200: Checks})
    @Access(Permission.WATCH, Grant.READ)
    def list_checks() -> Response:
        """List the checks that always run, and how each invariant from the literature is covered."""
        return jsonify(checks())

    @api.get("/runs/<run>/operations", responses={200: Operations})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE, queues=True)
    def list_operations(path: RunPath, query: OperationsQuery) -> Response:
        """List client operations and their results, and check whether they are linearizable."""
        return json_response(
            explanations.operations(
                synod.runs, synod.processes, path.run, query.key, query.from_seq, query.to_seq
            )
        )

    return api

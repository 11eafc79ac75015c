"""What is checked, and the clients' operations with the order that explains them."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify

from app.server import explanations
from app.server.service import Synod
from app.server.verdicts import checks
from app.web.access import run_readers, watchers
from app.web.api import blueprint
from app.web.api.checks_models import Checks, Operations, OperationsQuery
from app.web.api.history import written
from app.web.api.models import RunPath


def checks_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("checks", "What is checked, and the clients' operations.")

    @api.get("/checks", responses={200: Checks})
    @watchers
    def list_checks() -> Response:
        """The rules that are always on, and what became of each invariant of the literature."""
        return jsonify(checks())

    @api.get("/runs/<run>/operations", responses={200: Operations})
    @run_readers
    def list_operations(path: RunPath, query: OperationsQuery) -> Response:
        """What clients did and were told, and whether some order of it explains every answer."""
        return written(explanations.operations(synod, path.run, query.key, query.from_seq, query.to_seq))

    return api

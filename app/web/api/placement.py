"""REST routes that explain and measure pod placement."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify

from app.server.queries import explanations
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import RunPath
from app.web.api.placement_models import BalanceModel, InstantQuery, PodPath, WhyModel
from app.web.route_access import Access, Grant, InPoll, Permission


def placement_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("placement", "Explanations and metrics for pod placement.")

    @api.get("/runs/<run>/pods/<namespace>/<name>/why", responses={200: WhyModel})
    @Access(Permission.READ_RUN, Grant.READ, queues=True)
    def why(path: PodPath, query: InstantQuery) -> Response:
        """Explain why a pod is on its node or unscheduled: the scheduling attempts and suggested changes."""
        return jsonify(
            explanations.explain_pod(
                synod.runs, synod.processes, path.run, path.namespace, path.name, query.seq
            )
        )

    @api.get("/runs/<run>/balance", responses={200: BalanceModel})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE, queues=True)
    def balance(path: RunPath, query: InstantQuery) -> Response:
        """Get the distribution of tasks over nodes, with imbalance, fragmentation and waiting times."""
        return jsonify(explanations.balance(synod.runs, synod.processes, path.run, query.seq))

    return api

"""REST routes for the built-in scenarios and the scalability benchmark."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify

from app.i18n import translate_or
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import Scalability, Scenarios
from app.web.route_access import Access, Grant, Permission


def library_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("library", "Built-in scenarios and the scalability benchmark.")

    @api.get("/scenarios", responses={200: Scenarios})
    @Access(Permission.WATCH, Grant.READ)
    def list_scenarios() -> Response:
        """List the built-in scenarios."""
        from app.scenarios import load_scenario, shipped
        from app.world.variants import protocols_for

        found = [load_scenario(name) for name in shipped()]
        rows = [
            {
                "name": s.name,
                "about": translate_or(f"scenario-{s.name}", s.about),
                "machines": len(s.machines),
                "compute": len(s.of_role("compute")),
                "protocols": protocols_for(s),
            }
            for s in found
        ]
        return jsonify(scenarios=rows)

    @api.get("/scalability", responses={200: Scalability})
    @Access(Permission.WATCH, Grant.READ)
    def get_scalability() -> Response:
        """Get commit throughput by cluster size. It is measured in the background."""
        return jsonify(synod.scalability())

    return api

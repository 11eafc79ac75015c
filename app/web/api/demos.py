"""The REST route that lists the demos."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify
from pydantic import BaseModel

from app.i18n.language import current_locale
from app.server.service import Synod
from app.teaching.demos.library import all_demos
from app.web.access import role
from app.web.api import blueprint
from app.web.route_access import Access, Grant, Permission


class Demos(BaseModel):
    """The contents of each demo file, with its texts in the language of the request, and an error for each invalid one."""

    demos: list[dict[str, Any]]
    problems: list[str]


def demos_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("demos", "Talks that are written as scripts.")

    @api.get("/demos", responses={200: Demos})
    @Access(Permission.WATCH, Grant.READ)
    def list_demos() -> Response:
        """List the demos."""
        files, problems = all_demos(synod.settings.demos)
        demos = [file.localized(current_locale()) for file in files.values()]
        # An error may quote speaker notes.
        return jsonify(demos=demos, problems=problems if role() == "drive" else [])

    return api

"""REST routes to list, start and control demos."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify, make_response
from pydantic import BaseModel, Field

from app.i18n.language import current_locale
from app.server.course.demos import control_demo, demo_status, start_demo
from app.server.service import Synod
from app.teaching.demos.library import all_demos
from app.teaching.demos.playback import Action
from app.web.access import driver_only, role, run_readers, watchers
from app.web.api import blueprint
from app.web.api.models import RunPath, Strict


class Demos(BaseModel):
    """The contents of each demo file, with its texts in the language of the request, and an error for each invalid one."""

    demos: list[dict[str, Any]]
    problems: list[str]


class StartDemo(Strict):
    """demo: the ID of the demo."""

    demo: str = Field(min_length=1, max_length=100)


class ControlDemo(Strict):
    """`next` and `back` move between captions. After `manual` the demo waits for `next`; `auto` undoes that."""

    action: Action


class DemoStatus(BaseModel):
    """A demo on a run. title, caption and error are keyed by language.

    progress: the fraction of the steps that are finished. quote: a Kubernetes message that belongs to the caption.
    """

    id: str
    title: dict[str, str]
    state: Literal["playing", "done", "failed"]
    progress: float
    auto: bool
    caption: dict[str, str] | None
    quote: str
    error: dict[str, str] | None


class RunDemo(BaseModel):
    """demo: null if the run has none."""

    run: str
    demo: DemoStatus | None


def demos_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("demos", "Scripts that play on a live run.")

    @api.get("/demos", responses={200: Demos})
    @watchers
    def list_demos() -> Response:
        """List the demos."""
        files, problems = all_demos(synod.settings.demos)
        demos = [file.localized(current_locale()) for file in files.values()]
        # An error may quote speaker notes.
        return jsonify(demos=demos, problems=problems if role() == "drive" else [])

    @api.get("/runs/<run>/demo", responses={200: RunDemo})
    @run_readers
    def get_demo(path: RunPath) -> Response:
        """Get the status of the demo on a live run."""
        return jsonify(demo_status(synod.runs, path.run))

    @api.post("/runs/<run>/demo", responses={201: RunDemo})
    @driver_only
    def play_demo(path: RunPath, body: StartDemo) -> Response:
        """Start a demo on this run, or on a new run if it needs another cluster."""
        return make_response(jsonify(start_demo(synod.runs, path.run, body.demo)), 201)

    @api.post("/runs/<run>/demo/control", responses={200: RunDemo})
    @driver_only
    def steer_demo(path: RunPath, body: ControlDemo) -> Response:
        """Move between a demo's captions, switch automatic advance, or stop it."""
        return jsonify(control_demo(synod.runs, path.run, body.action))

    return api

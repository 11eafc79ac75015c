"""REST route for the per-object results of an applied manifest."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.server.queries.applied import manifest_results
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import RUN_ID, Seq
from app.web.route_access import Access, Grant, InPoll, Permission


class ManifestPath(BaseModel):
    run: str = Field(pattern=RUN_ID, description="the run's ID")
    seq: Seq = Field(description="the log entry of the command that submitted the manifest")


class AppliedObject(BaseModel):
    """The result for one object, as `kubectl apply` prints it. number: its position in the manifest, from 1."""

    number: int
    object: str
    did: Literal["created", "configured", "unchanged", "refused", "waiting"]
    why: str
    message: str
    sentence: str


class Applied(BaseModel):
    """answered: the number of objects with a known result. idle: kinds that are stored but have no effect.

    state: done, going (in progress), paused (the run is paused), or waiting (the storage nodes have no quorum).
    """

    answered: int
    of: int
    objects: list[AppliedObject]
    idle: list[str]
    state: Literal["done", "going", "paused", "waiting"]
    sentence: str


def applied_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("applied", "Per-object results of applied manifests.")

    @api.get("/runs/<run>/manifests/<seq>", responses={200: Applied})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def get_applied(path: ManifestPath) -> Response:
        """Get the results of a manifest so far. Poll while the state is `going`."""
        return jsonify(manifest_results(synod.runs, path.run, path.seq))

    return api

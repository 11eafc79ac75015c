"""What became of the objects of a manifest."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.server.applied import applied
from app.server.service import Synod
from app.web.access import run_readers
from app.web.api import blueprint
from app.web.api.models import RUN_ID, Seq


class ManifestPath(BaseModel):
    run: str = Field(pattern=RUN_ID, description="the run's id")
    seq: Seq = Field(description="the entry of the command that handed the manifest in")


class AppliedObject(BaseModel):
    """The answer for one object, as `kubectl apply` prints it. number: its place in the manifest, from 1."""

    number: int
    object: str
    did: Literal["created", "configured", "unchanged", "refused", "waiting"]
    why: str
    message: str
    sentence: str


class Applied(BaseModel):
    """answered: of how many objects the answer is known. idle: kinds that are kept, and do nothing here.

    state: done, going, paused (the run stands still), or waiting (no majority of the storage nodes answers).
    """

    answered: int
    of: int
    objects: list[AppliedObject]
    idle: list[str]
    state: Literal["done", "going", "paused", "waiting"]
    sentence: str


def applied_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("applied", "What became of the objects of a manifest.")

    @api.get("/runs/<run>/manifests/<seq>", responses={200: Applied})
    @run_readers
    def get_applied(path: ManifestPath) -> Response:
        """The answers so far to a manifest; ask again while it is `going`."""
        return jsonify(applied(synod, path.run, path.seq))

    return api

"""REST routes to view Kubernetes objects and preview manifests."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.server.common.errors import RefusedError
from app.server.kubernetes.previews import documents, preview
from app.server.service import Synod
from app.web.access import role_on
from app.web.api import blueprint
from app.web.api.models import RunPath, Strict
from app.web.route_access import Access, Grant, InPoll, Permission


class SeenObject(Strict):
    """An object as it appears in the cluster state at some moment."""

    kind: str = Field(max_length=200)
    key: str = Field(max_length=400)
    fields: dict[str, Any]


class ObjectDocuments(BaseModel):
    """then: the given object in Kubernetes API form. now: its current version, or null if it was deleted."""

    then: dict[str, Any]
    now: dict[str, Any] | None


class ManifestText(Strict):
    """manifest: YAML or JSON."""

    manifest: str = Field(max_length=4_000_000)


class PreviewedObject(BaseModel):
    """The effect that applying one object of a manifest would have. sentence: why it would be rejected."""

    object: str
    did: Literal["created", "configured", "unchanged", "refused"]
    sentence: str
    before: dict[str, Any] | None
    after: dict[str, Any] | None


class Preview(BaseModel):
    objects: list[PreviewedObject]


def objects_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("objects", "Kubernetes object documents and manifest previews.")

    @api.post("/runs/<run>/documents", responses={200: ObjectDocuments})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def get_documents(path: RunPath, body: SeenObject) -> Response:
        """Convert an object from the cluster state to Kubernetes API form, and get its current version."""
        drives = role_on(path.run) == "drive"
        then, now = documents(synod.kubernetes, path.run, body.kind, body.key, body.fields, drives)
        if then.get("kind") == "Secret" and not drives:
            raise RefusedError("secret-hidden", 403)
        return jsonify(then=then, now=now)

    @api.post("/runs/<run>/preview", responses={200: Preview})
    @Access(Permission.DRIVE, Grant.OWN, queues=True)
    def preview_manifest(path: RunPath, body: ManifestText) -> Response:
        """Preview the effect of applying a manifest, without changing anything."""
        return jsonify(objects=preview(synod.kubernetes, path.run, body.manifest))

    return api

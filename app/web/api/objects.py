"""Kubernetes objects as people read and write them."""

from __future__ import annotations

from typing import Any, Literal

from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.server.errors import RefusedError
from app.server.previews import documents, preview
from app.server.service import Synod
from app.web.access import driver_only, role, run_readers
from app.web.api import blueprint
from app.web.api.models import RunPath, Strict


class SeenObject(Strict):
    """kind, key, fields: an object as the picture has it at some moment."""

    kind: str = Field(max_length=200)
    key: str = Field(max_length=400)
    fields: dict[str, Any]


class ObjectDocuments(BaseModel):
    """then: the object in the form of the Kubernetes API. now: the same as it is now; null: it is gone."""

    then: dict[str, Any]
    now: dict[str, Any] | None


class ManifestText(Strict):
    """manifest: YAML or JSON."""

    manifest: str = Field(max_length=4_000_000)


class PreviewedObject(BaseModel):
    """What applying one object of a manifest would do. sentence: why it would be refused."""

    object: str
    did: Literal["created", "configured", "unchanged", "refused"]
    sentence: str
    before: dict[str, Any] | None
    after: dict[str, Any] | None


class Preview(BaseModel):
    objects: list[PreviewedObject]


def objects_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("objects", "Kubernetes objects as people read and write them.")

    @api.post("/runs/<run>/documents", responses={200: ObjectDocuments})
    @run_readers
    def get_documents(path: RunPath, body: SeenObject) -> Response:
        """An object of the picture as the Kubernetes API has it, and as it is now."""
        then, now = documents(synod, path.run, body.kind, body.key, body.fields, role() == "drive")
        if then.get("kind") == "Secret" and role() != "drive":
            raise RefusedError("secret-hidden", 403)
        return jsonify(then=then, now=now)

    @api.post("/runs/<run>/preview", responses={200: Preview})
    @driver_only
    def preview_manifest(path: RunPath, body: ManifestText) -> Response:
        """What applying a manifest would do now. Nothing happens."""
        return jsonify(objects=preview(synod, path.run, body.manifest))

    return api

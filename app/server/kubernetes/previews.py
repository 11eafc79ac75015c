"""Documents for the dashboard's YAML views: an object as it was, as it is, and as a manifest would make it."""

from __future__ import annotations

from typing import Any

import msgspec

from app.kubeapi.cache import StoredObject
from app.kubeapi.client import Client, with_pauses
from app.kubeapi.legacy import remove_checksums
from app.kubeapi.ports import SecretValues
from app.orchestration.objects.api_status import ApiError
from app.scenarios.pasted import read_manifest
from app.scenarios.yaml_text import ManifestTextError
from app.server.common.errors import RefusedError, RunNotReadyError
from app.server.common.offload import parse_in_thread
from app.server.kubernetes.backend import Kubernetes, LiveCluster
from app.vocabulary.base import Fields, Refused
from app.vocabulary.commands import SubmitManifest


def documents(
    kubernetes: Kubernetes, run: str, kind: str, key: str, then: Fields, may_write: bool
) -> tuple[Fields, Fields | None]:
    """Return an object's document for the state `then`, and its latest one (None if it is gone). Raises RefusedError."""
    client = _client(kubernetes, run, may_write)
    remove_checksums(then)
    now = client.cache.tables.get(kind, {}).get(key)
    return _document(client, kind, key, then), None if now is None else _document(
        client, kind, key, now.fields
    )


def preview(kubernetes: Kubernetes, run: str, manifest: str) -> list[dict[str, Any]]:
    """Return what applying a manifest would do now, object by object. Raises RefusedError."""
    client = _client(kubernetes, run, may_write=True)
    if not isinstance(client.cluster, LiveCluster):
        raise RefusedError("run-not-live", 409, run=run)
    try:
        command = SubmitManifest(parse_in_thread(lambda: read_manifest(manifest), len(manifest)))
    except ManifestTextError as error:
        raise RefusedError(error.refused.code, 422, **error.refused.fields) from None
    rehearsal = client.cluster.dry_run(command)
    if isinstance(rehearsal, Refused):
        raise RefusedError(rehearsal.code, 422, **rehearsal.fields)
    results, secrets = rehearsal
    return [
        {
            "object": f"{result.kind}/{result.key}",
            "did": result.response.did or "refused",
            "sentence": result.response.message or result.response.why,
            "before": result.before and _document(client, result.kind, result.key, result.before, secrets),
            "after": _document(client, result.kind, result.key, result.after, secrets)
            if result.after and result.response.did
            else None,
        }
        for result in with_pauses(results)
    ]


def _client(kubernetes: Kubernetes, run: str, may_write: bool) -> Client:
    kubernetes.runs.stored(run)
    try:
        return Client(kubernetes.cluster(run, may_write), "", may_write)
    except ApiError:
        raise RunNotReadyError(run) from None


def _document(
    client: Client, kind: str, key: str, fields: Fields, secrets: SecretValues | None = None
) -> Fields:
    """Render an object in the API version that it was written in: its definition may not exist yet, or any more."""
    try:
        return client.document(StoredObject(kind, key, fields), None, secrets)
    except msgspec.MsgspecError, LookupError, TypeError, ValueError, AttributeError, OverflowError:
        # `fields` comes from the request.
        raise RefusedError("kind-unknown", 404, kind=kind) from None

"""Objects as YAML people want them: as they are, as they were, and as a manifest would make them."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any

from app.kubeapi.cache import Stored
from app.kubeapi.clock import Clock
from app.kubeapi.resources import Resource, built_in
from app.orchestration.status import ApiError
from app.scenarios.pasted import read_manifest
from app.scenarios.yaml_text import ManifestTextError
from app.server.errors import RefusedError
from app.server.kubernetes.cluster import Cluster
from app.vocabulary.base import Fields, Refused
from app.vocabulary.commands import SubmitManifest
from app.world.observer import Rehearsed

if TYPE_CHECKING:
    from app.server.service import Synod


def documents(synod: Synod, run: str, kind: str, key: str, then: Fields) -> tuple[Fields, Fields | None]:
    """An object as the API has it: as it was when the picture had it so, and as it is now; None: it is gone.

    Of a run that is not live, nothing comes after what was. Raises: RefusedError.
    """
    stored = synod.stored(run)
    cluster = _cluster(synod, run)
    if cluster is None:
        created_us = round(datetime.fromisoformat(stored.created_at).timestamp() * 1_000_000)
        shown = _shown(built_in(), Clock(0, created_us), kind, key, then, None)
        return shown, shown
    cache = cluster.cache
    now = cache.tables.get(kind, {}).get(key)
    written = None if now is None else now.written
    before = _shown(cache.resources, cache.clock, kind, key, then, written)
    return before, None if now is None else _shown(
        cache.resources, cache.clock, kind, key, now.fields, written
    )


def preview(synod: Synod, run: str, manifest: str) -> list[dict[str, Any]]:
    """What applying a manifest would do now, object by object. Raises: RefusedError."""
    cluster = _cluster(synod, run)
    if cluster is None:
        raise RefusedError("run-not-live", 409, run=run)
    try:
        command = SubmitManifest(read_manifest(manifest))
    except ManifestTextError as error:
        raise RefusedError(error.refused.code, 422, **error.refused.fields) from None
    found = synod.ask(lambda: cluster.live.body.world.rehearse(command))
    if isinstance(found, Refused):
        raise RefusedError(found.code, 422, **found.fields)
    resources, clock = cluster.cache.resources, cluster.cache.clock

    def shown(one: Rehearsed, fields: Fields | None) -> Fields | None:
        return None if fields is None else _shown(resources, clock, one.kind, one.key, fields, None)

    return [
        {
            "object": f"{one.kind}/{one.key}",
            "did": one.did or "refused",
            "sentence": one.message or one.why,
            "before": shown(one, one.before),
            "after": shown(one, one.after) if one.did else None,
        }
        for one in found
    ]


def _cluster(synod: Synod, run: str) -> Cluster | None:
    try:
        return synod.kubernetes.cluster(run)
    except ApiError:
        return None


def _shown(
    resources: tuple[Resource, ...], clock: Clock, kind: str, key: str, fields: Fields, written: Fields | None
) -> Fields:
    resource = next((one for one in resources if kind in one.tables), None)
    if resource is None:
        raise RefusedError("kind-unknown", 404, kind=kind)
    return Stored(kind, key, fields, written).document(resource, clock)


__all__ = ["documents", "preview"]

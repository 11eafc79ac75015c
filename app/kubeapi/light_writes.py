"""Recognise the writes that take too little time to be worth a thread: those of a typical `kubectl apply`."""

from __future__ import annotations

import re

import msgspec

from app.kubeapi.cache import ObjectCache
from app.orchestration.objects.meta import key_of
from app.orchestration.patching import APPLY, MERGE, STRATEGIC
from app.orchestration.protocol.commands import CREATE, PATCH, UPDATE, ApiRequest

KINDS = frozenset(
    "ConfigMap Deployment Job PersistentVolumeClaim Pod Secret Service ServiceAccount StatefulSet".split()
)
"""Their validation takes time in proportion to their size."""
CHARS_MAX = 6_000
PODS_MAX = 200
_COSTLY = re.compile(r'"(args|command)\\*"|"(completions|parallelism|replicas)"\s*:\s*\d{3}')
"""A script to interpret, or a hundred pods to create."""


def is_light(cache: ObjectCache, request: ApiRequest) -> bool:
    """Check for a small write to a small object in a cluster with few pods."""
    if request.verb not in (CREATE, PATCH, UPDATE) or request.kind not in KINDS:
        return False
    # A JSON patch can multiply an object's size.
    if request.patch_type not in ("", APPLY, MERGE, STRATEGIC) or len(cache.tables.get("Pod", ())) > PODS_MAX:
        return False
    stored = cache.tables.get(request.kind, {}).get(key_of(request.namespace, request.name))
    texts = (request.object, "" if stored is None else msgspec.json.encode(stored.fields).decode())
    return all(len(text) <= CHARS_MAX and not _COSTLY.search(text) for text in texts)

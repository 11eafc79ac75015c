"""Look up objects as they were dumped, including those that the import skips or changes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

import msgspec

from app.orchestration.objects.meta import key_of
from app.orchestration.objects.schema import known_fields
from app.orchestration.objects.selector import LabelSelector
from app.scenarios.cluster_import.dump import Document


class Dumped:
    """The built-in objects of a dump, by kind and key.

    kinds: the API version and kind of every object, custom resources included.
    """

    def __init__(self, documents: Iterable[Document]) -> None:
        self.kinds: dict[tuple[str, str], None] = {}
        self._tables: dict[str, dict[str, Document]] = {}
        for document in documents:
            version, kind, metadata = document["apiVersion"], document["kind"], document["metadata"]
            self.kinds[version, kind] = None
            if known := known_fields().kinds.get(f"{version} {kind}"):
                namespace = str(metadata.get("namespace") or "default") if known.namespaced else ""
                table, key = self._tables.setdefault(kind, {}), key_of(namespace, str(metadata.get("name")))
                if key not in table or "uid" in metadata or document.get("status"):
                    table[key] = document

    def all(self, kind: str) -> dict[str, Document]:
        return self._tables.get(kind, {})

    def get(self, kind: str, key: str) -> Document:
        """Return an object, or {} if the dump lacks it."""
        return self.all(kind).get(key, {})


def texts_in(parent: Document, name: str) -> list[str]:
    """Return the items of a field that should hold a list of strings."""
    items = parent.get(name)
    return [str(item) for item in items] if isinstance(items, list) else []


def may_select(selector: object, labels: Mapping[str, str]) -> bool:
    """Check whether a dumped label selector matches. One that cannot be read may."""
    try:
        return msgspec.convert(selector or {}, LabelSelector).matches(labels)
    except msgspec.ValidationError:
        return True

"""Log operations that only API clients submit. The rest are in `operations`."""

from __future__ import annotations

from typing import ClassVar

from app.orchestration.objects.meta import KubeObject
from app.orchestration.protocol.commands import ApiRequest
from app.vocabulary.base import Label, Operation


class ApiWrite(Operation, frozen=True, tag="api-write"):
    """A write through the API, from any entry point. The store executes it in `store/api_write.py`.

    key: the store's key for the object.
    id: identifies the write, so that a retry after a timeout is not applied twice; "" is never deduplicated.
    uid: for the object, if it is created.
    toleration_us: the cluster's default toleration of unreachable nodes.
    title: the label in the log panel.
    object: for the verb `put`, an object of one of Synod's own kinds, which have no document form.
    """

    request: ApiRequest
    key: str
    at_us: int
    id: str
    uid: str
    toleration_us: int
    title: Label
    object: KubeObject | None = None

    def label(self) -> Label:
        return self.title


class Restore(Operation, frozen=True, tag="restore"):
    """Store objects of an imported cluster, with their UIDs and status."""

    objects: tuple[KubeObject, ...]
    at_us: int

    def label(self) -> Label:
        return ("restore", str(len(self.objects)))


class ReadObjects(Operation, frozen=True, tag="read-objects"):
    """Read the store's revision. A reader that has reached it sees every write acknowledged earlier."""

    READ_ONLY = True
    key: ClassVar[str] = "objects"  # What the log calls a read that bypasses it.

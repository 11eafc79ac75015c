"""Event (`v1`): a Kubernetes Event about an object. Repeats are aggregated into a count."""

from __future__ import annotations

from typing import ClassVar

from msgspec import Struct

from app.orchestration.objects.meta import KubeObject, ObjectReference

INSTEAD_OF = "sim/instead-of"
"""Annotation on a pod creation Event that names the lost pod being replaced."""
POD_IP = "$(POD_IP)"
"""Represents the pod's address in a kubelet's message. The store assigns the address, and fills it in."""
NORMAL, WARNING = "Normal", "Warning"


class Event(KubeObject, frozen=True):
    """`source` is the reporting component, such as "kubelet", and `count` the number of occurrences."""

    KIND: ClassVar[str] = "Event"
    API_VERSION: ClassVar[str] = "v1"

    involved_object: ObjectReference
    reason: str
    message: str
    type: str = NORMAL
    source: str = ""
    count: int = 1
    first_timestamp: int = 0
    last_timestamp: int = 0


class Note(Struct, frozen=True, array_like=True, gc=False):
    """An Event about the object (kind, key), to be recorded with a write.

    type: Normal or Warning.
    reason: such as "ScalingReplicaSet".
    source: such as "deployment-controller".
    """

    kind: str
    key: str
    type: str
    reason: str
    message: str
    source: str


class Replacement(Note, frozen=True, array_like=True, gc=False):
    """The Event for a pod that was created to replace the lost pod named `instead_of`."""

    instead_of: str = ""

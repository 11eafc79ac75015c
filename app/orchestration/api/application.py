"""Apply a manifest as `kubectl apply` does: one request per object, in order, each with its own response.

An object is sent once the earlier objects that it may need have their responses. A namespace therefore exists before the
objects in it, and a rejected object does not affect the others. Independent objects are sent concurrently.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.api.events import ObjectApplied
from app.orchestration.api.writes import write_operation
from app.orchestration.client_operations import ApiWrite
from app.orchestration.commands import APPLY, CREATE, MANAGER, ApiRequest
from app.orchestration.manifests import read_manifest_text
from app.orchestration.manifests.schemas import SCHEMA_OMITTED
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import Node
from app.orchestration.objects.unstructured import DEFINITION, KNOWN, Unstructured
from app.orchestration.settings import KubeSettings
from app.orchestration.store.answers import grouped
from app.vocabulary.base import Operation
from app.vocabulary.effects import Effect, Emit
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import Completion

CREATED, REFUSED, WAITING = "created", "refused", "waiting"
DECIDING = ("PriorityClass", "LimitRange", "ResourceQuota", "StorageClass")
"""Kinds that decide about the pods and claims which are created after them."""


Dependency = tuple[str, ...]


def _provides(thing: KubeObject) -> list[Dependency]:
    """Return what later objects may have to wait for while this one has no response."""
    found: list[Dependency] = [(thing.KIND, thing.key)] if thing.metadata.name else []
    if thing.KIND == DEFINITION:
        found.append(("definitions",))
    elif thing.KIND in DECIDING:
        found.append(("admission",))
    return found


def _needs(thing: KubeObject) -> list[Dependency]:
    """Return what can change the response for this object."""
    found: list[Dependency] = [(thing.KIND, thing.key), (Namespace.KIND, thing.metadata.namespace)]
    if type(thing) is Unstructured:
        found += [] if thing.KIND in KNOWN else [("definitions",)]
    elif thing.metadata.namespace:
        found.append(("admission",))
    return found


class Step(Struct, frozen=True):
    """One object of a manifest, and the write that applies it."""

    thing: KubeObject
    op: ApiWrite


def steps_of(
    manifest: str, settings: KubeSettings, new_uid: Callable[[], str], request_number: int = 0
) -> list[Step]:
    """Translate a manifest into writes. An object that has only a `generateName` is always created."""
    steps = []
    for number, (thing, document) in enumerate(read_manifest_text(manifest), 1):
        metadata = thing.metadata
        request = ApiRequest(
            APPLY if metadata.name else CREATE, thing.KIND, metadata.name, metadata.namespace,
            object=msgspec.json.encode(document).decode(), manager=MANAGER,
        )  # fmt: skip
        uid = "" if type(thing) is Node else new_uid()
        title = () if metadata.name else (CREATE, thing.KIND, metadata.generate_name)
        steps.append(
            Step(thing, write_operation(request, 0, settings, f"{request_number}.{number}", uid, title))
        )
    return steps


class Application:
    """command: the entry of the command that asked for it. sent: how many objects were sent.

    open: the number of each object without a response, by the id of its write.
    pending: what those objects provide, and how many of them do.
    told: numbers of those of which it was said that they wait.
    """

    def __init__(self, command: int, steps: Sequence[Step]) -> None:
        self.command = command
        self.steps = tuple(steps)
        self.sent = 0
        self.open: dict[str, int] = {}
        self.pending: Counter[Dependency] = Counter()
        self.told: dict[int, None] = {}

    @property
    def done(self) -> bool:
        return not self.open and self.sent == len(self.steps)

    def next(self, at_us: int) -> list[Operation]:
        """What is to be sent now: all up to the first that may need one of those without an answer."""
        sent: list[Operation] = []
        while self.sent < len(self.steps):
            step = self.steps[self.sent]
            if any(self.pending[needed] for needed in _needs(step.thing)):
                break
            self.sent += 1
            self.open[step.op.id] = self.sent
            self.pending.update(_provides(step.thing))
            sent.append(replace(step.op, at_us=at_us))
        return sent

    def number(self, op: Operation) -> int:
        """Which object this is about, from 1; 0: none of these."""
        return self.open.get(op.id, 0) if type(op) is ApiWrite else 0

    def answered(self, node: NodeId, completion: Completion) -> list[Effect]:
        """The answer to one that is `open`. It is told, unless the object has to be sent again: that is told once."""
        number, result = self.number(completion.op), completion.result or {}
        if completion.status == "unknown":
            told = number in self.told
            self.told[number] = None
            return [] if told else [Emit(self._told(node, number, WAITING))]
        step = self.steps[number - 1]
        del self.open[step.op.id]
        self.pending.subtract(_provides(step.thing))
        if completion.status == "ok":
            name = str(result.get("key", "")).rpartition("/")[2]
            warning = SCHEMA_OMITTED if SCHEMA_OMITTED in step.op.request.object else ""
            return [Emit(self._told(node, number, str(result.get("did", CREATED)), "", warning, name))]
        why, message = str(result.get("why", completion.status)), str(result.get("message", ""))
        return [Emit(self._told(node, number, REFUSED, why, message))]

    def _told(
        self, node: NodeId, number: int, did: str, why: str = "", message: str = "", name: str = ""
    ) -> ObjectApplied:
        thing = self.steps[number - 1].thing
        called = f"{grouped(thing.KIND)}/{name or thing.metadata.name or thing.metadata.generate_name}"
        return ObjectApplied(node, self.command, number, len(self.steps), called, did, why, message)

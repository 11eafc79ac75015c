"""Apply a manifest as `kubectl apply` does: one request per object, in order, each with its own response.

An object is sent once the earlier objects that it may need have their responses. A namespace therefore exists before the
objects in it, and a rejected object does not affect the others. Independent objects are sent concurrently.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence

import msgspec
from msgspec import UNSET, Struct, UnsetType
from msgspec.structs import replace

from app.orchestration.api.writes import write_operation
from app.orchestration.manifests import read_manifest_text
from app.orchestration.manifests.schemas import SCHEMA_OMITTED
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.namespace import Namespace
from app.orchestration.objects.node import Node
from app.orchestration.objects.unstructured import DEFINITION, KNOWN, Unstructured
from app.orchestration.protocol.api_events import ObjectApplied
from app.orchestration.protocol.client_operations import ApiWrite
from app.orchestration.protocol.commands import APPLY, CREATE, MANAGER, ApiRequest
from app.orchestration.protocol.wording import with_wording
from app.orchestration.settings import KubeSettings
from app.orchestration.store.responses import qualified_kind
from app.orchestration.store.service_accounts import account_key
from app.vocabulary.base import Operation
from app.vocabulary.commands import Acceptance
from app.vocabulary.effects import Effect, Emit
from app.vocabulary.ids import NodeId
from app.vocabulary.replicated import Completion

CREATED, REFUSED, WAITING = "created", "refused", "waiting"
ADMISSION_KINDS = ("PriorityClass", "LimitRange", "ResourceQuota", "StorageClass")
"""Kinds that affect the admission of pods and claims created after them."""


Dependency = tuple[str, ...]


def _provides(obj: KubeObject) -> list[Dependency]:
    """Return what later objects may have to wait for while this one has no response."""
    found: list[Dependency] = [(obj.KIND, obj.key)] if obj.metadata.name else []
    if obj.KIND == DEFINITION:
        found.append(("definitions",))
    elif obj.KIND in ADMISSION_KINDS:
        found.append(("admission",))
    return found


def _needs(obj: KubeObject) -> list[Dependency]:
    """Return what can change the response for this object."""
    found: list[Dependency] = [(obj.KIND, obj.key), (Namespace.KIND, obj.metadata.namespace)]
    if type(obj) is Unstructured:
        found += [] if obj.KIND in KNOWN else [("definitions",)]
    elif obj.metadata.namespace:
        found.append(("admission",))
    if account := account_key(obj):
        found.append(("ServiceAccount", account))
    return found


class Step(Struct, frozen=True):
    """One object of a manifest, and the write that applies it."""

    obj: KubeObject
    op: ApiWrite


def steps_of(
    manifest: str,
    settings: KubeSettings,
    new_uid: Callable[[], str],
    request_number: int = 0,
    accepted: Acceptance | UnsetType = UNSET,
) -> list[Step]:
    """Translate a manifest into writes. An object that has only a `generateName` is always created."""
    steps = []
    for number, (obj, document) in enumerate(read_manifest_text(manifest, bool(accepted)), 1):
        metadata = obj.metadata
        request = ApiRequest(
            APPLY if metadata.name else CREATE, obj.KIND, metadata.name, metadata.namespace,
            object=msgspec.json.encode(document).decode(), manager=MANAGER,
            accepted=UNSET if accepted and number in accepted.failed_objects else accepted,
        )  # fmt: skip
        uid = "" if type(obj) is Node else new_uid()
        title = () if metadata.name else (CREATE, obj.KIND, metadata.generate_name)
        steps.append(
            Step(obj, write_operation(request, 0, settings, f"{request_number}.{number}", uid, title))
        )
    return steps


class ManifestApplication:
    """The progress of applying one manifest.

    command: the log entry of the command that submitted it.
    sent: the number of objects sent.
    in_flight: the number of each object without a response, by the id of its write.
    pending: what those objects provide, and how many of them do.
    reported: the numbers of the objects already reported as waiting.
    """

    def __init__(self, command: int, steps: Sequence[Step]) -> None:
        self.command = command
        self.steps = tuple(steps)
        self.sent = 0
        self.in_flight: dict[str, int] = {}
        self.pending: Counter[Dependency] = Counter()
        self.reported: dict[int, None] = {}

    @property
    def done(self) -> bool:
        return not self.in_flight and self.sent == len(self.steps)

    def next(self, at_us: int) -> list[Operation]:
        """Return the next writes, stopping at the first object that depends on one without a response."""
        sent: list[Operation] = []
        while self.sent < len(self.steps):
            step = self.steps[self.sent]
            if any(self.pending[needed] for needed in _needs(step.obj)):
                break
            self.sent += 1
            self.in_flight[step.op.id] = self.sent
            self.pending.update(_provides(step.obj))
            sent.append(replace(step.op, at_us=at_us))
        return sent

    def number(self, op: Operation) -> int:
        """Return the 1-based number of the operation's object, or 0 if it is not from this manifest."""
        return self.in_flight.get(op.id, 0) if type(op) is ApiWrite else 0

    def on_response(self, node: NodeId, completion: Completion) -> list[Effect]:
        """Report the response for an open object. A retry is reported only once per object."""
        number, result = self.number(completion.op), with_wording(completion.result)
        if completion.status == "unknown":
            repeated = number in self.reported
            self.reported[number] = None
            return [] if repeated else [Emit(self._applied_event(node, number, WAITING))]
        step = self.steps[number - 1]
        del self.in_flight[step.op.id]
        self.pending.subtract(_provides(step.obj))
        if completion.status == "ok":
            name = str(result.get("key", "")).rpartition("/")[2]
            omitted = [SCHEMA_OMITTED] if SCHEMA_OMITTED in step.op.request.object else []
            warning = " ".join([*omitted, *(f"Warning: {text}" for text in result.get("warnings", ()))])
            return [
                Emit(self._applied_event(node, number, str(result.get("did", CREATED)), "", warning, name))
            ]
        why, message = str(result.get("why", completion.status)), str(result.get("message", ""))
        event = self._applied_event(node, number, REFUSED, why, message)
        return [Emit(replace(event, errors=tuple(result.get("errors", ()))))]

    def _applied_event(
        self, node: NodeId, number: int, action: str, why: str = "", message: str = "", name: str = ""
    ) -> ObjectApplied:
        obj = self.steps[number - 1].obj
        qualified = f"{qualified_kind(obj.KIND)}/{name or obj.metadata.name or obj.metadata.generate_name}"
        return ObjectApplied(node, self.command, number, len(self.steps), qualified, action, why, message)

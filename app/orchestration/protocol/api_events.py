"""Events of the API server (api1): the requests it accepted and their outcomes."""

from __future__ import annotations

from typing import Any

from app.vocabulary.base import Changes, Event, Label
from app.vocabulary.ids import NodeId


class ApiRequestTaken(Event, frozen=True):
    """Base class for accepted requests. `requests` counts them since the API server started."""

    node: NodeId
    requests: int

    def changes(self) -> Changes:
        return [("memory", self.node, {"requests": self.requests})]


class ApiStarted(ApiRequestTaken, frozen=True, tag="api-started"):
    """The API server started."""


class TasksSubmitted(ApiRequestTaken, frozen=True, tag="tasks-submitted"):
    """A Job of identical tasks was submitted. `job` is its name, or "" if it is generated."""

    LANDMARK = True
    job: str
    count: int


class ManifestSubmitted(ApiRequestTaken, frozen=True, tag="manifest-submitted"):
    """A manifest was submitted.

    objects: its objects, such as `Job/words` or `Pod/web`.
    idle: its kinds that have an effect in Kubernetes but are only stored here.
    """

    LANDMARK = True
    objects: tuple[str, ...]
    idle: tuple[str, ...] = ()


class ObjectApplied(Event, frozen=True, tag="object-applied"):
    """The result for one object of a manifest, as `kubectl apply` reports it.

    command: the log entry of the command that submitted the manifest.
    number, of: the object's position in the manifest, and the number of objects.
    object: its name, such as `deployment.apps/web`.
    did: "created", "configured", "unchanged", "refused", or "waiting" (no quorum responded; it is retried).
    why, message: the API's reason and message for a rejection. Otherwise `message` has any warnings.
    errors: as in `client-answered`.
    """

    node: NodeId
    command: int
    number: int
    of: int
    object: str
    did: str
    why: str = ""
    message: str = ""
    errors: tuple[dict[str, Any], ...] = ()


class ComputationSubmitted(ApiRequestTaken, frozen=True, tag="computation-submitted"):
    """A computation was submitted."""

    LANDMARK = True
    job: str
    what: str
    size: int
    pieces: int


class TraceReplayStarted(ApiRequestTaken, frozen=True, tag="trace-replay-started"):
    """A trace replay started, with these adjustments to the trace's timing."""

    LANDMARK = True
    pods: int
    gap_max_us: int
    compress: int


class DeletionRequested(ApiRequestTaken, frozen=True, tag="deletion-requested"):
    """The deletion of an object was requested."""

    LANDMARK = True
    kind: str
    key: str


class CordonRequested(ApiRequestTaken, frozen=True, tag="cordon-requested"):
    """Cordoning a node was requested."""

    LANDMARK = True
    target: NodeId


class UncordonRequested(ApiRequestTaken, frozen=True, tag="uncordon-requested"):
    """Uncordoning a node was requested."""

    LANDMARK = True
    target: NodeId


class ChangeRequested(ApiRequestTaken, frozen=True, tag="change-requested"):
    """A change to an object was requested. `verb` is scale, undo, image, taint and so on; `detail` is the new value."""

    LANDMARK = True
    verb: str
    kind: str
    key: str
    detail: str


class ObjectsRead(ApiRequestTaken, frozen=True, tag="objects-read"):
    """A client read objects, and api1 checks with the replicas that it is current. `key` is an object or a namespace."""

    client: str
    kind: str
    key: str


class WriteRequested(ApiRequestTaken, frozen=True, tag="write-requested"):
    """A client such as kubectl requested a write. `verb` is create, update, patch, delete, evict or bind."""

    LANDMARK = True
    client: str
    verb: str
    kind: str
    key: str


class ClientAnswered(Event, frozen=True, tag="client-answered"):
    """The response to a client's request.

    command: the log entry of the request.
    status: "ok", "failed" or "unknown" (no quorum of storage nodes responded in time).
    why, message: the API's reason and message for a failure.
    key, uid, version: of the object that was written; the version is a store revision.
    did: "created", "configured", "unchanged" or "deleted".
    warnings: for the client, about a write that succeeded.
    details: of a failure: the causes, or the code and fields of a validation error.
    errors: the `code`, `field` and arguments of each validation error.
    """

    node: NodeId
    command: int
    status: str
    why: str = ""
    message: str = ""
    key: str = ""
    uid: str = ""
    did: str = ""
    version: str = ""
    warnings: tuple[str, ...] = ()
    details: dict[str, Any] = {}
    errors: tuple[dict[str, Any], ...] = ()


class SubmissionFailed(Event, frozen=True, tag="submission-failed"):
    """The store rejected a write from api1. `why` is a reason such as "AlreadyExists", "NotFound" or "TooMany".

    message: the Kubernetes error message, or "".
    command: the log entry of the command that requested the write.
    errors: as in `client-answered`.
    """

    LANDMARK = True
    node: NodeId
    operation: Label
    why: str
    message: str = ""
    command: int = 0
    errors: tuple[dict[str, Any], ...] = ()


class ResultReturned(Event, frozen=True, tag="result-returned"):
    """The result of a computation was returned to the client."""

    LANDMARK = True
    node: NodeId
    job: str
    answer: Any


class ResultMissing(Event, frozen=True, tag="result-missing"):
    """A computation ended without a result, because its Job failed or was deleted."""

    LANDMARK = True
    node: NodeId
    job: str
    why: str


class TaskRequested(Event, frozen=True, tag="task-requested"):
    """A client sent a request for a Job with this UID. `job` is its name or "", and `what` its computation or ""."""

    LANDMARK = True
    client: NodeId
    uid: str
    job: str
    what: str
    count: int


class TaskAnswered(Event, frozen=True, tag="task-answered"):
    """A client received the result of its Job.

    outcome: "Complete", "Failed", "Deleted", or the reason why the Job was rejected.
    answer: the result of a computation.
    """

    LANDMARK = True
    client: NodeId
    uid: str
    job: str
    outcome: str
    answer: Any
    took_us: int


WORDING: dict[type[Event], tuple[str, ...]] = {
    ClientAnswered: ("message", "warnings", "details"),
    ObjectApplied: ("message",),
    SubmissionFailed: ("message",),
}
"""The fields that put `why` and `errors` into words for clients. Digests and comparisons of logs leave them out."""

API_EVENTS: tuple[type[Event], ...] = (
    ApiStarted,
    TasksSubmitted,
    ManifestSubmitted,
    ObjectApplied,
    ComputationSubmitted,
    TraceReplayStarted,
    DeletionRequested,
    CordonRequested,
    UncordonRequested,
    ChangeRequested,
    ObjectsRead,
    WriteRequested,
    ClientAnswered,
    SubmissionFailed,
    ResultReturned,
    ResultMissing,
    TaskRequested,
    TaskAnswered,
)

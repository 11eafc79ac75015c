"""The API server: accepts commands, writes them to the log through client sessions, and emits the responses.

It holds no objects; those are in the replicated store. Only the computations awaiting results are on disk.
Other requests that it has not forwarded are lost in a crash, as with a real API server.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from itertools import takewhile
from typing import Any, ClassVar

from msgspec.structs import replace

from app.orchestration.api.admission import admit
from app.orchestration.api.application import ManifestApplication, steps_of
from app.orchestration.api.job_watch import Absences, JobWatch
from app.orchestration.api.jobs import NAMESPACE, create_job, size_of
from app.orchestration.api.requests import translate
from app.orchestration.api.traced import Arrival, traced_pod
from app.orchestration.api.writes import request_event, response_event, write_operation
from app.orchestration.manifests.restored import read_restored_text
from app.orchestration.objects.job import Job
from app.orchestration.objects.unstructured import is_idle
from app.orchestration.patching import APPLY
from app.orchestration.protocol.api_events import (
    ApiStarted,
    ComputationSubmitted,
    ManifestSubmitted,
    ResultMissing,
    ResultReturned,
    SubmissionFailed,
    TasksSubmitted,
    TraceReplayStarted,
)
from app.orchestration.protocol.client_operations import ApiWrite, ReadObjects, Restore
from app.orchestration.protocol.commands import CREATE, READ, ApiRequest, RestoreObjects
from app.orchestration.protocol.messages import (
    ABSENT,
    DELETED,
    JobsEnded,
    JobsWatched,
    TaskReply,
    TaskRequest,
)
from app.orchestration.protocol.operations import CreateObject, DeleteObject
from app.orchestration.protocol.wording import with_wording
from app.orchestration.settings import KubeSettings
from app.vocabulary.base import Command, Fields, Message, Moment, Operation
from app.vocabulary.commands import ReplayTrace, SubmitComputation, SubmitManifest, SubmitTasks
from app.vocabulary.effects import Effect, Emit, Persist, Send, SetTimer
from app.vocabulary.ids import NodeId
from app.vocabulary.leader_belief import LeaderBelief
from app.vocabulary.replicated import ClientReply, Completion, Session

SYNC, ARRIVAL = "api:sync", "api:arrival"
_AWAITED = "awaited/"


class ApiServer:
    """The API server process.

    boot: the number of this start, which keeps UIDs unique. Like a kernel's boot ID, it comes from the machine.
    requests: the number of commands since it started.
    waiting: operations queued for a free session, with their cause.
    sent: the operation in flight in each session, with its cause.
    applications: manifests that still have objects without a response.
    restores: the parts of an import, with their causes. Only the first is in flight, so that they apply in order.
    client_requests: the log entries of client requests without a response.
    awaited: computations whose result has not been returned, uid -> key ("" until the store has named the Job).
    unconfirmed: those that a restart found on disk without a key, with their commands and causes, to submit again.
    submitters: the client nodes that wait for some of those, by uid. They ask again after a crash, so these are not on disk.
    arrivals, arrival_cause: the remaining trace rows, earliest first, and the log entry of their command.
    """

    def __init__(
        self,
        node: NodeId,
        settings: KubeSettings,
        disk: Mapping[str, Any],
        leader: LeaderBelief,
        open_session: Callable[[str], Session],
        generation: int = 0,
    ) -> None:
        self.node = node
        self.settings = settings
        self.leader = leader
        self.watch = JobWatch(leader)
        self.absences = Absences()
        self.sessions = tuple(open_session(str(number)) for number in range(settings.api_sessions))
        self.boot = generation + 1
        self.requests = 0
        self.created = 0
        self.waiting: list[tuple[Operation, int]] = []
        self.sent: dict[str, tuple[Operation, int]] = {}
        self.applications: list[ManifestApplication] = []
        self.restores: list[tuple[Operation, int]] = []
        self.client_requests: dict[int, None] = {}
        self.awaited: dict[str, str] = {}
        self.unconfirmed: list[tuple[str, SubmitComputation, int]] = []
        for name, value in disk.items():
            uid = name.removeprefix(_AWAITED)
            if type(value) is str:
                self.awaited[uid] = value
            elif admit(value[0]) is None:  # Without checksums, a torn write can alter the command.
                self.unconfirmed.append((uid, value[0], value[1]))
        self.submitters: dict[str, NodeId] = {}
        self.arrivals: list[Arrival] = []
        self.arrival_cause = 0

    def view(self) -> Fields:
        """Return the volatile state, for the ("memory", node) entity of the cluster state."""
        return {"requests": self.requests}

    def open_operations(self) -> list[tuple[Operation, int]]:
        """Return the operations that have no response yet, each with the log entry of its command."""
        unsent = [(step.op, one.command) for one in self.applications for step in one.steps[one.sent :]]
        return [*self.sent.values(), *self.waiting, *unsent, *self.restores[1:]]

    # Process interface

    def on_start(self, at: Moment) -> list[Effect]:
        """Open the sessions, and repeat the creations whose outcome is unknown. The store recognises their UIDs."""
        effects = self.sessions[0].open(at)
        for uid, command, cause in self.unconfirmed:
            effects += self._create_awaited(Moment(at.now_us, cause, at.wall_us), uid, command)
        self.unconfirmed.clear()
        return [Emit(ApiStarted(self.node, 0), tuple(effects)), SetTimer(SYNC, self.settings.sync_us)]

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        """Handle a reply to a session, a notification of finished Jobs, or a client's request."""
        if type(message) is TaskRequest:
            return self._on_task(at, sender, message)
        if type(message) is JobsWatched:
            for key, uid in message.jobs:
                self.awaited[uid], self.submitters[uid] = key, sender
            return []
        if type(message) is JobsEnded:
            self.leader.on_answer(at.now_us, sender, message.ballot)
            effects, named = self._on_ended(at, message), ""
        elif type(message) is ClientReply:
            self.leader.on_reply(at.now_us, sender, message)
            effects, named = self._on_reply(at, sender, message), message.leader
        else:
            return []
        return effects + self._watch(at) if self.watch.must_move(sender, named) else effects

    def _on_reply(self, at: Moment, sender: NodeId, reply: ClientReply) -> list[Effect]:
        for session in self.sessions:
            if session.session_id == reply.client:
                effects, completion = session.on_reply(at, sender, reply)
                return effects + self._on_completion(at, session, completion)
        return []

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        """Handle a session timer, the Job watch timer or a trace arrival."""
        if name == SYNC:
            self.watch.expire(at.now_us - self.settings.sync_us)
            return [SetTimer(SYNC, self.settings.sync_us), *self._watch(at)]
        if name == ARRIVAL:
            return self._arrive(at)
        for session in self.sessions:
            if session.owns_timer(name):
                effects, completion = session.on_timer(at, name)
                return effects + self._on_completion(at, session, completion)
        return []

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        """Handle a command that passed `admission.admit`."""
        self.requests += 1
        translated = translate(command, at.wall_us, at.cause, self.requests, self.settings)
        if translated is None:
            return self._COMMANDS[type(command)](self, at, command)
        make_event, op = translated
        return [Emit(make_event(self.node, self.requests)), *self._submit(at, op)]

    # Requests

    def expire_job(self, at: Moment, job: Job) -> list[Effect]:
        """Delete a finished Job of the background traffic, and with it its pods."""
        return self._submit(at, DeleteObject(Job.KIND, job.key, at.wall_us, uid=job.metadata.uid))

    def _tasks(self, at: Moment, command: SubmitTasks) -> list[Effect]:
        submitted = TasksSubmitted(self.node, self.requests, command.name, command.count)
        return [Emit(submitted), *self._submit(at, create_job(command, self._new_uid(), at.wall_us))]

    def _on_task(self, at: Moment, client: NodeId, request: TaskRequest) -> list[Effect]:
        uid = request.uid
        if uid in self.awaited:
            return [Send(client, TaskReply(uid, self.awaited[uid]))] if self.awaited[uid] else []
        if refused := admit(request.command):  # A fault can alter a message.
            return [Send(client, TaskReply(uid, "", refused.code))]
        self.submitters[uid] = client
        return self._create_awaited(at, uid, request.command)

    def _create_awaited(self, at: Moment, uid: str, command: SubmitTasks | SubmitComputation) -> list[Effect]:
        self.awaited[uid] = ""
        return self._submit(at, create_job(command, uid, at.wall_us))

    def _manifest(self, at: Moment, command: SubmitManifest) -> list[Effect]:
        """Apply a manifest, creating or updating each object. Objects without a name are always created."""
        steps = steps_of(command.manifest, self.settings, self._new_uid, self.requests, command.accepted)
        objs = [step.obj for step in steps]
        kinds = [t.KIND.partition(".")[0] for t in objs]
        names = tuple(
            f"{kind}/{t.metadata.name or t.metadata.generate_name}"
            for kind, t in zip(kinds, objs, strict=True)
        )
        idle = tuple(dict.fromkeys(kind for kind, t in zip(kinds, objs, strict=True) if is_idle(t)))
        application = ManifestApplication(at.cause, steps)
        self.applications.append(application)
        return [Emit(ManifestSubmitted(self.node, self.requests, names, idle)), *self._apply(at, application)]

    def _apply(self, at: Moment, application: ManifestApplication) -> list[Effect]:
        """Send the manifest's next objects whose dependencies have responses."""
        then = Moment(at.now_us, application.command, at.wall_us)
        effects = [effect for op in application.next(at.wall_us) for effect in self._submit(then, op)]
        if application.done:
            self.applications.remove(application)
        return effects

    def _restore(self, at: Moment, command: RestoreObjects) -> list[Effect]:
        self.restores.append((Restore(read_restored_text(command.objects), at.wall_us), at.cause))
        return self._submit_restore(at) if len(self.restores) == 1 else []

    def _submit_restore(self, at: Moment) -> list[Effect]:
        if not self.restores:
            return []
        op, cause = self.restores[0]
        return self._submit(Moment(at.now_us, cause, at.wall_us), op)

    def _client(self, at: Moment, command: ApiRequest) -> list[Effect]:
        op: Operation = ReadObjects()
        if command.verb != READ:
            uid = self._new_uid() if command.verb == CREATE or command.patch_type == APPLY else ""
            write_id = str(self.requests) if command.retry is True else ""
            op = write_operation(command, at.wall_us, self.settings, write_id, uid)
        self.client_requests[at.cause] = None
        return [Emit(request_event(self.node, self.requests, command)), *self._submit(at, op)]

    def _computation(self, at: Moment, command: SubmitComputation) -> list[Effect]:
        uid, size = self._new_uid(), size_of(command)
        submitted = ComputationSubmitted(
            self.node, self.requests, command.name, command.what, size, command.pieces
        )
        # Once this is on disk, a crash loses neither the request nor its result.
        remember = Persist(((_AWAITED + uid, (command, at.cause)),))
        return [Emit(submitted), remember, *self._create_awaited(at, uid, command)]

    def _trace(self, at: Moment, command: ReplayTrace) -> list[Effect]:
        started = TraceReplayStarted(
            self.node, self.requests, len(command.rows), command.gap_max_us, command.compress
        )
        self.arrivals += [
            (at.now_us + row[1], row, command.gpu_models.get(row[0], ())) for row in command.rows
        ]
        self.arrivals.sort()
        self.arrival_cause = at.cause
        return [Emit(started), SetTimer(ARRIVAL, max(1, self.arrivals[0][0] - at.now_us))]

    def _new_uid(self) -> str:
        self.created += 1
        return f"{self.node}.{self.boot}.{self.created}"

    # Trace replay

    def _arrive(self, at: Moment) -> list[Effect]:
        effects: list[Effect] = []
        # Arrivals are sorted, so don't scan the thousands that are still in the future.
        due = list(takewhile(lambda arrival: arrival[0] <= at.now_us, self.arrivals))
        del self.arrivals[: len(due)]
        for arrival in due:
            pod = traced_pod(arrival, NAMESPACE, self._new_uid())
            op = CreateObject(replace(pod, spec=self.settings.with_default_toleration(pod.spec)), at.wall_us)
            effects += self._submit(Moment(at.now_us, self.arrival_cause, at.wall_us), op)
        if self.arrivals:
            effects.append(SetTimer(ARRIVAL, max(1, self.arrivals[0][0] - at.now_us)))
        return effects

    # Sessions

    def _submit(self, at: Moment, op: Operation) -> list[Effect]:
        """Submit an operation on a free session, or queue it."""
        for session in self.sessions:
            if not session.busy:
                self.sent[session.session_id] = (op, at.cause)
                return session.submit(at, op)
        self.waiting.append((op, at.cause))
        return []

    def _on_completion(self, at: Moment, session: Session, completion: Completion | None) -> list[Effect]:
        if completion is None:
            return []
        _, cause = self.sent.pop(session.session_id, (None, at.cause))
        effects: list[Effect] = []
        retries = completion.status == "unknown" and type(completion.op) is ApiWrite and completion.op.id
        if cause in self.client_requests and not retries:
            del self.client_requests[cause]
            return [Emit(response_event(self.node, cause, completion)), *self._submit_next(at, session)]
        application = next((it for it in self.applications if it.number(completion.op)), None)
        if application is not None:
            effects += application.on_response(self.node, completion)
        failure = self._failure(completion, cause) if completion.status == "failed" else ()
        if completion.status == "unknown":
            # The same session retries at once. The store recognises a repeat by its id, or a Job or pod by its uid.
            self.waiting.insert(0, (completion.op, cause))
        elif type(completion.op) is CreateObject:
            effects += self._job_created(at, completion, failure)
        else:
            effects += failure
        effects += self._submit_next(at, session)
        if type(completion.op) is ReadObjects and completion.status != "unknown":
            self.absences.on_read(completion.result)
            effects += self._watch(at)
        if application is not None and completion.status != "unknown":
            effects += self._apply(at, application)
        if type(completion.op) is Restore and completion.status != "unknown":
            del self.restores[0]
            effects += self._submit_restore(at)
        return effects

    def _failure(self, completion: Completion, cause: int) -> tuple[Effect, ...]:
        result = with_wording(completion.result)
        why, message = str(result.get("why", "")), str(result.get("message", ""))
        label, errors = completion.op.label(), tuple(result.get("errors", ()))
        return (Emit(SubmissionFailed(self.node, label, why, message, cause, errors)),)

    def _submit_next(self, at: Moment, session: Session) -> list[Effect]:
        """Submit the oldest queued operation on a session that became free."""
        if not self.waiting:
            return []
        op, waited_for = self.waiting.pop(0)
        self.sent[session.session_id] = (op, waited_for)
        return session.submit(Moment(at.now_us, waited_for, at.wall_us), op)

    # Computation results

    def _job_created(self, at: Moment, completion: Completion, failure: tuple[Effect, ...]) -> list[Effect]:
        """Handle the response to a creation. A failure is reported only once a restart cannot repeat the request."""
        assert type(completion.op) is CreateObject
        uid = completion.op.object.metadata.uid
        if uid not in self.awaited:
            return [*failure]
        if completion.status != "ok":
            del self.awaited[uid]
            if client := self.submitters.pop(uid, ""):
                return [
                    Send(client, TaskReply(uid, "", (completion.result or {}).get("why", "Failed"))),
                    *failure,
                ]
            return [Persist(((_AWAITED + uid, None),), failure)]
        self.awaited[uid] = completion.result["key"]
        if uid in self.submitters:
            return [Send(self.submitters[uid], TaskReply(uid, self.awaited[uid])), *self._watch(at)]
        return [Persist(((_AWAITED + uid, self.awaited[uid]),)), *self._watch(at)]

    def _watch(self, at: Moment) -> list[Effect]:
        return self.watch.send(at, tuple((key, uid) for uid, key in self.awaited.items() if key))

    def _on_ended(self, at: Moment, message: JobsEnded) -> list[Effect]:
        effects: list[Effect] = []
        absent = [
            uid for _, uid, condition, _ in message.jobs if condition == ABSENT and self.awaited.get(uid)
        ]
        if self.absences.needs_read(absent):
            effects += self._submit(at, ReadObjects())
        for key, uid, end, result in message.jobs:
            if uid not in self.awaited or (end == ABSENT and not self.absences.is_proven(uid, result)):
                continue
            condition, result = (DELETED, None) if end == ABSENT else (end, result)
            del self.awaited[uid]
            self.absences.forget(uid)
            if client := self.submitters.pop(uid, ""):
                effects.append(Send(client, TaskReply(uid, key, condition, result)))
                continue
            name = key.removeprefix(NAMESPACE + "/")
            if condition == "Complete":
                emit: Effect = Emit(ResultReturned(self.node, name, result))
            else:
                emit = Emit(ResultMissing(self.node, name, condition))
            effects.append(Persist(((_AWAITED + uid, None),), then=(emit,)))
        return effects

    _COMMANDS: ClassVar[dict[type[Command], Callable[[ApiServer, Moment, Any], list[Effect]]]] = {
        SubmitTasks: _tasks,
        SubmitManifest: _manifest,
        SubmitComputation: _computation,
        ReplayTrace: _trace,
        ApiRequest: _client,
        RestoreObjects: _restore,
    }

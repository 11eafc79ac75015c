"""The clients of a test. One simulated node hosts them all, and each has at most one operation in progress."""

from __future__ import annotations

import msgspec
from msgspec import Struct

from app.consensus.client import ClientStarted, OperationEnded, OperationInvoked
from app.nodes.cluster import wire
from app.nodes.cluster.messages import (
    ClientEnvelope,
    Envelope,
    InvokeOperation,
    ProgramFailed,
    RecordShortfall,
    SetTestPhase,
    TestPhaseChanged,
)
from app.nodes.cluster.settings import CLIENTS, Settings
from app.nodes.cluster.wire import to_json
from app.nodes.workloads import WORKLOADS
from app.nodes.workloads.base import Body, Call
from app.vocabulary.base import Changes, Command, Message, Moment, Refused
from app.vocabulary.effects import CancelTimer, Effect, Emit, Send, SetTimer
from app.vocabulary.ids import NodeId

LAST_PHASES = ("ended", "aborted")


class Client(Struct):
    """A client, which is replaced by one with a new name when an operation's outcome is unknown.

    number: counts its operations.
    msg_id, request: the ID and the type of its latest request.
    """

    name: str
    node: NodeId
    offsets: dict[str, int] = {}
    call: Call | None = None
    number: int = 0
    invoked_us: int = 0
    msg_id: int = 0
    request: str = ""


class Clients:
    """The process on the clients' node.

    An `OperationInvoked.op` is ("request" or "final-request", node, f, value), and an `OperationEnded.result` is the
    result or the error's body. Values are JSON text. The status "failed" is a compare-and-set that found another
    value, and "refused" any other error that certainly had no effect.
    """

    def __init__(self, nodes: tuple[NodeId, ...], settings: Settings) -> None:
        self._settings = settings
        self._clients = {
            f"c{n + 1}": Client(f"c{n + 1}", nodes[n % len(nodes)]) for n in range(settings.concurrency)
        }
        self._names = settings.concurrency
        self._counts = {"busy": 0, "invoked": 0, "ok": 0, "failed": 0, "unknown": 0}
        self._phase: TestPhaseChanged | None = None

    @property
    def finished(self) -> bool:
        return self._phase is not None and self._phase.phase in LAST_PHASES

    def view(self) -> Changes:
        memory = ("memory", CLIENTS, {**self._counts, "rate": 0})
        return [memory, *(self._phase.changes() if self._phase else ())]

    def on_start(self, at: Moment) -> list[Effect]:
        return [Emit(ClientStarted(CLIENTS, 0))]

    def refusal(self, command: Command) -> Refused | None:
        if not isinstance(command, InvokeOperation):
            return None
        functions = WORKLOADS[self._settings.workload].functions
        if command.f not in functions:
            return Refused("unknown-operation", {"f": command.f, "allowed": ", ".join(functions)})
        try:
            msgspec.json.decode(command.value, type=functions[command.f].argument)
        except (ValueError, RecursionError) as error:
            return Refused("operation-value", {"f": command.f, "problem": str(error)})
        return None if self._idle_client(command.to) else Refused("no-idle-client", {"node": command.to[:64]})

    def _idle_client(self, node: NodeId) -> Client | None:
        return next((one for one in self._clients.values() if one.node == node and one.call is None), None)

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        if isinstance(command, RecordShortfall):
            return []
        if isinstance(command, SetTestPhase):
            self._phase = TestPhaseChanged(command.phase, command.deterministic)
            return [Emit(self._phase)]
        assert isinstance(command, InvokeOperation)
        client = self._idle_client(command.to)
        assert client is not None, "see refusal"
        call = Call(command.f, msgspec.json.decode(command.value), command.final, client.offsets)
        client.call, client.number, client.invoked_us = call, client.number + 1, at.now_us
        counts = self._counts
        counts["busy"] += 1
        counts["invoked"] += 1
        op = ("final-request" if call.final else "request", client.node, call.f, to_json(call.value))
        sending = self._send(client, WORKLOADS[self._settings.workload].functions[call.f].request(call))
        invoked = OperationInvoked(CLIENTS, client.name, client.number, op, counts["invoked"], counts["busy"])
        return [Emit(invoked, sending)]

    def _send(self, client: Client, body: Body) -> tuple[Effect, ...]:
        client.msg_id, client.request = client.msg_id + 1, body["type"]
        text = to_json({**body, "msg_id": client.msg_id})
        return (
            Send(client.node, ClientEnvelope(client.name, client.node, client.request, False, text)),
            SetTimer(client.name, self._settings.timeout_us, client.node),
        )

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        return self._end(at, self._clients[name], "unknown", None)

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        assert isinstance(message, Envelope)
        client, body = self._clients.get(message.dest), msgspec.json.decode(message.body)
        reply_to = body.get("in_reply_to")
        if type(reply_to) is not int or (client is not None and not 0 < reply_to <= client.msg_id):
            return [Emit(ProgramFailed(sender, "wrong-reply-id", wire.excerpt(message.body)))]
        if client is None or client.call is None or reply_to != client.msg_id:
            return []  # A late or repeated response.
        try:
            return self._on_response(at, client, client.call, body)
        except ValueError as error:
            detail = wire.excerpt(f"{client.request}: {error}: {message.body}")
            return [Emit(ProgramFailed(sender, "wrong-response", detail))]

    def _on_response(self, at: Moment, client: Client, call: Call, body: Body) -> list[Effect]:
        """Continue or end an operation. Raises ValueError if the response has the wrong shape."""
        if body.get("type") == "error":
            return self._on_error(at, client, call, body)
        if body.get("type") != f"{client.request}_ok":
            raise ValueError(f'`type`: Expected "{client.request}_ok" or "error"')
        request = WORKLOADS[self._settings.workload].functions[call.f].on_response(call, body)
        return self._end(at, client, "ok", call.result) if request is None else [*self._send(client, request)]

    def _on_error(self, at: Moment, client: Client, call: Call, body: Body) -> list[Effect]:
        code = body.get("code")
        if type(code) is not int:
            raise ValueError("`code`: Expected `int`")
        if status := WORKLOADS[self._settings.workload].functions[call.f].error_statuses.get(code):
            return self._end(at, client, status, call.value if status == "ok" else body)
        return self._end(at, client, "refused" if code in wire.DEFINITE_ERRORS else "unknown", body)

    def _end(self, at: Moment, client: Client, status: str, result: object) -> list[Effect]:
        call, client.call = client.call, None
        assert call is not None
        counts = self._counts
        counts["busy"] -= 1
        counts["failed" if status == "refused" else status] += 1
        if status == "unknown":
            self._names += 1
            del self._clients[client.name]
            self._clients[f"c{self._names}"] = Client(f"c{self._names}", client.node)
        text = None if result is None and status != "ok" else to_json(result)
        totals = counts["ok"], counts["failed"], counts["unknown"], counts["busy"]
        latency_us = at.now_us - client.invoked_us
        ended = OperationEnded(CLIENTS, client.name, client.number, status, text, latency_us, *totals)
        return [CancelTimer(client.name), Emit(ended)]

"""The simulated node that represents a program: it turns messages into inputs, and recorded output into messages."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, cast

from msgspec.structs import astuple

from app.nodes.cluster import wire
from app.nodes.cluster.messages import (
    Envelope,
    ProgramFailed,
    ProgramInput,
    ProgramLogged,
    ProgramReady,
    RecordFailure,
    RecordOutput,
    ResponseEnvelope,
)
from app.nodes.cluster.reports.promises import Promises
from app.nodes.cluster.reports.state import LastReport, ReportedState
from app.nodes.cluster.services import SERVICE_NAMES, apply_request, request_error
from app.nodes.cluster.settings import CLIENTS, SERVICES, Settings
from app.nodes.cluster.wire import ProtocolError, to_json
from app.nodes.workloads import WORKLOADS
from app.nodes.workloads.base import Body
from app.vocabulary.base import Changes, Command, Event, Message, Moment, Refused
from app.vocabulary.effects import DAMAGED, CancelTimer, Effect, Emit, Persist, Send, SetTimer
from app.vocabulary.ids import ZERO, NodeId

DISK = "disk"
"""The service that stores keys on the node's own simulated disk."""
START, SETUP, WAKE = "start", "setup", "wake"
WAKE_BODY = to_json({"type": "wake"})
CAUSES_MAX = 256
LAST_REPORT = "last-report"
"""The disk key of `LastReport`. The program's own keys are JSON text, so they differ."""


class ProgramNode:
    """One incarnation of a node's program.

    _setup: the `init` and `topology` requests that still need a response; the first has been sent.
    _held: the requests that wait for the end of the setup, with their causes.
    _causes: input number -> the entry that delivered it and its sender, for the latest inputs.
    _stored: the disk's content, including the writes that are not durable yet.
    _reported: None until the program reports its state.
    """

    def __init__(
        self, node: NodeId, nodes: tuple[NodeId, ...], settings: Settings, disk: Mapping[str, Any]
    ) -> None:
        self.node, self._nodes, self._settings = node, nodes, settings
        self._setup: list[Body] = [{"type": "init", "msg_id": 1, "node_id": node, "node_ids": nodes}]
        if (setup := WORKLOADS[settings.workload].setup) is not None:
            self._setup.append({**setup(settings.topology, nodes), "msg_id": 2})
        self._held: list[tuple[Envelope, int]] = []
        self._inputs = self._setup_deadline_us = 0
        self._restarted = False
        self._causes: dict[int, tuple[int, str]] = {}
        self._stored = {key: value for key, value in disk.items() if key not in (DAMAGED, LAST_REPORT)}
        self._disk, self._promises, self._in_order = disk, Promises(node), True
        self._reported: ReportedState | None = None

    @property
    def leading(self) -> bool:
        return self._reported is not None and self._reported.role == "leader"

    def view(self) -> Changes:
        return [] if self._reported is None else self._reported.view()

    def on_start(self, at: Moment) -> list[Effect]:
        self._restarted = at.now_us > 0
        return [SetTimer(START, 0)]

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        if name == START:
            return self._send_setup(at, at.cause)
        if name == SETUP and at.now_us > self._setup_deadline_us:
            return [self._wait_for_setup(at)]  # The node was paused.
        if name == SETUP:
            return [Emit(ProgramFailed(self.node, "no-response", self._setup[0]["type"]))]
        return [self._input(wire.SYNOD, WAKE_BODY, at.cause)]

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        assert isinstance(message, Envelope)
        # A program may need its peers or a service to finish `init`. After a restart, their requests can wait.
        needed = message.is_response or not (self._restarted or sender == CLIENTS)
        if self._setup and not (needed and self._inputs):
            self._held.append((message, at.cause))
            return []
        self._promises.on_input(message, sender == self.node and message.src == DISK)
        return [self._input(message.src, message.body, at.cause)]

    def refusal(self, command: Command) -> Refused | None:
        return None

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        if isinstance(command, RecordFailure):
            return [Emit(ProgramFailed(self.node, command.problem, command.detail))]
        assert isinstance(command, RecordOutput)
        cause, sender = self._causes.get(command.input, (at.cause, ""))
        effects: list[Effect] = []
        if command.stderr:
            effects.append(
                Emit(ProgramLogged(self.node, command.input, "\n".join(command.stderr)), because=cause)
            )
        routed: list[Effect] = []
        try:
            try:
                for line in command.stdout:
                    routed += self._route(at, line, cause)
            finally:  # The reports precede the messages in the log, but their meaning depends on the messages.
                for event in self._read_reports(at, command, sender):
                    effects.append(Emit(event, because=cause))
        except ProtocolError as error:
            return [
                *effects,
                *routed,
                Emit(ProgramFailed(self.node, error.problem, error.detail), because=cause),
            ]
        wake_us = command.wake_us
        timer = CancelTimer(WAKE) if wake_us is None else SetTimer(WAKE, wake_us - at.now_us)
        return [*effects, *routed, timer]

    def _read_reports(self, at: Moment, command: RecordOutput, sender: str) -> Iterator[Event]:
        """Yield the events of a turn's reports. Raises ProtocolError."""
        if command.reports:
            if self._reported is None:
                # It is kept with the disk to outlive the process. A `Persist` would delay the program's own writes.
                last = cast("dict[str, Any]", self._disk).setdefault(LAST_REPORT, LastReport(self.node))
                self._reported = ReportedState(last, self._nodes, self._settings.accepts_placeholder)
                self._in_order = not command.real_time
            # A program may report its initial term, 0 or 1, before it loads the saved one.
            loading = self._setup or self._promises.disk_reads
            loaded = None if loading else 2 if command.input == 1 else 0
            yield from self._reported.read(command.reports, at.now_us, loaded)
        state = ZERO if self._reported is None else self._reported.promised
        yield from self._promises.end_turn(state, sender, self._in_order, command.syncing)

    def _input(self, src: str, body: str, cause: int) -> Effect:
        self._inputs += 1
        self._causes[self._inputs] = cause, src
        self._causes.pop(self._inputs - CAUSES_MAX, None)
        return Emit(ProgramInput(self.node, self._inputs, src, body), because=cause)

    def _send_setup(self, at: Moment, cause: int) -> list[Effect]:
        request = self._input(wire.SETUP_CLIENT, to_json(self._setup[0]), cause)
        return [request, self._wait_for_setup(at)]

    def _wait_for_setup(self, at: Moment) -> Effect:
        self._setup_deadline_us = at.now_us + self._settings.setup_timeout_us
        return SetTimer(SETUP, self._settings.setup_timeout_us)

    def _route(self, at: Moment, line: str, cause: int) -> list[Effect]:
        """Return the effects of one line. Raises ProtocolError."""
        envelope, body = wire.parse_line(line)
        dest = envelope.dest
        if dest == wire.SETUP_CLIENT:
            return self._on_setup_response(at, body, line, cause)
        # A node may forward a client's request unchanged, so that another node responds.
        if envelope.src not in self._nodes and not wire.is_client(envelope.src):
            raise ProtocolError("unknown-source", line)
        if dest in self._nodes:
            self._promises.on_sent(envelope)
            return [Send(dest, envelope, cause)]
        if wire.is_client(dest):
            return [Send(CLIENTS, ResponseEnvelope(*astuple(envelope)), cause)]
        if dest in SERVICE_NAMES:
            return [Send(SERVICES, envelope, cause)]
        if dest == DISK:
            return [self._use_disk(envelope, body, cause)]
        raise ProtocolError("unknown-destination", line)

    def _on_setup_response(self, at: Moment, body: Body, line: str, cause: int) -> list[Effect]:
        if not self._setup or (len(self._setup) == 1 and self._is_repeated_init(body)):
            return []
        request = self._setup[0]
        if body.get("type") == "error":
            raise ProtocolError("setup-rejected", f"{request['type']}: {to_json(body.get('text', body))}")
        expected = {"type": f"{request['type']}_ok", "in_reply_to": request["msg_id"]}
        if any(body.get(name) != value for name, value in expected.items()):
            raise ProtocolError("wrong-setup-response", f"{to_json(expected)}; {line}")
        del self._setup[0]
        if self._setup:
            return self._send_setup(at, cause)
        held, self._held = self._held, []
        inputs = [self._input(message.src, message.body, seq) for message, seq in held]
        return [CancelTimer(SETUP), Emit(ProgramReady(self.node), because=cause), *inputs]

    def _is_repeated_init(self, body: Body) -> bool:
        return self._setup[0]["type"] != "init" and body.get("type") == "init_ok"

    def _use_disk(self, request: Envelope, body: Body, cause: int) -> Effect:
        """Serve a key-value request. The response waits until this write and all earlier ones are durable."""
        self._promises.on_disk_request(body.get("type") == "read")
        result = request_error(body)
        writes: tuple[tuple[str, str | None], ...] = ()
        if result is None:
            key = to_json(body["key"])
            result, value = apply_request(body, self._stored.get(key))
            if value != self._stored.get(key):
                self._stored[key] = value
                writes = ((key, value),)
        return Persist(writes, (Send(self.node, wire.response(request, body, result)),), cause)

"""The client's side of a followed read or write: its request, the retries and the response."""

from __future__ import annotations

from app.consensus.client import OperationEnded, OperationInvoked
from app.consensus.log_events import ReadAsIs, ReadServed
from app.experiments.follow.election import ElectionStory
from app.experiments.follow.messages import plain
from app.experiments.follow.story import Progress, Sent
from app.vocabulary.base import Entry, Label
from app.vocabulary.events import NodeKilled
from app.vocabulary.reads import KEY_READS
from app.vocabulary.replicated import ClientReply, ClientRequest, Value
from app.world.world import World


class RequestStory(ElectionStory):
    """Follows the request that a command started, or else the first client's request in a followed log entry.

    command: the position of the command or of the client's invocation, or -1.
    _request: its session and number.
    _ended: the requests that ended before the followed one was known.
    """

    def __init__(self, world: World, command: int, candidate: str) -> None:
        super().__init__(world, candidate)
        self._command = command
        self._request: tuple[str, int] | None = None
        self._client = ""
        self._op: Label = ()
        self._waiting = False
        self._ended: set[tuple[str, int]] = set()
        self.handlers |= {
            OperationInvoked: self._on_invoked,
            OperationEnded: self._on_ended,
            ReadServed: self._on_read,
            ReadAsIs: self._on_read,
        }

    def on_request_ended(self, is_answered: bool) -> None:
        """Handle the end of the client's wait."""
        raise NotImplementedError

    def _await(self, client: str, session: str, number: int, op: Label) -> None:
        self._client, self._request, self._op = client, (session, number), op
        self._waiting = self._request not in self._ended

    def _await_first_in(self, value: Value) -> None:
        for one in value:
            client = one.client.partition(".")[0]
            is_operation = one.op.label()[0] != "open-session"
            if self._request is None and is_operation and client in self.world.scenario.of_role("client"):
                self._await(client, one.client, one.number, one.op.label())

    def _on_invoked(self, entry: Entry, event: OperationInvoked) -> None:
        if self._command in (entry.cause, entry.seq):
            self._await(event.client, event.session, event.number, event.op)
            self.subject["value"] = {"commands": [list(event.op)]}
            self.describe("requested", None, event.client)

    def _on_client_message(self, sent: Sent, message: ClientRequest | ClientReply) -> bool:
        if isinstance(message, ClientRequest):
            if (message.request.client, message.request.number) != self._request:
                return False
            is_retry = self.slots or any(type(one.message) is ClientRequest for one in self.messages.values())
            self.describe("retried" if is_retry else "sent", None, sent.src, weight=2, to=sent.dst)
        elif (message.client, message.number) != self._request:
            return False
        elif message.status in ("redirect", "busy"):
            self.describe(message.status, None, sent.src, leader=message.leader, to=sent.dst)
        return True

    def _on_read(self, entry: Entry, event: ReadServed | ReadAsIs) -> None:
        if (event.client, event.number) == self._request:
            if not self.slots:
                self.progress[:] = [Progress(False, "skipped")] * self.PHASES
            self.describe_event(entry, event.node)

    def _on_ended(self, entry: Entry, event: OperationEnded) -> None:
        if self._request is None:
            self._ended.add((event.session, event.number))
        if (event.session, event.number) != self._request:
            return
        is_read, reply = self._op[0] in KEY_READS, self.request_before(entry)
        if event.status == "ok" and is_read:
            is_local = isinstance(event.result, dict)
            result = plain(event.result["value"] if is_local else event.result)
            code, fields = "read" if result else "read-nothing", {"key": self._op[1], "result": result}
        elif event.status != "unknown":
            code, fields = "answered", {}
        elif reply is not None and isinstance(reply.message, ClientReply):
            code, fields = f"unknown-{reply.message.status}", {"sender": reply.src, "read": is_read}
        else:
            code, fields = "gave-up", {"read": is_read}
        if self._command < 0 and list(self._op) in self.subject["value"]["commands"]:
            fields["request"] = {"commands": [list(self._op)]}
        self.describe(code, None, event.client, status=event.status, **fields)
        self._waiting = False
        self.on_request_ended(event.status != "unknown")

    def on_killed(self, entry: Entry, event: NodeKilled) -> None:
        super().on_killed(entry, event)
        if event.node == self._client and self._waiting:
            self.describe("client-crashed", None, event.node)
            self._waiting = False
            self.on_request_ended(False)

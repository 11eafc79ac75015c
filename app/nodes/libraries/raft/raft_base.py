"""The parts of a Raft node that are not rules: its state, messages, timers, key-value store and state reports.

A node works in steps. Each message or timer is one step, which calls your rules in raft.py, applies the committed
entries and ends with `finish_step`. Steps never overlap, and `send` only queues a message until the step ends.
"""

from __future__ import annotations

import random
from collections import deque
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any, NamedTuple

from synod_node import Message, Node, RPCError, Timer

HEARTBEAT_S = 0.1
ELECTION_TIMEOUT_S = (0.25, 0.45)
FOLLOWER, CANDIDATE, LEADER = "follower", "candidate", "leader"

Command = dict[str, Any]
"""A client's request, with the client's name in the field "client"."""


class Entry(NamedTuple):
    """An entry of the log, with the term in which a leader created it."""

    term: int
    command: Command


class RequestVote(NamedTuple):
    """A candidate asks for a vote, and describes the end of its log."""

    term: int
    last_log_index: int
    last_log_term: int


class Vote(NamedTuple):
    """The response to RequestVote."""

    term: int
    granted: bool


class AppendEntries(NamedTuple):
    """A leader sends the entries that follow `prev_log_index`. Without entries, it is a heartbeat."""

    term: int
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    leader_commit: int


class AppendResult(NamedTuple):
    """The response to AppendEntries.

    match_index: up to here, the follower knows that its log equals the leader's.
    """

    term: int
    success: bool
    match_index: int


MESSAGE_TYPES = {
    RequestVote: "request_vote",
    Vote: "vote",
    AppendEntries: "append_entries",
    AppendResult: "append_result",
}


class RaftBase:
    """The state of a node, and the methods that the rules call."""

    # The rules in raft.py that this file calls by name.
    observe_term: Callable[[int], None]
    on_election_timeout: Callable[[], None]
    on_command: Callable[[Command], None]
    load: Callable[[], Awaitable[None]]
    finish_step: Callable[[], Awaitable[None]]

    def __init__(self) -> None:
        self.node = Node()  # It has `id`, `ids` (all nodes), `peers` (the others), `disk` and `log()`.

        self.current_term = 0
        self.voted_for: str | None = None  # The node that got this node's vote in the current term.
        self.log = [Entry(0, {})]  # log[0] is a placeholder, so that the first entry has index 1.

        self.role = FOLLOWER
        self.leader: str | None = None  # The leader of the current term, if it is known.
        self.commit_index = 0  # The entries up to here are applied at the end of each step.
        self.votes: set[str] = set()  # For a candidate: the nodes that voted for it.
        self.next_index: dict[str, int] = {}  # For a leader: the first entry to send to each peer.
        self.match_index: dict[str, int] = {}  # For a leader: the last entry that each peer is known to have.

        self.values: dict[Any, Any] = {}  # The key-value store.
        self._last_applied = 0
        self._executed: dict[str, int] = {}  # The msg_id of each client's latest applied command.
        self._waiting: set[tuple[str, int]] = set()  # The client and msg_id of each request to this leader.
        self._steps: deque[Callable[[], None]] = deque()
        self._outbox: list[Callable[[], None]] = []
        self._election_timer: Timer | None = None

    # Methods for the rules

    @property
    def last_index(self) -> int:
        """The index of the last entry, or 0 if the log is empty."""
        return len(self.log) - 1

    def send(self, peer: str, message: RequestVote | Vote | AppendEntries | AppendResult) -> None:
        """Queue a message. It may be lost, delayed or delivered twice."""
        body = {"type": MESSAGE_TYPES[type(message)], **message._asdict()}
        self._outbox.append(partial(self.node.send, peer, body))

    def send_append_entries(self, peer: str) -> None:
        """Queue the entries from `next_index[peer]` on. A leader does this for each peer at every heartbeat.

        As in a real system, a request does not always reach the end of the log.
        """
        previous = max(0, min(self.next_index.get(peer, 1) - 1, self.last_index))
        term, entries = self.log[previous].term, self.log[previous + 1 :]
        if len(entries) > 1 and random.randrange(3) == 0:
            entries = entries[: random.randrange(3)]
        self.send(peer, AppendEntries(self.current_term, previous, term, entries, self.commit_index))

    def respond(self, command: Command, body: dict[str, Any]) -> None:
        """Queue the response to a client. For a command in the log, this happens when it is applied."""
        request = Message(command)
        request.src = command["client"]
        self._outbox.append(partial(self.node.reply, request, body))

    def reset_election_timer(self) -> None:
        """Postpone `on_election_timeout` by a new random timeout."""
        if self._election_timer:
            self._election_timer.cancel()
        delay = random.uniform(*ELECTION_TIMEOUT_S)
        self._election_timer = self.node.after(delay, lambda: self._enqueue(self._on_election_timer))

    def flush(self) -> None:
        """Report the state to Synod, and send the queued messages."""
        self.node.report(
            role=self.role,
            term=self.current_term,
            voted_for=self.voted_for,
            commit=self.commit_index,
            log=self.log[1:],
        )
        for send in self._outbox:
            send()
        self._outbox.clear()

    # Steps

    def run(self) -> None:
        """Handle messages until the node is stopped."""
        self.node.on("init")(self._on_init)
        for kind, name in MESSAGE_TYPES.items():
            self.node.on(name)(partial(self._enqueue, self._on_peer_message, kind))
        for name in ("read", "write", "cas", "forward"):
            self.node.on(name)(partial(self._enqueue, self._on_request))
        self.node.run()

    async def _on_init(self, request: Message) -> None:
        await self.load()
        self.flush()
        self.reset_election_timer()
        self.node.every(HEARTBEAT_S, self._on_heartbeat_timer)

    def _enqueue(self, step: Callable[..., None], *args: Any) -> None:
        self._steps.append(partial(step, *args))
        if len(self._steps) == 1:
            self.node.spawn(self._run_steps)

    async def _run_steps(self) -> None:
        while self._steps:
            self._steps[0]()
            self._apply_committed()
            await self.finish_step()
            self._steps.popleft()

    def _on_election_timer(self) -> None:
        self.reset_election_timer()
        if self.role != LEADER:
            self.on_election_timeout()

    def _on_heartbeat_timer(self) -> None:
        if self.role == LEADER:
            self._enqueue(self._send_heartbeats)

    def _send_heartbeats(self) -> None:
        if self.role == LEADER:  # An earlier step may have changed the role.
            for peer in self.node.peers:
                self.send_append_entries(peer)

    def _on_peer_message(self, kind: Any, body: Message) -> None:
        if "entries" in body:
            body["entries"] = [Entry(*entry) for entry in body["entries"]]
        self.observe_term(body["term"])
        getattr(self, f"on_{body['type']}")(body.src, kind(*(body[field] for field in kind._fields)))

    # Clients

    def _on_request(self, request: Message) -> None:
        """Pass a request to the leader. A forwarded one is never refused, because a copy may have been accepted."""
        forwarded = request["type"] == "forward"
        command = request["command"] if forwarded else {**request, "client": request.src}
        if self.role == LEADER:
            self._waiting.add((command["client"], command["msg_id"]))
            self.on_command(command)
        elif self.leader and not forwarded:
            self._outbox.append(partial(self.node.send, self.leader, {"type": "forward", "command": command}))
        elif not forwarded:
            self.respond(command, error(RPCError.TEMPORARILY_UNAVAILABLE, "no leader is known"))

    def _apply_committed(self) -> None:
        while self._last_applied < min(self.commit_index, self.last_index):
            self._last_applied += 1
            command = self.log[self._last_applied].command
            # An empty command does nothing, and one that is in the log twice is executed once.
            if command and command["msg_id"] > self._executed.get(command["client"], 0):
                self._executed[command["client"]] = command["msg_id"]
                response = self._execute(command)
                if (command["client"], command["msg_id"]) in self._waiting:
                    self.respond(command, response)

    def _execute(self, command: Command) -> dict[str, Any]:
        kind, key = command["type"], command["key"]
        if kind != "write" and key not in self.values:
            return error(RPCError.KEY_DOES_NOT_EXIST, "no such key")
        if kind == "read":
            return {"value": self.values[key]}
        if kind == "cas" and self.values[key] != command["from"]:
            return error(RPCError.PRECONDITION_FAILED, "the key has another value")
        self.values[key] = command["value" if kind == "write" else "to"]
        return {}


def error(code: int, text: str) -> dict[str, Any]:
    """Return the body of an error response."""
    return {"type": "error", "code": code, "text": text}

"""The Socket.IO end of `/room`: phones, and the desk of the speaker whose audience they are."""

from __future__ import annotations

from typing import Annotated, Any, Protocol

import msgspec
from socketio import Server

from app.streaming.gate import Answer, Gate, token_of

NAMESPACE = "/room"


class Enter(msgspec.Struct):
    """A phone comes, or comes back, with the room's code. Its `key`, of its own making, says that it is the same one."""

    code: str
    key: Annotated[str, msgspec.Meta(max_length=64)]
    name: str = ""


class Vote(msgspec.Struct):
    """An answer to what was asked; the last one counts."""

    option: str


class Hold(msgspec.Struct):
    """A machine to hold; "" lets go."""

    machine: str


class Act(msgspec.Struct):
    """What the machine in hand is to do: kill, restart, pause, resume, cut (off) or join (again).

    id: as of any command, which it becomes.
    """

    id: str
    act: str


class Host(msgspec.Struct):
    """A speaker opens the room of a run, or comes back to it; a room that they have, by its code, goes on in this run."""

    run: str
    code: str = ""


class Ask(msgspec.Struct):
    """A question by its name; "" takes it away."""

    question: str


class Rule(msgspec.Struct):
    """What the room may do: `paused`, nobody answers or acts; `parts`, each may hold a machine."""

    paused: bool | None = None
    parts: bool | None = None


class Said(msgspec.Struct):
    """A caption, by language or in the one that there is."""

    title: str | dict[str, str]
    text: str | dict[str, str]


class Moment(msgspec.Struct):
    """What the speaker's page shows. Without a picture that is the live run. A lesson may ask the room something."""

    picture: dict[str, dict[str, dict[str, Any]]] | None = None
    marks: Annotated[list[dict[str, Any]], msgspec.Meta(max_length=8)] = []
    said: Said | None = None
    lesson: dict[str, Any] | None = None


class Mute(msgspec.Struct):
    """Somebody, by the number that the desk has for them, may look on only, or speak again."""

    person: int
    muted: bool = True


class Kick(msgspec.Struct):
    """Somebody goes, and their phone is not let in again."""

    person: int


OF_ANYBODY: dict[str, type[msgspec.Struct] | None] = {"enter": Enter, "host": Host}
OF_PHONES: dict[str, type[msgspec.Struct] | None] = {"vote": Vote, "hold": Hold, "act": Act, "leave": None}
OF_DESKS: dict[str, type[msgspec.Struct] | None] = {
    "ask": Ask,
    "rule": Rule,
    "moment": Moment,
    "mute": Mute,
    "kick": Kick,
    "end": None,
}


class Guest:
    """One connection. It has no right at all before `enter` or `host`. drives: it may open a room.

    room, person: what it has entered as whom; a desk has a room and is nobody.
    sent, seen: numbers of the last picture that it was sent, and that it said it has shown.
    """

    __slots__ = ("address", "behind", "drives", "person", "room", "seen", "sent", "sid")

    def __init__(self, sid: str, drives: bool, address: str) -> None:
        self.sid, self.drives, self.address = sid, drives, address
        self.room: Any = None
        self.person: Any = None
        self.behind = False
        self.sent = self.seen = 0


class Backend(Protocol):
    """Who does what phones and speakers ask. Answers are what the acknowledgement says."""

    def role(self, token: str | None) -> str: ...

    def refusal(self, code: str, **fields: str | int) -> Answer: ...

    def left(self, guest: Guest) -> None: ...

    def enter(self, guest: Guest, wish: Enter) -> Answer: ...

    def host(self, guest: Guest, wish: Host) -> Answer: ...

    def of_phone(self, guest: Guest, wish: Any) -> Answer:
        """Vote, Hold, Act; None: leave for good."""
        ...

    def of_desk(self, guest: Guest, wish: Any) -> Answer:
        """Ask, Rule, Moment, Mute, Kick; None: end the room."""
        ...


class RoomEvents:
    """The handlers of `/room`."""

    def __init__(self, server: Server, backend: Backend, events_per_second: int) -> None:
        self._backend = backend
        self._gate: Gate[Guest] = Gate(server, NAMESPACE, backend, events_per_second)
        self._gate.on("enter", Enter, backend.enter)
        self._gate.on("host", Host, self._on_host)
        for event, shape in OF_PHONES.items():
            self._gate.on(event, shape, self._on_phone)
        for event, shape in OF_DESKS.items():
            self._gate.on(event, shape, self._on_desk)
        server.on("seen", self._on_seen, namespace=NAMESPACE)
        server.on("connect", self._on_connect, namespace=NAMESPACE)
        server.on("disconnect", self._on_disconnect, namespace=NAMESPACE)

    def _on_connect(self, sid: str, environ: dict[str, Any], auth: Any = None) -> None:
        self._gate.greet(sid, auth)
        drives = self._backend.role(token_of(environ, auth)) == "drive"
        self._gate.there[sid] = Guest(sid, drives, str(environ.get("REMOTE_ADDR", "")))

    def _on_disconnect(self, sid: str, _reason: Any = None) -> None:
        guest = self._gate.there.get(sid)
        self._gate.part(sid)
        if guest is not None:
            self._backend.left(guest)

    def _on_seen(self, sid: str, *arguments: Any) -> None:
        """Frequent, so quick; a malformed one says nothing, and the phone counts as slow."""
        guest = self._gate.there.get(sid)
        if guest is not None and arguments and type(arguments[0]) is int:
            guest.seen = min(arguments[0], guest.sent)

    def _on_host(self, guest: Guest, wish: Host) -> Answer:
        return self._backend.host(guest, wish) if guest.drives else self._backend.refusal("watch-only")

    def _on_phone(self, guest: Guest, wish: Any) -> Answer:
        if guest.person is None:
            return self._backend.refusal("not-entered")
        return self._backend.of_phone(guest, wish)

    def _on_desk(self, guest: Guest, wish: Any) -> Answer:
        if not guest.drives or guest.room is None or guest.person is not None:
            return self._backend.refusal("no-desk")
        return self._backend.of_desk(guest, wish)

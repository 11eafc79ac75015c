"""The Socket.IO end of `/live`: reads what viewers send, hands it to the server, answers with a sentence."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Literal, Protocol

import msgspec
from socketio import Server
from socketio.exceptions import ConnectionRefusedError as Refusal

from app.streaming.gate import ID_MAX, Answer, Gate, is_id, token_of
from app.streaming.hub import Viewer
from app.streaming.line import NAMESPACE

CAPTION_MAX = 500
"""Characters of a caption, and of its title."""
SPEED_MIN, SPEED_MAX = 0.05, 100.0


class Join(msgspec.Struct):
    """See README.md."""

    run: str
    after_seq: int | None = None
    digest: str | None = None
    token: str | None = None


class Ack(msgspec.Struct):
    """See README.md."""

    run: str
    head_seq: int


class TakeCommand(msgspec.Struct):
    """See README.md."""

    run: str
    id: str
    command: dict[str, Any]


class SetPace(msgspec.Struct):
    """See README.md."""

    run: str
    playing: bool | None = None
    speed: float | None = None
    step: Literal["entry", "message", "landmark"] | None = None


class Say(msgspec.Struct):
    """See README.md."""

    run: str
    text: str
    title: str = ""
    holds: bool = False


class Move(msgspec.Struct):
    """See README.md."""

    run: str
    to: str
    title: str = ""


class Backend(Protocol):
    """Who does what viewers ask. Answers are what the acknowledgement says."""

    def role(self, token: str | None) -> str:
        """ "drive", "watch" or "" for a token."""
        ...

    def scope(self, token: str | None) -> str:
        """Return the ID of the run that an embed token can read, or "" for any other token."""
        ...

    def viewer_came(self, sid: str, driver: bool) -> Viewer: ...

    def viewer_left(self, sid: str) -> None: ...

    def join(self, viewer: Viewer, run: str, after_seq: int | None, digest: str | None) -> Answer: ...

    def leave(self, viewer: Viewer) -> Answer: ...

    def acknowledge(self, viewer: Viewer, head_seq: int) -> None: ...

    def command_answer(self, run: str, id: str, command: dict[str, Any]) -> Answer: ...

    def pace_answer(
        self, run: str, playing: bool | None, speed: float | None, step: str | None
    ) -> Answer: ...

    def say(self, viewer: Viewer, title: str, text: str, holds: bool) -> Answer: ...

    def move(self, viewer: Viewer, run: str, to: str, title: str) -> Answer: ...

    def refusal(self, code: str, **fields: str | int) -> Answer:
        """`{ok: false, refused: {code, fields, sentence}}`."""
        ...


class LiveEvents:
    """The handlers of `/live`. Whatever comes in, from anybody, gets an answer and stops nobody."""

    def __init__(self, server: Server, backend: Backend, events_per_second: int) -> None:
        self._backend = backend
        self._gate: Gate[Viewer] = Gate(server, NAMESPACE, backend, events_per_second)
        for event, shape, handler in (
            ("join", Join, self._on_join),
            ("command", TakeCommand, self._driver_only(self._on_command)),
            ("pace", SetPace, self._driver_only(self._on_pace)),
            ("say", Say, self._driver_only(self._on_say)),
            ("move", Move, self._driver_only(self._on_move)),
            ("leave", None, self._on_leave),
        ):
            self._gate.on(event, shape, handler)
        server.on("ack", self._on_ack, namespace=NAMESPACE)
        server.on("connect", self._on_connect, namespace=NAMESPACE)
        server.on("disconnect", self._on_disconnect, namespace=NAMESPACE)

    def _driver_only(self, handler: Callable[[Viewer, Any], Answer]) -> Callable[[Viewer, Any], Answer]:
        def guarded(viewer: Viewer, params: Any) -> Answer:
            return handler(viewer, params) if viewer.driver else self._backend.refusal("watch-only")

        return guarded

    def _authenticate(self, token: str | None) -> tuple[bool, str] | None:
        """Return whether the token may drive and the run it is limited to, or None if it is invalid."""
        if role := self._backend.role(token):
            return role == "drive", ""
        scope = self._backend.scope(token)
        return (False, scope) if scope else None

    def _on_connect(self, sid: str, environ: dict[str, Any], auth: Any = None) -> None:
        self._gate.greet(sid, auth)
        granted = self._authenticate(token_of(environ, auth))
        if granted is None:
            self._gate.part(sid)
            raise Refusal(self._backend.refusal("token-unknown")["refused"]["sentence"])
        driver, scope = granted
        viewer = self._backend.viewer_came(sid, driver)
        viewer.scope = scope
        self._gate.there[sid] = viewer

    def _on_disconnect(self, sid: str, _reason: Any = None) -> None:
        self._gate.part(sid)
        self._backend.viewer_left(sid)

    def _on_join(self, viewer: Viewer, wish: Join) -> Answer:
        granted = (viewer.driver, viewer.scope) if wish.token is None else self._authenticate(wish.token)
        if granted is None:
            return self._backend.refusal("token-unknown")
        driver, scope = granted
        if scope and scope != wish.run:
            return self._backend.refusal("token-scope")
        viewer.driver, viewer.scope = driver, scope
        answer = self._backend.join(viewer, wish.run, wish.after_seq, wish.digest)
        return {**answer, "driver": viewer.driver}

    def _on_leave(self, viewer: Viewer, _wish: None) -> Answer:
        return self._backend.leave(viewer)

    def _on_command(self, viewer: Viewer, wish: TakeCommand) -> Answer:
        if not is_id(wish.id):
            return self._backend.refusal("id-length", most=ID_MAX)
        return self._backend.command_answer(wish.run, wish.id, wish.command)

    def _on_pace(self, viewer: Viewer, wish: SetPace) -> Answer:
        if wish.speed is not None and not SPEED_MIN <= wish.speed <= SPEED_MAX:
            return self._backend.refusal("speed-range", speed=str(wish.speed))
        return self._backend.pace_answer(wish.run, wish.playing, wish.speed, wish.step)

    def _on_say(self, viewer: Viewer, wish: Say) -> Answer:
        if max(len(wish.text), len(wish.title)) > CAPTION_MAX:
            return self._backend.refusal("caption-length", most=CAPTION_MAX)
        if viewer.run != wish.run:
            return self._backend.refusal("not-joined", run=wish.run[:ID_MAX])
        return self._backend.say(viewer, wish.title, wish.text, wish.holds)

    def _on_move(self, viewer: Viewer, wish: Move) -> Answer:
        if len(wish.title) > CAPTION_MAX:
            return self._backend.refusal("caption-length", most=CAPTION_MAX)
        return self._backend.move(viewer, wish.run, wish.to, wish.title)

    def _on_ack(self, sid: str, *arguments: Any) -> None:
        """Frequent, so quick; a malformed one acknowledges nothing, and the window does the rest."""
        viewer = self._gate.there.get(sid)
        try:
            wish = msgspec.convert(arguments[0] if arguments else None, Ack)
        except (msgspec.ValidationError, RecursionError):
            return
        if viewer is not None and viewer.run == wish.run:
            self._backend.acknowledge(viewer, wish.head_seq)

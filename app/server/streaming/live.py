"""The Socket.IO namespace `/live`: validate viewers' events, pass them to the backend and acknowledge them."""

from __future__ import annotations

from collections.abc import Callable
from typing import Annotated, Any, Literal, NamedTuple, Protocol

import msgspec

from app.i18n import translate
from app.server.common.errors import with_operator_hint
from app.server.streaming.hub import Viewer
from app.server.streaming.validation import ID_MAX, EventDispatcher, Response, Server, is_id, token_of

NAMESPACE = "/live"
CAPTION_MAX = 500
"""The maximum length of a caption, and of its title, in characters."""
SPEED_MIN, SPEED_MAX = 0.05, 100.0
SLOW_MOTION_MIN = 0.01


class Join(msgspec.Struct):
    """Subscribe to a run, optionally resuming after a known entry."""

    run: str
    after_seq: int | None = None
    digest: str | None = None
    token: str | None = None


class Ack(msgspec.Struct):
    """Acknowledge the frames up to `head_seq`."""

    run: str
    head_seq: int


class SubmitCommand(msgspec.Struct):
    """Submit a command. id: its idempotency key."""

    run: str
    id: str
    command: dict[str, Any]


class SetPace(msgspec.Struct):
    """Play, pause, change the speed or advance one step. A number as `step` advances to that entry."""

    run: str
    playing: bool | None = None
    speed: float | None = None
    step: Literal["entry", "message", "landmark"] | int | None = None


class SetSlowMotion(msgspec.Struct):
    """Limit the speed for a few seconds, without changing the run's own. A speed of 0 ends the limit."""

    run: str
    speed: float


class Say(msgspec.Struct):
    """Show a caption to the run's other viewers."""

    run: str
    text: str
    title: str = ""
    holds: bool = False


class DemoPlace(msgspec.Struct):
    """The step of a demo, counted from 1, that a presenter shows, plays towards, or has left on a detour."""

    id: Annotated[str, msgspec.Meta(max_length=105)]
    step: Annotated[int, msgspec.Meta(ge=1, le=1_000)]
    moving: bool = False
    detour: bool = False


class Move(msgspec.Struct):
    """Announce that the presenter has moved to another run."""

    run: str
    to: str
    title: str = ""
    demo: DemoPlace | None = None


class Identity(NamedTuple):
    """What a token grants; see `Viewer`."""

    driver: bool
    scope: str = ""
    student: str = ""


class Backend(Protocol):
    """Handles viewers' requests. Return values are sent as Socket.IO acknowledgements."""

    def role(self, token: str | None) -> str:
        """Return a token's role: "drive", "watch" or ""."""
        ...

    def scope(self, token: str | None) -> str:
        """Return the ID of the run that an embed token can read, or "" for any other token."""
        ...

    def student(self, token: str | None) -> str:
        """Return the ID of the student with this token, or ""."""
        ...

    def authorize_student(self, student: str, run: str, to_change: bool) -> Response:
        """Return `{ok: true, driver}` if the student may read the run, or change it, and otherwise a rejection.

        student: "" for the watch token.
        """
        ...

    def describe_access(self, viewer: Viewer, run: Response) -> Response:
        """Return what the header of a viewer that has joined a run shows about its owner."""
        ...

    def viewer_connected(self, sid: str, driver: bool) -> Viewer: ...

    def viewer_disconnected(self, sid: str) -> None: ...

    def join(self, viewer: Viewer, run: str, after_seq: int | None, digest: str | None) -> Response: ...

    def leave(self, viewer: Viewer) -> Response: ...

    def acknowledge(self, viewer: Viewer, head_seq: int) -> None: ...

    def submit_command(self, run: str, id: str, command: dict[str, Any], student: str = "") -> Response: ...

    def set_pace(
        self, run: str, playing: bool | None, speed: float | None, step: str | int | None
    ) -> Response: ...

    def set_slow_motion(self, run: str, speed: float) -> Response: ...

    def send_caption(self, viewer: Viewer, title: str, text: str, holds: bool) -> Response: ...

    def move(
        self, viewer: Viewer, run: str, to: str, title: str, demo: dict[str, Any] | None
    ) -> Response: ...

    def refusal(self, code: str, **fields: str | int) -> Response:
        """Return `{ok: false, refused: {code, fields, sentence}}`."""
        ...


class LiveEvents:
    """The handlers of `/live`. Invalid input gets an error response and does not affect other viewers."""

    def __init__(self, server: Server, backend: Backend, events_per_second: int) -> None:
        self._backend = backend
        self._gate: EventDispatcher[Viewer] = EventDispatcher(server, NAMESPACE, backend, events_per_second)
        for event, payload_type, handler in (
            ("join", Join, self._on_join),
            ("command", SubmitCommand, self._driver_only(self._on_command)),
            ("pace", SetPace, self._driver_only(self._on_pace)),
            ("slow_motion", SetSlowMotion, self._driver_only(self._on_slow_motion)),
            ("say", Say, self._driver_only(self._on_say)),
            ("move", Move, self._driver_only(self._on_move)),
            ("leave", None, self._on_leave),
        ):
            self._gate.on(event, payload_type, handler)
        server.on("ack", self._on_ack, namespace=NAMESPACE)
        server.on("connect", self._on_connect, namespace=NAMESPACE)
        server.on("disconnect", self._on_disconnect, namespace=NAMESPACE)

    def _driver_only(self, handler: Callable[[Viewer, Any], Response]) -> Callable[[Viewer, Any], Response]:
        def guarded(viewer: Viewer, params: Any) -> Response:
            if viewer.student:
                allowed = self._backend.authorize_student(viewer.student, params.run, True)
                return handler(viewer, params) if allowed["ok"] else allowed
            if not viewer.driver:
                return self._backend.refusal("watch-only")
            response = handler(viewer, params)
            if refused := response.get("refused"):
                refused["sentence"] = with_operator_hint(refused["code"], refused["sentence"])
            return response

        return guarded

    def _authenticate(self, token: str | None) -> Identity | None:
        """Return what a token grants, or None if it is invalid."""
        if role := self._backend.role(token):
            return Identity(role == "drive")
        identity = Identity(False, self._backend.scope(token), self._backend.student(token))
        return identity if identity.scope or identity.student else None

    def _on_connect(self, sid: str, environ: dict[str, Any], auth: Any = None) -> None:
        self._gate.connect(sid, auth)
        granted = self._authenticate(token_of(environ, auth))
        if granted is None:
            from socketio.exceptions import ConnectionRefusedError as Refusal

            self._gate.disconnect(sid)
            raise Refusal(self._backend.refusal("token-unknown")["refused"]["sentence"])
        viewer = self._backend.viewer_connected(sid, granted.driver)
        viewer.scope, viewer.student = granted.scope, granted.student
        self._gate.clients[sid] = viewer

    def _on_disconnect(self, sid: str, _reason: Any = None) -> None:
        self._gate.disconnect(sid)
        self._backend.viewer_disconnected(sid)

    def _on_join(self, viewer: Viewer, params: Join) -> Response:
        current = Identity(viewer.driver, viewer.scope, viewer.student)
        granted = current if params.token is None else self._authenticate(params.token)
        if granted is None:
            return self._backend.refusal("token-unknown")
        driver, scope, student = granted
        if scope and scope != params.run:
            return self._backend.refusal("token-scope")
        if student or not (driver or scope):
            allowed = self._backend.authorize_student(student, params.run, False)
            if not allowed["ok"]:
                return allowed
            driver = allowed["driver"]
        viewer.driver, viewer.scope, viewer.student = driver, scope, student
        response = self._backend.join(viewer, params.run, params.after_seq, params.digest)
        if response["ok"]:
            response["access"] = self._backend.describe_access(viewer, response["run"])
        else:
            # The viewer is still in its earlier run, which the new identity may have no right to.
            viewer.driver, viewer.scope, viewer.student = current
        return {**response, "driver": viewer.driver}

    def _on_leave(self, viewer: Viewer, _params: None) -> Response:
        return self._backend.leave(viewer)

    def _on_command(self, viewer: Viewer, params: SubmitCommand) -> Response:
        if not is_id(params.id):
            return self._backend.refusal("id-length", most=ID_MAX)
        return self._backend.submit_command(params.run, params.id, params.command, viewer.student)

    def _on_pace(self, viewer: Viewer, params: SetPace) -> Response:
        if params.speed is not None and not SPEED_MIN <= params.speed <= SPEED_MAX:
            return self._backend.refusal("speed-range", speed=str(params.speed))
        return self._backend.set_pace(params.run, params.playing, params.speed, params.step)

    def _on_slow_motion(self, viewer: Viewer, params: SetSlowMotion) -> Response:
        if params.speed != 0 and not SLOW_MOTION_MIN <= params.speed <= 1:
            return self._backend.refusal("slow-motion-range", speed=str(params.speed))
        return self._backend.set_slow_motion(params.run, params.speed)

    def _check_captions(self, event: str, *texts: str) -> Response | None:
        """Return a rejection if a text is too long, or cannot be encoded for the other viewers."""
        if max(map(len, texts)) > CAPTION_MAX:
            return self._backend.refusal("caption-length", most=CAPTION_MAX)
        try:
            "".join(texts).encode()
        except UnicodeEncodeError as error:
            problem = translate("error-surrogate", character=ascii(error.object[error.start]))
            return self._backend.refusal("event-malformed", event=event, problem=problem)
        return None

    def _on_say(self, viewer: Viewer, params: Say) -> Response:
        if rejection := self._check_captions("say", params.text, params.title):
            return rejection
        if viewer.run != params.run:
            return self._backend.refusal("not-joined", run=params.run[:ID_MAX])
        return self._backend.send_caption(viewer, params.title, params.text, params.holds)

    def _on_move(self, viewer: Viewer, params: Move) -> Response:
        # Viewers follow a move, and a student must not steer the lecturer's screen.
        if viewer.student:
            return self._backend.refusal("lecturer-only")
        if rejection := self._check_captions("move", params.title):
            return rejection
        return self._backend.move(
            viewer, params.run, params.to, params.title, msgspec.to_builtins(params.demo)
        )

    def _on_ack(self, sid: str, *arguments: Any) -> None:
        """Record an acknowledgement. This is a hot path: a malformed one is ignored, and the viewer eventually lags."""
        viewer = self._gate.clients.get(sid)
        try:
            params = msgspec.convert(arguments[0] if arguments else None, Ack)
        except msgspec.ValidationError, RecursionError:
            return
        if viewer is not None and viewer.run == params.run:
            self._backend.acknowledge(viewer, params.head_seq)

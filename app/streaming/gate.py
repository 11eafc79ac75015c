"""Events of one Socket.IO namespace: only what can be worked with reaches a handler, and everybody gets an answer."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Generic, Protocol, TypeVar

import msgspec
from limits import RateLimitItemPerSecond
from limits.storage import MemoryStorage
from limits.strategies import FixedWindowRateLimiter
from socketio import Server
from werkzeug import Request

from app.words.language import ENGLISH, language_of, speak

COOKIE = "synod_token"
ID_MAX = 64

Answer = dict[str, Any]
T = TypeVar("T")


class Refusing(Protocol):
    """Whoever knows the words."""

    def refusal(self, code: str, **fields: str | int) -> Answer:
        """`{ok: false, refused: {code, fields, sentence}}`."""
        ...


class Gate(Generic[T]):
    """there: who is connected, by the id of their line."""

    def __init__(self, server: Server, namespace: str, backend: Refusing, events_per_second: int) -> None:
        self.there: dict[str, T] = {}
        self._server, self._namespace, self._backend = server, namespace, backend
        self._languages: dict[str, str] = {}
        self._events: list[str] = []
        self._limit = RateLimitItemPerSecond(events_per_second)
        self._limiter = FixedWindowRateLimiter(MemoryStorage())
        server.on("*", self._on_unknown, namespace=namespace)

    def on(self, event: str, shape: type[Any] | None, handler: Callable[[T, Any], Answer]) -> None:
        """Have an event of this shape handled."""
        self._events.append(event)
        self._server.on(event, self._guarded(event, shape, handler), namespace=self._namespace)

    def greet(self, sid: str, auth: Any) -> None:
        """Somebody connects, and is answered in their language."""
        language = language_of(str(auth.get("lang"))) if isinstance(auth, dict) else ""
        self._languages[sid] = language or ENGLISH
        speak(language or ENGLISH)

    def part(self, sid: str) -> None:
        """They are gone, or were not let in."""
        self.there.pop(sid, None)
        self._languages.pop(sid, None)

    def _on_unknown(self, event: str, sid: str, *arguments: Any) -> Answer:
        """An event of a name we do not know; `garbage` is what `packets` makes of a packet it cannot read."""
        answer = self._backend.refusal("event-unknown", event=event[:40], allowed=", ".join(self._events))
        if event == "garbage" and arguments:
            answer = self._backend.refusal("packet-malformed", problem=str(arguments[0])[:200])
        self._server.emit("refused", answer["refused"], to=sid, namespace=self._namespace)
        return answer

    def _guarded(
        self, event: str, shape: type[Any] | None, handler: Callable[[T, Any], Answer]
    ) -> Callable[..., Answer]:
        """The handler, called only with what it can work with."""

        def guarded(sid: str, *arguments: Any) -> Answer:
            who = self.there.get(sid)
            speak(self._languages.get(sid, ENGLISH))
            if who is None:
                return self._backend.refusal("not-connected")
            if not self._limiter.hit(self._limit, sid):
                return self._backend.refusal("too-fast", most=self._limit.amount)
            if shape is None:
                return handler(who, None)
            try:
                wish = msgspec.convert(arguments[0] if arguments else None, shape)
            except (msgspec.ValidationError, RecursionError) as error:
                return self._backend.refusal("event-malformed", event=event, problem=str(error))
            return handler(who, wish)

        return guarded


def is_id(id: str) -> bool:
    """Whether a command can be called so."""
    return 1 <= len(id) <= ID_MAX and id.isascii() and id.isprintable() and " " not in id


def token_of(environ: dict[str, Any], auth: Any) -> str | None:
    """The token that somebody connects with: given, or in their cookie."""
    token = auth.get("token") if isinstance(auth, dict) else None
    if isinstance(token, str):
        return token
    return Request(environ, populate_request=False).cookies.get(COOKIE)

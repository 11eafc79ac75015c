"""The entry point of the web worker. `static/src/engine/worker.ts` passes it the page's messages."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextvars import Context
from functools import partial
from pathlib import Path
from secrets import token_bytes
from typing import Any

import msgspec
from msgspec import Struct

from app.browser.host import BrowserHost
from app.browser.pools import JobWorker
from app.browser.routes import Routes
from app.browser.sockets import Sockets
from app.browser.storage import ChangedPages
from app.environment.config import Settings
from app.history.signing import KEY_BYTES
from app.i18n import translate
from app.server.service import Synod
from app.server.streaming.live import LiveEvents
from app.server.viewers import ViewerService

DATABASE = "synod.sqlite"
SAVE_INTERVAL_S = 1.0
LIMITS: dict[str, Any] = {
    "retain_bytes": 30_000_000,
    "runs_max": 30,
    "unload_after_s": 60.0,
    "unwatched_pause_s": 60.0,
    "search_workers": 1,
}
"""The database and the runs share a tab's memory, and often a phone's battery."""


class Request(Struct, tag="request", tag_field="kind"):
    """An HTTP request. Its reply is `[status, headers, body]`."""

    id: str
    method: str
    target: str
    headers: dict[str, str] = {}
    body: bytes = b""


class Event(Struct, tag="event", tag_field="kind"):
    """An event of the socket `sid`, including `connect` and `disconnect`. With an ID, its acknowledgement is replied."""

    sid: str
    event: str
    data: Any = None
    id: str = ""


Post = Callable[[str, str, bytes], None]
"""Receives a message's kind, its recipient and its content as MessagePack. The kinds are:

event: for a socket. reply: to the message with this ID. reply-when-saved: the same, once the last `save` is stored.
save: `storage.Changes`. start-job, kill-job: for the second worker.
"""


class Engine:
    """The services of one browser. folder: holds the database, if one was saved. Raises DatabaseError."""

    def __init__(self, folder: str, post: Post) -> None:
        self._post, self._saved_s = post, 0.0
        self._job_worker = JobWorker(partial(post, "start-job", ""), partial(post, "kill-job", "", b""))
        self._host, self._sockets = BrowserHost(self._job_worker), Sockets(partial(post, "event"))
        file, key = Path(folder, DATABASE), Path(folder, "key")
        # Only this site's own scripts can write its storage, so snapshots need no secret key.
        key.write_bytes(bytes(KEY_BYTES))
        self._pages = ChangedPages(file)
        self.synod = synod = Synod(
            Settings(database_url=f"sqlite:///{file}", key_file=str(key), **LIMITS), self._host
        )
        self.routes = Routes(synod)
        synod.runs.hub.transport = self._sockets
        LiveEvents(self._sockets, ViewerService(synod.runs, synod.classroom), events_per_second=0)
        synod.start()
        synod.runs.secret = token_bytes(
            KEY_BYTES
        )  # Placeholders do need one, because they leave the browser.
        # The first formatted message loads Fluent, which would delay the first command.
        translate("error-busy", count=1)

    def receive(self, encoded: bytes | memoryview) -> None:
        """Handle a `Request` or an `Event`. As on a server, a change is stored before it is acknowledged."""
        message: Request | Event = msgspec.msgpack.decode(encoded, type=Request | Event)
        reply: Any
        if isinstance(message, Request):
            reply = Context().run(
                self.routes.request, message.method, message.target, message.headers, message.body
            )
            writes = message.method != "GET"
        else:
            reply = Context().run(self._sockets.receive, message.sid, message.event, message.data)
            writes = message.event in ("command", "pace")
        if writes:
            self._save()
        if message.id:
            self._post("reply-when-saved" if writes else "reply", message.id, msgspec.msgpack.encode(reply))

    def finish_job(self, response: bytes | memoryview) -> None:
        """Accept the second worker's response."""
        self._job_worker.finish(bytes(response))

    def turn(self) -> float:
        """Do the work that is due. Return the seconds after which to call this again, unless a message comes first."""
        idle_s = self._host.turn()
        if time.monotonic() >= self._saved_s + SAVE_INTERVAL_S:
            self._save()
        return min(idle_s, SAVE_INTERVAL_S)

    def _save(self) -> None:
        self._saved_s = time.monotonic()
        if (changes := self._pages.take()) is not None:
            self._post("save", "", msgspec.msgpack.encode(changes))

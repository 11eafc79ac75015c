"""One client for each host of the services: a server process, and the web worker's `Engine` under this Python."""

from __future__ import annotations

import json
from pathlib import Path
from uuid import uuid4

import msgspec
import requests

from app.browser.engine import DATABASE, Engine
from app.browser.jobs import respond
from app.browser.storage import PAGE_BYTES
from tests.patience import PATIENCE_S, eventually
from tests.streaming.viewers import ViewerClient
from tests.support.server import ServerProcess


class HostClient:
    """Subclasses implement `fetch`, `emit`, `head_seq` (of the frames received) and `crash` (with a restart)."""

    def call(self, method, path, body=None, status=None, language="en"):
        headers = {"Accept-Language": language, "Content-Type": "application/json"}
        code, content = self.fetch(
            method, f"/api/v1{path}", headers, b"" if body is None else json.dumps(body).encode()
        )
        assert code == status if status else code < 300, content
        return json.loads(content)

    def get(self, path, **options):
        return self.call("GET", path, **options)

    def post(self, path, **body):
        return self.call("POST", path, body)

    def download(self, path):
        status, content = self.fetch("GET", f"/api/v1{path}", {}, b"")
        assert status == 200, content
        return content

    def command(self, run, **command):
        return self.post(f"/runs/{run}/commands", id=uuid4().hex, command=command)

    def play_to(self, run, seconds):
        self.post(f"/runs/{run}/pace", speed=100, until=f"{seconds}s")
        eventually(lambda: self.get(f"/runs/{run}")["now_us"] >= seconds * 1e6, f"{seconds} s have passed")
        return self.get(f"/runs/{run}")

    def paused_run(self, scenario="classroom", seconds=3):
        run = self.post("/runs", scenario=scenario, seed=7, playing=False)["run"]
        self.play_to(run, seconds)
        return run

    def finished(self, path):
        eventually(lambda: self.get(path)["state"] != "running", f"{path} has finished")
        return self.get(path)


class ServerClient(HostClient):
    def __init__(self, server: ServerProcess):
        self.server, self._viewer = server, None

    def fetch(self, method, target, headers, body):
        response = requests.request(
            method, self.server.url + target, headers=headers, data=body, timeout=PATIENCE_S
        )
        return response.status_code, response.content

    def emit(self, event, **data):
        self._viewer = self._viewer or ViewerClient(self.server.url, "").connect()
        self._viewer.run = data["run"]
        return self._viewer.call(event, data)

    def head_seq(self):
        return self._viewer.head_seq

    def close(self):
        if self._viewer is not None:
            self._viewer.close()
        self._viewer = None

    def crash(self):
        self.close()
        self.server.kill()
        self.server.start()


class WorkerClient(HostClient):
    """Speaks the web worker's messages. Subclasses implement `exchange`, and pass socket events to `on_event`."""

    connected, last_seq, frames = False, -1, 0

    def fetch(self, method, target, headers, body):
        status, _, content = self.exchange(
            kind="request", method=method, target=target, headers=headers, body=body
        )
        return status, content

    def emit(self, event, **data):
        if not self.connected:
            self.connected = True
            self.exchange(kind="event", sid="viewer", event="connect", data={})
        return self.exchange(kind="event", sid="viewer", event=event, data=data)

    def on_event(self, packet):
        event, data = msgspec.msgpack.decode(packet)
        if event in ("frame", "reset"):
            self.run, self.last_seq = data["run"], data["head_seq"] if event == "frame" else data["seq"]

    def head_seq(self):
        self.emit("ack", run=self.run, head_seq=self.last_seq)
        return self.last_seq


class LocalWorker(WorkerClient):
    """Plays the part of `worker.ts`. After each message, the engine has a turn and the job worker does one job.

    stored: the pages that the browser would have stored.
    """

    def __init__(self, folder: Path):
        self.folder, self.stored, self.kinds = folder, {}, []
        self._start()

    def _start(self):
        self.connected, self._job, home = False, None, self.folder / uuid4().hex
        home.mkdir()
        self.file = home / DATABASE
        if self.stored:
            self.file.write_bytes(self.stored_file())
        self.engine = Engine(str(home), self._post)

    def stored_file(self):
        assert all(len(page) == PAGE_BYTES for page in self.stored.values())
        return b"".join(self.stored[number] for number in range(1, len(self.stored) + 1))

    def _post(self, kind, to, content):
        self.kinds.append(kind)
        if kind == "event":
            self.on_event(content)
        elif kind == "save":
            changes = msgspec.msgpack.decode(content)
            pages = self.stored | dict(changes["pages"])
            self.stored = {number: page for number, page in pages.items() if number <= changes["count"]}
        elif kind.startswith("reply"):
            self._reply = msgspec.msgpack.decode(content)
        else:
            self._job = content

    def exchange(self, **message):
        self.engine.turn()
        if job := self._job:
            self._job = None
            self.engine.finish_job(respond(job))
        self.engine.receive(msgspec.msgpack.encode(message | {"id": "1"}))
        return self._reply

    def close(self):
        self.engine.synod.stop()

    def crash(self):
        stored = self.stored
        self.close()
        self.stored = stored
        self._start()

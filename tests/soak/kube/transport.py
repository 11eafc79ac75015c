"""Send HTTP requests for one run, and report failures as values."""

from __future__ import annotations

import json
import urllib.error
import urllib.request
import uuid
from http.client import HTTPException
from typing import Any, NamedTuple

from tests.patience import PATIENCE_S

JSON = "application/json"


class Response(NamedTuple):
    """status: 0 if the connection failed or timed out."""

    status: int
    body: Any

    @property
    def ok(self) -> bool:
        return 200 <= self.status < 300

    @property
    def rejected(self) -> bool:
        return 400 <= self.status < 500


class Endpoint:
    """The Kubernetes API and the REST API of one run."""

    def __init__(self, url: str, run: str) -> None:
        self._url, self._run = url, run

    def kubernetes(self, method: str, path: str, body: Any = None, content_type: str = JSON) -> Response:
        """Send a request to the Kubernetes API."""
        return _send(method, f"{self._url}/k8s/{self._run}{path}", body, content_type)

    def get(self, path: str = "") -> Response:
        """Read a resource of the run from the REST API."""
        return _send("GET", f"{self._url}/api/v1/runs/{self._run}{path}", None, JSON)

    def is_playing(self) -> bool:
        """Return whether the server responds and the run is advancing."""
        run = self.get()
        live = run.ok and run.body["state"] == "live" and run.body["rebuilding"] is None
        return live and run.body["playing"] and not run.body["waiting"]

    def command(self, command: dict[str, Any]) -> Response:
        """Submit a command, once."""
        body = {"id": uuid.uuid4().hex, "command": command}
        return _send("POST", f"{self._url}/api/v1/runs/{self._run}/commands", body, JSON)


def _send(method: str, url: str, body: Any, content_type: str) -> Response:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(url, data, {"Content-Type": content_type, "Accept": JSON}, method=method)
    try:
        try:
            response = urllib.request.urlopen(request, timeout=PATIENCE_S)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            return Response(response.status, json.load(response))
    except (OSError, HTTPException, json.JSONDecodeError) as error:
        return Response(0, repr(error))

"""`kubectl logs`."""

from __future__ import annotations

from collections.abc import Iterator

from flask import Response

from app.kubeapi.client import Client
from app.kubeapi.containers import ContainerLog
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.responses import StreamResponse

POLL_S = 0.5


def log(client: Client, request: KubeRequest) -> Response:
    """Serve a container's log, and stream new lines if `follow` is set. Raises ApiError."""
    container, with_timestamps = request.query.get("container", ""), request.flag("timestamps")
    source = ContainerLog(client, request.name, request.namespace, container, request.flag("previous"))

    def read_lines() -> list[str]:
        return [
            f"{client.cache.clock.text(source.started_us + at_us)} {text}" if with_timestamps else text
            for at_us, text in source.read()
        ]

    lines = read_lines()
    if request.query.get("tailLines") is not None:
        lines = lines[len(lines) - min(len(lines), request.number("tailLines")) :]
    if not request.flag("follow"):
        return Response("".join(lines), content_type="text/plain")

    def follow() -> Iterator[str]:
        yield "".join(lines)
        while not source.ended and not client.cache.ended:
            client.cache.wait_for_change(client.cache.version, POLL_S)
            yield "".join(read_lines())

    return StreamResponse(follow(), "text/plain")

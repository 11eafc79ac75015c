"""`kubectl logs`."""

from __future__ import annotations

from collections.abc import Iterator

from flask import Response

from app.kubeapi.client import Client
from app.kubeapi.containers import container_of, lines
from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.http.responses import Flushed
from app.kubeapi.resources import Resource
from app.orchestration.status import ApiError

LOOK_S = 1.0


def log(client: Client, asked: KubeRequest, resource: Resource) -> Response:
    """What a container has written; with `follow` also what it still writes. Raises: ApiError."""
    container, previous = asked.query.get("container", ""), asked.says("previous")
    stamped, tail = asked.says("timestamps"), asked.query.get("tailLines")

    def written() -> list[str]:
        pod = client.get(resource, asked.namespace, asked.name)
        return [f"{when} {text}" if stamped else text for when, text in lines(pod, container, previous)]

    container_of(client.get(resource, asked.namespace, asked.name), container)
    found = written()
    shown = found if tail is None else found[len(found) - min(len(found), asked.number("tailLines")) :]
    if not asked.says("follow"):
        return Response("".join(f"{line}\n" for line in shown), content_type="text/plain")

    def followed() -> Iterator[str]:
        seen = len(found)
        yield "".join(f"{line}\n" for line in shown)
        while not client.cache.ended:
            try:
                now = written()
            except ApiError:
                return
            if now[seen:]:
                yield "".join(f"{line}\n" for line in now[seen:])
                seen = len(now)
            if now and "exited with code" in now[-1]:
                return
            client.cache.wait_beyond(client.cache.version, LOOK_S)

    return Flushed(followed(), "text/plain")

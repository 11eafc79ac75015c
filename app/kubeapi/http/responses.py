"""Answers as clients want them: whole objects, tables, or metadata alone."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

import msgspec
from flask import Response, request

from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.resources import Resource
from app.kubeapi.tables import partial, table

Document = dict[str, Any]


class Flushed(Response):
    """A stream whose headers are sent at once: a client that waits for changes waits for these first."""

    def __init__(self, lines: Iterable[bytes] | Iterable[str], kind: str) -> None:
        super().__init__(lines, content_type=kind)
        # What is compressed comes in lumps.
        request.environ.pop("HTTP_ACCEPT_ENCODING", None)

    def __call__(self, environ: Any, start_response: Any) -> Iterable[bytes]:
        body, status, headers = self.get_wsgi_response(environ)
        start_response(status, headers)(b"")
        return body


def plain(document: Any, code: int = 200, kind: str = "application/json") -> Response:
    """A document as JSON."""
    return Response(msgspec.json.encode(document), code, content_type=kind)


def with_warnings(response: Response, warnings: Iterable[str]) -> Response:
    """Add `Warning` headers. They can quote user text: control characters are escaped, and the rest is sent as UTF-8."""
    for warning in warnings:
        printable = "".join(one if one.isprintable() else ascii(one)[1:-1] for one in warning)
        quoted = printable.replace("\\", "\\\\").replace('"', '\\"')
        response.headers.add("Warning", f'299 - "{quoted}"'.encode().decode("latin-1"))
    return response


def shown(asked: KubeRequest, resource: Resource, thing: Document, code: int = 200) -> Response:
    """One object, in the form that was asked for."""
    if asked.as_table:
        version = thing["metadata"].get("resourceVersion", "")
        return plain(
            table(resource, [thing], version, asked.query.get("includeObject", "Metadata"), api=asked.api),
            code,
        )
    return plain(partial(thing) if asked.as_partial else thing, code)


def former(asked: KubeRequest, resource: Resource) -> Callable[[Document, bool], Document]:
    """What makes the object of a watch's event; the columns go with the first of them."""
    include = asked.query.get("includeObject", "Metadata")

    def form(thing: Document, first: bool) -> Document:
        if asked.as_table:
            return table(resource, [thing], thing["metadata"]["resourceVersion"], include, first, asked.api)
        return partial(thing) if asked.as_partial else thing

    return form

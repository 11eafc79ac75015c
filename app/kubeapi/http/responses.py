"""Format responses as the client requests: full objects, tables or metadata only."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import takewhile
from typing import Any

import msgspec
from flask import Response, request

from app.kubeapi.http.kube_request import KubeRequest
from app.kubeapi.resources import Resource
from app.kubeapi.tables import partial, table

Document = dict[str, Any]


class StreamResponse(Response):
    """A streamed response that sends its headers immediately, since a watching client blocks until it has them."""

    def __init__(self, lines: Iterable[bytes] | Iterable[str], kind: str) -> None:
        super().__init__(lines, content_type=kind)
        # Compression would buffer the stream.
        request.environ.pop("HTTP_ACCEPT_ENCODING", None)

    def continue_while(self, is_allowed: Callable[[], bool]) -> None:
        """End the stream once the client has lost its access. An idle stream yields empty chunks to be checked."""
        self.response = filter(None, takewhile(lambda _chunk: is_allowed(), self.iter_encoded()))

    def __call__(self, environ: Any, start_response: Any) -> Iterable[bytes]:
        body, status, headers = self.get_wsgi_response(environ)
        start_response(status, headers)(b"")
        return body


def json_response(document: Any, code: int = 200, kind: str = "application/json") -> Response:
    """Return a document as a JSON response."""
    return Response(msgspec.json.encode(document), code, content_type=kind)


def with_warnings(response: Response, warnings: Iterable[str]) -> Response:
    """Add `Warning` headers. They can quote user text: control characters are escaped, and the rest is sent as UTF-8."""
    for warning in warnings:
        printable = "".join(
            character if character.isprintable() else ascii(character)[1:-1] for character in warning
        )
        quoted = printable.replace("\\", "\\\\").replace('"', '\\"')
        response.headers.add("Warning", f'299 - "{quoted}"'.encode().decode("latin-1"))
    return response


def object_response(
    request: KubeRequest, resource: Resource, document: Document, code: int = 200
) -> Response:
    """Return one object in the requested format."""
    if request.as_table:
        version = document["metadata"].get("resourceVersion", "")
        return json_response(
            table(
                resource,
                [document],
                version,
                request.query.get("includeObject", "Metadata"),
                api=request.table_version,
            ),
            code,
        )
    return json_response(partial(document) if request.as_partial else document, code)


def watch_formatter(request: KubeRequest, resource: Resource) -> Callable[[Document, bool], Document]:
    """Return the formatter for the objects of watch events. Only the first event carries the column definitions."""
    include = request.query.get("includeObject", "Metadata")

    def format_object(document: Document, first: bool) -> Document:
        if request.as_table:
            return table(
                resource,
                [document],
                document["metadata"]["resourceVersion"],
                include,
                first,
                request.table_version,
            )
        return partial(document) if request.as_partial else document

    return format_object

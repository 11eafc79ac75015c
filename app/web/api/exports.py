"""REST routes to export a run in formats for other tools."""

from __future__ import annotations

import errno
import json
from collections.abc import Iterable, Iterator
from logging import Logger
from pathlib import Path
from typing import Any

import msgspec
from flask import Response, current_app, request
from pydantic import BaseModel, Field

from app.history.exports import EXPORTS, check_export
from app.history.whole_reader import EntriesLostError
from app.i18n import translate_code
from app.server.common.errors import RefusedError
from app.server.files.exporting import export_chunks, export_warnings
from app.server.jobs.job import EXPORT
from app.server.service import Synod
from app.web.access import role_on
from app.web.api import blueprint
from app.web.api.models import Query, RunPath, Seq
from app.web.route_access import Access, Grant, Permission

FILES = {
    f"{export.file_label or name}{suffix}": name
    for name, export in EXPORTS.items()
    for suffix in export.writers
}
"""Maps a file name to the name of its export."""
MIME_TYPES = {
    ".csv": "text/csv",
    ".jsonl": "application/jsonl",
    ".json": "application/json",
    ".html": "text/html",
    ".sqlite": "application/vnd.sqlite3",
}


class ExportPath(RunPath):
    file: str = Field(max_length=64, description="a file name from GET /exports, such as pods.csv")


class ExportQuery(Query):
    """An inclusive range of virtual time. include_notes: add notes and speaker notes to the page; needs the drive role."""

    from_us: Seq = 0
    to_us: Seq | None = None
    include_notes: bool = False


class ExportModel(BaseModel):
    file: str
    about: str


class Exports(BaseModel):
    exports: list[ExportModel]


def _export_name(synod: Synod, path: ExportPath) -> str:
    """Return the export that writes a file. Raises RefusedError if there is none, or it cannot write this run."""
    if path.file not in FILES:
        raise RefusedError("export-unknown", 404, file=path.file, allowed=", ".join(FILES))
    name = FILES[path.file]
    rejection = check_export(name, msgspec.msgpack.decode(synod.runs.reader.keyframe(path.run).view))
    if rejection is not None:
        raise RefusedError(rejection.code, 422, **rejection.fields)
    return name


def _require_chunked_encoding() -> None:
    """Reject HTTP/1.0, in which a download that has broken off looks whole."""
    if request.environ.get("SERVER_PROTOCOL") == "HTTP/1.0":
        raise RefusedError("export-http-version", 426)


def _breaking_off(chunks: Iterable[Any], logger: Logger) -> Iterator[Any]:
    """Log why a download cannot be finished, and drop its connection. The status has already been sent."""
    try:
        yield from chunks
    except (EntriesLostError, OSError) as error:
        logger.warning("a download was broken off: %s", error)
        # WSGI servers close the connection on this error, without the final chunk and without a traceback.
        raise ConnectionResetError(errno.ECONNRESET, str(error)) from error


def exports_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("exports", "Exports of runs in formats for other tools.")

    @api.get("/exports", responses={200: Exports})
    @Access(Permission.WATCH, Grant.READ)
    def list_exports() -> dict[str, Any]:
        """List the export formats."""
        available = {file: name for file, name in FILES.items() if EXPORTS[name].is_available}
        return {
            "exports": [
                {"file": file, "about": translate_code("export", name)} for file, name in available.items()
            ]
        }

    @api.get(
        "/runs/<run>/exports/<file>", responses={200: {"content": {mime: {} for mime in MIME_TYPES.values()}}}
    )
    @Access(Permission.READ_RUN, Grant.READ, job=EXPORT)
    def export_run(path: ExportPath, query: ExportQuery) -> Response:
        """Export a run, or a time range of it, as a file. The response is streamed.

        A download that cannot be finished breaks off. The header `Synod-Warnings` is a JSON array of sentences about
        the part of the range that the run has lost. A range that it has no part of is rejected.
        """
        _require_chunked_encoding()
        synod.runs.flush_run(path.run)
        if query.include_notes and role_on(path.run) != "drive":
            raise RefusedError("watch-only", 403)
        name = _export_name(synod, path)
        suffix = Path(path.file).suffix
        reader, stored = synod.runs.reader, synod.runs.stored(path.run)
        span = (query.from_us, query.to_us)
        warnings = export_warnings(reader, stored, *span)
        chunks = export_chunks(
            reader, stored, name, suffix, *span, reader.throttle.begin(), query.include_notes
        )
        response = Response(
            _breaking_off(chunks, current_app.logger), mimetype=MIME_TYPES.get(suffix, "text/plain")
        )
        if warnings:
            response.headers["Synod-Warnings"] = json.dumps(warnings)
        response.headers["Content-Disposition"] = f'attachment; filename="{path.run}-{path.file}"'
        return response

    return api

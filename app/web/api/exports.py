"""Runs as files for other programs."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import msgspec
from flask import Response
from pydantic import BaseModel, Field

from app.exports import EXPORTS, why_not
from app.server.errors import RefusedError
from app.server.saving import saved
from app.server.service import Synod
from app.web.access import run_readers, watchers
from app.web.api import blueprint
from app.web.api.models import Query, RunPath, Seq
from app.words import word

FILES = {f"{one.called or name}{ending}": name for name, one in EXPORTS.items() for ending in one.endings}
"""File -> the export that it is."""
MIMES = {".csv": "text/csv", ".jsonl": "application/jsonl", ".json": "application/json", ".html": "text/html"}


class ExportPath(RunPath):
    file: str = Field(max_length=64, description="one of /exports, e.g. pods.csv")


class ExportQuery(Query):
    """A span of virtual time, its ends included."""

    from_us: Seq = 0
    to_us: Seq | None = None


class ExportModel(BaseModel):
    file: str
    about: str


class Exports(BaseModel):
    exports: list[ExportModel]


def exports_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("exports", "Runs as files for other programs.")

    @api.get("/exports", responses={200: Exports})
    @watchers
    def list_exports() -> dict[str, Any]:
        """What a run can be saved as."""
        there = {file: name for file, name in FILES.items() if EXPORTS[name].is_there}
        return {"exports": [{"file": file, "about": word("export", name)} for file, name in there.items()]}

    @api.get(
        "/runs/<run>/exports/<file>", responses={200: {"content": {mime: {} for mime in MIMES.values()}}}
    )
    @run_readers
    def export_run(path: ExportPath, query: ExportQuery) -> Response:
        """A run, or a stretch of it, as a file. It comes piece by piece, however long the run is."""
        synod.settle(path.run)
        if path.file not in FILES:
            raise RefusedError("export-unknown", 404, file=path.file, allowed=", ".join(FILES))
        name = FILES[path.file]
        refused = why_not(name, msgspec.msgpack.decode(synod.reader.keyframe(path.run).view))
        if refused is not None:
            raise RefusedError(refused.code, 422, **refused.fields)
        ending = Path(path.file).suffix
        reader, span = synod.reader, (query.from_us, query.to_us)
        text = saved(reader, synod.stored(path.run), name, ending, *span, reader.breaks.begin())
        answer = Response(text, mimetype=MIMES.get(ending, "text/plain"))
        answer.headers["Content-Disposition"] = f'attachment; filename="{path.run}-{path.file}"'
        return answer

    return api

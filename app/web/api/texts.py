"""REST routes that decode and recognise uploaded files for the dashboard."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, request
from pydantic import BaseModel

from app.formats.text import NotTextError, decode_text
from app.history.run_file import FILE_BYTES_MAX
from app.i18n import translate
from app.server.common.offload import parse_in_thread
from app.server.files.kinds import FileKind, kind_of
from app.server.service import Synod
from app.vocabulary.errors import SynodError
from app.web.api import blueprint
from app.web.api.trace import DECOMPRESSED_MAX
from app.web.route_access import Access, Grant, Permission


class FileNotTextError(SynodError):
    """The file is not text, or its encoding cannot be detected."""

    code, status = "file-malformed", 422


class TextKind(BaseModel):
    """What a file is meant to be. Its content has not been validated."""

    kind: FileKind


def texts_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("texts", "Decoding of uploaded text files.")

    @api.post("/texts", responses={200: {"content": {"text/plain": {}}}})
    @Access(Permission.DRIVE, Grant.READ, queues=True)
    def read_text() -> Response:
        """Convert the file in the request body to UTF-8 text, decompressing it and detecting its encoding."""
        request.max_content_length = FILE_BYTES_MAX
        data = request.get_data()
        try:
            text = parse_in_thread(lambda: decode_text(data, DECOMPRESSED_MAX), len(data))
        except NotTextError as error:
            raise FileNotTextError(translate("error-the-file", problem=str(error))) from None
        return Response(text, mimetype="text/plain")

    @api.post("/texts/kind", responses={200: TextKind})
    @Access(Permission.DRIVE, Grant.READ, queues=True)
    def recognise_text() -> Response:
        """Recognise the UTF-8 text in the request body as a saved run, manifest, scenario, trace or cluster export."""
        request.max_content_length = FILE_BYTES_MAX
        data = request.get_data()
        return jsonify(kind=parse_in_thread(lambda: kind_of(data.decode(errors="replace")), len(data)))

    return api

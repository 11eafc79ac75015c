"""What was recorded: entries, keyframes, landmarks, verdicts."""

from __future__ import annotations

from typing import Any

import msgspec
from flask import Response, make_response, request

from app.history.breaks import Stint
from app.history.reader import Wanted
from app.server.errors import RefusedError
from app.server.service import Synod
from app.server.verdicts import verdicts
from app.web.access import run_readers
from app.web.api import blueprint
from app.web.api.models import (
    EntriesQuery,
    EntryModel,
    EntryPage,
    KeyframeQuery,
    Landmarks,
    LandmarksQuery,
    RunPath,
    Verdicts,
    VerdictsQuery,
)
from app.world.wire import by_name, field_names

MSGPACK = "application/msgpack"
PACKED = {"schema": {"type": "string", "format": "binary"}}


def _page_schema() -> dict[str, Any]:
    """The schema of `EntryPage` in one piece: beside MessagePack it stands alone, and can refer to no other."""
    schema = EntryPage.model_json_schema()
    schema["properties"]["entries"]["items"] = schema.pop("$defs")[EntryModel.__name__]
    return schema


ENTRIES_ANSWER: dict[str, Any] = {
    "content": {"application/json": {"schema": _page_schema()}, MSGPACK: PACKED}
}


def history_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("history", "What was recorded: entries, keyframes, landmarks, verdicts.")

    @api.get("/runs/<run>/entries", responses={200: ENTRIES_ANSWER})
    @run_readers
    def list_entries(path: RunPath, query: EntriesQuery) -> Response:
        """Entries in order, filtered; as JSON by names, or (Accept: application/msgpack) an array of wire entries."""
        synod.settle(path.run)
        tags = tuple(filter(None, query.type.split(",")))
        unknown = [tag for tag in tags if tag not in field_names()]
        if unknown:
            raise RefusedError("entry-type-unknown", 422, type=unknown[0])
        wanted = Wanted(query.from_seq, query.to_seq, query.from_us, query.to_us, tags, query.node)
        stint = synod.reader.breaks.begin()
        found, following = synod.reader.entries(path.run, wanted, query.limit, stint)
        if request.accept_mimetypes.best_match(["application/json", MSGPACK]) == MSGPACK:
            answer = packed(found)
            if following is not None:
                answer.headers["X-Next"] = str(following)
            return answer
        return written({"entries": [raw(by_name(entry), stint) for entry in found], "next": following})

    @api.get("/runs/<run>/keyframe", responses={200: {"content": {MSGPACK: PACKED}}})
    @run_readers
    def get_keyframe(path: RunPath, query: KeyframeQuery) -> Response:
        """MessagePack {seq, at_us, digest, view}: the picture after entry seq; seq -1 is before the first.

        If retention has removed the requested moment, the answer is the oldest remaining keyframe.
        """
        synod.settle(path.run)
        kept = synod.reader.starting_keyframe(path.run, query.seq, query.at_us)
        body = {"seq": kept.seq, "at_us": kept.at_us, "digest": kept.digest, "view": msgspec.Raw(kept.view)}
        return packed(body)

    return api


def marks_api(synod: Synod) -> Any:
    """The blueprint."""
    api = blueprint("marks", "What to look at in a run: landmarks and verdicts.")

    @api.get("/runs/<run>/landmarks", responses={200: Landmarks})
    @run_readers
    def list_landmarks(path: RunPath, query: LandmarksQuery) -> Response:
        """The entries a person would look for."""
        synod.settle(path.run)
        wanted = (query.kind, query.node, query.after_seq, query.limit)
        found, following = synod.reader.landmarks(path.run, *wanted, synod.reader.breaks.begin())
        return written({"landmarks": found, "next": following})

    @api.get("/runs/<run>/verdicts", responses={200: Verdicts})
    @run_readers
    def list_verdicts(path: RunPath, query: VerdictsQuery) -> Response:
        """What the checkers say about this run."""
        found, following = verdicts(synod.reader, synod.settle(path.run), query.after, query.limit)
        stint = synod.reader.breaks.begin()
        return written({"verdicts": [raw(one, stint) for one in found], "next": following})

    return api


def raw(part: Any, stint: Stint) -> msgspec.Raw:
    """A part of a long answer in JSON, and a rest where one is due."""
    text = msgspec.json.encode(part)
    stint.pause()
    return msgspec.Raw(text)


def written(body: Any) -> Response:
    """A long answer in JSON, for which `jsonify` takes ten times as long."""
    answer = make_response(msgspec.json.encode(body))
    answer.content_type = "application/json"
    return answer


def packed(body: Any) -> Response:
    """An answer in MessagePack."""
    answer = make_response(msgspec.msgpack.encode(body))
    answer.content_type = MSGPACK
    return answer

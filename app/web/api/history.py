"""REST routes for recorded history: log entries, keyframes, key events (landmarks) and verdicts."""

from __future__ import annotations

from difflib import get_close_matches
from typing import Any

import msgspec
from flask import Response, make_response, request

from app.history.batching import QueryBudget
from app.history.leaders import leaders_of
from app.history.reader import EntryFilter
from app.server.common.errors import RefusedError, RunNotReadyError
from app.server.common.verdicts import verdicts
from app.server.queries.results import require_known_node
from app.server.service import Synod
from app.web.access import readable_seq
from app.web.api import blueprint
from app.web.api.models import (
    EntriesQuery,
    EntryModel,
    EntryPage,
    KeyframeQuery,
    Landmarks,
    LandmarksQuery,
    LeaderTimeline,
    RunPath,
    Verdicts,
    VerdictsQuery,
)
from app.web.api.summary_models import RunSummary, SummaryQuery
from app.web.recording_cache import cached_for_lessons
from app.web.route_access import Access, Grant, InPoll, Permission
from app.world.wire import entry_as_dict, field_names

MSGPACK = "application/msgpack"
BINARY = {"schema": {"type": "string", "format": "binary"}}


def _page_schema() -> dict[str, Any]:
    """Return the `EntryPage` schema with its definitions inlined. A hand-written `content` cannot use references."""
    schema = EntryPage.model_json_schema()
    schema["properties"]["entries"]["items"] = schema.pop("$defs")[EntryModel.__name__]
    return schema


ENTRIES_RESPONSE: dict[str, Any] = {
    "content": {"application/json": {"schema": _page_schema()}, MSGPACK: BINARY}
}


def _parse_tags(types: str) -> tuple[str, ...]:
    """Split a comma-separated list of entry types. Raises RefusedError for an unknown one."""
    tags = tuple(filter(None, types.split(",")))
    if unknown := [tag for tag in tags if tag not in field_names()]:
        closest = next(iter(get_close_matches(unknown[0], field_names(), 1)), "")
        raise RefusedError("entry-type-unknown", 422, type=unknown[0], closest=closest)
    return tags


def _msgpack_page(entries: list[Any], next_page: int | None) -> Response:
    response = msgpack_response(entries)
    if next_page is not None:
        response.headers["X-Next"] = str(next_page)
    return response


def history_api(synod: Synod) -> Any:
    """Create the blueprint for entries and keyframes."""
    api = blueprint("history", "Recorded log entries and keyframes.")

    @api.get("/runs/<run>/entries", responses={200: ENTRIES_RESPONSE})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY)
    @cached_for_lessons(synod)
    def list_entries(path: RunPath, query: EntriesQuery) -> Response:
        """List log entries in order, as JSON objects or, with `Accept: application/msgpack`, as an array of wire
        entries.
        """
        synod.runs.flush_run(path.run)
        to_seq = readable_seq(query.to_seq)
        bounds = query.from_seq, to_seq, query.from_us, query.to_us
        filters = EntryFilter(*bounds, _parse_tags(query.type), query.node, query.text)
        budget = synod.runs.reader.throttle.begin()
        packed = request.accept_mimetypes.best_match(["application/json", MSGPACK]) == MSGPACK
        if packed and filters == EntryFilter(query.from_seq, to_seq):
            page = synod.runs.reader.wire_page(path.run, query.from_seq, to_seq, query.limit, budget)
            return _msgpack_page(*page)
        found, next_page = synod.runs.reader.entries(path.run, filters, query.limit, budget)
        if query.node and not found and next_page is None:
            require_known_node(synod.runs, path.run, query.node)
        if packed:
            return _msgpack_page(found, next_page)
        return json_response(
            {"entries": [encode_item(entry_as_dict(entry), budget) for entry in found], "next": next_page}
        )

    @api.get("/runs/<run>/keyframe", responses={200: {"content": {MSGPACK: BINARY}}})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY)
    @cached_for_lessons(synod)
    def get_keyframe(path: RunPath, query: KeyframeQuery) -> Response:
        """Get a keyframe as MessagePack {seq, at_us, digest, view}.

        The view is the cluster state after entry seq; -1 means before the first entry. If retention has removed the
        requested moment, the oldest remaining keyframe is returned.
        """
        synod.runs.flush_run(path.run)
        keyframe = synod.runs.reader.starting_keyframe(path.run, readable_seq(query.seq), query.at_us)
        body = {
            "seq": keyframe.seq,
            "at_us": keyframe.at_us,
            "digest": keyframe.digest,
            "view": msgspec.Raw(keyframe.view),
        }
        return msgpack_response(body)

    return api


def _readable(items: list[Any], seq_key: int | str) -> list[Any]:
    """Leave out the items after the last entry that the caller may read."""
    last_seq = readable_seq()
    return items if last_seq is None else [item for item in items if item[seq_key] <= last_seq]


def marks_api(synod: Synod) -> Any:
    """Create the blueprint for key events and verdicts."""
    api = blueprint("marks", "Key events (landmarks) and checker verdicts.")

    @api.get("/runs/<run>/landmarks", responses={200: Landmarks})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY)
    @cached_for_lessons(synod)
    def list_landmarks(path: RunPath, query: LandmarksQuery) -> Response:
        """List the key events of a run."""
        synod.runs.flush_run(path.run)
        filters = (query.kind, query.node, query.after_seq, query.limit)
        found, next_page = synod.runs.reader.landmarks(path.run, *filters, synod.runs.reader.throttle.begin())
        return json_response({"landmarks": _readable(found, 0), "next": next_page})

    @api.get("/runs/<run>/leaders", responses={200: LeaderTimeline})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def list_leaders(path: RunPath) -> Response:
        """List the leaders and outages in the recorded part of a run."""
        # Unlike `flush_run`, this does not resume the run, so it can be called for every run in a list.
        live = synod.runs.registry.live.get(path.run)
        if live is not None and not live.has_whole_log:
            raise RunNotReadyError(path.run)
        budget = synod.runs.reader.throttle.begin()
        return json_response(leaders_of(synod.runs.summaries, synod.runs.stored(path.run), budget))

    @api.get("/runs/<run>/summary", responses={200: RunSummary})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.LIVE)
    def get_summary(path: RunPath, query: SummaryQuery) -> Response:
        """Summarise a run or a time range: figures, episodes, actions, leaders, outages and violations."""
        return json_response(synod.runs.summary(path.run, query.from_us, query.to_us))

    @api.get("/runs/<run>/verdicts", responses={200: Verdicts})
    @Access(Permission.READ_RUN, Grant.READ, poll=InPoll.ANY)
    @cached_for_lessons(synod)
    def list_verdicts(path: RunPath, query: VerdictsQuery) -> Response:
        """List the checkers' verdicts for a run."""
        found, next_page = verdicts(
            synod.runs.reader, synod.runs.flush_run(path.run), query.after, query.limit
        )
        budget = synod.runs.reader.throttle.begin()
        encoded = [encode_item(verdict, budget) for verdict in _readable(found, "seq")]
        return json_response({"verdicts": encoded, "next": next_page})

    return api


def encode_item(part: Any, budget: QueryBudget) -> msgspec.Raw:
    """Encode one item of a large response as JSON, and yield to other greenlets if it is time to."""
    text = msgspec.json.encode(part)
    budget.checkpoint()
    return msgspec.Raw(text)


def json_response(body: Any) -> Response:
    """Return a JSON response encoded by msgspec, which is ten times as fast as `jsonify` for large bodies."""
    response = make_response(msgspec.json.encode(body))
    response.content_type = "application/json"
    return response


def msgpack_response(body: Any) -> Response:
    """Return a MessagePack response."""
    response = make_response(msgspec.msgpack.encode(body))
    response.content_type = MSGPACK
    return response

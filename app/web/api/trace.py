"""REST route to replay an uploaded production trace."""

from __future__ import annotations

from typing import Any

from flask import Response, jsonify, make_response, request

from app.formats.text import NotTextError, decode_text
from app.i18n import translate, without_full_stop
from app.scenarios import load_shipped, with_compute
from app.scenarios.trace import NodeRow, Trace, TraceError, TraceScaling, read_nodes, read_trace
from app.server.common.errors import RefusedError, refused_dict
from app.server.common.offload import parse_in_thread
from app.server.common.scenario_text import text_of
from app.server.jobs.job import IMPORT
from app.server.service import Synod
from app.vocabulary.base import Refused
from app.web.api import blueprint
from app.web.api.models import RefusedModel, TraceCommand, TraceForm, TraceRun
from app.web.route_access import Access, Grant, Permission
from app.world.registry import plain_command

DECOMPRESSED_MAX = 8_000_000
"""The limit on decompressed size equals the limit on an uncompressed upload."""


def trace_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("trace", "Production traces.")

    @api.post("/trace", responses={200: TraceCommand, 201: TraceRun, 409: RefusedModel})
    @Access(Permission.DRIVE, Grant.CREATE, job=IMPORT, new_runs=1)
    def replay_trace(form: TraceForm) -> Response:
        """Start a run on a trace's nodes and replay its pods. Without a nodes file, return the replay command instead."""
        cluster = load_shipped(form.scenario)
        factors = TraceScaling(int(form.gap_max_s * 1_000_000), form.compress, form.limit)
        try:
            pods, nodes = parse_in_thread(lambda: _read(form, factors), request.content_length or 0)
        except TraceError as error:
            raise RefusedError("trace-malformed", 422, problem=without_full_stop(error)) from None
        summary = {
            "pods": len(pods.rows),
            "of": pods.total,
            "gap_max_us": pods.gap_max_us,
            "compress": pods.compress,
        }
        if nodes is None:
            return make_response(jsonify(command=plain_command(pods.command()), **summary), 200)
        scenario = with_compute(cluster, nodes)
        meta, result = synod.runs.replay(scenario.name, text_of(scenario), form.seed, pods.command())
        if isinstance(result, Refused):
            return make_response(jsonify(refused=refused_dict(result)), 409)
        body = {"run": meta["run"], "seq": result.seq, "at_us": result.at_us, "nodes": len(nodes), **summary}
        return make_response(jsonify(body), 201)

    return api


def _read(form: TraceForm, factors: TraceScaling) -> tuple[Trace, list[NodeRow] | None]:
    """Parse the pods file, and the nodes file if there is one. Raises TraceError."""
    pods = read_trace(_text(form.pods, "pods"), factors)
    return pods, None if form.nodes is None else read_nodes(_text(form.nodes, "nodes"))


def _text(upload: Any, name: str) -> str:
    """Decode an uploaded file. Raises TraceError."""
    try:
        return decode_text(upload.read(), DECOMPRESSED_MAX)
    except NotTextError as error:
        raise TraceError(translate("error-named-file", name=name, problem=str(error))) from None

"""Convert exceptions to HTTP responses of the form `{"error": {"code", "sentence", "fields"}}`."""

from __future__ import annotations

import math
import re
import time
from collections.abc import Mapping
from functools import partial
from typing import TYPE_CHECKING, Any

from flask import Flask, Response, current_app, json, make_response, request
from flask.json.provider import DefaultJSONProvider
from pydantic import BaseModel, Field, ValidationError
from werkzeug import Request
from werkzeug.exceptions import HTTPException

from app.experiments.workers.interface import WorkerError
from app.formats.large_json import decode_text_field
from app.history.ownership import creator
from app.i18n import has_message, translate, translate_code
from app.orchestration.objects import api_status
from app.server.common.errors import RETRY_AFTER_S, with_operator_hint
from app.server.common.offload import convert_in_thread
from app.server.common.permissions import read_only
from app.vocabulary.errors import SynodError

if TYPE_CHECKING:
    from flask_limiter import RequestLimit


class ErrorBody(BaseModel):
    """code: machine-readable. sentence: a human-readable message. fields: the values used in the message."""

    code: str
    sentence: str
    fields: dict[str, Any] = Field(default_factory=dict)


class ErrorModel(BaseModel):
    """The body of every error response, except for rejected commands, which use `{refused: ...}`."""

    error: ErrorBody


def wants_page(asked: Request) -> bool:
    """Return whether a request prefers a page to JSON, as a browser's navigation does."""
    return asked.accept_mimetypes.best_match(["application/json", "text/html"]) == "text/html"


def error_response(status: int, code: str, message: str, fields: dict[str, Any] | None = None) -> Response:
    """Build an error response."""
    body = {"error": {"code": code, "sentence": message, "fields": fields or {}}}
    return with_retry_after(make_response(json.jsonify(body), status), code)


def with_retry_after(response: Response, code: str) -> Response:
    """Tell the client when to repeat the request, if the error with this code ends by itself."""
    if code == "run-not-ready":
        response.headers["Retry-After"] = str(RETRY_AFTER_S)
    return response


def on_validation_error(error: ValidationError) -> Response:
    """Return a 422 response that describes the first validation error."""
    first = error.errors(include_url=False)[0]
    name = ".".join(str(part) for part in first["loc"]) or "body"
    value = first.get("input")
    if not first["loc"] and not isinstance(value, dict):
        message = translate("error-body-not-json")
        return error_response(422, "request-malformed", message, {"field": name})
    shown = (
        translate("error-type-object")
        if isinstance(value, dict)
        else translate("error-type-list")
        if isinstance(value, list)
        else repr(value)[:80]
    )
    if first["type"] in ("missing", "extra_forbidden"):
        message = translate(f"error-request-{first['type'].partition('_')[0]}", field=name)
    else:
        message = translate("error-request-field", field=name, value=shown, problem=_explain(first))
    return error_response(422, "request-malformed", message, {"field": name})


_TYPES = {
    "int": "integer",
    "float": "number",
    "bool": "boolean",
    "string": "string",
    "list": "list",
    "tuple": "list",
    "dict": "object",
    "model": "object",
}


def _explain(error: Mapping[str, Any]) -> str:
    """Describe a Pydantic error by its type, or else in Pydantic's own words."""
    kind, _, detail = error["type"].partition("_")
    if kind in _TYPES and detail in ("type", "parsing", "from_float"):
        return translate("error-request-type", expected=translate(f"error-type-{_TYPES[kind]}"))
    if has_message(message_id := f"error-request-{error['type'].replace('_', '-')}"):
        return translate(message_id, **{name: str(value) for name, value in error.get("ctx", {}).items()})
    text: str = re.sub(r" or instance of \w+|^Value error, ", "", error["msg"])
    return text[:1].lower() + text[1:]


_SURROGATE = re.compile(rb"\\u[dD][89a-fA-F]|\xed[\xa0-\xbf]")


class ShallowJson(DefaultJSONProvider):
    """A JSON provider that treats lone surrogates, and nesting beyond Python's recursion limit, as malformed."""

    def loads(self, s: str | bytes, **options: Any) -> Any:
        """Parse JSON. Raises ValueError."""
        if isinstance(s, bytes) and (field := convert_in_thread(partial(decode_text_field, s), len(s))):
            return field
        try:
            value = convert_in_thread(partial(super().loads, s, **options), len(s))
            if _SURROGATE.search(s.encode(errors="surrogatepass") if isinstance(s, str) else s):
                # Only a pair can be encoded. UnicodeEncodeError is a ValueError.
                self.dumps(value, ensure_ascii=False).encode()
            return value
        except RecursionError:
            raise ValueError(translate("error-too-deep")) from None


def install(app: Flask) -> None:
    """Register handlers for all exceptions raised by views."""
    app.json = ShallowJson(app)
    app.register_error_handler(SynodError, _on_synod_error)
    app.register_error_handler(HTTPException, _on_http_error)
    app.register_error_handler(Exception, _on_unexpected_error)


def _on_synod_error(error: SynodError) -> Response:
    if isinstance(error, WorkerError):
        current_app.logger.error("a worker failed: %s", error)
    is_operator = not read_only.get() and not creator.get().student
    message = with_operator_hint(error.code, error.sentence) if is_operator else error.sentence
    return error_response(error.status, error.code, message, error.fields)


def on_rate_limit(limit: RequestLimit) -> Response:
    """Return a 429 response with a Retry-After header."""
    response = error_response(429, "too-many-requests", translate_code("refused", "http-429"))
    response.headers["Retry-After"] = str(max(1, math.ceil(limit.reset_at - time.time())))
    return response


def _lacks_run_prefix() -> bool:
    """Detect `kubectl --raw`, which in some versions drops the path of the server's URL."""
    return request.user_agent.string.startswith("kubectl") and not request.path.startswith("/k8s/")


def _on_http_error(error: HTTPException) -> Response:
    if error.response is not None:
        return make_response(error.response)
    code = error.code or 500
    if code == 404 and request.url_rule is None and _lacks_run_prefix():
        # kubectl prints the message only if the body is a Status.
        message = translate("error-kubectl-raw", path=request.path[:300])
        return make_response(api_status.status("Failure", message, "NotFound", code), code)
    name = (error.name or "error").lower().replace(" ", "-")
    limit_mb = (request.max_content_length or 0) // 1_000_000
    message = translate_code(
        "refused", f"http-{code}", {"path": request.path, "method": request.method, "most": limit_mb}
    )
    if message.startswith("http "):
        message = (error.description or error.name).split("\n")[0]
    response = error_response(code, name, message)
    for header, value in error.get_headers():
        if header in ("Allow", "Retry-After"):
            response.headers[header] = value
    return response


def _on_unexpected_error(error: Exception) -> Response:
    current_app.logger.exception("unhandled exception in %s %s", request.method, request.path, exc_info=error)
    return error_response(500, "bug", translate("error-bug"))

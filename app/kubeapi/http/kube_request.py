"""A parsed request from a Kubernetes client: its target, caller and body."""

from __future__ import annotations

import json
import re
from typing import Any

import msgspec
from flask import Request

from app.i18n import translate_code
from app.kubeapi import protobuf
from app.kubeapi.ports import Server
from app.orchestration.objects.api_status import ApiError
from app.scenarios.yaml_text import ManifestTextError, canonical_manifest

Document = dict[str, Any]
_TABLE = re.compile(r"as=Table(?:List)?\b")
_PARTIAL = re.compile(r"as=PartialObjectMetadata")


class KubeRequest:
    """group, version: from the path. parts: the path segments after the version.

    namespace, resource, name, subresource: parsed from those segments; "" if absent.
    """

    def __init__(self, server: Server, run: str, role: str, path: str, request: Request) -> None:
        self._server = server
        self.run, self.role, self.request = run, role, request
        self.path = path.strip("/")
        self.method = request.method
        self.query = request.args
        self.group = self.version = self.namespace = self.resource = self.name = self.subresource = ""
        head, *rest = self.path.split("/")
        self.parts: list[str] = []
        if head == "api" and rest:
            self.version, *self.parts = rest
        elif head == "apis" and len(rest) >= 2:
            self.group, self.version, *self.parts = rest
        self._parse_target(self.parts)

    def _parse_target(self, parts: list[str]) -> None:
        if (
            len(parts) >= 3
            and parts[0] == "namespaces"
            and not (len(parts) == 3 and parts[2] in ("status", "finalize"))
        ):
            self.namespace, parts = parts[1], parts[2:]
        self.resource, self.name, self.subresource = (*parts, "", "", "")[:3]

    @property
    def client(self) -> str:
        """The client's name from its User-Agent, such as `kubectl v1.37.1`."""
        agent = self.request.headers.get("User-Agent", "")
        return agent.split(" ")[0].replace("/", " ")[:60].strip() or "somebody"

    @property
    def accept(self) -> str:
        return self.request.headers.get("Accept", "")

    @property
    def table_version(self) -> str:
        """The requested API version of a Table."""
        return (
            "v1"
            if "v=v1;" in f"{self.accept};".replace(",", ";") or "v=v1beta1" not in self.accept
            else "v1beta1"
        )

    @property
    def as_table(self) -> bool:
        return _TABLE.search(self.accept) is not None

    @property
    def as_partial(self) -> bool:
        return _PARTIAL.search(self.accept) is not None

    @property
    def is_dry_run(self) -> bool:
        """Whether this is a dry run. Raises ApiError for an invalid `dryRun` value."""
        value = self.query.getlist("dryRun")
        if any(item not in ("", "All") for item in value):
            raise ApiError(
                "BadRequest", f'dryRun: Unsupported value: "{value[0][:40]}": supported values: "All"'
            )
        return "All" in value

    def flag(self, name: str) -> bool:
        """Check whether a query flag is set. Older clients send `True`."""
        return self.query.get(name, "").lower() in ("true", "1")

    def number(self, name: str) -> int:
        """Return a non-negative integer query parameter, or 0 if it is absent. Raises ApiError."""
        value = self.query.get(name, "")
        if value and not (value.isascii() and value.isdigit() and len(value) < 16):
            raise ApiError("BadRequest", f"{name}: {value[:40]!r} is not a non-negative integer")
        return int(value or 0)

    def body(self, required: bool = True) -> Any:
        """Return the decoded body. Raises ApiError."""
        data = self.request.get_data()
        if not data:
            if required:
                raise ApiError("BadRequest", "the request has no body")
            return {}
        kind = (self.request.mimetype or "application/json").lower()
        if kind == protobuf.MEDIA_TYPE or data.startswith(protobuf.MAGIC):
            return self._server.offload(lambda: protobuf.decode(data), len(data))
        if "yaml" in kind:
            return self._server.offload(lambda: _yaml(data), len(data))
        if "json" not in kind:
            raise ApiError(
                "UnsupportedMediaType",
                "the body of the request was in an unknown format - accepted media types include: application/json,"
                f" application/yaml, {protobuf.MEDIA_TYPE}",
            )
        try:
            return msgspec.json.decode(data)
        except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
            raise ApiError("BadRequest", f"the body cannot be read as JSON: {error}") from None

    def object(self) -> Document:
        """Return the body, which must be a Kubernetes object. Raises ApiError."""
        document = self.body()
        if not isinstance(document, dict) or not isinstance(document.get("metadata", {}), dict):
            raise ApiError("BadRequest", "the body must be an object with apiVersion, kind and metadata")
        return document


def _yaml(data: bytes) -> Any:
    try:
        documents = json.loads(canonical_manifest(data.decode()))
    except ManifestTextError as error:
        raise ApiError(
            "BadRequest", translate_code("refused", error.refused.code, error.refused.fields)
        ) from None
    except UnicodeDecodeError as error:
        raise ApiError("BadRequest", f"the body is not UTF-8: {error}") from None
    if len(documents) != 1:
        raise ApiError("BadRequest", f"the body must be one document, not {len(documents)}")
    return documents[0]

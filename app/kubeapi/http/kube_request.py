"""A request of a Kubernetes client, read: what it is about, who asks, and what comes with it."""

from __future__ import annotations

import json
import re
from typing import Any

import msgspec
from flask import Request

from app.kubeapi import protobuf
from app.kubeapi.ports import Server
from app.orchestration.status import ApiError
from app.scenarios.yaml_text import ManifestTextError, canonical_manifest
from app.words import word

Document = dict[str, Any]
_TABLE = re.compile(r"as=Table(?:List)?\b")
_PARTIAL = re.compile(r"as=PartialObjectMetadata")


class KubeRequest:
    """group, version, parts: of the path; parts are what follows the version.

    namespace, resource, name, sub: of the parts, "" where there is none.
    """

    def __init__(self, server: Server, run: str, role: str, path: str, request: Request) -> None:
        self._server = server
        self.run, self.role, self.request = run, role, request
        self.path = path.strip("/")
        self.method = request.method
        self.query = request.args
        self.group = self.version = self.namespace = self.resource = self.name = self.sub = ""
        head, *rest = self.path.split("/")
        self.parts: list[str] = []
        if head == "api" and rest:
            self.version, *self.parts = rest
        elif head == "apis" and len(rest) >= 2:
            self.group, self.version, *self.parts = rest
        self._place(self.parts)

    def _place(self, parts: list[str]) -> None:
        if (
            len(parts) >= 3
            and parts[0] == "namespaces"
            and not (len(parts) == 3 and parts[2] in ("status", "finalize"))
        ):
            self.namespace, parts = parts[1], parts[2:]
        self.resource, self.name, self.sub = (*parts, "", "", "")[:3]

    @property
    def client(self) -> str:
        """Who asks, from the name that the program gives itself: `kubectl v1.37.1`."""
        agent = self.request.headers.get("User-Agent", "")
        return agent.split(" ")[0].replace("/", " ")[:60].strip() or "somebody"

    @property
    def accept(self) -> str:
        return self.request.headers.get("Accept", "")

    @property
    def api(self) -> str:
        """The version in which a Table is wanted."""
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
    def dry(self) -> bool:
        """Raises: ApiError."""
        said = self.query.getlist("dryRun")
        if any(one not in ("", "All") for one in said):
            raise ApiError(
                "BadRequest", f'dryRun: Unsupported value: "{said[0][:40]}": supported values: "All"'
            )
        return "All" in said

    def says(self, name: str) -> bool:
        """Whether a query's flag is set; older clients write `True`."""
        return self.query.get(name, "").lower() in ("true", "1")

    def number(self, name: str) -> int:
        """A query's whole number, 0 without. Raises: ApiError."""
        said = self.query.get(name, "")
        if said and not (said.isascii() and said.isdigit() and len(said) < 16):
            raise ApiError("BadRequest", f"{name}: {said[:40]!r} is not a whole number from 0")
        return int(said or 0)

    def body(self, needed: bool = True) -> Any:
        """What was sent, decoded. Raises: ApiError."""
        data = self.request.get_data()
        if not data:
            if needed:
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
        """The object that was sent. Raises: ApiError."""
        found = self.body()
        if not isinstance(found, dict) or not isinstance(found.get("metadata", {}), dict):
            raise ApiError("BadRequest", "the body must be an object with apiVersion, kind and metadata")
        return found


def _yaml(data: bytes) -> Any:
    try:
        documents = json.loads(canonical_manifest(data.decode()))
    except ManifestTextError as error:
        raise ApiError("BadRequest", word("refused", error.refused.code, error.refused.fields)) from None
    except UnicodeDecodeError as error:
        raise ApiError("BadRequest", f"the body is not UTF-8: {error}") from None
    if len(documents) != 1:
        raise ApiError("BadRequest", f"the body must be one document, not {len(documents)}")
    return documents[0]

"""Replace the values of an object that may hold credentials with placeholders.

A credential cannot be recognised by its looks, so every value of a free-form field is replaced. Placeholders
show which values are equal, as controllers need, and nothing else.
What the simulation reads from a field is kept, so that the object behaves as the original does.
"""

from __future__ import annotations

import base64
import re
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from functools import lru_cache, partial
from typing import Any

import msgspec

from app.i18n import translate
from app.orchestration.containers.servers import KNOWN_PATHS
from app.orchestration.manifests.incoming import DEPTH_MAX
from app.orchestration.manifests.last_applied import LAST_APPLIED, encode_last_applied
from app.orchestration.objects import KINDS
from app.orchestration.objects.hashing import is_public_uid
from app.orchestration.objects.meta import IMPORTED_UID
from app.orchestration.objects.redacted import PREFIX, is_placeholder
from app.orchestration.objects.schema import known_fields
from app.orchestration.patching.strategic import field_of
from app.scenarios.redaction.command_lines import CommandLines
from app.scenarios.redaction.placeholders import Placeholders

Document = dict[str, Any]

_FREE_FORM = {
    "command": "args command",
    "data": "binaryData data stringData",
    "annotation": "annotations unverifiedUserAnnotations userAnnotations",
    "volume": "diskURI mountOptions options parameters repository volumeAttributes volumeHandle",
    "message": "deprecationWarning description error evaluationError message note validationError warning",
    "other": "expression extra gmsaCredentialSpec messageExpression token url valueExpression",
}
GROUPS: dict[str, str] = {
    **{field: group for group, fields in _FREE_FORM.items() for field in fields.split()},
    "V1EnvVar.value": "env",
    "V1HTTPHeader.value": "request",
    "V1HTTPGetAction.path": "request",
}
"""The free-form fields of built-in kinds, by name or by type and name, with the group in which each is reported."""
KEPT_TYPES = ("CELDeviceSelector", "JSONSchemaProps")
"""The simulation evaluates the selectors of devices and the schemas of custom resources."""

_READ_ANNOTATION = re.compile(
    r"""(sim|synod|deployment\.kubernetes\.io|batch\.kubernetes\.io|meta\.helm\.sh|pv\.kubernetes\.io)/.*
    |volume\.(beta\.)?kubernetes\.io/(selected-node|storage-class|storage-provisioner)
    |(container\.)?(apparmor|seccomp)\.security\.(alpha|beta)\.kubernetes\.io/.*
    |service\.kubernetes\.io/topology-.*|controller\.kubernetes\.io/pod-deletion-cost|alibabacloud\.com/gpu-index
    |kubectl\.kubernetes\.io/default-container|kubernetes\.io/service-account\.name""",
    re.VERBOSE,
)
"""The annotations whose values the simulation, kubectl or Helm reads. They hold names and numbers."""
POLICY_PARTS = METADATA, SPEC = ".metadata", ".spec"
"""A prediction asks which of these parts of an object the expressions of an admission policy mention."""
_SWITCHES = ("true", "false", "enabled", "disabled", "on", "off")


def is_foreign(uid: object) -> bool:
    """Check whether a value is the UID of an object in a real cluster."""
    if not isinstance(uid, str) or not uid:
        return False
    return not (is_public_uid(uid) or is_placeholder(uid) or uid.startswith(IMPORTED_UID))


@lru_cache(maxsize=256)
def _type_of(version: str, kind: str) -> str:
    """Return the type of a built-in kind, in whichever version of its group, or "" for a custom resource."""
    group, kinds = version.rpartition("/")[0], known_fields().kinds
    others = (name for name in kinds if name.endswith(f" {kind}") and name.rpartition("/")[0] == group)
    known = kinds.get(f"{version} {kind}") or kinds.get(next(others, ""))
    return known.type if known else ""


def _map_values(value: Any, change: Callable[[Any], Any], depth: int = 0) -> Any:
    """Change everything in a value that is neither a list nor a mapping, and whatever is too deep to be stored."""
    if isinstance(value, dict) and depth <= DEPTH_MAX:
        return {key: _map_values(item, change, depth + 1) for key, item in value.items()}
    if isinstance(value, list) and depth <= DEPTH_MAX:
        return [_map_values(item, change, depth + 1) for item in value]
    return change(value)


class _Redacted(msgspec.Struct):
    """Wraps a command line that needs no further change."""

    line: list[str]


def _with_value(document: Document, path: tuple[str, ...], value: Any) -> Document:
    return {**document, path[0]: _with_value(document[path[0]], path[1:], value) if path[1:] else value}


class Redactor:
    """Redacts objects, and counts the values that it replaces."""

    def __init__(self, placeholders: Placeholders) -> None:
        self._placeholders = placeholders
        self._counts: Counter[str] = Counter()
        self._lines = CommandLines(self.placeholder)

    def report(self) -> tuple[str, ...]:
        """Return a line for users about each group of fields that had values."""
        counts = self._counts.items()
        return tuple(translate("import-replaced", group=group, count=f"{count:,}") for group, count in counts)

    def placeholder(self, text: str, group: str = "") -> str:
        """Return the placeholder for a text, and count it in a group of the report."""
        if group:
            self._counts[group] += 1
        return self._placeholders(text)

    def document(self, document: Document, table: str = "") -> Document:
        """Return a copy of an object without credentials. table: the kind of a patch, as the store names it."""
        if type_name := _type_of_document(document, table):
            return self._fields(document, type_name)
        return {
            name: value
            if name in ("apiVersion", "kind") and isinstance(value, str)
            else self._typed(value, "V1ObjectMeta")
            if name == "metadata"
            else self._unknown(value, "custom")
            for name, value in document.items()
        }

    def _fields(self, value: Document, type_name: str) -> Document:
        known, result = known_fields().types[type_name], {}
        if "args" in known:
            for path, line in self._lines.of(value).items():
                self._counts.update(["command"] * any(PREFIX in word for word in line))
                value = _with_value(value, path, _Redacted(line))
        for key, item in value.items():
            if (name := field_of(key)) is None:
                result[key] = item
            elif name not in known:
                result[key] = self._unknown(item, "other")
            elif name == "uid" and is_foreign(item):
                result[key] = self.placeholder(item)
            elif group := GROUPS.get(name) or GROUPS.get(f"{type_name}.{name}"):
                result[key] = self._free_form(item, type_name, name, group)
            else:
                result[key] = self._typed(item, known[name])
        return result

    def _typed(self, value: Any, type_name: str) -> Any:
        if type_name.startswith("[]") and isinstance(value, list):
            return [self._typed(item, type_name[2:]) for item in value]
        if type_name.startswith("{}") and isinstance(value, dict):
            return {key: self._typed(item, type_name[2:]) for key, item in value.items()}
        if isinstance(value, dict) and type_name in known_fields().types:
            return value if type_name.endswith(KEPT_TYPES) else self._fields(value, type_name)
        is_scalar = type_name.isalpha() and type_name.islower() and not isinstance(value, dict | list)
        return value if is_scalar else self._unknown(value, "other")

    def _free_form(self, value: Any, type_name: str, name: str, group: str) -> Any:
        types = known_fields().types
        if isinstance(value, _Redacted):
            return list(value.line)
        if (
            types[type_name][name].lstrip("[]") in types
        ):  # Such as `dnsConfig.options`, which only shares its name.
            return self._typed(value, types[type_name][name])
        if type_name == "V1ControllerRevision":  # Its data is a patch of a workload's template.
            return self._typed(value, "V1StatefulSet")
        if name == "annotations" and isinstance(value, dict):
            return {key: self._annotation(key, item) for key, item in value.items()}
        if name == "path" and isinstance(value, str):
            return self._path(value)
        if name.lower().endswith("expression") and isinstance(value, str):
            return self._scalar(group, str, value) + "".join(part for part in POLICY_PARTS if part in value)
        is_base64 = name == "binaryData" or (type_name, name) == ("V1Secret", "data")
        form = _base64 if is_base64 else "https://{}.invalid".format if name == "url" else str
        return _map_values(value, partial(self._scalar, group, form))

    def _annotation(self, key: str, value: Any) -> Any:
        if isinstance(value, str) and (value.lower() in _SWITCHES or _READ_ANNOTATION.fullmatch(key)):
            return value
        if key == LAST_APPLIED and isinstance(value, str):
            with suppress(msgspec.DecodeError, RecursionError):  # The next `kubectl apply` parses it.
                applied = msgspec.json.decode(value, type=Document)
                redacted = self.document(applied)
                return value if redacted == applied else encode_last_applied(redacted)
        return _map_values(value, partial(self._scalar, "annotation", str))

    def _path(self, path: str) -> str:
        """Keep a page that a well-known server has. Every such server answers all other paths alike."""
        page, mark, query = path.partition("?")
        if f"/{page.lstrip('/')}" not in KNOWN_PATHS:
            return f"/{self.placeholder(path, 'request')}"
        return page + mark + (query and self.placeholder(query, "request"))

    def _unknown(self, value: Any, group: str) -> Any:
        """Replace every text in a value whose meaning is unknown."""
        return _map_values(
            value, lambda item: item if isinstance(item, int | float) else self._scalar(group, str, item)
        )

    def _scalar(self, group: str, form: Callable[[str], str], value: Any) -> Any:
        if value is None or value == "" or isinstance(value, bool):
            return value
        return form(self.placeholder("" if isinstance(value, dict | list) else str(value), group))


def _type_of_document(document: Document, table: str) -> str:
    version, kind = document.get("apiVersion"), document.get("kind")
    if isinstance(version, str) and isinstance(kind, str):
        return _type_of(version, kind)
    kind, _, group = table.partition(".")
    return _type_of(KINDS[kind].API_VERSION if table in KINDS else f"{group}/v1".lstrip("/"), kind)


def _base64(text: str) -> str:
    return base64.b64encode(text.encode()).decode()

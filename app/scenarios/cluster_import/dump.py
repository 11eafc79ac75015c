"""Find the Kubernetes objects in the output of `kubectl get` or `kubectl cluster-info dump`."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import msgspec
import yaml

from app.formats.text import normalize_text
from app.i18n import translate
from app.orchestration.api.secrets import without_values
from app.orchestration.manifests.config_data import is_secret
from app.orchestration.manifests.incoming import DEPTH_MAX, as_plain_list
from app.orchestration.manifests.last_applied import LAST_APPLIED
from app.scenarios.yaml_loader import ManifestLoader, describe_yaml_error, normalize_yaml, scan_shape
from app.world.scenario import ScenarioError

DUMP_COMMAND = (
    "kubectl get nodes,ns,pods,deploy,rs,rc,sts,ds,jobs,cronjobs,svc,pdb,pvc,pv,sc,csinodes,csidrivers,pc,quota,limits,sa,"
    "mutatingwebhookconfigurations,validatingwebhookconfigurations,validatingadmissionpolicies,"
    "validatingadmissionpolicybindings -A -o json"
)
Document = dict[str, Any]

DUMP_BYTES_MAX = 256_000_000
"""The limit for one file on the command line, after decompression."""
UPLOAD_BYTES_MAX = 64_000_000
"""The limit for what a server receives. The command line sends only the fields that the import reads."""
EXPANDED_VALUES_MAX = 2_000_000
"""The limit on the values that YAML aliases may expand to."""
GENERATED_KINDS = frozenset(
    (
        "APIService ComponentStatus ControllerRevision CSIStorageCapacity Endpoints EndpointSlice Event Lease"
        " NodeMetrics PodMetrics VolumeAttachment"
    ).split()
)
"""Kinds that a cluster generates automatically, as the simulation does."""
_LOG_START, _LOG_END = "==== START logs for ", "==== END logs for "
_CLOSING_LINE = re.compile(r"^Cluster info dumped to .*\s*\Z", re.MULTILINE)
_SPACE = re.compile(r"\s*(?:---\n\s*)*")


class Dump:
    """The objects of one or more files, without Secret values.

    lists: the kinds of the lists that held them, such as `List` or `NodeList`. They show how the dump was made.
    has_untyped_list: a list was skipped that names no kinds, as old versions of `cluster-info dump` wrote it.
    """

    def __init__(self, text: str = "") -> None:
        self.documents: list[Document] = []
        self.lists: dict[str, None] = {}
        self.has_untyped_list = False
        self.add(text)

    def add(self, text: str) -> int:
        """Add the objects of a file and return their number, counting lists too. Raises ScenarioError."""
        pending, found = _values(_without_logs(normalize_text(text)))[::-1], 0
        while pending:
            value = pending.pop()
            if isinstance(value, list):
                pending += reversed(value)
            elif _is_untyped_list(value):
                self.has_untyped_list = True
            elif _is_list(value):
                pending += reversed(self._items(value))
                found += "kind" in value
            elif _is_object(value):
                found += 1
                if value["kind"] not in GENERATED_KINDS:
                    self.documents.append(_without_unused(value))
        return found

    def text(self) -> str:
        """Return the dump as compact JSON."""
        lists = [{"apiVersion": "v1", "kind": kind, "items": []} for kind in self.lists]
        return msgspec.json.encode([*lists, *self.documents]).decode()

    def _items(self, value: Document) -> list[Any]:
        """Return a list's items. The API names their kind only on the list."""
        if "kind" not in value and "apiVersion" in value:
            raise ScenarioError(translate("error-import-truncated"))
        self.lists[str(value.get("kind", "List"))] = None
        return as_plain_list(value)["items"] or []


def mapping_at(value: Any, *path: str) -> Document:
    """Return the mapping at a path, or {} if there is none."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value if isinstance(value, dict) else {}


def mappings_in(parent: Document, name: str) -> list[Document]:
    """Return the mappings in a field that should hold a list of them."""
    items = parent.get(name)
    return [item for item in items if isinstance(item, dict)] if isinstance(items, list) else []


def count_in(parent: Document, name: str) -> int:
    """Return a field that should hold a count, or 0."""
    value = parent.get(name)
    return value if type(value) is int and 0 <= value < 1 << 31 else 0


def conditions_of(document: Document) -> dict[str, Document]:
    """Return an object's conditions by type, each with its status as text."""
    found = mappings_in(mapping_at(document, "status"), "conditions")
    return {str(one.get("type")): {**one, "status": str(one.get("status"))} for one in found}


def _is_list(value: Any) -> bool:
    if not isinstance(value, dict) or not isinstance(value.get("items", 0), list | None):
        return False
    return str(value.get("kind", "List")).endswith("List")


def _is_untyped_list(value: Any) -> bool:
    if not isinstance(value, dict) or "kind" in value or "apiVersion" in value:
        return False
    items = mappings_in(value, "Items") or mappings_in(value, "items")
    return bool(items) and all("kind" not in one and {"metadata", "Spec"} & one.keys() for one in items)


def _is_object(value: Any) -> bool:
    """Tell objects from other files that have a kind, such as a kubeconfig with its credentials."""
    named = {"name", "generateName"} & mapping_at(value, "metadata").keys()
    return bool(named) and {type(value.get("kind")), type(value.get("apiVersion"))} == {str}


def _without_unused(document: Document) -> Document:
    """Drop what the import does not need: Secret values, kubectl's records, schemas and lists of images."""
    document["metadata"].pop("managedFields", None)
    mapping_at(document, "metadata", "annotations").pop(LAST_APPLIED, None)
    if document["kind"] == "CustomResourceDefinition":
        for version in mappings_in(mapping_at(document, "spec"), "versions"):
            version.pop("schema", None)
    if document["kind"] == "Node":
        mapping_at(document, "status").pop("images", None)
    return without_values(document) if is_secret(document) else document


def _without_logs(text: str) -> str:
    """Remove the container logs that `cluster-info dump` prints between its lists, keeping the line numbers."""
    first, *sections = text.split("\n" + _LOG_START)
    kept = [first]
    for section in sections:
        log, _, rest = section.partition(_LOG_END)
        kept.append("\n" * (log.count("\n") + 2) + rest.partition("\n")[2])
    text = "".join(kept)
    return text[:-1_000] + _CLOSING_LINE.sub("", text[-1_000:])


def _values(text: str) -> list[Any]:
    try:
        values = _json_values(text) or _yaml_values(normalize_yaml(text))
        # This gives each use of a YAML anchor its own copy, and rejects values that JSON cannot hold.
        return msgspec.json.decode(msgspec.json.encode(values), type=list)
    except yaml.YAMLError as error:
        line, problem = describe_yaml_error(error, text)
        raise ScenarioError(translate("error-yaml-at-line", line=str(line), problem=problem)) from None
    except (ValueError, TypeError, KeyError, RecursionError) as error:
        raise ScenarioError(translate("error-yaml", problem=" ".join(str(error).split())[:200])) from None


def _json_values(text: str) -> list[Any]:
    """Parse concatenated JSON values, which is much faster than parsing them as YAML. Return [] for other text."""
    decode, values, position = json.JSONDecoder().raw_decode, [], 0
    try:
        while (space := _SPACE.match(text, position)) and space.end() < len(text):
            value, position = decode(text, space.end())
            values.append(value)
    except ValueError, RecursionError:
        return []
    return values


def _yaml_values(text: str) -> list[Any]:
    has_aliases = False
    for _, _, depth, is_alias in scan_shape(text):
        has_aliases |= is_alias
        if depth > DEPTH_MAX:
            raise ValueError(translate("import-too-deep"))
    values = list(yaml.load_all(text, ManifestLoader))
    if has_aliases and any(count > EXPANDED_VALUES_MAX for count in _running_count(values)):
        raise ValueError(translate("import-too-many-aliases"))
    return values


def _running_count(values: list[Any]) -> Iterator[int]:
    pending: list[Any] = [values]
    count = 0
    while pending:
        value = pending.pop()
        count += len(value)
        yield count
        items = value.values() if isinstance(value, dict) else value
        pending += [item for item in items if isinstance(item, dict | list)]

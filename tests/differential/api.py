"""Send the same creations and updates to a real API server and to Synod, and compare the responses."""

from __future__ import annotations

import argparse
import gzip
import json
import re
from collections import Counter
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any, Protocol

from app.kubeapi.errors import failure, rejection
from app.kubeapi.resources import Resource, built_in
from app.kubeapi.tables import columns_of
from app.orchestration.api.admission import admit
from app.orchestration.api.writes import write_operation
from app.orchestration.manifests.render import to_document
from app.orchestration.manifests.strict import STRICT
from app.orchestration.patching import JSON
from app.orchestration.protocol.commands import CREATE, PATCH, ApiRequest
from app.orchestration.settings import DATACENTER
from app.orchestration.store import ObjectStore
from app.world.observer import dry_run
from tests.differential.api_cases import Document, Location, format_path, mutations, objects, value_at
from tests.differential.control_plane import ControlPlane, control_plane, wait_until

RECORDED = Path(__file__).with_name("recorded_api.json.gz")
KNOWN = Path(__file__).with_name("api_differences.txt")
UID = "UID"
_ALLOCATED = re.compile(r'"10\.96\.\d+\.\d+"|\b3[0-2]\d{3}\b')
Answer = dict[str, Any]
"""`{"value": ...}` with the field as the response has it, or `{"errors": [...]}`."""
Answers = dict[str, Answer]


class Server(Protocol):
    def send(self, document: Document, patch: Any = None, keep: bool = False) -> Document:
        """Create the object, or patch it. Return the object or a Status. Without `keep`, it is a dry run."""

    def columns(self, document: Document) -> list[tuple[str, int]]:
        """Return the name and priority of each column that `kubectl get` prints for the object's kind."""


def _resource(document: Document) -> Resource:
    wanted = (document["apiVersion"], document["kind"])
    return next(one for one in built_in() if (one.api_version, one.kind) == wanted)


def _collection(document: Document) -> str:
    resource = _resource(document)
    group = f"/{'apis' if resource.group else 'api'}/{resource.api_version}"
    return f"{group}{'/namespaces/default' if resource.namespaced else ''}/{resource.name}"


class RealServer:
    def __init__(self, plane: ControlPlane) -> None:
        self.plane = plane
        # No controller creates the default ServiceAccount. Without a token, admission adds no volume to pods.
        account = {"metadata": {"name": "default"}, "automountServiceAccountToken": False}
        path = "/api/v1/namespaces/default/serviceaccounts"
        wait_until(lambda: plane.request("POST", path, account).status == 201, "the namespace exists")

    def send(self, document: Document, patch: Any = None, keep: bool = False) -> Document:
        path = _collection(document)
        query = f"?fieldValidation={STRICT}{'' if keep else '&dryRun=All'}"
        if patch is None:
            return dict(self.plane.request("POST", path + query, document).json())
        path += f"/{document['metadata']['name']}"
        return dict(self.plane.request("PATCH", path + query, patch, {"Content-Type": JSON}).json())

    def columns(self, document: Document) -> list[tuple[str, int]]:
        accept = {"Accept": "application/json;as=Table;v=v1;g=meta.k8s.io"}
        table = self.plane.request("GET", _collection(document), headers=accept).json()
        return [(column["name"], column["priority"]) for column in table["columnDefinitions"]]


class SimulatedServer:
    """Synod's admission, store and error responses, without HTTP and without a replicated log."""

    def __init__(self) -> None:
        self.empty = self.kept = ObjectStore(observed=False).snapshot()

    def send(self, document: Document, patch: Any = None, keep: bool = False) -> Document:
        resource, name = _resource(document), document["metadata"].get("name", "")
        request = ApiRequest(
            CREATE if patch is None else PATCH, resource.table, name, "default" if resource.namespaced else "",
            object=json.dumps(patch or document), patch_type=JSON if patch else "", field_validation=STRICT,
            full_validation=True,
        )  # fmt: skip
        if refused := admit(request):
            return rejection(refused, resource, name).body()
        store = ObjectStore(observed=False)
        store.restore(self.empty if patch is None else self.kept)
        result = dry_run(store, write_operation(request, 0, DATACENTER, uid=UID))
        if result.response.status != "ok":
            return failure(result.response, resource, name).body()
        if keep:
            self.kept = store.snapshot()
        return to_document(store.get(resource.table, result.key))

    def columns(self, document: Document) -> list[tuple[str, int]]:
        return [(column.name, column.priority) for column in columns_of(_resource(document))]


def _answer(response: Document, path: Location) -> Answer:
    if response["kind"] == "Status":
        causes = (response.get("details") or {}).get("causes") or ()
        errors = [f"{cause.get('field')}: {cause['message']}" for cause in causes] or [response["message"]]
        return {"errors": [error.partition("\n")[0][:400] for error in errors]}
    body = {name: value for name, value in response.items() if name not in ("metadata", "status")}
    text = json.dumps(value_at(response, path) if path else body)
    text = _ALLOCATED.sub("0", text.replace(response["metadata"].get("uid", UID), UID))
    return {"value": json.loads(text)}


def answers(server: Server, name: str, real: Answers | None = None) -> Answers:
    """Return a server's answers to the cases of one object. A mutation that `real` accepts is also sent as an update."""
    document, found = objects()[name], {}
    changes = list(mutations(document))
    for change in changes:
        found[f"create {change.name}"] = _answer(server.send(change.applied_to(document)), change.path)
    found["defaults"] = _answer(server.send(document, keep=True), ())
    found["columns"] = {
        "value": [f"{title.upper()} {priority}" for title, priority in server.columns(document)]
    }
    for change in changes:
        if "value" in (real or found)[f"create {change.name}"] and change.path != ("metadata", "name"):
            found[f"update {change.name}"] = _answer(server.send(document, change.patch()), change.path)
    return found


def _unequal(real: Any, ours: Any, path: Location = ()) -> Iterator[Location]:
    """Yield the paths at which two values differ. An empty value equals none."""
    if isinstance(real, dict) and isinstance(ours, dict):
        for name in real | ours:
            yield from _unequal(real.get(name), ours.get(name), (*path, name))
    elif isinstance(real, list) and isinstance(ours, list) and len(real) == len(ours):
        for at, pair in enumerate(zip(real, ours, strict=True)):
            yield from _unequal(*pair, (*path, at))
    elif real != ours and not (real in (None, "", [], {}) and ours in (None, "", [], {})):
        yield path


def outcome(real: Answer, ours: Answer) -> str:
    """Classify a pair of answers. The outcomes in capitals are differences."""
    if "errors" in real and "errors" in ours:
        if ours["errors"][0] in real["errors"]:
            return "rejected in the same words"
        return "rejected in other words"
    if "errors" in real or "errors" in ours:
        return "ACCEPTED" if "errors" in real else "REJECTED"
    return "VALUE" if any(True for _ in _unequal(real["value"], ours["value"])) else "accepted"


def differences(name: str, real: Answers, ours: Answers) -> Iterator[str]:
    """Yield the differences for one object, as `api_differences.txt` lists them."""
    for case, answer in real.items():
        found = outcome(answer, ours[case])
        if found == "VALUE" and case == "defaults":
            for path in _unequal(answer["value"], ours[case]["value"]):
                yield f"VALUE {name} defaults {format_path(path)}"
        elif found.isupper():
            yield f"{found} {name} {case}"


@cache
def known_differences() -> list[re.Pattern[str]]:
    """Return the patterns of `api_differences.txt`, in which `*` matches any text."""
    lines = [line for line in KNOWN.read_text(encoding="utf-8").splitlines() if line[:1].isupper()]
    return [re.compile(".*".join(map(re.escape, line.split("*")))) for line in lines]


def is_known(difference: str) -> bool:
    return any(pattern.fullmatch(difference) for pattern in known_differences())


def load() -> dict[str, Answers]:
    return dict(json.loads(gzip.decompress(RECORDED.read_bytes())))


def compare_api(options: argparse.Namespace) -> bool:
    """Print how often the responses agree. Return False if there is a difference that is not listed."""
    with control_plane(controllers=False) as plane:
        server, version = RealServer(plane), plane.version()
        real = {name: answers(server, name) for name in objects()}
    if options.record:
        RECORDED.write_bytes(gzip.compress(json.dumps(real).encode(), mtime=0))
    counts, unknown = Counter[tuple[str, str]](), []
    for name, expected in real.items():
        ours = answers(SimulatedServer(), name, expected)
        counts.update((case.split()[0], outcome(answer, ours[case])) for case, answer in expected.items())
        unknown += [line for line in differences(name, expected, ours) if not is_known(line)]
    print(*unknown, f"{counts.total()} API requests on Kubernetes {version}", sep="\n")
    for (verb, found), count in sorted(counts.items()):
        print(f"  {verb:<9} {found:<27} {count:>5}")
    return not unknown

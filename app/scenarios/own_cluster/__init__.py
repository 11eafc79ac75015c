"""Somebody's own cluster, as `kubectl get nodes,pods,deployments,... -A -o yaml` prints it -> machines and manifests.

The order does the trick: pods come first, each on its node, and the ReplicaSets, StatefulSets and DaemonSets that come after
them adopt them, as controllers do with pods that match and belong to nobody.
"""

from __future__ import annotations

import copy
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import msgspec
import yaml
from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.api.secrets import without_values
from app.orchestration.controllers.hashing import template_hash
from app.orchestration.fields import ManifestError
from app.orchestration.manifests import DOCUMENTS_MAX, read_manifest_text
from app.orchestration.manifests.config_data import is_secret
from app.orchestration.manifests.last_applied import LAST_APPLIED, UNRECORDED
from app.orchestration.manifests.node import machine_of
from app.orchestration.objects.daemon_set import DaemonSet
from app.orchestration.objects.meta import KubeObject
from app.orchestration.objects.node import HOSTNAME_LABEL, ZONE_LABEL, Node
from app.orchestration.objects.persistent_volume_claim import SELECTED_NODE, PersistentVolumeClaim
from app.orchestration.objects.pod import Pod
from app.orchestration.objects.stateful_set import REVISION_HASH, StatefulSet
from app.scenarios.own_cluster.objects import MADE_HERE, Document, LeftOut, as_manifest, owner, part
from app.scenarios.yaml_loader import ManifestLoader, readable, why_not
from app.vocabulary.commands import SubmitManifest
from app.world.scenario import MachineSetting, Scenario, ScenarioError
from app.world.variants import with_compute

FIRST = (
    "Namespace", "CustomResourceDefinition", "PriorityClass", "StorageClass", "PersistentVolumeClaim", "Node", "Pod",
    "ReplicaSet", "StatefulSet", "DaemonSet", "Deployment",
)  # fmt: skip
"""In this order; all others come after them."""
ZONE_MAX = 16
OF_THE_NODE = "node.kubernetes.io/"
"""Begins the taints that a cluster puts on nodes by itself."""


Made = tuple[Document, Document, KubeObject]
"""(what was printed, its manifest, the object)."""


class OwnCluster(Struct, frozen=True):
    """machines: compute ones. manifest: all else. counts: of each kind. left_out: sentences about it."""

    machines: tuple[MachineSetting, ...]
    manifest: SubmitManifest
    counts: dict[str, int]
    left_out: tuple[str, ...]

    def scenario(self, like: Scenario) -> Scenario:
        """A scenario with these machines, else like another one, whose storage nodes move into their zones."""
        made = with_compute(
            like, [(one.node, one.cpu_milli, one.memory_mib, one.gpu) for one in self.machines]
        )
        own = {one.node: one for one in self.machines}
        zones = list(dict.fromkeys(one.zone for one in self.machines if one.zone)) or [""]
        places = {zone: zones[at % len(zones)] for at, zone in enumerate(like.zones())}
        moved = (replace(one, zone=places.get(one.zone, "")) for one in made.machines)
        machines = tuple(own.get(one.node, one) for one in moved)
        return replace(made, machines=machines, network=replace(made.network, pairs=()))


def read_cluster(text: str) -> OwnCluster:
    """What the text describes. Raises: ScenarioError, one sentence."""
    found: dict[tuple[str, str], Made] = {}
    told: Counter[str] = Counter()
    for document in map(_redacted, _objects(text)):
        try:
            manifest, thing, without = as_manifest(document)
        except LeftOut as why:
            told[f"{document['kind']}: {why}"] += bool(str(why))
            continue
        told.update(f"{document['kind']}: without {field}" for field in without)
        # The last one counts, as for kubectl apply.
        found[thing.KIND, thing.key] = (document, manifest, thing)
    made = list(found.values())
    machines = [_machine(thing) for _, _, thing in made if type(thing) is Node]
    if not machines:
        refused = [one for one in told if one.startswith(f"{Node.KIND}: ")]
        if refused:
            raise ScenarioError(f"No Node in this file can be taken. {refused[0]}.")
        raise ScenarioError(
            "There is no Node in this file; kubectl get nodes,pods,deployments,... -A -o yaml prints a whole cluster."
        )
    _claim_on_their_nodes(made)
    documents = _in_order(_with_hashes(made))
    documents = [_unrecorded(one) for one in (*_lacking(documents), *documents)]
    if len(documents) > DOCUMENTS_MAX:
        raise ScenarioError(
            f"{len(documents):,} objects would have to be made; at most {DOCUMENTS_MAX:,} are taken."
        )
    text = msgspec.json.encode(documents).decode()
    # The result is cached, so the run's loop need not read the manifest while it keeps other users waiting.
    with suppress(ManifestError):
        read_manifest_text(text)
    return OwnCluster(
        tuple(machines),
        SubmitManifest(text),
        dict(Counter(thing.KIND for _, _, thing in made)),
        tuple(f"{what} ({count:,})" if count > 1 else what for what, count in told.items() if count),
    )


def without_secrets(text: str) -> str:
    """The same objects as short JSON, without values of Secrets and without what managers note. Raises: ScenarioError."""
    kept = []
    for document in map(_redacted, _objects(text)):
        part(document, "metadata").pop("managedFields", None)
        if document["kind"] not in MADE_HERE:
            kept.append(document)
    return msgspec.json.encode(kept).decode()


def _unrecorded(manifest: Document) -> Document:
    """A dump is not what its owners applied: their next `kubectl apply` must not remove the fields that it leaves out."""
    annotations = {**part(manifest, "metadata", "annotations"), LAST_APPLIED: UNRECORDED}
    return {**manifest, "metadata": {**manifest["metadata"], "annotations": annotations}}


def _redacted(document: Document) -> Document:
    """Drop what scheduling does not need from a real cluster: Secret values, kubectl's annotation and schemas."""
    part(document, "metadata", "annotations").pop(LAST_APPLIED, None)
    versions = (
        part(document, "spec").get("versions") if document["kind"] == "CustomResourceDefinition" else None
    )
    for version in versions if isinstance(versions, list) else ():
        if isinstance(version, dict):
            version.pop("schema", None)
    return without_values(document) if is_secret(document) else document


def _objects(text: str) -> Iterator[Document]:
    """All objects, those in lists too."""
    try:
        found: list[Any] = list(yaml.load_all(readable(text), ManifestLoader))
    except yaml.YAMLError as error:
        line, problem = why_not(error, text)
        raise ScenarioError(f"Line {line}: this is not YAML: {problem}.") from None
    except (ValueError, RecursionError) as error:
        raise ScenarioError(f"This is not YAML: {' '.join(str(error).split())[:200]}.") from None
    found.reverse()
    while found:
        thing = found.pop()
        if isinstance(thing, list):
            found += reversed(thing)
        elif isinstance(thing, dict) and isinstance(thing.get("items"), list):
            if "kind" not in thing and "apiVersion" in thing:
                raise ScenarioError(
                    "This file ends too early: kubectl prints `kind: List` last, and it is not there."
                )
            found += reversed(thing["items"])
        elif isinstance(thing, dict) and {type(thing.get("kind")), type(thing.get("apiVersion"))} == {str}:
            yield copy.deepcopy(thing)  # an anchor may stand in several


def _machine(node: Node) -> MachineSetting:
    """The machine that offers what the Node does."""
    wish, labels = machine_of(node), dict(node.metadata.labels)
    labels.pop(HOSTNAME_LABEL, None)
    zone = labels.get(ZONE_LABEL, "").lower()[-ZONE_MAX:].strip("-")
    try:
        plain = {
            "node": wish.node, "role": "compute", "zone": zone, "cpu_milli": wish.cpu_milli, "memory_mib": wish.memory_mib,
            "gpu": wish.gpu, "extended": dict(wish.extended), "labels": labels,
        }  # fmt: skip
        return msgspec.convert(plain, MachineSetting)
    except (msgspec.ValidationError, ValueError) as error:
        raise ScenarioError(f"The Node {wish.node} cannot be a machine here: {error}.") from None


def _claim_on_their_nodes(made: list[Made]) -> None:
    """Claims learn where their pods are, as from a scheduler: pods that have a node already are shown to none."""
    claims = {thing.key: manifest for _, manifest, thing in made if type(thing) is PersistentVolumeClaim}
    for pod in [thing for _, _, thing in made if type(thing) is Pod and thing.spec.node_name]:
        for claim in filter(claims.__contains__, pod.claims):
            claims[claim]["metadata"]["annotations"] = {SELECTED_NODE: pod.spec.node_name}


def _with_hashes(made: list[Made]) -> Iterator[Document]:
    """Pods of StatefulSets and DaemonSets say by a hash of which template they are; each program reckons its own."""
    hashes = {
        (thing.KIND, thing.metadata.namespace, thing.metadata.name): template_hash(thing.spec.template)
        for _, _, thing in made
        if isinstance(thing, StatefulSet | DaemonSet)
    }
    for document, manifest, thing in made:
        kind, name = owner(document)
        found = hashes.get((kind, thing.metadata.namespace, name))
        if found is not None:
            revision = f"{name}-{found}" if kind == StatefulSet.KIND else found
            manifest["metadata"]["labels"] = {**thing.metadata.labels, REVISION_HASH: revision}
        if type(thing) is Node:
            spec = part(manifest, "spec")
            own = [one for one in spec.get("taints") or () if not str(one["key"]).startswith(OF_THE_NODE)]
            spec = ({"taints": own} if own else {}) | (
                {"unschedulable": True} if thing.spec.unschedulable else {}
            )
            if not spec:
                continue
            manifest = {**manifest, "metadata": {"name": thing.key}, "spec": spec}
        yield manifest


def _in_order(documents: Iterator[Document]) -> list[Document]:
    return sorted(documents, key=lambda one: FIRST.index(one["kind"]) if one["kind"] in FIRST else len(FIRST))


def _lacking(documents: list[Document]) -> Iterator[Document]:
    """Namespaces and PriorityClasses that objects need and that were not printed."""
    there = {(one["kind"], one["metadata"]["name"]) for one in documents}
    for namespace in dict.fromkeys(one["metadata"].get("namespace") for one in documents):
        if namespace and ("Namespace", namespace) not in there:
            yield {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}
    priorities = {
        spec["priorityClassName"]: spec.get("priority", 0)
        for one in documents
        if one["kind"] == "Pod" and (spec := one["spec"]).get("priorityClassName")
    }
    for name, value in priorities.items():
        if ("PriorityClass", name) not in there and not name.startswith("system-"):
            yield {
                "apiVersion": "scheduling.k8s.io/v1",
                "kind": "PriorityClass",
                "metadata": {"name": name},
                "value": value,
            }

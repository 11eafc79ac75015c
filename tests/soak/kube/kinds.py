"""The kinds that clients write: how the model's fields map to a document, and back."""

from __future__ import annotations

import base64
from typing import Any

from tests.soak.kube.model import Fields

Document = dict[str, Any]
DAMAGED = "damaged: "
"""Starts the value of a field that no client can have written."""
_PADDING = "." * 300
_COMMAND = ["serve", "--port=80"]


def _unpadded(value: str) -> str:
    return value.removesuffix(_PADDING) if value.endswith(_PADDING) else f"{DAMAGED}{value[:20]!r}"


class Kind:
    """One object of a kind.

    table: the kind's name in commands.
    required: fields that a server-side apply must have, because it may create the object.
    replaceable: fields that a merge patch or JSON patch can set without changing others.
    """

    kind: str
    table: str
    api_version = "v1"
    collection: str
    fields: tuple[str, ...] = ("a", "b", "c")
    required: tuple[str, ...] = ()
    replaceable = fields

    def __init__(self, name: str) -> None:
        self.name = name
        self.key = f"{self.kind}/{name}"
        self.path = f"{self.collection}/{name}"

    def document(self, fields: Fields, **metadata: str) -> Document:
        """Return a manifest with these fields."""
        head = {"apiVersion": self.api_version, "kind": self.kind}
        return {
            **head,
            "metadata": {"name": self.name, "namespace": "default", **metadata},
            **self.patch(fields),
        }

    def patch(self, fields: Fields) -> Document:
        """Return a strategic merge patch that sets these fields."""
        raise NotImplementedError

    def read(self, document: Document) -> Fields | None:
        """Return the fields of a document."""
        raise NotImplementedError

    def json_operation(self, op: str, field: str, value: str) -> Document:
        """Return a JSON patch operation on a replaceable field."""
        ((section, inner),) = self.patch({field: value}).items()
        ((name, encoded),) = inner.items()
        return {"op": op, "path": f"/{section}/{name}", "value": encoded}


class ConfigMap(Kind):
    kind = table = "ConfigMap"
    collection = "/api/v1/namespaces/default/configmaps"

    def patch(self, fields: Fields) -> Document:
        return {"data": {name: value + _PADDING for name, value in fields.items()}}

    def read(self, document: Document) -> Fields:
        return {name: _unpadded(value) for name, value in document.get("data", {}).items()}


class Secret(Kind):
    kind = table = "Secret"
    collection = "/api/v1/namespaces/default/secrets"

    def patch(self, fields: Fields) -> Document:
        return {
            "data": {name: base64.b64encode((v + _PADDING).encode()).decode() for name, v in fields.items()}
        }

    def read(self, document: Document) -> Fields:
        return {name: _unpadded(base64.b64decode(v).decode()) for name, v in document.get("data", {}).items()}


class Lease(Kind):
    kind, table, api_version = "Lease", "Lease.coordination.k8s.io", "coordination.k8s.io/v1"
    collection = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
    fields = replaceable = ("holderIdentity",)

    def patch(self, fields: Fields) -> Document:
        return {"spec": dict(fields)}

    def read(self, document: Document) -> Fields:
        return {"holderIdentity": document.get("spec", {}).get("holderIdentity", f"{DAMAGED}missing")}


class Deployment(Kind):
    """Has fields that the simulation models (replicas, image) and fields that it only stores (env, command)."""

    kind = table = "Deployment"
    api_version = "apps/v1"
    collection = "/apis/apps/v1/namespaces/default/deployments"
    fields, required, replaceable = ("replicas", "image", "A", "B"), ("replicas", "image"), ("replicas",)

    def document(self, fields: Fields, **metadata: str) -> Document:
        document, labels = super().document(fields, **metadata), {"app": self.name}
        document["spec"]["selector"] = {"matchLabels": labels}
        template = document["spec"]["template"]
        template["metadata"] = {"labels": labels}
        template["spec"]["containers"][0]["command"] = _COMMAND
        return document

    def patch(self, fields: Fields) -> Document:
        spec: Document = {"replicas": int(fields["replicas"])} if "replicas" in fields else {}
        container: Document = {"image": fields["image"]} if "image" in fields else {}
        if env := [{"name": name, "value": fields[name] + _PADDING} for name in ("A", "B") if name in fields]:
            container["env"] = env
        if container:
            spec["template"] = {"spec": {"containers": [{"name": "main", **container}]}}
        return {"spec": spec}

    def read(self, document: Document) -> Fields:
        (container,) = document["spec"]["template"]["spec"]["containers"]
        fields = {"replicas": str(document["spec"]["replicas"]), "image": container["image"]}
        fields |= {one["name"]: _unpadded(one.get("value", "")) for one in container.get("env", ())}
        if container.get("command") != _COMMAND:
            fields["command"] = f"{DAMAGED}{container.get('command')}"
        return fields


class NodeLabels(Kind):
    """The labels of a node that start with a prefix. The model treats them as an object that is absent while empty."""

    kind = table = "Node"
    collection = "/api/v1/nodes"

    def __init__(self, node: str, prefix: str) -> None:
        super().__init__(node)
        self.prefix = prefix

    def patch(self, fields: Fields) -> Document:
        return {"metadata": {"labels": {self.prefix + name: value for name, value in fields.items()}}}

    def read(self, document: Document) -> Fields | None:
        labels = document["metadata"]["labels"]
        return {
            name: labels[self.prefix + name] for name in self.fields if self.prefix + name in labels
        } or None

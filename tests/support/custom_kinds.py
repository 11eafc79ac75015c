"""A CustomResourceDefinition and an object of its kind."""

from __future__ import annotations

ANY_OBJECT = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
DEFINITION = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "rockets.example.com"},
    "spec": {
        "group": "example.com",
        "names": {"kind": "Rocket", "plural": "rockets"},
        "scope": "Namespaced",
        "versions": [
            {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": ANY_OBJECT}}
        ],
    },
}
ROCKET = {"apiVersion": "example.com/v1", "kind": "Rocket", "metadata": {"name": "r"}, "spec": {"stages": 3}}

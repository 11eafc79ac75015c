"""Validation of a pod's volumes and volume mounts."""

from __future__ import annotations

from typing import Any

import pytest

from app.orchestration.manifests import objects_of
from tests.orchestration.manifest_builders import pod
from tests.support.manifests import error_message


def mounting(*mounts: Any, volumes: Any = ({"name": "data", "emptyDir": {}},), **container: Any) -> Any:
    """Build a pod whose only container has these mounts."""
    return pod(
        containers=[{"name": "main", "volumeMounts": list(mounts), **container}], volumes=list(volumes)
    )


@pytest.mark.parametrize(
    "source",
    [
        {}, {"emptyDir": {"sizeLimit": "1Gi"}}, {"hostPath": {"path": "/var/run"}}, {"configMap": {"name": "c"}},
        {"secret": {"secretName": "s"}}, {"projected": {"sources": []}}, {"downwardAPI": {"items": []}},
        {"nfs": {"server": "files", "path": "/"}}, {"csi": {"driver": "secrets-store.csi.k8s.io"}},
    ],
    ids=str,
)  # fmt: skip
def test_node_independent_volume_types_are_accepted(source: dict[str, Any]) -> None:
    assert objects_of([mounting({"name": "v", "mountPath": "/v"}, volumes=[{"name": "v", **source}])])


DATA = {"name": "data", "mountPath": "/data"}


@pytest.mark.parametrize(
    ("document", "expected"),
    [
        (mounting({"name": "nowhere", "mountPath": "/x"}),
         'spec.containers[0].volumeMounts[0].name: Not found: "nowhere". Available: data'),
        (mounting(volumeDevices=[{"name": "disk", "devicePath": "/dev/x"}], volumes=[]),
         'spec.containers[0].volumeDevices[0].name: Not found: "disk". Available: none'),
        (mounting({"name": "data"}), "spec.containers[0].volumeMounts[0].mountPath is missing"),
        (mounting(DATA, DATA),
         'spec.containers[0].volumeMounts[1].mountPath is "/data"; expected paths that differ from each other'),
        (mounting(volumes=[{"name": "a"}, {"name": "a"}]),
         'spec.volumes[1].name is "a"; expected names that differ from each other'),
        (mounting(volumes=[{"name": "a", "emptyDir": {}, "hostPath": {"path": "/"}}]),
         'spec.volumes[0] is "emptyDir, hostPath"; expected one type of volume'),
        (mounting(volumes=[{"name": "a", "emptydir": {}}]), "unknown field spec.volumes[0].emptydir"),
    ],
)  # fmt: skip
def test_invalid_mount_is_rejected(document: Any, expected: str) -> None:
    assert error_message(document).startswith(expected)

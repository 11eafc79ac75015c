"""Generate the tables of DIFFERENCES.md from the manifest readers. tests/docs checks and rewrites them."""

from __future__ import annotations

from tests.support.kubernetes_differences import levels


def test_walk_finds_nested_readers() -> None:
    paths = [path for path, _ in levels()]
    for path in (
        "Pod.spec",
        "Pod.spec.containers.resources",
        "Job.spec.podFailurePolicy",
        "StatefulSet.spec",
    ):
        assert path in paths

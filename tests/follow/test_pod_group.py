"""Which pods of a story still depend on their node, and which need a replacement."""

from unittest.mock import Mock

import pytest

from app.experiments.follow.pods import PodGroup
from app.orchestration.objects.meta import ObjectMeta
from app.orchestration.objects.pod import Pod, PodSpec, PodStatus


def group_on_c1(phase):
    group = PodGroup(Mock(), lambda pod: True)
    group.pods["default/web"] = Pod(
        metadata=ObjectMeta(name="web"),
        spec=PodSpec(containers=(), node_name="c1"),
        status=PodStatus(phase=phase),
    )
    return group


@pytest.mark.parametrize(
    ("phase", "depends"), [("Pending", True), ("Running", True), ("Succeeded", False), ("Failed", False)]
)
def test_only_an_unfinished_pod_depends_on_its_node(phase, depends):
    group = group_on_c1(phase)
    assert (group.is_on("c1"), group.is_on("c2")) == (depends, False)


@pytest.mark.parametrize(("phase", "useful"), [("Running", 1), ("Succeeded", 1), ("Failed", 0)])
def test_a_failed_pod_needs_a_replacement(phase, useful):
    assert len(group_on_c1(phase).useful()) == useful

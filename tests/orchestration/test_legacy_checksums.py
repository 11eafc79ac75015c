"""The checksums that early commands carry are removed before a command is replayed."""

import json

import pytest

from app.experiments.repeat.legacy import convert_link
from app.orchestration.manifests.legacy import without_checksums

CHECKSUM = {"sim/rest": "0c427ff9"}


def request(annotations: dict[str, str]) -> dict[str, str]:
    metadata = {"metadata": {"annotations": annotations}}
    return {"type": "api-request", "object": json.dumps(metadata | {"spec": {"template": metadata}})}


@pytest.mark.parametrize("before", [{}, {"a": "sim/rest"}])
@pytest.mark.parametrize("after", [{}, {"z": "1"}])
def test_only_the_checksum_is_removed(before: dict[str, str], after: dict[str, str]) -> None:
    old, new = request(before | CHECKSUM | after), request(before | after)
    assert without_checksums(old) == without_checksums(new) == new
    assert without_checksums({"type": "together", "commands": [old]})["commands"] == [new]


def test_stored_comparison_loses_its_checksums() -> None:
    step = {"commands": [request(CHECKSUM)], "portable": request(CHECKSUM)}
    convert_link({"sides": [{"plan": {"steps": [step]}}], "subject": None})
    assert step == {"commands": [request({})], "portable": request({})}

"""Pods are numbered in order of creation, without changing the run."""

from __future__ import annotations

import pytest

from app.vocabulary.base import Entry
from app.world import task_numbers
from app.world.wire import encode_entry, is_same_entry
from tests.support.checked_run import CheckedRun


def numbers(cluster: CheckedRun) -> dict[str, int]:
    return {pod: fields["number"] for pod, fields in cluster.state[task_numbers.KIND].items()}


def submit(cluster: CheckedRun, name: str, count: int) -> list[Entry]:
    cluster.do("submit-tasks", name=name, count=count)
    return cluster.advance(10)


def test_pods_are_numbered_in_order_of_creation() -> None:
    cluster = CheckedRun("classroom").until(15)
    submit(cluster, "zebra", 2)
    submit(cluster, "ant", 1)
    assert numbers(cluster) == {"default/zebra-0": 0, "default/zebra-1": 1, "default/ant-0": 2}


@pytest.mark.slow
def test_only_recently_deleted_pods_keep_their_numbers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(task_numbers, "DELETED_MAX", 1)
    cluster = CheckedRun("classroom").until(15)
    for name in ("first", "second"):
        submit(cluster, name, 1)
        cluster.do("delete-job", name=name)
        cluster.advance(20)
    submit(cluster, "third", 1)
    assert list(cluster.state["Pod"]) == ["default/third-0"]
    assert numbers(cluster) == {"default/second-0": 1, "default/third-0": 2}


def test_recording_without_numbers_matches_its_replay() -> None:
    entries = submit(CheckedRun("classroom").until(15), "job", 1)
    (entry,) = (one for one in entries if any(kind == task_numbers.KIND for kind, _, _ in one.changes()))
    plain = Entry(entry.seq, entry.at_us, entry.cause, entry.event)
    assert is_same_entry(encode_entry(plain), encode_entry(entry))
    assert not is_same_entry(encode_entry(plain.with_change(("node", "s1", None))), encode_entry(entry))

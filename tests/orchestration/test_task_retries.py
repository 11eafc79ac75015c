"""Invariant: a task's request creates at most one Job, however late it is repeated, and its client gets one answer."""

import pytest

from app.orchestration.api.jobs import create_job
from app.orchestration.protocol.api_events import TaskAnswered
from app.orchestration.protocol.events import ContainerStarted, JobStarted
from app.orchestration.protocol.operations import DeleteObject
from app.orchestration.store import ObjectStore, tables
from app.vocabulary.commands import SubmitTasks
from app.vocabulary.replicated import Outcome, Request
from app.world.registry import decode_command
from tests.support.checked_run import CheckedRun


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
def test_request_whose_replies_are_lost_runs_once_although_its_job_is_deleted(scenario: str) -> None:
    run = CheckedRun(scenario)
    run.advance(10)
    run.do("cut-link", src="api1", dst="w1", both=False)
    run.do("submit-tasks", client="w1", name="once", count=1, duration_ms=500)
    run.advance(10)
    run.submit(decode_command({"type": "delete-object", "kind": "Job", "name": "once"}))
    run.advance(15)
    run.do("heal-network")
    run.advance(15)
    assert [event.job for event in run.events(JobStarted)].count("default/once") == 1
    assert sum("once" in event.pod for event in run.events(ContainerStarted)) == 1
    assert [event.outcome for event in run.events(TaskAnswered) if "once" in event.job] == ["Deleted"]


def create(store: ObjectStore, uid: str, name: str = "work") -> Outcome:
    return store.apply(1, Request("api1", 1, create_job(SubmitTasks(1, name), uid, 0)))


def create_and_delete(store: ObjectStore, uid: str, name: str = "work") -> Outcome:
    created = create(store, uid, name)
    store.apply(2, Request("api1", 2, DeleteObject("Job", created.result["key"], 0)))
    return created


@pytest.mark.parametrize("name", ["work", "work-", ""])
def test_repeat_gets_the_first_response_and_creates_nothing_also_after_a_snapshot(name: str) -> None:
    store, restored = ObjectStore(), ObjectStore()
    first = create_and_delete(store, "w1.0.1", name)
    restored.restore(store.snapshot())
    for replica in (store, restored):
        assert (create(replica, "w1.0.1", name), replica.jobs) == (Outcome("ok", first.result), {})


def test_another_request_may_use_the_name_of_a_deleted_job() -> None:
    store = ObjectStore()
    create_and_delete(store, "w1.0.1")
    create(store, "w1.0.2")
    assert create(store, "w1.0.1").status == "ok"
    assert [job.metadata.uid for job in store.jobs.values()] == ["w1.0.2"]


def test_only_the_latest_deletions_are_remembered(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(tables, "DELETED_JOBS_MAX", 2)
    store = ObjectStore()
    for uid in "abc":
        create_and_delete(store, uid)
    assert list(store.deleted_jobs) == ["b", "c"]

"""Orchestration in a full simulation, with consensus, network delays, disks and faults."""

from __future__ import annotations

import pytest

from app.i18n import translate_code
from app.orchestration.protocol.api_events import SubmissionFailed, TasksSubmitted
from app.orchestration.protocol.commands import PauseRollout, ResumeRollout, SetImage, UndoRollout
from app.orchestration.protocol.events import (
    ContainerKilled,
    JobFinished,
    NodeUnreachable,
    PodBound,
    PodEvicted,
)
from app.scenarios.yaml_text import manifest_command
from app.vocabulary.base import Refused
from app.vocabulary.commands import KillNode, RestartNode, SubmitTasks
from tests.support.checked_run import CheckedRun
from tests.world.runs import cause_chain

JOB = """
apiVersion: batch/v1
kind: Job
metadata: {name: words, annotations: {sim/duration: 6s}}
spec:
  completions: 6
  parallelism: 6
  completionMode: Indexed
  template:
    spec:
      restartPolicy: Never
      containers: [{name: main, image: "x", resources: {requests: {cpu: 500m, memory: 256Mi}}}]
"""


def test_manifest_runs_to_completion_while_its_node_dies():
    run = CheckedRun("classroom").until(12)
    run.submit(manifest_command(JOB))
    run.until(17)
    victim = run.events(PodBound)[0].node
    run.submit(KillNode(victim))
    run.until(50)
    assert [(event.job, event.condition, event.succeeded) for event in run.events(JobFinished)] == [
        ("default/words", "Complete", 6)
    ]
    evicted, unreachable, bound = (
        cause_chain(run.entries, next(entry for entry in run.entries if type(entry.event) is kind))
        for kind in (PodEvicted, NodeUnreachable, PodBound)
    )
    assert "node-killed" in evicted
    assert unreachable[-1] == bound[-1] == "command-taken"
    assert run.events(TasksSubmitted) == []


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2])
def test_long_quorum_loss_moves_no_pods(seed):
    run = CheckedRun("classroom", seed=seed).until(12)
    run.submit(SubmitTasks(12, duration_ms=600_000))
    run.until(20)
    placement = {pod: fields["node"] for pod, fields in run.world.view()["placement"].items()}
    assert len(placement) == 12
    for node in ("s1", "s2", "s3"):
        run.submit(KillNode(node))
    run.until(80)
    for node in ("s1", "s2", "s3"):
        run.submit(RestartNode(node))
    run.until(120)
    pods = run.world.view()["Pod"]
    assert {pod: fields["spec"]["nodeName"] for pod, fields in pods.items()} == placement
    assert {fields["status"]["phase"] for fields in pods.values()} == {"Running"}
    assert not run.events(PodEvicted)
    assert not run.events(ContainerKilled)


DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: main, image: "web:1"}]}
"""


def test_rollback_requires_an_existing_revision():
    """Like kubectl, validate first: the error is immediate and nothing is logged."""
    run = CheckedRun("classroom").until(6)
    run.submit(manifest_command(DEPLOYMENT))
    run.until(10)

    def undo_error(revision: int = 0) -> str:
        before = len(run.entries)
        response = run.world.take(UndoRollout("Deployment", "web", revision))
        assert isinstance(response, Refused)
        assert len(run.entries) == before
        return translate_code("refused", response.code, response.fields)

    reason = 'no rollout history found for deployment "web"'
    assert undo_error() == f"Deployment web has no earlier revision to roll back to: {reason}"
    assert undo_error(7) == "Deployment web has no revision 7. Available revisions: 1"
    run.submit(SetImage("Deployment", "web", "web:2"))
    run.until(14)
    run.submit(PauseRollout("web"))
    run.until(15)
    assert undo_error() == "Deployment web is paused and cannot be rolled back; resume it first"
    run.submit(ResumeRollout("web"))
    run.until(16)
    run.submit(UndoRollout("Deployment", "web"))
    run.until(20)
    assert run.events(SubmissionFailed) == []
    assert undo_error(1) == "Deployment web has no revision 1. Available revisions: 2, 3"

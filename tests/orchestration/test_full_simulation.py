"""Orchestration in a full simulation, with consensus, network delays, disks and faults."""

from __future__ import annotations

import pytest

from app.i18n import translate_code
from app.orchestration.protocol.api_events import ResultReturned, SubmissionFailed, TasksSubmitted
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
from app.vocabulary.commands import KillNode, RestartNode, SubmitComputation, SubmitTasks
from app.vocabulary.events import CommandTaken, NodeKilled
from tests.support.full_simulation import Run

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
    run = Run().until(12)
    run.submit(manifest_command(JOB))
    run.until(17)
    victim = run.events_of(PodBound)[0].node
    run.submit(KillNode(victim))
    run.until(50)
    assert [(event.job, event.condition, event.succeeded) for event in run.events_of(JobFinished)] == [
        ("default/words", "Complete", 6)
    ]
    assert run.events_of(PodEvicted)
    assert NodeKilled in run.causes(PodEvicted)
    assert run.causes(NodeUnreachable)[-1] is CommandTaken
    assert run.causes(PodBound)[-1] is CommandTaken
    assert run.events_of(TasksSubmitted) == []


@pytest.mark.slow
def test_result_is_returned_despite_leader_and_worker_crashes():
    run = Run().until(12)
    run.submit(SubmitComputation("primes", 6, 100_000))
    run.until(16)
    leader = next(id for id, memory in run.world.view()["memory"].items() if memory.get("leading"))
    run.submit(KillNode(leader))
    run.submit(KillNode("c1"))
    run.until(70)
    assert [event.answer for event in run.events_of(ResultReturned)] == [{"primes": 9_592, "upto": 100_000}]


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2])
def test_long_quorum_loss_moves_no_pods(seed):
    run = Run(seed).until(12)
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
    assert not run.events_of(PodEvicted)
    assert not run.events_of(ContainerKilled)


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
    run = Run().until(6)
    run.submit(manifest_command(DEPLOYMENT))
    run.until(10)

    def undo_error(revision: int = 0) -> str:
        before = len(run.log)
        response = run.world.take(UndoRollout("Deployment", "web", revision))
        assert isinstance(response, Refused)
        assert len(run.log) == before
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
    assert run.events_of(SubmissionFailed) == []
    assert undo_error(1) == "Deployment web has no revision 1. Available revisions: 2, 3"

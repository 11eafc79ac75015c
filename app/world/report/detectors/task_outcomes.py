"""Follow each Job that the user submits until its outcome is settled. `submissions.py` has the rules."""

from __future__ import annotations

from typing import Any

import msgspec

from app.orchestration.objects.pod import COMPLETION_INDEX
from app.orchestration.protocol.api_events import SubmissionFailed, TaskAnswered, TaskRequested
from app.orchestration.protocol.events import ContainerStarted, JobFinished, ObjectDeleted, ObjectStored
from app.vocabulary.base import Fields
from app.vocabulary.events import CommandTaken
from app.world.report.causes import remember
from app.world.report.context import OUTCOMES_MAX, Context
from app.world.report.detector import Detector, on
from app.world.report.operations import shortened
from app.world.report.pod_facts import requested
from app.world.report.submissions import Submission, conclude_job
from app.world.wire import tag_of

_COMMANDS = {"submit-tasks": "count", "submit-computation": "pieces"}
"""The commands that submit a Job, and the field that has its number of tasks."""
_RESPONSES = {"Complete": "done", "Failed": "job-failed", "Deleted": "deleted"}
_ABOUT_ATTEMPTS = ("task-completed", "task-repeated", "task-restarted")
_TOLD = {"waiting": "waiting", "done": "ok", "created": "ok", "crashed": "timed-out"}


class TaskOutcomes(Detector):
    """open: by the entry of its command. jobs, pods: that entry, by the UID of a Job and by the key of a pod."""

    open: dict[int, Submission] = {}
    jobs: dict[str, int] = {}
    pods: dict[str, int] = {}

    # The client

    @on("command-taken")
    def on_command(self, context: Context, event: CommandTaken) -> None:
        command = event.command
        if (code := command["type"] if isinstance(command, dict) else tag_of(command)) in _COMMANDS:
            given = msgspec.to_builtins(command)
            job = Submission(given.get("name", ""), given[_COMMANDS[code]], given.get("cpu_milli"))
            context.add_outcome("task", given.get("client") or "", job.subject(True))
            self.open[context.seq] = job
            self._review(context, context.seq)
            self._review(context, next(iter(self.open)))  # This forgets it if its outcome is no longer kept.

    @on("task-requested")
    def on_requested(self, context: Context, event: TaskRequested) -> None:
        if context.cause in self.open:
            self.open[context.cause].uid = event.uid
            remember(self.jobs, event.uid, context.cause, OUTCOMES_MAX)
            self._review(context, context.cause)

    @on("task-answered")
    def on_answered(self, context: Context, event: TaskAnswered) -> None:
        if (seq := self.jobs.get(event.uid)) in self.open:
            job = self.open[seq]
            job.response, job.result = _RESPONSES.get(event.outcome, "not-accepted"), _result(event.answer)
            job.rejection = "" if event.outcome in _RESPONSES else event.outcome
            self._review(context, seq)

    @on("submission-failed")
    def on_rejected(self, context: Context, event: SubmissionFailed) -> None:
        if (job := self.open.get(event.command)) and not job.uid:
            job.response, job.rejection = "not-accepted", event.why
            self._review(context, event.command)

    # The store

    @on("object-stored")
    def on_stored(self, context: Context, event: ObjectStored) -> None:
        if not self.open:
            return
        key, metadata = f"{event.namespace}/{event.name}", event.object["metadata"]
        if event.kind == "Job":
            seq = self.jobs.get(metadata.get("uid", ""))
            if (seq := seq or self._match(context, event.object)) in self.open:
                job = self.open[seq]
                job.key, job.end = key, job.end or ("Deleted" if metadata.get("deletionTimestamp") else "")
                self._review(context, seq)
        elif event.kind == "Pod":
            seq = self.pods.get(key)  # An orphaned pod no longer names its Job.
            for owner in metadata.get("ownerReferences") or ():
                seq = self.jobs.get(owner.get("uid", ""), seq)
            if seq in self.open:
                self._store_pod(context, seq, key, metadata)

    @on("object-deleted")
    def on_deleted(self, context: Context, event: ObjectDeleted) -> None:
        key = f"{event.namespace}/{event.name}"
        if event.kind == "Job":
            self._end(context, key, "Deleted")
        elif event.kind == "Pod" and (seq := self.pods.get(key)) in self.open:
            self.open[seq].live.pop(key, None)
            self.open[seq].stuck.pop(key, None)
            self._review(context, seq)

    @on("job-finished")
    def on_finished(self, context: Context, event: JobFinished) -> None:
        self._end(context, event.job, event.condition)

    # The nodes

    @on("container-started")
    def on_started(self, context: Context, event: ContainerStarted) -> None:
        if (seq := self.pods.get(event.pod)) in self.open:
            job = self.open[seq]
            if (task := job.tasks[event.pod]) in job.first_nodes:
                job.restarted[task], job.moment_seq = event.node, context.seq
            job.first_pods.setdefault(task, event.pod)
            job.first_nodes.setdefault(task, event.node)
            job.running[event.pod] = event.node
            self._review(context, seq)

    @on("container-finished", "container-killed")
    def on_ended(self, context: Context, event: Any) -> None:
        if (seq := self.pods.get(event.pod)) in self.open:
            job = self.open[seq]
            job.running.pop(event.pod, None)
            job.live.pop(event.pod, None)
            if getattr(event, "exit_code", None) == 0:
                job.complete(job.tasks[event.pod], event.node)
                job.moment_seq = context.seq
            self._review(context, seq)

    @on("node-killed", "machine-removed")
    def on_stopped(self, context: Context, event: Any) -> None:
        for seq, job in list(self.open.items()):
            job.running = {pod: node for pod, node in job.running.items() if node != event.node}
            outcome = context.outcomes.get(seq)
            if outcome and outcome.client == event.node and job.response == "waiting":
                job.response, job.is_abandoned = "crashed", True
            elif outcome and not outcome.client and context.node(event.node).get("role") == "api":
                job.is_abandoned = True
            self._review(context, seq)

    def _match(self, context: Context, stored: Fields) -> int | None:
        """Return the command behind a new Job that no client submitted, and whose UID the API server chose."""
        metadata, spec = stored["metadata"], stored.get("spec") or {}
        creator = context.node(metadata.get("uid", "").partition(".")[0])
        known = context.inventory.subjects.get(f"Job/{metadata.get('namespace')}/{metadata['name']}")
        if creator.get("role") != "api" or (known and known.revised_us < context.now_us):
            return None
        name = metadata.get("generateName") or metadata["name"]
        cpu_milli = requested((spec.get("template") or {}).get("spec") or {}, "cpu")
        distances_us = {
            seq: abs(outcome.at_us - (metadata.get("creationTimestamp") or 0))
            for seq, job in self.open.items()
            if (outcome := context.outcomes.get(seq))
            and not (job.uid or outcome.client)
            and (job.name or "job-", job.count) == (name, spec.get("completions"))
            and job.cpu_milli in (None, cpu_milli)
        }
        if (seq := min(distances_us, key=distances_us.__getitem__, default=None)) is not None:
            self.open[seq].uid, self.open[seq].response = metadata["uid"], "created"
            remember(self.jobs, metadata["uid"], seq, OUTCOMES_MAX)
        return seq

    def _store_pod(self, context: Context, seq: int, key: str, metadata: Fields) -> None:
        job, pod = self.open[seq], context.inventory.pods[key]
        if key not in job.tasks:
            # After a gap in the log, tasks have no numbers. Negative ones tell them apart.
            index = int((metadata.get("annotations") or {}).get(COMPLETION_INDEX, len(job.tasks)))
            job.tasks[key], self.pods[key] = -1 - index if pod.number is None else pod.number, seq
            job.numbers[job.tasks[key]] = None
        job.stuck.pop(key, None)
        if pod.phase in ("Succeeded", "Failed"):
            job.live.pop(key, None)
        elif not pod.container:
            job.live[key] = pod.node
        if key in job.live and not pod.node and pod.problem in ("no-room", "too-large") and not pod.has_ended:
            job.stuck[key] = pod.problem == "too-large"
        self._review(context, seq)

    def _end(self, context: Context, key: str, end: str) -> None:
        for seq, job in list(self.open.items()):
            if job.key == key and not job.end:
                job.end = end
                self._review(context, seq)

    def _review(self, context: Context, seq: int) -> None:
        job, outcome = self.open[seq], context.outcomes.get(seq)
        # A pod may yet get a node, and a node that is up may yet receive an old binding.
        may_run = bool(job.running) or any(
            not node or context.node(node).get("state", "down") != "down" for node in job.live.values()
        )
        verdict, reason, details = conclude_job(job, may_run)
        settled = bool(job.end or job.rejection) and job.response != "waiting" and not may_run
        if outcome is None or settled:
            del self.open[seq]
            for pod in job.tasks:
                self.pods.pop(pod, None)
        if outcome is None:
            return
        if not job.is_named and len(job.numbers) in (0, job.count):
            job.is_named = bool(job.numbers)
            stored = context.inventory.subjects.get(f"Job/{job.key}")
            context.revise(outcome, subject=job.subject(bool(stored and stored.is_unnamed)))
        began_seq = outcome.moment_seq if verdict == outcome.verdict else context.seq
        context.revise(
            outcome,
            told=_TOLD.get(job.response, "rejected"),
            response=job.response,
            times=job.times,
            settled=settled,
            verdict=verdict,
            reason=reason,
            details=job.result | details,
            moment_seq=(job.moment_seq if verdict in _ABOUT_ATTEMPTS else None) or began_seq,
        )


def _result(answer: object) -> Fields:
    if isinstance(answer, dict) and isinstance(answer.get("primes"), int):
        return {"primes": f"{answer['primes']:,}"}
    return (
        {} if answer is None else {"result": shortened(msgspec.json.encode(answer, order="sorted").decode())}
    )

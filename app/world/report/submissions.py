"""What the log has shown about a Job that the user submitted, and what follows from that.

Completions are counted on the nodes, because Kubernetes does not learn of those on a node that it has given up on.
"""

from __future__ import annotations

from typing import Any

from msgspec import Struct

from app.world.report.inventory import NAMED_TASKS_MAX
from app.world.report.operations import Conclusion
from app.world.task_numbers import letters_of


class Submission(Struct):
    """A Job whose outcome is not settled. Its tasks are known by their numbers, which all attempts share.

    name, count, cpu_milli: as requested. uid, key: those of the Job, once they are known.
    response, result: what the client got, as in `Outcome`.
    end: "Complete", "Failed" or "Deleted", once the Job has ended. rejection: why it was not created.
    is_abandoned: the machine that would repeat the request has crashed. is_named: its subject is final.
    tasks: the task of each of its pods. numbers: all its tasks so far.
    live: the node of each pod that has not ended, or "" if it has none. running: those whose container has started.
    stuck: the pods for which the scheduler has found no node, and whether each is larger than every node.
    first_pods, first_nodes: by task, its first attempt. restarted: where it last started again.
    completions: by task, where it ran to completion. repeated: the tasks that did so more than once.
    nodes: the first nodes on which any task completed. moment_seq: the last completion or repeated start.
    """

    name: str
    count: int
    cpu_milli: int | None
    uid: str = ""
    key: str = ""
    response: str = "waiting"
    result: dict[str, Any] = {}
    end: str = ""
    rejection: str = ""
    is_abandoned: bool = False
    is_named: bool = False
    tasks: dict[str, int] = {}
    numbers: dict[int, None] = {}
    live: dict[str, str] = {}
    running: dict[str, str] = {}
    stuck: dict[str, bool] = {}
    first_pods: dict[int, str] = {}
    first_nodes: dict[int, str] = {}
    restarted: dict[int, str] = {}
    completions: dict[int, list[str]] = {}
    repeated: list[int] = []
    times: int = 0
    nodes: list[str] = []
    moment_seq: int | None = None

    def subject(self, is_unnamed: bool) -> dict[str, Any]:
        """Name the tasks by their letters, as the stage does, or else by their Job."""
        name, numbers = self.key.partition("/")[2], sorted(self.numbers)
        subject = {"form": "job", "label": name, "job": "", "count": self.count}
        subject |= {"uid": self.uid, "id": self.key}
        if len(numbers) != self.count or numbers[0] < 0 or numbers[-1] - numbers[0] >= self.count:
            return subject
        label = "–".join(map(letters_of, dict.fromkeys((numbers[0], numbers[-1]))))
        form = "task" if self.count == 1 else "tasks"
        return subject | {"form": form, "label": label, "job": "" if is_unnamed else name}

    def complete(self, task: int, node: str) -> None:
        """Count a task that has run to completion."""
        self.times += 1
        self.completions.setdefault(task, []).append(node)
        if len(self.completions[task]) == 2:
            self.repeated.append(task)
        if node not in self.nodes and len(self.nodes) <= NAMED_TASKS_MAX:
            self.nodes.append(node)


def conclude_job(job: Submission, may_run: bool) -> Conclusion:
    """Conclude a Job at any stage. may_run: one of its pods can still complete."""
    done = len(job.completions)
    if job.rejection and not job.key:
        return "task-rejected", "rejected", {"why": job.rejection}
    if not job.key:
        return ("task-missing", "abandoned", {}) if job.is_abandoned else ("pending", "not-created", {})
    if job.repeated:
        task = job.repeated[0]
        nodes = list(dict.fromkeys(job.completions[task]))
        details = _about(job, task) | {"nodes": nodes, "repeated": len(job.repeated)}
        return "task-repeated", "ran-again", details
    if done >= job.count:
        return "task-completed", *_why_completed(job)
    if job.end and may_run:
        return "pending", "ending", {}
    if job.end:
        details = {"done": done, "started": len(job.first_nodes)}
        return "task-ended", "deleted" if job.end == "Deleted" else "job-failed", details
    if job.stuck:
        reason = "too-large" if next(iter(job.stuck.values())) else "no-room"
        return "task-stuck", reason, {"stuck": len(job.stuck)}
    if job.restarted:
        return "task-restarted", *_why_restarted(job)
    return "pending", "running" if job.first_nodes else "not-started", {}


def _about(job: Submission, task: int) -> dict[str, Any]:
    """Name one of several tasks."""
    return {"task": letters_of(task) if task >= 0 and job.count > 1 else ""}


def _why_completed(job: Submission) -> tuple[str, dict[str, Any]]:
    if job.restarted:
        return _why_restarted(job)
    nodes = sorted(job.nodes)[:NAMED_TASKS_MAX] + ["…"] * (len(job.nodes) > NAMED_TASKS_MAX)
    return "ran" if job.end else "unreported", {"nodes": nodes}


def _why_restarted(job: Submission) -> tuple[str, dict[str, Any]]:
    task, second = next(iter(job.restarted.items()))
    first = job.first_nodes[task]
    details = _about(job, task) | {"first": first, "second": second}
    if job.completions.get(task, [""])[0] == first != second:
        return "completed-unnoticed", details
    is_first_running = job.first_pods[task] in job.running
    return "may-run-twice" if is_first_running and first != second else "started-over", details

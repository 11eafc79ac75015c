"""Report workloads that have lost all their pods, do not start, cannot finish a rollout or lack some pods."""

from __future__ import annotations

from app.vocabulary.ids import SECOND
from app.world.report.context import NEVER, Context
from app.world.report.crashes import PROBE_REASONS, explain
from app.world.report.detector import Detector, on
from app.world.report.detectors.crash_loops import is_down_in_loop
from app.world.report.inventory import Pod, PodChanged, Subject, SubjectChanged
from app.world.report.pod_facts import start_cause

PROBLEM_US = 10 * SECOND
"""How long a pod's problem must last. During a normal rollout, a pod can wait briefly for the room of an old one."""
START_US = 60 * SECOND
"""How long a pod without a known problem may take to become ready."""
_LASTING = ("config", "image", "too-large", *PROBE_REASONS)
"""No healthy start passes through these problems, so they are reported at once."""
_WAITING_KINDS = ("workload-not-started", "rollout-stalled", "pods-not-ready")


class Workloads(Detector):
    """Also publishes the `unavailable` entities.

    down: since when each workload or Service has had no serving pod.
    unready: by workload, since when each of its pods has not been ready.
    checks: by workload, when to examine those pods next. Doing so at each change would take quadratic time.
    """

    KINDS = ("workload-down", *_WAITING_KINDS)

    down: dict[str, int] = {}
    unready: dict[str, dict[str, int]] = {}
    checks: dict[str, int] = {}

    @on(PodChanged)
    def on_pod(self, context: Context, signal: PodChanged) -> None:
        pod = signal.pod
        if pod.is_task:
            if (job := context.inventory.subjects.get(pod.owner)) and not job.has_served:
                job.has_served = True
                context.end("workload-not-started", pod.owner)
            return
        unready = self.unready.setdefault(pod.owner, {})
        if pod.ready or pod.has_ended:
            unready.pop(pod.key, None)
        else:
            unready.setdefault(pod.key, context.now_us)
        if not unready:
            del self.unready[pod.owner]
        self._check_at(context, pod.owner, context.now_us + SECOND)

    @on(SubjectChanged)
    def on_subject(self, context: Context, signal: SubjectChanged) -> None:
        name, subject = signal.name, context.inventory.subjects.get(signal.name)
        if name.startswith("Job/"):
            if not (subject and subject.has_served):
                self._check_at(context, name, context.now_us + SECOND)
            return
        if subject:
            subject.has_served = subject.wants_pods and (subject.has_served or subject.serving > 0)
        if subject and subject.has_served and not subject.serving:
            _report_down(context, name, subject)
            context.shown.append(
                ("unavailable", name, {"since_us": self.down.setdefault(name, context.now_us)})
            )
        elif self.down.pop(name, None) is not None:
            context.end("workload-down", name)
            context.shown.append(("unavailable", name, None))
        if not name.startswith("Service/"):
            if subject is None or subject.serving:
                context.end("workload-not-started", name)
            self._check_at(context, name, context.now_us + SECOND)

    def on_due(self, context: Context) -> None:
        for name in [name for name, at_us in self.checks.items() if at_us <= context.now_us]:
            del self.checks[name]
            subject = context.inventory.subjects.get(name)
            current = self._check(context, name, subject) if subject and subject.wants_pods else ""
            for kind in _WAITING_KINDS:
                if kind != current:
                    context.end(kind, name)
        self.wake_at(context, min(self.checks.values(), default=NEVER))

    def _check_at(self, context: Context, name: str, at_us: int) -> None:
        at_us -= at_us % SECOND  # All workloads are checked together, at most once a second.
        self.checks[name] = min(at_us, self.checks.get(name, NEVER))
        self.wake_at(context, at_us)

    def _check(self, context: Context, name: str, subject: Subject) -> str:
        """Report what a workload is waiting for, and return that kind of episode, or ""."""
        pod, since_us = self._longest_wait(context, name, subject)
        if context.ongoing("crash-loop", name) and (pod is None or pod.crash):
            return ""
        has_problem = bool(pod.problem) if pod else subject.is_rejected
        due_us = since_us + (PROBLEM_US if has_problem else START_US)
        if pod and explain(pod)[0] in _LASTING:
            due_us = since_us
        is_rollout = subject.is_rolling_out and (
            pod.created_us >= subject.revised_us if pod else subject.timed_out
        )
        if not subject.has_served:
            kind, since_us = "workload-not-started", subject.wanted_us
        elif is_rollout or (pod and context.ongoing("rollout-stalled", name)):
            kind = "rollout-stalled"
            due_us = since_us if pod and pod.problem not in ("", "no-room") else due_us
        elif pod and subject.serving:
            kind = "pods-not-ready"
        else:
            return ""
        if (
            context.now_us < due_us
            and not subject.timed_out
            and not (context.ongoing(kind, name) and (not subject.has_served or (pod and pod.problem)))
        ):
            self._check_at(context, name, due_us + SECOND - 1)
            return ""
        cause = start_cause(context, pod) if pod else subject.revised_by if context.leader else None
        episode = context.begin(
            kind, name, "warning" if kind == "pods-not-ready" else "error", cause, since_us
        )
        reason, details = explain(pod) if pod else ("no-pods", {})
        context.episodes.update(episode, [name], reason or episode.reason or "not-ready", **details)
        return kind

    def _longest_wait(self, context: Context, name: str, subject: Subject) -> tuple[Pod | None, int]:
        """Return the unready pod that has waited longest, and since when. Lasting, then known problems come first."""
        pods = context.inventory.pods
        waits = [
            (pod, pod.problem_us if pod.problem else since_us)
            for key, since_us in self.unready.get(name, {}).items()
            if (pod := pods.get(key)) and pod.owner == name
        ]
        default = None, max(subject.wanted_us, subject.revised_us)
        return min(waits, key=_urgency) if waits else default


def _urgency(wait: tuple[Pod, int]) -> tuple[bool, bool, int]:
    pod, since_us = wait
    return explain(pod)[0] not in _LASTING, not pod.problem, since_us


def _report_down(context: Context, name: str, subject: Subject) -> None:
    if not context.ongoing("workload-down", name) and is_down_in_loop(context, name):
        context.downtime.explain(context.lines, "workload", [name])
        return
    episode = context.begin("workload-down", name, "outage", subject.reduced_by)
    context.episodes.update(episode, [name], subject.loss.reason, **subject.loss.details)
    context.begin_outage(episode, "workload")

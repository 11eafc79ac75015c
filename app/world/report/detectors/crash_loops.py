"""Report a workload whose pods become ready and then crash as one episode, however often they serve in between."""

from __future__ import annotations

from app.vocabulary.ids import SECOND
from app.world.report.context import NEVER, Context, EpisodeBegan
from app.world.report.crashes import PROBE_REASONS
from app.world.report.detector import Detector, on
from app.world.report.detectors.requests import GAP_US, probe_cause
from app.world.report.inventory import Crash, Pod, PodChanged, Subject, SubjectChanged
from app.world.report.losses import loss_of_workload
from app.world.report.model import Action, Episode
from app.world.report.pod_facts import start_cause

KIND = "crash-loop"
STABLE_US = 60 * SECOND
"""A pod has left the loop once it has been ready for this long."""


class CrashLoops(Detector):
    """The episode is downtime only while the workload has no serving pod.

    looping: by workload, its pods in the loop, each with the time since which it is ready, or None.
    """

    KINDS = (KIND,)

    looping: dict[str, dict[str, int | None]] = {}

    @on(PodChanged)
    def on_pod(self, context: Context, signal: PodChanged) -> None:
        pod = signal.pod
        if pod.crash is None or pod.is_task:
            return
        if pod.crash.at_us == context.now_us and pod.has_been_ready and not pod.has_ended:
            _report_crash(context, pod, pod.crash)
            self.looping.setdefault(pod.owner, {})[pod.key] = None
        pods = self.looping.get(pod.owner, {})
        if pod.key not in pods:
            return
        if pod.has_ended:
            del pods[pod.key]
        elif not pod.ready:
            pods[pod.key] = None
        elif pods[pod.key] is None:
            pods[pod.key] = context.now_us
            self.wake_at(context, context.now_us + STABLE_US)
        self._update(context, pod.owner)

    @on(SubjectChanged)
    def on_subject(self, context: Context, signal: SubjectChanged) -> None:
        if signal.name in self.looping:
            self._update(context, signal.name)

    def on_due(self, context: Context) -> None:
        for name, pods in list(self.looping.items()):
            stable = {
                key: at_us for key, at_us in pods.items() if at_us and at_us + STABLE_US <= context.now_us
            }
            if stable:
                self.looping[name] = {key: at_us for key, at_us in pods.items() if key not in stable}
                self._update(context, name, max(stable.values()))
        times_us = (at_us for pods in self.looping.values() for at_us in pods.values() if at_us)
        self.wake_at(context, min((at_us + STABLE_US for at_us in times_us), default=NEVER))

    def _update(self, context: Context, name: str, ended_us: int | None = None) -> None:
        """Begin or end the downtime, and end the episode once no pod is in the loop and the workload serves."""
        episode, workload = context.ongoing(KIND, name), context.inventory.subjects.get(name)
        if episode is None or workload is None or not workload.wants_pods:
            del self.looping[name]
            context.end(KIND, name)
            _release_services(context, name, workload)
        elif workload.serving:
            context.end_outage(episode, context.now_us)
            if not self.looping[name]:
                del self.looping[name]
                context.end(KIND, name, ended_us)
        elif workload.has_served and self._is_to_blame(context, name):
            context.begin_outage(episode, "workload", context.now_us)

    def _is_to_blame(self, context: Context, name: str) -> bool:
        """Return whether the loop, and not a fault, has taken the last serving pod."""
        if context.ongoing("workload-down", name):
            return False
        pods = (context.inventory.pods.get(key) for key in self.looping[name])
        return any(pod and (not pod.ready or pod.obstacle == "exited") and not pod.stopped_by for pod in pods)


def is_down_in_loop(context: Context, name: str) -> bool:
    """Return whether a crash loop accounts for the downtime of a workload, or of a Service that selects it."""
    subjects = context.inventory.subjects
    for episode in context.episodes.open.values():
        if episode.kind == KIND and episode.down_since_us is not None:
            workload = episode.affected[0]
            if name == workload or (
                workload in subjects and name in _services(context, workload, subjects[workload])
            ):
                return True
    return False


def _services(context: Context, name: str, workload: Subject) -> list[str]:
    """Return the Services that select all pods of a workload."""
    prefix = f"Service/{name.split('/')[1]}/"
    return [
        key
        for key, service in context.inventory.subjects.items()
        if service.selector
        and key.startswith(prefix)
        and service.selector.items() <= workload.pod_labels.items()
    ]


def _release_services(context: Context, name: str, workload: Subject | None) -> None:
    """Have the Services that stay down without the workload reported on their own."""
    for key in _services(context, name, workload) if workload else ():
        service = context.inventory.subjects[key]
        if workload and not service.serving:
            service.reduced_by, service.loss = workload.changed_by, loss_of_workload(name, workload)
            context.signals.append(SubjectChanged(key))


def _report_crash(context: Context, pod: Pod, crash: Crash) -> None:
    """Begin the episode. The replacement of a deleted pod continues it."""
    episode = context.ongoing(KIND, pod.owner)
    if episode is None:
        overload = probe_cause(context, pod) if crash.reason in PROBE_REASONS else None
        cause = overload or start_cause(context, pod)
        if (last := _last_ended(context, pod.owner)) and last.cause == cause:
            context.resume(KIND, pod.owner, STABLE_US)
        episode = context.begin(KIND, pod.owner, "error", cause)
        _adopt_failures(context, pod.owner, cause)
    context.episodes.update(episode, [pod.owner], crash.reason, **crash.details)


def _adopt_failures(context: Context, name: str, cause: Action | None) -> None:
    """Requests fail as soon as a container ends, but why it ended is reported a moment later."""
    workload = context.inventory.subjects.get(name, Subject())
    for episode in context.episodes.open.values():
        is_recent = episode.reason in ("reset", "not-listening") and context.now_us - episode.from_us < GAP_US
        if is_recent and episode.cause in (None, workload.changed_by):
            if episode.affected[0] in _services(context, name, workload):
                episode.cause, context.episodes.changed[episode.number] = cause, episode
                context.signals.append(EpisodeBegan(episode))


def _last_ended(context: Context, name: str) -> Episode | None:
    ended = context.episodes.ended_since(context.now_us - STABLE_US)
    return next((episode for key, episode in ended if key == f"{KIND} {name}"), None)

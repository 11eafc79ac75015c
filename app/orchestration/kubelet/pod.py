"""The lifecycle of a pod on its kubelet: init containers in sequence, then all main containers.

Source: kubernetes/kubernetes, pkg/kubelet/kuberuntime/kuberuntime_manager.go (computePodActions, SyncPod);
kubernetes.io, "Pod Lifecycle", "Init Containers", "Sidecar Containers".
"""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from app.orchestration.containers.config_references import ConfigProblems
from app.orchestration.kubelet.container import (
    ALWAYS,
    COMPLETED,
    CONFIG_ERROR,
    CRASH_LOOP,
    INIT,
    INITIALIZING,
    INVALID_IMAGE,
    MAIN,
    NEVER,
    OOM_KILLED,
    RUNNING,
    SIDECAR,
    SIGKILL_CODE,
    TERMINATED,
    ContainerRun,
)
from app.orchestration.kubelet.images import NO_EVENTS_IMAGE, Images
from app.orchestration.kubelet.pressure import SOURCE
from app.orchestration.kubelet.pulls import ensure_image, report_pull_backoff
from app.orchestration.kubelet.resizing import OBSERVE_US, Resizing, needs_restart, resize_message
from app.orchestration.kubelet.status import conditions_of, lost_termination, phase_of
from app.orchestration.kubelet.usage import memory_of, usage_of
from app.orchestration.objects.event import NORMAL, WARNING, Note
from app.orchestration.objects.hashing import uuid_of
from app.orchestration.objects.meta import Condition, with_condition
from app.orchestration.objects.pod import FAILED, FINISHED, SUCCEEDED, Pod, PodStatus
from app.orchestration.objects.pod import RUNNING as POD_RUNNING
from app.orchestration.objects.resize import resources_of, with_resources
from app.orchestration.settings import KubeSettings
from app.vocabulary.base import Moment
from app.vocabulary.ids import SECOND

DEADLINE = "DeadlineExceeded"
DEADLINE_MESSAGE = "Pod was active on the node longer than the specified deadline"
NOTES_MAX = 12
"""Maximum Events buffered for one report. The newest are kept."""

NO_PROBLEMS = ConfigProblems()

ContainerEvent = tuple[str, str, int]
"""("started", container, restarts) or ("finished", container, exit code)."""


def _obstacles(config: ConfigProblems) -> list[tuple[str, str, str]]:
    """Return the reason, message and source of an Event for each problem that blocks all containers."""
    volumes = [("FailedAttachVolume", message, "attachdetach-controller") for message in config.attachments]
    volumes += [("FailedMount", message, SOURCE) for message in config.mounts]
    return volumes or ([("FailedCreatePodSandBox", config.sandbox, SOURCE)] if config.sandbox else [])


class PodRun:
    """An admitted pod. The kubelet calls `advance` at `due_us`, then collects its facts, notes and status.

    started_us, start_time: the start, on the machine's monotonic and wall clock.
    container_events, notes: container transitions and Events since they were last collected.
    failure: (reason, message) if the kubelet failed the pod.
    stopping: its containers were told to stop.
    changed: the status may have changed since it was last collected.
    served_milli: the CPU that it spends on user requests, if it receives any.
    served_by: the index in `runs` of the container that serves them.
    desired: the requested spec, whereas `pod` has the allocated resources.
    resizing: the state of an in-place resize.
    config: the ConfigMaps and Secrets that it lacks, and the errors in its spec.
    """

    def __init__(
        self, pod: Pod, settings: KubeSettings, images: Images, at: Moment, text: str, attempts: int
    ) -> None:
        self.desired = pod.spec
        self.pod = pod
        self.resizing = Resizing(pod)
        self.key = pod.key
        self.uid = pod.metadata.uid
        self.settings = settings
        self.images = images
        self.started_us = at.now_us
        self.start_time = at.wall_us if pod.status.start_time is None else pod.status.start_time
        spec = pod.spec
        self.inits = [
            ContainerRun(pod, it, SIDECAR if it.restart_policy == ALWAYS else INIT, settings, "", attempts)
            for it in spec.init_containers
        ]
        self.mains = [ContainerRun(pod, it, MAIN, settings, text, attempts) for it in spec.containers]
        self.container_events: list[ContainerEvent] = []
        self.notes: list[Note] = []
        self.failure: tuple[str, str] | None = None
        self.stopping = False
        self.changed = True
        self.load_milli: int | None = None
        self.served_milli: int | None = None
        self.served_by: int | None = None
        self.config = NO_PROBLEMS
        self._conditions: tuple[Condition, ...] = ()
        self._deadline_us = self._deadline(at)
        self._records_events = all(it.image != NO_EVENTS_IMAGE for it in spec.containers)
        for main in self.mains:
            main.memory, main.limit = memory_of(pod, main.spec)
        if self.inits:
            for run in (*self.inits, *self.mains):
                run.reason = INITIALIZING

    def _deadline(self, at: Moment) -> int | None:
        """Return when activeDeadlineSeconds expires, counting time before a kubelet restart."""
        seconds, began = self.pod.spec.active_deadline_seconds, self.pod.status.start_time
        if seconds is None:
            return None
        spent_us = 0 if began is None else max(0, at.wall_us - began)
        return at.now_us + max(0, seconds * SECOND - spent_us)

    def restore_history(self, status: PodStatus, lost: bool, wall_us: int) -> None:
        """Restore the restart counts and last states. `lost` means that a kubelet crash killed the containers."""
        known = {it.name: it for it in (*status.init_container_statuses, *status.container_statuses)}
        for run in self.runs:
            was_lost = lost and run.role != INIT
            if (old := known.get(run.name)) is None:
                run.restarts = (status.restart_count if run.role == MAIN else 0) + was_lost
                continue
            run.restarts, run.last = old.restart_count + was_lost, old.last_state.terminated
            if was_lost:
                run.last = (
                    lost_termination(old, wall_us) if old.state.running else old.state.terminated or run.last
                )

    def adopt(self, at: Moment) -> None:
        """Continue an imported, running pod. Its status stays as it is, so an unready pod stays unready."""
        self.restore_history(self.pod.status, False, at.wall_us)
        for run in self.runs:
            run.start(at)
            run.ready, run.prober = self.pod.ready, None
            if run.role == INIT:
                run.finish(at, 0, COMPLETED)
        self.container_events += [("started", run.name, run.restarts) for run in self.mains]
        self.changed = False

    # Timed transitions

    @property
    def runs(self) -> tuple[ContainerRun, ...]:
        return (*self.inits, *self.mains)

    @property
    def ended(self) -> bool:
        """Whether no container is running or will run again."""
        if self.stopping:
            return all(run.state != RUNNING for run in self.runs)
        return phase_of(self.inits, self.mains) in FINISHED

    @property
    def ready(self) -> bool:
        """Whether all main and sidecar containers are ready."""
        runs = [run for run in self.runs if run.role in (SIDECAR, MAIN)]
        return not self.ended and all(run.ready for run in runs)

    def due_us(self) -> int | None:
        """Return when `advance` must be called next, or None if nothing is scheduled."""
        times = [due for run in self.runs if (due := run.due_us()) is not None]
        if self._deadline_us is not None and not self.stopping:
            times.append(self._deadline_us)
        if self.resizing.due_us is not None:
            times.append(self.resizing.due_us)
        return min(times, default=None)

    def advance(self, at: Moment) -> None:
        """Perform the transitions that are due."""
        if self._deadline_us is not None and not self.stopping and at.now_us >= self._deadline_us:
            self.failure = (DEADLINE, DEADLINE_MESSAGE)
            self.stop(at, self.pod.spec.termination_grace_period_seconds * SECOND)
        for run in self.runs:
            self._advance(run, at)
        if not self.stopping:
            self._start_containers(at)
        if self.resizing.due_us is not None and at.now_us >= self.resizing.due_us:
            self._finish_resize(at)

    def stop(self, at: Moment, grace_us: int) -> None:
        """Stop the running containers, killing them after the grace period."""
        first, self.stopping = not self.stopping, True
        self._request_stops(self.runs, at.now_us, grace_us)
        for run in self.runs:
            if run.state == RUNNING:
                if first:
                    self._note(NORMAL, "Killing", f"Stopping container {run.name}")
            else:
                run.restart_at_us = None
            self._advance(run, at)

    def _request_stops(self, runs: Sequence[ContainerRun], now_us: int, grace_us: int) -> None:
        """Run all preStop hooks. A sidecar gets SIGTERM once the containers that started after it have exited."""
        wait_us = 0
        for run in reversed(runs):
            if run.state != RUNNING:
                continue
            stop_us = run.request_stop(now_us, grace_us, wait_us if run.role == SIDECAR else 0)
            wait_us = max(wait_us, stop_us - now_us)

    def _advance(self, run: ContainerRun, at: Moment) -> None:
        now_us = at.now_us
        if run.state != RUNNING:
            return
        if run.stop_us is not None and now_us >= run.stop_us:
            self._end(run, at, run.stop_code, "Error" if run.stop_code else "Completed")
            return
        if run.stop_us is None:
            self._probe(run, now_us)
        if run.stop_us is not None:
            return
        if run.oom_us is not None and now_us >= run.oom_us:
            self._end(run, at, SIGKILL_CODE, OOM_KILLED)
            return
        if run.piece is not None:
            if now_us < run.step_us or not run.work(now_us):
                return
        elif run.ends_us is None or now_us < run.ends_us:
            return
        self._end(run, at, *run.exit_status())

    def _probe(self, run: ContainerRun, now_us: int) -> None:
        """Run the container's due probes, and stop it if it has failed its liveness or startup probe."""
        if run.hook_ends_us is not None and now_us >= run.hook_ends_us:
            self._end_start_hook(run, now_us)
        if (prober := run.prober) is None or run.hook_ends_us is not None:
            return
        before = prober.started, run.ready
        for message in prober.advance(now_us):
            self._note(WARNING, "Unhealthy", message)
            self.changed = True
        run.ready = prober.ready
        run.initialized |= prober.started
        self.changed |= before != (prober.started, run.ready)
        if (probe := prober.failed) is not None:
            subject = "Init container" if run.role == SIDECAR else "Container"
            restart = ", will be restarted" if run.role == MAIN and run.policy != NEVER else ""
            self._note(NORMAL, "Killing", f"{subject} {run.name} failed {probe.kind} probe{restart}")
            grace_seconds = probe.grace_seconds or self.pod.spec.termination_grace_period_seconds
            run.request_stop(now_us, grace_seconds * SECOND)
            self.changed = True

    def _end_start_hook(self, run: ContainerRun, now_us: int) -> None:
        self.changed = True
        if run.script.post_start_fails:
            self._note(WARNING, "FailedPostStartHook", "PostStartHook failed")
            self._note(NORMAL, "Killing", "FailedPostStartHook")
            run.request_stop(now_us, self.pod.spec.termination_grace_period_seconds * SECOND)
        else:
            run.hook_ends_us, run.ready = None, run.prober is None
            run.initialized |= run.started

    def _end(self, run: ContainerRun, at: Moment, code: int, reason: str) -> None:
        run.finish(at, code, reason)
        self.container_events.append(("finished", run.name, code))
        self.changed = True
        if run.restart_requested and not self.stopping:
            run.restart_now(at.now_us)
        elif (
            not self.stopping and run.wants_restart() and not (run.role == SIDECAR and self._mains_finished())
        ):
            pause_us = run.restart(at.now_us)
            if pause_us:
                metadata = self.pod.metadata
                pod_id = f"{metadata.name}_{metadata.namespace}({uuid_of(self.uid)})"
                self._note(
                    WARNING, "BackOff", f"Back-off restarting failed container {run.name} in pod {pod_id}"
                )

    def _mains_finished(self) -> bool:
        return all(main.done for main in self.mains)

    # Starting containers

    def set_config(self, config: ConfigProblems) -> None:
        """Note what the pod lacks. Call `advance` afterwards."""
        old, self.config = self.config, config
        if any(run.created for run in self.runs) and config.assumed == old.assumed:
            return
        known = _obstacles(old)
        for reason, message, source in _obstacles(config):
            if (reason, message, source) not in known:
                self._note(WARNING, reason, message, source)
                self.changed = True
        for name in config.assumed:
            if name not in old.assumed:
                text = f'Secret "{name}" does not exist. Synod assumes that another container created it'
                self._note(WARNING, "SecretAssumed", text)

    def update_images(self, at: Moment, latest: Pod) -> bool:
        """Restart the containers whose image has changed, and return whether there are any. Call `advance` then."""
        specs = (*latest.spec.init_containers, *latest.spec.containers)
        changed = False
        for run, spec in zip(self.runs, specs, strict=True):
            if spec.image == run.spec.image or run.done or self.stopping:
                continue
            changed = self.changed = True
            if run.state == RUNNING:
                self._note(NORMAL, "Killing", f"Container {run.name} definition changed, will be restarted")
                run.restart_requested = True
                run.request_stop(at.now_us, self.pod.spec.termination_grace_period_seconds * SECOND)
            run.change_image(latest, spec.image, at.now_us)
        return changed

    def _start_containers(self, at: Moment) -> None:
        """Start the containers that can start now. Volumes are mounted once, before the first one."""
        blocked = self.config is not NO_PROBLEMS and _obstacles(self.config)
        if blocked and not any(run.created or run.restart_at_us is not None for run in self.runs):
            return
        for init in self.inits:
            self._launch(init, at)
            if init.role == SIDECAR and not init.initialized:
                return
            if init.role == INIT and not init.succeeded:
                if init.done and init.policy == NEVER:
                    self._stop_sidecars(at)
                return
        awaits_hook = False  # The kubelet completes a postStart hook before it creates the next container.
        for main in self.mains:
            if not awaits_hook or main.created or main.restart_at_us is not None:
                self._launch(main, at)
            is_pulling = main.pull_us is not None and not main.created
            awaits_hook |= main.hook_ends_us is not None or (is_pulling and main.script.post_start_us > 0)
        if self._mains_finished():
            self._stop_sidecars(at)

    def _launch(self, run: ContainerRun, at: Moment) -> None:
        """Start or restart a container once its image is pulled and its backoff has expired."""
        now_us = at.now_us
        if run.state == RUNNING or run.done:
            return
        if run.backoff_shown_us is not None and now_us >= run.backoff_shown_us:
            if run.state == TERMINATED:
                run.report_crash_loop()
            else:
                report_pull_backoff(run, self._note)
            self.changed = True
        if (run.restart_at_us is not None and now_us < run.restart_at_us) or not self._prepare(run, now_us):
            return
        run.start(at)
        self.container_events.append(("started", run.name, run.restarts))
        self._note(NORMAL, "Created", "Container created")
        if run.script.start_error:
            self._note(WARNING, "Failed", f"Error: {run.script.start_error}")
        else:
            self._note(NORMAL, "Started", "Container started")
        self._probe(run, now_us)

    def _prepare(self, run: ContainerRun, now_us: int) -> bool:
        """Return whether a container has its image and configuration. If not, its status says why."""
        if problem := self.config.images.get(run.name):
            if run.block(INVALID_IMAGE, problem):
                self._note(WARNING, "InspectFailed", problem)
                self._note(WARNING, "Failed", f"Error: {INVALID_IMAGE}")
                self.changed = True
            return False
        problem = self.config.containers.get(run.name)
        if (run.reason, run.message) == (CONFIG_ERROR, problem):
            return False
        self.changed = True
        if not ensure_image(run, self.images, now_us, self._note):
            return False
        if problem:
            run.block(CONFIG_ERROR, problem)
            self._note(WARNING, "Failed", f"Error: {problem}")
        return not problem

    def _stop_sidecars(self, at: Moment) -> None:
        running = [
            run for run in self.inits if run.role == SIDECAR and run.state == RUNNING and run.stop_us is None
        ]
        self._request_stops(running, at.now_us, self.pod.spec.termination_grace_period_seconds * SECOND)
        for run in self.inits:
            if run in running:
                self._note(NORMAL, "Killing", f"Stopping container {run.name}")
                self._advance(run, at)
            elif run.role == SIDECAR:
                run.restart_at_us = None

    def _note(self, type_: str, reason: str, message: str, source: str = SOURCE) -> None:
        if self._records_events:
            self.notes.append(Note(Pod.KIND, self.key, type_, reason, message, source))
            del self.notes[:-NOTES_MAX]

    def warn(self, reason: str, message: str) -> None:
        """Record a warning Event on behalf of the kubelet."""
        self.notes.append(Note(Pod.KIND, self.key, WARNING, reason, message, SOURCE))

    # In-place resize

    def resize_pending(self, pending: Condition | None) -> bool:
        """Set or clear the PodResizePending condition. Return whether it changed."""
        if not self.resizing.set_pending(pending):
            return False
        self.changed = True
        if pending is not None:
            text = resize_message(self.desired, f"Pod resize {pending.reason}", pending.message)
            self._note(WARNING, f"Resize{pending.reason}", text)
        return True

    def resize(self, at: Moment) -> None:
        """Allocate the desired resources, restarting the containers whose resize policy requires it."""
        self.resizing.begin(at)
        self._note(NORMAL, "ResizeStarted", resize_message(self.desired, "Pod resize started"))
        before, after = resources_of(self.pod.spec), resources_of(self.desired)
        self.pod = replace(self.pod, spec=with_resources(self.pod.spec, after, self.desired.resources))
        self.changed = True
        for run in self.runs:
            if run.state == RUNNING and needs_restart(run.spec, before[run.name], after[run.name]):
                self._note(NORMAL, "Killing", f"Container {run.name} resize requires restart")
                run.restart_requested = True
                run.request_stop(at.now_us, self.pod.spec.termination_grace_period_seconds * SECOND)

    def _finish_resize(self, at: Moment) -> None:
        """Apply the allocated resources, unless a container uses more memory than its new limit."""
        if any(run.restart_requested for run in self.runs):
            self.resizing.due_us = at.now_us + OBSERVE_US
            return
        self.changed = True
        specs = {one.name: one for one in (*self.pod.spec.init_containers, *self.pod.spec.containers)}
        for run in self.mains:
            memory, limit = memory_of(self.pod, specs[run.name])
            memory = run.allocated(at.now_us) or memory
            if run.state == RUNNING and limit and memory > limit:
                self.resizing.fail(at, run.name, limit, memory)
                return
        for run in self.runs:
            spec = replace(specs[run.name], image=run.spec.image)
            run.resize(spec, *(memory_of(self.pod, spec) if run.role == MAIN else (run.memory, run.limit)))
        self.resizing.end(self.pod.spec)
        self._note(NORMAL, "ResizeCompleted", resize_message(self.pod.spec, "Pod resize completed"))

    # Reporting

    def take_container_events(self) -> list[ContainerEvent]:
        container_events, self.container_events = self.container_events, []
        return container_events

    def take_notes(self) -> tuple[Note, ...]:
        notes, self.notes = tuple(self.notes), []
        return notes

    @property
    def restarts(self) -> int:
        return sum(run.restarts for run in self.runs)

    @property
    def exit_code(self) -> int | None:
        """The first non-zero exit code, or else that of the last terminated main container."""
        ended = [run for run in self.mains if run.state == TERMINATED]
        failed = next(
            (run.exit_code for run in (*self.inits, *ended) if run.state == TERMINATED and run.exit_code),
            None,
        )
        return failed if failed is not None else (ended[-1].exit_code if ended else None)

    def status(self, wall_us: int) -> PodStatus:
        """Build the pod's current status."""
        phase, reason, message = phase_of(self.inits, self.mains), "", ""
        if self.failure is not None:
            reason, message = self.failure
            phase = FAILED if self.ended else phase
        elif self.stopping and self.ended:
            phase = SUCCEEDED if all(run.succeeded for run in self.mains) else FAILED
        for condition in conditions_of(phase, self.inits, self.mains, wall_us):
            self._conditions = with_condition(self._conditions, condition)
        finished = phase in FINISHED
        pieces = [run.piece for run in self.mains if run.piece is not None]
        return PodStatus(
            phase,
            reason,
            message,
            (*self._conditions, *self.resizing.conditions),
            start_time=self.start_time,
            finish_time=wall_us if finished else None,
            restart_count=self.restarts,
            exit_code=self.exit_code if finished else None,
            result=pieces[0].result if pieces and phase == SUCCEEDED else None,
            container_statuses=self.resizing.with_actual(run.status() for run in self.mains),
            init_container_statuses=self.resizing.with_actual(run.status() for run in self.inits),
            resources=self.resizing.pod_resources,
        )

    def row(self) -> tuple[str, int, int | None, str, int | None]:
        """Return the pod's row in the cluster state. It ends with the running init container or the last main one."""
        job = self.pod.job
        init = next((run for run in self.inits if run.role == INIT and run.state == RUNNING), None)
        ends = [run.ends_us for run in self.mains if run.state == RUNNING]
        until_us = init.ends_us if init is not None else None
        if init is None and ends and all(end is not None for end in ends):
            until_us = max(end for end in ends if end is not None)
        return (self.key, self.started_us, until_us, job.name if job else "", self.pod.index)

    @property
    def served(self) -> tuple[int, ...]:
        """The CPU that it spends on requests and the container that does, or ()."""
        return (self.served_milli, self.served_by) if self.served_milli and self.served_by is not None else ()

    def usage(self, now_us: int) -> tuple[int, int]:
        """Return the (millicores, bytes) used by the running main containers."""
        running = sum(run.state == RUNNING for run in self.mains)
        served_milli = self.served[0] if self.served else 0
        if not running:
            return served_milli, 0
        load = self.load_milli if self.served_milli is None else self.served_milli + (self.load_milli or 0)
        cpu, memory = usage_of(self.pod, load)
        allocated = [size for run in self.mains if run.script.allocations and (size := run.allocated(now_us))]
        memory = memory * (running - len(allocated)) // len(self.mains) + sum(allocated)
        return max(served_milli, cpu * running // len(self.mains)), memory


__all__ = ["CRASH_LOOP", "POD_RUNNING", "SIGKILL_CODE", "SOURCE", "ContainerEvent", "PodRun"]

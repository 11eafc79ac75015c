"""The state machine of one container: waiting, running or terminated, with restart backoff.

Source: kubernetes/kubernetes, pkg/kubelet/kuberuntime/kuberuntime_manager.go (doBackOff),
staging/src/k8s.io/client-go/util/flowcontrol/backoff.go.
"""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.containers.behaviour import Script, script_of
from app.orchestration.containers.computation import Piece, computation_of
from app.orchestration.kubelet.prober import Prober
from app.orchestration.objects.hashing import uuid_of
from app.orchestration.objects.pod import (
    Container,
    ContainerState,
    ContainerStatus,
    Pod,
    Running,
    Terminated,
    Waiting,
)
from app.orchestration.objects.quantity import MEMORY, parse_quantity
from app.orchestration.settings import KubeSettings
from app.vocabulary.base import Moment
from app.vocabulary.ids import MS, SECOND
from app.vocabulary.rules import rule

INIT, SIDECAR, MAIN = "init", "sidecar", "main"
WAITING, RUNNING, TERMINATED = "waiting", "running", "terminated"
ALWAYS, ON_FAILURE, NEVER = "Always", "OnFailure", "Never"
CREATING, INITIALIZING, CRASH_LOOP = "ContainerCreating", "PodInitializing", "CrashLoopBackOff"
CONFIG_ERROR, INVALID_IMAGE, START_ERROR = "CreateContainerConfigError", "InvalidImageName", "StartError"
COMPLETED, FAILED, OOM_KILLED = "Completed", "Error", "OOMKilled"
SIGTERM_CODE, SIGKILL_CODE = 143, 137
EXTENSION_US = 2 * SECOND
"""The least time between a preStop hook and SIGKILL (minimumGracePeriodInSeconds)."""


class ContainerRun:
    """One container of a running pod. `_us` times use the machine's monotonic clock, `_at` times its wall clock.

    role: INIT, SIDECAR (an init container that keeps running) or MAIN.
    initialized: it has passed its startup probe at least once, so the containers after a sidecar can start.
    attempts: failed attempts by earlier pods with the same Job index.
    restarts: restarts within this pod.
    last: the previous termination.
    pause_us, paused_us: the next restart backoff, and when the last one ended.
    will_restart, restart_at_us: whether a restart is pending, and when the waiting container starts.
    ends_us: when it exits by itself, or None for never.
    hook_ends_us: when its postStart hook ends, until that has succeeded. Meanwhile it is reported as waiting.
    closes_us, stop_us: when a requested stop closes its ports, and when it completes.
    memory, limit: memory usage while running, and the limit (0 for none), in bytes.
    oom_us: when it is OOM-killed.
    restart_requested: it is being restarted for a resize or a new image.
    prober: the probes of its current or last run, if it has any.
    pull_us, pull_backoff_us: the duration of the image pull in progress, and the backoff after the last failed one.
    backoff_shown_us: when its status changes from the last failure to the backoff.
    """

    __slots__ = (
        "attempts",
        "backoff_shown_us",
        "closes_us",
        "created",
        "ends_us",
        "exit_code",
        "finished_at",
        "finished_us",
        "hook_ends_us",
        "initialized",
        "last",
        "limit",
        "memory",
        "message",
        "oom_us",
        "pause_us",
        "paused_us",
        "piece",
        "pod",
        "prober",
        "pull_backoff_us",
        "pull_us",
        "ready",
        "reason",
        "restart_at_us",
        "restart_requested",
        "restarts",
        "role",
        "script",
        "settings",
        "spec",
        "started_at",
        "started_us",
        "state",
        "step_us",
        "stop_code",
        "stop_us",
        "stride_us",
        "text",
        "will_restart",
    )  # fmt: skip

    def __init__(
        self, pod: Pod, spec: Container, role: str, settings: KubeSettings, text: str, attempts: int
    ) -> None:
        self.pod = pod
        self.spec = spec
        self.role = role
        self.settings = settings
        self.text = text
        self.attempts = attempts
        self.script: Script = script_of(pod, spec, role != MAIN, settings)
        self.limit = parse_quantity(spec.resources.limits.get(MEMORY, ""), MEMORY)
        self.memory = 0
        self.state, self.reason, self.message = WAITING, CREATING, ""
        self.created = self.initialized = False
        self.started_us = self.finished_us = 0
        self.started_at = self.finished_at = 0
        self.exit_code = 0
        self.restarts = 0
        self.will_restart = self.restart_requested = False
        self.last: Terminated | None = None
        self.pause_us = self.paused_us = 0
        self.restart_at_us: int | None = None
        self.ends_us: int | None = None
        self.oom_us: int | None = None
        self.prober: Prober | None = None
        self.pull_us: int | None = None
        self.pull_backoff_us = 0
        self.backoff_shown_us: int | None = None
        self.stop_us: int | None = None
        self.closes_us: int | None = None
        self.hook_ends_us: int | None = None
        self.stop_code = 0
        self.ready = False
        self.piece: Piece | None = None
        self.step_us = self.stride_us = 0

    @property
    def name(self) -> str:
        return self.spec.name

    @property
    def policy(self) -> str:
        """The container's restart policy, or else the pod's. A successful init container is never restarted."""
        if self.role == SIDECAR:
            return ALWAYS
        policy = self.spec.restart_policy or self.pod.spec.restart_policy
        return ON_FAILURE if self.role == INIT and policy == ALWAYS else policy

    @property
    def done(self) -> bool:
        """Whether it has terminated and will not restart."""
        return self.state == TERMINATED and self.restart_at_us is None

    @property
    def succeeded(self) -> bool:
        return self.done and self.exit_code == 0

    @property
    def started(self) -> bool:
        """Whether it is running and has passed its postStart hook and its startup probe."""
        return (
            self.state == RUNNING
            and self.hook_ends_us is None
            and (self.prober is None or self.prober.started)
        )

    def allocated(self, now_us: int) -> int:
        """Return the memory that its command has allocated, up to its limit."""
        sizes = [size for at_us, size in self.script.allocations if self.started_us + at_us <= now_us]
        return min(sizes[-1], self.limit or sizes[-1]) if sizes and self.state == RUNNING else 0

    def due_us(self) -> int | None:
        """Return the time of the container's next transition, if any."""
        if self.state == RUNNING:
            probe_us = self.prober.due_us() if self.prober and self.stop_us is None else None
            if self.hook_ends_us is not None and self.stop_us is None:
                probe_us = self.hook_ends_us
            times = (self.ends_us, self.oom_us, probe_us, self.stop_us)
            if self.piece is not None and self.stop_us is None:
                times = (self.step_us, *times[1:])
            return min((time for time in times if time is not None), default=None)
        return self.restart_at_us and (self.backoff_shown_us or self.restart_at_us)

    def start(self, at: Moment) -> None:
        """Start the container."""
        script, now_us = self.script, at.now_us
        self.state, self.reason, self.message, self.created = RUNNING, "", "", True
        self.started_us, self.started_at = now_us, at.wall_us
        self.restart_at_us = self.stop_us = self.closes_us = None
        # Count a restart when it happens, not during the backoff.
        self.restarts += self.will_restart
        self.will_restart = self.restart_requested = False
        duration_us = script.duration_us
        computation = computation_of(self.pod.metadata.annotations) if self.role == MAIN else None
        self.piece = None
        if computation is not None:
            duration_us = duration_us or self.settings.task_us
            self.piece = Piece(computation, self.pod.index or 0, self.text)
            self.stride_us = max(1, duration_us // self.piece.steps)
            self.step_us = now_us + self.stride_us
            duration_us = self.stride_us * self.piece.steps
        self.ends_us = None if duration_us is None else now_us + duration_us
        self.oom_us = self._oom_time()
        self.prober = Prober(script.probes, now_us) if script.probes and duration_us != 0 else None
        has_hook = duration_us != 0 and (script.post_start_us or script.post_start_fails)
        self.hook_ends_us = now_us + script.post_start_us if has_hook else None
        self.ready = duration_us != 0 and self.prober is None and not has_hook
        self.initialized |= self.started

    def _oom_time(self) -> int | None:
        """Return when the container is killed for exceeding its memory limit. Usage takes some time to grow."""
        for at_us, size in ((0, self.memory), *self.script.allocations) if self.limit else ():
            if size > self.limit:
                return self.started_us + at_us + self.settings.oom_us
        return None

    def work(self, now_us: int) -> bool:
        """Run the next step of the computation. Return True if it is complete."""
        assert self.piece is not None, "only computations work in steps"
        if self.piece.step():
            return True
        self.step_us += self.stride_us
        return False

    def finish(self, at: Moment, code: int, reason: str) -> None:
        """Mark the container as terminated."""
        self.state, self.exit_code, self.reason, self.message = TERMINATED, code, reason, ""
        self.finished_us, self.finished_at = at.now_us, at.wall_us
        self.ready = False
        self.restart_at_us = self.stop_us = self.oom_us = self.hook_ends_us = None

    def exit_status(self) -> tuple[int, str]:
        """Return the exit code and reason for a container that ran to its end."""
        code = self.script.exits_with(self.attempts + self.restarts)
        if self.script.start_error:
            return code, START_ERROR
        return code, FAILED if code else COMPLETED

    def wants_restart(self) -> bool:
        """Check whether the restart policy restarts the container after this exit."""
        failed = self.exit_code != 0 or (self.prober is not None and self.prober.failed is not None)
        return self.policy == ALWAYS or (self.policy == ON_FAILURE and failed)

    @rule(
        "restart-backoff",
        1,
        "kubelet, doBackOff",
        holds="not first",
        pod="self.pod.key",
        pause_us="result",
        longest_us="longest_us",
    )
    def restart(self, now_us: int) -> int:
        """Schedule a restart and return the backoff, which is 0 the first time and then doubles."""
        longest_us = self.settings.restart_backoff_max_us
        first = self.pause_us == 0 or self.finished_us - self.paused_us > 2 * longest_us
        pause_us = 0 if first else self.pause_us
        self.pause_us = self.settings.restart_backoff_us if first else min(2 * self.pause_us, longest_us)
        self.restart_at_us = now_us + pause_us
        self.paused_us = self.restart_at_us
        self.will_restart = True
        if pause_us:
            self.report_backoff_later(now_us, pause_us)
        else:
            self.last = self.terminated()
        return pause_us

    def report_backoff_later(self, now_us: int, pause_us: int) -> None:
        """Keep the failure in the status for the start of a backoff, as a kubelet does until its next sync."""
        self.backoff_shown_us = now_us + min(pause_us // 2, self.settings.restart_backoff_us)

    def report_crash_loop(self) -> None:
        """Change the status from the last termination to CrashLoopBackOff."""
        self.last, metadata = self.terminated(), self.pod.metadata
        pause = go_duration(self.paused_us - self.finished_us)
        pod_id = f"{metadata.name}_{metadata.namespace}({uuid_of(metadata.uid)})"
        message = f"back-off {pause} restarting failed container={self.name} pod={pod_id}"
        self.block(CRASH_LOOP, message, self.restart_at_us)

    def block(self, reason: str, message: str, until_us: int | None = None) -> bool:
        """Wait for something that the container needs. Return whether its status changed."""
        changed = (self.state, self.reason, self.message) != (WAITING, reason, message)
        self.state, self.reason, self.message = WAITING, reason, message
        self.restart_at_us, self.backoff_shown_us = until_us, None
        return changed

    def change_image(self, pod: Pod, image: str, now_us: int) -> None:
        """Use another image from the next start on, and end any backoff."""
        if self.state == TERMINATED:
            self.last = self.terminated()
        self.spec = replace(self.spec, image=image)
        self.script = script_of(pod, self.spec, self.role != MAIN, self.settings)
        self.pull_us = self.backoff_shown_us = None
        self.pause_us = self.pull_backoff_us = 0
        if self.restart_at_us is not None:
            self.restart_at_us = now_us

    def restart_now(self, now_us: int) -> None:
        """Schedule an immediate restart after an intentional stop."""
        self.restart_at_us, self.last, self.will_restart = now_us, self.terminated(), True

    def resize(self, spec: Container, memory: int, limit: int) -> None:
        """Apply new resources. A sufficient memory limit cancels a pending OOM kill."""
        self.spec, self.memory, self.limit = spec, memory, limit
        if self.state == RUNNING and self.stop_us is None:
            self.oom_us = self._oom_time()

    def request_stop(self, now_us: int, grace_us: int, wait_us: int = 0) -> int:
        """Send SIGTERM after the preStop hook and `wait_us`, and SIGKILL after the grace period. Return the exit time."""
        if self.script.hook_stops_us is not None:
            self._close_after(now_us + self.script.hook_stops_us)
        if hook_us := min(max(self.script.pre_stop_us, wait_us), grace_us):
            now_us, grace_us = now_us + hook_us, max(grace_us - hook_us, EXTENSION_US)
        self._close_after(now_us)
        stop_duration_us = self.script.stop_us
        if stop_duration_us is None and self.prober is not None and self.prober.failed is not None:
            stop_duration_us = self.script.unhealthy_stop_us
        stops_us, code = (
            now_us + min(stop_duration_us or 0, grace_us),
            SIGTERM_CODE if stop_duration_us is None else 0,
        )
        if stop_duration_us is not None and stop_duration_us > grace_us:
            code = SIGKILL_CODE
        if self.stop_us is None or stops_us < self.stop_us:
            self.stop_us, self.stop_code = stops_us, code
        self.ends_us = self.oom_us = self.piece = None
        return self.stop_us

    def _close_after(self, signal_us: int) -> None:
        closes_us = signal_us + self.script.serve_us
        self.closes_us = closes_us if self.closes_us is None else min(self.closes_us, closes_us)

    def terminated(self) -> Terminated:
        return Terminated(
            self.exit_code, self.reason, self.script.start_error, self.started_at, self.finished_at
        )

    def status(self) -> ContainerStatus:
        """Return the container's entry in the pod status."""
        if self.hook_ends_us is not None:
            state = ContainerState(
                waiting=Waiting(INITIALIZING if self.pod.spec.init_containers else CREATING, "")
            )
        elif self.state == RUNNING:
            state = ContainerState(running=Running(self.started_at))
        elif self.state == TERMINATED:
            state = ContainerState(terminated=self.terminated())
        else:
            state = ContainerState(waiting=Waiting(self.reason, self.message))
        last = ContainerState(terminated=self.last) if self.last is not None else ContainerState()
        ready = self.succeeded if self.role == INIT else self.ready
        return ContainerStatus(self.name, ready, self.restarts, state, last, self.spec.image, self.started)


def go_duration(span_us: int) -> str:
    """Format a duration as Go does: "500ms", "10s", "1m20s", "5m0s"."""
    if span_us < SECOND:
        return f"{span_us // MS}ms"
    seconds, rest_us = divmod(span_us, SECOND)
    part = f".{rest_us // MS:03d}".rstrip("0") if rest_us >= MS else ""
    minutes, seconds = divmod(seconds, 60)
    hours, minutes = divmod(minutes, 60)
    if hours:
        return f"{hours}h{minutes}m{seconds}{part}s"
    return f"{minutes}m{seconds}{part}s" if minutes else f"{seconds}{part}s"

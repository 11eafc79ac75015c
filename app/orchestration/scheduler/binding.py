"""The binding cycle: Reserve, Permit (which may delay a pod), PreBind, Bind and PostBind.

Source: pkg/scheduler/schedule_one.go, schedulingCycle and bindingCycle; framework/runtime/waiting_pods_map.go
(v1.36).
"""

from __future__ import annotations

from app.orchestration.protocol.operations import Attempt
from app.orchestration.scheduler.decision import Decision
from app.orchestration.scheduler.framework import Code, CycleState, Status
from app.orchestration.scheduler.profile import Profile, with_plugin
from app.orchestration.scheduler.queue import QueuedPod
from app.vocabulary.base import Operation
from app.vocabulary.ids import SECOND

PERMIT_MAX_US = 15 * 60 * SECOND
"""Upper limit on a Permit plugin's timeout."""


class BindingCycle:
    """A pod in its binding cycle.

    waits: deadline for each plugin whose Permit or PreBind returned Wait.
    until_us: the earliest deadline, or 0.
    refusal: the status that rejected the pod.
    pending_writes: the writes that PreBind is waiting for, or None if it is not waiting.
    """

    __slots__ = ("attempt", "decision", "pending_writes", "profile", "refusal", "state", "waiting", "waits")

    def __init__(self, profile: Profile, waiting: QueuedPod, decision: Decision, attempt: Attempt) -> None:
        self.profile = profile
        self.waiting = waiting
        self.decision = decision
        self.attempt = attempt
        self.state = decision.state or CycleState()
        self.waits: dict[str, int] = {}
        self.refusal: Status | None = None
        self.pending_writes: tuple[Operation, ...] | None = None

    @property
    def until_us(self) -> int:
        return min(self.waits.values(), default=0)


class Bindings:
    """All pods in their binding cycle, by key. `any_waiting` is true if any of them may be waiting."""

    def __init__(self) -> None:
        self.pods: dict[str, BindingCycle] = {}
        self.any_waiting = False

    def begin(
        self, profile: Profile, waiting: QueuedPod, decision: Decision, attempt: Attempt, now_us: int
    ) -> BindingCycle:
        """Run Reserve and Permit. The pod may be bound unless the result has `refusal` or `until_us` set."""
        binding = self.pods[waiting.key] = BindingCycle(profile, waiting, decision, attempt)
        pod, node, state = waiting.pod, decision.node, binding.state
        for reserve in profile.reserves:
            status = reserve.reserve(state, pod, node)
            if status is not None and status.code is not Code.SUCCESS:
                binding.refusal = with_plugin(status, reserve.name)
                return binding
        for permit in profile.permits:
            status = permit.permit(state, pod, node)
            if status is not None and status.code is Code.WAIT:
                binding.waits[permit.name] = now_us + min(status.timeout_us, PERMIT_MAX_US)
                self.any_waiting = True
            elif status is not None and status.code is not Code.SUCCESS:
                binding.refusal = with_plugin(status, permit.name)
                return binding
        return binding

    def ready(self, binding: BindingCycle, now_us: int) -> bool:
        """Run PreBind and Bind. On False, either `refusal` is set or `pending_writes` holds writes needed before a retry."""
        pod, node, state = binding.waiting.pod, binding.decision.node, binding.state
        for pre in binding.profile.pre_binds:
            status = pre.pre_bind(state, pod, node)
            if status is not None and status.code is Code.WAIT:
                binding.waits.setdefault(pre.name, now_us + status.timeout_us)
                self.any_waiting = True
                binding.pending_writes = status.writes
                return False
            binding.waits.pop(pre.name, None)
            if status is not None and status.code is not Code.SUCCESS:
                binding.refusal = with_plugin(status, pre.name)
                return False
        binding.pending_writes = None
        for binder in binding.profile.binds:
            status = binder.bind(state, pod, node)
            if status is None or status.code is not Code.SKIP:
                binding.refusal = None if status is None else with_plugin(status, binder.name)
                return binding.refusal is None or binding.refusal.code is Code.SUCCESS
        binding.refusal = Status(Code.ERROR, ("no bind plugin handled the pod",))
        return False

    def allow(self, key: str, plugin: str) -> BindingCycle | None:
        """End one plugin's wait. Return the pod if no other plugin is still waiting."""
        binding = self.pods.get(key)
        if binding is None or plugin not in binding.waits:
            return None
        del binding.waits[plugin]
        return None if binding.waits else binding

    def expire(self, now_us: int) -> list[BindingCycle]:
        """Reject and return the pods whose wait has timed out."""
        if not self.any_waiting:
            return []
        late = [binding for binding in self.pods.values() if binding.waits and binding.until_us <= now_us]
        for binding in late:
            plugin = min(binding.waits, key=lambda name: (binding.waits[name], name))
            reason = f"rejected due to timeout after waiting at plugin {plugin}"
            binding.refusal = Status(Code.UNSCHEDULABLE, (reason,), plugin)
        return late

    def next_us(self) -> int | None:
        """Return the earliest wait deadline, if any."""
        if not self.any_waiting:
            return None
        ends = [binding.until_us for binding in self.pods.values() if binding.waits]
        self.any_waiting = bool(ends)
        return min(ends, default=None)

    def finish(self, key: str, bound: bool) -> BindingCycle | None:
        """Run PostBind if the binding was committed. Otherwise run Unreserve, in reverse plugin order."""
        binding = self.pods.pop(key, None)
        if binding is None:
            return None
        pod, node = binding.waiting.pod, binding.decision.node
        if bound:
            for post in binding.profile.post_binds:
                post.post_bind(binding.state, pod, node)
        else:
            for reserve in reversed(binding.profile.reserves):
                reserve.unreserve(binding.state, pod, node)
        return binding

"""Run the probes of a container. Periods in which nothing can change or be reported are skipped.

Source: kubernetes/kubernetes, pkg/kubelet/prober/worker.go; client-go, tools/record/events_cache.go.
"""

from __future__ import annotations

from app.orchestration.containers.probes import ERRORED, FAILED, READINESS, STARTUP, SUCCEEDED, ProbeScript
from app.vocabulary.ids import SECOND

EVENT_BURST, EVENT_INTERVAL_US = 25, 300 * SECOND
"""After this many failures of a probe, one Event is recorded per interval."""


class _Worker:
    """One probe. Its times count from the container's start.

    _behind: the number of the request behind which it is waiting in the container's queue, or 0.
    """

    def __init__(self, script: ProbeScript) -> None:
        self.script = script
        self.due_us: int | None = script.delay_us
        self._result, self._streak = "", 0
        self._events = self._silent_until_us = self._behind = 0

    def probe(self, now_us: int, accepted: int, answered: int) -> tuple[bool | None, str]:
        """Return the container's health if the probe has reached its threshold, and the Event to record or ""."""
        script, message = self.script, ""
        result, output, _ = next(one for one in reversed(script.outcomes) if one.from_us <= now_us)
        behind, self._behind = self._behind, 0
        if answered < behind:
            result, output = FAILED, script.timeout_output
        elif script.timeout_us and result == SUCCEEDED and answered < accepted and not behind:
            self._behind, self.due_us = accepted, now_us + script.timeout_us
            return None, ""
        self._result, self._streak = result, self._streak + 1 if result == self._result else 1
        healthy = result == SUCCEEDED
        if not healthy and now_us >= self._silent_until_us:
            message = f"{script.kind.capitalize()} probe {result}: {output}".rstrip()
            self._events += 1
            self._silent_until_us = now_us + (EVENT_INTERVAL_US if self._events >= EVENT_BURST else 1)
        settled = self._streak >= (script.success_threshold if healthy else script.failure_threshold)
        times = [one.from_us for one in script.outcomes if one.from_us > now_us] if settled else [now_us + 1]
        if not healthy:
            times.append(self._silent_until_us)
        if script.timeout_us and accepted:
            times.append(now_us + 1)
        self.due_us = self._tick_from(min(times)) if times else None
        if behind and script.timeout_us >= script.period_us:
            self.due_us = now_us  # The next probe is overdue.
        return healthy if settled and result != ERRORED else None, message

    def stop_skipping(self, now_us: int) -> None:
        if self.script.timeout_us:
            tick_us = self._tick_from(now_us + 1)
            self.due_us = tick_us if self.due_us is None else min(self.due_us, tick_us)

    def _tick_from(self, time_us: int) -> int:
        """Return the first time of the probe's schedule that is not before `time_us`."""
        delay_us = self.script.delay_us
        return max(delay_us, time_us + (delay_us - time_us) % self.script.period_us)


class Prober:
    """The probes of one run of a container.

    Attributes:
        started: The startup probe, if any, has succeeded. The other probes wait for it.
        failed: The liveness or startup probe for which the container must be killed.
        accepted, answered: The container's user requests so far, which its server counts.
    """

    def __init__(self, scripts: tuple[ProbeScript, ...], now_us: int) -> None:
        self._origin_us = now_us
        self._workers = [_Worker(script) for script in scripts]
        self._ready = all(script.kind != READINESS for script in scripts)
        self.started = all(script.kind != STARTUP for script in scripts)
        self.failed: ProbeScript | None = None
        self.accepted = self.answered = 0

    def stop_skipping(self, now_us: int) -> None:
        """Run the probes that requests can hold up in every period from now on."""
        for worker in self._workers:
            worker.stop_skipping(now_us - self._origin_us)

    @property
    def ready(self) -> bool:
        return self.started and self._ready

    def due_us(self) -> int | None:
        """Return when `advance` must be called next."""
        times = (one.due_us for one in self._workers if self._is_enabled(one) and one.due_us is not None)
        return min((self._origin_us + time for time in times), default=None)

    def advance(self, now_us: int) -> list[str]:
        """Run the probes that are due, and return the messages of their Events."""
        messages, elapsed_us = [], now_us - self._origin_us
        for worker in filter(self._is_enabled, self._workers):
            if worker.due_us is None or elapsed_us < worker.due_us:
                continue
            healthy, message = worker.probe(elapsed_us, self.accepted, self.answered)
            messages += [message] if message else []
            if healthy is None:
                continue
            if worker.script.kind == READINESS:
                self._ready = healthy
            elif not healthy:
                self.failed = worker.script
            else:
                self.started = True
        return messages

    def _is_enabled(self, worker: _Worker) -> bool:
        return self.failed is None and (worker.script.kind == STARTUP) != self.started

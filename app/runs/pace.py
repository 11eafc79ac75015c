"""Map real time to virtual time: how far the simulation should have advanced."""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass, field

SPEED_MIN = 0.05
SPEED_MAX = 100.0
LAG_S_MAX = 1.0
"""A run that lags more than this stops catching up. It continues from where it is and reports its actual speed."""
WINDOW_S = 1.0
"""The window over which the actual speed is measured."""
LEASE_S = 1.0
"""After a crash, a run resumes at most about this much real time beyond what viewers saw, unless many runs play."""
SLOW_MOTION_S = 3.0
"""Slow motion ends after playing for this long unless it is requested again, so that a closed tab cannot leave it on."""


@dataclass(slots=True)
class Pace:
    """The playback state. Real times (`now_s`) come from the caller's monotonic clock.

    changes: counts changes of the state, so that a client can recognise frames that predate a response.
    slow_motion: a speed that temporarily limits `speed`, or 0. It is not stored.
    """

    playing: bool
    speed: float
    changes: int = 0
    anchor_us: int = 0
    anchor_s: float = 0.0
    slow_motion: float = 0.0
    _slow_until_us: int = 0
    _samples: deque[tuple[float, int]] = field(default_factory=deque)

    def meta(self) -> dict[str, bool | float]:
        """Return the pace as it appears in a run's metadata."""
        return {
            "playing": self.playing,
            "speed": self.speed,
            "true_speed": self.true_speed(),
            "pace_changes": self.changes,
        }

    @property
    def rate(self) -> float:
        """The virtual seconds that should pass in a real second."""
        return min(self.speed, self.slow_motion or self.speed)

    def set_slow_motion(self, speed: float, world_us: int, now_s: float) -> None:
        """Limit the speed for the next `SLOW_MOTION_S` of playing. A speed of 0 ends the limit."""
        self._slow_until_us = world_us + int(SLOW_MOTION_S * min(speed, self.speed) * 1_000_000)
        if speed != self.slow_motion:
            self.slow_motion = speed
            self.rebase(world_us, now_s)

    def rebase(self, world_us: int, now_s: float) -> None:
        """Restart the mapping from this point, after a speed change, a pause or a jump."""
        self.anchor_us, self.anchor_s = world_us, now_s
        self._samples.clear()

    def target_us(self, world_us: int, now_s: float) -> int:
        """Return the virtual time that the simulation should have reached, or its current time if paused."""
        if not self.playing:
            return world_us
        if self.slow_motion and world_us >= self._slow_until_us:
            self.set_slow_motion(0.0, world_us, now_s)
        target_us = self.anchor_us + int((now_s - self.anchor_s) * self.rate * 1_000_000)
        if target_us - world_us > LAG_S_MAX * self.rate * 1_000_000:
            # Too slow for this speed. Drop the backlog, or the run would keep racing long after the load has gone.
            self.anchor_us, self.anchor_s = world_us, now_s
            target_us = world_us + int(LAG_S_MAX * self.rate * 1_000_000 / 2)
        return max(target_us, world_us)

    def sample(self, world_us: int, now_s: float) -> None:
        """Record the simulation's position for `true_speed`."""
        samples = self._samples
        if not samples or now_s - samples[-1][0] >= 0.1:
            samples.append((now_s, world_us))
        while len(samples) > 2 and now_s - samples[0][0] > WINDOW_S:
            samples.popleft()

    def ahead_us(self, lease_s: float = LEASE_S) -> int:
        """Return the virtual time that a lease covers: what the run actually achieves in `lease_s`.

        A lease is the recorded virtual time up to which viewers may have seen the run. See `LiveRun._lease`.
        """
        if not self.playing:
            return int(LEASE_S * 1_000_000)
        # Assume a tenth of the speed until it is measured. Use at least a hundredth, or a stalled run would write
        # constantly.
        speed = self.true_speed() if self._measured else self.speed / 10
        return int(lease_s * max(speed, self.speed / 100) * 1_000_000)

    @property
    def _measured(self) -> bool:
        return len(self._samples) >= 3

    def true_speed(self) -> float:
        """Return recent virtual seconds per real second, or the requested speed until there are enough samples."""
        if not self.playing:
            return 0.0
        if not self._measured:
            return self.rate
        (first_s, first_us), (last_s, last_us) = self._samples[0], self._samples[-1]
        return round((last_us - first_us) / 1_000_000 / (last_s - first_s), 3)

"""How often a run sends frames and writes to the database. Both become less frequent when many runs play."""

from __future__ import annotations

from typing import NamedTuple

from app.runs.pace import LEASE_S

FRAME_INTERVAL_S = 0.05
FRAME_INTERVAL_MAX_S = 0.08
"""Less than the dashboard's playback buffer, so that animations stay smooth."""
FRAMES_PER_S = 600
LEASES_PER_S = 10
"""Each lease blocks the loop until the disk has synchronised, which can take 10 ms."""


class Intervals(NamedTuple):
    """frame_s: the time between frames. write_s: the time between leases, and between writes of a partial chunk."""

    frame_s: float = FRAME_INTERVAL_S
    write_s: float = LEASE_S


def intervals_for(playing: int) -> Intervals:
    """Return the intervals for a server with this many playing runs."""
    frame_s = min(max(FRAME_INTERVAL_S, playing / FRAMES_PER_S), FRAME_INTERVAL_MAX_S)
    return Intervals(frame_s, max(LEASE_S, playing / LEASES_PER_S))

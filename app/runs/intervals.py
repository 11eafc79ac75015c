"""How often a run sends frames and writes to the database. Both become less frequent when many runs play."""

from __future__ import annotations

from typing import NamedTuple

from app.runs.pace import LEASE_S

FRAME_INTERVAL_S = 0.05
FRAME_INTERVAL_MAX_S = 0.15
"""The dashboard's playback buffer grows to cover this (static/src/history/clock.ts). Commands do not wait for it."""
FRAMES_PER_S = 350
"""A turn has a fixed cost, for its frame and for cold CPU caches, which is similar to that of its simulation."""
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

"""How often a run sends frames and writes to the database. Both become less frequent when many runs play."""

from __future__ import annotations

from typing import NamedTuple

from app.runs.pace import LEASE_S

FRAME_INTERVAL_S = 0.05
FRAME_INTERVAL_MAX_S = 0.15
"""The dashboard's playback buffer grows to cover this (static/src/history/clock.ts). Commands do not wait for it."""
FRAMES_PER_S = 350
"""A turn has a fixed cost, for its frame and for cold CPU caches, which is similar to that of its simulation."""
IN_USE_S = 2.0
"""A run without viewers counts as watched for this long after a request for it."""
UNUSED_INTERVAL_S = 0.4
"""When frames are rationed, the other runs take fewer and longer turns. This is well within `pace.LAG_S_MAX`."""
LEASES_PER_S = 10
"""Each lease blocks the loop until the disk has synchronised, which can take 10 ms."""


class Intervals(NamedTuple):
    """The times between a playing run's periodic tasks.

    frame_s: between frames.
    write_s: between leases, and between writes of a partial chunk.
    unused_s: between the turns of a run that nobody watches or uses.
    """

    frame_s: float = FRAME_INTERVAL_S
    write_s: float = LEASE_S
    unused_s: float = FRAME_INTERVAL_S


def intervals_for(playing: int) -> Intervals:
    """Return the intervals for a server with this many playing runs."""
    frame_s = min(max(FRAME_INTERVAL_S, playing / FRAMES_PER_S), FRAME_INTERVAL_MAX_S)
    unused_s = UNUSED_INTERVAL_S if frame_s > FRAME_INTERVAL_S else frame_s
    return Intervals(frame_s, max(LEASE_S, playing / LEASES_PER_S), unused_s)

"""Build what viewers receive from a live run: frames of new entries, and keyframes of the cluster state.

The sink delivers them to viewers. The tail holds the newest entries in wire (encoded) form, and `head_seq` is the
position of the last one. A digest is a hash of the log up to an entry.
"""

from __future__ import annotations

from typing import Any

from app.runs.pace import Pace
from app.runs.ports import Frame, Keyframe, Sink
from app.runs.run_state import RunState

FRAME_ENTRIES_MAX = 2_000


class Frames:
    """Buffers entries for the sink. Call its methods only between simulation steps."""

    def __init__(self, run: str, run_state: RunState, pace: Pace, sink: Sink) -> None:
        self._run, self._run_state, self._pace, self._sink = run, run_state, pace, sink
        self._pending: list[bytes] = []
        self._last_s = -1.0
        self._last_sent: tuple[Any, ...] = ()
        self._keyframe: Keyframe | None = None
        self._continues_from_seq = 0

    def extend(self, wires: list[bytes]) -> None:
        """Buffer entries for the next frame."""
        self._pending += wires

    def drop(self) -> None:
        """Discard the buffered entries, which viewers already have from before a rebuild."""
        self._pending.clear()

    def require_keyframes(self) -> None:
        """Let no viewer catch up from the entries so far, because it may have read another state from them."""
        self._continues_from_seq = self._run_state.tail.head_seq + 1

    def due(self, now_s: float, interval_s: float) -> bool:
        """Return whether `interval_s` has passed since this last returned True."""
        if now_s < self.due_s(interval_s):
            return False
        self._last_s = now_s
        return True

    def due_s(self, interval_s: float) -> float:
        """Return the time at which the next frame is due."""
        return self._last_s + interval_s

    @property
    def stale(self) -> bool:
        """Whether the run has advanced, or its playback has changed, since the last frame."""
        return self._last_s < 0 or self._last_sent[:2] != (
            self._run_state.tail.head_seq,
            self._run_state.world.now_us,
        )

    def make_due(self) -> None:
        """Make the next frame due immediately, because a user is waiting to see a change."""
        self._last_s = -1.0

    def send(self) -> None:
        """Send the buffered entries to the sink. An empty frame reports that time has passed."""
        pace, tail, world = self._pace, self._run_state.tail, self._run_state.world
        playback = (pace.playing, pace.speed, pace.slow_motion)
        status = (tail.head_seq, world.now_us, playback, self._sink.watched(self._run))
        if status == self._last_sent:
            return
        self._last_sent = status
        pending, self._pending = self._pending, []
        first_seq = tail.head_seq + 1 - len(pending)
        for start in range(0, max(len(pending), 1), FRAME_ENTRIES_MAX):
            part = tuple(pending[start : start + FRAME_ENTRIES_MAX])
            self._sink.frame(self._frame(first_seq + start, part), self.keyframe)

    def keyframe(self) -> Keyframe:
        """Return a keyframe of the current cluster state."""
        tail, world = self._run_state.tail, self._run_state.world
        cached = self._keyframe
        if cached is None or cached.seq != tail.head_seq or cached.at_us != world.now_us:
            cached = Keyframe(self._run, tail.head_seq, world.now_us, self._run_state.digest, world.view())
            self._keyframe = cached
        return cached

    def catch_up(self, after_seq: int | None, digest: str | None) -> Frame | None:
        """Return the entries after `after_seq` if they are in the tail and the viewer's digest matches, else None."""
        if after_seq is None or digest is None or after_seq < self._continues_from_seq:
            return None
        tail = self._run_state.tail
        if self._run_state.digest_at(after_seq) != digest:
            return None
        missed = tail.after(after_seq)
        return None if missed is None else self._frame(after_seq + 1, tuple(missed))

    def _frame(self, first_seq: int, entries: tuple[bytes, ...]) -> Frame:
        pace = self._pace
        head_seq = first_seq + len(entries) - 1
        digest = self._run_state.digest_at(head_seq) or ""
        return Frame(
            run=self._run,
            first_seq=first_seq,
            head_seq=head_seq,
            head_us=self._run_state.world.now_us,
            speed=pace.speed,
            playing=pace.playing,
            true_speed=pace.true_speed(),
            digest=digest,
            entries=entries,
            pace_changes=pace.changes,
            slow_motion=pace.slow_motion,
        )

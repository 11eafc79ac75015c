"""Track which viewers watch each run and how far behind they are. All socket I/O goes through `Transport`."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Any, Protocol

import msgspec

from app.vocabulary.base import ClusterState

WINDOW = 28
"""With this many unacknowledged frames, a viewer is sent no more."""
ACK_EVERY = 16
"""Viewers acknowledge every 16th frame, so up to 15 may never be acknowledged."""
BACKLOG_MAX = 64
"""A viewer with more queued packets than this counts as lagging, regardless of acknowledgements."""


class Transport(Protocol):
    """The outgoing transport: Socket.IO, or a list in tests."""

    def send(self, event: str, data: dict[str, Any], to: str) -> None:
        """Queue an event for a viewer or a room."""
        ...

    def enter(self, sid: str, room: str) -> None: ...

    def leave(self, sid: str, room: str) -> None: ...

    def disconnect(self, sid: str) -> None: ...

    def backlog(self, sid: str) -> int:
        """Return the number of packets queued for a viewer."""
        ...


class Frame(Protocol):
    """The entries since the previous frame; see `app.runs.ports.Frame`."""

    @property
    def run(self) -> str: ...
    @property
    def first_seq(self) -> int: ...
    @property
    def head_seq(self) -> int: ...
    @property
    def head_us(self) -> int: ...
    @property
    def speed(self) -> float: ...
    @property
    def playing(self) -> bool: ...
    @property
    def true_speed(self) -> float: ...
    @property
    def pace_changes(self) -> int: ...
    @property
    def slow_motion(self) -> float: ...
    @property
    def digest(self) -> str: ...
    @property
    def entries(self) -> tuple[bytes, ...]: ...


class Keyframe(Protocol):
    """The cluster state after entry `seq`; see `app.runs.ports.Keyframe`."""

    @property
    def run(self) -> str: ...
    @property
    def seq(self) -> int: ...
    @property
    def at_us(self) -> int: ...
    @property
    def digest(self) -> str: ...
    @property
    def view(self) -> ClusterState | msgspec.Raw: ...


class Verdict(Protocol):
    """A checker's result; see `app.checking.verdict.Verdict`."""

    @property
    def check(self) -> str: ...
    @property
    def status(self) -> str: ...
    @property
    def seq(self) -> int: ...
    @property
    def entries(self) -> tuple[int, ...]: ...
    @property
    def code(self) -> str: ...
    @property
    def fields(self) -> dict[str, str | int]: ...
    @property
    def assumption(self) -> str: ...


class Viewer:
    """A connection. behind: it is lagging and needs a keyframe next. sent_seq: the last entry sent, or -1.

    join: a callback that runs instead of sending the next frame, for a viewer who joined before the run was ready.
    scope: the only run that it may read, if it has an embed token.
    student: its student's ID, or "". For a student, `driver` means that the joined run is their own.
    """

    __slots__ = ("behind", "driver", "join", "run", "scope", "sent_seq", "sid", "student", "unacknowledged")

    def __init__(self, sid: str, driver: bool) -> None:
        self.sid = sid
        self.driver = driver
        self.scope = ""
        self.student = ""
        self.run = ""
        self.join: Callable[[], None] | None = None
        self.behind = False
        self.sent_seq = -1
        self.unacknowledged: deque[int] = deque()


class Hub:
    """One room of viewers per run. All methods except `connected` and `disconnected` are called in the run loop."""

    def __init__(self, transport: Transport) -> None:
        self.transport = transport
        self.viewers: dict[str, Viewer] = {}
        self._rooms: dict[str, dict[str, Viewer]] = {}
        self._paces: dict[str, dict[str, Any]] = {}
        self._captions: dict[str, tuple[str, dict[str, Any]]] = {}
        self._held: dict[str, str] = {}
        self._moves: dict[str, tuple[str, dict[str, Any]]] = {}
        self.release: Callable[[str], None] = lambda run: None
        """Called when a presenter leaves a run that is paused for their caption, since nobody else would resume it."""
        self.may_follow: Callable[[str], bool] = lambda run: True
        """Tells whether viewers may learn that a presenter has moved to a run."""
        self._packed: tuple[Keyframe | None, msgspec.Raw] = (None, msgspec.Raw())
        self.frames = 0
        self.gaps = 0

    def connected(self, sid: str, driver: bool) -> Viewer:
        """Register a viewer that has not joined a run yet."""
        viewer = self.viewers[sid] = Viewer(sid, driver)
        return viewer

    def disconnected(self, sid: str) -> None:
        """Remove a viewer."""
        viewer = self.viewers.pop(sid, None)
        if viewer is not None:
            self._leave(viewer)

    def watched(self, run: str) -> int:
        """Return the number of viewers of a run."""
        return len(self._rooms.get(run, ()))

    def caption(self, run: str) -> dict[str, Any] | None:
        """Return a run's current caption, if any."""
        caption = self._captions.get(run)
        return None if caption is None else caption[1]

    # -- joining ------------------------------------------------------------------------------------

    def join_with_keyframe(
        self, viewer: Viewer, keyframe: Keyframe, meta: dict[str, Any], gap_after: int | None = None
    ) -> None:
        """Join with a keyframe. gap_after: the viewer's existing entries up to this one remain valid."""
        self._enter(viewer, keyframe.run)
        viewer.sent_seq = -1 if gap_after is None else gap_after
        self._reset(viewer, keyframe, meta)

    def join_after(self, viewer: Viewer, frame: Frame) -> None:
        """Join a viewer that already has everything before `frame`."""
        self._enter(viewer, frame.run)
        self.transport.send("frame", self._frame_data(frame), viewer.sid)
        viewer.sent_seq = frame.head_seq
        viewer.unacknowledged.append(frame.head_seq)

    def join_stored(
        self, viewer: Viewer, run: str, keyframe: Keyframe, frame: Frame, meta: dict[str, Any]
    ) -> None:
        """Join a run that is not live: send its last keyframe and the entries after it, once."""
        self._enter(viewer, run)
        self._reset(viewer, keyframe, meta, frame.head_seq)
        if frame.entries:
            self.transport.send("frame", self._frame_data(frame), viewer.sid)
        viewer.sent_seq = frame.head_seq

    def wait_for(self, viewer: Viewer, run: str, join: Callable[[], None]) -> None:
        """Defer `join` until the first frame of a run that is not ready. The viewer keeps what it has received."""
        if viewer.run != run:
            self._enter(viewer, run)
        self.transport.leave(viewer.sid, run)
        viewer.join = join

    def leave(self, viewer: Viewer) -> None:
        """Stop sending frames to a viewer."""
        self._leave(viewer)

    # -- frames -------------------------------------------------------------------------------------

    def frame(self, frame: Frame, keyframe: Callable[[], Keyframe]) -> None:
        """Broadcast a frame. Lagging viewers are skipped, and get a keyframe once they have caught up.

        Invariant: a viewer gets every entry, or a keyframe that names the gap, also if a rebuild has added entries.
        """
        for one in self._rooms.get(frame.run, {}).values():
            if one.join is None and not one.behind and one.sent_seq + 1 < frame.first_seq:
                self._drop_behind(one)
        # Other greenlets may run, and viewers leave, while a keyframe is computed. So it comes first.
        is_wanted = any(
            one.behind and self._caught_up(one) for one in self._rooms.get(frame.run, {}).values()
        )
        current = keyframe() if is_wanted else None
        room = self._rooms.get(frame.run)
        if not room:
            return
        self._paces[frame.run] = {
            "speed": frame.speed,
            "playing": frame.playing,
            "true_speed": frame.true_speed,
            "pace_changes": frame.pace_changes,
            "slow_motion": frame.slow_motion,
        }
        keeping_up, recovered = False, []
        joining = [viewer for viewer in room.values() if viewer.join is not None]
        for viewer in [viewer for viewer in room.values() if viewer.join is None]:
            self._check_lag(viewer)
            if not viewer.behind:
                keeping_up = True
                viewer.unacknowledged.append(frame.head_seq)
                viewer.sent_seq = frame.head_seq
            elif current is not None and current.seq == frame.head_seq and self._caught_up(viewer):
                self._resync(viewer, current)
                recovered.append(viewer)
        if keeping_up:
            self.frames += 1
            self.transport.send("frame", self._frame_data(frame), frame.run)
        for viewer in recovered:
            self.transport.enter(viewer.sid, frame.run)
        self._join_all(joining)

    def closed(self, run: str) -> None:
        """Show the stored log to the viewers who were waiting for a run that will not become live."""
        self._join_all(list(self._rooms.get(run, {}).values()))

    def _join_all(self, viewers: list[Viewer]) -> None:
        for viewer in viewers:
            if (join := viewer.join) is not None:
                viewer.join = None
                join()

    def acknowledge(self, viewer: Viewer, head_seq: int) -> bool:
        """Record an acknowledgement up to `head_seq`. Return True if the viewer was lagging and can now resume."""
        waiting = viewer.unacknowledged
        while waiting and waiting[0] <= head_seq:
            waiting.popleft()
        return viewer.behind and self._caught_up(viewer)

    def resume(self, viewer: Viewer, keyframe: Callable[[], Keyframe]) -> None:
        """Resynchronise a lagging viewer now if it has caught up, since the next frame may not come soon."""
        if viewer.behind and self._caught_up(viewer) and (current := keyframe()).run == viewer.run:
            self._resync(viewer, current)
            self.transport.enter(viewer.sid, viewer.run)

    def condition(self, run: str, condition: dict[str, Any], joining: Viewer | None = None) -> None:
        """Notify a run's viewers of what is blocking it, or that nothing is.

        joining: notify only this viewer. It cannot rely on the response to its join, which later events may
        overtake.
        """
        for sid in list(self._rooms.get(run, ())) if joining is None else [joining.sid]:
            self.transport.send("condition", {"run": run, **condition}, sid)

    def send_caption(self, viewer: Viewer, title: str, text: str, holds: bool = False) -> None:
        """Show a caption to the run's other viewers, including those who join later. "" removes it.

        holds: the run is paused until the caption has been read.
        """
        if holds:
            self._held[viewer.run] = viewer.sid
        elif self._held.get(viewer.run) == viewer.sid:
            del self._held[viewer.run]
        data = {"run": viewer.run, "title": title, "text": text}
        if text:
            self._captions[viewer.run] = (viewer.sid, data)
        else:
            self._captions.pop(viewer.run, None)
        for sid in list(self._rooms.get(viewer.run, ())):
            if sid != viewer.sid:
                self.transport.send("caption", data, sid)

    def move(self, viewer: Viewer, run: str, to: str, title: str, demo: dict[str, Any] | None = None) -> None:
        """Notify a run's other viewers that the presenter has moved to another run.

        Viewers who join later are also notified, with `late` set, as long as the presenter is in that run.
        """
        data = {"run": run, "to": to, "title": title, **({"demo": demo} if demo else {})}
        self._moves[run] = (viewer.sid, {**data, "late": True})
        for other in list(self._rooms.get(run, {}).values()):
            if other is not viewer:
                self._send_move(other, {**data, "late": False})

    def repeat_moves(self, to: str) -> None:
        """Tell viewers that a presenter is at a run, which was private until now."""
        for run, (presenter_sid, data) in list(self._moves.items()):
            presenter = self.viewers.get(presenter_sid)
            if run != to and presenter is not None and presenter.run == data["to"] == to:
                for viewer in list(self._rooms.get(run, {}).values()):
                    self._send_move(viewer, {**data, "late": False})

    def _send_move(self, viewer: Viewer, data: dict[str, Any]) -> None:
        if not viewer.scope and self.may_follow(data["to"]):
            self.transport.send("moved", data, viewer.sid)

    def replace(self, run: str, to: str, owner: str) -> None:
        """Tell the viewers of a run that was reset about the new one. owner: that of both runs, or ""."""
        data = {"run": run, "to": to, "title": "", "late": False, "reset": True}
        is_shared = self.may_follow(to)
        for viewer in list(self.viewers.values()):
            may_read = (
                viewer.student == owner if owner else is_shared or (viewer.driver and not viewer.student)
            )
            if viewer.run == run and not viewer.scope and may_read:
                self.transport.send("moved", data, viewer.sid)

    def project(self, before: str, after: str, projected: str) -> None:
        """Tell all dashboards that the class now watches `after` instead of `before`.

        projected: `after` if it is a sandbox, otherwise "".
        """
        data = {"before": before, "after": after, "projected": projected}
        for viewer in list(self.viewers.values()):
            if not viewer.scope:
                self.transport.send("projector", data, viewer.sid)

    def expel(self, viewer: Viewer, screen: str, projected: str) -> None:
        """Remove a viewer from a run that has become private, and send it to the class's screen."""
        data = {"before": viewer.run, "after": screen, "projected": projected, "expelled": True}
        self._leave(viewer)
        self.transport.send("projector", data, viewer.sid)

    def dismiss_students(self, sandboxes: set[str]) -> None:
        """Disconnect all students, and whoever reads these runs with an embed token, because the class has ended."""
        for viewer in list(self.viewers.values()):
            if viewer.student or viewer.scope in sandboxes:
                self._leave(viewer)
                self.transport.send("dismissed", {}, viewer.sid)
                self.transport.disconnect(viewer.sid)

    def stopped(self, run: str, error: str) -> None:
        """Notify a run's viewers that it failed."""
        for sid in list(self._rooms.get(run, ())):
            self.transport.send("stopped", {"run": run, "error": error}, sid)

    def verdict(self, run: str, verdict: Verdict) -> None:
        """Send a checker's verdict to a run's viewers."""
        data = {"run": run, "check": verdict.check, "seq": verdict.seq, "status": verdict.status}
        data |= {"code": verdict.code, "fields": verdict.fields, "proof": list(verdict.entries)}
        data["assumption"] = verdict.assumption
        for sid in list(self._rooms.get(run, ())):
            self.transport.send("verdict", data, sid)

    def _check_lag(self, viewer: Viewer) -> None:
        """Mark a viewer as lagging if it has too many unacknowledged frames or queued packets."""
        if viewer.behind:
            return
        if len(viewer.unacknowledged) >= WINDOW or self.transport.backlog(viewer.sid) > BACKLOG_MAX:
            self._drop_behind(viewer)

    def _drop_behind(self, viewer: Viewer) -> None:
        viewer.behind = True
        self.gaps += 1
        self.transport.leave(viewer.sid, viewer.run)

    def _caught_up(self, viewer: Viewer) -> bool:
        return (
            len(viewer.unacknowledged) < ACK_EVERY and self.transport.backlog(viewer.sid) <= BACKLOG_MAX // 4
        )

    def _resync(self, viewer: Viewer, keyframe: Keyframe) -> None:
        """Send a keyframe and the playback state, since the frame that reported a pause may have been dropped."""
        self._reset(viewer, keyframe, None)
        pace = self._paces.get(keyframe.run)
        if pace is not None:
            data = {"run": keyframe.run, "first_seq": keyframe.seq + 1, "head_seq": keyframe.seq}
            data |= {"head_us": keyframe.at_us, "digest": keyframe.digest, "entries": b""}
            self.transport.send("frame", data | pace | {"viewers": self.watched(keyframe.run)}, viewer.sid)

    def _reset(
        self, viewer: Viewer, keyframe: Keyframe, meta: dict[str, Any] | None, head_seq: int = -1
    ) -> None:
        """Send a keyframe. head_seq: the last entry of a frame that follows and belongs to the same snapshot."""
        data: dict[str, Any] = {
            "run": keyframe.run,
            "seq": keyframe.seq,
            "at_us": keyframe.at_us,
            "digest": keyframe.digest,
            "view": self._view(keyframe),
            "meta": meta,
        }
        if head_seq > keyframe.seq:
            data["head_seq"] = head_seq
        if viewer.sent_seq >= 0:
            data["gap"] = [viewer.sent_seq + 1, keyframe.seq]
        self.transport.send("reset", data, viewer.sid)
        viewer.sent_seq = keyframe.seq
        viewer.behind = False
        viewer.unacknowledged.clear()

    def _view(self, keyframe: Keyframe) -> msgspec.Raw:
        """Return the keyframe's cluster state as MessagePack, encoded once for all viewers."""
        if isinstance(keyframe.view, msgspec.Raw):
            return keyframe.view
        if self._packed[0] is not keyframe:
            self._packed = (keyframe, msgspec.Raw(msgspec.msgpack.encode(keyframe.view)))
        return self._packed[1]

    def _frame_data(self, frame: Frame) -> dict[str, Any]:
        return {
            "run": frame.run,
            "first_seq": frame.first_seq,
            "head_seq": frame.head_seq,
            "head_us": frame.head_us,
            "speed": frame.speed,
            "playing": frame.playing,
            "true_speed": frame.true_speed,
            "pace_changes": frame.pace_changes,
            "slow_motion": frame.slow_motion,
            "viewers": self.watched(frame.run),
            "digest": frame.digest,
            "entries": b"".join(frame.entries),
        }

    def _enter(self, viewer: Viewer, run: str) -> None:
        self._leave(viewer)
        viewer.run = run
        viewer.join = None
        viewer.behind = False
        viewer.sent_seq = -1
        viewer.unacknowledged.clear()
        self._rooms.setdefault(run, {})[viewer.sid] = viewer
        self.transport.enter(viewer.sid, run)
        if run in self._captions:
            self.transport.send("caption", self._captions[run][1], viewer.sid)
        if run in self._moves:
            presenter_sid, data = self._moves[run]
            presenter = self.viewers.get(presenter_sid)
            if presenter is not None and presenter.run == data["to"]:
                self._send_move(viewer, data)
            else:
                del self._moves[run]

    def _leave(self, viewer: Viewer) -> None:
        held = viewer.run if self._held.get(viewer.run) == viewer.sid else ""
        if self._captions.get(viewer.run, ("",))[0] == viewer.sid:
            # The caption's author is leaving, so nobody would replace it.
            self.send_caption(viewer, "", "")
        room = self._rooms.get(viewer.run)
        if room is not None and room.pop(viewer.sid, None) is not None:
            self.transport.leave(viewer.sid, viewer.run)
            if not room:
                del self._rooms[viewer.run]
                self._paces.pop(viewer.run, None)
        viewer.run = ""
        if held:
            self._held.pop(held, None)
            self.release(held)

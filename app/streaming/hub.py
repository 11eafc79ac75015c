"""Who watches what, and how far behind they are. Knows no sockets: `Line` does the sending."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Any, Protocol

import msgspec

from app.vocabulary.base import Picture
from app.words.captions import in_each

WINDOW = 20
"""Unacknowledged frames after which a viewer is sent nothing more."""
ACK_EVERY = 8
"""Viewers acknowledge every eighth frame, so up to seven may stay open for good."""
BACKLOG_MAX = 64
"""Packets waiting in a viewer's queue after which it counts as behind, whatever it acknowledges."""


class Line(Protocol):
    """How packets leave: Socket.IO, or a list in a test."""

    def send(self, event: str, data: dict[str, Any], to: str) -> None:
        """Queue an event for a viewer or a room."""
        ...

    def enter(self, sid: str, room: str) -> None: ...

    def leave(self, sid: str, room: str) -> None: ...

    def backlog(self, sid: str) -> int:
        """How many packets wait for this viewer."""
        ...


class Frame(Protocol):
    """What happened since the frame before; see `app.runs.ports.Frame`."""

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
    def digest(self) -> str: ...
    @property
    def entries(self) -> tuple[bytes, ...]: ...


class Keyframe(Protocol):
    """The picture after entry `seq`; see `app.runs.ports.Keyframe`."""

    @property
    def run(self) -> str: ...
    @property
    def seq(self) -> int: ...
    @property
    def at_us(self) -> int: ...
    @property
    def digest(self) -> str: ...
    @property
    def view(self) -> Picture | msgspec.Raw: ...


class Verdict(Protocol):
    """What a checker says; see `app.checking.verdict.Verdict`."""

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
    """One connection. `behind`: it gets a keyframe before anything else; `sent_seq`: what it has been sent, -1 nothing.

    join: what to do with the next frame instead of sending it, for one who came before the run was ready.
    scope: the only run that it may read, if it has an embed token.
    """

    __slots__ = ("behind", "driver", "join", "run", "scope", "sent_seq", "sid", "unacknowledged")

    def __init__(self, sid: str, driver: bool) -> None:
        self.sid = sid
        self.driver = driver
        self.scope = ""
        self.run = ""
        self.join: Callable[[], None] | None = None
        self.behind = False
        self.sent_seq = -1
        self.unacknowledged: deque[int] = deque()


class Hub:
    """The rooms. Everything here happens in the loop of the runs, except `connected` and `disconnected`."""

    def __init__(self, line: Line) -> None:
        self.line = line
        self.viewers: dict[str, Viewer] = {}
        self._rooms: dict[str, dict[str, Viewer]] = {}
        self._paces: dict[str, dict[str, Any]] = {}
        self._captions: dict[str, tuple[str, dict[str, Any]]] = {}
        self._held: dict[str, str] = {}
        self._moves: dict[str, tuple[str, dict[str, Any]]] = {}
        self.release: Callable[[str], None] = lambda run: None
        """Called with a run that stood still for a caption when its speaker has left: nobody else would let it go on."""
        self._packed: tuple[Keyframe | None, msgspec.Raw] = (None, msgspec.Raw())
        self.frames = 0
        self.gaps = 0

    def connected(self, sid: str, driver: bool) -> Viewer:
        """A viewer is there, and looks at nothing yet."""
        viewer = self.viewers[sid] = Viewer(sid, driver)
        return viewer

    def disconnected(self, sid: str) -> None:
        """A viewer is gone."""
        viewer = self.viewers.pop(sid, None)
        if viewer is not None:
            self._leave(viewer)

    def watched(self, run: str) -> int:
        """How many viewers look at this run."""
        return len(self._rooms.get(run, ()))

    def caption(self, run: str) -> dict[str, Any] | None:
        """What a speaker says to those who look at this run."""
        said = self._captions.get(run)
        return None if said is None else said[1]

    # -- joining ------------------------------------------------------------------------------------

    def join_afresh(
        self, viewer: Viewer, keyframe: Keyframe, meta: dict[str, Any], gap_after: int | None = None
    ) -> None:
        """Show the picture as it is; gap_after: what the viewer has up to here stays true."""
        self._enter(viewer, keyframe.run)
        viewer.sent_seq = -1 if gap_after is None else gap_after
        self._reset(viewer, keyframe, meta)

    def join_after(self, viewer: Viewer, frame: Frame) -> None:
        """The viewer has everything before `frame`, and gets the rest."""
        self._enter(viewer, frame.run)
        self.line.send("frame", self._frame_data(frame), viewer.sid)
        viewer.sent_seq = frame.head_seq
        viewer.unacknowledged.append(frame.head_seq)

    def join_stored(
        self, viewer: Viewer, run: str, keyframe: Keyframe, frame: Frame, meta: dict[str, Any]
    ) -> None:
        """A run that does not go on: its last keyframe and what follows it, once."""
        self._enter(viewer, run)
        self._reset(viewer, keyframe, meta)
        if frame.entries:
            self.line.send("frame", self._frame_data(frame), viewer.sid)

    def wait_for(self, viewer: Viewer, run: str, join: Callable[[], None]) -> None:
        """The run is not ready yet: `join` is called with its first frame. What the viewer has been shown stays."""
        if viewer.run != run:
            self._enter(viewer, run)
        self.line.leave(viewer.sid, run)
        viewer.join = join

    def leave(self, viewer: Viewer) -> None:
        """No more frames for this viewer."""
        self._leave(viewer)

    # -- frames -------------------------------------------------------------------------------------

    def frame(self, frame: Frame, keyframe: Callable[[], Keyframe]) -> None:
        """Send a frame to all who keep up; those who fell behind and caught up get a keyframe instead."""
        room = self._rooms.get(frame.run)
        if not room:
            return
        self._paces[frame.run] = {
            "speed": frame.speed,
            "playing": frame.playing,
            "true_speed": frame.true_speed,
            "pace_changes": frame.pace_changes,
        }
        keeping_up, back = False, []
        joining = [viewer for viewer in room.values() if viewer.join is not None]
        for viewer in [viewer for viewer in room.values() if viewer.join is None]:
            self._judge(viewer)
            if not viewer.behind:
                keeping_up = True
                viewer.unacknowledged.append(frame.head_seq)
                viewer.sent_seq = frame.head_seq
            elif self._caught_up(viewer) and keyframe().seq == frame.head_seq:
                self._bring_back(viewer, keyframe())
                back.append(viewer)
        if keeping_up:
            self.frames += 1
            self.line.send("frame", self._frame_data(frame), frame.run)
        for viewer in back:
            self.line.enter(viewer.sid, frame.run)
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
        """The viewer has digested everything up to `head_seq`; True when it was behind and can go on."""
        waiting = viewer.unacknowledged
        while waiting and waiting[0] <= head_seq:
            waiting.popleft()
        return viewer.behind and self._caught_up(viewer)

    def resume(self, viewer: Viewer, keyframe: Callable[[], Keyframe]) -> None:
        """Go on with a viewer that was behind, if it still is and can: no frame may come for long, so do it now."""
        if viewer.behind and viewer.run and self._caught_up(viewer):
            self._bring_back(viewer, keyframe())
            self.line.enter(viewer.sid, viewer.run)

    def condition(self, run: str, condition: dict[str, Any], joining: Viewer | None = None) -> None:
        """Tell everyone who looks at a run what keeps it from going on, or that nothing does any more.

        joining: tell only this one. It cannot rely on the answer to its join, which what comes next may overtake.
        """
        for sid in list(self._rooms.get(run, ())) if joining is None else [joining.sid]:
            self.line.send("condition", {"run": run, **condition}, sid)

    def say(self, viewer: Viewer, title: str, text: str, holds: bool = False) -> None:
        """Show a caption to all others who look at the viewer's run, also to those who come later; "": no more.

        holds: the run stands still until the caption has been read.
        """
        if holds:
            self._held[viewer.run] = viewer.sid
        elif self._held.get(viewer.run) == viewer.sid:
            del self._held[viewer.run]
        data: dict[str, Any] = {"run": viewer.run, "title": title, "text": text}
        if by_language := in_each(text):
            title_of = in_each(title) or dict.fromkeys(by_language, title)
            data["by_language"] = {"title": title_of, "text": by_language}
        if text:
            self._captions[viewer.run] = (viewer.sid, data)
        else:
            self._captions.pop(viewer.run, None)
        for sid in list(self._rooms.get(viewer.run, ())):
            if sid != viewer.sid:
                self.line.send("caption", data, sid)

    def move(self, viewer: Viewer, run: str, to: str, title: str) -> None:
        """Tell all others who look at a run that the viewer, who speaks, goes on in another one.

        Those who come later are told too, as long as the speaker is there; `late` says so.
        """
        data = {"run": run, "to": to, "title": title}
        self._moves[run] = (viewer.sid, {**data, "late": True})
        for sid, other in list(self._rooms.get(run, {}).items()):
            if sid != viewer.sid and not other.scope:
                self.line.send("moved", {**data, "late": False}, sid)

    def stopped(self, run: str, error: str) -> None:
        """Tell everyone who looks at it that a run failed."""
        for sid in list(self._rooms.get(run, ())):
            self.line.send("stopped", {"run": run, "error": error}, sid)

    def verdict(self, run: str, verdict: Verdict) -> None:
        """Tell everyone who looks at a run what a checker says of it."""
        data = {"run": run, "check": verdict.check, "seq": verdict.seq, "status": verdict.status}
        data |= {"code": verdict.code, "fields": verdict.fields, "proof": list(verdict.entries)}
        data["assumption"] = verdict.assumption
        for sid in list(self._rooms.get(run, ())):
            self.line.send("verdict", data, sid)

    def _judge(self, viewer: Viewer) -> None:
        """Whether a viewer that kept up still does."""
        if viewer.behind:
            return
        if len(viewer.unacknowledged) >= WINDOW or self.line.backlog(viewer.sid) > BACKLOG_MAX:
            viewer.behind = True
            self.gaps += 1
            self.line.leave(viewer.sid, viewer.run)

    def _caught_up(self, viewer: Viewer) -> bool:
        return len(viewer.unacknowledged) < ACK_EVERY and self.line.backlog(viewer.sid) <= BACKLOG_MAX // 4

    def _bring_back(self, viewer: Viewer, keyframe: Keyframe) -> None:
        """The picture as it is, and how the run goes on: the frame that told of a pause may be among those left out."""
        self._reset(viewer, keyframe, None)
        pace = self._paces.get(keyframe.run)
        if pace is not None:
            told = {"run": keyframe.run, "first_seq": keyframe.seq + 1, "head_seq": keyframe.seq}
            told |= {"head_us": keyframe.at_us, "digest": keyframe.digest, "entries": b""}
            self.line.send("frame", told | pace | {"viewers": self.watched(keyframe.run)}, viewer.sid)

    def _reset(self, viewer: Viewer, keyframe: Keyframe, meta: dict[str, Any] | None) -> None:
        data: dict[str, Any] = {
            "run": keyframe.run,
            "seq": keyframe.seq,
            "at_us": keyframe.at_us,
            "digest": keyframe.digest,
            "view": self._view(keyframe),
            "meta": meta,
        }
        if viewer.sent_seq >= 0:
            data["gap"] = [viewer.sent_seq + 1, keyframe.seq]
        self.line.send("reset", data, viewer.sid)
        viewer.sent_seq = keyframe.seq
        viewer.behind = False
        viewer.unacknowledged.clear()

    def _view(self, keyframe: Keyframe) -> msgspec.Raw:
        """The picture as it is sent, packed once for all who get it."""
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
        self.line.enter(viewer.sid, run)
        if run in self._captions:
            self.line.send("caption", self._captions[run][1], viewer.sid)
        if run in self._moves and not viewer.scope:
            speaker, data = self._moves[run]
            there = self.viewers.get(speaker)
            if there is not None and there.run == data["to"]:
                self.line.send("moved", data, viewer.sid)
            else:
                del self._moves[run]

    def _leave(self, viewer: Viewer) -> None:
        held = viewer.run if self._held.get(viewer.run) == viewer.sid else ""
        if self._captions.get(viewer.run, ("",))[0] == viewer.sid:
            # Nobody is left to say what comes next.
            self.say(viewer, "", "")
        room = self._rooms.get(viewer.run)
        if room is not None and room.pop(viewer.sid, None) is not None:
            self.line.leave(viewer.sid, viewer.run)
            if not room:
                del self._rooms[viewer.run]
                self._paces.pop(viewer.run, None)
        viewer.run = ""
        if held:
            self._held.pop(held, None)
            self.release(held)

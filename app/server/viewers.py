"""What viewers on sockets ask, answered: `streaming.live.Backend` over the parts of the server."""

from __future__ import annotations

from collections.abc import Callable
from itertools import islice
from typing import Any

import msgspec

from app.history.archive import StoredRun
from app.history.database import DatabaseSilent
from app.history.reader import StoredKeyframe
from app.runs.live import LiveRun
from app.runs.ports import Frame
from app.server.errors import RefusedError, refused_dict
from app.server.permissions import token_scope
from app.server.service import Synod
from app.streaming.gate import ID_MAX
from app.streaming.hub import Viewer
from app.vocabulary.base import Picture, Refused

Answer = dict[str, Any]
JOIN_ENTRIES_MAX = 4_000
"""A viewer that comes back and missed more than this gets a keyframe rather than all of it."""
NOTHING_AMISS: Answer = {"rebuilding": None, "waiting": ""}
"""The condition of a run that does not go on: see `LiveRun.condition`."""


class StoredFrame(msgspec.Struct, frozen=True):
    """The keyframe of a run that does not go on."""

    run: str
    seq: int
    at_us: int
    digest: str
    view: msgspec.Raw | Picture


class Record(msgspec.Struct, frozen=True):
    """A run as it was recorded: its last keyframe, and the entries after it."""

    stored: StoredRun
    keyframe: StoredKeyframe
    wires: tuple[bytes, ...]


class ViewerService:
    """Joins, commands and pace for viewers. Answers are what the acknowledgement says, `{ok: ...}`; nothing raises."""

    def __init__(self, synod: Synod) -> None:
        self._synod = synod
        self._hub = synod.hub
        self._hub.release = self._release

    def role(self, token: str | None) -> str:
        """ "drive", "watch" or "" for a token."""
        return self._synod.role(token)

    def scope(self, token: str | None) -> str:
        return token_scope(self._synod.settings, token)

    def refusal(self, code: str, **fields: str | int) -> Answer:
        return {"ok": False, "refused": refused_dict(Refused(code, dict(fields)))}

    def viewer_came(self, sid: str, driver: bool) -> Viewer:
        return self._hub.connected(sid, driver)

    def viewer_left(self, sid: str) -> None:
        self._hub.disconnected(sid)

    def join(self, viewer: Viewer, run: str, after_seq: int | None, digest: str | None) -> Answer:
        def go() -> Answer:
            live = self._synod.registry.live.get(run)
            comes = live is not None and not live.error and (live.ready or after_seq is not None)
            record = None if comes else self._record(run)
            return self._synod.ask(lambda: self._join(viewer, run, after_seq, digest, record))

        return self._answered(go, in_loop=False)

    def leave(self, viewer: Viewer) -> Answer:
        def go() -> Answer:
            self._hub.leave(viewer)
            return {}

        return self._answered(go)

    def say(self, viewer: Viewer, title: str, text: str, holds: bool) -> Answer:
        def go() -> Answer:
            self._hub.say(viewer, title, text, holds)
            return {}

        return self._answered(go)

    def move(self, viewer: Viewer, run: str, to: str, title: str) -> Answer:
        def go() -> Answer:
            for one in (run, to):
                if one not in self._synod.registry.live:
                    raise RefusedError("run-unknown", run=one[:ID_MAX])
            self._hub.move(viewer, run, to, title)
            return {}

        return self._answered(go)

    def _release(self, run: str) -> None:
        """A run stood still for a caption, and its speaker is gone."""

        def go() -> None:
            live = self._synod.registry.live.get(run)
            if live is not None and not live.error:
                live.set_pace(True, None, None)

        self._synod.registry.ask(go)

    def acknowledge(self, viewer: Viewer, head_seq: int) -> None:
        if self._hub.acknowledge(viewer, head_seq):
            live = self._synod.registry.live.get(viewer.run)
            # While it plays, the next frame brings all back who can go on, with one picture for all.
            if live is not None and live.ready and not live.pace.playing:
                self._synod.registry.ask(lambda: self._resume(viewer, live))

    def command_answer(self, run: str, id: str, wish: dict[str, Any]) -> Answer:
        """What the acknowledgement of `command` says."""

        def take() -> Answer:
            taken = self._synod.command(run, id, wish)
            if isinstance(taken, Refused):
                return {"ok": False, "refused": refused_dict(taken)}
            return {"seq": taken.seq, "at_us": taken.at_us}

        return self._answered(take, in_loop=False)

    def pace_answer(self, run: str, playing: bool | None, speed: float | None, step: str | None) -> Answer:
        """What the acknowledgement of `pace` says."""
        return self._answered(lambda: {"run": self._synod.set_pace(run, playing, speed, step)}, in_loop=False)

    def _answered(self, work: Callable[[], Answer], in_loop: bool = True) -> Answer:
        try:
            return {"ok": True, **(self._synod.ask(work) if in_loop else work())}
        except RefusedError as error:
            return {"ok": False, "refused": refused_dict(error.refused)}
        except DatabaseSilent as error:
            return self.refusal("database-silent", problem=str(error).rstrip("."))

    def _resume(self, viewer: Viewer, live: LiveRun) -> None:
        live.show()
        self._hub.resume(viewer, live.frames.keyframe)

    def _join(
        self,
        viewer: Viewer,
        run: str,
        after_seq: int | None,
        digest: str | None,
        record: Record | None = None,
        recorded: bool = False,
    ) -> Answer:
        """In the loop: everything sent before goes to those who were there, what comes later to this one too.

        record: what is shown where the run does not go on, or not yet.
        recorded: `after_seq` is of this run for certain.
        """
        live = self._synod.registry.live.get(run)
        self._hub.condition(run, NOTHING_AMISS if live is None else live.condition(), joining=viewer)
        if live is None or live.error:
            return self._join_stored(viewer, run, record)
        live.touch()
        if not live.ready:
            return self._join_early(viewer, live, after_seq, digest, record)
        live.show()
        frame = live.frames.catch_up(after_seq, digest)
        if frame is None:
            self._hub.join_afresh(
                viewer, live.frames.keyframe(), live.meta(), after_seq if recorded else None
            )
        elif len(frame.entries) > JOIN_ENTRIES_MAX:
            self._hub.join_afresh(viewer, live.frames.keyframe(), live.meta(), after_seq)
        else:
            self._hub.join_after(viewer, frame)
        return {"run": live.meta()}

    def _join_early(
        self, viewer: Viewer, live: LiveRun, after_seq: int | None, digest: str | None, record: Record | None
    ) -> Answer:
        """The run is being brought back: until it is here, its record is shown, or what the viewer has already."""
        run, recorded = live.run, after_seq is None
        if recorded:
            record = record or self._record(run)
            self._join_stored(viewer, run, record)
            after_seq, digest = record.stored.head_seq, record.stored.digest

        def join() -> None:
            self._join(viewer, run, after_seq, digest, record, recorded)

        self._hub.wait_for(viewer, run, join)
        return {"run": live.meta()}

    def _join_stored(self, viewer: Viewer, run: str, record: Record | None) -> Answer:
        stored, kept, wires = msgspec.structs.astuple(record or self._record(run))
        live = self._synod.registry.live.get(run)
        meta = live.meta() if live is not None else self._synod.registry.meta_of(stored)
        frame = Frame(
            run=run,
            first_seq=kept.seq + 1,
            head_seq=stored.head_seq,
            head_us=stored.head_us,
            speed=stored.speed,
            playing=False,
            true_speed=0.0,
            digest=stored.digest,
            entries=wires,
            pace_changes=meta["pace_changes"],
        )
        self._hub.join_stored(viewer, run, _keyframe(run, kept), frame, meta)
        return {"run": meta}

    def _record(self, run: str) -> Record:
        """Read beside the loop, which only hands it on. Raises: RefusedError."""
        reader, stored = self._synod.reader, self._synod.stored(run)
        kept = reader.keyframe(run, stored.head_seq)
        wires = reader.wires(run, kept.seq + 1, reader.breaks.begin())
        return Record(stored, kept, tuple(islice(wires, stored.head_seq - kept.seq)))


def _keyframe(run: str, kept: StoredKeyframe) -> StoredFrame:
    return StoredFrame(run, kept.seq, kept.at_us, kept.digest, msgspec.Raw(kept.view))

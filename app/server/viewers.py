"""Handle viewers' Socket.IO requests: the implementation of `streaming.live.Backend`."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from itertools import islice
from typing import Any

import msgspec

from app.history.archive import StoredRun
from app.history.database import DatabaseUnavailableError
from app.history.reader import StoredKeyframe
from app.i18n import without_full_stop
from app.runs.live import LiveRun
from app.runs.ports import Frame
from app.runs.registry import ReadOnlyRunError, TooManyRunsError
from app.server.classes.answers import LessonQuestion
from app.server.classes.classroom import WATCHER, Classroom
from app.server.common.errors import RefusedError, refused_dict
from app.server.control import RunControl
from app.server.streaming.hub import Viewer
from app.server.streaming.validation import ID_MAX
from app.vocabulary.base import ClusterState, Refused
from app.vocabulary.sender import Sender

Response = dict[str, Any]
JOIN_ENTRIES_MAX = 4_000
"""A reconnecting viewer that missed more entries than this gets a keyframe instead."""
UNBLOCKED: Response = {"rebuilding": None, "waiting": ""}
"""The condition of a run that is not live; see `LiveRun.condition`."""


class StoredFrame(msgspec.Struct, frozen=True):
    """The keyframe of a run that is not live."""

    run: str
    seq: int
    at_us: int
    digest: str
    view: msgspec.Raw | ClusterState


class StoredLog(msgspec.Struct, frozen=True):
    """A snapshot of a stored run: its last keyframe and the entries after it. is_cut: it ends before the run does."""

    stored: StoredRun
    keyframe: StoredKeyframe
    wires: tuple[bytes, ...]
    is_cut: bool


class ViewerService:
    """Joins, commands and playback control. Methods return `{ok: ...}` acknowledgements instead of raising."""

    def __init__(self, runs: RunControl, classroom: Classroom) -> None:
        self._runs, self._classroom = runs, classroom
        self._hub = runs.hub
        self._hub.release, self._hub.may_follow = self._release, self._may_follow

    def _may_follow(self, run: str) -> bool:
        """Another tab of the lecturer's may not follow to a private run either: it may be on the projector."""
        with suppress(RefusedError):  # The run has been deleted.
            return self._classroom.is_shared(run)
        return False

    def role(self, token: str | None) -> str:
        """Return a token's role: "drive", "watch" or ""."""
        return self._runs.role(token)

    def scope(self, token: str | None) -> str:
        return self._classroom.embed_scope(token)

    def student(self, token: str | None) -> str:
        return self._classroom.student_of(token)

    def authorize_student(self, student: str, run: str, to_change: bool) -> Response:
        def check() -> Response:
            classroom = self._classroom
            if to_change:
                classroom.require_owner(student, run)
            return {"driver": classroom.enabled and classroom.role_on(student or WATCHER, run) == "drive"}

        return self._respond(check, in_loop=False)

    def describe_access(self, viewer: Viewer, run: Response) -> Response:
        """Describe the viewer's role and whose run it has joined; see `Access` in static/src/wire/socket.ts."""
        classroom, owner = self._classroom, run["owner"]
        if not classroom.enabled:
            whose = "default" if run["run"] == self._runs.registry.default else "anyone"
        else:
            whose = "lecturer" if not owner else "own" if owner == viewer.student else "student"
        return {
            "role": "student" if viewer.student else "drive" if viewer.driver else "watch",
            "student": viewer.student,
            "in_class": classroom.enabled,
            "whose": whose,
            "owner_name": "" if viewer.scope else classroom.name_of(owner),
            "projected": "" if viewer.scope else classroom.projected,
        }

    def refusal(self, code: str, **fields: str | int) -> Response:
        return {"ok": False, "refused": refused_dict(Refused(code, dict(fields)))}

    def viewer_connected(self, sid: str, driver: bool) -> Viewer:
        return self._hub.connected(sid, driver)

    def viewer_disconnected(self, sid: str) -> None:
        self._hub.disconnected(sid)

    def join(self, viewer: Viewer, run: str, after_seq: int | None, digest: str | None) -> Response:
        def handle() -> Response:
            if viewer.driver and not self._runs.registry.resumes_on_demand(self._runs.stored(run)):
                self._runs.load(run)
            live = self._runs.registry.live.get(run)
            will_stream = live is not None and not live.error and (live.ready or after_seq is not None)
            question = self._polled_question(viewer, run)
            stored_log = None if will_stream and not question else self._read_stored_log(run, question)

            def join() -> Response:
                if not self._classroom.may_view(
                    viewer, run
                ):  # It has been withdrawn since it was authorised.
                    raise RefusedError("run-private", 403)
                if question:
                    response = self._join_stored(viewer, run, stored_log)
                    self._hub.leave(viewer)  # A frame would bring the viewer to the end of the run.
                    return response
                return self._join(viewer, run, after_seq, digest, stored_log)

            return self._runs.call_in_loop(join, run=run)

        return self._respond(handle, in_loop=False)

    def _polled_question(self, viewer: Viewer, run: str) -> LessonQuestion | None:
        """Return the question at which a lesson's recording ends for this viewer, because its poll is open."""
        reader = viewer.student or ("" if viewer.driver or viewer.scope else WATCHER)
        withheld = self._classroom.withheld_from(reader, run)
        return withheld.question if withheld else None

    def leave(self, viewer: Viewer) -> Response:
        def handle() -> Response:
            self._hub.leave(viewer)
            return {}

        return self._respond(handle)

    def send_caption(self, viewer: Viewer, title: str, text: str, holds: bool) -> Response:
        def handle() -> Response:
            self._hub.send_caption(viewer, title, text, holds)
            return {}

        return self._respond(handle)

    def move(
        self, viewer: Viewer, run: str, to: str, title: str, demo: dict[str, Any] | None = None
    ) -> Response:
        def handle() -> Response:
            for run_id in (run, to):
                if run_id not in self._runs.registry.live and self._runs.archive.get(run_id) is None:
                    raise RefusedError("run-unknown", run=run_id[:ID_MAX])
            self._hub.move(viewer, run, to, title, demo)
            return {}

        return self._respond(handle)

    def _release(self, run: str) -> None:
        """Resume a run that was paused for a caption whose presenter has left."""

        def handle() -> None:
            live = self._runs.registry.live.get(run)
            if live is not None and not live.error:
                live.set_pace(True, None, None)

        self._runs.registry.call_in_loop(handle, run)

    def acknowledge(self, viewer: Viewer, head_seq: int) -> None:
        if self._hub.acknowledge(viewer, head_seq):
            live = self._runs.registry.live.get(viewer.run)
            # While the run plays, the next frame resynchronises all caught-up viewers with one shared keyframe.
            if live is not None and live.ready and not live.pace.playing:
                self._runs.registry.call_in_loop(lambda: self._resume(viewer, live), live.run)

    def submit_command(self, run: str, id: str, command: dict[str, Any], student: str = "") -> Response:
        """Submit a command and return its acknowledgement."""

        def submit() -> Response:
            result = self._runs.command(run, id, command, sender=Sender.of(student))
            if isinstance(result, Refused):
                return {"ok": False, "refused": refused_dict(result)}
            return result.plain()

        return self._respond(submit, in_loop=False)

    def set_pace(
        self, run: str, playing: bool | None, speed: float | None, step: str | int | None
    ) -> Response:
        """Change playback and return the acknowledgement."""
        return self._respond(lambda: {"run": self._runs.set_pace(run, playing, speed, step)}, in_loop=False)

    def set_slow_motion(self, run: str, speed: float) -> Response:
        """Limit a live run's speed for a few seconds, and return the acknowledgement."""

        def limit(live: LiveRun) -> Response:
            live.set_slow_motion(speed)
            return {}

        return self._respond(lambda: self._runs.call_on_run(run, limit), in_loop=False)

    def _respond(self, work: Callable[[], Response], in_loop: bool = True) -> Response:
        try:
            return {"ok": True, **(self._runs.call_in_loop(work) if in_loop else work())}
        except RefusedError as error:
            return {"ok": False, "refused": refused_dict(error.refused)}
        except (TooManyRunsError, ReadOnlyRunError) as error:
            return {"ok": False, "refused": {"code": error.code, "fields": {}, "sentence": error.sentence}}
        except DatabaseUnavailableError as error:
            return self.refusal("database-silent", problem=without_full_stop(error))

    def _resume(self, viewer: Viewer, live: LiveRun) -> None:
        live.publish()
        self._hub.resume(viewer, live.frames.keyframe)

    def _join(
        self,
        viewer: Viewer,
        run: str,
        after_seq: int | None,
        digest: str | None,
        stored_log: StoredLog | None = None,
        recorded: bool = False,
    ) -> Response:
        """Join a run. Called in the run loop, so that the viewer neither misses nor repeats a frame.

        stored_log: the snapshot to show if the run is not live or not ready.
        recorded: `after_seq` is known to belong to this run.
        """
        live = self._runs.registry.live.get(run)
        self._hub.condition(run, UNBLOCKED if live is None else live.condition(), joining=viewer)
        if live is None or live.error:
            return self._join_stored(viewer, run, stored_log)
        live.touch()
        if not live.ready:
            return self._join_early(viewer, live, after_seq, digest, stored_log)
        live.publish()
        frame = live.frames.catch_up(after_seq, digest)
        if frame is None:
            self._hub.join_with_keyframe(
                viewer, live.frames.keyframe(), live.meta(), after_seq if recorded else None
            )
        elif len(frame.entries) > JOIN_ENTRIES_MAX:
            self._hub.join_with_keyframe(viewer, live.frames.keyframe(), live.meta(), after_seq)
        else:
            self._hub.join_after(viewer, frame)
        return {"run": live.meta()}

    def _join_early(
        self,
        viewer: Viewer,
        live: LiveRun,
        after_seq: int | None,
        digest: str | None,
        stored_log: StoredLog | None,
    ) -> Response:
        """Join a run that is being rebuilt. Until it is ready, show its stored log or what the viewer already has."""
        run, recorded = live.run, after_seq is None
        if recorded:
            stored_log = stored_log or self._read_stored_log(run)
            self._join_stored(viewer, run, stored_log)
            after_seq, digest = stored_log.stored.head_seq, stored_log.stored.digest

        def join() -> None:
            self._join(viewer, run, after_seq, digest, stored_log, recorded)

        self._hub.wait_for(viewer, run, join)
        return {"run": live.meta()}

    def _join_stored(self, viewer: Viewer, run: str, stored_log: StoredLog | None) -> Response:
        stored, keyframe, wires, is_cut = msgspec.structs.astuple(stored_log or self._read_stored_log(run))
        live = self._runs.registry.live.get(run)
        meta = live.meta() if live is not None else self._runs.registry.meta_of(stored)
        if is_cut:
            meta |= {"head_seq": stored.head_seq, "now_us": stored.head_us}
        frame = Frame(
            run=run,
            first_seq=keyframe.seq + 1,
            head_seq=stored.head_seq,
            head_us=stored.head_us if live is not None else meta["now_us"],
            speed=stored.speed,
            playing=False,
            true_speed=0.0,
            digest=stored.digest,
            entries=wires,
            pace_changes=meta["pace_changes"],
        )
        self._hub.join_stored(viewer, run, _keyframe(run, keyframe), frame, meta)
        return {"run": meta}

    def _read_stored_log(self, run: str, until: LessonQuestion | None = None) -> StoredLog:
        """Read a run's snapshot, normally outside the run loop. Raises RefusedError."""
        reader, stored = self._runs.reader, self._runs.stored(run)
        if until is not None:
            stored = msgspec.structs.replace(stored, head_seq=until.seq, head_us=until.at_us)
        keyframe = reader.keyframe(run, stored.head_seq)
        wires = reader.wire_entries(run, keyframe.seq + 1, reader.throttle.begin())
        entries = tuple(islice(wires, stored.head_seq - keyframe.seq))
        return StoredLog(stored, keyframe, entries, is_cut=until is not None)


def _keyframe(run: str, keyframe: StoredKeyframe) -> StoredFrame:
    return StoredFrame(run, keyframe.seq, keyframe.at_us, keyframe.digest, msgspec.Raw(keyframe.view))

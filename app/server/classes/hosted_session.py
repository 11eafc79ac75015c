"""An audience session, together with the run that it follows and its connections."""

from __future__ import annotations

from typing import Any

import msgspec

from app.runs.live import LiveRun
from app.server.streaming.audience import Guest, Screen
from app.teaching.audience.session import AudienceSession
from app.teaching.audience.stage import AudienceView
from app.vocabulary.base import Entry
from app.world.wire import decode_entry


class HostedSession:
    """An audience session, with its connections and the run that it follows.

    Attributes:
        phones, presenters: Participant and presenter connections, by socket ID.
        caption: The presenter's caption.
        sent_states: The participant state last sent to each phone.
        past: The state that the presenter is showing, if it is not the live one.
        number: The sequence number of the latest update.
        unattended_since_s: When the last presenter disconnected.
        run, seq: The run that it follows, and the last entry that it has seen.
        classroom: The number of the class whose students take part, or 0.
        screen: Where the lecturer of that class is.
        leader, leader_tab: The socket ID and `tab` of the presenter whom that class follows, while connected.
    """

    def __init__(self, session: AudienceSession, run: str = "", seq: int = -1) -> None:
        self.session, self.run, self.seq = session, run, seq
        self.phones: dict[str, Guest] = {}
        self.presenters: dict[str, Guest] = {}
        self.unattended_since_s: float | None = None
        self.caption: dict[str, Any] | None = None
        self.past: AudienceView | None = None
        self.stage = AudienceView({})
        self.classroom = 0
        self.leader = self.leader_tab = ""
        self.screen: Screen | None = None
        self.sent_states: dict[str, Any] = {}
        self.number = self._view_changes = 0
        self._live: LiveRun | None = None
        self._last_state: tuple[Any, ...] = ()
        self._last_update = b""

    @property
    def following(self) -> bool:
        """Whether it has a cluster to show. A restored session has none until its run is ready."""
        return self._live is not None

    @property
    def visible_stage(self) -> AudienceView:
        """Return the state that the audience is shown."""
        return self.past or self.stage

    @property
    def playing(self) -> bool:
        return self._live is not None and self._live.pace.playing

    def follow(self, live: LiveRun) -> None:
        """Follow this run. Switching runs clears machine assignments and the current question."""
        if live is self._live:
            return
        self.move_to(live.run)
        if self.session.pending:
            self._catch_up(live)
        self.unfollow()
        self._live, self.run, self.seq = live, live.run, live.run_state.tail.head_seq
        self.stage = AudienceView(live.frames.keyframe().view)
        live.run_state.followers.append(self._handle_entry)

    def move_to(self, run: str) -> None:
        """Switch to a run that need not be live. Until it is, participants see only what the presenter sends."""
        if run != self.run:
            self.session.move()
            self.unfollow()
            self._live, self.run, self.seq, self.stage = None, run, -1, AudienceView({})

    def _catch_up(self, live: LiveRun) -> None:
        """Check the question against what happened while the run resumed. If that is unknown, withdraw it."""
        missed = live.run_state.tail.after(self.seq)
        if missed is None:
            self.session.withdraw_question()
        for wire in missed or ():
            self.session.check_entry(decode_entry(wire))

    def show_past(self, past: AudienceView | None) -> None:
        """Show a past state, or the live state if `past` is None."""
        self.past, self.session.past = past, past is not None
        self._view_changes += 1

    def unfollow(self) -> None:
        """Stop following the run."""
        if self._live is not None and self._handle_entry in self._live.run_state.followers:
            self._live.run_state.followers.remove(self._handle_entry)

    def poll_changes(self) -> bool:
        """Return whether anything changed since the last call."""
        state = (
            self.run,
            self.playing,
            self.caption,
            self.screen,
            self._view_changes,
            self.visible_stage.changes,
            self.session.changes,
        )
        if state == self._last_state:
            return False
        self._last_state = state
        return True

    def next_update(self, shared: dict[str, Any]) -> dict[str, Any] | None:
        """Number the shared state as the next update, or return None if the participants already have it."""
        content = self._content(shared)
        if content == self._last_update:
            return None
        self._last_update = content
        self.number += 1
        return shared | {"number": self.number}

    def note_sent(self, shared: dict[str, Any]) -> dict[str, Any]:
        """Return the state for one participant. If the others have a different one, the next update is never skipped."""
        if self._content(shared) != self._last_update:
            self._last_update = b""
        return shared

    def _content(self, shared: dict[str, Any]) -> bytes:
        # In a class, a new head count alone is no update: every arrival would be sent to everyone.
        return msgspec.msgpack.encode(shared | {"number": 0} | ({"people": 0} if self.classroom else {}))

    def _handle_entry(self, entry: Entry) -> None:
        self.seq = entry.seq
        self.stage.apply_entry(entry)
        self.session.check_entry(entry)

"""A server that waits for its disk, as etcd does. See `Settings.blocking_disk`.

etcd sends messages, counts ticks and syncs its log in one loop. During a sync it still processes incoming messages,
but what they produce accumulates until the sync ends. A leader with a stalled disk is therefore silent.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from msgspec.structs import replace

from app.consensus.raft.server import Server
from app.vocabulary.base import Command, Message, Moment
from app.vocabulary.effects import Effect, Emit, Persist, Send, SetTimer
from app.vocabulary.ids import NodeId

SYNCED = "synced"
"""The timer that fires as soon as a sync ends."""


class BlockingServer:
    """Wraps a `Server`, and delays its messages, writes and timers during a sync. Its events are not delayed.

    began: when the running sync began, or None.
    delayed: the messages and writes that wait for it.
    expired: the timers that wait for it.
    written: the last write that was passed to the disk.
    """

    __slots__ = ("began", "delayed", "expired", "server", "written")

    def __init__(self, server: Server) -> None:
        self.server = server
        self.began: Moment | None = None
        self.delayed: list[Effect] = []
        self.expired: dict[str, None] = {}
        self.written: Sequence[tuple[str, Any]] = ()

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)  # Unpickling looks for hooks before `server` is set.
        return getattr(self.server, name)

    def on_start(self, at: Moment) -> list[Effect]:
        return self._pass_on(at, self.server.on_start(at))

    def on_message(self, at: Moment, sender: NodeId, message: Message) -> list[Effect]:
        return self._pass_on(at, self.server.on_message(at, sender, message))

    def on_command(self, at: Moment, command: Command) -> list[Effect]:
        return self._pass_on(at, self.server.on_command(at, command))

    def propose(self, at: Moment, op: Any) -> list[Effect]:
        return self._pass_on(at, self.server.propose(at, op))

    def on_timer(self, at: Moment, name: str) -> list[Effect]:
        server, began = self.server, self.began
        if began is None:
            return self._pass_on(at, server.on_timer(at, name))
        if name != SYNCED:
            self.expired[name] = None
            return []
        server.miss_ticks(began, at)
        effects, expired = self.delayed, self.expired
        self.began, self.delayed, self.expired = None, [], {}
        for timer in expired:
            effects += server.on_timer(at, timer)
        return self._pass_on(at, effects)

    def _pass_on(self, at: Moment, effects: list[Effect]) -> list[Effect]:
        """Return the effects to perform now. If they start a sync, request a notification of its end."""
        if self.began is not None:
            return self._delay(at, effects)
        effects = self._start_writes(at, effects)
        return effects if self.began is None else [*effects, Persist((), (SetTimer(SYNCED, 0),))]

    def _delay(self, at: Moment, effects: Sequence[Effect]) -> list[Effect]:
        """Move the messages and writes to `delayed`, and return the other effects."""
        rest: list[Effect] = []
        for effect in effects:
            if isinstance(effect, Send | Persist):
                self.delayed.append(replace(effect, because=at.cause) if effect.because is None else effect)
            elif type(effect) is Emit and effect.then:
                rest.append(replace(effect, then=tuple(self._delay(at, effect.then))))
            else:
                rest.append(effect)
        return rest

    def _start_writes(self, at: Moment, effects: Sequence[Effect]) -> list[Effect]:
        """Note whether the effects start a sync. A write that changes nothing, for a repeated request, starts none."""
        result: list[Effect] = []
        for effect in effects:
            if type(effect) is Emit and effect.then:
                result.append(replace(effect, then=tuple(self._start_writes(at, effect.then))))
            elif type(effect) is not Persist:
                result.append(effect)
            elif self.began is None and effect.writes in ((), self.written):
                result += effect.then
            else:
                self.began, self.written = at, effect.writes or self.written
                result.append(effect)
        return result

"""A recorded run brought back: executed again to where it was, and held against its record."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Mapping, Sequence

from app.runs.answers import Answers
from app.runs.body import Body
from app.runs.ports import Engine, Journal, StoredCommand
from app.vocabulary.base import Entry, Refused


class Diverged(Exception):
    """The run did not go the way its record says: other code, or a bug. One sentence."""


class Rebuild:
    """Re-executes in slices, so that a server with viewers can do it, from where the body stands.

    commands:   those that it has not taken yet.
    digests:    seq -> digest, as recorded; each is compared when its entry has come.
    reached_us: where the run must stand in the end: viewers may have seen everything before it.
    checkpoints: further seqs for which `_check` is called.
    accepted:   how many commands the body has accepted already.
    complete:   a log that ends before the last digest is a divergence.
    """

    progress: object = None
    """What a snapshot must hold, besides the body, to continue from."""

    def __init__(
        self,
        body: Body,
        engine: Engine,
        commands: Iterable[StoredCommand],
        digests: Mapping[int, str],
        reached_us: int,
        checkpoints: Iterable[int] = (),
        accepted: int = 0,
        complete: bool = False,
    ) -> None:
        self._body = body
        self._decode = engine.decode_command
        self._commands = deque(sorted(commands, key=lambda command: command.n))
        self._digests = digests
        self._checkpoints = deque(sorted({*digests, *checkpoints}))
        self._total = accepted + len(self._commands)
        self._complete = complete
        self._agreed_seq = -1
        # A lease that was lost with the power is no reason to forget an acknowledged command.
        last_us = self._commands[-1].at_us if self._commands else 0
        self.reached_us = max(reached_us, last_us)
        if body.tail.head_seq < 0:
            body.absorb(body.world.start())

    @property
    def accepted(self) -> int:
        """How many commands the run has accepted so far."""
        return self._total - len(self._commands)

    def slice(self, max_entries: int) -> bool:
        """Go on by about `max_entries`; True when the run stands where it was.

        Raises: Diverged.
        """
        world = self._body.world
        self._compare()
        until_us = self._commands[0].at_us if self._commands else self.reached_us
        if world.now_us < until_us:
            self._absorb(world.advance(until_us, max_entries))
        if world.now_us >= until_us and self._commands:
            self._take(self._commands.popleft())
        done = not self._commands and world.now_us >= self.reached_us
        if done and self._complete and self._checkpoints:
            raise Diverged(f"The run ends before entry {self._checkpoints[-1]} of its record.")
        return done

    def finish(self, journal: Journal) -> Answers | None:
        """Store the results after the last slice. Return the run's answers if they have changed."""
        return None

    def _take(self, stored: StoredCommand) -> None:
        world = self._body.world
        taken = world.take(self._decode(stored.command))
        where = f"command {stored.n} ({stored.command.get('type')}) at {stored.at_us} us"
        if isinstance(taken, Refused):
            raise Diverged(f"{where} was taken then and is refused now ({taken.code}).")
        if taken[0].seq != stored.seq:
            raise Diverged(f"{where} was entry {stored.seq} then and is entry {taken[0].seq} now.")
        self._absorb(taken)

    def _absorb(self, entries: Sequence[Entry]) -> None:
        """Pass entries to the body, stopping at each checkpoint so that its digest is exact."""
        body, checkpoints, done = self._body, self._checkpoints, 0
        while done < len(entries):
            count = checkpoints[0] - body.tail.head_seq if checkpoints else len(entries)
            body.absorb(entries[done : done + count])
            done += count
            self._compare()

    def _compare(self) -> None:
        """Check the checkpoints that the log has reached."""
        while self._checkpoints and self._checkpoints[0] <= self._body.tail.head_seq:
            self._check(self._checkpoints.popleft())

    def _check(self, seq: int) -> None:
        """Compare a digest with the record. One from before a snapshot may be unknown; later ones cover it."""
        if seq not in self._digests:
            return
        if self._body.digest_at(seq) not in (None, self._digests[seq]):
            raise Diverged(
                f"The run differs from its record somewhere in entries {self._agreed_seq + 1} to {seq}."
            )
        self._agreed_seq = seq

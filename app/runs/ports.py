"""What a live run needs from the rooms around it, as protocols: `create_app` brings them together."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence, Sized
from typing import Any, Protocol

from msgspec import Struct

from app.checking.verdict import Verdict
from app.vocabulary.base import Command, Entry, Picture, Refused
from app.world.observer import Rehearsed


class Ground(Protocol):
    """What a world stands on."""

    @property
    def machines(self) -> Sized: ...


class Cast(Protocol):
    """Which machines a world has."""

    def of_role(self, role: str) -> tuple[str, ...]: ...


class World(Protocol):
    """`app.world.World`, as far as runs use it."""

    failure: str | None
    """Traceback of a bug that stopped the world."""

    @property
    def now_us(self) -> int: ...

    @property
    def scenario(self) -> Cast: ...

    def start(self) -> list[Entry]: ...

    def advance(self, until_us: int, max_entries: int | None = None) -> list[Entry]: ...

    def take(self, command: Command) -> list[Entry] | Refused: ...

    def rehearse(self, asked: Command) -> list[Rehearsed] | Refused: ...

    def view(self) -> Picture: ...

    def next_at_us(self) -> int | None: ...

    def ground(self) -> Ground: ...


class Digest(Protocol):
    """A digest chained over wire entries; equal digests at a seq: the same run up to there."""

    def add(self, wire: bytes) -> None: ...

    def extend(self, entries: Sequence[Entry]) -> None: ...

    @property
    def hex(self) -> str:
        """Over all entries so far."""
        ...

    def before(self, seq: int) -> tuple[int, str] | None:
        """The last entry up to `seq` of which the digest is kept, and that digest; None if there is none."""
        ...

    def marks(self, since: int = 0) -> tuple[tuple[int, str], ...]:
        """(seq, digest) of some entries from `since` on, the last among them: a new digest can go on from these."""
        ...


class Engine(Struct, frozen=True):
    """What makes and reads worlds.

    build:          (scenario as JSON text, seed) -> a world that has not started.
    encode:         an entry's wire form.
    digest:         a new digest: of a log from its start, or of one that goes on after what `marks` gave.
    decode_command: an object with its `type` -> command; raises msgspec.ValidationError.
    core_version:   names what worlds do: the same one, the same entries.
    """

    build: Callable[[str, int], World]
    encode: Callable[[Entry], bytes]
    digest: Callable[..., Digest]
    decode_command: Callable[[Any], Command]
    core_version: str


class StoredCommand(Protocol):
    """A recorded command: the n-th of its run, taken at `at_us` as entry `seq`, asked for as `id`."""

    @property
    def n(self) -> int: ...
    @property
    def id(self) -> str: ...
    @property
    def at_us(self) -> int: ...
    @property
    def seq(self) -> int: ...
    @property
    def command(self) -> dict[str, Any]: ...
    @property
    def secrets(self) -> dict[str, str]: ...


class StoredRun(Protocol):
    """A run as the database holds it."""

    @property
    def run(self) -> str: ...
    @property
    def scenario(self) -> str: ...
    @property
    def scenario_text(self) -> str: ...
    @property
    def seed(self) -> int: ...
    @property
    def core_version(self) -> str: ...
    @property
    def created_at(self) -> str: ...
    @property
    def reached_us(self) -> int: ...
    @property
    def playing(self) -> bool: ...
    @property
    def speed(self) -> float: ...
    @property
    def state(self) -> str: ...
    @property
    def error(self) -> str: ...
    @property
    def head_seq(self) -> int: ...
    @property
    def head_us(self) -> int: ...
    @property
    def digest(self) -> str: ...
    @property
    def violations(self) -> int: ...
    @property
    def origin(self) -> str: ...
    @property
    def name(self) -> str: ...
    @property
    def replay_warnings(self) -> int: ...
    @property
    def upgraded_from(self) -> str: ...


class Journal(Protocol):
    """Where one run's entries and commands are recorded.

    What cannot be written now raises OSError, with a sentence; it is asked for again. Any other exception stops the run.
    """

    def lease(self, reached_us: int) -> None:
        """Durably say that viewers may have seen everything before `reached_us`."""
        ...

    def command(
        self,
        n: int,
        id: str,
        at_us: int,
        seq: int,
        command: dict[str, Any],
        secrets: dict[str, str] | None = None,
    ) -> None:
        """Durably record a command with its Secret values, before it is acknowledged."""
        ...

    def replayed(self, seqs: Mapping[int, int], report: str, warnings: int) -> None:
        """Durably record the end of a replay. seqs: by command number; the other commands were rejected."""
        ...

    def add(self, entry: Entry, wire: bytes) -> None:
        """Take an entry in; it is written with the next `flush`."""
        ...

    def flush(
        self, digest: str, view: Callable[[], Picture] | None, now_s: float, force: bool = False
    ) -> None:
        """Write what is due: the world stands between two instants, `digest` is that of the last entry added.

        view: the picture as it is now; None when the world can no longer tell.
        """
        ...

    def snapshot(self, frozen: bytes, seq: int) -> None:
        """Keep the run as it stands after entry `seq`. All that led to it has been flushed."""
        ...

    def verdict(self, verdict: Verdict) -> None:
        """Take in what a checker said about the entry added last."""
        ...

    def pace(self, playing: bool, speed: float, reached_us: int) -> None:
        """Durably record how the run goes on after a restart. `reached_us` may fall to where the world stands."""
        ...

    def end(self, state: str, error: str = "") -> None:
        """The run is no longer live: `stored` or `failed`."""
        ...


Shared = tuple[str, int]
"""A run that another one goes on from, and the last entry that both have."""


class Archive(Protocol):
    """Where runs are kept."""

    def create(
        self, run: str, scenario: str, scenario_text: str, seed: int, core_version: str, origin: str = ""
    ) -> StoredRun: ...

    def script(
        self,
        run: str,
        commands: Sequence[Any],
        reached_us: int,
        shared: Shared | None = None,
        name: str = "",
        plan: str = "",
    ) -> StoredRun:
        """Give a run without entries its commands: opened, it is executed up to `reached_us`, and stands there."""
        ...

    def rename(self, run: str, name: str) -> None: ...

    def delete(self, run: str) -> int: ...

    def set_version(self, run: str, core_version: str, upgraded_from: str) -> None: ...

    def replay_plan(self, run: str) -> str:
        """Return the `plan` given to `script` until the replay has finished, otherwise ""."""
        ...

    def get(self, run: str) -> StoredRun | None: ...

    def latest(self) -> StoredRun | None: ...

    def runs(self) -> Sequence[StoredRun]: ...

    def commands(self, run: str) -> Sequence[StoredCommand]: ...

    def digests(self, run: str) -> dict[int, str]:
        """seq -> digest wherever the record knows one."""
        ...

    def snapshot(self, run: str) -> bytes | None:
        """What `Journal.snapshot` has kept last, of the run or of what it goes on from, and nobody else has put there."""
        ...

    def journal(self, run: str) -> Journal: ...


class Frame(Struct, frozen=True):
    """What happened since the frame before. `head_us` may move without entries.

    first_seq: of `entries`; `head_seq + 1` when there are none.
    digest: at `head_seq`.
    pace_changes: see `app.runs.pace`.
    """

    run: str
    first_seq: int
    head_seq: int
    head_us: int
    speed: float
    playing: bool
    true_speed: float
    digest: str
    entries: tuple[bytes, ...]
    pace_changes: int = 0


class Keyframe(Struct, frozen=True):
    """The picture after entry `seq`, when the world stood at `at_us`."""

    run: str
    seq: int
    at_us: int
    digest: str
    view: Picture


class Sink(Protocol):
    """Who is shown what happens. Never raises, never waits."""

    def frame(self, frame: Frame, keyframe: Callable[[], Keyframe]) -> None: ...

    def condition(self, run: str, condition: dict[str, Any]) -> None:
        """What keeps the run from going on has changed; see `LiveRun.condition`."""
        ...

    def stopped(self, run: str, error: str) -> None: ...

    def closed(self, run: str) -> None:
        """A run that was being rebuilt will not become live; only its stored log can be shown."""
        ...

    def verdict(self, run: str, verdict: Verdict) -> None:
        """A checker has said something about the entry that came last."""
        ...

    def watched(self, run: str) -> int:
        """How many viewers look at this run now."""
        ...

"""The interfaces that a live run needs from other packages. `app.server` supplies the implementations.

A `seq` is an entry's position in the log, and `head_seq` that of the last entry. `wire` is an encoded entry. Times
that end in `_us` are virtual.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence, Sized
from typing import Any, Protocol

from msgspec import Struct

from app.checking.verdict import Verdict
from app.vocabulary.base import ClusterState, Command, Entry, Refused
from app.vocabulary.sender import Sender
from app.world.observer import DryRunResult


class FaultContext(Protocol):
    """The part of a simulation's fault context that runs use."""

    @property
    def machines(self) -> Sized: ...


class MachineRoles(Protocol):
    """Lists a scenario's machines by role."""

    def of_role(self, role: str) -> tuple[str, ...]: ...


class Store(Protocol):
    """The part of the Kubernetes object store that the server uses."""

    @property
    def revision(self) -> int: ...


class World(Protocol):
    """The part of `app.world.World` that runs use."""

    failure: str | None
    """The traceback of a bug that stopped the simulation."""

    @property
    def now_us(self) -> int: ...

    @property
    def scenario(self) -> MachineRoles: ...

    @property
    def objects(self) -> Store: ...

    def start(self) -> list[Entry]: ...

    def advance(self, until_us: int, max_entries: int | None = None) -> list[Entry]: ...

    def take(self, command: Command, check_target: bool = False) -> list[Entry] | Refused: ...

    def open_commands(self) -> set[int] | None: ...

    def dry_run(self, asked: Command) -> list[DryRunResult] | Refused: ...

    def view(self) -> ClusterState: ...

    def replace_report(self, recorded: ClusterState) -> bool: ...

    def next_at_us(self) -> int | None: ...

    def fault_context(self) -> FaultContext: ...


class Digest(Protocol):
    """A chained digest of wire entries. Runs with equal digests at a seq are identical up to that entry."""

    def add(self, wire: bytes) -> None: ...

    def extend(self, entries: Sequence[Entry]) -> None: ...

    @property
    def hex(self) -> str:
        """The digest of all entries so far."""
        ...

    def before(self, seq: int) -> tuple[int, str] | None:
        """Return the last retained (seq, digest) at or before `seq`, or None."""
        ...

    def marks(self, since: int = 0) -> tuple[tuple[int, str], ...]:
        """Return retained (seq, digest) pairs from `since` on, including the last. A new digest can resume from them."""
        ...


class Engine(Struct, frozen=True):
    """The functions that create simulations and encode their logs.

    build: (scenario as JSON text, seed) -> a simulation that has not started.
    encode: returns an entry's wire form.
    digest: creates a digest, either for a new log or resuming from the result of `marks`.
    decode_command: converts an object with a `type` to a command; raises msgspec.ValidationError.
    core_version: the simulation version. With the same version, the same inputs produce the same log.
    uses_plugin: (scenario as JSON text) -> whether it needs a plugin's code, which can change within a version.
    """

    build: Callable[[str, int], World]
    encode: Callable[[Entry], bytes]
    digest: Callable[..., Digest]
    decode_command: Callable[[Any], Command]
    core_version: str
    uses_plugin: Callable[[str], bool] = lambda scenario_text: False


class StoredCommand(Protocol):
    """The n-th recorded command of a run, accepted at `at_us` as entry `seq`, with the idempotency key `id`."""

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
    """A run's row in the database."""

    @property
    def run(self) -> str: ...
    @property
    def scenario(self) -> str: ...
    @property
    def scenario_text(self) -> str: ...
    @property
    def bytes(self) -> int: ...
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
    @property
    def owner(self) -> str: ...


CommandRow = tuple[int, str, int, int, dict[str, Any], dict[str, str]]
"""The arguments of `Journal.command`."""


class Journal(Protocol):
    """Records one run's entries and commands.

    A write that fails temporarily raises OSError with a message, and is retried. Any other exception stops the run.
    """

    def lease(self, reached_us: int) -> None:
        """Durably record that viewers may have seen everything before `reached_us`."""
        ...

    def command(
        self,
        n: int,
        id: str,
        at_us: int,
        seq: int,
        command: dict[str, Any],
        secrets: dict[str, str] | None = None,
        sender: Sender | None = None,
    ) -> None:
        """Durably record a command, with its Secret values and its sender, before it is acknowledged."""
        ...

    def commands(self, rows: Sequence[CommandRow]) -> None:
        """Record several commands at once, without waiting for the disk."""
        ...

    def replayed(
        self, seqs: Mapping[int, int], report: str, warnings: int, pause: Callable[[], None] = ...
    ) -> None:
        """Durably record the end of a replay. seqs: by command number; the other commands were rejected."""
        ...

    def add(self, entry: Entry, wire: bytes) -> None:
        """Buffer an entry for the next `flush`."""
        ...

    def flush(
        self,
        digest: str,
        view: Callable[[], ClusterState] | None,
        now_s: float,
        force: bool = False,
        interval_s: float = ...,
    ) -> None:
        """Write buffered data if it is due. Called between simulation steps, with the digest of the last added entry.

        view: returns the current cluster state; None if the simulation has failed.
        """
        ...

    def snapshot(self, payload: bytes, seq: int) -> None:
        """Store a snapshot taken after entry `seq`. All earlier entries have been flushed."""
        ...

    def verdict(self, verdict: Verdict) -> None:
        """Buffer a verdict about the most recently added entry."""
        ...

    def pace(self, playing: bool, speed: float, reached_us: int) -> None:
        """Durably record the playback state for a restart. `reached_us` may decrease to the current virtual time."""
        ...

    def end(self, state: str, error: str = "") -> None:
        """Record that the run is no longer live."""
        ...


Shared = tuple[str, int]
"""The run that another one branches from, and the last entry that they share."""


class Archive(Protocol):
    """The storage of runs."""

    def create(
        self,
        run: str,
        scenario: str,
        scenario_text: str,
        seed: int,
        core_version: str,
        origin: str = "",
        hidden: bool = False,
    ) -> StoredRun: ...

    def store_commands(
        self,
        run: str,
        commands: Sequence[Any],
        reached_us: int,
        shared: Shared | None = None,
        name: str = "",
        plan: str = "",
        compute: Callable[[Callable[[], Any]], Any] = ...,
        pause: Callable[[], None] = ...,
    ) -> StoredRun:
        """Store the commands of an empty run. When opened, it is executed up to `reached_us` and paused there."""
        ...

    def rename(self, run: str, name: str) -> None: ...

    def delete(self, run: str) -> None: ...

    def set_version(self, run: str, core_version: str, upgraded_from: str) -> None: ...

    def replay_plan(self, run: str) -> str:
        """Return the `plan` given to `store_commands` until the replay has finished, otherwise ""."""
        ...

    def get(self, run: str) -> StoredRun | None: ...

    def is_unloaded(self, run: str, core_version: str) -> bool: ...

    def stop_resuming(self, run: str) -> None: ...

    def new_owner(self) -> str:
        """Return who would own a run that is created now, or ""."""
        ...

    def expires(self, run: str) -> bool:
        """Return whether a run is deleted after a while, and so counts towards no quota."""
        ...

    def count(self, owner: str) -> int:
        """Return the number of a student's runs."""
        ...

    def default_run(self) -> StoredRun | None: ...

    def set_default_run(self, run: str) -> None: ...

    def runs(self) -> Sequence[StoredRun]: ...

    def commands(self, run: str, pause: Callable[[], None] | None = None) -> Sequence[StoredCommand]: ...

    def digests(self, run: str) -> dict[int, str]:
        """Return the recorded digests by seq."""
        ...

    def state(self, run: str, seq: int) -> ClusterState:
        """Return the recorded cluster state after an entry."""
        ...

    def snapshot(self, run: str) -> bytes | None:
        """Return the latest authenticated snapshot of the run or of an ancestor, or None."""
        ...

    def open_journal(
        self, run: str, compute: Callable[[Callable[[], Any]], Any] = ..., resumed: bool = False
    ) -> Journal: ...


class Frame(Struct, frozen=True):
    """The entries since the previous frame. `head_us` can advance without any entries.

    first_seq: the seq of the first entry; `head_seq + 1` if there are none.
    digest: the log's digest at `head_seq`.
    pace_changes, slow_motion: see `app.runs.pace`.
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
    slow_motion: float = 0.0


class Keyframe(Struct, frozen=True):
    """The cluster state after entry `seq`, at virtual time `at_us`."""

    run: str
    seq: int
    at_us: int
    digest: str
    view: ClusterState


class Sink(Protocol):
    """Receives a run's output for its viewers. Its methods never raise or block."""

    def frame(self, frame: Frame, keyframe: Callable[[], Keyframe]) -> None: ...

    def condition(self, run: str, condition: dict[str, Any]) -> None:
        """Report a change in what blocks the run; see `LiveRun.condition`."""
        ...

    def stopped(self, run: str, error: str) -> None: ...

    def closed(self, run: str) -> None:
        """A run that was being rebuilt will not become live; only its stored log can be shown."""
        ...

    def verdict(self, run: str, verdict: Verdict) -> None:
        """Report a checker's verdict."""
        ...

    def watched(self, run: str) -> int:
        """Return the run's current number of viewers."""
        ...

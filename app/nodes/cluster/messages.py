"""The commands, messages and events of node programs. JSON from a program stays text, so no float reaches the log."""

from __future__ import annotations

from typing import Annotated, ClassVar, Literal

from msgspec import Meta

from app.nodes.cluster.settings import CLIENTS
from app.vocabulary.base import Change, Changes, Command, Event, Label, Message
from app.vocabulary.ids import Ballot, NodeId

DETAIL_MAX = 2_000
TIME_US_MAX = (1 << 53) - 1
Phase = Literal["running", "recovery", "final-reads", "ended", "aborted"]
Hint = Literal[
    "", "no-campaign", "no-retry", "no-winner", "unstable", "no-replication", "no-commit", "no-response"
]


class RecordOutput(Command, frozen=True, tag="record-output", omit_defaults=True):
    """Enter the lines that a node's program printed.

    input: the `ProgramInput.number` that they follow.
    wake_us: when a deterministic program asks to be woken, if ever.
    reports: the JSON text of the state reports, which are not in `stderr`.
    real_time: the reports' order among the lines of stdout is unknown.
    syncing: the turn ended while the program waited for a file to become durable.
    """

    node: NodeId
    input: int
    stdout: tuple[str, ...] = ()
    stderr: tuple[str, ...] = ()
    wake_us: Annotated[int, Meta(ge=0, le=TIME_US_MAX)] | None = None
    reports: tuple[str, ...] = ()
    real_time: bool = False
    syncing: bool = False


class RecordFailure(Command, frozen=True, tag="record-failure"):
    """Enter a failure of a node's operating system process. See `ProgramFailed`."""

    node: NodeId
    problem: Annotated[str, Meta(max_length=40)]
    detail: Annotated[str, Meta(max_length=DETAIL_MAX)] = ""


class RecordShortfall(Command, frozen=True, tag="record-shortfall", omit_defaults=True):
    """Enter a way in which the test fell short of its options. It changes only the verdict.

    reason: selects the message `verdict-workload-REASON`.
    states: for a Raft that makes no progress, a line with the last report of each node.
    hint: what they suggest. It selects the message `verdict-hint-HINT`.
    """

    node: ClassVar[NodeId] = CLIENTS
    reason: Literal[
        "starved",
        "never-invoked",
        "one-operation",
        "never-injected",
        "lag",
        "overloaded",
        "no-recovery",
        "not-stored",
        "never-observed",
        "no-reports",
        "no-leader",
        "no-new-leader",
        "unstable-leader",
        "disputed-leader",
        "minority-leader",
        "no-commit",
        "no-majority-commit",
        "no-majority-service",
        "no-follower-commit",
        "not-caught-up",
    ]
    detail: Annotated[str, Meta(max_length=DETAIL_MAX)]
    states: Annotated[str, Meta(max_length=10_000)] = ""
    hint: Hint = ""


class InvokeOperation(Command, frozen=True, tag="invoke-operation", omit_defaults=True):
    """Make an idle client of the node `to` start an operation of the workload.

    f, value: the function and its argument as JSON text, as in a Jepsen history.
    final: it belongs to the final reads or the probes after them.
    """

    node: ClassVar[NodeId] = CLIENTS
    to: NodeId
    f: Annotated[str, Meta(max_length=40)]
    value: Annotated[str, Meta(max_length=100_000)] = "null"
    final: bool = False


class SetTestPhase(Command, frozen=True, tag="set-test-phase"):
    """Move the test to its next phase. See `TestPhaseChanged`."""

    node: ClassVar[NodeId] = CLIENTS
    phase: Phase
    deterministic: bool = False


class Envelope(Message, frozen=True, tag="program-message"):
    """A message between programs, or between a program and a service.

    src, dest: the names that the programs see, such as `n1`, `c4` or `lin-kv`.
    body_type: the body's type, or "" if it has none.
    body: JSON text.
    """

    KIND = "program"
    src: str
    dest: str
    body_type: str
    is_response: bool
    body: str

    def label(self) -> Label:
        return ("program", self.body_type)


class ClientEnvelope(Envelope, frozen=True, tag="program-client-request"):
    KIND = "client-request"


class ResponseEnvelope(Envelope, frozen=True, tag="program-client-reply"):
    KIND = "client-reply"


class ProgramInput(Event, frozen=True, tag="program-input"):
    """A node's program received a message.

    number: counts the inputs since the program started, from 1.
    src: the sender; `synod` for a timer of a deterministic program.
    body: JSON text.
    """

    node: NodeId
    number: int
    src: str
    body: str


class ProgramLogged(Event, frozen=True, tag="program-logged"):
    """A node's program wrote to stderr.

    Attributes:
        input: The `ProgramInput.number` that it received last. Both have one cause.
    """

    node: NodeId
    input: int
    text: str


class StateReported(Event, frozen=True, tag="state-reported"):
    """A node's program reported its state. The built-in Raft's events for what changed come directly before.

    Attributes:
        fields: The free fields that changed, as JSON text.
        given: The Raft fields in the report.
        first: It is the first report of this process.
        loaded: It has a term, and the program has finished loading its state.
        snapshot: The index and the term up to which the log is compacted.
        last: The index of the last entry, or None if the program reports no Raft field.
        hidden: The entries from the first index up to the second are too old for the cluster state.
    """

    node: NodeId
    fields: dict[str, str]
    given: tuple[str, ...]
    first: bool
    loaded: bool
    snapshot: tuple[int, int]
    last: int | None
    hidden: tuple[int, int]

    def changes(self) -> Changes:
        node = self.node
        changes: list[Change] = [("vote", f"{slot}/{node}", None) for slot in range(*self.hidden)]
        if self.first:
            changes.append(("report", node, None))
        if self.fields:
            changes.append(("report", node, self.fields))
        if self.last is not None:
            changes.append(("memory", node, {"last": self.last}))
        return changes


class StateActedOn(Event, frozen=True, tag="state-acted-on"):
    """A node's program sent a message that depends on its reported term, so a crash must not lose that term.

    Attributes:
        ballot: The term, and the vote if the message depends on it too.
    """

    node: NodeId
    ballot: Ballot


class StaleServed(Event, frozen=True, tag="stale-served"):
    """`seq-kv` served a request from an old value of its key. The key and the values are JSON text.

    Attributes:
        writes_behind: The number of writes that had changed the key since.
    """

    client: str
    request: str
    key: str
    value: str | None
    latest: str | None
    writes_behind: int


class ProgramReady(Event, frozen=True, tag="program-ready"):
    """A node's program responded to `init`, and to `topology` if the workload sends one."""

    node: NodeId


class ProgramFailed(Event, frozen=True, tag="program-failed"):
    """A node's program broke the protocol, exited or hung, which ends the test.

    problem: selects the message `verdict-program-PROBLEM`.
    detail: the offending line, or the end of stderr.
    """

    LANDMARK = True
    node: NodeId
    problem: str
    detail: str


class TestPhaseChanged(Event, frozen=True, tag="test-phase-changed"):
    """The test entered a phase: "running", "recovery" (after all faults are healed), "final-reads", and at last
    "ended", which checks the history, or "aborted".

    deterministic: the programs run in virtual time, so the seed reproduces the run.
    """

    __test__: ClassVar[bool] = False
    LANDMARK = True
    phase: str
    deterministic: bool

    def changes(self) -> Changes:
        return [("test", "test", {"phase": self.phase, "deterministic": self.deterministic})]


COMMANDS = (RecordOutput, RecordFailure, RecordShortfall, InvokeOperation, SetTestPhase)
MESSAGES = (Envelope, ClientEnvelope, ResponseEnvelope)
EVENTS = (
    ProgramInput,
    ProgramLogged,
    ProgramReady,
    ProgramFailed,
    TestPhaseChanged,
    StateReported,
    StateActedOn,
    StaleServed,
)

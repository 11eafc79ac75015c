"""The database tables. Changes here need a migration in `migrations/versions/`; a test compares the two."""

from __future__ import annotations

from sqlalchemy import BigInteger, Float, ForeignKey, Index, LargeBinary, UniqueConstraint, false
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column

from app.history.text_types import String, Text

RUN_ID = String(16)
STUDENT_ID = String(16)
OPEN_SEQ = 1 << 62


class Base(DeclarativeBase):
    """The declarative base of all tables."""


class Run(Base):
    """A run in a tree of branches. scenario_text, seed and the commands determine it; the stored log is a cache.

    parent, forked_at_seq: the run that stores its entries up to that seq; see `lineage.py`.
    reached_us: viewers may have seen everything before this time, which is leased in advance.
    head_*: the end of the last recorded chunk.
    created_at: ISO 8601, UTC.
    bytes: the size of its chunks, keyframes, snapshots and `CountedRow`s.
    state: live, stored, failed, halted (live at shutdown, resumes at the next start), unloaded (resumes on demand)
    or gone (deleted, but still shared or not yet removed).
    origin: what created it; see `app.runs.info`.
    name: a user-defined name, or "".
    replay_warnings: how many commands and objects its `Replay` reports as not carried over.
    upgraded_from: the simulation version that began the run, if `core_version` has since resumed it; else "".
    owner: the student whose sandbox it is, or ""; see `ownership.py`.
    start_seq: the first entry of a talk's recording, which its branches inherit. Retention has trimmed a run only if
    `first_seq` is greater.
    early_roles: JSON, the roles in the commands up to `first_seq`, or beyond; see `app.server.runs.action_roles`.
    change: for the changed side of a comparison, JSON with the name of its change in each language; else "".
    """

    __tablename__ = "run"
    __table_args__ = (Index("run_by_parent", "parent"), Index("run_by_owner", "owner", "created_at"))

    run: Mapped[str] = mapped_column(RUN_ID, primary_key=True)
    parent: Mapped[str | None] = mapped_column(ForeignKey("run.run", ondelete="SET NULL"))
    forked_at_seq: Mapped[int | None] = mapped_column(BigInteger)
    scenario: Mapped[str] = mapped_column(String(200))
    scenario_text: Mapped[str] = mapped_column(Text)
    seed: Mapped[int] = mapped_column(BigInteger)
    core_version: Mapped[str] = mapped_column(String(32))
    created_at: Mapped[str] = mapped_column(String(32))
    opened_at: Mapped[str] = mapped_column(String(32))
    state: Mapped[str] = mapped_column(String(8), default="live")
    error: Mapped[str] = mapped_column(Text, default="")
    playing: Mapped[bool] = mapped_column(default=True)
    speed: Mapped[float] = mapped_column(Float, default=1.0)
    reached_us: Mapped[int] = mapped_column(BigInteger, default=0)
    first_seq: Mapped[int] = mapped_column(BigInteger, default=0)
    head_seq: Mapped[int] = mapped_column(BigInteger, default=-1)
    head_us: Mapped[int] = mapped_column(BigInteger, default=0)
    digest: Mapped[str] = mapped_column(String(64), default="")
    bytes: Mapped[int] = mapped_column(BigInteger, default=0)
    violations: Mapped[int] = mapped_column(BigInteger, default=0)
    origin: Mapped[str] = mapped_column(Text, default="", server_default="")
    name: Mapped[str] = mapped_column(String(100), default="", server_default="")
    replay_warnings: Mapped[int] = mapped_column(BigInteger, default=0, server_default="0")
    upgraded_from: Mapped[str] = mapped_column(String(32), default="", server_default="")
    owner: Mapped[str] = mapped_column(STUDENT_ID, default="", server_default="")
    start_seq: Mapped[int] = mapped_column(BigInteger, default=0, server_default="0")
    early_roles: Mapped[str] = mapped_column(Text, default="", server_default="")
    change: Mapped[str] = mapped_column(Text, default="", server_default="")


class DefaultRun(Base):
    """The shared cluster, which `/` opens. There is at most one row."""

    __tablename__ = "default_run"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)


class RunReset(Base):
    """The latest Reset of a run, whose log then ended at `head_seq`, created the run `successor`."""

    __tablename__ = "run_reset"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    head_seq: Mapped[int] = mapped_column(BigInteger)
    successor: Mapped[str] = mapped_column(RUN_ID)


class Replay(Base):
    """The first execution of a run whose commands came from elsewhere; see `app.runs.report`.

    plan: JSON while it lasts, then "". Until then the run's commands may have no seqs.
    report: "" while it lasts, then JSON.
    """

    __tablename__ = "replay"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    plan: Mapped[str] = mapped_column(Text)
    report: Mapped[str] = mapped_column(Text)


class Command(Base):
    """The n-th accepted command of a run, logged as entry `seq` at `at_us`. id: the caller's idempotency key.

    command: JSON, with placeholders for Secret values.
    secrets: JSON, the values of those placeholders; see `app.orchestration.api.secrets`.
    sent_at, sender, student: when it was sent (ISO 8601, UTC) and its `Sender`. None if that is unknown.
    """

    __tablename__ = "command"
    __table_args__ = (UniqueConstraint("run", "id"),)

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    n: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    id: Mapped[str] = mapped_column(String(64))
    at_us: Mapped[int] = mapped_column(BigInteger)
    seq: Mapped[int] = mapped_column(BigInteger)
    command: Mapped[str] = mapped_column(Text)
    secrets: Mapped[str] = mapped_column(Text, default="{}", server_default="{}")
    sent_at: Mapped[str | None] = mapped_column(String(32))
    sender: Mapped[str | None] = mapped_column(String(16))
    student: Mapped[str | None] = mapped_column(STUDENT_ID)


class Chunk(Base):
    """About 1,000 consecutive entries, encoded by `app.formats.chunks`. digest: that of the log after the last."""

    __tablename__ = "chunk"
    __table_args__ = (Index("chunk_by_time", "run", "last_us"),)

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    first_seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    last_seq: Mapped[int] = mapped_column(BigInteger)
    first_us: Mapped[int] = mapped_column(BigInteger)
    last_us: Mapped[int] = mapped_column(BigInteger)
    digest: Mapped[str] = mapped_column(String(64))
    data: Mapped[bytes] = mapped_column(LargeBinary)


class Keyframe(Base):
    """The cluster state after entry `seq`, at the end of a simulation step, as compressed MessagePack."""

    __tablename__ = "keyframe"
    __table_args__ = (Index("keyframe_by_time", "run", "at_us"),)

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    at_us: Mapped[int] = mapped_column(BigInteger)
    digest: Mapped[str] = mapped_column(String(64))
    data: Mapped[bytes] = mapped_column(LargeBinary)


class Snapshot(Base):
    """The full simulation state after entry `seq`, from which a run can resume. data: signed; see `signing.py`."""

    __tablename__ = "snapshot"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    data: Mapped[bytes] = mapped_column(LargeBinary)


class Landmark(Base):
    """A key event. node: the machine that it concerns, or "". fields: JSON."""

    __tablename__ = "landmark"
    __table_args__ = (
        Index("landmark_by_kind", "run", "kind", "seq"),
        Index("landmark_by_node", "run", "node", "seq"),
        Index("landmark_by_time", "run", "at_us"),
    )

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    at_us: Mapped[int] = mapped_column(BigInteger)
    kind: Mapped[str] = mapped_column(String(64))
    node: Mapped[str] = mapped_column(String(64))
    fields: Mapped[str] = mapped_column(Text)


class Verdict(Base):
    """A checker's result for a run up to `seq`. verdict: valid, invalid, stalled or unknown (budget exhausted).

    code, fields: select and fill in a `verdict-*` message.
    proof: a JSON list of the seqs that prove it.
    assumption: the faults outside the protocol's fault model that explain it, or "".
    """

    __tablename__ = "verdict"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    check: Mapped[str] = mapped_column(String(64), primary_key=True)
    seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    verdict: Mapped[str] = mapped_column(String(16))
    budget: Mapped[int] = mapped_column(BigInteger, default=0)
    code: Mapped[str] = mapped_column(String(64), default="")
    fields: Mapped[str] = mapped_column(Text, default="{}")
    proof: Mapped[str] = mapped_column(Text, default="[]")
    assumption: Mapped[str] = mapped_column(String(200), default="")


class Summary(Base):
    """How far a run's summary has read its log. See `summaries.py`.

    version: that of the report, or 0 (see `legacy.py`). state: that version's `Reporter` as JSON.
    totals: JSON that every version reads; see `kept_summary.py`.
    kept_seq: the lines up to this entry are kept from a summary of version 0, so the reporter does not read that part again.
    protocol, replicas, compute_nodes: those of the scenario.
    """

    __tablename__ = "summary"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    last_seq: Mapped[int] = mapped_column(BigInteger)
    last_us: Mapped[int] = mapped_column(BigInteger)
    state: Mapped[str] = mapped_column(Text)
    version: Mapped[int] = mapped_column(BigInteger, server_default="0")
    totals: Mapped[str] = mapped_column(Text, server_default="")
    kept_seq: Mapped[int] = mapped_column(BigInteger, server_default="-1")
    partial: Mapped[bool] = mapped_column(server_default=false())
    protocol: Mapped[str] = mapped_column(Text, server_default="")
    replicas: Mapped[int] = mapped_column(BigInteger, server_default="0")
    compute_nodes: Mapped[int] = mapped_column(BigInteger, server_default="0")


class SummaryLine(Base):
    """An `app.world.report.lines.Line`. fields: JSON. text: in English. words: see `search_terms.py`."""

    __tablename__ = "summary_line"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    number: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    seq: Mapped[int] = mapped_column(BigInteger)
    at_us: Mapped[int] = mapped_column(BigInteger)
    occurrences: Mapped[int] = mapped_column(BigInteger)
    until_us: Mapped[int | None] = mapped_column(BigInteger)
    kind: Mapped[str] = mapped_column(Text)
    code: Mapped[str] = mapped_column(Text)
    node: Mapped[str] = mapped_column(Text)
    role: Mapped[str] = mapped_column(Text)
    fields: Mapped[str] = mapped_column(Text)
    text: Mapped[str] = mapped_column(Text)
    words: Mapped[str] = mapped_column(Text)


class CountedRow(Base):
    """A row that counts towards the storage limit. size: an estimate, in bytes."""

    __abstract__ = True
    __table_args__ = ({"sqlite_with_rowid": False},)

    run: Mapped[str] = mapped_column(
        ForeignKey("run.run", ondelete="CASCADE"), primary_key=True, sort_order=-1
    )
    size: Mapped[int] = mapped_column()


class Episode(CountedRow):
    """An `app.world.report.model.Episode` with its cost. affected, details, cause, sustained_by: JSON."""

    __tablename__ = "episode"

    number: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    seq: Mapped[int] = mapped_column(BigInteger)
    from_us: Mapped[int] = mapped_column(BigInteger)
    to_us: Mapped[int | None] = mapped_column(BigInteger)
    end_seq: Mapped[int | None] = mapped_column(BigInteger)
    down_since_us: Mapped[int | None] = mapped_column(BigInteger)
    kind: Mapped[str] = mapped_column(Text)
    severity: Mapped[str] = mapped_column(Text)
    reason: Mapped[str] = mapped_column(Text)
    affected: Mapped[str] = mapped_column(Text)
    details: Mapped[str] = mapped_column(Text)
    cause: Mapped[str] = mapped_column(Text)
    sustained_by: Mapped[str] = mapped_column(Text, default="[]", server_default="[]")
    cause_seq: Mapped[int | None] = mapped_column(BigInteger)
    cause_code: Mapped[str | None] = mapped_column(Text)
    downtime_us: Mapped[int] = mapped_column(BigInteger)
    failed_requests: Mapped[int] = mapped_column(BigInteger)
    unanswered_operations: Mapped[int] = mapped_column(BigInteger)
    unanswered_api_requests: Mapped[int] = mapped_column(BigInteger)
    failed_tasks: Mapped[int] = mapped_column(BigInteger)
    rerun_tasks: Mapped[int] = mapped_column(BigInteger)
    stale_reads: Mapped[int] = mapped_column(BigInteger)
    overwritten_writes: Mapped[int] = mapped_column(BigInteger)
    accepted_forgeries: Mapped[int] = mapped_column(BigInteger)


class LogRow(CountedRow):
    """What the entries from `begun_seq` to `seq` say about one subject. It is shared and trimmed with the entry `seq`.

    Until the row is complete, `seq` is `OPEN_SEQ`, so each branch has its own copy.
    """

    __abstract__ = True

    seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    begun_seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)


class Operation(LogRow):
    """A client operation; see `exports/operations.py`."""

    __tablename__ = "operation"

    number: Mapped[int] = mapped_column(BigInteger)
    begun_us: Mapped[int] = mapped_column(BigInteger)
    ended_us: Mapped[int | None] = mapped_column(BigInteger)
    client: Mapped[str] = mapped_column(Text)
    session: Mapped[str] = mapped_column(Text)
    operation: Mapped[str] = mapped_column(Text)
    status: Mapped[str] = mapped_column(Text)
    key: Mapped[str | None] = mapped_column(Text)
    expected: Mapped[str | None] = mapped_column(Text)
    value: Mapped[str | None] = mapped_column(Text)
    result: Mapped[str | None] = mapped_column(Text)


class Placement(LogRow):
    """A pod; see `exports/pods.py`."""

    __tablename__ = "placement"

    pod: Mapped[str] = mapped_column(Text)
    owner: Mapped[str] = mapped_column(Text)
    phase: Mapped[str] = mapped_column(Text)
    node: Mapped[str | None] = mapped_column(Text)
    reason: Mapped[str | None] = mapped_column(Text)
    attempts: Mapped[int] = mapped_column(BigInteger)
    restarts: Mapped[int] = mapped_column(BigInteger)
    created_us: Mapped[int | None] = mapped_column(BigInteger)
    bound_us: Mapped[int | None] = mapped_column(BigInteger)
    started_us: Mapped[int | None] = mapped_column(BigInteger)
    finished_us: Mapped[int | None] = mapped_column(BigInteger)
    deleted_us: Mapped[int | None] = mapped_column(BigInteger)


class ReportState(CountedRow):
    """The state of a run's summary after the entry `seq`, compressed. See `report_states.py`.

    It is shared and trimmed with that entry. version, partial: as in `Summary`.
    """

    __tablename__ = "report_state"
    __table_args__ = ({"sqlite_with_rowid": True},)

    seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    at_us: Mapped[int] = mapped_column(BigInteger)
    version: Mapped[int] = mapped_column(BigInteger)
    partial: Mapped[bool] = mapped_column()
    state: Mapped[bytes] = mapped_column(LargeBinary)


class SeriesSeconds(CountedRow):
    """The points of a minute that the entry `seq` has ended, compressed. It is shared and trimmed with that entry.

    version: as in `Summary`. See `series_rows.py`.
    """

    __tablename__ = "series_seconds"
    __table_args__ = ({"sqlite_with_rowid": True},)

    seq: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    from_us: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    version: Mapped[int] = mapped_column(BigInteger)
    data: Mapped[bytes] = mapped_column(LargeBinary)


class SeriesMinute(Base):
    """The same minute as one point, compressed. Like a summary's lines, it outlasts the entries."""

    __tablename__ = "series_minute"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    from_us: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    to_us: Mapped[int] = mapped_column(BigInteger)
    seq: Mapped[int] = mapped_column(BigInteger)
    data: Mapped[bytes] = mapped_column(LargeBinary)


class RunTalk(Base):
    """data: an `app.formats.talk.Talk` without its pictures, as JSON, or "" once it has been deleted."""

    __tablename__ = "talk"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    revision: Mapped[int] = mapped_column(BigInteger)
    data: Mapped[str] = mapped_column(Text)


class TalkImage(Base):
    """A picture on a slide of the run's talk. image: its ID in that talk. data: its file."""

    __tablename__ = "talk_image"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    image: Mapped[str] = mapped_column(String(64), primary_key=True)
    media_type: Mapped[str] = mapped_column(String(16))
    data: Mapped[bytes] = mapped_column(LargeBinary)


class RunNote(Base):
    """An `app.formats.note.Note`. at_us: -1 for the note on the whole run."""

    __tablename__ = "note"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    at_us: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    text: Mapped[str] = mapped_column(Text)


class Measurement(Base):
    """A slow measurement, such as the scalability curve, cached across restarts. data: JSON."""

    __tablename__ = "measurement"

    name: Mapped[str] = mapped_column(String(64), primary_key=True)
    core_version: Mapped[str] = mapped_column(String(32), primary_key=True)
    measured_at: Mapped[str] = mapped_column(String(32))
    data: Mapped[str] = mapped_column(Text)


class Link(Base):
    """The stored inputs of a comparison of two runs. It outlasts both; see `links.py`.

    link: the IDs of the runs, separated by a space. owner: a student, or "".
    change: as in `Run`, with an action and the name of the source run.
    result: the key of its `SeedResult`, which need not exist. data: its root; see `app.formats.parts`.
    is_limited: it may be removed to make room. One that was stored before there was a limit may not.
    """

    __tablename__ = "link"

    link: Mapped[str] = mapped_column(String(64), primary_key=True)
    owner: Mapped[str] = mapped_column(STUDENT_ID)
    stored_at: Mapped[str] = mapped_column(String(32))
    change: Mapped[str] = mapped_column(Text)
    is_limited: Mapped[bool] = mapped_column()
    result: Mapped[str] = mapped_column(String(64))
    data: Mapped[bytes] = mapped_column(LargeBinary)


class Part(Base):
    """A large value, such as a manifest or a plan's actions, stored once for all links that have it."""

    __tablename__ = "part"

    part: Mapped[str] = mapped_column(String(64), primary_key=True)
    data: Mapped[bytes] = mapped_column(LargeBinary)


class LinkPart(Base):
    """A link has a part, directly or within another part."""

    __tablename__ = "link_part"
    __table_args__ = (Index("link_part_by_part", "part"),)

    link: Mapped[str] = mapped_column(ForeignKey("link.link", ondelete="CASCADE"), primary_key=True)
    part: Mapped[str] = mapped_column(ForeignKey("part.part"), primary_key=True)


class SeedResult(Base):
    """The outcomes of a pair of plans over many seeds, as compressed JSON. version: of the simulation and report."""

    __tablename__ = "seed_result"

    result: Mapped[str] = mapped_column(String(64), primary_key=True)
    version: Mapped[str] = mapped_column(String(32))
    stored_at: Mapped[str] = mapped_column(String(32))
    data: Mapped[bytes] = mapped_column(LargeBinary)


class ClockAnchor(Base):
    """The run passed virtual time `at_us` at `wall_us` (since 1970) and continued at `speed`; see `kubeapi/clock.py`."""

    __tablename__ = "clock_anchor"

    run: Mapped[str] = mapped_column(ForeignKey("run.run", ondelete="CASCADE"), primary_key=True)
    at_us: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    wall_us: Mapped[int] = mapped_column(BigInteger)
    speed: Mapped[float] = mapped_column(Float)


class Search(Base):
    """A campaign of seeded runs; see `app.experiments.search.campaign.Tally` for its counters.

    scenario: the name as requested.
    scenario_text: the scenario with the bug planted.
    state: running, done, stopped or failed.
    wall_ms: the real time spent searching, excluding interruptions.
    first_incomplete: JSON, a `campaign.IncompleteSeed` or null.
    """

    __tablename__ = "search"

    search: Mapped[str] = mapped_column(RUN_ID, primary_key=True)
    scenario: Mapped[str] = mapped_column(String(200))
    scenario_text: Mapped[str] = mapped_column(Text)
    switch: Mapped[str] = mapped_column(String(64), default="")
    core_version: Mapped[str] = mapped_column(String(32))
    created_at: Mapped[str] = mapped_column(String(32))
    state: Mapped[str] = mapped_column(String(8), default="running")
    error: Mapped[str] = mapped_column(Text, default="")
    until_found: Mapped[bool] = mapped_column(default=False)
    first_seed: Mapped[int] = mapped_column(BigInteger)
    seeds: Mapped[int] = mapped_column(BigInteger)
    next_seed: Mapped[int] = mapped_column(BigInteger)
    seeds_done: Mapped[int] = mapped_column(BigInteger, default=0)
    violations: Mapped[int] = mapped_column(BigInteger, default=0)
    entries: Mapped[int] = mapped_column(BigInteger, default=0)
    virtual_us: Mapped[int] = mapped_column(BigInteger, default=0)
    wall_ms: Mapped[int] = mapped_column(BigInteger, default=0)
    incomplete: Mapped[int] = mapped_column(BigInteger, default=0)
    first_incomplete: Mapped[str] = mapped_column(Text, default="null")


class Finding(Base):
    """A violation found by a search. The search's scenario_text, the seed and the commands reproduce it.

    content, shrunk: JSON in the form of `app.experiments.search.finding.to_plain`.
    shrunk: the shortest known schedule with the same violation, or "" if it has not been shrunk.
    """

    __tablename__ = "finding"
    __table_args__ = (UniqueConstraint("search", "seed"),)

    finding: Mapped[str] = mapped_column(RUN_ID, primary_key=True)
    search: Mapped[str] = mapped_column(ForeignKey("search.search", ondelete="CASCADE"))
    seed: Mapped[int] = mapped_column(BigInteger)
    created_at: Mapped[str] = mapped_column(String(32))
    content: Mapped[str] = mapped_column(Text)
    shrunk: Mapped[str] = mapped_column(Text, default="")


class Comparison(Base):
    """A comparison of scheduler profiles on one workload.

    scenario_text: the scenario without a profile. profiles: a JSON list of {name, document}.
    commands: a JSON list of {at_us, command}.
    sides: JSON, the results of each profile; see `app.experiments.comparison`.
    state: running, done, stopped or failed.
    """

    __tablename__ = "comparison"

    comparison: Mapped[str] = mapped_column(RUN_ID, primary_key=True)
    scenario: Mapped[str] = mapped_column(String(200))
    scenario_text: Mapped[str] = mapped_column(Text)
    seed: Mapped[int] = mapped_column(BigInteger)
    until_us: Mapped[int] = mapped_column(BigInteger)
    workload: Mapped[str] = mapped_column(String(200))
    commands: Mapped[str] = mapped_column(Text)
    profiles: Mapped[str] = mapped_column(Text)
    core_version: Mapped[str] = mapped_column(String(32))
    created_at: Mapped[str] = mapped_column(String(32))
    state: Mapped[str] = mapped_column(String(8), default="running")
    error: Mapped[str] = mapped_column(Text, default="")
    sides: Mapped[str] = mapped_column(Text, default="[]")


class AudienceSession(Base):
    """An audience session with its polls, so that it survives a restart. state: JSON."""

    __tablename__ = "audience_session"

    code: Mapped[str] = mapped_column(String(16), primary_key=True)
    state: Mapped[str] = mapped_column(Text)
    updated_at: Mapped[str] = mapped_column(String(32))


class Classroom(Base):
    """A class. The one with the highest number is current; the students of earlier ones have no access.

    lecturer_token: the drive token, unless `SYNOD_TOKEN_DRIVE` is set.
    projected_run: the sandbox on the projector, or "".
    """

    __tablename__ = "classroom"

    number: Mapped[int] = mapped_column(BigInteger, primary_key=True, autoincrement=False)
    join_code: Mapped[str] = mapped_column(String(32))
    lecturer_token: Mapped[str] = mapped_column(String(64))
    projected_run: Mapped[str] = mapped_column(RUN_ID, default="")
    created_at: Mapped[str] = mapped_column(String(32))


class ShownRun(Base):
    """A run of the lecturer's that a class has been shown. is_shown: false once it has been withdrawn.

    The row outlasts its run, as a link to a comparison does.
    """

    __tablename__ = "shown_run"

    classroom: Mapped[int] = mapped_column(
        ForeignKey("classroom.number", ondelete="CASCADE"), primary_key=True
    )
    run: Mapped[str] = mapped_column(RUN_ID, primary_key=True)
    is_shown: Mapped[bool] = mapped_column()


class Student(Base):
    """A member of a class. number: counts from 1 in the order of joining. token_hash: SHA-256, in hexadecimal."""

    __tablename__ = "student"

    student: Mapped[str] = mapped_column(STUDENT_ID, primary_key=True)
    classroom: Mapped[int] = mapped_column(BigInteger, ForeignKey("classroom.number", ondelete="CASCADE"))
    number: Mapped[int] = mapped_column(BigInteger)
    name: Mapped[str] = mapped_column(String(100))
    token_hash: Mapped[str] = mapped_column(String(64))
    joined_at: Mapped[str] = mapped_column(String(32))


class LessonProgress(Base):
    """The step of a lesson that a student last reached, and whether they have ever finished the lesson."""

    __tablename__ = "lesson_progress"

    student: Mapped[str] = mapped_column(ForeignKey("student.student", ondelete="CASCADE"), primary_key=True)
    lesson: Mapped[str] = mapped_column(String(200), primary_key=True)
    step: Mapped[int] = mapped_column(BigInteger)
    finished: Mapped[bool] = mapped_column()
    updated_at: Mapped[str] = mapped_column(String(32))


class ClassQuestion(Base):
    """A question that a class has answered. content: a `classes.StoredQuestion` as JSON."""

    __tablename__ = "class_question"

    classroom: Mapped[int] = mapped_column(
        ForeignKey("classroom.number", ondelete="CASCADE"), primary_key=True
    )
    question: Mapped[str] = mapped_column(String(64), primary_key=True)
    content: Mapped[str] = mapped_column(Text)
    created_at: Mapped[str] = mapped_column(String(32))


class StudentAnswer(Base):
    """A student's first answer to a question. choice: the index of the option.

    A row whose question starts with `classes.SEEN_PREFIX` records that the student has seen the solution.
    """

    __tablename__ = "student_answer"

    student: Mapped[str] = mapped_column(ForeignKey("student.student", ondelete="CASCADE"), primary_key=True)
    question: Mapped[str] = mapped_column(String(64), primary_key=True)
    choice: Mapped[int] = mapped_column(BigInteger)
    answered_at: Mapped[str] = mapped_column(String(32))


class ExerciseResult(Base):
    """Whether a student has ever solved an exercise that they attempted. step: counted from 1."""

    __tablename__ = "exercise_result"

    student: Mapped[str] = mapped_column(ForeignKey("student.student", ondelete="CASCADE"), primary_key=True)
    lesson: Mapped[str] = mapped_column(String(200), primary_key=True)
    step: Mapped[int] = mapped_column(BigInteger, primary_key=True)
    solved: Mapped[bool] = mapped_column()
    updated_at: Mapped[str] = mapped_column(String(32))


class ChallengeAttempt(Base):
    """A student's attempt at a challenge; see `app.teaching.challenges.score.Score`. It outlives its run.

    scored_us: the virtual time up to which the run was scored.
    """

    __tablename__ = "challenge_attempt"

    run: Mapped[str] = mapped_column(RUN_ID, primary_key=True)
    student: Mapped[str] = mapped_column(ForeignKey("student.student", ondelete="CASCADE"))
    challenge: Mapped[str] = mapped_column(String(200))
    state: Mapped[str] = mapped_column(String(8))
    commands: Mapped[int] = mapped_column(BigInteger)
    elapsed_us: Mapped[int] = mapped_column(BigInteger)
    scored_us: Mapped[int] = mapped_column(BigInteger)
    updated_at: Mapped[str] = mapped_column(String(32))

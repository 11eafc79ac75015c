"""Add the views of actions, key events and incidents, each run's origin and owner, and report states (database format 15).

The views whose names lack `synod_` are helpers, and not documented.
"""

from __future__ import annotations

import sqlalchemy as sa
from alembic import op

revision = "0021"
down_revision = "0020"
branch_labels = None
depends_on = None

END_US = "CASE WHEN r.state <> 'failed' AND r.reached_us > r.head_us THEN r.reached_us ELSE r.head_us END"
COSTS = (
    "failed_requests",
    "unanswered_operations",
    "unanswered_api_requests",
    "failed_tasks",
    "rerun_tasks",
    "stale_reads",
    "overwritten_writes",
    "accepted_forgeries",
)
RUNS = f"""
    SELECT r.run, r.name, r.scenario, r.seed, r.created_at, {END_US} AS length_us, r.violations,
        r.head_seq - COALESCE(s.last_seq, -1) AS unread_entries, s.protocol, s.replicas, s.compute_nodes {{columns}}
    FROM run r LEFT JOIN summary s ON s.run = r.run AND s.version > 0 {{joins}} WHERE r.state <> 'gone'
"""
EPISODES = f"""
    SELECT e.run, number, seq, kind, severity, reason, affected, from_us, to_us,
        COALESCE(to_us, {END_US}) - from_us AS length_us, cause_seq, cause_code,
        downtime_us + COALESCE({END_US} - down_since_us, 0) AS downtime_us, {", ".join(COSTS)} {{columns}}
    FROM {{table}} e JOIN run r ON r.run = e.run
"""
# A branch reads the rows up to its fork from its ancestors.
SEGMENTS = """
    WITH RECURSIVE segment (run, holder, first_seq, last_seq) AS (
        SELECT run, run, first_seq, 9223372036854775807 FROM run WHERE state <> 'gone'
        UNION ALL
        SELECT s.run, r.parent, s.first_seq, r.forked_at_seq
        FROM segment s JOIN run r ON r.run = s.holder WHERE r.parent IS NOT NULL
    )
    SELECT * FROM segment
"""
IS_SCRIPTED = "c.id LIKE 'script-%'"
"""The run was created with the command `c`."""


class Sqlite:
    """Builds expressions for JSON. `->>` is not used, because SQLite before 3.38 could then not open the file."""

    position = "instr"

    def json(self, text: str) -> str:
        return text

    def member(self, value: str, *path: str | int) -> str:
        steps = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in path)
        return f"json_extract({value}, '${steps}')"

    def text(self, value: str, *path: str | int) -> str:
        return self.member(value, *path)

    def integer(self, value: str, *path: str | int) -> str:
        return f"CAST({self.text(value, *path)} AS BIGINT)"

    def items(self, array: str, alias: str) -> str:
        """Return a table with the columns `value` and `key`, which ascends."""
        return f"json_each({array}) {alias}"

    def text_items(self, array: str, alias: str) -> str:
        return self.items(array, alias)

    def distinct_list(self, column: str) -> str:
        return f"group_concat(DISTINCT {column})"


class Postgresql(Sqlite):
    position = "strpos"

    def json(self, text: str) -> str:
        """Replace NUL, which PostgreSQL rejects even when escaped. An escaped backslash does not begin an escape."""
        return rf"CAST(replace(replace({text}, '\\', '\u005c'), '\u0000', '\ufffd') AS jsonb)"

    def member(self, value: str, *path: str | int) -> str:
        return f"({value} #> '{{{','.join(map(str, path))}}}')"

    def text(self, value: str, *path: str | int) -> str:
        return f"({value} #>> '{{{','.join(map(str, path))}}}')"

    def items(self, array: str, alias: str) -> str:
        return f"jsonb_array_elements({array}) WITH ORDINALITY {alias} (value, key)"

    def text_items(self, array: str, alias: str) -> str:
        return f"jsonb_array_elements_text({array}) WITH ORDINALITY {alias} (value, key)"

    def distinct_list(self, column: str) -> str:
        return f"string_agg(DISTINCT {column}, ',' ORDER BY {column})"


def _run_origin(sql: Sqlite) -> str:
    """Say where each run came from, and where its own history begins. Before that, it repeats another run.

    A branch's begins at its fork. That of another copy begins with the first command that somebody sent it.
    Origins were not stored before simulation version 3, and the first versions were hashes.
    """
    origin = sql.json("NULLIF(r.origin, '')")
    source = ", ".join(sql.text(origin, "fields", name) for name in ("source", "run", "replaces"))
    began = "COALESCE(NULLIF(r.upgraded_from, ''), r.core_version)"
    first_own = f"FROM command c WHERE c.run = o.run AND NOT {IS_SCRIPTED}"
    return f"""
        WITH stored AS (
            SELECT r.run, {sql.text(origin, "code")} AS code, NULLIF(COALESCE({source}), '') AS source,
                {sql.integer(origin, "fields", "at_us")} AS fork_us,
                length({began}) = 16 OR {began} IN ('b1', 'b2') AS is_early
            FROM run r WHERE r.state <> 'gone'
        ), classified AS (
            SELECT o.*, CASE
                WHEN code IS NULL AND EXISTS (SELECT 1 FROM command c WHERE c.run = o.run AND {IS_SCRIPTED})
                    THEN 'unknown'
                WHEN code IN ('talk', 'repeat') THEN 'copy'
                WHEN code = 'file' AND EXISTS (
                    SELECT 1 FROM run s WHERE s.run = o.source AND s.run <> o.run AND s.state <> 'gone'
                ) THEN 'copy'
                WHEN code = 'file' THEN 'imported'
                ELSE 'other'
            END AS past FROM stored o
        )
        SELECT run, source, past,
            CASE WHEN code IS NULL AND NOT is_early AND past <> 'unknown' THEN 'scenario' ELSE code END AS origin,
            CASE WHEN past IN ('copy', 'unknown') THEN (SELECT MIN(c.at_us) {first_own})
                ELSE COALESCE(fork_us + 1, 0) END AS own_from_us,
            CASE WHEN past IN ('copy', 'unknown') THEN (SELECT MIN(c.seq) {first_own}) ELSE 0 END AS own_from_seq
        FROM classified o
    """


def _copied(at_us: str, seq: str) -> str:
    """Return whether a moment precedes the own history of the run whose `run_origin` is `o`."""
    is_own = f"{at_us} >= o.own_from_us AND {seq} >= o.own_from_seq"
    return f"CASE WHEN {is_own} THEN FALSE WHEN o.past <> 'unknown' THEN TRUE END AS copied"


def _episode_incident(sql: Sqlite) -> str:
    """Group episodes as `app.world.report.incidents.cause_key` does. Those of reports before 5 have only a cause."""
    only_cause = sql.json("'[' || COALESCE(NULLIF(cause, 'null'), '') || ']'")
    name = f"""(
        SELECT CASE WHEN substr(a.value, 1, 4) IN ('Job/', 'Pod/') THEN 'tasks'
            ELSE substr(a.value, {sql.position}(a.value, '/') + 1) END
        FROM {sql.text_items(sql.json("affected"), "a")} WHERE a.value LIKE '%/%' ORDER BY a.key LIMIT 1
    )"""
    code, at_us, seq = (sql.text("origins", 0, field) for field in ("code", "at_us", "seq"))
    return f"""
        WITH explained AS (
            SELECT e.*, COALESCE({sql.member(sql.json("details"), "origins")}, {only_cause}) AS origins FROM episode e
        )
        SELECT e.*, MIN(number) OVER (PARTITION BY run, CASE
            WHEN {seq} IS NULL THEN 'object ' || COALESCE({name}, '')
            WHEN {sql.member("origins", 0, "arguments", "node")} IS NOT NULL THEN {code} || ' ' || {at_us}
            ELSE 'entry ' || {seq}
        END) AS incident FROM explained e
    """


def _runs(sql: Sqlite) -> str:
    change = sql.text(sql.json("NULLIF(r.change, '')"), "en")
    columns = f""",
        o.origin, o.source, {change} AS change, o.own_from_us,
        NULLIF(r.owner, '') AS owner, t.name AS owner_name, t.classroom AS class,
        r.bytes, r.first_seq > r.start_seq AS trimmed,
        CASE WHEN r.first_seq = 0 THEN 0 ELSE f.at_us END AS first_us
    """
    joins = """
        LEFT JOIN run_origin o ON o.run = r.run LEFT JOIN student t ON t.student = r.owner LEFT JOIN (
            SELECT g.run, MAX(k.at_us) AS at_us FROM run_segment g CROSS JOIN keyframe k
            WHERE g.first_seq > 0 AND k.run = g.holder AND k.seq IN (g.first_seq - 1, g.first_seq) AND k.seq <= g.last_seq
            GROUP BY g.run
        ) f ON f.run = r.run
    """
    return RUNS.format(columns=columns, joins=joins)


def _actions(sql: Sqlite) -> str:
    """List each part of `together` by itself. Reads by kubectl and the inputs of node programs are not actions.

    Only `together` is unpacked, because PostgreSQL expects 100 items in each list, and would compile the query.
    """
    command = sql.json("c.command")
    is_sent = f"c.run = o.run AND (o.past = 'imported' OR NOT {IS_SCRIPTED})"
    kind, node, verb = (sql.text("a.fields", name) for name in ("type", "node", "verb"))
    return f"""
        SELECT a.run, a.seq, a.at_us, {kind} AS type, NULLIF({node}, '') AS node, (
            SELECT NULLIF(l.role, '') FROM summary_line l
            WHERE l.run = a.run AND l.seq >= a.seq AND l.at_us = a.at_us AND l.node = {node} ORDER BY l.seq LIMIT 1
        ) AS role, a.fields
        FROM (
            SELECT c.run, c.seq, c.at_us, {command} AS fields FROM run_origin o CROSS JOIN command c WHERE {is_sent}
            UNION ALL
            SELECT c.run, c.seq, c.at_us, p.value
            FROM run_origin o CROSS JOIN command c CROSS JOIN {sql.items(sql.member(command, "commands"), "p")}
            WHERE {is_sent} AND {sql.text(command, "type")} = 'together'
        ) a
        WHERE {kind} NOT LIKE 'record-%' AND {kind} NOT IN ('together', 'invoke-operation', 'set-test-phase')
            AND ({kind} <> 'api-request' OR {verb} <> 'read')
    """


def _key_events(sql: Sqlite) -> str:
    """CROSS JOIN makes SQLite start with the segments."""
    return f"""
        SELECT s.run, t.seq, t.at_us, t.kind AS type, NULLIF(t.node, '') AS node, {sql.json("t.fields")} AS fields,
            {_copied("t.at_us", "t.seq")}
        FROM run_segment s CROSS JOIN run_origin o CROSS JOIN landmark t
        WHERE o.run = s.run AND t.run = s.holder AND t.seq BETWEEN s.first_seq AND s.last_seq
    """


def _incidents(sql: Sqlite) -> str:
    costs = ", ".join(f"CAST(SUM({name}) AS BIGINT) AS {name}" for name in COSTS)
    return f"""
        WITH grouped AS (
            SELECT run, incident, MIN({sql.integer("origins", 0, "seq")}) AS cause_seq,
                MIN({sql.integer("origins", 0, "at_us")}) AS cause_us, MIN({sql.text("origins", 0, "code")}) AS cause_code,
                CASE MAX(CASE severity WHEN 'outage' THEN 2 WHEN 'error' THEN 1 ELSE 0 END)
                    WHEN 2 THEN 'outage' WHEN 1 THEN 'error' ELSE 'warning' END AS severity,
                {sql.distinct_list("kind")} AS kinds, MIN(seq) AS seq, MIN(from_us) AS from_us,
                CASE WHEN COUNT(to_us) = COUNT(*) THEN MAX(to_us) END AS to_us, {costs}
            FROM episode_incident GROUP BY run, incident
        )
        SELECT i.run, incident, cause_seq, cause_us, cause_code, severity, kinds, from_us, to_us,
            COALESCE(to_us, {END_US}) - from_us AS length_us, {", ".join(COSTS)},
            {_copied("COALESCE(cause_us, from_us)", "COALESCE(cause_seq, seq)")}
        FROM grouped i JOIN run r ON r.run = i.run JOIN run_origin o ON o.run = i.run
    """


def _causes(sql: Sqlite) -> str:
    """Simultaneous commands of one type on several nodes or links are one cause, which names only the first."""
    seq, at_us = (sql.integer("g.value", name) for name in ("seq", "at_us"))
    return f"""
        WITH blamed AS (
            SELECT DISTINCT e.run, e.incident, {seq} AS seq, {at_us} AS at_us, {sql.text("g.value", "code")} AS type,
                CASE WHEN {seq} = {sql.integer("e.origins", 0, "seq")} THEN 0 ELSE 1 END AS rank
            FROM episode_incident e CROSS JOIN {sql.items("e.origins", "g")}
            WHERE {sql.text("g.value", "command")} IS NOT NULL
        )
        SELECT a.run, a.seq, a.at_us, a.type, a.node, b.incident, MIN(b.rank) > 0 AS contributing
        FROM synod_actions a JOIN blamed b ON b.run = a.run AND b.at_us = a.at_us AND b.type = a.type
        WHERE a.node IS NOT NULL OR a.type = 'cut-link'
            OR a.seq = (SELECT MAX(c.seq) FROM command c WHERE c.run = b.run AND c.seq <= b.seq)
        GROUP BY a.run, a.seq, a.at_us, a.type, a.node, b.incident
    """


def _new_views(sql: Sqlite) -> dict[str, str]:
    return {
        "run_segment": SEGMENTS,
        "run_origin": _run_origin(sql),
        "episode_incident": _episode_incident(sql),
        "synod_actions": _actions(sql),
        "synod_key_events": _key_events(sql),
        "synod_incidents": _incidents(sql),
        "synod_causes": _causes(sql),
    }


def upgrade() -> None:
    op.create_table(
        "report_state",
        sa.Column("run", sa.String(16), sa.ForeignKey("run.run", ondelete="CASCADE"), primary_key=True),
        sa.Column("size", sa.Integer(), nullable=False),
        sa.Column("seq", sa.BigInteger(), primary_key=True, autoincrement=False),
        sa.Column("at_us", sa.BigInteger(), nullable=False),
        sa.Column("version", sa.BigInteger(), nullable=False),
        sa.Column("partial", sa.Boolean(), nullable=False),
        sa.Column("state", sa.LargeBinary(), nullable=False),
    )
    is_sqlite = op.get_bind().dialect.name == "sqlite"
    sql = Sqlite() if is_sqlite else Postgresql()
    for name, query in _new_views(sql).items():
        op.execute(f"CREATE VIEW {name} AS {query}")
    episodes = EPISODES.format(columns=", incident", table="episode_incident")
    for name, query in (("synod_runs", _runs(sql)), ("synod_episodes", episodes)):
        if is_sqlite:
            op.execute(f"DROP VIEW {name}")
        # Replacing a view keeps its grants, and the views that users have built on it.
        op.execute(f"CREATE {'' if is_sqlite else 'OR REPLACE'} VIEW {name} AS {query}")

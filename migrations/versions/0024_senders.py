"""Store when each command was sent, and by whom (database format 17). Earlier commands have neither."""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0024"
down_revision = "0023"
branch_labels = None
depends_on = None


def _actions(sql: Any) -> str:
    """Return the view of revision 0021, with three more columns."""
    command, columns = sql.json("c.command"), "c.run, c.seq, c.at_us, c.sent_at, c.sender, c.student"
    is_sent = "c.run = o.run AND (o.past = 'imported' OR NOT c.id LIKE 'script-%')"
    kind, node, verb = (sql.text("a.fields", name) for name in ("type", "node", "verb"))
    return f"""
        SELECT a.run, a.seq, a.at_us, {kind} AS type, NULLIF({node}, '') AS node, (
            SELECT NULLIF(l.role, '') FROM summary_line l
            WHERE l.run = a.run AND l.seq >= a.seq AND l.at_us = a.at_us AND l.node = {node} ORDER BY l.seq LIMIT 1
        ) AS role, a.fields, a.sent_at, a.sender,
            (SELECT s.name FROM student s WHERE s.student = a.student) AS student_name
        FROM (
            SELECT {columns}, {command} AS fields FROM run_origin o CROSS JOIN command c WHERE {is_sent}
            UNION ALL
            SELECT {columns}, p.value
            FROM run_origin o CROSS JOIN command c CROSS JOIN {sql.items(sql.member(command, "commands"), "p")}
            WHERE {is_sent} AND {sql.text(command, "type")} = 'together'
        ) a
        WHERE {kind} NOT LIKE 'record-%' AND {kind} NOT IN ('together', 'invoke-operation', 'set-test-phase')
            AND ({kind} <> 'api-request' OR {verb} <> 'read')
    """


def upgrade() -> None:
    for name, length in (("sent_at", 32), ("sender", 16), ("student", 16)):
        op.add_column("command", sa.Column(name, sa.String(length), nullable=True))
    script = op.get_context().script
    assert script is not None
    earlier = script.get_revision("0021").module
    is_sqlite = op.get_bind().dialect.name == "sqlite"
    if is_sqlite:
        op.execute("DROP VIEW synod_actions")
    # Replacing a view keeps its grants, and the views that users have built on it.
    query = _actions(earlier.Sqlite() if is_sqlite else earlier.Postgresql())
    op.execute(f"CREATE {'' if is_sqlite else 'OR REPLACE'} VIEW synod_actions AS {query}")

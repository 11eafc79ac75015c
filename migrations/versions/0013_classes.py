"""Add classes, their students and results, the owner of a run, and audience sessions."""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0013"
down_revision = "0012"
branch_labels = None
depends_on = None


def _required(name: str, kind: Any) -> sa.Column[Any]:
    return sa.Column(name, kind, nullable=False)


def _student(primary_key: bool) -> sa.Column[Any]:
    student = sa.ForeignKey("student.student", ondelete="CASCADE")
    return sa.Column("student", sa.String(16), student, primary_key=primary_key, nullable=False)


def upgrade() -> None:
    op.add_column("run", sa.Column("owner", sa.String(16), nullable=False, server_default=""))
    op.create_index("run_by_owner", "run", ["owner", "created_at"])
    op.create_table(
        "audience_session",
        sa.Column("code", sa.String(16), primary_key=True),
        _required("state", sa.Text()),
        _required("updated_at", sa.String(32)),
    )
    _create_classes()
    _create_results()


def _create_classes() -> None:
    op.create_table(
        "classroom",
        sa.Column("number", sa.BigInteger(), primary_key=True, autoincrement=False),
        _required("join_code", sa.String(32)),
        _required("lecturer_token", sa.String(64)),
        _required("projected_run", sa.String(16)),
        _required("created_at", sa.String(32)),
    )
    op.create_table(
        "student",
        sa.Column("student", sa.String(16), primary_key=True),
        sa.Column(
            "classroom",
            sa.BigInteger(),
            sa.ForeignKey("classroom.number", ondelete="CASCADE"),
            nullable=False,
        ),
        _required("number", sa.BigInteger()),
        _required("name", sa.String(100)),
        _required("token_hash", sa.String(64)),
        _required("joined_at", sa.String(32)),
    )


def _create_results() -> None:
    op.create_table(
        "lesson_progress",
        _student(primary_key=True),
        sa.Column("lesson", sa.String(200), primary_key=True),
        _required("step", sa.BigInteger()),
        _required("finished", sa.Boolean()),
        _required("updated_at", sa.String(32)),
    )
    op.create_table(
        "challenge_attempt",
        sa.Column("run", sa.String(16), primary_key=True),
        _student(primary_key=False),
        _required("challenge", sa.String(200)),
        _required("state", sa.String(8)),
        _required("commands", sa.BigInteger()),
        _required("elapsed_us", sa.BigInteger()),
        _required("scored_us", sa.BigInteger()),
        _required("updated_at", sa.String(32)),
    )

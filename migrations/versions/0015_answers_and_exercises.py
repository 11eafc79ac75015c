"""Add the questions that a class has answered, each student's answers, and their results in exercises."""

from __future__ import annotations

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0015"
down_revision = "0014"
branch_labels = None
depends_on = None


def _required(name: str, kind: Any) -> sa.Column[Any]:
    return sa.Column(name, kind, nullable=False)


def _student() -> sa.Column[Any]:
    student = sa.ForeignKey("student.student", ondelete="CASCADE")
    return sa.Column("student", sa.String(16), student, primary_key=True)


def upgrade() -> None:
    classroom = sa.ForeignKey("classroom.number", ondelete="CASCADE")
    op.create_table(
        "class_question",
        sa.Column("classroom", sa.BigInteger(), classroom, primary_key=True),
        sa.Column("question", sa.String(64), primary_key=True),
        _required("content", sa.Text()),
        _required("created_at", sa.String(32)),
    )
    op.create_table(
        "student_answer",
        _student(),
        sa.Column("question", sa.String(64), primary_key=True),
        _required("choice", sa.BigInteger()),
        _required("answered_at", sa.String(32)),
    )
    op.create_table(
        "exercise_result",
        _student(),
        sa.Column("lesson", sa.String(200), primary_key=True),
        sa.Column("step", sa.BigInteger(), primary_key=True),
        _required("solved", sa.Boolean()),
        _required("updated_at", sa.String(32)),
    )

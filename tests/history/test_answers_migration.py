"""Migration 0015 adds answers and exercises to an existing class."""

import sqlalchemy as sa
from alembic import command
from alembic.config import Config

from app.history.upgrade import MIGRATIONS


def test_existing_student_keeps_their_progress_and_can_have_answers() -> None:
    with sa.create_engine("sqlite://", poolclass=sa.NullPool).connect() as connection:
        config, execute = Config(attributes={"connection": connection}), connection.exec_driver_sql
        config.set_main_option("script_location", str(MIGRATIONS))
        command.upgrade(config, "0013")
        execute("INSERT INTO classroom VALUES (1, 'code', 'token', '', '')")
        execute("INSERT INTO student VALUES ('a', 1, 1, 'Ana', 'hash', '')")
        execute("INSERT INTO lesson_progress VALUES ('a', 'a-vote', 11, 1, '')")

        command.upgrade(config, "0015")
        execute("INSERT INTO class_question VALUES (1, 'q', '{}', '')")
        execute("INSERT INTO student_answer VALUES ('a', 'q', 0, '')")
        execute("INSERT INTO exercise_result VALUES ('a', 'a-vote', 11, 0, '')")
        assert execute("SELECT lesson, finished FROM lesson_progress").all() == [("a-vote", 1)]

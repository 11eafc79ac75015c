"""Opening SQLite connections."""

from __future__ import annotations

from pathlib import Path

from app.history.database import Database


def test_new_connection_can_read_during_a_write(tmp_path: Path) -> None:
    writer, reader = (Database(f"sqlite:///{tmp_path / 'db'}") for _ in range(2))
    writer.upgrade()
    try:
        with writer.writing() as writing:
            writing.exec_driver_sql("DELETE FROM run")
            with reader.reading() as reading:
                assert reading.exec_driver_sql("SELECT count(*) FROM run").scalar() == 0
                assert reading.exec_driver_sql("PRAGMA auto_vacuum").scalar() == 2
    finally:
        reader.dispose()
        writer.dispose()

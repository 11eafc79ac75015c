"""The saved state of audience sessions."""

from __future__ import annotations

from sqlalchemy import delete, insert, select, update

from app.history.database import Database, query_timeout
from app.history.models import AudienceSession
from app.history.timestamps import utc_now


class Audiences:
    """The table `audience_session`. Writes do not wait for the disk, since a whole class may vote at once.

    All methods raise DatabaseUnavailableError.
    """

    def __init__(self, database: Database) -> None:
        self._database = database

    def all(self) -> list[tuple[str, str, str]]:
        """Return each session's code, state and time of its last change (ISO 8601), oldest first."""
        table = AudienceSession
        query = select(table.code, table.state, table.updated_at).order_by(table.updated_at)
        with self._database.reading() as connection:
            return [(code, state, updated_at) for code, state, updated_at in connection.execute(query)]

    def put(self, code: str, state: str) -> None:
        table, values = AudienceSession, {"state": state, "updated_at": utc_now()}
        with query_timeout(), self._database.relaxed.begin() as connection:
            if not connection.execute(update(table).where(table.code == code).values(values)).rowcount:
                connection.execute(insert(table), {"code": code, **values})

    def delete(self, code: str) -> None:
        with query_timeout(), self._database.relaxed.begin() as connection:
            connection.execute(delete(AudienceSession).where(AudienceSession.code == code))

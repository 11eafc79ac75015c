"""Store the steps of each talk with its recording.

A talk that was saved under the ID of its source run keeps that ID as an alias.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

import msgspec
from msgspec.structs import replace
from sqlalchemy import Connection, Select, delete, func, insert, select, update

from app.formats.images import from_data_url, to_data_url
from app.formats.talk import Talk, Text
from app.history.database import Database
from app.history.lineage import GONE, HAS_TALK, IS_TALK
from app.history.models import Replay, Run, RunTalk, TalkImage

TALKS_MAX = 200


def talk_origin(source: str, is_alias: bool) -> str:
    """Return the stored origin of a recording. is_alias: the source's ID leads to it."""
    fields = {"source": source} | ({"alias": source} if is_alias else {})
    return msgspec.json.encode({"code": "talk", "fields": fields}).decode()


def _holder_query(run: str) -> Select[str]:
    query = select(RunTalk.run).join(Run).where((Run.run == run) | (Run.origin == talk_origin(run, True)))
    return query.order_by(RunTalk.data == "", RunTalk.revision.desc()).limit(1).correlate(None)


class StoredTalk(NamedTuple):
    """revision: counts the changes, including deletions, from 0. run: the one that holds it."""

    revision: int = 0
    talk: Talk | None = None
    run: str = ""

    def shared(self, include_notes: bool) -> Talk | None:
        """Return the talk as it leaves the server."""
        talk = self.talk and replace(self.talk, past=msgspec.UNSET)
        return talk if talk is None or include_notes else talk.without_notes()


class _Caption(msgspec.Struct):
    caption: Text


class Outline(msgspec.Struct):
    """What lists and searches read of a talk."""

    title: Text
    steps: list[_Caption]


class Talks:
    """The tables `talk` and `talk_image`. Its methods raise OSError while the database is unavailable."""

    def __init__(self, database: Database) -> None:
        self._database = database

    def get(self, run: str, images: Collection[str] | None = None) -> StoredTalk:
        """Return the talk that a run holds or is the alias of, with its notes.

        images: the IDs of the pictures to include. By default, it has all.
        """
        query = select(RunTalk).where(RunTalk.run == _holder_query(run).scalar_subquery())
        with self._database.snapshot(), self._database.reading() as connection:
            row = connection.execute(query).first()
            if row is None or not row.data:
                return StoredTalk(row.revision, None, row.run) if row else StoredTalk()
            talk = msgspec.json.decode(row.data, type=Talk)
            wanted = [name for name in talk.image_ids if images is None or name in images]
            urls = _data_urls(connection, row.run, wanted)
        return StoredTalk(row.revision, replace(talk, images=urls).without_unused_images(), row.run)

    def image_sizes(self, run: str) -> dict[str, int]:
        """Return the sizes of the pictures that a run holds, by ID."""
        query = select(TalkImage.image, func.length(TalkImage.data)).where(TalkImage.run == run)
        with self._database.reading() as connection:
            return dict(connection.execute(query).all())

    def holder(self, run: str) -> str:
        """Return the run whose talk `get` returns, or ""."""
        with self._database.reading() as connection:
            return connection.scalar(_holder_query(run)) or ""

    def outline(self, run: str) -> Outline | None:
        """Return the outline of the talk that `get` returns."""
        query = select(RunTalk.data).where(RunTalk.run == _holder_query(run).scalar_subquery())
        with self._database.reading() as connection:
            data = connection.scalar(query)
        return msgspec.json.decode(data, type=Outline) if data else None

    def of_owners(self, owners: list[str] | None) -> list[tuple[str, str, Outline]]:
        """Return `(run, origin, outline)`, newest first, for some students ("" for no student) or for everyone."""
        query = select(Run.run, Run.origin, RunTalk.data).join(RunTalk).where(HAS_TALK)
        if owners is not None:
            query = query.where(Run.owner.in_(owners))
        with self._database.reading() as connection:
            return [
                (run, origin, msgspec.json.decode(data, type=Outline))
                for run, origin, data in connection.execute(query.order_by(Run.created_at.desc()))
            ]

    def holders(self) -> set[str]:
        """Return the runs that hold a talk."""
        with self._database.reading() as connection:
            return set(connection.scalars(select(Run.run).where(HAS_TALK)))

    def usage(self, owner: str) -> tuple[int, int]:
        """Return the number and the bytes of an owner's talks, with their texts and pictures."""
        images = select(func.coalesce(func.sum(func.length(TalkImage.data)), 0)).where(
            TalkImage.run == Run.run
        )
        size = Run.bytes + func.length(RunTalk.data) + images.scalar_subquery()
        query = select(func.count(), func.sum(size)).select_from(Run)
        query = query.join(RunTalk).where(Run.owner == owner, IS_TALK, HAS_TALK)
        with self._database.reading() as connection:
            count, total = connection.execute(query).one()
        return count, int(total or 0)

    def unfinished(self) -> list[str]:
        """Return the runs that hold a talk but are no finished recording. Trimmed ones take longest, and come last."""
        is_replaying = Run.run.in_(select(Replay.run).where(Replay.plan != ""))
        query = select(Run.run).where(HAS_TALK, ~IS_TALK | is_replaying | (Run.state == "live"))
        with self._database.reading() as connection:
            return list(connection.scalars(query.order_by(Run.first_seq)))

    def set_start(self, run: str, first_seq: int, early_roles: str) -> None:
        """Set where a recording begins; see `models.Run`."""
        values = {"first_seq": first_seq, "start_seq": first_seq, "early_roles": early_roles}
        with self._database.writing() as connection:
            connection.execute(update(Run).where(Run.run == run).values(**values, playing=False))

    def set_end(self, run: str, end_us: int) -> None:
        with self._database.writing() as connection:
            connection.execute(update(Run).where(Run.run == run).values(reached_us=end_us, playing=False))

    def set_early_roles(self, run: str, early_roles: str) -> None:
        with self._database.writing() as connection:
            connection.execute(
                update(Run).where(Run.run == run, Run.state != GONE).values(early_roles=early_roles)
            )

    def early_roles(self, run: str) -> str:
        with self._database.reading() as connection:
            return connection.scalar(select(Run.early_roles).where(Run.run == run)) or ""

    def publish(self, run: str, talk: Talk, revision: int, replaces: str) -> None:
        """Reveal a new recording with its talk, and delete the talk of the run `replaces`, atomically."""
        with self._database.writing() as connection:
            connection.execute(update(Run).where(Run.run == run, IS_TALK).values(state="stored"))
            connection.execute(update(RunTalk).where(RunTalk.run == replaces).values(data=""))
            _store_images(connection, replaces, None)
            connection.execute(insert(RunTalk), {"run": run, "revision": revision, "data": _encode(talk)})
            _store_images(connection, run, talk)

    def put(self, run: str, talk: Talk | None, revision: int | None = None) -> int | None:
        """Replace or delete a talk, and return its new revision. Repeating a call changes nothing.

        The talk need not include the pictures that are stored.
        Returns None if the run does not exist, or `revision` is given and is not the current one.
        """
        data, images = _encode(talk), (talk and talk.images) or {}
        with self._database.writing() as connection:
            # This locks the run's row, which orders concurrent writers even before a talk exists.
            lock = update(Run).where(Run.run == run, Run.state != GONE).values(name=Run.name)
            if not connection.execute(lock).rowcount:
                return None
            row = connection.execute(select(RunTalk).where(RunTalk.run == run)).one_or_none()
            current: int = row.revision if row else 0
            if data == (row.data if row else "") and images == _data_urls(connection, run, images):
                return current
            if revision not in (None, current):
                return None
            statement = update(RunTalk).where(RunTalk.run == run) if row else insert(RunTalk)
            connection.execute(statement.values(run=run, revision=current + 1, data=data))
            _store_images(connection, run, talk)
            return current + 1


def _encode(talk: Talk | None) -> str:
    return "" if talk is None else msgspec.json.encode(replace(talk, images=msgspec.UNSET)).decode()


def _data_urls(connection: Connection, run: str, names: Collection[str]) -> dict[str, str]:
    query = select(TalkImage).where(TalkImage.run == run, TalkImage.image.in_(list(names)))
    return {row.image: to_data_url(row.media_type, row.data) for row in connection.execute(query)}


def _store_images(connection: Connection, run: str, talk: Talk | None) -> None:
    """Store the pictures that a talk includes, and delete those that it does not show."""
    shown, included = (talk.image_ids, talk.images or {}) if talk else ([], {})
    kept = [name for name in shown if name not in included]
    connection.execute(delete(TalkImage).where(TalkImage.run == run, TalkImage.image.not_in(kept)))
    for name, url in included.items():
        media_type, data = from_data_url(url)
        connection.execute(
            insert(TalkImage), {"run": run, "image": name, "media_type": media_type, "data": data}
        )

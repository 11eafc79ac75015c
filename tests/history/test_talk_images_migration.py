"""Migration 0026 moves the pictures of talks into rows of their own."""

import msgspec
import pytest
from sqlalchemy import insert, select

from app.formats.talk import parse_talk
from app.history.models import Run, RunTalk
from app.history.talks import Talks
from tests.support.images import image_url
from tests.support.migrations import RUN_ROW

STEP = {"at_us": 0, "caption": '"images": 图\x00', "text_only": True}
IMAGES = {"b": image_url("webp"), "a": image_url()}
STEPS = [STEP | {"image": {"id": name}} for name in "bab"]
TALKS = {
    "pictures": parse_talk({"title": "A", "steps": STEPS, "images": IMAGES, "speed": 0.1}, 0),
    "plain": parse_talk({"title": {"images": "B"}, "steps": [STEP]}, 0),
    "deleted": None,
}


@pytest.mark.parametrize("database", ["0025"], indirect=True)
def test_talks_keep_their_pictures_and_revisions(database):
    with database.writing() as connection:
        for run, talk in TALKS.items():
            connection.execute(insert(Run), RUN_ROW | {"run": run, "opened_at": "now"})
            data = msgspec.json.encode(talk).decode() if talk else ""
            connection.execute(insert(RunTalk), {"run": run, "revision": 3, "data": data})

    database.upgrade()

    for run, talk in TALKS.items():
        assert Talks(database).get(run) == (3, talk, run)
        assert Talks(database).put(run, talk) == 3
    with database.reading() as connection:
        assert "base64" not in "".join(connection.scalars(select(RunTalk.data)))

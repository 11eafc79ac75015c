"""A talk stores the pictures of its slides."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from app.formats.images import IMAGE_BYTES_MAX
from app.formats.talk import parse_talk
from app.server.course import talks
from tests.support.images import image_url
from tests.support.talk_server import Server

PNG, JPEG = image_url(), image_url("jpeg")


def talk_with(*names: str, **images: str) -> dict[str, Any]:
    """Return a talk with a title slide, and a slide for each named picture."""
    steps = [{"at_us": 0, "caption": "", "text_only": True, "image": {"id": name}} for name in names]
    return {"title": "Pictures", "steps": [{"at_us": 0, "caption": "Title"}, *steps], "images": images}


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Server]:
    server = Server(tmp_path)
    yield server
    server.synod.stop()


@pytest.fixture
def run(api: Server) -> str:
    return str(api(f"POST /runs/{api.source(1)}/talks", talk=talk_with("a", a=PNG))["recording"])


@pytest.mark.parametrize("kind", ["png", "jpeg", "webp"])
def test_picture_may_reach_its_limit(kind: str) -> None:
    assert parse_talk(talk_with("a", a=image_url(kind, IMAGE_BYTES_MAX)), 0).images
    with pytest.raises(ValueError, match="a is larger than 1 MB"):
        parse_talk(talk_with("a", a=image_url(kind, IMAGE_BYTES_MAX + 1)), 0)


@pytest.mark.parametrize(
    "url",
    ["https://example.org/a.png", image_url("gif"), JPEG.replace("jpeg", "png", 1), PNG + '"', PNG + "é", ""],
    ids=["remote", "gif", "mislabelled", "quote", "accent", "empty"],
)
def test_only_enclosed_png_jpeg_and_webp_files_are_pictures(url: str) -> None:
    with pytest.raises(ValueError, match="not a data URL of a PNG, JPEG or WebP"):
        parse_talk(talk_with("a", a=url), 0)


def test_picture_must_exist_and_be_on_a_text_slide() -> None:
    with pytest.raises(ValueError, match="has no picture b"):
        parse_talk(talk_with("b", a=PNG), 0)
    step = {"at_us": 0, "caption": "", "image": {"id": "a"}}
    with pytest.raises(ValueError, match="not a text slide"):
        parse_talk(talk_with(a=PNG) | {"steps": [step]}, 0)


def test_save_sends_only_new_pictures_and_deletes_unused_ones(api: Server, run: str) -> None:
    path = f"/runs/{run}/talk"
    assert "images" not in api(f"PUT {path}", revision=1, talk=talk_with("a", "b", b=JPEG))["talk"]
    assert api(f"GET {path}")["talk"]["images"] == {"a": PNG, "b": JPEG}
    api(f"PUT {path}", revision=2, talk=talk_with("b"))
    assert api(f"GET {path}")["talk"]["images"] == {"b": JPEG}
    assert api(f"PUT {path}", revision=2, talk=talk_with("a"))["error"]["code"] == "talk-changed"
    assert api(f"PUT {path}", revision=3, talk=talk_with("a"))["error"]["code"] == "talk-invalid"


def test_save_can_replace_only_a_picture(api: Server, run: str) -> None:
    path = f"/runs/{run}/talk"
    assert api(f"PUT {path}", revision=1, talk=talk_with("a", a=PNG))["revision"] == 1
    assert api(f"PUT {path}", revision=1, talk=talk_with("a", a=JPEG))["revision"] == 2
    assert api(f"GET {path}")["talk"]["images"] == {"a": JPEG}


def test_only_a_request_that_returns_pictures_reads_them(
    api: Server, run: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("app.history.talks.to_data_url", read := Mock(return_value=PNG))
    for path in ("/runs", "/runs?search=pictures", "/talks", f"/runs/{run}"):
        assert run in str(api(f"GET {path}"))
    assert api(f"PUT /runs/{run}/talk", revision=1, talk=talk_with("a") | {"title": "New"})["revision"] == 2
    assert api(f"GET /runs/{run}/private")["speaker_notes"] == 0
    read.assert_not_called()
    api(f"GET /runs/{run}/talk")
    read.assert_called_once()


@pytest.mark.parametrize("deletes_run", [False, True])
def test_pictures_are_deleted_with_their_talk(api: Server, run: str, deletes_run: bool) -> None:
    if deletes_run:
        api.synod.runs.archive.delete(run)
    else:
        api(f"PUT /runs/{run}/talk", revision=1, talk=None)
    assert api.synod.talks.store.image_sizes(run) == {}


@pytest.mark.slow
def test_one_request_takes_all_the_pictures_that_a_talk_may_have(api: Server, run: str) -> None:
    images = dict.fromkeys("stuvwxyz", image_url(size_bytes=IMAGE_BYTES_MAX))
    assert api(f"PUT /runs/{run}/talk", revision=1, talk=talk_with(*images, **images))["revision"] == 2
    rejection = api(f"PUT /runs/{run}/talk", revision=2, talk=talk_with(*images, "a", a=PNG))
    assert "up to 8 MB" in rejection["error"]["sentence"]


def test_pictures_count_towards_the_space_for_talks(
    api: Server, run: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    path, (_, before) = f"PUT /runs/{run}/talk", api.synod.talks.store.usage("")
    api(path, revision=1, talk=talk_with("a", "b", b=image_url(size_bytes=100_000)))
    assert api.synod.talks.store.usage("")[1] > before + 100_000
    monkeypatch.setattr(talks, "SPACE_PERCENT", 0)
    assert api(path, revision=2, talk=talk_with("a", "b", "c", c=PNG))["error"]["code"] == "talks-full"
    assert api(path, revision=2, talk=talk_with("a"))["revision"] == 3


@pytest.mark.slow
def test_pictures_survive_a_restart_a_copy_and_a_file(api: Server, run: str) -> None:
    api.synod.stop()
    api.start()
    files = [api(f"GET /runs/{run}/file?include_recording={flag}") for flag in ("true", "false")]
    assert [file["synod"] for file in files] == [4, 4]
    for stored in (api(f"GET /runs/{run}/talk"), api(f"POST /runs/{run}/talks"), *map(api.opened, files)):
        assert stored["talk"]["images"] == {"a": PNG}

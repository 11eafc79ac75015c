"""The HTML replay export contains the run and makes no external requests."""

from __future__ import annotations

import gzip
import re
from base64 import b64decode
from io import BytesIO
from pathlib import Path

import msgspec
import pytest
from msgpack import Unpacker

from app.history.exports import EXPORTS, check_export, replay
from app.i18n import translate_code
from tests.support.replay_export import (
    S,
    entries,
    state_before,
    time_range,
)

SIZE_MAX = 3_300_000
SCRIPT = "say('<!-- </script> <b>')"
"""Text that would end the script element or hide its end tag."""


@pytest.fixture
def built(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Replace the built dashboard with a one-line stub."""
    (tmp_path / "page.js").write_text(SCRIPT)
    (tmp_path / "page.css").write_text("b { color: red }")
    monkeypatch.setattr(replay, "SCRIPT", tmp_path / "page.js")


@pytest.mark.slow
@pytest.mark.usefixtures("built")
@pytest.mark.parametrize(("from_s", "to_s"), [(1, 30), (10, 20), (12, 12), (30, 30)])
def test_export_contains_initial_state_and_later_entries(from_s: int, to_s: int) -> None:
    text = "".join(replay.page(time_range(from_s, to_s)))
    (compressed,) = re.findall(r'id="enclosed-run">([^<]*)</script>', text)
    about, keyframe, *result = Unpacker(BytesIO(gzip.decompress(b64decode(compressed, validate=True))))
    state, seq = state_before(from_s * S)
    assert about["run"] == "r1"
    assert keyframe == {"seq": seq, "at_us": from_s * S, "digest": "", "view": state}
    assert result == [entry for entry in entries() if from_s * S <= entry[1] <= to_s * S]


@pytest.mark.usefixtures("built")
def test_export_escapes_text_and_has_no_urls() -> None:
    whole = time_range(10, 20)
    text = "".join(
        replay.page(msgspec.structs.replace(whole, metadata=whole.metadata | {"scenario": "</title>"}))
    )
    assert "<title>&lt;/title&gt;, seed 7" in text
    assert text.count("</script") == 3, "the browser check, the run and the page"
    assert "<!--" not in text
    assert r"say('\x3C!-- \x3C/script> <b>')" in text
    assert "://" not in text


@pytest.mark.usefixtures("built_page")
@pytest.mark.inventory
def test_twenty_second_export_is_under_size_limit() -> None:
    assert len("".join(replay.page(time_range(10, 30)))) < SIZE_MAX


def test_export_without_built_dashboard_is_rejected(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    unbuilt = msgspec.structs.replace(EXPORTS["html"], required_file=tmp_path / "page.js")
    monkeypatch.setitem(EXPORTS, "html", unbuilt)
    rejected = check_export("html", {})
    assert rejected is not None
    assert "make build" in translate_code("refused", rejected.code, rejected.fields)

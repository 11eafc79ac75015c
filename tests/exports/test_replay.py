"""The HTML replay export contains the run and makes no external requests."""

from __future__ import annotations

import gzip
import re
from base64 import b64decode
from io import BytesIO
from pathlib import Path
from typing import Any

import msgspec
import pytest
from msgpack import Unpacker

from app.history.exports import EXPORTS, check_export, replay
from app.i18n import translate_code
from app.vocabulary.state import fold
from app.world.registry import EVENTS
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


def enclosed(from_s: int, to_s: int) -> tuple[dict[str, Any], list[list[Any]]]:
    """Export a time range. Return its metadata, and each part as its keyframe followed by its entries."""
    text = "".join(replay.page(time_range(from_s, to_s)))
    *earlier, (about, *last) = (
        list(Unpacker(BytesIO(gzip.decompress(b64decode(compressed, validate=True)))))
        for compressed in re.findall(r'id="enclosed-(?:run|part-\d+)">([^<]*)</script>', text)
    )
    return about, [*earlier, last]


@pytest.mark.slow
@pytest.mark.usefixtures("built")
@pytest.mark.parametrize(("from_s", "to_s"), [(1, 30), (10, 20), (12, 12), (30, 30)])
def test_export_contains_initial_state_and_later_entries(from_s: int, to_s: int) -> None:
    about, parts = enclosed(from_s, to_s)
    state, seq = state_before(from_s * S)
    assert about["run"] == "r1"
    assert parts[0][0] == {"seq": seq, "at_us": from_s * S, "digest": "", "view": state}
    result = [entry for part in parts for entry in part[1:]]
    assert result == [entry for entry in entries() if from_s * S <= entry[1] <= to_s * S]


@pytest.mark.slow
@pytest.mark.usefixtures("built")
def test_long_run_is_cut_into_parts_that_an_index_describes(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("app.history.exports.parts.KEYFRAME_ENTRIES", 500)
    about, parts = enclosed(10, 30)
    assert len(parts) >= 3
    state, seq = state_before(10 * S)
    assert about["earlier"]["leadership"] == state["tally"]["leadership"]
    for keyframe, *part in parts:
        assert (keyframe["seq"], keyframe["view"]) == (seq, state)
        for entry in part:
            fold(state, entry[4])
        seq += len(part)
    assert about["earlier"]["starts"] == [[part[0]["seq"], part[0]["at_us"]] for part in parts[:-1]]
    assert about["earlier"]["marks"] == [
        [*entry[:4], []]
        for part in parts[:-1]
        for entry in part[1:]
        if EVENTS[entry[3][0]].LANDMARK or entry[3][0] in ("leadership-tallied", "command-taken")
    ]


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

"""A document that is processed in pieces gives the same result as one that is processed whole."""

from __future__ import annotations

import json
import random

import msgspec
import pytest

from app.formats import large_json
from app.history.run_file import RunFile, RunFileError, TimedCommand, encode, read

PARTS = ["plain text", "\\", '"', "\n", "é", "中", "😀", "\\u0041", '"}', '\n "commands": []']


@pytest.fixture(autouse=True)
def small_pieces(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(large_json, "PIECE_SIZE", 5)


def file_with(count: int) -> RunFile:
    commands = [TimedCommand(n, {"type": "x", "commands": [], "parts": PARTS}) for n in range(count)]
    return RunFile(1, "r", "name", 1, 10, "6", {0: "d"}, commands, {"commands": []}, run_name="中")


@pytest.mark.parametrize("ensure_ascii", [True, False])
def test_a_text_field_survives_any_cut(ensure_ascii: bool) -> None:
    for seed in range(100):
        body = {"file": "".join(random.Random(seed).choices(PARTS, k=40))}
        assert large_json.decode_text_field(json.dumps(body, ensure_ascii=ensure_ascii).encode()) == body


@pytest.mark.parametrize(
    "data",
    [
        b'{"a": "x", "b": "y"}',
        b'{"a": "\\ud800"}',
        b'{"a": "\xff"}',
        b'{"a": "x\\"}',
        b'{"a": "}',
        b'["abcdef"]',
    ],
)
def test_other_bodies_are_left_to_the_caller(data: bytes) -> None:
    assert large_json.decode_text_field(data) is None


@pytest.mark.parametrize("count", [0, 1, 3])
def test_a_run_file_keeps_its_layout_and_content(count: int) -> None:
    file = file_with(count)
    text = encode(file)
    assert text == msgspec.json.format(msgspec.json.encode(file), indent=1).decode() + "\n"
    assert read(text) == read(json.dumps(json.loads(text))) == file
    assert (large_json.split_array(text, "commands") is not None) == bool(count)


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ('"at_us": 1', '"at_us": -1', r"commands\[1\]\.at_us"),
        ('"type": "x"', '"type": NaN', "malformed"),
        ("\n}\n", "\n} x", "trailing"),
        ('"synod": 1', '"synod": 99', "99"),
    ],
)
def test_errors_refer_to_the_whole_file(old: str, new: str, message: str) -> None:
    with pytest.raises(RunFileError, match=message):
        read(encode(file_with(3)).replace(old, new))

"""Reading several JSON values from one file."""

from __future__ import annotations

from typing import Any

import pytest

from app.formats.diagnostics import QUOTES, SPACES
from app.formats.values import JsonError, json_values
from app.i18n import translate
from app.vocabulary.durations import duration_to_us, parse_duration_us


@pytest.mark.parametrize(
    ("text", "found"),
    [
        pytest.param('{"a": 1}\n\n# more\n{"a": 2}\n', {"line 1": {"a": 1}, "line 4": {"a": 2}}, id="lines"),
        pytest.param('{\n "a": 1\n}\n{\n "a": 2\n}', {"line 1": {"a": 1}, "line 4": {"a": 2}}, id="over several lines"),
        pytest.param('[{"a": 1},\n {"a": 2}]\n', {"line 1, item 1": {"a": 1}, "line 1, item 2": {"a": 2}}, id="a list"),
        pytest.param('\ufeff{"a": 1}\r\n{"a": 2}\r\n', {"line 1": {"a": 1}, "line 2": {"a": 2}}, id="Windows"),
        pytest.param('```json\n{"a": 1}\n```', {"line 2": {"a": 1}}, id="Markdown"),
        pytest.param('{"a": [4.0, 4.5, 1e3]}', {"line 1": {"a": [4, 4.5, 1000]}}, id="integral floats"),
        pytest.param("", {}, id="nothing"),
    ],
)  # fmt: skip
def test_values_are_returned_with_their_location(text: str, found: dict[str, Any]) -> None:
    assert repr(dict(json_values(text))) == repr(found)


@pytest.mark.parametrize(
    ("text", "message"),
    [
        pytest.param('{"a": 1}\n{"a" 1}\n{"a": 2}', "line 2: invalid JSON: Expecting ':' delimiter.", id="a line"),
        pytest.param('{\n "a": 1,\n "b" 2\n}', "line 3: invalid JSON: Expecting ':' delimiter.", id="within a value"),
        pytest.param('{"a": 1} {"a": 2}', "line 1: invalid JSON: unexpected text after a value.", id="two in a line"),
        pytest.param("[" * 100_000, "line 1: invalid JSON: the input is nested too deeply.", id="too deep"),
        pytest.param("{\u201ca\u201d: 1}", f"line 1: invalid JSON: {translate(QUOTES)}.", id="curly quotes"),
        pytest.param('{"a":\u00a01}', f"line 1: invalid JSON: {translate(SPACES)}.", id="no-break spaces"),
        pytest.param('{"a": "\u201c\u00a0", 1}', "line 1: invalid JSON: Expecting property name", id="inside a string"),
        pytest.param("name: x", "line 1: invalid JSON: Expecting value.", id="YAML"),
    ],
)  # fmt: skip
def test_error_names_the_line(text: str, message: str) -> None:
    with pytest.raises(JsonError) as caught:
        list(json_values(text))
    assert str(caught.value).startswith(message)


@pytest.mark.parametrize(
    ("text", "expected_us"),
    [
        (" 2 ", 2_000_000),
        ("1m30s", 90_000_000),
        ("1 min 5 ms", 60_005_000),
        ("1.5h", 5_400_000_000),
        ("0.000001", 1),
        ("1.9us", 1),
        *((text, None) for text in ("", "-1", "1d", "1m30", "1e3")),
    ],
)
def test_duration_is_the_sum_of_its_parts(text, expected_us):
    assert duration_to_us(text) == expected_us


def test_typed_duration_is_between_zero_and_thirty_days():
    assert (parse_duration_us("0"), parse_duration_us("720h")) == (0, 720 * 3600 * 10**6)
    with pytest.raises(ValueError, match="720h1us"):
        parse_duration_us("720h1us")

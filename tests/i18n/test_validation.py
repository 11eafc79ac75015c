"""Translation of msgspec's validation errors."""

from typing import Annotated, Literal

import msgspec
import pytest

from app.i18n.language import use_locale
from app.i18n.validation import validation_message


class Request(msgspec.Struct, forbid_unknown_fields=True):
    node: Annotated[str, msgspec.Meta(pattern="^s", max_length=3)]
    count: Annotated[int, msgspec.Meta(ge=1)] = 1
    mode: Literal["fast", "slow"] = "fast"


@pytest.mark.parametrize(
    ("document", "chinese"),
    [
        ({}, "缺少必填字段 `node`"),
        ({"node": "s1", "a - at b": 1}, "未知字段 `a - at b`"),
        ({"node": 1}, "`$.node`：类型应为 `str`，实际为 `int`"),
        ({"node": "s1", "mode": "x"}, "`$.mode`：'x' 不是可选值"),
    ],
)
def test_error_is_translated_and_unchanged_in_english(document, chinese):
    with pytest.raises(msgspec.ValidationError) as raised:
        msgspec.convert(document, Request)
    assert validation_message(raised.value) == str(raised.value)
    with use_locale("zh"):
        assert validation_message(raised.value) == chinese


@pytest.mark.parametrize(
    ("document", "english", "chinese"),
    [
        ({"node": "s1234"}, "The number of characters in node must be at most 3", "node 的字符数不能超过 3"),
        ({"node": "c1"}, "The text of node must match the pattern '^s'", "node 必须匹配正则表达式 '^s'"),
        ({"node": "s1", "count": 0}, "The value of count must be at least 1", "count 的值不能小于 1"),
    ],
)
def test_limit_of_a_field_is_a_sentence(document, english, chinese):
    with pytest.raises(msgspec.ValidationError) as raised:
        msgspec.convert(document, Request)
    assert validation_message(raised.value) == english
    with use_locale("zh"):
        assert validation_message(raised.value) == chinese


def test_other_errors_are_unchanged():
    with use_locale("zh"):
        assert validation_message(ValueError("too deep - at `$.a`")) == "too deep - at `$.a`"

"""An export formats a repeated sentence once, and never confuses two different ones."""

from __future__ import annotations

from typing import Any

from app.history.exports.sentences import Sentences
from app.i18n import translate_code


def test_kept_sentences_equal_those_that_are_formatted_anew() -> None:
    events: list[tuple[str, dict[str, Any]]] = [
        *(("node-killed", {"node": node}) for node in ("s1", "s2", 1, True, ["s1", "s2"])),
        ("node-restarted", {"node": "s1"}),
        *(("of-a-plugin", {"number": number}) for number in (1, 2)),
    ]
    sentences = Sentences()
    for tag, fields in events * 2:
        assert sentences.describe(tag, fields) == translate_code("event", tag, fields)
    sentences.start_run({"constants": {"protocol": "external"}})
    assert sentences.describe("node-restarted", {"node": "s1"}) == "s1 restarted as a new process"

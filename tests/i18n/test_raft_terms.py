"""The messages that a Raft run can show use Raft's terms, not those of Paxos."""

from __future__ import annotations

import re

import pytest

from app.i18n.catalog import LOCALES, entries
from app.i18n.language import LANGUAGES

PAXOS_WORDS = {
    "en": r"promis|ballot|\bslots?\b|\bprepares?\b|acceptor|proposer|\bchosen\b",
    "zh": "承诺|提案|槽位|准备请求|接受者|选定",
}
SINGLE_DECREE_ONLY = {
    "event-answers-counted",
    "event-decision-saved",
    "event-vote-abandoned",
    "event-vote-opened",
    "question-next-value",
    "question-next-value-why",
    "reason-propose-value",
    "refused-not-a-proposer",
    "refused-proposing-already",
    "ui-ask-propose-value",
    "follow-decree-asked",
    "follow-decree-chosen",
    "follow-decree-empty",
    "follow-decree-learned",
    "follow-decree-no-majority",
    "follow-decree-outbid",
    "follow-decree-promised",
    "follow-decree-title",
    "follow-decree-voted",
    "ui-design-point-decision-about",
    "ui-decree-accepted",
    "ui-decree-acceptors",
    "ui-decree-chosen",
    "ui-decree-kill-acceptor",
    "ui-decree-promise-with-value",
    "ui-decree-promises",
    "ui-decree-proposed",
    "ui-decree-proposers",
    "ui-health-no-proposer",
    "ui-overview-why-leaderless",
    "ui-part-ballot",
    "ui-part-idle",
    "ui-part-promised",
    "ui-phase-prepare",
    "ui-present-decided",
    "ui-status-no-proposer",
}
"""Messages about single-decree Paxos, which a Raft run never shows."""
SINGLE_DECREE_ROLES = {"name-acceptor", "name-proposer"}


def raft_messages(language: str) -> dict[str, str]:
    """Return the dashboard's messages with Raft's overrides applied, without arguments, functions and variant keys."""
    overrides = entries("raft", language)
    return {
        message_id: re.sub(r"\$\w+|[A-Z]+\(|\[[\w-]+\]", "", overrides.get(f"raft-{message_id}", source))
        for path in (LOCALES / language).glob("*.ftl")
        if path.stem != "raft"
        for message_id, source in entries(path.stem, language).items()
    }


@pytest.mark.parametrize("language", LANGUAGES)
def test_raft_messages_have_no_paxos_words(language: str) -> None:
    found = {
        message_id: text
        for message_id, text in raft_messages(language).items()
        if re.search(PAXOS_WORDS[language], text, re.IGNORECASE)
        and "-paxos-" not in message_id
        and message_id not in SINGLE_DECREE_ONLY | SINGLE_DECREE_ROLES
    }
    assert found == {}, "add a `raft-` override to raft.ftl"


def test_exempt_messages_exist() -> None:
    assert raft_messages("en").keys() >= SINGLE_DECREE_ONLY

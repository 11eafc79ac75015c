"""Say how a typed search was understood, in the current language."""

from __future__ import annotations

from app.history.search_terms import Condition, parse_query, phrases_of, synonyms
from app.i18n import translate, translate_code

_SIGNS = {">=": "≥", "<=": "≤"}


def describe_conditions(query: str) -> list[dict[str, str]]:
    """Return the text of each condition, and a search for all the others."""
    conditions = parse_query(query)
    typed = list(map(as_query, conditions))
    return [
        {"text": _text(condition), "without": ", ".join(typed[:index] + typed[index + 1 :])}
        for index, condition in enumerate(conditions)
    ]


def as_query(condition: Condition) -> str:
    """Return a search that is parsed as this condition."""
    terms = ["#downtime" if term == "#outage" and condition.is_total else term for term in condition.terms]
    words = [
        translate_code("summary", f"words-{term[1:]}").split("|")[0].strip() if term[0] == "#" else term
        for term in terms
    ]
    if condition.count:
        words.insert(0, f"{condition.count[0]} {condition.count[1]}".removeprefix("= "))
    if condition.length_us:
        words.append(f"{condition.length_us[0]} {_seconds(condition.length_us[1])} s")
    return " ".join(words)


def _seconds(length_us: int) -> str:
    return f"{length_us / 1e6:f}".rstrip("0").rstrip(".")


def _text(condition: Condition) -> str:
    parts = [translate_code("summary", f"topic-{term[1:]}") for term in condition.terms if term[0] == "#"]
    if plain := [term for term in condition.terms if term[0] != "#"]:
        parts.append(translate("summary-condition-text", words=" ".join(plain)))
    if condition.length_us:
        sign, length_us = condition.length_us
        total = condition.is_total and not condition.count
        parts.append(
            translate(
                "summary-condition-length",
                total=total,
                sign=_SIGNS.get(sign, sign),
                seconds=_seconds(length_us),
            )
        )
    if condition.count:
        sign, count = condition.count
        parts.append(translate("summary-condition-count", sign=_SIGNS.get(sign, sign), count=count))
    return " · ".join(parts)


def query_notes(query: str, has_results: bool = False) -> list[str]:
    """Name the words that did not become a condition, or that do not mean what they seem to.

    Results quote their match, so they need only the notes without which they would mislead.
    """
    phrases, conditions = phrases_of(query), parse_query(query)
    words = [phrase for phrase, _ in phrases]
    # A length means "at least" by default, so those words are understood although they change nothing.
    implied = ("#and", "#least", "#plus") if any(one.length_us for one in conditions) else ("#and",)
    terms = {term for condition in conditions for term in condition.terms}
    named: dict[str, list[str]] = {}
    for index, (phrase, meaning) in enumerate(phrases):
        note = next(
            (
                name
                for name in ("or", "not", "order", "failed-request", "split-brain")
                if phrase in synonyms(name)
            ),
            "",
        )
        if not note and phrase in terms:
            note = "plain"
        elif not note and meaning not in (*implied, *terms):
            note = (
                "ignored"
                if not meaning or parse_query(" ".join(words[:index] + words[index + 1 :])) == conditions
                else ""
            )
        if note:
            named.setdefault(note, []).append(f"“{phrase}”")
    notes = [
        translate_code("summary", f"note-{note}", {"words": list(dict.fromkeys(some))})
        for note, some in named.items()
        if not has_results or note in ("or", "not", "order")
    ]
    if has_results:
        return notes
    if "#follower" in terms:
        notes.append(translate("summary-note-follower"))
    if query.strip() and not conditions:
        notes.append(translate("summary-note-no-condition"))
    return notes

"""Format scores for display."""

from __future__ import annotations

from app.i18n import translate_code
from app.i18n.language import current_locale
from app.teaching.challenges.challenge import Challenge, builtin_challenges
from app.teaching.challenges.score import VOID, WON, Score
from app.teaching.script.schema import localize
from app.vocabulary.ids import SECOND


def describe_score(score: Score) -> str:
    """Describe a score in the current language."""
    challenge = builtin_challenges()[score.challenge]
    if score.state == VOID:
        return translate_code(
            "challenge", VOID, {"why": translate_code("challenge-void", score.why, score.fields)}
        )
    if score.unmet is not None:
        problem = localize(challenge.requires[score.unmet].say, current_locale())
        return translate_code("challenge", "unmet", {"state": score.state, "problem": problem})
    fields = {
        "seconds": score.at_us // SECOND,
        "used": score.used,
        "most": challenge.most,
        "reached": _format_metric(challenge, score.figure),
        "wanted": _format_metric(challenge, challenge.reach),
    }
    return translate_code(
        "challenge", "solved" if score.state == WON and not challenge.most else score.state, fields
    )


def with_version_note(message: str, version: str, current_version: str) -> str:
    """Add a note to a score's message if the attempt was made with another simulation version."""
    if version == current_version:
        return message
    return translate_code(
        "challenge", "other-version", {"score": message, "version": version, "current": current_version}
    )


def _format_metric(challenge: Challenge, value: int) -> str:
    """Format a value of the challenge's metric with its unit."""
    return translate_code("challenge-measure", challenge.measure, {"figure": value})

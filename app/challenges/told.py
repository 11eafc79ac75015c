"""What a score comes to, in a sentence."""

from __future__ import annotations

from app.challenges.challenge import Challenge, shipped_challenges
from app.challenges.score import VOID, Score
from app.vocabulary.ids import SECOND
from app.words import word


def sentence(score: Score) -> str:
    """In the language that is spoken."""
    challenge = shipped_challenges()[score.challenge]
    if score.state == VOID:
        return word("challenge", VOID, {"why": word("challenge-void", score.why, score.fields)})
    fields = {
        "seconds": score.at_us // SECOND,
        "used": score.used,
        "most": challenge.most,
        "reached": amount(challenge, score.figure),
        "wanted": amount(challenge, challenge.reach),
    }
    return word("challenge", score.state, fields)


def with_version_note(message: str, version: str, current_version: str) -> str:
    """Add a note to a score's message if the attempt was made with another simulation version."""
    if version == current_version:
        return message
    return word(
        "challenge", "other-version", {"score": message, "version": version, "current": current_version}
    )


def amount(challenge: Challenge, figure: int) -> str:
    """So much of what the challenge counts."""
    return word("challenge-measure", challenge.measure, {"figure": figure})

"""An attempt at a challenge, as an earlier release saved it."""

from __future__ import annotations

import json
from pathlib import Path

from tests.support.challenge_solutions import Plain

RELEASED_ATTEMPT = Path(__file__).parents[1] / "challenges" / "data" / "attempt-b5.synod"
"""A won attempt at make-room, saved by a release that did not label attempts."""


def released() -> Plain:
    return dict(json.loads(RELEASED_ATTEMPT.read_text("utf-8")))

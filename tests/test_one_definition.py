"""Readers of a cluster state take its leader and its claimants from the health model."""

import re
from pathlib import Path

APP = Path(__file__).parent.parent / "app"
READS_CLAIMS = re.compile(r'(\.get\(|\[)"(leadership|leading)"')
ALLOWED = {
    "checking/health/leaders.py",
    # These read the tally's counters, to resume from a keyframe or to find one.
    "history/reader.py",
    "world/report/detectors/cluster.py",
    "world/report/detectors/leadership.py",
    # This only copies the tally, as the part of the first keyframe with which an offline page's time bar begins.
    "history/exports/parts.py",
    # After a keyframe, this needs every replica that may take a request, even a paused one.
    "world/report/detectors/operation_outcomes.py",
}


def test_only_the_health_model_reads_who_leads():
    readers = (path for path in APP.rglob("*.py") if READS_CLAIMS.search(path.read_text("utf-8")))
    assert {path.relative_to(APP).as_posix() for path in readers} == ALLOWED

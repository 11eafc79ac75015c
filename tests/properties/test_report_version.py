"""The same entries give the same report within one version. Otherwise, stored reports would not be recomputed.

If a change is intended, increase `VERSION` unless it is unreleased, and run this module with `--rewrite`.
"""

import json
from hashlib import blake2b
from pathlib import Path

import msgspec
import pytest

from app.vocabulary.state import fold
from app.world.report.model import VERSION
from app.world.report.reporter import Reporter
from app.world.report.series.metrics import metrics_for
from tests.support.careless_run import careless_run

DIGESTS = Path(__file__).with_name("report_digests.json")


def digest(value):
    return blake2b(msgspec.json.encode(value), digest_size=8).hexdigest()


def digests_of(run):
    """Hash the whole report, its entities, a range, its series, and a report that starts at a keyframe."""
    middle, state, trimmed = run.entries[len(run.entries) // 2], {}, Reporter(10_000_000)
    for entry in run.entries[: middle.seq + 1]:
        fold(state, entry.changes())
    trimmed.skip_to(middle.seq, middle.at_us, state, 0)
    trimmed.read(run.entries[middle.seq + 1 :])
    return {
        "report": digest(run.report()),
        "entities": digest([getattr(entry, "annotations", ()) for entry in run.entries]),
        "range": digest(run.report(middle.at_us // 1_000_000)),
        "series": digest(run.series(*metrics_for("all"))),
        "trimmed": digest([trimmed.report(run.report().to_us), trimmed.to_json()]),
    }


@pytest.mark.parametrize("seed", range(12))
def test_report_is_unchanged_within_its_version(seed, pytestconfig):
    found, known = digests_of(careless_run(seed)), json.loads(DIGESTS.read_text())
    if pytestconfig.getoption("--rewrite"):
        known |= {"version": VERSION, str(seed): found}
        DIGESTS.write_text(json.dumps(known, indent=1, sort_keys=True) + "\n")
    assert (known["version"], known[str(seed)]) == (VERSION, found)

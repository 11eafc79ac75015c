"""etcd's Raft library raises no alarm, and mistakes in the code around it are found.

`tests/bench/etcd_raft.py` tries more seeds.
"""

import pytest

from app.nodes.harness.local import LocalRun
from app.nodes.harness.report import report
from tests.nodes.etcd import MISSING, build_etcd, etcd_options, verdict_code
from tests.support.required import missing

SEEDS_MAX = 60
"""Far more than are needed, because another version of Go gives other runs."""


@pytest.mark.slow
def test_the_library_passes_and_an_unsaved_vote_and_a_missing_fsync_are_found(tmp_path, monkeypatch):
    """One test, so that only one worker compiles the module."""
    monkeypatch.setattr("platformdirs.user_cache_path", lambda *_, **__: tmp_path / "cache")
    if (module := build_etcd(tmp_path)) is None:
        missing(MISSING)

    options = etcd_options(module, "correct")
    for seed in range(1, SEEDS_MAX):
        run = LocalRun(options, seed).finish()
        result = report(options, seed, run.driver, run.observer)
        # Faults can prevent an election for most of a test this short.
        assert result["verdict"] in ("valid", "unknown"), result["reason"]
        if seed >= 2 and result["verdict"] == "valid" and not result["raft"]["not_checked"]:
            break
    else:
        pytest.fail("no seed checked all rules")

    for bug in ("unsaved-vote", "no-fsync"):
        options = etcd_options(module, bug)
        codes = (verdict_code(LocalRun(options, seed).finish()) for seed in range(1, SEEDS_MAX))
        assert "reported-two-votes" in codes, bug

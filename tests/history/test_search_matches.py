"""A search finds outcomes, and quotes what it has found."""

import pytest

from app.history.run_search import search_runs
from app.i18n.language import use_locale
from tests.history.conftest import Recording
from tests.support.scripted_recordings import play
from tests.support.summaries import budget, report

SCRIPTS = {
    "twice": {
        15: {"type": "submit-tasks", "client": "w1", "name": "task-", "count": 1, "duration_ms": 8_000},
        19: {
            "type": "partition",
            "groups": [["c5"], ["s1", "s2", "s3", "s4", "s5", "api1", "w1"]],
        },
    },
    "lost": {
        15: {"type": "isolate-node", "node": "w1"},
        16: {"type": "put-key", "client": "w1", "key": "x", "value": "7"},
        17: {"type": "compare-and-set", "client": "w2", "key": "y", "expected": "1", "value": "2"},
    },
    "rejected": {
        15: {"type": "compare-and-set", "client": "w2", "key": "y", "expected": "1", "value": "2"},
        20: {"type": "kill-node", "node": "leader"},
    },
}
QUOTES = {
    "task ran twice": {"twice": "completed twice"},
    "任务运行了两次": {"twice": "completed twice"},
    "重复执行": {"twice": "completed twice"},
    "a write that was lost": {"lost": "x=7 never took effect"},
    "写入丢失": {"lost": "x=7 never took effect"},
    "leader killed": {"rejected": "was killed"},
    "outage over 1 s": {"rejected": "no leader"},
}


@pytest.mark.parametrize(
    "url", ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgres)], indirect=True
)
def test_result_quotes_its_match(archive):
    reports = {}
    for run, script in SCRIPTS.items():
        recording = Recording(archive, run, preset="explore")
        for until_s in (22, 75):
            reports[run] = report(archive, play(recording, until_s, script).run)

    def search(query):
        return search_runs(archive.database, query, dict.fromkeys(SCRIPTS, ""), budget())

    for query, quotes in QUOTES.items():
        found = search(query)
        assert (found.runs, found.notes) == (list(quotes), []), query
        for run, quote in quotes.items():
            assert quote in found.matches[run]["text"], query
    [outcome] = reports["twice"]["outcomes"]
    expected = {"seq": outcome["changed_seq"], "at_us": outcome["changed_us"], "text": outcome["sentence"]}
    assert search("ran twice").matches == {"twice": expected}
    assert search("may still take effect").runs == []
    with use_locale("zh"):
        assert "完成了 2 次" in search("ran twice").matches["twice"]["text"]


def test_outcome_is_found_after_the_report_has_forgotten_it(archive, monkeypatch):
    monkeypatch.setattr("app.world.report.context.OUTCOMES_MAX", 1)
    script = SCRIPTS["lost"] | {17: {"type": "set-background", "on": True}, 50: SCRIPTS["rejected"][15]}
    assert len(report(archive, play(Recording(archive, preset="explore"), 55, script).run)["outcomes"]) == 1
    assert search_runs(archive.database, "lost write", {"r1": ""}, budget()).runs == ["r1"]

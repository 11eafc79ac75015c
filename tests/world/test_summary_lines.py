"""How outages are merged, and the complete text of a summary's lines."""

import pytest

from app.cli.summary import format_summary
from app.vocabulary.base import Entry
from app.world.events import LeadershipTallied
from app.world.report.downtime import Downtime
from app.world.report.lines import Line, Lines
from app.world.report.reporter import Reporter
from app.world.report.text import describe_line, summary_report


@pytest.mark.parametrize(
    ("script", "spans"),
    [
        ("+a1 -a3 +a4 -a6", [(1, 3), (4, 6)]),
        ("+a1 -a3 +a3 -a6", [(1, 6)]),
        ("+a1 +b2 -a3", [(1, None)]),
        ("+a1 +b2 -a3 -b5", [(1, 5)]),
        ("+a1 +a2 -a3", [(1, 3)]),
        ("+a1 -b3", [(1, None)]),
        ("+a1 -a1", []),
        ("+a1 +b2 -a5 -b3", [(1, 5)]),
        ("+a0 -a1 +a3 -a4 +a5 -a6 +b2 -b9", [(0, 1), (2, 9)]),
    ],
)
def test_outages_that_touch_are_merged(script, spans):
    downtime, lines = Downtime(), Lines()
    for sign, source, at_us in script.split():
        if sign == "+":
            downtime.begin(lines, source, 0, int(at_us))
        else:
            downtime.end(lines, source, int(at_us))
    assert [(line.at_us, line.until_us) for line in lines.changed.values() if line] == spans
    assert downtime.count == len(spans)
    assert downtime.ended_us == sum(end - start for start, end in spans if end)


@pytest.mark.parametrize(
    ("causes", "code", "text"),
    [
        ("no-leader no-quorum no-leader", "no-quorum", "no quorum"),
        ("stalled overloaded", "overloaded", "the leader was overloaded"),
        ("stalled no-leader", "stalled", "the leader answered no request, then no leader"),
    ],
)
def test_specific_cause_replaces_the_general_one(causes, code, text):
    downtime, lines = Downtime(), Lines()
    line = downtime.begin(lines, "a", 0, 1000)
    for cause in causes.split():
        downtime.explain(lines, cause)
    assert describe_line(line, 9000, "raft")["text"] == f"Outage of 8 ms so far: {text}"
    downtime.end(lines, "a", 3000)
    downtime.explain(lines, "unreachable")
    described = describe_line(line, 9000, "raft")
    assert (described["cause"], described["text"]) == (code, f"Outage of 2 ms: {text}")


def test_merged_outages_keep_all_their_causes():
    downtime, lines = Downtime(), Lines()
    for at_us, cause in ((1, "no-leader"), (3, "workload")):
        downtime.begin(lines, "a", 0, at_us)
        downtime.explain(lines, cause, ["web"])
        downtime.end(lines, "a", at_us + 1)
    assert downtime.begin(lines, "b", 0, 0).fields == {
        "causes": ["no-leader", "workload"],
        "workloads": ["web"],
    }


def test_total_stays_at_its_first_occurrence():
    lines = Lines()
    lines.increase(7, 10, "tasks", "tasks-rerun")
    lines.changed.clear()
    lines.increase(8, 20, "tasks", "tasks-rerun", by=2)
    assert lines.changed == {1: Line(1, 7, 10, "tasks", "tasks-rerun", {"count": 3})}
    assert (lines.total("tasks-rerun"), lines.total("unanswered")) == (3, 0)


@pytest.mark.parametrize(
    ("code", "fields", "text"),
    [
        ("node-paused", {"node": "s1", "role": "follower"}, "The follower s1 was paused"),
        ("node-killed", {"node": "c1", "role": "compute"}, "c1 was killed"),
        ("isolate-node", {"command": {"node": "s1"}, "role": "leader"}, "The leader s1 was isolated"),
        ("set-rate", {"command": {"per_1000_s": 2500}}, "Traffic was set to 2.5 per second per client"),
        ("submit-tasks", {"command": {"count": 1}}, "1 task was submitted"),
        ("pods-evicted", {"count": 2}, "2 pods were evicted, starting here"),
    ],
)
def test_line_is_described(code, fields, text):
    assert (
        describe_line(Line(1, 1, 0, "tasks" if "count" in fields else "action", code, fields), 0, "raft")[
            "text"
        ]
        == text
    )


@pytest.mark.parametrize(("omitted", "last"), [(0, []), (1, ["            1 more line is not listed."])])
def test_printed_summary_has_one_row_for_each_line(omitted, last):
    summary = {
        "downtime_us": 1_500_000,
        "lines": [{"at_us": 12_000_000, "text": "a\nb\x1bc"}],
        "omitted": omitted,
        "incidents": [],
        "outcomes": [{"changed_us": 11_000_000, "sentence": "x=\x1b took effect."}],
    }
    assert format_summary(summary, 10).splitlines() == [
        "  downtime  1.500 s",
        r"  11.000 s  x=\x1b took effect.",
        r"  12.000 s  a\nb\x1bc",
        *last,
    ]


def summarize(leaders):
    """Read one change of the leader each second."""
    reporter = Reporter(0)
    for second, node in enumerate(leaders):
        reporter.read([Entry(second + 2, second * 1_000_000, None, LeadershipTallied(node, 0, 0, 0, None))])
    return summary_report(reporter, len(leaders) * 1_000_000, "raft")


@pytest.mark.parametrize(
    ("leaders", "headline"),
    [
        ([], "No leader was elected"),
        (["s1", "s2"], "No outage"),
        (["s1", "", "s2"], "1 outage of 1.0 s"),
        (["s1", "", "s2", ""], "2 outages, 2.0 s of downtime"),
    ],
)
def test_headline_includes_the_ongoing_outage(leaders, headline):
    report = summarize(leaders)
    assert (report["headline"], report["leaders"]) == (headline, list(filter(None, leaders)))


def test_lines_are_in_time_order_and_limited_for_each_kind(monkeypatch):
    monkeypatch.setattr("app.world.report.text.LINES_MAX", 1)
    report = summarize(["s1", "", "s2", "", "s3"])
    assert [(line["kind"], line["at_us"]) for line in report["lines"]] == [
        ("leader", 0),
        ("outage", 1_000_000),
    ]
    assert (report["omitted"], report["omitted_episodes"], report["downtime_us"]) == (3, 1, 2_000_000)

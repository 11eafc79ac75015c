"""The manual's SQL queries answer its questions as the event log does, and the views work on every earlier database."""

from __future__ import annotations

import gzip
import json
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from random import Random
from typing import Any

import pytest
from sqlalchemy import update

from app.history.archive import Archive, StoredCommand
from app.history.database import Database
from app.history.exports import operations
from app.history.lineage import insert_rows
from app.history.models import Episode
from app.history.summary_rows import episode_row
from app.vocabulary.background import is_background_name
from app.vocabulary.ids import SECOND
from app.world.registry import EVENTS
from app.world.report import model
from app.world.report.incidents import incidents_of
from app.world.report.model import Action, Incident
from tests.history.conftest import Recording
from tests.support.class_members import Class
from tests.support.migrations import migrate
from tests.support.releases import releases_with
from tests.support.summaries import DOCUMENTED_QUERIES, DOCUMENTED_VIEWS, report, sql
from tests.support.varied_history import SECRET, Entry, Known, VariedHistory

Rows = Iterable[tuple[Any, ...]]
ROUTINE_TYPES = ("task-requested", "job-started", "pod-bound", "job-finished", "task-answered")


def kills(history: VariedHistory) -> Iterator[tuple[str, Entry, str]]:
    """Yield each kill that was sent, with its run and the node's role."""
    for run, known in history.runs.items():
        for one in (one for one in known.actions() if one["type"] == "kill-node"):
            leader = known.leader_at(one["seq"])
            replica = "leader" if one["node"] == leader else "follower" if leader else "storage"
            yield run, one, replica if one["node"].startswith("s") else "compute"


def failovers(history: VariedHistory) -> Rows:
    for run, kill, role in kills(history):
        later = [one for one in history.runs[run].events("leader-ready") if one["seq"] > kill["seq"]]
        if role == "leader":
            yield run, kill["at_us"], later[0]["at_us"] - kill["at_us"] if later else None


def in_each_run(history: VariedHistory, answer: Callable[[Known], Rows]) -> Rows:
    return [(run, *row) for run, known in history.runs.items() for row in answer(known)]


def task(known: Known) -> Rows:
    for answered in known.events("task-answered", "result-returned"):
        if not is_background_name(answered["job"]):
            [bound] = [one for one in known.events("pod-bound") if one["pod"].startswith("default/primes-")]
            assert answered["answer"]["primes"] == 168
            yield bound["node"], "Succeeded", answered["answer"]


def described(known: Known, incident: Incident) -> dict[str, Any]:
    """Return an incident of the report as a row of `synod_incidents`, in part."""
    episodes = [one for like in known.report.effects_of(incident) for one in like]
    from_us, ends = min(one.from_us for one in episodes), [one.to_us for one in episodes]
    to_us, cause = None if None in ends else max(ends), incident.cause
    return {
        "incident": min(one.number for one in episodes),
        "cause_seq": cause and cause.seq,
        "cause_us": cause and cause.at_us,
        "cause_code": cause and cause.code,
        "severity": max((one.severity for one in episodes), key=["warning", "error", "outage"].index),
        "kinds": frozenset(one.kind for one in episodes),
        "to_us": to_us,
        "length_us": (known.report.to_us if to_us is None else to_us) - from_us,
        "unanswered_operations": incident.cost.get("unanswered_operations", 0),
        "copied": not known.is_own(incident.seq),
    }


def effects_of_killing_s1(known: Known) -> Rows:
    for kill in (one for one in known.actions() if (one["type"], one.get("node")) == ("kill-node", "s1")):
        for incident in known.report.incidents:
            blamed = [one and one.seq for one in (incident.cause, *incident.contributing)]
            if kill["seq"] in blamed:
                row = described(known, incident)
                yield row["kinds"], row["length_us"], blamed[0] != kill["seq"]


def outages(history: VariedHistory) -> Rows:
    for run, known in history.runs.items():
        for row in (described(known, incident) for incident in known.report.incidents):
            if row["severity"] == "outage" and not row["copied"]:
                yield run, row["cause_code"], row["cause_us"]


def slow_writes(known: Known) -> Rows:
    start_us = known.log[known.first_seq]["at_us"] if known.log else 0
    for row in operations.rows(known.log):
        ended_us = row["ended_us"] or 0
        if row["operation"] == "put" and ended_us >= start_us and ended_us - row["begun_us"] > SECOND:
            yield row["key"], row["value"], row["ended_us"] - row["begun_us"]


def counted(rows: Rows) -> Rows:
    return [(*row, count) for row, count in Counter(rows).items()]


def answers(history: VariedHistory, archive: Archive) -> dict[str, Rows]:
    """Answer the manual's questions from the logs."""
    runs, trimmed = history.runs.items(), history.runs[history.trimmed]
    leader_kills = Counter(run for run, _, role in kills(history) if role == "leader")
    return {
        "Which nodes were killed, and when?": [
            (run, one["at_us"], one["node"], role) for run, one, role in kills(history)
        ],
        "In which runs were two leaders killed?": [
            (run,) for run, count in leader_kills.items() if count >= 2
        ],
        "How many elections were won under each protocol?": counted(
            (known.protocol,)
            for _, known in runs
            for one in known.events("leader-elected")
            if known.is_own(one["seq"])
        ),
        "How long did each failover take? (NULL: it has not ended.)": failovers(history),
        "Where did the task primes run, and what was its result?": in_each_run(history, task),
        "Which incidents did killing s1 cause?": in_each_run(history, effects_of_killing_s1),
        "What caused each outage?": outages(history),
        "Which writes took over a second?": in_each_run(history, slow_writes),
        "What was done in each student's sandboxes?": counted(
            (known.student, one["type"]) for _, known in runs if known.student for one in known.actions()
        ),
        "Which students with a sandbox have not killed a leader?": [
            (known.student,) for run, known in runs if known.student and not leader_kills[run]
        ],
        "How much downtime did each What if have?": [
            (run, known.change, known.report.figures.availability.downtime_us)
            for run, known in runs
            if known.origin == "repeat"
        ],
        "Which runs have lost events, and up to when?": [
            (history.trimmed, trimmed.log[trimmed.first_seq]["at_us"], archive.get(history.trimmed).bytes)
        ],
    }


def plain(name: str, value: Any) -> Any:
    """Make a value of either database comparable. SQLite returns JSON as text."""
    if name == "kinds" and isinstance(value, str):
        return frozenset(value.split(","))
    if isinstance(value, str) and value.startswith("{"):
        value = json.loads(value)
    return json.dumps(value, sort_keys=True) if isinstance(value, dict) else value


def assert_rows(archive: Archive, query: str, expected: Rows) -> None:
    found = Counter(tuple(map(plain, row._fields, row, strict=False)) for row in sql(archive, query))
    assert found == Counter(tuple(plain("", value) for value in row) for row in expected), query
    assert found, f"the history has no example for {query}"


def key_events(history: VariedHistory) -> Rows:
    for run, known in history.runs.items():
        for one in known.events(*(tag for tag, event in EVENTS.items() if event.LANDMARK)):
            if not (one["type"] in ROUTINE_TYPES and is_background_name(one.get("job") or one["pod"])):
                yield run, one["seq"], one["at_us"], one["type"], not known.is_own(one["seq"])


def causes(history: VariedHistory) -> Rows:
    """A report names the first of several simultaneous kills."""
    for run, known in history.runs.items():
        for incident in known.report.incidents:
            for index, blamed in enumerate((incident.cause, *incident.contributing)):
                for one in known.actions() if blamed and blamed.command else ():
                    if (one["at_us"], one["type"]) == (blamed.at_us, blamed.code):
                        yield (
                            run,
                            one["type"],
                            one.get("node"),
                            described(known, incident)["incident"],
                            index > 0,
                        )


def assert_views(archive: Archive, history: VariedHistory) -> None:
    """Compare whole views with the logs, so that other questions get right answers too."""
    runs = history.runs.items()
    origins = [(run, known.origin, known.source, known.student) for run, known in runs]
    assert_rows(archive, "SELECT run, origin, source, owner_name FROM synod_runs", origins)
    actions = [(run, one["at_us"], one["type"]) for run, known in runs for one in known.actions()]
    assert_rows(archive, "SELECT run, at_us, type FROM synod_actions", actions)
    assert_rows(archive, "SELECT run, seq, at_us, type, copied FROM synod_key_events", key_events(history))
    incidents = [
        {"run": run} | described(known, one) for run, known in runs for one in known.report.incidents
    ]
    assert any(one.cause and not one.cause.command for _, known in runs for one in known.report.incidents)
    query = f"SELECT {', '.join(incidents[0])} FROM synod_incidents"
    assert_rows(archive, query, [tuple(one.values()) for one in incidents])
    assert_rows(archive, "SELECT run, type, node, incident, contributing FROM synod_causes", causes(history))


@pytest.mark.slow
def test_documented_questions_are_answered_as_by_the_log(url: str, tmp_path: Path) -> None:
    with Class(tmp_path, database_url=url, scenario="explore") as server:
        history, archive = VariedHistory(server), server.synod.runs.archive
        expected = answers(history, archive)
        assert list(expected) == list(DOCUMENTED_QUERIES)
        for question, query in DOCUMENTED_QUERIES.items():
            assert_rows(archive, query, expected[question])
        assert_views(archive, history)
        for view, columns in DOCUMENTED_VIEWS.items():
            rows = sql(archive, f"SELECT * FROM {view}")
            assert ", ".join(rows[0]._fields) == columns
            assert not any(
                secret in repr([*map(tuple, rows)])
                for secret in (SECRET, "aHVudGVyMg", server.lecturer.token, server.code)
            )


def test_episodes_are_grouped_as_in_the_report(archive: Archive) -> None:
    random, episodes = Random(1), []
    actions = [
        Action(
            seq,
            seq // 4,
            random.choice(["drain-node", "kill-node"]),
            seq,
            "",
            *random.choice([({}, str(seq)), ({"node": "c1"}, "")]),
        )
        for seq in range(12)
    ]
    names = [
        "s1",
        "Job/default/a",
        "Pod/default/b",
        "Deployment/default/web",
        "Service/default/web",
        "Node/c1",
    ]
    for number in range(1, 100):
        origins = random.sample(actions, random.randrange(3))
        affected = random.sample(names, random.randrange(3))
        episodes.append(model.Episode(number, "kind", "error", number, number, affected, origins=origins))
    archive.create("r1", "explore", "{}", 1, "b12")
    with archive.database.writing() as connection:
        insert_rows(connection, "r1", Episode, list(map(episode_row, episodes)))
    groups = [incident.effects[0] for incident in incidents_of(episodes, 100)]
    expected = [(number, min(group)) for group in groups for number in group]
    assert_rows(archive, "SELECT number, incident FROM synod_episodes", expected)


def test_actions_leave_out_reads_and_survive_any_text(archive: Archive) -> None:
    value = "a\x00b \\u0000 \\\x00 雪"
    commands = [
        {"type": "put-key", "value": value},
        {"type": "api-request", "verb": "read"},
        {"type": "api-request", "verb": "patch"},
        {"type": "record-output"},
    ]
    archive.create("r1", "explore", "{}", 1, "b12")
    archive.store_commands(
        "r1", [StoredCommand(n, str(n), n, n, one) for n, one in enumerate(commands, 1)], 9
    )
    if archive.database.durable.dialect.name == "postgresql":
        commands[0]["value"] = value.replace("\x00", "\ufffd")
    assert_rows(archive, "SELECT seq, fields FROM synod_actions", [(1, commands[0]), (3, commands[2])])


@pytest.mark.parametrize(
    ("origin", "expected", "is_action"),
    [
        ("", (None, None, None), False),
        ('{"code":"file","fields":{"run":"elsewhere"}}', ("file", "elsewhere", False), True),
        ('{"code":"lesson","fields":{"title":"One"}}', ("lesson", None, False), False),
    ],
    ids=["unknown", "from another server", "lesson"],
)
@pytest.mark.sweep
def test_run_that_was_created_with_a_command(
    archive: Archive, origin: str, expected: tuple[Any, ...], is_action: bool
) -> None:
    archive.create("r1", "classroom", "{}", 4, "b12", origin)
    archive.store_commands("r1", [StoredCommand(1, "script-1", 0, 1, {"type": "kill-node", "node": "s1"})], 1)
    Recording(archive, known=True).flush()
    query = "SELECT DISTINCT origin, source, copied FROM synod_runs JOIN synod_key_events USING (run)"
    assert (sql(archive, query), bool(sql(archive, "SELECT * FROM synod_actions"))) == ([expected], is_action)


@pytest.mark.slow
@pytest.mark.parametrize("release", releases_with("synod.sqlite.gz"))
def test_views_of_a_released_database(shared_dir: Path, tmp_path: Path, release: str) -> None:
    (file := tmp_path / "old.sqlite").write_bytes(
        gzip.decompress((shared_dir / "compat" / release / "synod.sqlite.gz").read_bytes())
    )
    archive = Archive(database := Database(f"sqlite:///{file}"), 1 << 40)
    migrate(database, "0020")
    views = sql(archive, "SELECT name FROM sqlite_master WHERE type = 'view'")
    before = [(view, rows) for (view,) in views if (rows := sql(archive, f"SELECT * FROM {view}"))]
    database.upgrade()
    for view, rows in before:
        # A timeout has no latency any more, which is the last column.
        kept = [
            (*row[:-1], None) if view == "synod_operations" and row.status == "unknown" else row
            for row in rows
        ]
        assert Counter(sql(archive, f"SELECT {', '.join(rows[0]._fields)} FROM {view}")) == Counter(kept)
    for query in (*DOCUMENTED_QUERIES.values(), *(f"SELECT * FROM {view}" for view in DOCUMENTED_VIEWS)):
        sql(archive, query)
    origins = {origin for (origin,) in sql(archive, "SELECT origin FROM synod_runs")}
    assert origins == {None} if release == "1" else {"scenario", "branch"} <= origins - {None} == origins
    assert sql(archive, "SELECT * FROM synod_runs WHERE first_us IS NULL") == []
    # The branch of each later release inherits this write.
    assert (
        len(sql(archive, "SELECT * FROM synod_actions WHERE type = 'put-key' AND fields LIKE '%naïve%'")) == 1
    )
    database.dispose()


@pytest.mark.slow
def test_episodes_of_an_earlier_report_are_grouped_by_their_cause(archive: Archive) -> None:
    recording = Recording(archive)
    recording.advance(10 * SECOND)
    recording.kill(recording.world.reporter.context.leader)
    recording.advance(25 * SECOND)
    report(archive, "r1")
    before = sql(archive, "SELECT * FROM synod_causes JOIN synod_incidents USING (run, incident)")
    with archive.database.writing() as connection:
        connection.execute(update(Episode).values(details="{}"))
    assert (
        sql(archive, "SELECT * FROM synod_causes JOIN synod_incidents USING (run, incident)") == before != []
    )


@pytest.mark.postgres
@pytest.mark.parametrize("url", ["postgresql"], indirect=True)
@pytest.mark.parametrize("database", ["0020"], indirect=True)
def test_upgrade_keeps_a_view_that_a_user_has_built(database: Database, archive: Archive) -> None:
    with database.writing() as connection:
        connection.exec_driver_sql(
            "CREATE VIEW mine AS SELECT run, kind FROM synod_runs JOIN synod_episodes USING (run)"
        )
    database.upgrade()
    assert sql(archive, "SELECT * FROM mine") == []

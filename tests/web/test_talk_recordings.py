"""A talk is a finished recording, which outlives its source and survives upgrades."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest
from sqlalchemy import update

from app.formats.talk import parse_talk
from app.history.models import Summary
from app.history.retention import Retention
from app.history.talks import Talks, talk_origin
from app.runs.run_state import RunState
from app.server.course import talks
from app.server.repeat.record import Record
from app.server.runs import replays
from app.vocabulary.ids import SECOND
from tests.support.class_members import Class
from tests.support.talk_server import Server, talk_at
from tests.web.conftest import browser

COMPARISON = {"names": ["A", "B"], "sentence": "Same.", "seeds": 1, "simulation_version": 10}


@pytest.fixture
def api(tmp_path: Path) -> Iterator[Server]:
    server = Server(tmp_path)
    yield server
    server.synod.stop()


def test_talk_ends_at_its_last_step_and_outlives_its_source(api: Server) -> None:
    source = api.source(1, "s1", 3, "s2", 4)
    first, second, log = api.talk(source, 0, 2), api.talk(source, 4), api.log(source, 2)
    api(f"DELETE /runs/{source}")
    Retention(api.runs.database, 1, "").enforce()
    assert [one["run"] for one in api("GET /talks")["talks"]] == [second, first]
    assert api.log(first) == log
    file = api(f"GET /runs/{first}/file")
    assert (file["until_us"], len(file["commands"])) == (2 * SECOND + 1, 1)
    assert api(f"POST /runs/{first}/open")["error"]["code"] == "run-read-only"
    for word in ("zebra", "giraffe", "talk"):
        found = api(f"GET /runs?search={word}")["runs"]
        assert [(one["default_name"], one["is_talk"]) for one in found] == [("Zebra", True)] * 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("seconds", "first", "number"),
    [((1, 2, 4), {}, 1), ((4, 1, 2), {}, 2), ((1, 2, 4), {"text_only": True}, 2)],
)
def test_link_keeps_the_slides_in_the_oldest_format_that_can(
    api: Server, seconds: tuple[int, ...], first: dict[str, bool], number: int
) -> None:
    source, talk = api.source(3, "s1", 5), talk_at(*seconds)
    talk["steps"][0] |= first
    stored = api(f"POST /runs/{source}/talks", talk=talk)
    assert api.log(stored["recording"]) == api.log(source, 4)
    file = api(f"GET /runs/{stored['recording']}/file?include_recording=false")
    assert (file["synod"], api.opened(file)["talk"]) == (number, stored["talk"])


@pytest.mark.slow
def test_later_step_extends_the_recording_from_a_run_with_the_same_past(api: Server) -> None:
    source = api.source(8, "s1", 14, "s2", 20)
    run = api.talk(source, 7)
    assert api(f"PUT /runs/{run}/talk", revision=1, talk=talk_at(7, 12))["recording"] == run
    assert api.log(run) == api.log(source, 12)
    branch = api.detour(run, 12)
    api(f"POST /runs/{branch}/pace", until="18s", speed=100, wait=True)
    api(f"PUT /runs/{run}/talk", revision=2, talk=talk_at(17), continued_in=branch)
    assert api.log(run) == api.log(branch, 17) == api.log(api.detour(run, 17))
    assert api(f"POST /runs/{run}/verify")["identical"]
    assert (
        api(f"PUT /runs/{run}/talk", revision=3, talk=talk_at(19))["error"]["code"]
        == "talk-outside-recording"
    )
    api(f"PUT /runs/{run}/talk", revision=3, talk=talk_at(7))
    file = api(f"GET /runs/{run}/file?include_recording=false")
    assert (file["commands"], api("POST /files", file=json.dumps(file))["identical"]) == ([], True)


@pytest.mark.slow
@pytest.mark.parametrize("added_s", [8, 9])
def test_later_command_of_a_pause_is_only_in_the_steps_that_follow_it(api: Server, added_s: int) -> None:
    source = api.source(8, "s1")
    run = api.talk(source, 8)
    recorded = api.log(run)
    second = api(f"POST /runs/{source}/commands", id="second", command={"type": "kill-node", "node": "s2"})
    if added_s > 8:
        api(f"POST /runs/{source}/pace", until="10s", speed=100, wait=True)
    talk = api(f"GET /runs/{run}/talk?notes=true")["talk"] | {"title": "Reworded"}
    api(f"PUT /runs/{run}/talk", revision=1, talk=talk)
    assert api.log(run) == recorded

    talk["steps"] += talk_at(added_s)["steps"]
    saved = api(f"PUT /runs/{run}/talk", revision=2, talk=talk)["talk"]
    assert [step.get("seq") for step in saved["steps"]] == [second["seq"] - 1, None]
    assert api.log(run) == api.log(source, added_s) == api.log(api.detour(run, added_s))
    assert api(f"POST /runs/{run}/verify")["identical"]
    file = api(f"GET /runs/{run}/file?include_recording=false")
    assert (file["synod"], api.opened(file)["talk"]) == (3, saved)
    other = api.opened(file | {"seed": file["seed"] + 1})
    kills = [one.seq for one in api.runs.archive.commands(other["recording"])]
    assert (
        [step.get("seq") for step in other["talk"]["steps"]]
        == [kills[1] - 1, None]
        != [second["seq"] - 1, None]
    )


@pytest.mark.slow
def test_detour_executes_little_even_after_the_snapshots_became_invalid(api: Server, monkeypatch) -> None:
    monkeypatch.setattr(talks, "CONTEXT_US", 10 * SECOND)
    source = api.source(100, scenario="classroom")
    run, executed, append = api.talk(source, 90, 95), [], RunState.append
    assert api.runs.stored(run).first_seq > 15_000
    monkeypatch.setattr(
        RunState, "append", lambda state, new: (executed.append(len(new)), append(state, new))
    )
    for _ in range(2):
        api(f"GET /runs/{run}/talk")
        api.settle()
        executed.clear()
        detour = api.detour(run, 95)
        assert 0 < sum(executed) < talks.SNAPSHOT_ENTRIES + 3_000
        for one in (source, detour):
            api(f"DELETE /runs/{one}")
        api.synod.stop()
        monkeypatch.setattr("app.server.control.source_fingerprint", lambda: "upgraded")
        api.start()
    assert not api.opened(api(f"GET /runs/{run}/file"))["talk"]["outdated"]


@pytest.mark.slow
def test_only_steps_that_show_something_else_are_flagged(api: Server) -> None:
    talk = talk_at(1, 3, 3)
    talk["steps"][2]["comparison"] = COMPARISON
    run = api(f"POST /runs/{api.source(2, 'c1', 4)}/talks", talk=talk)["recording"]
    file = api(f"GET /runs/{run}/file?include_recording=false") | {"behaviour": "b99"}
    for change, outdated, flagged in (
        ({"digests": {"0": "other bytes"}}, False, [False] * 3),
        ({"commands": []}, False, [False, True, False]),
        ({"fingerprints": {}}, False, [False] * 3),
        ({"fingerprints": {}, "commands": []}, True, [False] * 3),
    ):
        opened = api.opened(file | change)
        steps = opened["talk"]["steps"]
        assert (opened["talk"]["outdated"], ["changed" in step for step in steps]) == (outdated, flagged)
        assert steps[2]["comparison"].items() >= COMPARISON.items()
        assert api.opened(api(f"GET /runs/{opened['recording']}/file"))["talk"] == opened["talk"]
    again = api("POST /openings", file=json.dumps(file | change))
    assert again["run"] == opened["recording"]


@pytest.mark.slow
@pytest.mark.parametrize("is_trimmed", [False, True])
def test_talk_of_1_4_is_migrated_after_an_interrupted_attempt(api: Server, is_trimmed: bool) -> None:
    source = api.source(6, "s1", 40, scenario="classroom")
    log, stored = api.log(source, 9), api.runs.stored(source)
    embed = api(f"GET /runs/{source}/embed")["url"] + "&step=1"
    if is_trimmed:
        Retention(api.runs.database, 1, "").enforce()
    Talks(api.runs.database).put(source, parse_talk(talk_at(5, 9), 9 * SECOND))
    assert api(f"GET /runs/{source}/talk").get("trimmed", False) == is_trimmed
    api.runs.archive.create(
        "half", "classroom", stored.scenario_text, 1, stored.core_version, talk_origin(source, True)
    )
    api.synod.stop()
    api.start()
    assert api.runs.archive.get("half") is None
    api(f"DELETE /runs/{source}")
    run = api(f"PUT /runs/{source}/talk", revision=1, talk=talk_at(6, 9))["recording"]
    assert api.log(run) == log
    assert api(f"GET /runs/{run}/embed")["token"] in browser(api.app).get(embed).location


@pytest.mark.slow
def test_full_space_refuses_new_talks_but_not_edits(api: Server, monkeypatch) -> None:
    source = api.source(2)
    run = api.talk(source, 1)
    monkeypatch.setattr(talks, "SPACE_PERCENT", 0)
    assert api(f"POST /runs/{run}/talks")["error"]["code"] == "talks-full"
    assert api("POST /files", file=json.dumps(api(f"GET /runs/{run}/file")))["error"]["code"] == "talks-full"
    assert api(f"PUT /runs/{run}/talk", revision=1, talk=talk_at(0))["revision"] == 2
    assert len(api("GET /talks")["talks"]) == 1


@pytest.mark.slow
def test_students_detours_expire_and_do_not_use_the_quota(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(replays, "STUDENT_DETOURS_MAX", 2)
    with Class(tmp_path, scenario="explore", student_runs_max=2) as room:
        student, talk = room.join(), talk_at(0)
        talk["steps"][0]["notes"] = "private"
        shared = room.lecturer.post(f"/runs/{room.run}/talks", talk=talk).json["recording"]
        room.show(shared)
        student.sandbox()
        copy = student.post(f"/runs/{shared}/talks")
        assert "private" not in copy.text
        assert student.post(f"/runs/{shared}/talks").status_code == 409
        path = f"/runs/{copy.json['recording']}/branch"
        assert student.post(path, at_seq=0).status_code == 409
        detours = [student.post(path, at_seq=0, detour=True).json["run"] for _ in range(3)]
        assert [student.get(f"/runs/{one}").status_code for one in detours] == [404, 200, 200]
        assert student.client.put(f"/api/v1/runs/{detours[2]}/name", json={"name": "Kept"}).status_code == 409
        monkeypatch.setattr(replays, "DETOUR_AGE", timedelta(0))
        student.post(path, at_seq=0, detour=True)
        assert student.get(f"/runs/{detours[2]}").status_code == 404


@pytest.mark.slow
def test_draft_of_a_late_action_can_be_stored_unedited(api: Server) -> None:
    source = api.source(200, "s1", 215, "s2")
    talk = api(f"GET /runs/{source}/draft")["talk"]
    assert talk["steps"][2]["caption"].startswith("The leader s1 crashes")
    assert "s1 and s2 are down" in talk["steps"][-1]["caption"]
    recording = api(f"POST /runs/{source}/talks", talk=talk)["recording"]
    assert api.log(recording)[-1] == api.log(source)[-1]


@pytest.mark.slow
def test_sides_are_recorded_while_only_one_of_them_is_down(api: Server) -> None:
    sides = api(f"GET /runs/{api.source(10, 's1', 30)}/sides/{api.source(10, 's5', 30)}")["sides"]
    crashed, spared = sides["states"]
    _, (down_us, nobody, _), (up_us, *_) = crashed["leaders"]
    assert (nobody, len(spared["leaders"])) == ("", 1)
    assert down_us < sides["at_us"] < up_us
    assert [one["view"]["node"]["s1"]["state"] for one in (crashed, spared)] == ["down", "up"]


@pytest.mark.slow
def test_offline_page_takes_the_language_of_its_captions(api: Server) -> None:
    source = api.source(2)
    for caption, language in (("领导者宕机", "zh"), ("A crash", ""), ({"en": "A crash", "zh": "宕机"}, "")):
        talk = {"title": "Zebra", "steps": [{"at_us": 0, "caption": caption}]}
        run = api(f"POST /runs/{source}/talks", talk=talk)["recording"]
        assert f'data-captions="{language}"' in api.client.get(f"/api/v1/runs/{run}/exports/replay.html").text


@pytest.mark.slow
def test_what_if_keeps_the_times_of_a_late_recording(api: Server) -> None:
    run = api.talk(api.source(500, "s1", 510), 499, 509)
    assert api.runs.stored(run).first_seq > 0
    one, other = api(f"POST /runs/{run}/repeat", settings={"replicas": 3})["runs"]
    assert api(f"GET /runs/{one}/comparison/{other}")["actions"][1][0]["at_us"] == 500 * SECOND


@pytest.mark.parametrize(
    ("saved", "omitted", "is_talk"),
    [
        pytest.param("run", (), False, id="run"),
        pytest.param("run", ("kind", "fingerprints"), False, id="run of 1.4.0"),
        pytest.param("talk", ("fingerprints",), True, id="talk"),
        pytest.param("talk", ("kind",), True, id="talk of 1.5.0"),
    ],
)
@pytest.mark.sweep
def test_file_that_ends_at_its_last_step_opens_as_what_was_saved(
    api: Server, saved: str, omitted: tuple[str, ...], is_talk: bool
) -> None:
    source = api.source(1)
    api(f"PUT /runs/{source}/name", name="Lecture")
    recording = api(f"PUT /runs/{source}/talk", revision=0, talk=talk_at(1))["recording"]
    file = api(f"GET /runs/{source if saved == 'run' else recording}/file")
    assert (file["kind"], file["until_us"]) == (saved, SECOND + 1)
    opened = api("POST /files", file=json.dumps({key: file[key] for key in file if key not in omitted}))
    run, talk = opened["run"], api(f"GET /runs/{opened['run']}/talk")
    assert (talk["talk"]["title"], talk["recording"] == run) == ("Zebra", is_talk)
    assert (opened["resumes_on_demand"], opened["name"]) == ((False, "") if is_talk else (True, "Lecture"))
    result = api(f"POST /runs/{run}/commands", id="a", command={"type": "kill-node", "node": "s1"})
    assert ("refused" in result) == is_talk


@pytest.fixture
def late(api: Server, monkeypatch) -> tuple[str, str]:
    """Return a run, and a talk of it that begins after the leader and then a whole zone were killed."""
    monkeypatch.setattr(talks, "CONTEXT_US", 0)
    monkeypatch.setattr("app.history.recorder.RunRecorder._keyframe_due", lambda *_: True)
    source = api.source(1, scenario="three-zones")
    state = api.runs.reader.cursor(api.runs.flush_run(source).run).state
    leader = state["tally"]["leadership"]["leader"]
    zone = next(one["zone"] for one in state["node"].values() if one["zone"] != state["node"][leader]["zone"])
    members = [node for node, one in state["node"].items() if one["zone"] == zone]
    script = (2, "kill", [leader]), (11, "kill", members), (12, "", []), (16, "restart", members[-1:])
    for second, kind, nodes in script:
        for node in nodes:
            api(
                f"POST /runs/{source}/commands",
                id=kind + node,
                command={"type": f"{kind}-node", "node": node},
            )
        api(f"POST /runs/{source}/pace", until=f"{second}s", speed=100, wait=True)
        api.runs.flush_run(source)  # Otherwise the wall clock decides where the keyframes are.
    talk = api.talk(source, 11, 16)
    assert api.synod.talks.start_us(talk) == api.log(source, 11)[-1][1]
    return source, talk


@pytest.mark.slow
def test_late_talk_keeps_the_roles_of_earlier_actions(api: Server, late: tuple[str, str]) -> None:
    source, talk = late
    steps = Record(api.runs, source).plan.steps
    assert [role.kind for one in steps for role in (one.group, *one.roles.values()) if role] == [
        "leader",
        "zone",
        "earlier",
    ]
    api(f"DELETE /runs/{source}")
    reopened = api.opened(api(f"GET /runs/{talk}/file"))["recording"]
    for run in (talk, api.detour(talk, 16), reopened, api.talk(talk, 16)):
        assert Record(api.runs, run).plan.steps == steps


@pytest.mark.slow
def test_late_talk_does_not_blame_retention(api: Server, late: tuple[str, str]) -> None:
    _, talk = late
    for run in (talk, api.detour(talk, 16)):
        for request in (
            "POST /runs/{0}/verify",
            "GET /runs/{0}/difference/{0}",
            "GET /runs/{0}/summary?to_us=5",
        ):
            error = api(request.format(run))["error"]
            assert (error["fields"]["reason"], "talk" in error["sentence"]) == ("talk", True)


@pytest.mark.slow
def test_report_of_a_late_talk_is_whole_from_its_start(api: Server, late: tuple[str, str]) -> None:
    source, talk = late
    start_us = api.synod.talks.start_us(talk)
    after_start = f"from_us={start_us + 1}&to_us={16 * SECOND}"  # The keyframe includes its own microsecond.
    expected = api(f"GET /runs/{source}/summary?{after_start}")["figures"]["availability"]
    for version in (None, 2):
        if version:
            with api.runs.database.writing() as connection:
                connection.execute(update(Summary).values(version=version, partial=True))
        summary = api(f"GET /runs/{talk}/summary")
        availability, first = summary["figures"]["availability"], summary["lines"][0]
        assert (summary["partial"], summary["from_us"], first["code"]) == (False, start_us, "late-start")
        assert "unknown" not in summary["headline"]
        assert availability == pytest.approx(expected, rel=1e-6)  # The talk is 2 µs longer.
    for path in (f"{talk}/summary?to_us={15 * SECOND}", f"{api.detour(talk, 16)}/summary"):
        assert api(f"GET /runs/{path}")["partial"] is False

"""Every built-in demo plays to its end."""

from __future__ import annotations

import re

import pytest
from msgspec.structs import replace

from app.i18n.language import LANGUAGES
from app.teaching.demos.demo import DemoFile
from app.teaching.demos.library import DIRECTORIES, known_demos
from app.teaching.recordings.demos import record_demo, seed_of
from app.teaching.script import queries
from app.teaching.script.schema import Look, Step, localize
from app.vocabulary.ids import SECOND
from app.world.world import World
from tests.support.seeds import wide
from tests.teaching.harness import play

WORDS_PER_MINUTE = 130
CAPTION_CHARS_MAX = 110
each_demo = pytest.mark.parametrize("file", known_demos().values(), ids=known_demos())
SHARED = {name: file for name, file in known_demos().items() if not file.demo.cluster}
INCIDENTS = {name: file for name, file in known_demos().items() if file.demo.cluster and name != "tour"}


def test_every_file_loads_under_its_own_name() -> None:
    assert list(known_demos()) == [path.stem for path in sorted(DIRECTORIES[0].glob("*.yaml"))]
    assert len(known_demos()) >= 13


@pytest.mark.sweep
@each_demo
def test_demo_ends_within_a_minute_on_a_working_cluster(file: DemoFile) -> None:
    scene = play(file)
    assert scene.now_us <= 60 * SECOND or file.demo.id == "tour"
    assert {node["state"] for node in scene.state["node"].values()} == {"up"}
    assert queries.leader(scene.state) or file.demo.scenario == "single-decree"
    assert bool(scene.violations) == (file.demo.id in ("raft-figure-8-bug", "paxos-without-prepare"))


@pytest.mark.parametrize("file", INCIDENTS.values(), ids=INCIDENTS)
def test_incident_cites_its_source(file: DemoFile) -> None:
    assert file.localized("en")["source"] != file.localized("zh")["source"]


@pytest.mark.sweep
@each_demo
def test_first_caption_shows_a_settled_cluster(file: DemoFile) -> None:
    state = play(replace(file, demo=replace(file.demo, steps=slides_of(file)[0]))).state
    assert {node["state"] for node in state["node"].values()} == {"up"}
    assert not any(state.get(kind) for kind in ("fault", "partition", "cut"))
    assert queries.leader(state) or file.demo.scenario == "single-decree"
    if file.demo.topic == "pods" and file.demo.scenario:
        assert {queries.phase(pod) for pod in queries.pods(state)} == {"Running"}
        assert queries.served(state) <= len(file.scenario().opening), "no unrelated client writes"


@each_demo
def test_demo_has_a_subject_and_its_continuation_exists(file: DemoFile) -> None:
    assert file.demo.subject != "other"
    assert file.demo.then in ("", *known_demos())


@each_demo
def test_texts_are_translated_and_use_only_defined_variables(file: DemoFile) -> None:
    demo = file.demo
    defined = {name for step in demo.steps for name in step.let}
    for text in (
        demo.title,
        demo.about,
        *(text for step in demo.steps for text in (step.title, step.say, step.notes) if text),
    ):
        assert isinstance(text, dict)
        assert tuple(text) == LANGUAGES
        english, chinese = (set(re.findall(r"\{(\w+)\}", text[language])) for language in LANGUAGES)
        assert english == chinese <= defined


def slides_of(file: DemoFile) -> list[list[Step]]:
    """Group the steps by slide. The first group sets the cluster up, and each other one begins with a caption."""
    slides: list[list[Step]] = [[]]
    for step in file.demo.steps:
        if step.say:
            slides.append([])
        slides[-1].append(step)
    return slides


def has_subject(step: Step) -> bool:
    return bool(step.parts or step.service or step.experiment) or step.look != Look()


@each_demo
def test_every_slide_has_a_heading_one_sentence_a_subject_notes_and_a_condition(file: DemoFile) -> None:
    for steps in slides_of(file)[1:]:
        first = steps[0]
        if first.text_only:
            assert all((first.title, first.notes))
            continue
        english, chinese = (localize(first.say, language) for language in LANGUAGES)
        assert all((first.title, first.notes, has_subject(first))), english
        assert re.findall(r"[.?!](?= |$)", english) == [english[-1]], english
        assert re.findall("[。？！]", chinese) == [chinese[-1]], chinese
        assert len(english) <= CAPTION_CHARS_MAX, english
        assert not first.quote, "a quoted Event is a second sentence, and is not translated"
        # A slide stops after its last wait, so an earlier condition says nothing about its picture.
        last = [step for step in steps if step.say or step.until or step.rest_s][-1]
        assert first.experiment or last.claim or (last.until and not last.rest_s), english


@each_demo
def test_talk_has_an_opening_and_ends_with_what_to_remember(file: DemoFile) -> None:
    setup, *_, ending = slides_of(file)
    assert all((setup[-1].notes, setup[-1].claim, has_subject(setup[-1])))
    assert "remember" in (localize(ending[0].title, "en") + localize(ending[0].notes, "en")).lower()


@each_demo
def test_pods_are_said_to_serve_only_under_requests(file):
    steps = file.demo.steps
    if file.demo.topic == "pods" and any(re.search(r"\bserv(e|ing|ice)", str(step.say)) for step in steps):
        assert "set-requests" in [command["type"] for step in steps for command in step.commands]


@pytest.mark.slow
def test_tour_takes_ten_minutes_and_shows_an_experiment_for_each_property():
    file = known_demos()["tour"]
    steps = record_demo(file).talk.steps
    assert 9 <= sum(len(step.notes["en"].split()) for step in steps) / WORDS_PER_MINUTE <= 11
    assert [index for index, step in enumerate(steps) if step.text_only] == [0, len(steps) - 1]
    assert sum(bool(step.chart) for step in steps) == sum(bool(step.actions) for step in steps) == 1
    assert not any(step.format for step in steps), "it would load the Markdown libraries"
    assert len({step.comparison.sentence["zh"] for step in steps if step.comparison}) == 7


@pytest.mark.sweep
@pytest.mark.parametrize("file", SHARED.values(), ids=SHARED)
@pytest.mark.parametrize("seed", wide(range(100, 110), in_ci=1))
def test_claims_hold_on_a_new_run_with_any_seed(file, seed):
    assert not play(file, seed).violations


def test_step_plays_from_its_first_visible_change():
    steps = record_demo(known_demos()["kill-the-leader"]).talk.steps
    crash, election = steps[2:4]
    assert 0 < election.play_us < election.at_us - crash.at_us - SECOND
    assert steps[-1].play_us == 0


def test_caption_at_the_start_of_a_run_precedes_the_next_commands():
    script = record_demo(known_demos()["raft-figure-8-rule"])
    assert script.talk.steps[1].heading["en"].startswith("(a)")
    assert script.talk.steps[1].at_us < script.recording.commands[0]["at_us"]


def test_incident_without_pre_vote_holds_none() -> None:
    file = INCIDENTS["cloudflare-without-pre-vote"]
    world = World(file.scenario(), seed_of(file.demo))
    world.start()
    events = {type(entry.event).__name__ for entry in world.advance(10 * SECOND)}
    assert events & {"ElectionTimedOut", "PrevoteStarted"} == {"ElectionTimedOut"}

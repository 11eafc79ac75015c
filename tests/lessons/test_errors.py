"""An invalid lesson is rejected with the file, the line and the observed value."""

from __future__ import annotations

from pathlib import Path

import pytest
from click.testing import CliRunner

from app.cli.lesson import lesson
from app.teaching.lessons import builtin_lessons, known_lessons
from app.teaching.lessons.lesson import parse_lesson
from app.teaching.lessons.recorder import record_lesson
from app.teaching.script.errors import ScriptError
from tests.support.valid_lesson import VALID_LESSON


def error_of(text: str) -> str:
    with pytest.raises(ScriptError) as caught:
        record_lesson(parse_lesson(text, "one.yaml"))
    return caught.value.sentence


def test_missing_directory_is_reported(tmp_path: Path) -> None:
    lessons, problems = known_lessons(str(tmp_path / "nowhere"))
    assert len(lessons) == len(builtin_lessons())
    assert problems == [f"SYNOD_LESSONS is not a directory: {tmp_path / 'nowhere'}"]


def test_custom_lessons_are_found_by_either_suffix_in_any_case(tmp_path: Path) -> None:
    (tmp_path / "one.YML").write_text(VALID_LESSON)
    (tmp_path / "notes.txt").write_text("later")
    lessons, problems = known_lessons(str(tmp_path))
    assert ("one" in lessons, problems) == (True, [])


def test_valid_lesson_is_recorded() -> None:
    recording = record_lesson(parse_lesson(VALID_LESSON, "one.yaml"))
    question = recording.steps[1].question
    assert question is not None
    assert question.right == 0
    assert [one["command"]["type"] for one in recording.commands] == ["propose-value"]


def test_wait_is_a_synonym_of_until() -> None:
    with_wait = parse_lesson(VALID_LESSON.replace("until:", "wait:"), "one.yaml")
    assert record_lesson(with_wait) == record_lesson(parse_lesson(VALID_LESSON, "one.yaml"))


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ('{decision: ""}', "{decision: blue}", 'line 8: The claim is false at 0.000 s. Expected "decision: blue"'),
        ("learned: true", "leader: true", 'line 11: Timed out after 20 s. Expected "leader: true", but observed false.'),
        ("learned: true", "learnt: true", 'line 11: Unknown condition "learnt". Did you mean "learned"?'),
        ("node: p1", "node: p9", 'line 10: Command rejected: Node "p9" not found. Available nodes: p1, p2, a1,'),
        ("propose-value", "propose", "line 10: Invalid command: "),
        ("$down", "$nobody", "line 12: Unknown symbol $nobody."),
        ("decision: green}", "decision: blue}", "line 14: Exactly one answer must be correct (got 2)."),
        ("{decision: blue}}\n", "{decision: red}}\n", "line 14: Exactly one answer must be correct (got 0)."),
        ("about: A vote.", "about: {fr: Un vote.}", "line 4: about must include en and may only use en, zh (got fr)."),
        ('{decision: ""}', "{empty: c99}", 'line 8: empty: Node "c99" not found.'),
        ("learned: true", "no_longer_leads: s99", 'line 11: no_longer_leads: Node "s99" not found.'),
        ("{decision: green}", "{decision: green, down: a9}", 'line 16: down: Node "a9" not found.'),
        ('claim: {decision: ""}', "look: {machine: [a1, a9]}", 'line 8: Node "a9" not found.'),
        ('claim: {decision: ""}', "quote: Hello", "line 8: The field quote is not supported"),
        ("    let: {who: $down}", "    wait: {learned: true}", "line 12: wait and until are synonyms"),
        ("{who: $down}", "{leader: $down}", "line 12: $leader is a built-in symbol."),
        ("- say: Blue.\n   ", "-", "line 17: Every lesson step needs a say field."),
        ("title: One", "titel: One", 'one.yaml, line 3: unknown field titel; see file:'),
        (
            "scenario: single-decree",
            "cluster:\n  protocol: raft\n  replicas: 3\n  initial:\n    s1: {term: 1}\n    s2: {trem: 1}",
            "line 10: unknown field cluster.initial.s2.trem",
        ),
        ("format: 1", "format: 2", "line 1: format must be one of: 1"),
        ("single-decree", "nowhere", "one.yaml, line 5: Scenario 'nowhere' not found."),
        ("    ask: Who wins?\n", "", "line 9: ask and answers must be used together."),
        ("scenario: single-decree\n", "", "line 1: A lesson needs either a scenario or a cluster"),
        ("steps:", "cluster: {protocol: raft, replicas: 3}\nsteps:", "line 6: A lesson needs either a scenario"),
        ("scenario: single-decree", "cluster: {protocol: raft, replicas: 3, switches: [oops]}", "line 5: "),
        ("scenario: single-decree", "cluster: {protocol: raft, replicas: 3, workload: {oops: 1}}", "line 5: "),
        (
            'claim: {decision: ""}',
            "look:\n      messages:\n        - prepare\n        - prepar",
            'line 11: Unknown message type "prepar". Available types: accept, ',
        ),
        (
            'claim: {decision: ""}',
            "look:\n      groups:\n        - {label: A, machine: a1}\n        - {label: B, machine: a9}",
            'line 11: Node "a9" not found.',
        ),
        ('claim: {decision: ""}', "look: {groups: [{label: A, machine: $promisers(p9)}]}", 'line 8: Node "p9" not found.'),
        ('claim: {decision: ""}', "look: {groups: [{label: {zh: 甲}, machine: a1}]}", "line 8: label must include en"),
        ('claim: {decision: ""}', "title: {zh: 甲}", "line 8: title must include en"),
        ('claim: {decision: ""}', "watch: {zh: 甲}", "line 8: watch must include en"),
        ('claim: {decision: ""}', "exercise: {zh: 甲}", "line 8: exercise must include en"),
        ("say: Green.,", "say: Green., feedback: {zh: 甲},", "line 16: feedback must include en"),
        ("$down", "$ballot(p2)", 'line 12: Node "p2" has no ballot.'),
        ("$down", "$candidate", "line 12: There is no candidate."),
        ("scenario:", "scenario", "one.yaml, line 6: invalid YAML: could not find expected ':'."),
    ],
)  # fmt: skip
def test_error_names_the_line_and_the_cause(old: str, new: str, expected: str) -> None:
    assert old in VALID_LESSON
    assert expected in error_of(VALID_LESSON.replace(old, new, 1))


@pytest.mark.parametrize(
    ("text", "status", "expected"),
    [
        (VALID_LESSON, 0, "3 steps, all true"),
        (VALID_LESSON.replace('{decision: ""}', "{decision: red}"), 1, 'Expected "decision: red"'),
        ("steps: 3", 2, "line 1: "),
    ],
)
def test_check_command_sets_the_exit_status(tmp_path: Path, text: str, status: int, expected: str) -> None:
    file = tmp_path / "one.yaml"
    file.write_text(text)
    result = CliRunner().invoke(lesson, ["check", str(file)])
    assert (result.exit_code, expected in result.output) == (status, True), result.output


def test_documented_example_and_its_error_message_are_accurate(tmp_path: Path) -> None:
    page = (Path(__file__).parents[2] / "docs/reference/scripts.md").read_text()
    example = page.partition("```yaml\n")[2].partition("```")[0]
    assert len(record_lesson(parse_lesson(example, "first.yaml")).steps) == 2
    with pytest.raises(ScriptError) as caught:
        record_lesson(parse_lesson(example.replace("leader: false", "leader: true"), "first.yaml"))
    assert caught.value.sentence in page


@pytest.mark.parametrize(
    ("blue", "green", "outcome"),
    [
        ("", "correct: true", 1),
        ("correct: true, when: {decision: blue}", "when: {decision: green}", 0),
        ("when: {}", "when: {decision: green}", 0),
        ("", "", 'Mark one answer with "correct: true"'),
        ("correct: true", "correct: true", "Exactly one answer must be correct (got 2)"),
        ("when: {decision: blue}", "correct: true", "Exactly one answer must be correct (got 2)"),
        ("", "correct: true, when: {decision: green}", 'Expected "decision: green", but observed blue'),
    ],
)
def test_correct_answer_is_marked_or_decided_by_the_run(blue: str, green: str, outcome: int | str) -> None:
    text = VALID_LESSON.replace("when: {decision: blue}", blue).replace(
        "Green., when: {decision: green}", f"Green., {green}"
    )
    if isinstance(outcome, str):
        assert outcome in error_of(text)
    else:
        question = record_lesson(parse_lesson(text, "one.yaml")).steps[1].question
        assert question is not None
        assert question.right == outcome

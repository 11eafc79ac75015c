"""Reading demo files, and choosing the run that a demo plays on."""

from __future__ import annotations

from pathlib import Path

import pytest

from app.formats.talk import StepChart, StepDiagram
from app.teaching.demos.demo import parse_demo
from app.teaching.demos.library import load_demos
from app.teaching.recordings.comparisons import comparison_of
from app.teaching.recordings.demos import record_demo
from app.teaching.script.errors import ScriptError
from app.teaching.script.schema import Conclusion, Step
from tests.teaching.harness import demo_of, play

RELEASED_FORMAT = """\
id: mine
title: Mine
about: A demo as release 1.1 documented it.
steps:
  - wait: &ready {leader: true}
    within_s: 20
  - let: {old: $leader, zone: $leader_zone}
    say: "{old} leads from {zone}."
    rest_s: 1
  - do: {type: kill-node, node: $old}
    wait: {leader_other_than: $old}
  - wait: {<<: *ready, empty: "c1,c2", nobody_leads: false}
"""


def test_demo_in_the_released_format_still_plays() -> None:
    assert not play(parse_demo(RELEASED_FORMAT, "mine.yaml")).violations


def test_empty_notes_are_no_notes() -> None:
    assert (
        parse_demo(RELEASED_FORMAT + "    notes:\n", "a.yaml").demo
        == parse_demo(RELEASED_FORMAT, "a.yaml").demo
    )


def test_steps_become_charts_diagrams_and_live_slides() -> None:
    steps = """\
  - {say: Writes., chart: writes, span_s: 2}
  - {say: Messages., diagram: true}
  - {say: Try it., live: [{type: restart-node, node: $old}]}
"""
    talk = record_demo(parse_demo(RELEASED_FORMAT + steps, "mine.yaml")).talk
    chart, diagram, live = talk.steps[-3:]
    assert (chart.chart, diagram.diagram) == (StepChart("writes", span_us=2_000_000), StepDiagram())
    assert live.actions == [{"type": "restart-node", "node": "s4"}]


def test_documented_example_plays() -> None:
    page = (Path(__file__).parents[2] / "docs/reference/scripts.md").read_text("utf-8")
    example = page.partition("## Talks")[2].partition("```yaml\n")[2].partition("```")[0]
    assert not play(parse_demo(example, "example.yaml")).violations


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("title: Mine", "title:\xa0Mine", "line 2.*no-break spaces"),
        ("    rest_s", "    \xa0rest_s", "line 9.*no-break spaces"),
        ("say:", "sya:", r"line 8.*sya"),
        ("rest_s: 1", "rest_s: -1", r"line 9.*rest_s"),
        ("title: Mine\n", "", "title"),
        ("title: Mine", "title: Mine\nspeed: 5", r"line 3.*speed"),
        ("title: Mine", "title: Mine\nshows: map", r"line 3.*shows"),
        ("leader_other_than", "leader_othre_than", 'line 11: Unknown condition "leader_othre_than"'),
        ("rest_s: 1", "ask: Why?", "line 9: The field ask is not supported"),
        ("rest_s: 1", "experiment: speed", "line 9.*experiment"),
        ("within_s: 20", "experiment: security", "line 6.*needs a caption"),
        ("rest_s: 1", "conclusion: {verdict: better, say: Good}", "line 9.*needs an .experiment"),
        ("rest_s: 1", "chart: requests", "line 9.*one of: writes, write-latency"),
        ("rest_s: 1", "span_s: 5", "line 7.*span_s"),
        ("within_s: 20", "diagram: true", "line 5.*can have one of"),
        ("steps:", "steps: []\nrest:", r"line 4.*steps"),
        ("steps:", "steps", "mine.yaml, line 5: invalid YAML"),
        (RELEASED_FORMAT, "", "mine.yaml"),
    ],
)
def test_invalid_file_is_rejected(old: str, new: str, message: str) -> None:
    with pytest.raises(ScriptError, match=message):
        parse_demo(RELEASED_FORMAT.replace(old, new, 1), "mine.yaml")


def test_conclusion_must_agree_with_the_verdict() -> None:
    def step(verdict: str) -> Step:
        return Step(experiment="performance", conclusion=Conclusion(verdict, "Slower in {count} of {runs}"))

    assert comparison_of(step("worse"), 0).conclusion["en"] == "Slower in 20 of 20"
    with pytest.raises(ScriptError, match='verdict is "worse"'):
        comparison_of(step("better"), 0)


def test_invalid_file_is_logged_and_skipped(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    (tmp_path / "mine.yaml").write_text(RELEASED_FORMAT)
    (tmp_path / "bad.yaml").write_text("steps: 3")
    assert list(load_demos([tmp_path, tmp_path / "missing"])) == ["mine"]
    assert "bad.yaml, line 1" in caplog.text


@pytest.mark.parametrize(
    ("command", "shows", "topic"),
    [
        ("submit-manifest", "", "pods"),
        ("kill-node", "", "votes"),
        ("submit-tasks", "votes", "votes"),
    ],
)
def test_topic_defaults_to_pods_for_workloads(command: str, shows: str, topic: str) -> None:
    assert demo_of({"do": {"type": command}}, shows=shows).localized("en")["shows"] == topic

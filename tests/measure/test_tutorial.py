"""The tables in the design tutorial are what its commands print."""

from __future__ import annotations

import re
import shlex
from pathlib import Path

import pytest

from app.cli.measure import split_values
from app.experiments.measure import make_plan, report, run
from app.scenarios import load_scenario, parse_assignments

PAGE = (Path(__file__).parents[2] / "docs/tutorials/design-a-cluster.md").read_text("utf-8")
EXAMPLES = re.findall(r"```sh manual\nsynod measure (.+)\n```\n\n```text\n([^`]+)```", PAGE)


def test_every_table_follows_its_command():
    assert len(EXAMPLES) == PAGE.count("```text") > 0


@pytest.mark.slow
@pytest.mark.parametrize(("command", "text"), EXAMPLES, ids=[command.split()[0] for command, _ in EXAMPLES])
def test_table_has_the_measured_figures(command, text, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name, content in re.findall(r"```yaml (\S+)\n([^`]+)```", PAGE):
        Path(name).write_text(content, "utf-8")
    question, scenario, *words = shlex.split(command)
    options = list(zip(words[::2], words[1::2], strict=True))
    fixed, lists = (
        parse_assignments(text for name, text in options if name == one) for one in ("--set", "--vary")
    )
    vary = {name: split_values(values) for name, values in lists.items()}
    plan = make_plan(question, load_scenario(scenario), scenario, fixed, vary, int(dict(options)["--seeds"]))
    table = report(run(plan))["table"]
    headings, *lines = (re.split(" {2,}", line) for line in text.splitlines())
    shown = [table["columns"].index(heading) for heading in headings]
    assert lines == [[line["cells"][index] for index in shown] for line in table["lines"]]

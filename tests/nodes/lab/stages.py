"""Builds a student's program for a stage of the Raft tutorial: the skeleton of `synod init`, with solved methods."""

from __future__ import annotations

import re
import shlex
import sys
from collections.abc import Iterable
from pathlib import Path

from click.testing import CliRunner
from msgspec.structs import replace

from app.cli.groups import root
from app.cli.nodes.command import test
from app.cli.nodes.options import read_options
from app.environment.release import ROOT
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import for_seed
from app.nodes.harness.report import report
from app.nodes.harness.wasm.build import prepare

TUTORIAL = ROOT / "docs" / "tutorials" / "write-your-own-raft.md"
EXTENSIONS = {"python": ".py", "go": ".go"}
# A method's signature, and its body without the docstring.
METHODS = {
    "python": re.compile(
        r'^    (?:async )?def (?P<name>\w+).*\n(?: {8}"""(?s:.*?)"""\n)?(?P<body>(?: {8}.*\n)+)', re.M
    ),
    "go": re.compile(r"^func \(r \*Raft\) (?P<name>\w+).*\n(?P<body>(?:\t.*\n)+)", re.M),
}
Edits = dict[str, str]
"""Text of the solution -> its replacement."""


def write_program(folder: Path, language: str, stage: int, edits: Edits | None = None) -> Path:
    """Write the skeleton with the stages up to `stage` solved, and return the value of `--bin`."""
    result = CliRunner().invoke(root(), ["init", str(folder), "--template", "raft", "--language", language])
    assert result.exit_code == 0, result.output
    solution = Path(__file__).with_name(f"solution{EXTENSIONS[language]}").read_text()
    bodies = {method["name"]: method["body"] for method in METHODS[language].finditer(solution)}

    def solve(method: re.Match[str]) -> str:
        body, (own_stage,) = bodies.pop(method["name"]), re.findall(r"TODO: stage (\d)", method["body"])
        return method[0].removesuffix(method["body"]) + body if int(own_stage) <= stage else method[0]

    path = folder / f"raft{EXTENSIONS[language]}"
    text = METHODS[language].sub(solve, path.read_text())
    assert not bodies, f"the skeleton lacks {list(bodies)}"
    if language == "go":
        needed = {2: 'import "slices"\n', 3: _declarations(solution)}.get(stage, "")
        text = text.replace("package main\n", f"package main\n{needed}")
    for old, new in (edits or {}).items():
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    # Python starts faster without its packages and a version manager.
    path.write_text(text.replace("#!/usr/bin/env python3", f"#!{Path(sys.executable).resolve()} -S"))
    return folder if language == "go" else path


def _declarations(solution: str) -> str:
    return solution.partition("package main\n")[2].partition("func ")[0]


def tutorial_command(stage: int, program: Path | str) -> list[str]:
    """Return the words after `synod` of the tutorial's command for a stage."""
    commands = re.findall(r"^synod (test .*--seeds \d+)$", TUTORIAL.read_text("utf-8"), re.MULTILINE)
    assert len(commands) == 3
    return [str(program) if word == "./raft.py" else word for word in shlex.split(commands[stage - 1])]


def run_seeds(program: Path, stage: int, seeds: Iterable[int], *overrides: str) -> dict:
    """Run seeds of a stage's command without shrinking. Return the first report that is not Valid, or the last."""
    words = [*tutorial_command(stage, program)[1:], "--program-timeout", "300", *overrides]
    with test.make_context("test", words) as context:
        variants = read_options(context.params)
    prepared = prepare(variants[0].program)
    for seed in seeds:
        options = replace(for_seed(variants, seed), program=prepared)
        run = LocalRun(options, seed).finish()
        result = report(options, seed, run.driver, run.observer)
        if result["verdict"] != "valid":
            break
    return result

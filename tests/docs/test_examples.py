"""Run the shell examples of the tutorials and guides against one server.

Each page gets a new `explore` run in place of the server's default run. Runs stay paused and advance by `STEP_S`
after every change, so the results do not depend on the speed of the machine. `RUN` and `BRANCH` are replaced with
the IDs of the newest run and branch. A command must succeed unless its comment says "exits with status 1". Blocks marked
`sh manual` are skipped, and `synod test` tries only `TEST_SEEDS` seeds.

A block marked `text output` must be what the last command before it prints on a terminal, with `RUN` and `BRANCH` in
place of those IDs. As in a doctest, `...` stands for any text, and the amount of white space does not matter.
That command should not change a run, because the run does not advance after it.
`--rewrite` updates the numbers in outdated blocks. The text around them may quote these, so read it afterwards.
"""

from __future__ import annotations

import doctest
import json
import os
import re
import shlex
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from itertools import pairwise
from pathlib import Path
from unittest.mock import patch

import pytest
from click.testing import CliRunner

from app.cli.groups import root
from app.environment.config import Settings
from app.i18n import translate
from app.scenarios import load_scenario
from app.teaching.lessons.library import builtin_lessons
from app.teaching.practice import generate, questions_about
from tests.docs.names import find_command, options_of
from tests.docs.parts import ROOT
from tests.patience import eventually
from tests.support.protocol_tutorial import blocks, write_tutorial_files
from tests.support.server import ServerProcess

STEP_S = 10
TEST_SEEDS = 3
OUTPUT = ("text", "output")
NUMBER = r"\d+(?:[.,]\d+)*"
PAGES = [
    page
    for section in ("tutorials", "guides")
    for page in sorted((ROOT / "docs" / section).glob("*.md"))
    if "```sh\n" in page.read_text("utf-8")
]


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ServerProcess]:
    folder = tmp_path_factory.mktemp("server")
    process = ServerProcess(folder, {"SYNOD_PLUGINS": str(write_tutorial_files(folder))})
    process.start()
    yield process
    process.stop()


def takes_run(arguments: list[str]) -> bool:
    return arguments[:2] == ["runs", "export"] or "--run" in options_of(find_command(arguments))


class Shell:
    """Executes documented command lines in the current directory. `synod` runs in this process, which is faster."""

    def __init__(self, server: ServerProcess) -> None:
        self.server = server
        self.environment = {
            "SYNOD_SERVER": server.url,
            "SYNOD_DATABASE_URL": server.environment()["SYNOD_DATABASE_URL"],
            "HOME": os.getcwd(),
            "PATH": os.pathsep.join([str(Path(sys.executable).parent), os.environ["PATH"]]),
        }
        self.default = self.run = self.branch = ""
        self.printed = ""

    def execute(self, line: str) -> None:
        line = re.sub(r"\bBRANCH\b", self.branch, re.sub(r"\bRUN\b", self.run, line))
        line = re.sub(r"^(synod test .*--seeds) \d+", rf"\1 {TEST_SEEDS} --workers 1", line)
        program, *arguments = shlex.split(line, comments=True)
        if program == "sleep":
            assert arguments == [str(STEP_S)], "the run has advanced by that much"
        elif program == "pytest":
            pass  # test_protocol_page.py runs it.
        elif program == "curl":
            response = self.server.request("GET", arguments[0].removeprefix("127.0.0.1:5000"))
            self.printed = json.dumps(response, separators=(",", ":"))
        elif program == "kubectl":
            command = [str(Path(sys.executable).parent / program), *arguments]
            self.printed = subprocess.check_output(command, env=self.environment, encoding="utf-8")
        elif [program, *arguments[:2]] == ["python", "-m", "sqlite3"]:
            # This is what that module prints.
            with closing(sqlite3.connect(arguments[2])) as database:
                self.printed = "".join(f"{row}\n" for row in database.execute(arguments[3]))
        else:
            assert program == "synod", f"cannot run {line!r}; mark its block `sh manual`"
            # These have no result in a paused run. It is checked after the run has advanced.
            is_query = re.match(r"synod kv (get|range|cas|txn) ", line)
            self.synod(arguments, status=3 if is_query else int("exits with status 1" in line))

    def synod(self, arguments: list[str], status: int) -> None:
        output = arguments[-1] if arguments[-2:-1] == [">"] else None
        arguments = arguments[:-2] if output else arguments
        explicit = {"--run", "--scenario", self.run} & set(arguments)
        if self.default and not explicit and takes_run(arguments):
            arguments = [*arguments, "--run", self.default]
        result = CliRunner().invoke(root(), arguments, env=self.environment)
        assert result.exit_code == status, (
            f"synod {shlex.join(arguments)}\n{result.output}{result.exception!r}"
        )
        self.printed = result.output
        if output:
            Path(output).write_text(result.stdout, "utf-8")
        elif arguments[:2] == ["runs", "branch"]:
            self.branch = json.loads(result.stdout)["run"]
            eventually(lambda: not self.get(self.branch)["rebuilding"], "the branch is ready")
        elif arguments[:2] == ["runs", "new"]:
            self.run = json.loads(result.stdout)["run"]
            self.default = self.default or self.run
            self.advance(self.run)
        elif re.match(r'{"at_us": \d+, "seq": \d+', result.stdout):
            run = arguments[arguments.index("--run") + 1]
            self.advance(run)
            outcome = self.get(f"{run}/commands/{json.loads(result.stdout)['seq']}")
            assert outcome["status"] in ("ok", "submitted"), f"synod {shlex.join(arguments)}: {outcome}"

    def terminal_output(self, line: str) -> str:
        """Execute a command line as if on a terminal, and return its output with placeholders for the random IDs."""
        with patch("app.cli.output.is_terminal", return_value=True):
            self.execute(line)
        text = self.printed.replace(self.branch, "BRANCH") if self.branch else self.printed
        return text.replace(self.run, "RUN")

    def advance(self, run: str) -> None:
        """Play a run to the next multiple of `STEP_S` that is at least half a step away."""
        self.server.set_playback(run, playing=False)
        until_s = (round(self.get(run)["now_us"] / 1e6 / STEP_S) + 1) * STEP_S
        self.server.set_playback(run, speed=100, until=f"{until_s}s")
        eventually(lambda: not self.get(run)["playing"], f"the run pauses at {until_s} s")

    def get(self, path: str) -> dict:
        return self.server.request("GET", f"/api/v1/runs/{path}")


def matches(documented: str, printed: str) -> bool:
    flags = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE
    return doctest.OutputChecker().check_output(documented, printed, flags)


def updated(documented: str, printed: str) -> str | None:
    """Return a block with the numbers that are printed now, or None if more than numbers has changed."""
    parts = re.split(r"(\s*\.\.\.\s*)", documented.rstrip())
    words = [
        [NUMBER.join(map(re.escape, re.split(NUMBER, word))) for word in part.split()] for part in parts[::2]
    ]
    patterns = [r"\s+".join(part) for part in words]
    if not (
        found := re.fullmatch(
            r"\s*" + ".*?".join(f"({one})" for one in patterns), printed.rstrip(), re.DOTALL
        )
    ):
        return None
    parts[::2] = found.groups()
    return re.match(r"\s*+(?!\.\.\.)|", documented)[0] + "".join(parts) + "\n"


def test_updated_block_keeps_its_omissions_if_only_numbers_differ() -> None:
    printed = "Leader   s4\nOutages  1\nDowntime 12.5 s\n"
    assert updated("Leader   s1\n...\nDowntime 3.4 s\n", printed) == "Leader   s4\n...\nDowntime 12.5 s\n"
    assert updated("...\nUptime 3.4 s\n", printed) is None


def test_documented_output_may_omit_text_only_where_it_says_so() -> None:
    printed = "Leader   s1\nOutages  1\nDowntime 3.4 s\n"
    assert matches("Leader s1\n...\nDowntime 3.4 s\n", printed)
    assert not matches("Leader s1\nDowntime 3.4 s\n", printed)
    assert not matches("...\nDowntime 3.5 s\n", printed)


def test_examples_omit_an_optional_run_argument() -> None:
    """A reader who pastes the placeholder gets an error."""
    for page in PAGES:
        for words in re.findall(r"^synod ((?:\w[\w-]* )+)RUN\b", page.read_text("utf-8"), re.MULTILINE):
            assert "--run" not in options_of(find_command(words.split())), f"{page.name}: synod {words}RUN"


@pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)
def test_examples_work_in_powershell_and_whoever_leads(page: Path) -> None:
    scripts = [text for language, name, text in blocks(page) if (language, name) == ("sh", "")]
    for line in "".join(scripts).splitlines():
        assert not re.search(r"^export |^\w+=|[$`\\~<]|&&|'RUN'", line), line
        if "--run" not in line:
            assert not re.search(r"\b(kill|partition|isolate) s\d", line), line


def test_storage_guide_has_the_database_of_each_system(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("XDG_DATA_HOME", "SYNOD_DATABASE_URL"):
        monkeypatch.delenv(name, raising=False)
    text = (ROOT / "docs/guides/storage.md").read_text("utf-8")
    paths = dict(re.findall(r'^\| (\w+).* \| `"?(.+?)"?` \|', text, re.MULTILINE))
    path = paths[{"darwin": "macOS", "win32": "Windows"}.get(sys.platform, "Linux")]
    expanded = os.path.expanduser(os.path.expandvars(path.replace("$env:", "$")))
    assert Settings().database == f"sqlite:///{expanded}"


def quotation_in(page: Path) -> str:
    (quotation,) = re.findall(r"^> (.+)", page.read_text("utf-8"), re.MULTILINE)
    return quotation


def test_practice_guide_quotes_its_question() -> None:
    page, question = ROOT / "docs/guides/practice.md", generate("election", 7)
    logs = [" ".join(map(str, replica["log"])) for replica in question.situation.initial.values()]
    assert re.findall(r"`([\d ]+)`", page.read_text("utf-8")) == logs
    assert quotation_in(page) in question.explanation


def test_textbook_guide_quotes_the_answer_to_its_state(tmp_path: Path) -> None:
    page, scenario = ROOT / "docs/guides/textbook.md", tmp_path / "state.yaml"
    _, _, text = next(blocks(page))
    scenario.write_text(text, "utf-8")
    assert quotation_in(page) in questions_about(load_scenario(str(scenario)))[0].explanation


def test_site_guide_shows_the_report_of_a_build() -> None:
    """A build takes too long for this module, so format only its message."""
    (documented,) = [text for _, name, text in blocks(ROOT / "docs/guides/site.md") if name == "output"]
    lessons = len(builtin_lessons())
    report = translate("cli-site-written-live", lessons=lessons, demos=2, directory="public", megabytes=1)
    assert matches(documented, f"{report}\npython3")


@pytest.mark.slow
@pytest.mark.parametrize("file", PAGES, ids=lambda page: page.stem)
def test_documented_commands_succeed(
    file: Path,
    server: ServerProcess,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    pytestconfig: pytest.Config,
) -> None:
    monkeypatch.chdir(tmp_path)
    shell = Shell(server)
    shell.execute("synod runs new explore")
    outdated = []
    for (language, name, text), following in pairwise([*blocks(file), ("", "", "")]):
        if following[:2] == OUTPUT:
            assert (language, name) == ("sh", ""), "output must follow commands that this test runs"
            *setup, command = text.splitlines()
            for line in setup:
                shell.execute(line)
            printed = shell.terminal_output(command)
            if matches(block := following[2], printed):
                continue
            if pytestconfig.getoption("--rewrite") and (new := updated(block, printed)):
                page = file.read_text("utf-8").replace(f"output\n{block}```", f"output\n{new}```", 1)
                file.write_text(page, "utf-8")
            else:
                outdated.append(
                    f"{file.name} has outdated output. --rewrite updates its numbers. `{command}` prints:\n{printed}"
                )
        elif language == "sh" and name != "manual":
            for line in text.splitlines():
                shell.execute(line)
        elif language != "sh" and name and (language, name) != OUTPUT:
            Path(name).write_text(text, "utf-8")
    if outdated:
        pytest.fail("\n".join(outdated), pytrace=False)

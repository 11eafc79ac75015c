"""Keys, names and files cannot control the terminal, or pass for another line of output."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from unittest.mock import patch

import pytest
from click.testing import CliRunner

from app import ROOT, create_app
from app.cli.groups import root
from app.cli.output import escaped, one_line
from tests.cli.serving import serving
from tests.web.conftest import settings

TEXT = "k\x1b[2J\x9b\r\u202e\nforged"


@pytest.mark.inventory
def test_commands_print_only_through_the_output_module() -> None:
    direct = re.compile(r"click\.s?echo\(|(?<![\w.])print\(|sys\.std(out|err)(\.buffer)?\.write")
    files = {path.relative_to(ROOT).as_posix(): path for path in (ROOT / "app/cli").rglob("*.py")}
    assert [name for name, path in files.items() if direct.search(path.read_text("utf-8"))] == [
        "app/cli/output.py"
    ]


def test_only_control_characters_are_spelled_out() -> None:
    assert one_line(TEXT) == r"k\x1b[2J\x9b\r\u202e\nforged"
    assert escaped(text := "键\u3000é 👩\u200d💻\t\\n\n") == text


@pytest.fixture(scope="module")
def terminal(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Callable[[str], str]]:
    """Yield a function that returns the output of a command line. RUN has written `TEXT` as a key and a value."""
    folder = tmp_path_factory.mktemp("text")
    events = [
        {"process": 0, "type": kind, "f": "read", "key": TEXT, "value": TEXT} for kind in ("invoke", "ok")
    ]
    (folder / "history.json").write_text(json.dumps(events))
    app = create_app(settings(folder))
    with serving(app) as url, pytest.MonkeyPatch.context() as monkeypatch:
        monkeypatch.chdir(folder)
        client = app.test_client()
        runs = [
            client.post("/api/v1/runs", json={"scenario": "explore", "playing": False}).json["run"]
            for _ in "ab"
        ]
        command = {"type": "put-key", "client": "w1", "key": TEXT, "value": TEXT}
        client.post(f"/api/v1/runs/{runs[0]}/commands", json={"id": "a", "command": command})
        for run in runs:
            client.post(f"/api/v1/runs/{run}/pace", json={"until": "15s", "speed": 100, "wait": True})
        client.get(f"/api/v1/runs/{runs[0]}/summary")

        def output_of(line: str) -> str:
            arguments = line.replace("RUN", runs[0]).replace("OTHER", runs[1]).split()
            with patch("app.cli.output.is_terminal", return_value=True):
                return CliRunner().invoke(root(), arguments, env={"SYNOD_SERVER": url}, color=True).output

        yield output_of


@pytest.mark.slow
@pytest.mark.parametrize(
    "line",
    [
        "runs list",
        "runs show RUN",
        "runs log RUN --type command-taken,operation-invoked",
        "runs diff RUN OTHER",
        "runs repeat RUN --seeds 0 --seed 1",
        "runs export RUN --entries -",
        "check history.json --model register",
    ],
)
def test_user_text_stays_text(terminal: Callable[[str], str], line: str) -> None:
    printed = terminal(line)
    assert "[2J" in printed
    assert not re.search("[\x1b\x9b\r\u202e]", printed)
    # A quoted cell of a CSV file may have several lines.
    assert "export" in line or "\nforged" not in printed

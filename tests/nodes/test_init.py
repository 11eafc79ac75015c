"""`synod init` writes a node that passes, and keeps the user's files."""

import os
import shlex
import sys
from pathlib import Path

import pytest
from click.testing import CliRunner

from app.cli.groups import root
from app.cli.nodes.init import LIBRARIES
from tests.nodes.rig import node_js
from tests.support.required import runs_node_programs


@pytest.fixture(autouse=True)
def empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def synod(*arguments):
    return CliRunner().invoke(root(), arguments)


@pytest.mark.sweep
@pytest.mark.parametrize("arguments", [(), ("my nodes/first", "--language", "javascript")], ids=["py", "js"])
@runs_node_programs
def test_printed_command_passes(arguments, monkeypatch):
    interpreters = [str(Path(program).parent) for program in (sys.executable, node_js())]
    monkeypatch.setenv("PATH", os.pathsep.join([*interpreters, os.environ["PATH"]]))
    Path("package.json").write_text('{"type": "module"}')
    _, *words = shlex.split(synod("init", *arguments).stdout.splitlines()[-1])
    result = synod(*words, "--node-count", "1", "--program-timeout", "300")
    assert result.exit_code == 0, result.output


def test_existing_files_are_kept():
    for name in ("node.py", "synod_node.py"):
        Path(name).write_text("mine")
    assert synod("init").stdout.splitlines()[:2] == [
        "Kept synod_node.py, which differs from this version of the library. To replace it, add --update-library",
        "Kept node.py, which already exists",
    ]
    assert Path("node.py").read_text() == Path("synod_node.py").read_text() == "mine"


def test_update_replaces_only_the_library():
    for name in ("node.py", "synod_node.py"):
        Path(name).write_text("mine")
    synod("init", "--update-library")
    assert Path("node.py").read_text() == "mine"
    assert Path("synod_node.py").read_bytes() == (LIBRARIES / "synod_node.py").read_bytes()
    assert "synod_node.py is up to date" in synod("init").stdout


def test_file_in_place_of_the_folder_is_an_error():
    Path("taken").touch()
    result = synod("init", "taken")
    reason = "No such file or directory" if os.name == "nt" else "Not a directory"
    assert (result.exit_code, result.stderr) == (2, f"Cannot write taken{os.sep}synod_node.py: {reason}.\n")

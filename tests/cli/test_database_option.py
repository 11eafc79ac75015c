"""Every command that opens the database accepts --database."""

from __future__ import annotations

import inspect
import json
from collections.abc import Iterator
from pathlib import Path
from types import CodeType
from typing import Any

import pytest
from click.testing import CliRunner

from app import create_app
from app.cli.database import open_database
from app.cli.groups import load, root
from app.cli.tree import GROUP, walk
from app.environment.config import Settings
from app.history.archive import Archive
from app.history.database import Database
from tests.history.conftest import Recording


def names_in(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from names_in(constant)


def reachable(function: Any, found: set[Any]) -> set[Any]:
    """Return the functions of `app.cli` that a function refers to, directly or indirectly."""
    function = inspect.unwrap(function)
    if function not in found:
        found.add(function)
        for value in map(function.__globals__.get, names_in(function.__code__)):
            if inspect.isfunction(value) and value.__module__.startswith("app.cli"):
                reachable(value, found)
    return found


def test_exactly_the_commands_that_open_the_database_have_the_option() -> None:
    commands = {path: load(path) for path, source in walk() if source != GROUP}
    target = inspect.unwrap(open_database)
    opening = {path for path, command in commands.items() if target in reachable(command.callback, set())}
    accepting = {
        path for path, command in commands.items() if any("--database" in one.opts for one in command.params)
    }
    assert {"search", "runs verify", "class-results"} <= opening
    assert accepting == opening | {"class"}


@pytest.mark.sweep
@pytest.mark.parametrize("line", ["runs", "runs list", "verify r1"])
def test_option_overrides_the_environment(tmp_path: Path, line: str) -> None:
    url, other = (f"sqlite:///{tmp_path / name}" for name in ("chosen.db", "other.db"))
    database = Database(url)
    database.upgrade()
    recording = Recording(Archive(database, 1 << 40))
    recording.advance(100_000)
    recording.flush()
    database.dispose()
    arguments = [*line.split(), "--json", "--database", url]
    for result in (
        CliRunner().invoke(root(), arguments, env={"SYNOD_DATABASE_URL": other}),
        create_app(Settings(database_url=other)).test_cli_runner().invoke(args=arguments),
    ):
        assert result.exit_code == 0, result.output
        printed = json.loads(result.stdout)
        assert printed["identical"] if line == "verify r1" else [run["run"] for run in printed] == ["r1"]
    assert not (tmp_path / "other.db").exists()


@pytest.mark.parametrize("url", ["", "synod.db", "mysql://host/name", "postgresql://host:port/name"])
def test_invalid_url_is_invalid_input(url: str) -> None:
    result = CliRunner().invoke(root(), ["runs", "list", "--database", url])
    assert result.exit_code == 2, result.output
    assert "--database" in result.stderr
    assert "sqlite:///PATH" in result.stderr

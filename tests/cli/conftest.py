"""Fixtures that run commands in this process."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from click.testing import Result
from flask import Flask

from app import create_app
from tests.web.conftest import settings


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Flask]:
    app = create_app(settings(tmp_path))
    yield app
    app.extensions["synod"].stop()


@pytest.fixture
def cli(app: Flask) -> Any:
    """Return a function that runs a command: `cli("simulate", "classroom")`."""

    def run(*arguments: str, stdin: str | None = None) -> Result:
        return app.test_cli_runner().invoke(args=list(arguments), input=stdin)

    return run

"""Handle a missing tool or data set."""

import os
import shutil
import sys
from typing import NoReturn

import pytest


def missing(message: str) -> NoReturn:
    """Skip the test, or fail it under `.ci/run`, which must run every test."""
    if os.environ.get("TEST_REQUIRE_ALL"):
        pytest.fail(message)
    pytest.skip(message, allow_module_level=True)


def require_git() -> None:
    """Skip the test, or the module that is being imported, if Git is not installed."""
    if shutil.which("git") is None:
        missing("needs Git")


def require_unix(reason: str) -> None:
    """Skip the test, or the module that is being imported, on Windows."""
    if sys.platform == "win32":
        pytest.skip(f"needs Unix: {reason}", allow_module_level=True)


def needs_unix(reason: str) -> pytest.MarkDecorator:
    """Return a mark that skips a test on Windows."""
    return pytest.mark.skipif(sys.platform == "win32", reason=f"needs Unix: {reason}")


NODE_PROGRAMS = "node programs run only on Linux and macOS"
runs_node_programs = needs_unix(NODE_PROGRAMS)

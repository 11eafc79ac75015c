"""Handle a missing tool or data set."""

import os
from typing import NoReturn

import pytest


def missing(message: str) -> NoReturn:
    """Skip the test, or fail it under `.ci/run`, which must run every test."""
    (pytest.fail if os.environ.get("TEST_REQUIRE_ALL") else pytest.skip)(message)

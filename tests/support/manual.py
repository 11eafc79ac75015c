"""The fixture `built_manual`. Import it into a test module to use it."""

import os
from pathlib import Path

import pytest

from app.environment import manual


@pytest.fixture(scope="session")
def built_manual() -> Path:
    """Return the manual's folder, which `make test` builds first."""
    if not manual.is_built():
        (pytest.fail if os.environ.get("TEST_REQUIRE_ALL") else pytest.skip)("needs `make manual`")
    return manual.BUILT

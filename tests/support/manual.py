"""The fixture `built_manual`. Import it into a test module to use it."""

from pathlib import Path

import pytest

from app.environment import manual
from tests.support.required import missing


@pytest.fixture(scope="session")
def built_manual() -> Path:
    """Return the manual's folder, which `make test-slow` builds first."""
    if not manual.is_built():
        missing("needs `make manual`")
    return manual.BUILT

import pytest

from tests.nodes.rig import install, path_with_go
from tests.support.required import missing


@pytest.fixture
def folder(tmp_path):
    """Return a folder with the libraries and the programs."""
    return install(tmp_path / "nodes")


@pytest.fixture
def go(common_directory, monkeypatch):
    """Put Go into PATH, and share compiled modules between workers, outside the user's cache."""
    if (path := path_with_go()) is None:
        missing("needs Go 1.21 or newer")
    monkeypatch.setenv("PATH", path)
    monkeypatch.setattr("platformdirs.user_cache_path", lambda *_, **__: common_directory / "go-modules")

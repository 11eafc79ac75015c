import pytest

from tests.nodes.rig import install, path_with_go
from tests.support.required import missing


@pytest.fixture
def folder(tmp_path):
    """Return a folder with the libraries and the programs."""
    return install(tmp_path / "nodes")


@pytest.fixture
def go(tmp_path_factory, monkeypatch):
    """Put Go into PATH, and keep compiled modules out of the user's cache."""
    if (path := path_with_go()) is None:
        missing("needs Go 1.21 or newer")
    monkeypatch.setenv("PATH", path)
    monkeypatch.setattr(
        "platformdirs.user_cache_path", lambda *_, **__: tmp_path_factory.getbasetemp() / "cache"
    )

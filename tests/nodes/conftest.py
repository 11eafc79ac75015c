import pytest

from tests.nodes.rig import install


@pytest.fixture
def folder(tmp_path):
    """Return a folder with the libraries and the programs."""
    return install(tmp_path / "nodes")

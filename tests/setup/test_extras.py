"""The advice on a missing extra names the declared requirement and the tool that installed Synod."""

import sys
import tomllib

import pytest

from app.environment.extras import EXTRAS, install_command
from app.environment.release import ROOT


def test_every_extra_has_its_declared_requirement():
    declared = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["optional-dependencies"]
    for extra, requirements in declared.items():
        assert EXTRAS[extra] in [requirement.partition(";")[0] for requirement in requirements]
    assert EXTRAS.keys() == declared.keys()


@pytest.mark.parametrize(
    ("tool", "start"),
    [
        ("pipx", "pipx inject synod"),
        ("uv", "uv pip install --python '/my env/python'"),
        ("pip", "'/my env/python' -m pip install"),
    ],
)
def test_command_suits_the_installation(tool, start, tmp_path, monkeypatch):
    environment = tmp_path / "synod"
    environment.mkdir()
    if tool == "pipx":
        (environment / "pipx_metadata.json").touch()
    monkeypatch.setattr(sys, "prefix", str(environment))
    monkeypatch.setattr(sys, "executable", "/my env/python")
    monkeypatch.setattr("app.environment.extras.find_spec", lambda name: object() if tool == "pip" else None)
    quote = '"' if sys.platform == "win32" else "'"
    assert install_command("wasm") == f"{start} 'wasmtime~=51.0'".replace("'", quote)

"""Advice on installing Synod's optional dependencies."""

from __future__ import annotations

import os
import shlex
import subprocess
import sys
import sysconfig
from importlib.util import find_spec
from pathlib import Path

EXTRAS = {"postgres": "psycopg[binary]~=3.3", "dask": "distributed>=2026.1", "wasm": "wasmtime~=51.0"}
"""The requirement of each extra in `pyproject.toml`."""


def install_command(extra: str) -> str:
    """Return the shell command that adds an extra to this installation. Those of pipx and uv have no pip."""
    environment, requirement = Path(sys.prefix), EXTRAS[extra]
    if sysconfig.get_platform() == "win-arm64":
        requirement = requirement.replace("[binary]", "")  # psycopg has no binary package there.
    if (environment / "pipx_metadata.json").exists():
        words = ["pipx", "inject", environment.name]
    elif find_spec("pip") is None:
        words = ["uv", "pip", "install", "--python", sys.executable]
    else:
        words = [sys.executable, "-m", "pip", "install"]
    if os.name == "nt":
        return f'{subprocess.list2cmdline(words)} "{requirement}"'
    return shlex.join([*words, requirement])

"""Build hook: builds the front end and the manual, records the lessons and moves everything under the package `synod/`.

A checkout has `app`, `migrations`, `static` and `templates` at the top level. Installed that way, they would shadow
a user's own `app`, so the wheel puts them inside `synod` and rewrites their imports. An sdist is the checkout with
the front end and the manual built and the commit recorded, so installing it needs only Python.
"""

from __future__ import annotations

import ast
import json
import os
import re
import runpy
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

PACKAGE = "synod"
PAGE, MANUAL = "static/dist/alone/page.js", "static/manual/index.html"
OWN = ("app", "wsgi")
"""Modules that are top-level in a checkout and inside the package in a wheel."""
PARTS = ("app", "migrations", "templates", "static/dist", "static/manual", "wsgi.py")
RECORDING_NEEDS = ("fluent-runtime", "jsonpatch", "msgspec", "pyyaml", "zstandard")
FRONT_END = runpy.run_path(str(Path(__file__).parent / "app/environment/front_end.py"))
MAIN = "import sys\n\nfrom synod import main\n\nif __name__ == '__main__':\n    sys.exit(main())\n"


class Hook(BuildHookInterface[Any]):
    """The hatchling hook for both sdist and wheel."""

    @property
    def root_path(self) -> Path:
        """The checkout, or an unpacked sdist."""
        return Path(self.root)

    @property
    def is_unpacked(self) -> bool:
        """Whether this is an unpacked sdist, whose front end is already built."""
        return (self.root_path / "PKG-INFO").exists()

    def dependencies(self) -> list[str]:
        """Require what recording needs. A checkout also needs the manual's generator, and Node.js if none suits."""
        project = tomllib.loads((self.root_path / "pyproject.toml").read_text("utf-8"))
        required = [name for name in project["project"]["dependencies"] if name.startswith(RECORDING_NEEDS)]
        if self.is_unpacked:
            return required
        groups = project["dependency-groups"]
        return [
            *required,
            *groups["manual"],
            *(() if FRONT_END["system_npm"](self.root_path) else groups["node"]),
        ]

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Prepare the files that go into the archive."""
        if version == "editable":
            return
        root, made = self.root_path, self.root_path / ".build" / "package" / PACKAGE
        if not self.is_unpacked:
            if not is_built(root, PAGE):  # A server may be using it.
                FRONT_END["build"](root)
            build_manual(root)
        shutil.rmtree(made.parent, ignore_errors=True)
        made.mkdir(parents=True)
        number, commit = runpy.run_path(str(root / "app/environment/release.py"))["release"]()
        (made / "build.json").write_text(json.dumps({"version": number, "commit": commit}) + "\n", "utf-8")
        if self.target_name == "sdist":
            build_data["force_include"][str(made / "build.json")] = "build.json"
        else:
            lay_out(root, made)
            record_lessons(made)
            build_data["force_include"][str(made)] = PACKAGE


def lay_out(root: Path, package: Path) -> None:
    """Copy the runtime files into the package layout."""
    for part in PARTS:
        source, target = root / part, package / part
        if source.is_dir():
            shutil.copytree(source, target, ignore=shutil.ignore_patterns("__pycache__", "*.pyc"))
        elif part != "static/manual":
            shutil.copy(source, target)
    shutil.copy(root / "synod.py", package / "__init__.py")
    for module in (root / "app" / "public").glob("*.py"):
        shutil.copy(module, package)
    (package / "__main__.py").write_text(MAIN)
    (package / "py.typed").touch()
    for path in package.rglob("*.py"):
        path.write_bytes(renamed(path.read_text("utf-8")).encode())


def record_lessons(package: Path) -> None:
    """Record the built-in lessons with the package's own code, whose hash names the recordings."""
    command = [sys.executable, "-B", "-m", f"{PACKAGE}.app.teaching.recordings"]
    # pipx sets PYTHONSAFEPATH, with which `-m` ignores the working directory.
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONSAFEPATH"}
    subprocess.run(command, cwd=package.parent, env=environment, check=True)


def renamed(source: str) -> str:
    """Rewrite a module's imports of `OWN` to the package, keeping its line numbers."""
    lines = source.split("\n")
    for node in ast.walk(ast.parse(source)):
        names = []
        if isinstance(node, ast.ImportFrom) and not node.level:
            names = [node.module or ""]
        elif isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
            unnamed = [alias.name for alias in node.names if alias.asname is None]
            assert not any(name.split(".")[0] in OWN for name in unnamed), (
                f"import {unnamed}: give it a name with as"
            )
        if any(name.split(".")[0] in OWN for name in names):
            line = node.lineno - 1
            lines[line] = re.sub(
                rf"\b(from|import) ({'|'.join(OWN)})\b", rf"\1 {PACKAGE}.\2", lines[line], count=1
            )
    return "\n".join(lines)


def build_manual(root: Path) -> None:
    """Build static/manual unless it is up to date. Synod works without it, so a failure is only a warning."""
    command = [sys.executable, str(root / "manual" / "build.py")]
    if not is_built(root, MANUAL) and subprocess.run(command).returncode:
        sys.stderr.write("Warning: the manual could not be built. The installation continues.\n")


def is_built(root: Path, target: str) -> bool:
    """Return whether `make` considers a target up to date."""
    make = shutil.which("make")
    return (
        make is not None
        and subprocess.run([make, "-q", target], cwd=root, capture_output=True).returncode == 0
    )

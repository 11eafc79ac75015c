"""Decide which modules of slow tests `make test-changed` can skip, from the paths that have changed.

A module is skipped only if no changed path can affect it. A path without a rule affects every module.
"""

from __future__ import annotations

import re
import subprocess
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import NamedTuple


class Rule(NamedTuple):
    """The test modules that a change cannot affect.

    paths:      a regular expression for the whole of a changed path.
    unaffected: how these modules' paths begin, after `tests/`.
    unless:     a regular expression. A module whose source contains it is affected all the same.
    """

    paths: str
    unaffected: tuple[str, ...]
    unless: str

    def spares(self, module: str, source: str) -> bool:
        return module.removeprefix("tests/").startswith(self.unaffected) and not re.search(
            self.unless, source
        )


BACK_END = (
    *("checking/", "conformance/", "consensus/", "counterexamples/", "faults/", "hosts/", "kubeapi/"),
    *("measure/", "orchestration/", "placement/", "properties/", "search/", "simulation/", "soak/", "world/"),
    "test_earlier_releases.py",
)
RULES = (
    Rule(r"static/src/.+\.(ts|svelte|css)", (*BACK_END, "nodes/", "setup/"), r'built_page|static[/_"]'),
    Rule(r"(docs/.+|[^/]+)\.md", (*BACK_END, "browser/"), r"\.md\b|docs\b|manual|tutorial|site"),
)
TEST_MODULE = r"tests/(.+/)?test_[^/]+\.py"
"""A test module affects only itself, because shared code is in other files."""


def is_affected(module: str, source: str, path: str) -> bool:
    """Return whether a change to `path` can change the outcome of a test module."""
    if re.fullmatch(TEST_MODULE, path):
        return module == path
    return not any(re.fullmatch(rule.paths, path) and rule.spares(module, source) for rule in RULES)


def unaffected(sources: Mapping[str, str], paths: Iterable[str]) -> list[str]:
    """Return the modules that none of the paths affects. `sources` has the text of each module."""
    modules = list(sources)
    for path in paths:
        modules = [module for module in modules if not is_affected(module, sources[module], path)]
    return modules


def git(*arguments: str) -> str:
    """Return the output of a Git command. Exit with its error message if it fails."""
    done = subprocess.run(["git", *arguments], capture_output=True, encoding="utf-8", check=False)
    if done.returncode:
        raise SystemExit(f"Cannot list the changed paths. {done.stderr.strip()}")
    return done.stdout


def changed_paths(base: str) -> list[str]:
    """Return the paths that have changed since the branch left `base`, whether committed or not.

    The default for "" is the upstream branch, or HEAD if there is none. A renamed file counts under both names.
    """
    branch = git("rev-parse", "--symbolic-full-name", "HEAD").strip()
    base = base or git("for-each-ref", "--format=%(upstream)", branch).strip() or "HEAD"
    tracked = git("diff", "--name-only", "--no-renames", "-z", "--merge-base", base, "--")
    return (tracked + git("ls-files", "--others", "--exclude-standard", "-z")).split("\0")[:-1]


def skipped_modules(base: str) -> list[str]:
    """Return the modules to skip, and print how many run."""
    sources = {path.as_posix(): path.read_text("utf-8") for path in sorted(Path("tests").rglob("test_*.py"))}
    paths = changed_paths(base)
    skipped = unaffected(sources, paths)
    print(
        f"changed paths: {len(paths)}; test modules: {len(sources) - len(skipped)} of {len(sources)}",
        flush=True,
    )
    return skipped

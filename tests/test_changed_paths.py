"""`make test-changed` skips only the slow tests that the changed paths cannot affect."""

from __future__ import annotations

import runpy
import subprocess
from pathlib import Path

import pytest

from app import ROOT
from tests.support.required import require_git

CHANGED = runpy.run_path(str(ROOT / ".ci/changed.py"))
MODULES = {
    "stage": ("tests/browser/test_stage.py", ""),
    "manual": ("tests/browser/test_manual.py", "def test_it(built_manual): ..."),
    "raft": ("tests/consensus/test_raft.py", ""),
    "page": ("tests/world/test_page.py", "def test_it(built_page): ..."),
    "colours": ("tests/faults/test_colours.py", 'TOKENS = ROOT / "static" / "src" / "tokens.css"'),
    "tutorial": ("tests/measure/test_guide.py", 'GUIDE = "docs/guides/measure.md"'),
    "install": ("tests/setup/test_installed.py", ""),
    "new": ("tests/new_folder/test_it.py", ""),
}
EVERYTHING = " ".join(MODULES)


@pytest.mark.parametrize(
    ("paths", "selected"),
    [
        ("", ""),
        ("static/src/panels/Stage.svelte", "stage manual page colours new"),
        ("docs/guides/measure.md", "manual tutorial install new"),
        ("README.md", "manual tutorial install new"),
        ("tests/consensus/test_raft.py", "raft"),
        ("tests/consensus/test_deleted.py", ""),
        ("static/src/main.ts tests/consensus/test_raft.py", "stage manual raft page colours new"),
        ("static/src/main.ts README.md", "stage manual page colours tutorial install new"),
        ("static/src/main.ts app/world/host.py", EVERYTHING),
        ("app/i18n/locales/en/ui.ftl", EVERYTHING),
        ("app/nodes/libraries/README.md", EVERYTHING),
        ("docs/reference/scenario.schema.json", EVERYTHING),
        ("static/package-lock.json", EVERYTHING),
        ("tests/consensus/harness.py", EVERYTHING),
        ("tests/conftest.py", EVERYTHING),
        ("Makefile", EVERYTHING),
        ("unknown/file", EVERYTHING),
    ],
)
def test_changed_paths_select_modules(paths: str, selected: str) -> None:
    skipped = CHANGED["unaffected"](dict(MODULES.values()), paths.split())
    assert [name for name, (module, _) in MODULES.items() if module not in skipped] == selected.split()


def test_committed_edited_renamed_and_new_files_count_as_changed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    require_git()

    def git(command: str) -> None:
        identity = ("-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false")
        subprocess.run(["git", *identity, *command.split()], check=True, capture_output=True)

    monkeypatch.chdir(tmp_path)
    for name in ("same", "edited", "old"):
        Path(name).write_text(name)
    for command in (
        "init -b main",
        "add .",
        "commit -m first",
        "switch -c work",
        "mv old moved",
        "commit -m second",
    ):
        git(command)
    Path("edited").write_text("")
    Path("new file").write_text("")
    assert CHANGED["changed_paths"]("") == ["edited", "new file"]
    assert CHANGED["changed_paths"]("main") == ["edited", "moved", "old", "new file"]
    git("branch --set-upstream-to main")
    assert CHANGED["changed_paths"]("") == CHANGED["changed_paths"]("main")
    with pytest.raises(SystemExit, match="Cannot list the changed paths"):
        CHANGED["changed_paths"]("no-such-branch")

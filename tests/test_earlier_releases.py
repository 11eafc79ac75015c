"""Backward compatibility, checked with the databases, API surfaces and scripts in `shared/compat`."""

import gzip
import json
import os
import subprocess
import sys
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import pytest

from tests.patience import eventually
from tests.support.releases import releases_with
from tests.support.server import ROOT, ServerProcess


def run_check(folder: Path, *command):
    """Run a check script and fail with its output if something is missing.

    `folder` holds the database if the script starts its own server.
    """
    database = f"sqlite:///{folder / 'judge.sqlite'}"
    environment = {**os.environ, "PYTHONPATH": str(ROOT), "SYNOD_DATABASE_URL": database}
    done = subprocess.run(
        [sys.executable, *map(str, command)], cwd=ROOT, env=environment, capture_output=True, text=True
    )
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.fixture
def release(shared_dir: Path, request: pytest.FixtureRequest) -> Path:
    """Return the folder of the release that the test's parameter names."""
    return shared_dir / "compat" / request.param


def all_rebuilt(server):
    """Return whether no run is being rebuilt from its commands, as the latest one is after startup."""
    return server.request("GET", "/readyz")["rebuilding"] == 0


@pytest.mark.slow
def test_released_interfaces_still_exist(shared_dir, tmp_path):
    names = {
        name
        for release in releases_with("surface.json")
        for name in json.loads((shared_dir / "compat" / release / "surface.json").read_bytes())
    }
    (tmp_path / "surface.json").write_text(json.dumps(sorted(names)))
    run_check(tmp_path, shared_dir / "compat/surface.py", tmp_path / "surface.json")


@contextmanager
def serving(release: Path, folder: Path, class_mode: bool = False):
    """Run a server on a copy of the release's database, with its lessons."""
    folder.mkdir()
    (folder / "synod.sqlite").write_bytes(gzip.decompress((release / "synod.sqlite.gz").read_bytes()))
    lessons = release / "lessons"
    extra = {"SYNOD_LESSONS": str(lessons)} if lessons.is_dir() else {}
    server = ServerProcess(folder, extra | ({"SYNOD_CLASS_MODE": "1"} if class_mode else {}))
    server.start()
    try:
        eventually(partial(all_rebuilt, server), "the latest run has been rebuilt")
        yield server.url
    finally:
        server.stop()


@pytest.mark.slow
@pytest.mark.parametrize("release", releases_with("synod.sqlite.gz"), indirect=True)
def test_released_database_and_files_still_work(release: Path, tmp_path: Path) -> None:
    with serving(release, tmp_path / "server") as url:
        run_check(tmp_path, release.parent / "check.py", url, release / "expected.json")
        if (release / "measurements.py").exists():
            run_check(tmp_path, release / "measurements.py", url)
        if (release / "files.json").exists():
            run_check(tmp_path, release.parent / "files.py", url, release)
        if (release / "hands_on.py").exists():
            run_check(tmp_path, release / "hands_on.py", url)


@pytest.mark.slow
@pytest.mark.parametrize("release", releases_with("class.json"), indirect=True)
def test_class_of_a_release_still_works(release: Path, tmp_path: Path) -> None:
    with serving(release, tmp_path / "server", class_mode=True) as url:
        run_check(tmp_path, release.parent / "classes.py", url, release)


@pytest.mark.slow
@pytest.mark.postgres
@pytest.mark.parametrize("release", releases_with("class.json")[-1:], indirect=True)
def test_class_of_the_last_release_moves_to_postgresql(
    release: Path, tmp_path: Path, postgres_url: str
) -> None:
    token = json.loads((release / "class.json").read_bytes())["lecturer"]
    settings = {
        "CLASS_MODE": "1",
        "DATABASE_URL": postgres_url,
        "TOKEN_DRIVE": token,
        "LESSONS": release / "lessons",
    }
    server = ServerProcess(tmp_path, {f"SYNOD_{name}": str(value) for name, value in settings.items()})
    server.start()
    try:
        target = "--server", server.url, "--token", token
        run_check(tmp_path, "-m", "synod", "runs", "open", release / "synod.sqlite.gz", *target)
        run_check(tmp_path, release.parent / "classes.py", server.url, release)
    finally:
        server.stop()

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


def releases(shared_dir: Path):
    found = sorted(folder for folder in (shared_dir / "compat").iterdir() if folder.is_dir())
    assert found
    return found


def all_rebuilt(server):
    """Return whether no run is being rebuilt from its commands, as the latest one is after startup."""
    return server.request("GET", "/readyz")["rebuilding"] == 0


@pytest.mark.slow
def test_released_interfaces_still_exist(shared_dir, tmp_path):
    names = {
        name
        for release in releases(shared_dir)
        for name in json.loads((release / "surface.json").read_bytes())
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
def test_released_databases_and_files_still_work(shared_dir, tmp_path):
    for release in releases(shared_dir):
        with serving(release, tmp_path / release.name) as url:
            run_check(tmp_path, shared_dir / "compat/check.py", url, release / "expected.json")
            if (release / "measurements.py").exists():
                run_check(tmp_path, release / "measurements.py", url)
            if (release / "files.json").exists():
                run_check(tmp_path, shared_dir / "compat/files.py", url, release)
            if (release / "hands_on.py").exists():
                run_check(tmp_path, release / "hands_on.py", url)


@pytest.mark.slow
def test_class_of_a_release_still_works(shared_dir, tmp_path):
    with_class = [release for release in releases(shared_dir) if (release / "class.json").exists()]
    assert with_class
    for release in with_class:
        with serving(release, tmp_path / release.name, class_mode=True) as url:
            run_check(tmp_path, shared_dir / "compat/classes.py", url, release)

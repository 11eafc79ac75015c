"""Backward compatibility, checked with the databases, API surfaces and scripts in `shared/compat`."""

import gzip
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
    """Run a check script and return its exit status and output. The last line counts what is missing.

    `folder` holds the database if the script starts its own server.
    """
    database = f"sqlite:///{folder / 'judge.sqlite'}"
    environment = {**os.environ, "PYTHONPATH": str(ROOT), "SYNOD_DATABASE_URL": database}
    done = subprocess.run(
        [sys.executable, *map(str, command)], cwd=ROOT, env=environment, capture_output=True, text=True
    )
    return done.returncode, done.stdout + done.stderr


def releases(shared_dir: Path):
    found = sorted(folder for folder in (shared_dir / "compat").iterdir() if folder.is_dir())
    assert found
    return found


def all_rebuilt(server):
    """Return whether no run is being rebuilt from its commands, as the latest one is after startup."""
    return server.request("GET", "/readyz")["rebuilding"] == 0


@pytest.mark.slow
def test_released_interfaces_still_exist(shared_dir, tmp_path):
    for release in releases(shared_dir):
        status, output = run_check(tmp_path, shared_dir / "compat/surface.py", release / "surface.json")
        assert status == 0, output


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
def test_released_databases_still_open(shared_dir, tmp_path):
    for release in releases(shared_dir):
        with serving(release, tmp_path / release.name) as url:
            status, output = run_check(
                tmp_path, shared_dir / "compat/check.py", url, release / "expected.json"
            )
            assert status == 0, output
            if (release / "measurements.py").exists():
                status, output = run_check(tmp_path, release / "measurements.py", url)
                assert status == 0, output


@pytest.mark.slow
def test_files_saved_by_a_release_still_work(shared_dir, tmp_path):
    with_files = [release for release in releases(shared_dir) if (release / "files.json").exists()]
    assert with_files
    for release in with_files:
        with serving(release, tmp_path / release.name) as url:
            status, output = run_check(tmp_path, shared_dir / "compat/files.py", url, release)
        assert status == 0, output


@pytest.mark.slow
def test_class_of_a_release_still_works(shared_dir, tmp_path):
    with_class = [release for release in releases(shared_dir) if (release / "class.json").exists()]
    assert with_class
    for release in with_class:
        with serving(release, tmp_path / release.name, class_mode=True) as url:
            status, output = run_check(tmp_path, shared_dir / "compat/classes.py", url, release)
        assert status == 0, output

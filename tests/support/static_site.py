"""The live static site, built once per test session, on a file server that neither compresses nor rewrites."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote

import pytest
from filelock import FileLock

from app.site.files import SERVICE_WORKER
from tests.support.valid_lesson import VALID_LESSON

ROOT = Path(__file__).parents[2]
PREFIX = "class/分布式 systems"
"""Its first segment is also a page of the server."""


class FileHost(ThreadingHTTPServer):
    """Serves a folder on a free local port. sent: the path and size of each file that it has sent."""

    request_queue_size = 128

    def __init__(self, root: Path) -> None:
        super().__init__(("127.0.0.1", 0), partial(_Handler, directory=root))
        self.sent: list[tuple[str, int]] = []

    def url(self, prefix: str = "") -> str:
        """Return the URL of a folder."""
        return f"http://127.0.0.1:{self.server_port}/{quote(prefix)}".rstrip("/") + "/"

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Ignore browsers that close a connection early."""
        if not isinstance(sys.exception(), ConnectionError):
            super().handle_error(request, client_address)


class _Handler(SimpleHTTPRequestHandler):
    server: FileHost

    def copyfile(self, source: Any, outputfile: Any) -> None:
        data = source.read()
        self.server.sent.append((unquote(self.path), len(data)))
        outputfile.write(data)

    def log_message(self, format: str, *args: Any) -> None:
        pass


@contextmanager
def serve(root: Path) -> Iterator[FileHost]:
    """Serve a folder during the block."""
    with FileHost(root) as host:
        threading.Thread(target=host.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield host
        finally:
            host.shutdown()


def precached_bytes(folder: Path) -> int:
    """Return the size of what a first visit downloads to work offline."""
    worker = folder / SERVICE_WORKER
    site = json.loads(worker.read_text("utf-8").partition(";\n")[0].removeprefix("const SITE = "))
    files = [worker, folder / "index.html", *(folder / url for url in site["precache"])]
    return sum(file.stat().st_size for file in files)


def build_live_site(folder: Path, *options: str) -> None:
    """Run `synod site`, and fail if it leaves the engine out."""
    command = [sys.executable, "-m", "synod", "site", str(folder), *options]
    environment = os.environ | {"SYNOD_LANG": "en"}
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, encoding="utf-8")
    assert done.stdout.startswith("Wrote the simulator"), done.stdout + done.stderr


@pytest.fixture(scope="session")
def live_site_folder(common_directory: Path) -> Path:
    """Return the folder of the site, which also has `VALID_LESSON`. All xdist workers share it, so do not change it."""
    folder, lessons = common_directory / "live-site" / PREFIX, common_directory / "live-site-lessons"
    with FileLock(common_directory / "live-site.lock"):
        if not (folder / "index.html").exists():
            lessons.mkdir(exist_ok=True)
            (lessons / "one.yaml").write_text(VALID_LESSON, "utf-8")
            build_live_site(folder, "--lessons", str(lessons))
    return folder


@pytest.fixture(scope="session")
def live_site(live_site_folder: Path) -> Iterator[str]:
    """Return the URL of the site, which has a path prefix and ends with a slash."""
    with serve(live_site_folder.parents[PREFIX.count("/")]) as host:
        yield host.url(PREFIX)

"""A mock of an npm registry and a Python package index, on one local port."""

from __future__ import annotations

import hashlib
import io
import json
import os
import tarfile
import threading
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from app.site.downloads import Pin


def forget_registries(monkeypatch: pytest.MonkeyPatch, home: Path) -> None:
    """Hide this machine's settings of npm, pip and uv."""
    for name in list(os.environ):
        if name.lower().startswith(("npm_", "pip_", "uv_", "netrc")) or name.lower().endswith("_proxy"):
            monkeypatch.delenv(name)
    monkeypatch.chdir(home)
    monkeypatch.setenv("HOME", str(home))
    monkeypatch.setenv("XDG_CONFIG_HOME", str(home / ".config"))
    monkeypatch.setenv("PIP_CONFIG_FILE", os.devnull)
    monkeypatch.setenv("PIP_RETRIES", "0")
    monkeypatch.setenv("npm_config_fetch_retries", "0")


def use_registry(url: str, monkeypatch: pytest.MonkeyPatch, home: Path) -> None:
    """Make a `MockRegistry` at `url` the only place to download from."""
    forget_registries(monkeypatch, home)
    monkeypatch.setenv("npm_config_registry", f"{url}npm")
    monkeypatch.setenv("PIP_INDEX_URL", f"{url}simple")


class MockRegistry(ThreadingHTTPServer):
    """Serves `files` by path."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/"
        self.files: dict[str, bytes] = {}

    def publish(self, file: str, contents: dict[str, str] | None = None) -> Pin:
        """Add version 1.0.0 of an npm tarball, or of a wheel with these contents."""
        name, archive = file.partition("-")[0], io.BytesIO()
        if file.endswith(".whl"):
            with zipfile.ZipFile(archive, "w") as wheel:
                wheel.writestr(
                    f"{name}-1.0.0.dist-info/METADATA", f"Metadata-Version: 2.1\nName: {name}\nVersion: 1.0.0"
                )
                wheel.writestr(f"{name}-1.0.0.dist-info/WHEEL", f"Wheel-Version: 1.0\nGenerator: {file}")
                for path, text in (contents or {}).items():
                    wheel.writestr(path, text)
            page = f"/simple/{name}/"
            self.files[page] = self.files.get(page, b"") + f'<a href="/files/{file}">{file}</a>'.encode()
        else:
            with tarfile.open(fileobj=archive, mode="w:gz") as tar:
                tar.addfile(tarfile.TarInfo("package/index.js"))
            release = {"name": name, "version": "1.0.0", "dist": {"tarball": f"{self.url}files/{file}"}}
            self.files[f"/npm/{name}"] = json.dumps({"name": name, "versions": {"1.0.0": release}}).encode()
        data = self.files[f"/files/{file}"] = archive.getvalue()
        return Pin(name, "1.0.0", file, f"sha256:{hashlib.sha256(data).hexdigest()}")


class _Handler(BaseHTTPRequestHandler):
    server: MockRegistry

    def do_GET(self) -> None:
        if (data := self.server.files.get(self.path)) is None:
            self.send_error(404)
            return
        self.send_response(200)
        self.send_header(
            "Content-Type", "text/html" if self.path.endswith("/") else "application/octet-stream"
        )
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, format: str, *args: object) -> None:
        pass


@contextmanager
def mock_registry() -> Iterator[MockRegistry]:
    """Run a registry during the block."""
    with MockRegistry() as registry:
        threading.Thread(target=registry.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield registry
        finally:
            registry.shutdown()

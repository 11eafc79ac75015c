"""A mock of an npm registry and a Python package index, on one local port."""

from __future__ import annotations

import hashlib
import os
import threading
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


def use_registry(url: str, monkeypatch: pytest.MonkeyPatch, home: Path) -> None:
    """Make a `MockRegistry` at `url` the only place to download from."""
    forget_registries(monkeypatch, home)
    monkeypatch.setenv("npm_config_registry", f"{url}npm")
    monkeypatch.setenv("PIP_INDEX_URL", f"{url}simple")


class MockRegistry(ThreadingHTTPServer):
    """Serves `files` by path.

    faults: what goes wrong with the next requests for archives: "cut", "corrupt" or an HTTP status.
    requests: the path and the Authorization header of each request.
    """

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/"
        self.files: dict[str, bytes] = {}
        self.redirects: dict[str, str] = {}
        self.faults: list[str | int] = []
        self.requests: list[tuple[str, str | None]] = []

    def publish(self, file: str, data: bytes) -> Pin:
        """Add a wheel or an npm tarball."""
        name = file.partition("-")[0]
        if file.endswith(".whl"):
            links = (f"{name}-0.1.tar.gz", f"old{file}", file)
            page = "".join(f'<a href="../../files/{link}#sha256=0">{link}</a>' for link in links)
            self.files |= {f"/simple/{name}/": page.encode(), f"/files/{file}": data}
        else:
            self.files[f"/npm/{name}/-/{file}"] = data
        return Pin(name, "1", file, f"sha256:{hashlib.sha256(data).hexdigest()}")


class _Handler(BaseHTTPRequestHandler):
    server: MockRegistry

    def do_GET(self) -> None:
        registry = self.server
        registry.requests.append((self.path, self.headers["Authorization"]))
        data = registry.files.get(self.path)
        fault = registry.faults.pop(0) if registry.faults and not self.path.endswith("/") else None
        if self.path in registry.redirects:
            self.send_response(302)
            self.send_header("Location", registry.redirects[self.path])
            self.end_headers()
        elif data is None or isinstance(fault, int):
            self.send_error(fault if isinstance(fault, int) else 404)
        else:
            self.send_response(200)
            self.send_header("Content-Length", str(len(data)))
            self.end_headers()
            self.wfile.write({"cut": data[:-1], "corrupt": data[::-1], None: data}[fault])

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

"""Fixtures for the web app: a temporary database, a running event loop and a browser-like client, without sockets."""

from __future__ import annotations

import gzip
import zlib
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import brotli
import pytest
from flask import Flask
from flask.testing import FlaskClient
from werkzeug.test import TestResponse

from app import create_app
from app.environment.config import Settings
from app.formats import zstd
from tests.support.migrations import migrated

DECODERS: dict[str, Callable[[bytes], bytes]] = {
    "gzip": gzip.decompress,
    "deflate": zlib.decompress,
    "br": brotli.decompress,
    "zstd": zstd.decompress,
}
TOKENS = {"token_drive": "drive-token", "token_watch": "watch-token"}


class Browser(FlaskClient):
    """A client that accepts and decodes the same encodings as browsers. `content_encoding` is the last response's
    encoding.
    """

    content_encoding: str | None = None

    def open(self, *arguments: Any, **options: Any) -> TestResponse:
        self.environ_base["HTTP_ACCEPT_ENCODING"] = ", ".join(DECODERS)
        response = super().open(*arguments, **options)
        self.content_encoding = response.headers.pop("Content-Encoding", None)
        if self.content_encoding is not None and response.get_data():  # HEAD has no body.
            response.set_data(DECODERS[self.content_encoding](response.get_data()))
        return response


def browser(app: Flask, token: str = "") -> Browser:
    """Create a client for `app` with its own cookies, which sends `token` in a header."""
    client = Browser(app, app.response_class)
    if token:
        client.environ_base["HTTP_AUTHORIZATION"] = f"Bearer {token}"
    return client


def settings(folder: Path, **changes: Any) -> Settings:
    values = {
        "database_url": f"sqlite:///{folder / 'web.sqlite'}",
        "scenario": "classroom",
        "scalability": False,
        "limit_per_minute": 100_000,
        "runs_max": 64,
        **changes,
    }
    return Settings(**values)


def start_app(folder: Path, **changes: Any) -> Flask:
    """Create an application on the database in `folder`, and start its services."""
    app = create_app(values := settings(folder, **changes))
    migrated(values.database)
    app.extensions["synod"].start()
    return app


@contextmanager
def running(folder: Path, **changes: Any) -> Iterator[Flask]:
    app = start_app(folder, **changes)
    try:
        yield app
    finally:
        app.extensions["synod"].stop()


@pytest.fixture(scope="module")
def app(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Flask]:
    with running(tmp_path_factory.mktemp("web")) as app:
        yield app


@pytest.fixture
def client(app: Flask) -> Browser:
    return browser(app)


@pytest.fixture
def run(client: FlaskClient) -> Iterator[str]:
    """Create a paused run that already has some entries."""
    run = client.post("/api/v1/runs", json={"scenario": "classroom", "seed": 7, "playing": False}).get_json()[
        "run"
    ]
    client.post(f"/api/v1/runs/{run}/pace", json={"step": "landmark", "wait": True})
    yield run
    client.post(f"/api/v1/runs/{run}/pace", json={"playing": False})

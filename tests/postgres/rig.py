"""A PostgreSQL server for the tests, on a free port in a temporary directory.

PostgreSQL does not run as root, so root starts it as the user `postgres`, which Debian's package creates.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from uuid import uuid4

import psycopg
import pytest

from tests.support.ports import reserve_port
from tests.support.required import missing

INSTALL_HINT = "needs PostgreSQL, which `make test-tools` installs"
# The data is temporary, so it does not need to survive a power failure.
NO_DURABILITY = "-c fsync=off -c full_page_writes=off -c synchronous_commit=off"


@dataclass(frozen=True)
class Server:
    """A running server. `folder` holds its data and socket."""

    folder: str
    port: int

    def url(self, database: str = "postgres") -> str:
        return f"postgresql://postgres@127.0.0.1:{self.port}/{database}"

    def execute(self, statement: str) -> None:
        with psycopg.connect(self.url(), autocommit=True) as admin:
            admin.execute(statement.encode())


def binaries() -> Path | None:
    """Find the directory of `initdb` and `pg_ctl`. Debian keeps them off PATH, in one directory per version."""
    versions = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"), key=lambda path: int(path.parts[-3]))
    if versions:
        return versions[-1].parent
    on_path = shutil.which("initdb")
    return Path(on_path).resolve().parent if on_path else None


def as_postgres(*command: str | Path) -> None:
    prefix = ["runuser", "-u", "postgres", "--"] if os.geteuid() == 0 else []
    arguments = [*prefix, *map(str, command)]
    result = subprocess.run(
        arguments,
        cwd="/",
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert result.returncode == 0, f"{' '.join(arguments)} failed:\n{result.stdout}"


def start(bin_dir: Path) -> Server:
    folder = Path(tempfile.mkdtemp(prefix="synod-postgres-"))
    if os.geteuid() == 0:
        shutil.chown(folder, "postgres")
    data, port = folder / "data", reserve_port()
    as_postgres(
        bin_dir / "initdb", "-D", data, "-U", "postgres", "-A", "trust", "-E", "UTF8", "--no-locale", "-N"
    )
    server = Server(str(folder), port)
    run(bin_dir, server)
    return server


def run(bin_dir: Path, server: Server) -> None:
    """Start a server whose data directory already exists."""
    folder = Path(server.folder)
    options = f"-c listen_addresses=127.0.0.1 -p {server.port} -k {folder} {NO_DURABILITY}"
    as_postgres(bin_dir / "pg_ctl", "start", "-w", "-D", folder / "data", "-l", folder / "log", "-o", options)


def halt(bin_dir: Path, server: Server, mode: str) -> None:
    """Stop a server. `mode` is `fast`, or `immediate` to simulate a crash."""
    as_postgres(bin_dir / "pg_ctl", "stop", "-w", "-m", mode, "-D", Path(server.folder) / "data")


def stop(bin_dir: Path, server: Server) -> None:
    halt(bin_dir, server, "immediate")
    shutil.rmtree(server.folder, ignore_errors=True)


@pytest.fixture(scope="session")
def postgres_server() -> Iterator[Server]:
    """Start a server for this worker alone, because some tests crash it."""
    bin_dir = binaries()
    if bin_dir is None:
        missing(INSTALL_HINT)
    server = start(bin_dir)
    yield server
    stop(bin_dir, server)


@contextmanager
def temporary_database(server: Server, template: str = "template1") -> Iterator[str]:
    """Create a copy of a database, and yield its URL."""
    name = f"test_{uuid4().hex}"
    server.execute(f"CREATE DATABASE {name} TEMPLATE {template}")
    yield server.url(name)
    server.execute(f"DROP DATABASE {name} WITH (FORCE)")


@pytest.fixture
def postgres_url(postgres_server: Server) -> Iterator[str]:
    """Create an empty database for this test and return its URL, for `SYNOD_DATABASE_URL`."""
    with temporary_database(postgres_server) as url:
        yield url

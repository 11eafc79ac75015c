"""Temporary server and database faults. To add one, write a function and list it at the end of this module."""

from __future__ import annotations

import resource
import sqlite3
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.postgres import rig
from tests.soak.proxy import TcpProxy
from tests.support.server import ServerProcess


@dataclass
class Deployment:
    """The server and its database: an SQLite file, or PostgreSQL behind a TCP proxy."""

    server: ServerProcess
    file: Path | None = None
    postgres: rig.Server | None = None
    proxy: TcpProxy | None = None


def killed(deployment: Deployment, duration_s: float) -> None:
    deployment.server.kill()
    deployment.server.start()


def stopped(deployment: Deployment, duration_s: float) -> None:
    deployment.server.stop()
    deployment.server.start()


def locked(deployment: Deployment, duration_s: float) -> None:
    """Hold the write lock, as a backup tool does."""
    assert deployment.file is not None
    other = sqlite3.connect(deployment.file, isolation_level=None, timeout=60)
    other.execute("BEGIN IMMEDIATE")
    time.sleep(duration_s)
    other.execute("ROLLBACK")
    other.close()


def moved_away(deployment: Deployment, duration_s: float) -> None:
    assert deployment.file is not None
    away = deployment.file.with_suffix(".away")
    deployment.file.rename(away)
    time.sleep(duration_s)
    away.rename(deployment.file)


def disk_full(deployment: Deployment, duration_s: float) -> None:
    """Simulate a full disk with a file size limit on the server, without filling the real disk."""
    assert deployment.server.process is not None
    with no_growth(deployment.server.process.pid):
        time.sleep(duration_s)


@contextmanager
def no_growth(process: int) -> Iterator[None]:
    limits = resource.prlimit(process, resource.RLIMIT_FSIZE)
    resource.prlimit(process, resource.RLIMIT_FSIZE, (0, limits[1]))
    yield
    resource.prlimit(process, resource.RLIMIT_FSIZE, limits)


def database_restarted(deployment: Deployment, duration_s: float) -> None:
    _restart(deployment, "fast", duration_s)


def database_killed(deployment: Deployment, duration_s: float) -> None:
    _restart(deployment, "immediate", duration_s)


def _restart(deployment: Deployment, mode: str, duration_s: float) -> None:
    bin_dir = rig.binaries()
    assert deployment.postgres is not None
    assert bin_dir is not None
    rig.halt(bin_dir, deployment.postgres, mode)
    time.sleep(duration_s)
    rig.run(bin_dir, deployment.postgres)


def network_cut(deployment: Deployment, duration_s: float) -> None:
    assert deployment.proxy is not None
    deployment.proxy.cut()
    time.sleep(duration_s)
    deployment.proxy.heal()


def network_held(deployment: Deployment, duration_s: float) -> None:
    assert deployment.proxy is not None
    deployment.proxy.hold()
    time.sleep(duration_s)
    deployment.proxy.heal()


Fault = Callable[[Deployment, float], None]
SERVER: tuple[Fault, ...] = (killed, stopped)
SQLITE: tuple[Fault, ...] = (*SERVER, locked, moved_away, disk_full)
POSTGRES: tuple[Fault, ...] = (*SERVER, database_restarted, database_killed, network_cut, network_held)

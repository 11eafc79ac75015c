"""What only the web worker's side of the services does: saving pages, routing, and work without threads."""

from __future__ import annotations

import random
import sqlite3
import subprocess
import sys
from contextlib import closing

import msgspec
import pytest
from werkzeug.test import EnvironBuilder

from app import create_app
from app.browser.pools import BackgroundPool, JobWorker
from app.browser.storage import ChangedPages
from app.environment.config import Settings
from app.experiments.workers.interface import WorkerError
from app.history.database import Database
from tests.support.hosts import LocalWorker
from tests.support.server import ROOT

SERVER_LIBRARIES = (
    "gevent socketio engineio flask_socketio flask_limiter limits flask_compress numpy jsonschema_rs psutil "
    "prometheus_client urllib3 filelock segno simple_websocket msgpack app.cli"
)


@pytest.fixture(scope="module")
def worker(tmp_path_factory):
    with closing(LocalWorker(tmp_path_factory.mktemp("worker"))) as started:
        yield started


def test_command_is_saved_before_it_is_acknowledged(worker):
    run = worker.paused_run(seconds=1)
    worker.command(run, type="kill-node", node="s1")
    assert worker.kinds[-2:] == ["save", "reply-when-saved"]
    assert worker.stored_file() == worker.file.read_bytes()


def test_placeholders_do_not_use_the_public_key_of_snapshots(worker):
    assert worker.engine.synod.runs.secret != worker.file.with_name("key").read_bytes()


def test_only_the_watched_database_is_never_checkpointed(tmp_path):
    ChangedPages(tmp_path / "watched.sqlite")
    for name, count in {"watched": 0, "other": 1}.items():
        database, checkpoints = Database(f"sqlite:///{tmp_path / name}.sqlite"), []
        database.upgrade()
        database.checkpoint(lambda work, seen=checkpoints: seen.append(work) or work())
        assert len(checkpoints) == count
        database.dispose()


def test_watching_a_file_does_not_affect_postgresql(tmp_path, postgres_url):
    ChangedPages(tmp_path / "watched.sqlite")
    database = Database(Settings(database_url=postgres_url).database)
    with database.relaxed.connect() as connection:
        assert connection.exec_driver_sql("SELECT 1").scalar() == 1
    database.dispose()


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
def test_changed_pages_rebuild_the_file(tmp_path, seed):
    """The file grows past SQLite's automatic checkpoint, and shrinks."""
    file, rng, stored = tmp_path / "runs.sqlite", random.Random(seed), {}
    pages, database = ChangedPages(file), Database(f"sqlite:///{file}")
    with database.relaxed.connect() as connection:
        connection.exec_driver_sql("CREATE TABLE item (content BLOB)")
        for _ in range(12):
            for _ in range(3):
                size = rng.choice((10, 50_000, 5_000_000))
                connection.exec_driver_sql("INSERT INTO item VALUES (?)", (rng.randbytes(10) * (size // 10),))
                connection.exec_driver_sql("DELETE FROM item WHERE rowid % 3 = ?", (rng.randrange(3),))
                rng.choice((connection.commit, connection.commit, connection.rollback))()
                database.shrink()
            if changes := pages.take():
                stored |= dict(changes.pages)
                assert b"".join(stored[number + 1] for number in range(changes.count)) == file.read_bytes()
        assert pages.take() is None
    database.dispose()
    with closing(sqlite3.connect(file)) as check:
        assert check.execute("PRAGMA integrity_check").fetchone() == ("ok",)


@pytest.mark.inventory
def test_each_route_is_the_servers_own_unless_it_needs_a_server(worker):
    server, missing = create_app(Settings()), set()
    for rule in server.url_map.iter_rules():
        if rule.rule.startswith("/api/v1/"):
            path = rule.build(dict.fromkeys(rule.arguments, "1"))[1]
            environ = EnvironBuilder(path, method=min(rule.methods - {"HEAD", "OPTIONS"})).get_environ()
            routes = worker.engine.routes.app_for(environ).url_map.bind_to_environ(environ)
            if routes.test():
                assert routes.match()[0] == rule.endpoint
            else:
                missing.add(rule.rule.replace("/runs/<run>", "").split("/")[3])
    assert missing == {"class", "embed", "kubeconfig"}


def test_closing_a_pool_stops_only_its_own_jobs():
    started, killed = [], []
    worker = JobWorker(
        lambda request: started.append(msgspec.msgpack.decode(request)[0]), lambda: killed.append(1)
    )
    one, other = BackgroundPool(worker), BackgroundPool(worker)
    running, queued, kept = one.submit("running"), one.submit("queued"), other.submit("kept")
    one.close()
    worker.finish(msgspec.msgpack.encode({"result": 5}))
    assert (started, killed) == (["running", "kept"], [1])
    assert (type(running.exception()), queued.cancelled(), kept.result()) == (WorkerError, True, 5)


@pytest.mark.slow
def test_engine_needs_no_thread_and_none_of_the_servers_libraries(tmp_path):
    script = f"""
import _thread, sys, threading
sys.modules.update(dict.fromkeys({SERVER_LIBRARIES!r}.split()))
threading.Thread.start = _thread.start_new_thread = None
from app.browser.engine import Engine
from app.experiments.workers.jobs import JOBS
engine = Engine({str(tmp_path)!r}, print)
assert engine.routes.request("GET", "/nothing", {{}}, b"")[0] == 404
assert all(JOBS[job] for job in JOBS if job != "program_trials")
"""
    done = subprocess.run([sys.executable, "-c", script], cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr

"""The services supply stored snapshots to the worker, and drop the requests of clients that have left."""

import socket
from concurrent.futures import Future
from contextlib import closing
from unittest.mock import Mock

import pytest

from app.experiments.follow.recording import Recording
from app.history.archive import Archive
from app.kubeapi.disconnects import disconnect_detector
from app.runs.snapshot import Snapshots
from app.server.queries.following import run_job
from tests.support.host_contract import followed
from tests.support.hosts import LocalWorker


@pytest.fixture
def host(tmp_path):
    with closing(LocalWorker(tmp_path)) as worker:
        yield worker


@pytest.mark.slow
@pytest.mark.parametrize("scenario", ["explore", "explore:raft"])
def test_branches_files_and_restarted_runs_are_followed_from_snapshots(
    host, scenario, restart_worker, monkeypatch
):
    monkeypatch.setattr(Snapshots, "due", lambda self, closing=False: 0 < self._run_state.now_us <= 16e6)
    run = host.paused_run(scenario, 15)
    # A command ends a slice of any replay, so the reopened file also gets a snapshot.
    host.command(run, type="get-key", client="w2", key="x")
    host.play_to(run, 30)
    queries = [
        f"command={host.command(run, type='put-key', client='w1', key='x', value='1')['seq']}",
        "node=s3",
    ]
    host.play_to(run, 33)
    host.command(run, type="time-out-node", node="s3")
    branch = host.post(f"/runs/{run}/branch", at_seq=host.play_to(run, 45)["head_seq"])["run"]
    file = host.download(f"/runs/{run}/file?include_recording=false").decode()
    opening = host.post("/openings", file=file)["opening"]
    reopened = host.finished(f"/openings/{opening}")["run"]
    host.post(f"/runs/{run}/pace", playing=False)
    host.crash()

    def results(name):
        restart_worker()
        return [followed(host, name, query) for query in queries]

    with monkeypatch.context() as patch:
        # The snapshots of an earlier release fail verification.
        patch.setattr(Archive, "snapshot", lambda *_: None)
        expected = results(run)
    assert all(one["steps"] for one in expected)
    monkeypatch.setattr(Recording, "start", Mock(side_effect=AssertionError("executed from the start")))
    assert [results(name) for name in (run, branch, reopened)] == [expected] * 3


def test_a_new_write_is_followed_from_just_before_it(host, restart_worker, monkeypatch):
    monkeypatch.setattr(Snapshots, "due", lambda self, closing=False: False)
    run = host.paused_run("explore", 40)
    seq = host.command(run, type="put-key", client="w1", key="x", value="1")["seq"]
    executed = restart_worker()
    found = followed(host, run, f"command={seq}")
    assert executed.total() < seq / 4
    restart_worker()
    host.engine.synod.runs.registry.live[run].recent_snapshots.clear()
    assert followed(host, run, f"command={seq}") == found
    assert executed.total() > seq


def test_request_of_a_client_that_has_left_does_not_run(host, monkeypatch):
    synod, run, queued = host.engine.synod, host.paused_run("explore", 1), Future()
    client, connection = socket.socketpair()
    submit = Mock(side_effect=lambda *_, **__: client.close() or queued)
    monkeypatch.setattr(synod.processes.interactive(), "submit", submit)
    with connection:
        has_left = disconnect_detector({"gunicorn.socket": connection})
        for _ in range(2):
            assert (
                run_job(synod.runs, synod.processes, has_left, "follow", run, subject={})["state"]
                == "replaying"
            )
    assert (queued.cancelled(), submit.call_count) == (True, 1)

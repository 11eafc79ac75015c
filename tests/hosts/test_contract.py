"""The same suite on a server and on the web worker's code. tests/browser/test_engine.py runs it under Pyodide."""

from contextlib import closing

import pytest

from tests.support.host_contract import HostContract
from tests.support.hosts import LocalWorker, ServerClient
from tests.support.server import ServerProcess


@pytest.mark.slow
class TestServer(HostContract):
    @pytest.fixture(scope="class")
    @classmethod
    def host(cls, tmp_path_factory):
        server = ServerProcess(tmp_path_factory.mktemp("server"))
        server.start()
        with closing(ServerClient(server)) as client:
            yield client
        server.kill()


@pytest.mark.slow
class TestWorker(HostContract):
    @pytest.fixture(scope="class")
    @classmethod
    def host(cls, tmp_path_factory):
        with closing(LocalWorker(tmp_path_factory.mktemp("worker"))) as worker:
            yield worker

    @pytest.mark.parametrize("scenario", ["classroom", "single-decree"])
    def test_digest_is_that_of_this_python(self, host, scenario):
        """The server covers every scenario, and this host differs from it only in how it drives a run."""
        super().test_digest_is_that_of_this_python(host, scenario)

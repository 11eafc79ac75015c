"""The suite of every host under Pyodide, in the site's own web worker, and the worker's storage."""

from __future__ import annotations

import json
import re
from base64 import b64decode
from itertools import count

import msgspec
import pytest

from tests.patience import PATIENCE_S, eventually
from tests.support.host_contract import HostContract
from tests.support.hosts import WorkerClient

START = """([manifest, site]) => new Promise((resolve, reject) => {
    const base64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    const worker = new Worker(new URL(manifest.worker, site), { type: 'module' });
    const events = [];
    let reply;
    worker.onmessage = ({ data }) => {
        if (data.kind === 'event') events.push(base64(data.content));
        else if (data.kind !== 'status') reply(data);
        else if ((window.engine = data.status).phase === 'ready') resolve();
        else if (data.status.phase === 'failed') reject(new Error(data.status.problem));
    };
    window.exchange = async (message) => {
        const body = message.body === undefined ? undefined : new TextEncoder().encode(message.body);
        worker.postMessage({ ...message, body, id: '1' });
        const data = await new Promise((resolve) => (reply = resolve));
        if (data.kind === 'error') throw new Error(data.problem);
        return [base64(data.content), events.splice(0)];
    };
    worker.postMessage({ role: 'engine', manifest, site });
})"""


class PageWorker(WorkerClient):
    """The worker without the dashboard, on an empty page of the site."""

    def __init__(self, context, site):
        self.page, self._site = context.new_page(), site
        index = context.request.get(site).text()
        self._manifest = json.loads(re.search(r'id="site-catalog">(.*?)</script>', index, re.DOTALL)[1])[
            "engine"
        ]
        self.crash()

    def crash(self):
        self.connected = False
        self.page.goto(self._site + "no-such-page")
        self.page.evaluate(START, [self._manifest, self._site])

    def exchange(self, **message):
        if "body" in message:
            message["body"] = message["body"].decode()
        reply, events = self.page.evaluate("(message) => exchange(message)", message)
        for packet in events:
            self.on_event(b64decode(packet))
        return msgspec.msgpack.decode(b64decode(reply))

    def storage(self):
        return self.page.evaluate("() => engine.storage")

    def names(self):
        return {run["name"] for run in self.get("/runs")["runs"]} - {""}

    def name_a_run(self, name):
        self.call("PUT", f"/runs/{self.paused_run(seconds=1)}/name", {"name": name})


@pytest.fixture(scope="module")
def host(browser, live_site):
    with browser.new_context() as context:
        context.set_default_timeout(1_000 * PATIENCE_S)
        yield PageWorker(context, live_site)


class TestPyodide(HostContract):
    def test_schema_that_needs_a_missing_library_is_rejected_without_stopping_the_run(self, host):
        run = host.paused_run()
        schema = {"type": "object", "properties": {"spec": {"type": "string", "format": "ipv4"}}}
        version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
        names = {"kind": "Door", "plural": "doors"}
        definition = {
            "apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition",
            "metadata": {"name": "doors.example.com"},
            "spec": {"group": "example.com", "scope": "Namespaced", "names": names, "versions": [version]},
        }
        body = {"id": "crd", "command": {"type": "submit-manifest", "manifest": json.dumps(definition)}}
        assert "formats-need-server" in str(host.call("POST", f"/runs/{run}/commands", body, status=409))
        schema["properties"]["spec"].pop("format")
        assert host.command(run, type="submit-manifest", manifest=json.dumps(definition))["seq"]


def fill_and_free_storage(worker, site):
    """Name a run while storage is full. Chromium caches the quota, so keep writing until it notices a change."""
    session, origin = worker.page.context.new_cdp_session(worker.page), re.match(r"http://[^/]+", site)[0]
    path, names = f"/runs/{worker.paused_run(seconds=1)}/name", count()

    def storage_after_a_write():
        worker.call("PUT", path, {"name": str(next(names))})
        return worker.storage()

    session.send("Storage.overrideQuotaForOrigin", {"origin": origin, "quotaSize": 1})
    eventually(lambda: storage_after_a_write() == "full", "storage is full")
    worker.name_a_run("while full")
    session.send("Storage.overrideQuotaForOrigin", {"origin": origin})
    eventually(lambda: storage_after_a_write() == "saving", "storage has room")


def test_only_the_latest_worker_saves_and_it_catches_up_after_full_storage(host, live_site):
    host.name_a_run("before")
    second = PageWorker(host.page.context, live_site)
    host.name_a_run("lost")
    second.name_a_run("after")
    assert (host.storage(), "lost" in host.names()) == ("taken", True)
    fill_and_free_storage(second, live_site)
    second.page.close()
    host.crash()
    saved = host.names() & {"before", "lost", "after", "while full"}
    assert (host.storage(), saved) == ("saving", {"before", "after", "while full"})

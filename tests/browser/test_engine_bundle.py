"""The files of the live site: its trimmed bundle is complete, small and self-contained, and it works offline."""

from __future__ import annotations

import gzip
import json
import re
import shutil
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from app.formats import zstd
from app.site.build import write_site
from app.site.contents import PACKAGES
from app.site.downloads import read_lock
from app.site.engine import pack
from app.teaching.lessons.lesson import parse_lesson
from tests.browser.conftest import NewPage
from tests.browser.messages import text
from tests.patience import eventually
from tests.support.static_site import PREFIX, precached_bytes, serve
from tests.support.valid_lesson import VALID_LESSON

pytestmark = [pytest.mark.patient, pytest.mark.console_errors("ERR_FAILED", "ERR_CONNECTION_REFUSED")]

SERVER_LIBRARIES = {
    "app.cli", "app.nodes.harness", "engineio", "filelock", "flask_compress", "flask_limiter", "flask_socketio", "gevent",
    "h11", "jsonschema_rs", "limits", "numpy", "prometheus_client", "psutil", "segno", "simple_websocket", "socketio",
    "urllib3", "wsproto",
}  # fmt: skip
SURVEY = """
import importlib, json, pathlib, sys
import app

def respond(_request):
    from app.experiments.follow.tracing import implementations, source_of
    from app.history.database import Database
    from app.teaching.challenges import builtin_challenges
    from app.teaching.demos.library import known_demos
    from app.teaching.lessons import builtin_lessons, known_lessons
    from app.teaching.recordings.lessons import prerecorded
    import os, yaml

    parsers, original = [], yaml.reader.Reader.__init__
    yaml.reader.Reader.__init__ = lambda self, text: (parsers.append(text), original(self, text))[1]
    builtin_lessons(), known_demos(), builtin_challenges()
    files = {path.read_text() for path in app.ROOT.glob("app/teaching/**/*.yaml")}
    found = {"parsed again": len(files & set(parsers))}
    lessons, errors = known_lessons(os.environ["SYNOD_LESSONS"])
    found["own lessons"] = len(lessons) - len(builtin_lessons())
    found["not recorded"] = errors + [name for name, file in lessons.items() if not prerecorded(file)]
    Database("sqlite:////tmp/migrated.sqlite").upgrade()
    missing = set()
    for path in app.ROOT.glob("app/**/*.py*"):
        if "__pycache__" not in path.parts and path.stem != "__main__":
            try:
                importlib.import_module(".".join(path.relative_to(app.ROOT).with_suffix("").parts).removesuffix(".__init__"))
            except ModuleNotFoundError as error:
                missing.add(error.name)
    found["without source"] = [code.co_qualname for code in implementations() if not source_of(code).text]
    return json.dumps(found | {"missing": sorted(missing)}).encode()
"""
"""Replaces `app.browser.jobs`, to look at the bundle from the inside."""
RUN_JOB = """([manifest, site]) => new Promise((resolve) => {
    const worker = new Worker(new URL(manifest.worker, site), { type: 'module' });
    worker.onmessage = ({ data }) => resolve(typeof data === 'string' ? data : new TextDecoder().decode(data));
    worker.postMessage({ role: 'jobs', manifest, site });
    worker.postMessage(new Uint8Array());
})"""
STORED = "async (url) => (await caches.match(url)) !== undefined"
IS_CONTROLLED = (
    "navigator.serviceWorker.controller?.scriptURL === new URL('synod-service-worker.js', location).href"
)


@pytest.fixture
def visitor(new_page: NewPage) -> Page:
    return new_page()


def catalog_of(folder: Path) -> Any:
    page = (folder / "index.html").read_text("utf-8")
    return json.loads(re.findall(r'id="site-catalog">(.*?)</script>', page, re.DOTALL)[0])


def wait_until_stored(page: Page) -> None:
    eventually(lambda: page.evaluate(IS_CONTROLLED), "the site's service worker controls the page")


def test_trimming_leaves_everything_that_the_engine_uses(
    visitor: Page,
    live_site_folder: Path,
    tmp_path: Path,
) -> None:
    shutil.copytree(live_site_folder / "synod-assets", tmp_path / "synod-assets")
    survey = gzip.compress(zstd.compress(pack({f"{PACKAGES}/app/browser/jobs.py": SURVEY.encode()})))
    (tmp_path / "survey.bin").write_bytes(survey)
    (tmp_path / "index.html").write_text('<link rel="icon" href="data:,">')
    manifest = catalog_of(live_site_folder)["engine"]
    manifest["archives"].append({"url": "survey.bin", "bytes": len(survey)})
    with serve(tmp_path) as host:
        visitor.goto(host.url())
        answer = visitor.evaluate(RUN_JOB, [manifest, host.url()])
    assert answer.startswith("{"), answer
    found = json.loads(answer)
    assert set(found.pop("missing")) <= SERVER_LIBRARIES
    assert found.pop("not recorded") == ["both-layers", "unequal-pods", "safe-rollouts", "overload"]
    assert found == {"parsed again": 0, "own lessons": 1, "without source": []}


def test_one_visit_within_the_budget_is_enough_to_work_offline(
    visitor: Page,
    live_site_folder: Path,
) -> None:
    urls: list[str] = []
    visitor.context.on("request", lambda request: urls.append(request.url))
    with serve(live_site_folder.parents[PREFIX.count("/")]) as host:
        site = host.url(PREFIX)
        visitor.goto(site)
        visitor.get_by_role("button", name=text("ui-pause"), exact=True).click()
        wait_until_stored(visitor)
    assert sum(size for _, size in host.sent) < 1.02 * precached_bytes(live_site_folder)

    visitor.goto(f"{site}?lesson=a-vote&step=2")
    expect(visitor.locator(".lesson[data-phase=step]")).to_contain_text("Step 2 of")
    visitor.locator("nav").get_by_text(text("ui-nav-explore"), exact=True).click()
    visitor.get_by_role("button", name=text("ui-overview-partition"), exact=True).click()
    expect(visitor.get_by_role("button", name=text("stage-heal-network"), exact=True)).to_be_visible()
    visitor.keyboard.press("j")
    expect(visitor.get_by_role("textbox", name=text("ui-manifest"))).to_be_visible()
    picture = catalog_of(live_site_folder)["lessons"][0]["pictures"]["dark"]
    assert visitor.evaluate("async url => (await fetch(url)).ok", picture)
    assert [url for url in urls if not url.startswith((site, "blob:", "data:"))] == []
    visitor.close()


def test_republishing_replaces_only_that_site(visitor: Page, tmp_path: Path) -> None:
    def publish(prefix: str, title: str) -> str:
        lesson = parse_lesson(VALID_LESSON.replace("title: One", f"title: {title}"), "one.yaml")
        write_site(tmp_path / prefix, [lesson], [])
        return host.url(prefix) + str(catalog_of(tmp_path / prefix)["lessons"][0]["file"])

    def visit(prefix: str, title: str) -> None:
        visitor.goto(host.url(prefix))
        expect(visitor.get_by_role("link", name=title).first).to_be_visible()
        wait_until_stored(visitor)

    with serve(tmp_path) as host:
        old = publish("outer", "Former")
        publish("outer/inner", "Nested")
        visit("outer", "Former")
        visit("outer/inner", "Nested")
        assert visitor.evaluate(STORED, old)
        publish("outer", "Latter")
        visit("outer", "Latter")
        visitor.evaluate("navigator.serviceWorker.ready.then((registration) => void registration.update())")
        eventually(lambda: not visitor.evaluate(STORED, old), "the earlier recording is deleted")
    for prefix, title in (("outer", "Latter"), ("outer/inner", "Nested")):
        visitor.goto(host.url(prefix))
        visitor.get_by_role("link", name=title).first.click()
        expect(visitor.locator(".lesson")).to_contain_text(title)


def test_licenses_cover_the_bundle(live_site_folder: Path) -> None:
    licenses = (live_site_folder / catalog_of(live_site_folder)["licenses"]).read_text("utf-8").lower()
    names = [
        "pyodide",
        "python",
        "svelte",
        "@codemirror/view",
        "@fontsource-variable/inter",
        *(pin.name for pin in read_lock().wheels),
    ]
    assert [
        name for name in names if not re.search(f"^## {name.replace('-', '[-_.]')}", licenses, re.M)
    ] == []

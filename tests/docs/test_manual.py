"""The built manual is complete and self-contained, and every link to it leads to an existing page and anchor."""

import html
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from urllib.parse import unquote, urljoin, urlsplit

import pytest
from click.testing import CliRunner

from app import ROOT
from app.cli.groups import root
from app.cli.tree import TOPICS, topic_of, walk
from app.environment.manual import BUILT, Topic, manual_url
from tests.support.manual import built_manual  # noqa: F401
from tests.support.valid_lesson import VALID_LESSON
from tests.web.conftest import browser, running

pytestmark = pytest.mark.usefixtures("built_manual")


@cache
def read(path: Path) -> str:
    return path.read_text("utf-8")


def exists(url: str) -> bool:
    """Return whether a `file:` URL names a file of the manual, and an anchor that the file has."""
    parts = urlsplit(url)
    path = Path(unquote(parts.path))
    path = path / "index.html" if path.is_dir() else path
    if not (parts.scheme == "file" and path.is_relative_to(BUILT) and path.is_file()):
        return False
    return not parts.fragment or f' id="{unquote(parts.fragment)}"' in read(path)


def references(page: Path) -> Iterator[tuple[str, str]]:
    """Yield the element and the absolute URL of everything that a page links to or loads."""
    for tag, url in re.findall(
        r'<(\w+)[^<>]* (?:href|src)="([^"]*)"', read(page).replace('id="to-dashboard" href', "")
    ):
        yield tag, urljoin(page.as_uri(), html.unescape(url))


def test_every_link_from_the_product_exists() -> None:
    dashboard = re.findall(r"^  \w+: '(.+)',$", read(ROOT / "static/src/wire/manual.ts"), re.MULTILINE)
    assert "index.html" in dashboard
    urls = [*map(manual_url, Topic), *(f"{BUILT.as_uri()}/{page}" for page in dashboard)]
    assert [url for url in urls if not exists(url)] == []


@pytest.mark.inventory
def test_every_command_has_a_manual_topic() -> None:
    paths = [path for path, _ in walk()]
    assert [path for path in paths if topic_of(path) is Topic.CONTENTS] == []
    assert {path for listed in TOPICS.values() for path in listed} <= {"", *paths}
    assert CliRunner().invoke(root(), ["node", "kill", "--help"]).output.split()[-1] == manual_url(
        Topic.FAULTS
    )


def test_no_message_names_a_source_page() -> None:
    messages = "".join(map(read, (ROOT / "app/i18n/locales").rglob("*.ftl")))
    assert re.findall(r"docs/\S+|the \w+ reference in", messages) == []


def test_links_exist_and_nothing_is_loaded_from_another_host() -> None:
    broken = {
        f"{page.relative_to(BUILT)}: {url}"
        for page in BUILT.rglob("*.html")
        for tag, url in set(references(page))
        if not (tag == "a" and url.startswith("https:")) and not exists(url)
    }
    assert broken == set()


def test_every_page_is_in_the_navigation_and_the_search_index() -> None:
    pages = [
        page.relative_to(ROOT / "docs").with_suffix(".html").as_posix() for page in ROOT.glob("docs/*/*.md")
    ]
    navigation = re.findall(r'href="(?:\./)?([^"]+)" class="md-nav__link', read(BUILT / "index.html"))
    assert [page for page in pages if page not in navigation or page not in read(BUILT / "search.json")] == []


def test_no_markdown_is_left_unconverted() -> None:
    """The generator is stricter than GitHub about the blank lines before lists and tables."""
    left = []
    for page in BUILT.rglob("*.html"):
        article = read(page).partition("<article")[2].partition("</article>")[0]
        prose = re.sub(r"<code>.*?</code>", "code", article, flags=re.DOTALL)
        found = re.findall(r".*(?:`|\|-{3}|\]\(|\*\*).*|^ *(?:-|1\.) .*", prose, re.MULTILINE)
        left += [f"{page.relative_to(BUILT)}: {line}" for line in found]
    assert left == []


@pytest.mark.parametrize(
    "changes", [{"token_drive": "drive-token"}, {"class_mode": True}], ids=["tokens", "class"]
)
def test_server_gives_the_manual_to_anyone(tmp_path: Path, changes: dict[str, object]) -> None:
    with running(tmp_path, limit_per_minute=2, url="http://localhost/synod", **changes) as app:
        client = browser(app)
        assert client.get("/synod/manual").location == "./manual/"
        page = client.get("/synod/manual/")
        assert page.text == read(BUILT / "index.html")
        assert "script-src 'self';" in page.headers["Content-Security-Policy"]
        assert "<script>" not in page.text
        statuses = {"search.json": 200, "guides/runs.html": 200, "guides/": 404, "../dist/manifest.json": 404}
        assert {file: client.get(f"/synod/manual/{file}").status_code for file in statuses} == statuses


@pytest.mark.slow
def test_error_links_to_the_server_that_reports_it(tmp_path: Path) -> None:
    (tmp_path / "one.yaml").write_text(VALID_LESSON.replace("title: One", "titel: One"))
    changes = {"lessons": str(tmp_path), "url": "http://localhost/synod", "token_drive": "drive-token"}
    with running(tmp_path, **changes) as app:
        assert (
            "http://localhost/synod/manual/reference/scripts.html"
            in browser(app).get("/synod/api/v1/lessons?token=drive-token").text
        )
    output = CliRunner().invoke(root(), ["lesson", "check", str(tmp_path / "one.yaml")]).output
    assert (BUILT / "reference/scripts.html").as_uri() in output

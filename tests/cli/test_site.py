"""`synod site`: what it writes, and what it leaves alone. tests/browser/test_site.py reads the result."""

from __future__ import annotations

import gzip
import json
import re
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from app.cli.groups import root
from app.site.build import write_site
from app.site.files import MANUAL_MARKER
from tests.support.registry import use_registry
from tests.support.valid_lesson import VALID_LESSON
from tests.teaching.harness import demo_of


@pytest.fixture(autouse=True)
def small_course(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Leave out the built-in course and the front end, which may not be built."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setattr("app.teaching.lessons.library.builtin_lessons", tuple)
    monkeypatch.setattr("app.teaching.demos.library.known_demos", dict)
    monkeypatch.setattr("app.site.build.SCRIPT", tmp_path / "page.js")
    for name in (
        "page.js",
        "page.css",
        "service_worker.js",
        "licenses.txt",
        "markdown.js",
        "markdown_licenses.txt",
    ):
        Path(name).write_text(f"/* {name} */")
    Path("own").mkdir()
    monkeypatch.setattr("app.environment.manual.BUILT", tmp_path / "built")
    Path("built/assets").mkdir(parents=True)
    for name in ("index.html", "old.html", "assets/old.js", "licenses.txt"):
        Path("built", name).write_bytes(MANUAL_MARKER + name.encode())


def write(lesson: str = VALID_LESSON, directory: str = "out", live: bool = False) -> Result:
    Path("own/one.yaml").write_text(lesson)
    options = [] if live else ["--recordings-only"]
    return CliRunner().invoke(root(), ["site", directory, "--lessons", "own", *options])


def contents() -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in Path("out").rglob("*") if path.is_file()}


def test_update_replaces_only_the_sites_own_files() -> None:
    assert write().exit_code == 0
    for name in ("CNAME", "synod-assets/0123456789abcdef0123.bin"):
        Path("out", name).write_text("mine")
    before = contents()
    assert write(VALID_LESSON.replace("title: One", "title: Two")).exit_code == 0
    assert len(before.keys() ^ contents().keys()) == 2
    assert write().exit_code == 0
    assert contents() == before


def test_update_removes_the_earlier_manual_but_not_the_users_pages() -> None:
    write()
    Path("out/manual/mine.html").write_text("mine")
    for name in ("old.html", "assets/old.js"):
        Path("built", name).unlink()
    write()
    names = {path.name for path in contents() if "manual" in path.parts}
    assert names == {"index.html", "licenses.txt", "mine.html"}


def test_manual_is_credited_and_not_precached() -> None:
    write()
    assert "Synod manual" in Path("out/synod-assets/licenses.txt").read_text("utf-8")
    offline = Path("out/synod-service-worker.js").read_text("utf-8").partition('"assets": ')[2]
    assert "precache" in offline
    assert "manual/" not in offline


def test_foreign_manual_is_left_alone() -> None:
    Path("out/manual").mkdir(parents=True)
    Path("out/manual/index.html").write_text("mine")
    assert write().exit_code == 0
    assert contents()[Path("out/manual/index.html")] == b"mine"
    assert b'"manual":"synod-manual/"' in contents()[Path("out/index.html")]
    assert Path("out/synod-manual/index.html") in contents()


def test_foreign_index_is_not_replaced() -> None:
    Path("out").mkdir()
    Path("out/index.html").write_text("mine")
    result = write()
    assert (result.exit_code, contents()) == (2, {Path("out/index.html"): b"mine"})
    assert "was not written by 'synod site'" in result.output


@pytest.mark.parametrize(
    "lesson",
    ["steps: 3", VALID_LESSON.replace("{decision: blue}\n", "{decision: red}\n")],
    ids=["invalid", "false claim"],
)
def test_broken_lesson_is_named_and_changes_nothing(lesson: str) -> None:
    write()
    before, result = contents(), write(lesson)
    assert (result.exit_code, contents()) == (2, before)
    assert "one.yaml, line " in result.output


def test_unusable_directory_is_reported() -> None:
    result = write(directory="page.js/site")
    assert result.exit_code == 2
    assert "Cannot write page.js" in result.output


def test_markup_in_a_title_stays_text() -> None:
    title = "</script><b>One"
    write(VALID_LESSON.replace("title: One", f"title: {title}"))
    (catalog,) = re.findall(r'id="site-catalog">(.*?)</script>', Path("out/index.html").read_text("utf-8"))
    assert json.loads(catalog)["lessons"][0]["title"]["en"] == title


@pytest.mark.slow
def test_without_a_registry_nothing_is_written(
    closed_address: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    use_registry(f"http://{closed_address}/", monkeypatch, tmp_path)
    assert write().exit_code == 0
    recordings, result = contents(), write(live=True)
    assert (result.exit_code, contents()) == (2, recordings)
    assert "--recordings-only" in result.output
    assert "pip could not download" in result.output
    required = CliRunner().invoke(root(), ["site", "other", "--require-simulator"])
    assert (required.exit_code, Path("other").exists()) == (2, False)
    assert "pip could not download" in required.output
    assert b'"engine":null' in recordings[Path("out/index.html")]


@pytest.mark.slow
def test_unknown_scenario_is_reported_before_any_download(
    closed_address: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    use_registry(f"http://{closed_address}/", monkeypatch, tmp_path)
    monkeypatch.setenv("SYNOD_SCENARIO", "nowhere")
    result = write(live=True)
    assert result.exit_code == 2
    assert "SYNOD_SCENARIO: " in result.output
    assert "Downloading" not in result.output


@pytest.mark.parametrize("talk", ["tour", "mine"])
def test_recorded_talk_has_its_comparison_and_only_builtin_notes(talk: str) -> None:
    write_site(
        Path("out"), [], [demo_of({"say": "a", "notes": "an aside", "experiment": "security"}, id=talk)]
    )
    recorded = b"".join(gzip.decompress(path.read_bytes()) for path in Path("out").rglob("*.bin"))
    assert b"with authentication" in recorded
    assert (b"an aside" in recorded) == (talk == "tour")

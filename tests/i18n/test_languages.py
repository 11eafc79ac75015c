"""Language selection, and translations of names and counted nouns."""

from __future__ import annotations

import functools
import re
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from app.cli.base import command
from app.faults import FAULTS
from app.i18n import translate_code
from app.i18n.language import ENGLISH, LANGUAGES, language_from_environment, language_of, use_locale
from app.scenarios import shipped
from tests.catalog import sections

ROOT = Path(__file__).parents[2]
OTHERS = [language for language in LANGUAGES if language != ENGLISH]


@functools.cache
def source_text() -> str:
    """Return the concatenated source of the dashboard and the server."""
    files = [
        *(ROOT / "static/src").rglob("*.ts"),
        *(ROOT / "static/src").rglob("*.svelte"),
        *(ROOT / "app").rglob("*.py"),
    ]
    return "\n".join(
        path.read_text("utf-8") for path in files if not path.name.endswith((".gen.ts", ".test.ts"))
    )


@pytest.mark.slow
@pytest.mark.parametrize("language", OTHERS)
@pytest.mark.inventory
def test_every_translated_name_is_used(language: str) -> None:
    """A name belongs to a term, a field of a fault form or a string literal in the source."""
    forms = {
        re.sub("_(us|ppm)$", "", field.name).replace("_", "-") for fault in FAULTS for field in fault.form
    }
    names = set(sections(language)["name"])
    assert sections()["term"].keys() - names == set()
    scenarios = {f"scenario-{name}" for name in shipped()}
    assert scenarios <= names
    rest = names - sections()["term"].keys() - forms - scenarios
    assert {name for name in rest if not re.search(f"['\"]{re.escape(name)}['\"]", source_text())} == set()


@pytest.mark.parametrize("language", OTHERS)
def test_every_counted_noun_has_a_translation(language: str) -> None:
    counted = set(re.findall(r"plural\([^\n]*?, '([^']+)'", source_text()))
    assert sections(language)["count"].keys() - {"other"} == {noun.replace(" ", "-") for noun in counted}


@pytest.mark.parametrize(
    ("section", "code", "fields", "protocol", "text"),
    [
        pytest.param("event", "node-killed", {"node": "s1"}, "", "s1 宕机", id="a field"),
        pytest.param(
            "event",
            "campaign-failed",
            {"node": "s1", "ballot": [7, "s1"]},
            "raft",
            "s1 在任期 7 落选",
            id="Raft",
        ),
        pytest.param(
            "refused",
            "not-up",
            {"node": "s1", "state": "paused"},
            "",
            "s1 的状态是 暂停",
            id="enum values are translated",
        ),
        pytest.param(
            "value",
            "put",
            {"arg0": "no", "arg1": "paused"},
            "",
            "写入 no = paused",
            id="user data is not translated",
        ),
        pytest.param(
            "advice", "ungate", {"gates": ["a", "b", "c"]}, "", "去掉调度门控 a、b 和 c", id="a list"
        ),
    ],
)
def test_chinese_message(section: str, code: str, fields: dict[str, Any], protocol: str, text: str) -> None:
    with use_locale("zh"):
        assert translate_code(section, code, fields, protocol) == text
    assert translate_code(section, code, fields, protocol) != text


@pytest.mark.parametrize(
    ("tag", "language"),
    [
        ("zh_CN.UTF-8", "zh"),
        ("zh-Hans-CN", "zh"),
        ("ZH", "zh"),
        ("en_GB", "en"),
        ("C.UTF-8", ""),
        ("zhx", ""),
        ("", ""),
    ],
)
def test_the_language_of_a_tag(tag: str, language: str) -> None:
    assert language_of(tag) == language


@pytest.mark.parametrize(
    ("environment", "language"),
    [
        pytest.param({}, "en", id="unset"),
        pytest.param({"LANG": "zh_CN.UTF-8"}, "zh", id="the locale"),
        pytest.param({"LANG": "zh_CN.UTF-8", "LC_ALL": "C"}, "en", id="LC_ALL overrides LANG"),
        pytest.param({"LANG": "zh_CN.UTF-8", "LC_ALL": ""}, "zh", id="empty LC_ALL is ignored"),
        pytest.param({"LANG": "zh_CN.UTF-8", "SYNOD_LANG": "en"}, "en", id="SYNOD_LANG overrides both"),
        pytest.param({"LANG": "de_DE.UTF-8"}, "en", id="unsupported language"),
    ],
)
def test_the_command_line_follows_the_locale(environment: dict[str, str], language: str) -> None:
    assert language_from_environment(environment) == language


@pytest.mark.parametrize(
    ("language", "status", "text"),
    [
        ("zh", 0, "s1 宕机\n"),
        ("en", 0, "s1 was killed\n"),
        ("fr", 2, "SYNOD_LANG must be one of: en, zh (got fr).\n"),
    ],
)
def test_command_output_follows_synod_lang(language: str, status: int, text: str) -> None:
    @command("tell")
    def tell() -> None:
        print(translate_code("event", "node-killed", {"node": "s1"}))

    result = CliRunner().invoke(tell, env={"SYNOD_LANG": language})
    assert (result.exit_code, result.output) == (status, text)

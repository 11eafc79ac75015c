"""Sentences that the code writes with their values: another language has each by its pattern."""

from __future__ import annotations

import ast
import functools
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from app.words import sentences, word
from app.words.language import ENGLISH, LANGUAGES, speaking
from app.words.phrases import part, retold

ROOT = Path(__file__).parents[2]
OTHERS = [language for language in LANGUAGES if language != ENGLISH]
AS_KUBERNETES = (
    "app/orchestration",
    "app/kubeapi",
    "app/conformance",
    "app/server/kubernetes",
)
"""What Kubernetes says stays as Kubernetes says it."""
NOT_SAID = ("app/simulation", "app/scripting.py")
"""A bug is in English, and so is what a script of Python gets."""
BUGS = ("AssertionError", "TypeError", "RuntimeError")
TELLING = ("tell", "cell", "head", "retold", "self.fail")
FOREIGN = {"click", "server", "cli"}
"""Sections with sentences of libraries, too: click, pydantic, msgspec, the operating system."""
VALUE = "7"


@functools.cache
def trees() -> dict[str, ast.Module]:
    return {
        path.relative_to(ROOT).as_posix(): ast.parse(path.read_text("utf-8"))
        for path in sorted((ROOT / "app").rglob("*.py"))
    }


def written(node: ast.expr) -> str:
    """A text as it would come out, with 7 for every value."""
    if isinstance(node, ast.JoinedStr):
        return "".join(str(one.value) if isinstance(one, ast.Constant) else VALUE for one in node.values)
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else ""


def said_to_people() -> Iterator[str]:
    """What is raised with a sentence, and what a command prints."""
    for name, tree in trees().items():
        if name.startswith((*AS_KUBERNETES, *NOT_SAID)):
            continue
        for node in ast.walk(tree):
            call = node.exc if isinstance(node, ast.Raise) else node
            if not isinstance(call, ast.Call):
                continue
            called = ast.unparse(call.func)
            if called in TELLING or (call is not node and called not in BUGS):
                yield from filter(None, map(written, call.args))


@pytest.mark.parametrize("language", OTHERS)
def test_no_sentence_is_missing(language: str) -> None:
    with speaking(language):
        missing = {
            text
            for text in said_to_people()
            if re.search("[a-z]{2,} [a-z]{2,}", text) and retold(text) == text
        }
    assert missing == set()


@pytest.mark.parametrize("language", OTHERS)
def test_no_sentence_is_unused(language: str) -> None:
    constants = (
        node.value
        for tree in trees().values()
        for node in ast.walk(tree)
        if isinstance(node, ast.Constant) and isinstance(node.value, str)
    )
    # Names of fields are told without their underscores.
    code = "\n".join(constants).replace("_", " ")

    def is_written(english: str) -> bool:
        pieces = re.split(r"\{[a-z_]+\}|[:;]", english.replace("_", " "))
        return all(piece.strip(" .,()`") in code for piece in pieces)

    told = sentences("phrases", language)
    assert [
        english for section in told.keys() - FOREIGN for english in told[section] if not is_written(english)
    ] == []


@pytest.mark.parametrize("language", OTHERS)
def test_each_names_the_same_values(language: str) -> None:
    def slots(text: str) -> set[str]:
        return set(re.findall(r"\{([a-z_]+)\+?\}", text))

    told = [pair for section in sentences("phrases", language).values() for pair in section.items()]
    assert [english for english, text in told if slots(text) - slots(english)] == []


@pytest.mark.parametrize(
    ("english", "chinese"),
    [
        pytest.param("No run is called r1.", "没有名为 r1 的运行。", id="a value"),
        pytest.param("no run is called r1", "没有名为 r1 的运行", id="within a sentence"),
        pytest.param("role is x; allowed are a, b and c.", "role 是 x；允许的有 a、b 和 c。", id="a list"),
        pytest.param(
            "a.yaml, line 3: seed is -1; allowed is 0 or more.",
            "a.yaml 第 3 行：seed 是 -1；允许的是不小于 0 的数。",
            id="a place",
        ),
        pytest.param("  1 seeds", "  1 个种子", id="indented"),
        pytest.param("My own words.", "My own words.", id="what users write stays"),
        pytest.param("没有机器 s9。.", "没有机器 s9。", id="told already"),
        pytest.param("until 5 s", "到 5 s 为止", id="a span"),
        pytest.param("until 0s 已经过去", "until 0s 已经过去", id="no span"),
        pytest.param("s1 宕机了.", "s1 宕机了。", id="told already, but for its full stop"),
        pytest.param("x" * 5_000, "x" * 5_000, id="no sentence"),
    ],
)
def test_a_sentence_is_retold(english: str, chinese: str) -> None:
    assert retold(english) == part(english) == english
    with speaking("zh"):
        assert retold(english) == chinese


def test_what_is_allowed_is_told_within_a_sentence_by_code() -> None:
    with speaking("zh"):
        assert (
            word("refused", "bad-value", {"field": "x", "value": 3, "allowed": "a list of objects"})
            == "x 为 3；允许的是 对象的列表"
        )

"""Every message ID that Python code spells out exists, however it reaches the catalogue.

A missing message is shown as its code and fields instead of raising an error, so a rename can go unnoticed.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from fnmatch import filter as matching

import pytest

from app import ROOT
from app.i18n.language import LANGUAGES
from tests.catalog import sections

FUNCTIONS = {"translate": "", "counted": ""}
"""Functions whose first argument is a message ID -> the prefix that they add to it."""
BROWSER_FUNCTIONS = {"text": "", "pattern": ""}


def patterns(node: ast.expr, scope: ast.AST) -> list[str]:
    """Return the strings that an expression can evaluate to, with `*` for the parts that come from data."""
    match node:
        case ast.Constant(value=str(text)):
            return [text]
        case ast.IfExp():
            return patterns(node.body, scope) + patterns(node.orelse, scope)
        case ast.JoinedStr():
            return [
                "".join(str(part.value) if isinstance(part, ast.Constant) else "*" for part in node.values)
            ]
        case ast.BinOp(op=ast.Add()):
            return [
                left + right for left in patterns(node.left, scope) for right in patterns(node.right, scope)
            ]
        case ast.Name():
            values = [
                item.value
                for item in ast.walk(scope)
                if isinstance(item, ast.Assign) and getattr(item.targets[0], "id", "") == node.id
            ]
            return [text for value in values for text in patterns(value, ast.Pass())] or ["*"]
    return ["*"]


def id_arguments(scope: ast.AST, functions: dict[str, str]) -> Iterator[tuple[str, ast.expr]]:
    """Yield the prefix and the ID argument of each call that formats a message."""
    for call in ast.walk(scope):
        match call:
            case ast.Call(
                func=ast.Name(id="translate_code"), args=[ast.Constant(value=str(section)), code, *_]
            ):
                yield f"{section}-", code
            case ast.Call(func=ast.Name(id=name), args=[first, *_]) if name in functions:
                yield functions[name], first


def used_ids(source: str, functions: dict[str, str]) -> set[str]:
    """Return the ID patterns in a module, including those passed to its own wrapper functions."""
    tree = ast.parse(source)
    wrappers = {
        function.name: prefix
        for function in ast.walk(tree)
        if isinstance(function, ast.FunctionDef) and function.args.args
        for prefix, argument in id_arguments(function, functions)
        if getattr(argument, "id", "") == function.args.args[0].arg
    }
    return {
        prefix + text
        for scope in tree.body
        for prefix, argument in id_arguments(scope, functions | wrappers)
        for text in patterns(argument, scope)
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("paths", "functions"),
    [
        ("app/**/*.py", FUNCTIONS),
        ("tests/browser/*.py", BROWSER_FUNCTIONS),
        ("tests/support/*.py", BROWSER_FUNCTIONS),
        ("tests/bench/*.py", BROWSER_FUNCTIONS),
        ("tests/pictures.py", BROWSER_FUNCTIONS),
    ],
)
@pytest.mark.inventory
def test_message_ids_exist(paths: str, functions: dict[str, str]) -> None:
    # Some sections, such as `name`, have messages only in the translations.
    known = {
        f"{section}-{code}"
        for language in LANGUAGES
        for section, codes in sections(language).items()
        for code in codes
    }
    unknown = [
        f"{path.relative_to(ROOT)}: {used}"
        for path in ROOT.glob(paths)
        if re.search(r"app\.i18n|tests\.browser\.messages", source := path.read_text("utf-8"))
        for used in used_ids(source, functions)
        if used not in known and not matching(known, used)
    ]
    assert not unknown, "\n".join(unknown)


def test_ids_are_found_in_wrappers_variables_and_f_strings() -> None:
    source = """
def describe(x):
    def text(code):
        return translate_code("ui", code)
    reason = "a" if x else "b"
    return text("c"), text(f"d-{x}"), translate_code("ui", reason), translate("cli-" + x)
"""
    assert used_ids(source, FUNCTIONS) == {"ui-*", "ui-a", "ui-b", "ui-c", "ui-d-*", "cli-*"}

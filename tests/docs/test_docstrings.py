"""The parameters, attributes and methods that a docstring describes exist."""

from __future__ import annotations

import ast
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping

import pytest

from app import ROOT

Definition = ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef
RELEVANT = ast.Module | ast.Attribute | Definition
Modules = Mapping[str, list[ast.AST]]
Classes = Mapping[str, list[ast.ClassDef]]

DESCRIBED = re.compile(
    r"(?:\A|(?<=\.) +|(?<=[.:\n])\n *)(?P<names>[a-z_][a-z0-9_]*(?:, [a-z_][a-z0-9_]*)*):\s"
)
"""`name: ...` or `one, other: ...` at the start of a sentence or of a line in a section."""
CALLED = re.compile(r"\w\.([a-z_][a-z0-9_]*)\(")


@pytest.fixture(scope="module")
def modules() -> Modules:
    """Return the definitions and attribute accesses of each module."""
    paths = sorted([*(ROOT / "app").rglob("*.py"), ROOT / "synod.py"])
    return {
        path.relative_to(ROOT).as_posix(): [
            node for node in ast.walk(ast.parse(path.read_text("utf-8"))) if isinstance(node, RELEVANT)
        ]
        for path in paths
    }


def members(node: Definition, classes: Classes, seen: tuple[ast.AST, ...] = ()) -> Iterator[str]:
    """Yield a function's parameters, or a class's attributes and constructor parameters, including inherited ones."""
    if not isinstance(node, ast.ClassDef):
        yield from (item.arg for item in ast.walk(node.args) if isinstance(item, ast.arg))
        return
    for statement in node.body:
        if isinstance(statement, Definition):
            yield statement.name
            if statement.name == "__init__":
                yield from members(statement, classes)
        elif isinstance(statement, ast.Assign | ast.AnnAssign):
            targets = statement.targets if isinstance(statement, ast.Assign) else [statement.target]
            yield from (item.id for one in targets for item in ast.walk(one) if isinstance(item, ast.Name))
    for item in ast.walk(node):
        if isinstance(item, ast.Attribute) and isinstance(item.ctx, ast.Store):
            yield item.attr
    # A base may be derived from another class, as in `fields_of(RunImport)`.
    for name in re.findall(r"\w+", " ".join(map(ast.unparse, node.bases))):
        for parent in classes.get(name, ()):
            if parent not in seen:
                yield from members(parent, classes, (*seen, parent))


def unknown_names(node: Definition, classes: Classes) -> list[str]:
    matches = DESCRIBED.finditer(ast.get_docstring(node) or "")
    described = [name for match in matches for name in match["names"].split(", ")]
    known = {name.lstrip("_") for name in members(node, classes)} if described else set()
    return [name for name in described if name.lstrip("_") not in known]


@pytest.mark.slow
@pytest.mark.inventory
def test_described_parameters_and_attributes_exist(modules: Modules) -> None:
    classes = defaultdict(list)
    for node in (node for nodes in modules.values() for node in nodes if isinstance(node, ast.ClassDef)):
        classes[node.name].append(node)
    wrong = [
        f"{path}:{node.lineno} {node.name}: {', '.join(names)}"
        for path, nodes in modules.items()
        for node in nodes
        if isinstance(node, Definition) and (names := unknown_names(node, classes))
    ]
    assert not wrong, "docstrings describe names that do not exist:\n" + "\n".join(wrong)


@pytest.mark.slow
@pytest.mark.inventory
def test_methods_called_in_examples_exist(modules: Modules) -> None:
    nodes = [node for nodes in modules.values() for node in nodes]
    known = {node.name for node in nodes if isinstance(node, Definition)}
    known |= {node.attr for node in nodes if isinstance(node, ast.Attribute)}
    wrong = [
        f"{path}: {name}()"
        for path, nodes in modules.items()
        for node in nodes
        if isinstance(node, ast.Module | Definition)
        for name in CALLED.findall(ast.get_docstring(node) or "")
        if name not in known
    ]
    assert not wrong, "docstrings call methods that do not exist:\n" + "\n".join(wrong)


@pytest.mark.parametrize(
    ("source", "unknown"),
    [
        ('def f(a, *, b, **c):\n "Add. a, b: numbers. c: options."', []),
        ('def f(a):\n "Add. gone: a number."', ["gone"]),
        ('def f(a):\n """Add.\n\n Args:\n     a: One.\n     gone: Another.\n """', ["gone"]),
        ('def f():\n """Add the numbers of two\n lists: the first and the second."""', []),
        ('class C:\n "a, gone: numbers. b: text."\n a: int\n def f(self): self._b = ""', ["gone"]),
        ('class C:\n "a: a number."\n def f(self, a): ...', ["a"]),
    ],
)
def test_unknown_name_is_reported(source: str, unknown: list[str]) -> None:
    assert unknown_names(ast.parse(source).body[0], {}) == unknown

"""Project rules that no linter checks: function length, machine-specific text, package READMEs and imports."""

from __future__ import annotations

import ast
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.required import require_git

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parent.parent
FUNCTION_LINES_MAX = 40

CORE = (
    "checking",
    "consensus",
    "faults",
    "nodes/cluster",
    "nodes/workloads",
    "orchestration",
    "simulation",
    "vocabulary",
    "world",
)
# Modules that may import more than the standard library and msgspec. PyYAML is pure, so it is deterministic.
VECTORISED_MODULES = ("app.orchestration.scheduler.vectorised",)
CORE_MAY_IMPORT = {
    "yaml": ("app.orchestration",),
    "random": ("app.simulation.randomness",),
    "numpy": VECTORISED_MODULES,
    "jsonschema_rs": ("app.orchestration.custom",),
    "jsonpatch": ("app.orchestration.patching",),
}
NONDETERMINISTIC_MODULES = {
    "asyncio",
    "concurrent",
    "datetime",
    "logging",
    "multiprocessing",
    "os",
    "random",
    "secrets",
    "select",
    "signal",
    "socket",
    "sqlite3",
    "ssl",
    "subprocess",
    "tempfile",
    "threading",
    "time",
    "uuid",
    "zoneinfo",
}


def python_files(*folders: str) -> list[Path]:
    return sorted(path for folder in folders for path in (ROOT / folder).rglob("*.py"))


def relative(path: Path) -> str:
    return path.relative_to(ROOT).as_posix()


def tracked_files() -> list[Path]:
    require_git()
    listing = subprocess.run(
        ["git", "ls-files", "-z"], cwd=ROOT, capture_output=True, check=True
    ).stdout.decode()
    return [path for name in listing.split("\0") if name and (path := ROOT / name).is_file()]


def statements(tree: ast.AST) -> Iterator[ast.AST]:
    """Walk a tree without its expressions, which are most of its nodes."""
    yield tree
    for child in ast.iter_child_nodes(tree):
        if not isinstance(child, ast.expr):
            yield from statements(child)


def functions(tree: ast.AST) -> Iterator[ast.FunctionDef | ast.AsyncFunctionDef]:
    for node in statements(tree):
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef):
            yield node


def code_lines(node: ast.FunctionDef | ast.AsyncFunctionDef) -> int:
    """Count a function's lines without docstrings, including those of nested functions, so that documenting is free."""
    docstrings = [one.body[0] for one in functions(node) if ast.get_docstring(one) is not None]
    return node.end_lineno - node.lineno + 1 - sum(text.end_lineno - text.lineno + 1 for text in docstrings)


def test_functions_are_short() -> None:
    long = [
        f"{relative(path)}:{node.lineno} {node.name}: {code_lines(node)} lines"
        for path in python_files("app")
        for node in functions(ast.parse(path.read_text()))
        if code_lines(node) > FUNCTION_LINES_MAX
    ]
    assert not long, f"functions of more than {FUNCTION_LINES_MAX} lines:\n" + "\n".join(long)


def test_every_package_has_a_readme() -> None:
    packages = [path for path in sorted((ROOT / "app").iterdir()) if path.is_dir() and any(path.glob("*.py"))]
    missing = [relative(package) for package in packages if not (package / "README.md").is_file()]
    assert not missing, (
        f"packages without a README.md (what, may import, must not, start reading at): {', '.join(missing)}"
    )


# The patterns are split so that this file does not match them.
FORBIDDEN_TEXT = {
    "an absolute path of somebody's machine": re.compile(r"(?<![\w.<:/])/(?:" + "work|root|ho" + r"me)/\w"),
    "the host of a package registry": re.compile(
        "registry" + r"\.npmjs|pypi" + r"\.org|files\.python" + "hosted"
    ),
    "a download address in a lock file": re.compile('"resolved"' + r': "http'),
    "an index in a lock file": re.compile(r"^--(?:extra-)?" + r"index-url|^--find" + "-links", re.MULTILINE),
}


@pytest.mark.parametrize("what", FORBIDDEN_TEXT)
def test_tracked_files_have_no_machine_specific_text(what: str) -> None:
    pattern = FORBIDDEN_TEXT[what]
    found = []
    for path in tracked_files():
        try:
            text = path.read_text()
        except UnicodeDecodeError:
            continue
        found += [f"{relative(path)}: {match.group()!r}" for match in pattern.finditer(text)]
    assert not found, f"{what} appears in tracked files:\n" + "\n".join(found[:20])


@pytest.mark.parametrize(("method", "helper"), [("set_viewport_size", "resize"), ("bounding_box", "box_of")])
def test_browser_tests_wait_for_the_layout(method: str, helper: str) -> None:
    callers = [relative(path) for path in python_files("tests/browser") if f".{method}(" in path.read_text()]
    assert callers == ["tests/browser/boxes.py"], (
        f"{method}() does not wait for the next frame: use {helper}()"
    )


def imported_modules(tree: ast.AST) -> Iterator[tuple[int, str]]:
    for node in statements(tree):
        if isinstance(node, ast.Import):
            for alias in node.names:
                yield node.lineno, alias.name
        elif isinstance(node, ast.ImportFrom) and node.module == "app":
            for alias in node.names:
                yield node.lineno, f"app.{alias.name}"
        elif isinstance(node, ast.ImportFrom) and node.module is not None:
            yield node.lineno, node.module


def core_may_import(importer: str, imported: str) -> bool:
    top = imported.partition(".")[0]
    if any(
        importer == prefix or importer.startswith(prefix + ".") for prefix in CORE_MAY_IMPORT.get(top, ())
    ):
        return True
    if top == "app":
        packages = (*CORE, "i18n", "protocols")
        return f"{imported}.".replace(".", "/").startswith(tuple(f"app/{name}/" for name in packages))
    return top == "msgspec" or (top in sys.stdlib_module_names and top not in NONDETERMINISTIC_MODULES)


def test_core_imports_only_allowed_modules() -> None:
    """import-linter has a denylist; this test enforces an allowlist."""
    found = []
    for path in python_files(*(f"app/{package}" for package in CORE)):
        importer = relative(path).removesuffix(".py").removesuffix("/__init__").replace("/", ".")
        found += [
            f"{relative(path)}:{line} imports {name}"
            for line, name in imported_modules(ast.parse(path.read_text()))
            if not core_may_import(importer, name)
        ]
    assert not found, "the core has forbidden imports:\n" + "\n".join(found)


def test_protocols_are_accessed_only_through_their_spec() -> None:
    """A protocol is one package and one entry in `PROTOCOLS`. All other code uses its `ProtocolSpec`."""
    folders = tuple(
        f"app.consensus.{path.parent.name}" for path in (ROOT / "app/consensus").glob("*/__init__.py")
    )
    assert len(folders) >= 2
    exempt = ("app/consensus/", "app/protocols.py")
    found = [
        f"{relative(path)}:{line} imports {name}"
        for path in python_files("app")
        if not relative(path).startswith(exempt)
        for line, name in imported_modules(ast.parse(path.read_text()))
        if name.startswith(folders)
    ]
    assert not found, "a protocol is imported directly, bypassing its spec:\n" + "\n".join(found)


def test_only_seeds_are_left_out_of_ci() -> None:
    """A test or a row of a table that is marked `wide` may be the only check of its behaviour."""
    marking = [relative(path) for path in python_files("tests") if re.search(r"mark\.wide", path.read_text())]
    assert marking == ["tests/support/seeds.py"]


def test_no_test_module_is_imported() -> None:
    """Shared code belongs in `tests/support`. Importing a test module runs its parametrisation a second time."""
    pattern = re.compile(r"^\s*(?:from|import) tests\.(?:\w+\.)*test_\w+", re.MULTILINE)
    assert [relative(path) for path in python_files("tests") if pattern.search(path.read_text())] == []


def test_no_module_is_imported_by_a_text_that_starts_with_app() -> None:
    """An installed package is `synod.app`, and its build rewrites only import statements."""
    pattern = re.compile(r"""["']app\.[\w.]+:\w|(import_module|resolve_name)\(f?["']app\b""")
    sources = (path for path in tracked_files() if relative(path).startswith("app/") and path.suffix == ".py")
    assert [relative(path) for path in sources if pattern.search(path.read_text())] == []


SYNOD_RELEASE = re.compile(r"(?<![\w.:/-])(1\.\d|2\.\d+)\.0(?!\.?\w)|\b([Ss]imulation|[Rr]eport) version \d")
"""The releases of Kubernetes that the source names begin at 1.10, and those of etcd at 3."""
MAY_NAME_A_RELEASE = re.compile(r"/legacy\.\w+$|/migrations/|/broken/|\.test(ing)?\.ts$")
"""A planted bug cites the release that really had it."""


@pytest.mark.inventory
def test_only_the_readers_of_old_data_name_a_release() -> None:
    found = [
        f"{name}:{number}"
        for path in tracked_files()
        if (name := relative(path)).startswith(("app/", "static/src/"))
        and path.suffix in (".py", ".ts", ".svelte")
        and not MAY_NAME_A_RELEASE.search(name)
        for number, line in enumerate(path.read_text("utf-8").splitlines(), 1)
        if SYNOD_RELEASE.search(line)
    ]
    assert found == [], "Convert old data in a legacy module, or describe the data instead of its release."

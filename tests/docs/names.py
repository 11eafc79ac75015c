"""Find broken references in Markdown: links, files, commands, options, routes, settings and identifiers.

Code blocks may contain commands and files of other programs. The page's prose may then mention those too.
"""

import os
import re
import shlex
import subprocess
from collections import Counter
from functools import cache
from importlib.util import find_spec
from pathlib import Path

import click

from app.cli.groups import load, root
from app.cli.tree import SERVER_OPTIONS, walk
from app.entry.program import FLASK_COMMANDS
from tests.docs.parts import ROOT, app
from tests.support.required import require_git

BLOCK = re.compile(r"^ *```(?:.*\n)+?^ *```$|(?<=\n\n)(?: {4,}.+\n)+", re.MULTILINE)
REMOVED_NAMES = re.compile(r"^### What it removes$.*?(?=^## )", re.MULTILINE | re.DOTALL)
"""The section of the changes that lists names because they no longer exist."""
SPAN = re.compile(r"`([^`\n]+)`")
LINK = re.compile(r"\]\(([^)\s]+)\)")
HEADING = re.compile(r"^#+ (.+)$", re.MULTILINE)
FILE = re.compile(r"[\w./-]*\w\.(?:py|ts|svelte|css|html|yaml|toml|md|sh|png)|[\w.-]+/[\w./-]*")
NAME = re.compile(r"[A-Za-z_][\w-]*\w")
ELSEWHERE = re.compile(r"/(?:etc|usr|var|opt|srv|tmp|run|proc|dev|home|PATH)\b")
UNTRACKED = (
    "static/dist",
    "static/manual",
    "static/node_modules",
    "tests/browser/artefacts",
    ".venv",
    ".build",
    "../shared",
)
"""Generated and optional paths, which a fresh clone does not have."""
PATH_COLUMNS = ("module", "room", "package", "file", "directory")
"""Headings of table columns that list modules or directories, with or without file extensions."""


@cache
def files():
    """Return all project files that git does not ignore."""
    require_git()
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    return [name for name in listed.splitlines() if (ROOT / name).is_file()]


@cache
def project_paths():
    return {ROOT / path for name in files() for path in (name, *Path(name).parents)}


def in_project(path):
    """Return whether every clone has this file or directory, regardless of what else is on this disk."""
    return Path(os.path.normpath(path)) in project_paths()


def pages():
    return [ROOT / name for name in files() if name.endswith(".md")]


def package_of(page):
    """Return the top-level package that a README belongs to, such as `app/checking/`, or "" for other pages."""
    name = page.relative_to(ROOT).as_posix()
    return "/".join(name.split("/")[:2]) + "/" if name.startswith(("app/", "static/")) else ""


@cache
def words(folder=""):
    """Return every identifier in the project, or in one directory."""
    kinds = (
        ".py",
        ".ts",
        ".cjs",
        ".go",
        ".svelte",
        ".toml",
        ".ftl",
        ".yaml",
        ".sh",
        ".html",
        ".css",
        "package.json",
        "Makefile",
        "schema.gen.json",
    )
    chosen = [
        name
        for name in files()
        if name.endswith(kinds) and not name.startswith("tests/docs/") and name.startswith(folder)
    ]
    return {word for name in chosen for word in NAME.findall((ROOT / name).read_text())}


def is_route(path):
    """Return whether a path is a route, a prefix of routes or a Socket.IO namespace."""
    rules = app().url_map
    return (
        any(rules.bind("localhost").allowed_methods(start + path) for start in ("", "/api/v1"))
        or any(str(rule).startswith((f"{path}/", f"/api/v1{path}/")) for rule in rules.iter_rules())
        or path in ("/live", "/room", "/socket.io")
    )


@cache
def targets():
    return set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))


def anchors(text):
    """Yield the anchors that GitHub generates for the headings."""
    seen = Counter()
    for heading in HEADING.findall(BLOCK.sub("", text)):
        plain = re.sub(r"[^\w\- ]", "", re.sub(r"\[(.*?)\]\(.*?\)", r"\1", heading).lower()).replace(" ", "-")
        yield f"{plain}-{seen[plain]}" if seen[plain] else plain
        seen[plain] += 1


def wrong_names(page, text):
    """Yield a description of each broken reference."""
    blocks = BLOCK.findall(text)
    prose = REMOVED_NAMES.sub("", BLOCK.sub("", text))
    for target in LINK.findall(prose):
        yield from wrong_link(page, text, target)
    lines = [
        line.strip().removeprefix("$ ")
        for block in blocks
        for line in block.replace("\\\n", " ").splitlines()
    ]
    foreign = {word for line in lines if not is_project_name(line) for word in re.findall(r"[\w./-]+", line)}
    for line in filter(is_project_name, lines):
        yield from wrong_command(line)
    for row in module_cells(prose):
        if not is_file(page, row):
            yield f"module {row}"
    for span in SPAN.findall(prose):
        if span not in foreign:
            yield from wrong_span(page, span)


def wrong_link(page, text, target):
    if re.match(r"\w+:", target):
        return
    path, _, anchor = target.partition("#")
    destination = page.parent / path if path else page
    if not in_project(destination):
        yield f"link {target}"
    elif anchor and anchor not in anchors(text if destination == page else destination.read_text()):
        yield f"anchor {target}"


def wrong_span(page, span):
    first = span.split()[0]
    if is_project_name(span):
        yield from wrong_command(span)
    elif span.startswith("SYNOD_"):
        if not set(re.findall(r"SYNOD_\w+", span)) <= words() | settings():
            yield f"setting {span}"
    elif span.startswith("--"):
        if first.partition("=")[0] not in options() and first.strip("-").partition("=")[0] not in words():
            yield f"option {span}"
    elif re.match(r"(?:(?:GET|POST|PUT|PATCH|DELETE) )?/[\w{<]", span):
        path = span.split()[-1].partition("?")[0]
        if not ELSEWHERE.match(path) and not is_route(path):
            yield f"route {span}"
    elif FILE.fullmatch(span):
        if not is_file(page, span) and not is_kind(span):
            yield f"file {span}"
    elif re.fullmatch(r"[\w.-]+(\(.*\))?", span) and not re.fullmatch(r"[\d.,_-]+\w*|[A-Z_]+", span):
        known = words(package_of(page)) if re.search("[a-z][A-Z]|[A-Z][a-z]|_", span) else words()
        if not set(NAME.findall(span.partition("(")[0])) <= known:
            yield f"name {span}"


def is_project_name(line):
    return (
        re.match(
            r"(?:[A-Z_]+=\S* )*(?:\S*/)?(?:synod|flask|make|python -m (?:synod|app|tests)\S*)(?: |$)", line
        )
        is not None
    )


@cache
def settings():
    from app.environment.config import PREFIX, Settings

    return {PREFIX + name.upper() for name in Settings.model_fields}


def server_options():
    """Return the options that `synod` accepts without a command."""
    return {f"--{name}" for name in (*SERVER_OPTIONS, "plugin", "open", "version", "help")}


@cache
def options():
    """Return the options of the server and of all commands."""
    return server_options() | {option for path, _ in walk() for option in options_of(load(path))}


def options_of(command):
    given = [
        name for p in command.params if isinstance(p, click.Option) for name in (*p.opts, *p.secondary_opts)
    ]
    return {*given, "--help"}


def wrong_command(line):
    """Check a `synod`, `flask`, `make` or `python -m` command line."""
    words_of = shlex.split(
        re.split(r" [|>&;]", line)[0].replace("'", '"') if line.count('"') % 2 else line, comments=True
    )
    while re.match("[A-Z_]+=", words_of[0]):
        words_of = words_of[1:] or ["synod"]  # A line with only variables configures the server.
    program, rest = words_of[0].rpartition("/")[2], words_of[1:]
    if program == "python":
        module, rest = rest[1], rest[2:]
        if module != "synod":
            if find_spec(module) is None:
                yield f"module {line}"
            return
    if program == "make":
        requested_targets = [word for word in rest if re.fullmatch("[a-z-]+", word)]
        given = [word.partition("=")[0] for word in rest if "=" in word]
        if not set(requested_targets) <= targets() or not set(given) <= words():
            yield f"target {line}"
        return
    rest = rest[2:] if rest[:1] == ["--app"] else rest
    used = {word.partition("=")[0] for word in rest if re.match("--[a-z]", word)}
    if not rest or rest[0].startswith("-"):
        if not used <= server_options():
            yield f"option {line}"
        return
    if rest[0].isupper() or rest[0] in FLASK_COMMANDS:
        return  # A placeholder, or one of Flask's commands.
    command = find_command(rest)
    if command is None:
        yield f"command {line}"
    elif not used <= options_of(command):
        yield f"option {line}"


def find_command(words):
    """Return the command that a command line starts with, or None if there is none."""
    command = root()
    for word in words:
        if not isinstance(command, click.Group) or not re.fullmatch("[a-z][a-z-]*", word):
            break
        command = command.get_command(click.Context(command), word)
    return command


def is_file(page, name):
    """Return whether a path exists relative to the page, one of its ancestors, `app` or `static/src`.

    The extension is optional. A bare file name may be anywhere in the page's package.
    """
    name = name.rstrip("/")
    if name.startswith(UNTRACKED) or any(
        f"/{name}" == file[-len(name) - 1 :] and file.startswith(package_of(page)) for file in files()
    ):
        return True
    starts = [page.parent, *page.parent.parents, ROOT / "app", ROOT / "static/src"]
    return any(
        in_project(start / (name + end))
        for start in starts
        if start.is_relative_to(ROOT)
        for end in ("", ".py", ".ts", ".gen.ts")
    )


def is_kind(span):
    """Return whether a name with a slash is not a project path, like `batch/v1` or `sim/duration`."""
    first = span.partition("/")[0]
    is_path = first == ".." or in_project(ROOT / first) or re.search(r"\.(?:py|ts|svelte|toml|md|sh)$", span)
    return "/" in span and not is_path


def module_cells(prose):
    """Yield the names in the first column of tables that list modules."""
    for table in re.findall(r"(?:^\|.*\n)+", prose, re.MULTILINE):
        head, *rows = table.splitlines()
        if head.split("|")[1].strip().lower() in PATH_COLUMNS:
            for row in rows[1:]:
                yield from SPAN.findall(row.split("|")[1])

"""What a page of the manual names must exist: links, files, commands and their options, routes, settings, names in the code.

A page may show commands and files of other programs in a block of code; what stands in it may be named in the text, too.
"""

import re
import shlex
import subprocess
from collections import Counter
from functools import cache

import click

from app.program import SERVER_OPTIONS
from tests.docs.parts import ROOT, app, own_commands

BLOCK = re.compile(r"^ *```(?:.*\n)+?^ *```$|(?<=\n\n)(?: {4,}.+\n)+", re.MULTILINE)
SPAN = re.compile(r"`([^`\n]+)`")
LINK = re.compile(r"\]\(([^)\s]+)\)")
HEADING = re.compile(r"^#+ (.+)$", re.MULTILINE)
FILE = re.compile(r"[\w./-]*\w\.(?:py|ts|svelte|css|html|yaml|toml|md|sh|png)|[\w.-]+/[\w./-]*")
NAME = re.compile(r"[A-Za-z_][\w-]*\w")
ELSEWHERE = re.compile(r"/(?:etc|usr|var|opt|srv|tmp|run|proc|dev|home|PATH)\b")
MADE = ("static/dist", "static/node_modules", "tests/browser/artefacts", ".venv", ".build")
"""What set-up, builds and tests make is not there before."""
FOLDERS_OF_MODULES = ("module", "room", "file")
"""Heads of columns whose names are modules or folders, with or without their endings."""


@cache
def files():
    """All files of the project, committed or about to be."""
    command = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    return [name for name in listed.splitlines() if (ROOT / name).is_file()]


def pages():
    return [ROOT / name for name in files() if name.endswith(".md")]


def room_of(page):
    """The folder that a README tells of, up to two levels below the project (`app/checking`); "" for the manual."""
    name = page.relative_to(ROOT).as_posix()
    return "/".join(name.split("/")[:2]) + "/" if name.startswith(("app/", "static/")) else ""


@cache
def words(folder=""):
    """Every name in the sources, the tests and the tools, or in those of one folder."""
    kinds = (
        ".py",
        ".ts",
        ".svelte",
        ".toml",
        ".yaml",
        ".sh",
        ".html",
        ".css",
        "package.json",
        "Makefile",
        "known_fields.json",
    )
    chosen = [
        name
        for name in files()
        if name.endswith(kinds) and not name.startswith("tests/docs/") and name.startswith(folder)
    ]
    return {word for name in chosen for word in NAME.findall((ROOT / name).read_text())}


def is_route(path):
    """A route, with names or values for its variables, or what several begin with; or what sockets listen on."""
    rules = app().url_map
    return (
        any(rules.bind("localhost").allowed_methods(start + path) for start in ("", "/api/v1"))
        or any(str(rule).startswith(path + "/") for rule in rules.iter_rules())
        or path in ("/live", "/room", "/socket.io")
    )


@cache
def targets():
    return set(re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE))


def anchors(text):
    """The anchors that GitHub gives to headings."""
    seen = Counter()
    for heading in HEADING.findall(BLOCK.sub("", text)):
        plain = re.sub(r"[^\w\- ]", "", re.sub(r"\[(.*?)\]\(.*?\)", r"\1", heading).lower()).replace(" ", "-")
        yield f"{plain}-{seen[plain]}" if seen[plain] else plain
        seen[plain] += 1


def wrong_names(page, text):
    """A sentence for each name that does not exist."""
    blocks = BLOCK.findall(text)
    prose = BLOCK.sub("", text)
    for target in LINK.findall(prose):
        yield from wrong_link(page, text, target)
    lines = [
        line.strip().removeprefix("$ ")
        for block in blocks
        for line in block.replace("\\\n", " ").splitlines()
    ]
    foreign = {word for line in lines if not is_ours(line) for word in re.findall(r"[\w./-]+", line)}
    for line in filter(is_ours, lines):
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
    aim = (page.parent / path).resolve() if path else page
    if not aim.exists():
        yield f"link {target}"
    elif anchor and anchor not in anchors(text if aim == page else aim.read_text()):
        yield f"anchor {target}"


def wrong_span(page, span):
    first = span.split()[0]
    if is_ours(span):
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
        known = words(room_of(page)) if re.search("[a-z][A-Z]|[A-Z][a-z]|_", span) else words()
        if not set(NAME.findall(span.partition("(")[0])) <= known:
            yield f"name {span}"


def is_ours(line):
    return (
        re.match(
            r"(?:[A-Z_]+=\S* )*(?:\S*/)?(?:synod|flask|make|python -m (?:synod|app|tests)\S*)(?: |$)", line
        )
        is not None
    )


@cache
def settings():
    from app.config import PREFIX, Settings

    return {PREFIX + name.upper() for name in Settings.model_fields}


def server_options():
    """What `synod` takes without a command."""
    return {f"--{name}" for name in (*SERVER_OPTIONS, "open", "version", "help")}


@cache
def options():
    """The options of all commands, and of none."""
    return server_options() | {
        option for command in own_commands().values() for option in options_of(command)
    }


def options_of(command):
    given = [
        name for p in command.params if isinstance(p, click.Option) for name in (*p.opts, *p.secondary_opts)
    ]
    return {*given, "--help"}


def wrong_command(line):
    """`synod kill s1`, `flask --app wsgi kill s1`, `make test STAGES=mypy`, `python -m tests.bench loop`."""
    words_of = shlex.split(
        re.split(r" [|>&;]", line)[0].replace("'", '"') if line.count('"') % 2 else line, comments=True
    )
    while re.match("[A-Z_]+=", words_of[0]):
        words_of = words_of[1:] or ["synod"]  # Settings alone, as a file has them, are for the server.
    program, rest = words_of[0].rpartition("/")[2], words_of[1:]
    if program == "python":
        module, rest = rest[1], rest[2:]
        if module != "synod":
            if not any(is_file(ROOT / "README.md", module.replace(".", "/") + end) for end in ("", ".py")):
                yield f"module {line}"
            return
    if program == "make":
        asked = [word for word in rest if re.fullmatch("[a-z-]+", word)]
        given = [word.partition("=")[0] for word in rest if "=" in word]
        if not set(asked) <= targets() or not set(given) <= words():
            yield f"target {line}"
        return
    rest = rest[2:] if rest[:1] == ["--app"] else rest
    used = {word.partition("=")[0] for word in rest if re.match("--[a-z]", word)}
    if not rest or rest[0].startswith("-"):
        if not used <= server_options():
            yield f"option {line}"
        return
    if rest[0].isupper() or rest[0] in ("run", "routes", "shell"):
        return  # `synod COMMAND`, and what flask brings along.
    command = own_commands().get(rest[0])
    if command is None:
        yield f"command {line}"
    else:
        if not used <= options_of(command):
            yield f"option {line}"


def is_file(page, name):
    """Whether it is there: from the page's folder or one above it, from `app` or `static/src`; an ending may be left out.

    A file without a folder may be anywhere in the room.
    """
    name = name.rstrip("/")
    if name.startswith(MADE) or any(
        f"/{name}" == file[-len(name) - 1 :] and file.startswith(room_of(page)) for file in files()
    ):
        return True
    starts = [page.parent, *page.parent.parents, ROOT / "app", ROOT / "static/src"]
    return any(
        (start / (name + end)).exists()
        for start in starts
        if start.is_relative_to(ROOT)
        for end in ("", ".py", ".ts", ".gen.ts")
    )


def is_kind(span):
    """`batch/v1`, `sim/duration`, `etcd-io/raft`: with a slash, and no file of ours."""
    first = span.partition("/")[0]
    return (
        "/" in span and not (ROOT / first).exists() and not re.search(r"\.(?:py|ts|svelte|toml|md|sh)$", span)
    )


def module_cells(prose):
    """Names in the first column of tables of modules."""
    for table in re.findall(r"(?:^\|.*\n)+", prose, re.MULTILINE):
        head, *rows = table.splitlines()
        if head.split("|")[1].strip() in FOLDERS_OF_MODULES:
            for row in rows[1:]:
                yield from SPAN.findall(row.split("|")[1])

"""Build `docs/` into `static/manual`. Run this with a Python that has Zensical, as `make manual` does."""

from __future__ import annotations

import hashlib
import html
import json
import os
import posixpath
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from importlib.metadata import distribution
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent
DOCS, BUILT = ROOT / "docs", ROOT / "static" / "manual"
CODE_BLOCK = re.compile(r"(^ *```.*\n(?:.*\n)*? *```$)", re.MULTILINE)
LINK = re.compile(r"(!?)\[([^\[\]]*)\]\((?!\w+:|#)([^)#\s]+)(#[^)\s]*)?\)")
"""A link to another file of the repository: the mark of a picture, the text, the path and the anchor."""
INLINE_SCRIPT = re.compile(r"<script>(.*?)</script>", re.DOTALL)
INCLUDED = (".md", ".png", ".gif")
"""The kinds of files outside `docs/` that become part of the manual when a page links to them."""
UNUSED = (
    "404.html",
    "sitemap.xml",
    "objects.inv",
    "assets/stylesheets/classic/*",
    "assets/*/git-revision-date-*",
)
LICENSES = {
    "Zensical": "*.dist-info/licenses/LICENSE",
    "Libraries in Zensical's script": "*/javascripts/LICENSE",
    "Lucide icons": "*/.icons/lucide/LICENSE",
    "Material Design icons": "*/.icons/material/LICENSE",
    "Font Awesome icons": "*/.icons/fontawesome/LICENSE.txt",
    "Octicons": "*/.icons/octicons/LICENSE",
}
"""What the theme puts into the manual -> its licence in the distribution `zensical-ui`."""


def main() -> None:
    """Build the manual in a temporary directory, then replace the previous one."""
    with tempfile.TemporaryDirectory() as temporary:
        project = Path(temporary)
        write_project(project)
        command = [sys.executable, "-m", "zensical", "build"]
        done = subprocess.run(command, cwd=project, capture_output=True, encoding="utf-8", errors="replace")
        site = project / "site"
        if done.returncode or not (site / "index.html").exists():
            sys.exit(f"{done.stdout}{done.stderr}\nThe manual could not be built (see the output above).")
        for path in [path for pattern in UNUSED for path in site.glob(pattern)]:
            path.unlink()
        for page in list(site.rglob("*.html")):
            move_scripts_into_files(page, site)
        index_definitions(site / "search.json")
        (site / "licenses.txt").write_text("\n".join(licenses()), "utf-8")
        shutil.rmtree(BUILT, ignore_errors=True)
        shutil.copytree(site, BUILT)
    os.utime(BUILT / "index.html")


def write_project(project: Path) -> None:
    """Write Zensical's settings, the theme and the pages."""
    shutil.copytree(HERE / "theme", project / "theme")
    settings = (HERE / "zensical.toml").read_text("utf-8")
    settings = settings.replace("[project]\n", f"[project]\nnav = {navigation()}\n")
    (project / "zensical.toml").write_text(settings, "utf-8")
    places = contents()
    for source, place in places.items():
        target = project / "docs" / place
        target.parent.mkdir(parents=True, exist_ok=True)
        if source.suffix == ".md":
            target.write_text(adapt(source, places), "utf-8")
        else:
            shutil.copy(source, target)


def navigation() -> str:
    """Return the sections of the index and the pages that they link to, as a TOML array."""
    _, *sections = (DOCS / "README.md").read_text("utf-8").split("\n## ")
    entries = ['{ "Contents" = "README.md" }']
    for section in sections:
        pages = dict.fromkeys(link[3] for link in LINK.finditer(section) if not link[4])
        entries.append(f"{{ {json.dumps(section.splitlines()[0])} = {json.dumps(list(pages))} }}")
    return f"[{', '.join(entries)}]"


def contents() -> dict[Path, str]:
    """Return each file of the manual, with its path there."""
    places = {path: path.relative_to(DOCS).as_posix() for path in sorted(DOCS.rglob("*.*"))}
    for page in sorted(DOCS.rglob("*.md")):
        for link in LINK.finditer(CODE_BLOCK.sub("", page.read_text("utf-8"))):
            target = (page.parent / link[3]).resolve()
            if target.suffix in INCLUDED and target.is_file() and target.is_relative_to(ROOT):
                places.setdefault(target, f"source/{target.relative_to(ROOT).as_posix()}")
    return places


def adapt(page: Path, places: dict[Path, str]) -> str:
    """Convert a page from GitHub's Markdown, and point its links at the manual's files."""

    def relink(link: re.Match[str]) -> str:
        mark, text, path, anchor = link.groups("")
        target = (page.parent / path).resolve()
        if target in places:
            start = posixpath.dirname(places[page]) or "."
            return f"{mark}[{text}]({posixpath.relpath(places[target], start)}{anchor})"
        name = Path(os.path.relpath(target, ROOT)).as_posix()
        return "" if mark else f"`{name}`" if name.endswith(text.strip("`")) else f"{text} (`{name}`)"

    parts = CODE_BLOCK.split(page.read_text("utf-8"))
    parts[::2] = [LINK.sub(relink, adapt_prose(prose)) for prose in parts[::2]]
    parts[1::2] = map(adapt_code, parts[1::2])
    # Notes for contributors would crowd out the user's results.
    header = "" if page.is_relative_to(DOCS) else "---\nsearch:\n  exclude: true\n---\n"
    return header + "".join(parts)


def adapt_prose(text: str) -> str:
    """Blank the markers of generated tables, and unescape `|` in code, where Python-Markdown needs no escape."""
    text = re.sub(r"^<!--.*-->$", "", text, flags=re.MULTILINE)
    return re.sub(r"`[^`\n]+`", lambda span: span[0].replace("\\|", "|"), text)


def adapt_code(block: str) -> str:
    """Make a file name after a block's language its title. `manual` is a mark for the tests."""
    block = re.sub(r"\A( *```\w+) manual$", r"\1", block, flags=re.MULTILINE)
    return re.sub(r"\A( *```\w+) (\S+)$", r'\1 title="\2"', block, flags=re.MULTILINE)


def move_scripts_into_files(page: Path, site: Path) -> None:
    """Replace a page's inline scripts, which the content security policy forbids."""

    def move(script: re.Match[str]) -> str:
        code = script[1].encode()
        file = site / "assets" / "javascripts" / f"inline.{hashlib.sha256(code).hexdigest()[:8]}.js"
        file.write_bytes(code)
        return f'<script src="{Path(os.path.relpath(file, page.parent)).as_posix()}"></script>'

    page.write_text(INLINE_SCRIPT.sub(move, page.read_text("utf-8")), "utf-8")


def index_definitions(file: Path) -> None:
    """Give each glossary term and setting a search result of its own. Zensical ranks matches in a title first."""
    index = json.loads(file.read_text("utf-8"))
    index["config"]["lang"].append("zh")  # Splits Chinese text into words.
    index["items"][:0] = [
        {
            "location": posixpath.normpath(f"reference/{target}").replace(".md", ".html"),
            "level": 2,
            "title": title,
            "text": html.escape(f"{title}: {meaning}".replace("`", ""), quote=False),
            "path": ["Reference", title],
            "tags": [],
        }
        for title, target, meaning in sorted(definitions(), key=lambda one: len(one[0]))
    ]
    file.write_text(json.dumps(index, ensure_ascii=False), "utf-8")


def definitions() -> Iterator[tuple[str, str, str]]:
    """Yield each name, the section that explains it (relative to `reference`), and its meaning."""
    glossary, settings = (
        (DOCS / "reference" / name).read_text("utf-8") for name in ("glossary.md", "settings.md")
    )
    for term, chinese, meaning in re.findall(r"^\| (.+?) \| (.+?) \| (.+) \|$", glossary, re.MULTILINE)[1:]:
        link = LINK.match(term)
        name, target = (
            (link[2], link[3] + (link[4] or "")) if link else (term.partition(" (")[0], "glossary.md")
        )
        yield name, target, meaning
        yield from ((word, target, f"{name}. {meaning}") for word in chinese.split("、"))
    for link in LINK.finditer(glossary.rpartition("|")[2]):
        heading = (DOCS / "reference" / link[3]).read_text("utf-8").partition("\n")[0].lstrip("# ")
        yield from ((word, link[3] + (link[4] or ""), heading) for word in link[2].split("、"))
    for name, meaning in re.findall(r"^\| `(SYNOD_\w+)` \| (.+?) \|", settings, re.MULTILINE):
        yield name, "settings.md", meaning


def licenses() -> Iterator[str]:
    """Yield a section for each third-party part of the manual."""
    files = [file for file in distribution("zensical-ui").files or () if file.name.startswith("LICENSE")]
    for name, pattern in LICENSES.items():
        (file,) = (file for file in files if file.match(pattern))
        yield f"## {name}\n\n{file.read_text('utf-8').strip()}\n"


if __name__ == "__main__":
    main()

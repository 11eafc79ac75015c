"""Write a site into a directory that may also hold the user's own files."""

from __future__ import annotations

import tempfile
from collections.abc import Collection, Mapping
from hashlib import blake2b
from pathlib import Path

from app.environment import manual
from app.i18n import translate
from app.vocabulary.errors import SynodError

INDEX, ASSETS = "index.html", "synod-assets"
LICENSES = f"{ASSETS}/licenses.txt"
SERVICE_WORKER = "synod-service-worker.js"
"""Next to the page, because a service worker controls only its own folder."""
MARKER = b'<meta name="generator" content="synod site">'
MANUAL_MARKER = b'<meta name="application-name" content="Synod manual">'


class SiteError(SynodError):
    """The site cannot be written. The message says why."""


class SiteFiles:
    """The files of a site. Assets are named by their content, so that no cache can mix two versions."""

    def __init__(self, directory: Path) -> None:
        """Raises SiteError if writing would replace someone else's page, or OSError."""
        self._directory = directory
        self._assets: dict[str, bytes] = {}
        self._manual: Path | None = None
        index = directory / INDEX
        if index.exists() and MARKER not in index.read_bytes():
            raise SiteError(translate("error-site-foreign-index", file=str(index)))

    def add(self, data: bytes, suffix: str) -> str:
        """Add an asset, and return its URL relative to the page."""
        name = _hash(data) + suffix
        self._assets[name] = data
        return f"{ASSETS}/{name}"

    def add_manual(self) -> str:
        """Add the manual, and return its URL relative to the page. A `manual` folder of the user's own is left alone."""
        folder = self._directory / manual.PATH
        is_foreign = folder.exists() and not _is_manual_page(folder / INDEX)
        url = f"synod-{manual.PATH}" if is_foreign else manual.PATH
        self._manual = self._directory / url
        return url

    @property
    def urls(self) -> list[str]:
        """The URLs of all assets, relative to the page."""
        return [f"{ASSETS}/{name}" for name in self._assets]

    def write(self, page: str, others: Mapping[str, str]) -> int:
        """Write the assets, the files with fixed names and the page, then delete earlier assets.

        Return the size in bytes. Raises OSError.
        """
        folder = self._directory / ASSETS
        files = {folder / name: data for name, data in self._assets.items()}
        if self._manual:
            files |= _manual_files(self._manual)
        files |= {self._directory / name: text.encode() for name, text in {**others, INDEX: page}.items()}
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=folder) as staging:
            for path, data in files.items():
                staged = Path(staging, path.name)
                staged.write_bytes(data)
                path.parent.mkdir(parents=True, exist_ok=True)
                staged.replace(path)
        for path in set(folder.iterdir()) - files.keys():
            if path.is_file() and path.stem == _hash(path.read_bytes()):
                path.unlink()
        if self._manual:
            _prune_manual(self._manual, files.keys())
        return sum(map(len, files.values()))


def _manual_files(folder: Path) -> dict[Path, bytes]:
    """Return the manual's files by their place in `folder`. The index is first, because it marks the folder as ours."""
    paths = [manual.BUILT / INDEX, *filter(Path.is_file, manual.BUILT.rglob("[!.]*"))]
    return {folder / path.relative_to(manual.BUILT): path.read_bytes() for path in paths}


def _prune_manual(folder: Path, current: Collection[Path]) -> None:
    """Delete the pages of earlier versions, and their scripts and styles."""
    for path in set(folder.rglob("*")).difference(current):
        if _is_manual_page(path) or (path.is_file() and path.is_relative_to(folder / "assets")):
            path.unlink()


def _is_manual_page(path: Path) -> bool:
    return path.suffix == ".html" and path.is_file() and MANUAL_MARKER in path.read_bytes()


def _hash(data: bytes) -> str:
    return blake2b(data, digest_size=10, person=b"synod site").hexdigest()

"""Download the pinned packages of the engine, once, and verify their checksums."""

from __future__ import annotations

import hashlib
import io
import os
import re
import ssl
import tarfile
import zipfile
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from html import unescape
from http.client import HTTPException, IncompleteRead
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.parse import unquote, urldefrag, urljoin, urlsplit
from urllib.request import Request, url2pathname, urlopen

import msgspec

from app.i18n import translate
from app.site.cache import Cache, key_of
from app.site.files import SiteError
from app.site.registries import Registry, npm_registry, python_indexes

LOCK = Path(__file__).with_name("engine.lock.json")
TIMEOUT_SECONDS, ATTEMPTS, CONNECTIONS = 30, 3, 8
LINK = re.compile(r"""href\s*=\s*["']?([^"'\s>]+)""", re.IGNORECASE)
NETWORK_ERRORS = (OSError, HTTPException, ValueError)

Files = dict[str, bytes]


class EngineError(SiteError):
    """The engine cannot be built. The message says why."""


class Pin(msgspec.Struct, frozen=True):
    """A wheel from PyPI or a tarball from npm. checksum: `ALGORITHM:HEX`."""

    name: str
    version: str
    file: str
    checksum: str

    @property
    def is_wheel(self) -> bool:
        return self.file.endswith(".whl")


class Lock(msgspec.Struct, frozen=True):
    """The content of the lock file, which `make lock` writes. node: one wheel for each platform."""

    pyodide: Pin
    wheels: list[Pin]
    node: list[Pin]


def read_lock() -> Lock:
    """Return the pinned packages."""
    return msgspec.json.decode(LOCK.read_bytes(), type=Lock)


class _UnavailableError(Exception):
    """The arguments are the ID and the values of a message, which the calling thread translates."""


class Downloads:
    """Provides packages from the cache or the user's registries. on_download: receives the number of missing files."""

    def __init__(self, store: Cache, on_download: Callable[[int], None] = lambda count: None) -> None:
        self._cache, self._on_download = store, on_download
        self._fetched: dict[Pin, bytes] = {}

    def fetch(self, pins: Sequence[Pin]) -> list[bytes]:
        """Return the archives of packages. Raises EngineError."""
        for pin in pins:
            if pin not in self._fetched and (data := self._cache.get(key_of(pin.checksum))) is not None:
                self._fetched[pin] = data
        if missing := [pin for pin in pins if pin not in self._fetched]:
            self._on_download(len(missing))
            try:
                with ThreadPoolExecutor(CONNECTIONS) as pool:
                    self._fetched.update(zip(missing, pool.map(self._download, missing), strict=True))
            except _UnavailableError as error:
                raise EngineError(translate(error.args[0], **error.args[1])) from None
        return [self._fetched[pin] for pin in pins]

    def unpack(self, pin: Pin) -> Files:
        """Return the files of a package by path. Raises EngineError."""
        archive = io.BytesIO(self.fetch([pin])[0])
        if pin.is_wheel:
            with zipfile.ZipFile(archive) as wheel:
                return {name: wheel.read(name) for name in wheel.namelist() if not name.endswith("/")}
        with tarfile.open(fileobj=archive) as tar:
            members = ((one.name.partition("/")[2], tar.extractfile(one)) for one in tar if one.isfile())
            return {name: file.read() for name, file in members if file}

    def _download(self, pin: Pin) -> bytes:
        try:
            registries = python_indexes() if pin.is_wheel else [npm_registry()]
        except ValueError:
            raise _UnavailableError("error-site-registry-invalid", {"file": pin.file}) from None
        failures = []
        for registry in registries:
            try:
                if (data := _download_from(registry, pin)) is not None:
                    self._cache.put(key_of(pin.checksum), data)
                    return data
            except _UnavailableError as error:
                failures.append(error)
        places = ", ".join(registry.url for registry in registries) or "no-index"
        failures.append(_UnavailableError("error-site-not-found", {"file": pin.file, "registry": places}))
        raise failures[0]


def _download_from(registry: Registry, pin: Pin) -> bytes | None:
    """Return a verified archive, or None if the registry does not have it."""
    values = {"file": pin.file, "registry": registry.url}
    try:
        url = _locate(registry, pin)
        if url is None:
            return None
        data, _ = _get(url, registry)
    except NETWORK_ERRORS as error:
        if isinstance(error, FileNotFoundError) or (isinstance(error, HTTPError) and error.code == 404):
            return None
        if isinstance(error, IncompleteRead):
            raise _UnavailableError("error-site-interrupted", values) from None
        cause = error.reason if type(error) is URLError else error
        reason = getattr(cause, "strerror", None) or str(cause) or type(cause).__name__
        raise _UnavailableError("error-site-download", values | {"reason": reason}) from None
    algorithm, expected = pin.checksum.split(":")
    if hashlib.new(algorithm, data).hexdigest() != expected:
        raise _UnavailableError("error-site-checksum", values)
    return data


def _locate(registry: Registry, pin: Pin) -> str | None:
    """Return the URL of a package's file, or None if the index does not list it."""
    if not pin.is_wheel:
        return f"{registry.url}{pin.name}/-/{pin.file}"
    url = registry.url if registry.flat else f"{registry.url}{pin.name}/"
    if url.startswith("file:") and (folder := _local_path(url)).is_dir():
        if registry.flat or not (folder / "index.html").exists():
            return (folder / pin.file).as_uri()
        url += "index.html"
    page, base = _get(url, registry)
    links = (urldefrag(unescape(link)).url for link in LINK.findall(page.decode(errors="replace")))
    named = (link for link in links if unquote(link.partition("?")[0]).rpartition("/")[2] == pin.file)
    return next((urljoin(base, link) for link in named), None)


def _get(url: str, registry: Registry) -> tuple[bytes, str]:
    """Return a response's body and final URL. Credentials go only to the registry's own host."""
    if url.startswith("file:") and registry.url.startswith("file:"):
        return _local_path(url).read_bytes(), url
    request = Request(url, headers={"Accept": "text/html, */*;q=0.1", "User-Agent": "synod"})
    if registry.authorization and urlsplit(url)[:2] == urlsplit(registry.url)[:2]:
        request.add_unredirected_header("Authorization", registry.authorization)
    context = _tls(registry.certificates) if url.startswith("https:") else None
    for attempts_left in reversed(range(ATTEMPTS)):
        try:
            with urlopen(request, timeout=TIMEOUT_SECONDS, context=context) as response:
                return response.read(), response.url
        except HTTPError as error:
            error.close()
            if error.code < 500 or not attempts_left:
                raise
        except (ConnectionError, HTTPException):
            if not attempts_left:
                raise
    raise AssertionError("unreachable")


def _local_path(url: str) -> Path:
    return Path(url2pathname(urlsplit(url).path))


@cache
def _tls(certificates: str) -> ssl.SSLContext:
    context = ssl.create_default_context()
    if os.path.isfile(certificates := os.path.expanduser(certificates)):
        context.load_verify_locations(certificates)
    return context

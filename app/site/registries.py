"""Find the npm registry and the Python package indexes that the user has configured.

An installed Synod may have neither npm nor pip, so their settings are read directly.
"""

from __future__ import annotations

import configparser
import contextlib
import netrc
import os
import re
import sys
import tomllib
from base64 import b64decode, b64encode
from pathlib import Path
from typing import NamedTuple
from urllib.parse import unquote, urlsplit

import platformdirs

NPM_DEFAULT, PYPI_DEFAULT = "https://registry.npmjs.org/", "https://pypi.org/simple/"


class Registry(NamedTuple):
    """A place to download from.

    url: has no credentials, so it can be shown.
    authorization: the value of the Authorization header, or "".
    certificates: a file of additional trusted certificates, or "".
    flat: whether `url` lists the files of all projects, as pip's `find-links` does.
    """

    url: str
    authorization: str = ""
    certificates: str = ""
    flat: bool = False


def npm_registry() -> Registry:
    """Return the registry from npm's environment variables and `.npmrc` files."""
    variables = _variables("npm_config_")
    settings: dict[str, str] = {}
    user = variables.get("userconfig") or os.path.expanduser("~/.npmrc")
    for path in filter(None, (variables.get("globalconfig"), user, ".npmrc")):
        for name, value in re.findall(r"^\s*([^#;=\s]+)[ \t]*=[ \t]*(.*?)\s*$", _read(path), re.MULTILINE):
            settings[name] = re.sub(
                r"\$\{(\w+)\??\}", lambda found: os.getenv(found[1], ""), value.strip("\"'")
            )
    settings |= variables
    certificates = settings.get("cafile") or os.environ.get("NODE_EXTRA_CA_CERTS") or ""
    registry = _registry(settings.get("registry") or NPM_DEFAULT, certificates)
    return registry._replace(
        authorization=_npm_authorization(registry.url, settings) or registry.authorization
    )


def _npm_authorization(url: str, settings: dict[str, str]) -> str:
    """Return the credentials of the longest configured prefix of a URL."""
    scope = url.partition(":")[2].rstrip("/")
    while scope.strip("/"):
        if token := settings.get(f"{scope}/:_authToken"):
            return f"Bearer {token}"
        if encoded := settings.get(f"{scope}/:_auth"):
            return f"Basic {encoded}"
        if password := settings.get(f"{scope}/:_password"):
            return _basic(settings.get(f"{scope}/:username", ""), b64decode(password).decode())
        scope = scope.rpartition("/")[0]
    return ""


def python_indexes() -> list[Registry]:
    """Return the places in which pip would look, in the order to try them. uv's index is used if pip has none."""
    files = configparser.RawConfigParser(strict=False)
    for path in _pip_files():
        with contextlib.suppress(configparser.Error):
            files.read_string(_read(path))
    settings = {
        name.replace("_", "-"): value
        for section in ("global", "install")
        if files.has_section(section)
        for name, value in files.items(section)
    } | _variables("pip_")
    certificates = settings.get("cert") or os.environ.get("REQUESTS_CA_BUNDLE") or ""
    found = [_registry(url, certificates, flat=True) for url in settings.get("find-links", "").split()]
    if settings.get("no-index", "").lower() in ("1", "true", "yes", "on"):
        return found
    urls = [
        settings.get("index-url") or _uv_index() or PYPI_DEFAULT,
        *settings.get("extra-index-url", "").split(),
    ]
    return found + [_registry(url, certificates) for url in urls]


def _pip_files() -> list[Path]:
    """Return pip's configuration files. Later ones take precedence."""
    named = os.getenv("PIP_CONFIG_FILE", "")
    if named == os.devnull:
        return []
    home, windows = Path(os.path.expanduser("~")), sys.platform == "win32"
    folders = [
        *platformdirs.site_config_dir("pip", appauthor=False, multipath=True).split(os.pathsep),
        "/etc",
    ]
    if not os.path.isfile(named):
        own = platformdirs.user_config_path("pip", appauthor=False, roaming=True)
        older = [home / "pip"] if windows else [home / ".pip", *([home / ".config/pip"] * (not own.is_dir()))]
        folders += map(str, (*older, own))
    paths = [Path(folder, "pip.ini" if windows else "pip.conf") for folder in (*folders, sys.prefix)]
    return [*paths, Path(named)]


def _uv_index() -> str:
    if url := os.getenv("UV_DEFAULT_INDEX") or os.getenv("UV_INDEX_URL"):
        return url
    folder = os.getenv("APPDATA") or os.getenv("XDG_CONFIG_HOME") or os.path.expanduser("~/.config")
    try:
        settings = tomllib.loads(_read(Path(folder, "uv", "uv.toml")))
    except tomllib.TOMLDecodeError:
        return ""
    defaults = [index.get("url", "") for index in settings.get("index", ()) if index.get("default")]
    return str(defaults[0] if defaults else settings.get("index-url", ""))


def _variables(prefix: str) -> dict[str, str]:
    return {
        name.lower().removeprefix(prefix).replace("_", "-"): value
        for name, value in os.environ.items()
        if name.lower().startswith(prefix) and value
    }


def _registry(address: str, certificates: str, flat: bool = False) -> Registry:
    """Parse a URL or a local path. Credentials come from the URL, or else from `.netrc`."""
    if not re.match(r"\w\w+:", address):
        address = Path(os.path.expanduser(address)).absolute().as_uri()
    parts, authorization = urlsplit(address), ""
    if parts.username:
        authorization = _basic(unquote(parts.username), unquote(parts.password or ""))
    elif parts.hostname:
        with contextlib.suppress(OSError, netrc.NetrcParseError):
            if login := netrc.netrc(os.getenv("NETRC")).authenticators(parts.hostname):
                authorization = _basic(login[0], login[2] or "")
    url = parts._replace(netloc=parts.netloc.rpartition("@")[2]).geturl()
    return Registry(url if flat else url.rstrip("/") + "/", authorization, certificates, flat)


def _basic(user: str, password: str) -> str:
    return "Basic " + b64encode(f"{user}:{password}".encode()).decode()


def _read(path: str | Path) -> str:
    try:
        return Path(path).read_text("utf-8-sig", errors="replace")
    except OSError:
        return ""

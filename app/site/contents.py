"""Choose the files of the browser's file system. Every visitor downloads them, so unused parts are left out."""

from __future__ import annotations

import io
import re
import zipfile
from collections.abc import Iterable
from pathlib import Path

from app.i18n.language import LANGUAGES
from app.site.downloads import Files

ROOT = Path(__file__).parents[2]
STDLIB = "/lib/python3.14"
PACKAGES = f"{STDLIB}/site-packages"
HOME = "/site"
"""The engine's working directory."""
CACHE_TAG = "cpython-314"


def _any_of(patterns: str) -> re.Pattern[str]:
    """Return an expression that matches the start of a path against space-separated expressions."""
    return re.compile(f"({'|'.join(patterns.split())})")


UNUSED_STDLIB = _any_of(r"""
    _pyrepl/ unittest/mock\. xmlrpc/ wsgiref/ dbm/ pydoc pdb\. bdb\. doctest\. imaplib\. poplib\. smtplib\.
    ftplib\. mailbox\. optparse\. pickletools\. pstats\. c?[pP]rofile\. trace\. tarfile\. wave\. plistlib\. modulefinder\.
    _pydecimal\. _pydatetime\. _pyio\. _osx_support\. compileall\. pyclbr\. tabnanny\. zipapp\. xml/(dom|sax)/
    encodings/(cp(?!437|1252)|mac_|iso|euc|big5|gb|shift_|koi8|hz|johab|kz|ptcp|tis|hp_|palmos)
""")
UNUSED_PACKAGES = _any_of(rf"""
    .*\.(pyi|pyx|pxd|pyd|c|h|typed)$ .*/testing/ [^/]*\.data/ [^/]*\.dist-info/(?!METADATA) _yaml/
    alembic/templates/ babel/messages/ pytz/zoneinfo/ pydantic/(v1/|mypy\.) werkzeug/debug/shared/
    sqlalchemy/dialects/(mssql|mysql|oracle)/
    sqlalchemy/ext/(asyncio/|automap|baked|mutable|horizontal_shard|indexable|orderinglist|serializer)
    babel/locale-data/(?!({"|".join(("root", *LANGUAGES))})\.dat)
""")
UNUSED_OWN = _any_of(r"""
    .*(__pycache__/|\.md$|\.pyc$|/\.) app/(cli|entry|public|nodes/(harness|libraries)|site|teaching/recordings/built)/
""")
WITH_SOURCE = _any_of(rf"""
    {PACKAGES}/(migrations|app/consensus)/
    {PACKAGES}/app/world/services/policies\.py
    {PACKAGES}/app/orchestration/(scheduler/|(store/pods|control_plane/node_watch|kubelet/(container|pod))\.py)
    {PACKAGES}/app/orchestration/controllers/(autoscaler/controller|deployment/|job/(decide|manage)|node_lifecycle|replica_set/)
""")
"""Alembic finds migrations by their source files, and the dashboard shows the source of rules and their callers."""
LICENSE = re.compile(r".*\.dist-info/(.*/)?(licen[cs]e|copying|notice)[^/]*$|babel/locale-data/LICENSE", re.I)
PACKAGED_IMPORT = re.compile(rb"^(\s*(?:from|import) )synod\.(?=app\b)", re.MULTILINE)


def standard_library(archive: bytes) -> Files:
    """Return the files to keep of Pyodide's standard library."""
    with zipfile.ZipFile(io.BytesIO(archive)) as library:
        names = [name for name in library.namelist() if not (name.endswith("/") or UNUSED_STDLIB.match(name))]
        return {f"{STDLIB}/{name}": library.read(name) for name in names}


def libraries(wheels: Iterable[Files]) -> Files:
    """Return the files to keep of some wheels. Of their metadata, only the headers are kept."""
    return {
        f"{PACKAGES}/{name}": re.split(rb"\r?\n\r?\n", data)[0] if name.endswith("/METADATA") else data
        for wheel in wheels
        for name, data in wheel.items()
        if not UNUSED_PACKAGES.match(name)
    }


def own_files() -> Files:
    """Return Synod's files in the layout of a checkout, which an installed package has below `synod`."""
    paths = (path for part in ("app", "migrations") for path in (ROOT / part).rglob("*"))
    files = {}
    for name in sorted(path.relative_to(ROOT).as_posix() for path in paths):
        if not UNUSED_OWN.match(name) and (ROOT / name).is_file():
            data = (ROOT / name).read_bytes()
            files[f"{PACKAGES}/{name}"] = PACKAGED_IMPORT.sub(rb"\1", data) if name.endswith(".py") else data
    return files


def with_bytecode(files: Files, bytecode: Files) -> Files:
    """Replace modules by their bytecode, or add it where the source is needed too."""
    result = {}
    for path, data in files.items():
        if path not in bytecode:
            result[path] = data
        elif WITH_SOURCE.match(path):
            folder, _, name = path.removesuffix(".py").rpartition("/")
            result |= {path: data, f"{folder}/__pycache__/{name}.{CACHE_TAG}.pyc": bytecode[path]}
        else:
            result[f"{path}c"] = bytecode[path]
    return result

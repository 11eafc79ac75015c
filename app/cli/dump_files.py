"""Read a cluster dump from files, directories and stdin."""

from __future__ import annotations

import re
from collections.abc import Iterable
from pathlib import Path

from app.cli.base import CliError
from app.formats.text import FileError, read_file
from app.i18n import translate
from app.scenarios import ScenarioError
from app.scenarios.cluster_import.dump import DUMP_BYTES_MAX, Dump
from app.scenarios.cluster_import.report import some_names

SUFFIXES = (".yaml", ".yml", ".json")
_PART_OF_DUMP = re.compile(rb"""^[\s\[{-]*["']?(apiVersion|kind)["']? *:""", re.MULTILINE)
_TEMPLATE = re.compile(rb"(?:^|[\s\"'])\{\{", re.MULTILINE)
_SERVER_FIELDS = re.compile(rb"\b(resourceVersion|creationTimestamp|items)\"? *:")
_SNIFFED_BYTES = 64_000


def read_dump(paths: Iterable[str]) -> tuple[Dump, list[str]]:
    """Return the objects, and lines about the files in directories that were skipped. Raises CliError."""
    dump, untyped, skipped = Dump(), "", []
    for path in paths:
        is_directory = path != "-" and Path(path).is_dir()
        for file in map(str, _files(path)) if is_directory else [path]:
            if not is_directory:
                _add(dump, file)
            elif not _add_if_objects(dump, Path(file)):
                skipped.append(file)
            if dump.has_untyped_list and not untyped:
                untyped = file
    if untyped and not any(one["kind"] == "Node" for one in dump.documents):
        from app.scenarios.cluster_import.dump import DUMP_COMMAND

        raise in_files([untyped], translate("error-import-old-dump", command=DUMP_COMMAND))
    return dump, [translate("import-not-objects", names=some_names(skipped))] if skipped else []


def in_files(paths: Iterable[str], problem: object) -> CliError:
    """Return an error that names the files which it is about."""
    names = some_names(["stdin" if path == "-" else path for path in paths])
    return CliError(translate("import-in-file", path=names, problem=str(problem)))


def _add_if_objects(dump: Dump, file: Path) -> bool:
    """Add a file of a directory, and return whether it has objects."""
    try:
        return _add(dump, str(file)) > 0
    except CliError:
        if _may_hold_objects(file):
            raise
        return False


def _add(dump: Dump, path: str) -> int:
    try:
        return dump.add(read_file(path, DUMP_BYTES_MAX, _without_undecodable_logs))
    except FileError as error:
        raise CliError(str(error)) from None
    except ScenarioError as error:
        raise in_files([path], error) from None


def _without_undecodable_logs(data: bytes) -> bytes:
    """Replace invalid UTF-8 if the text includes container logs, which may hold any bytes."""
    return data.decode(errors="replace").encode() if b"\n==== START logs for " in data else data


def _files(directory: str) -> list[Path]:
    files = [
        file
        for file in sorted(Path(directory).rglob("*"))
        if file.name.lower().removesuffix(".gz").endswith(SUFFIXES) and file.is_file()
    ]
    if not files:
        raise CliError(translate("cli-import-no-files", path=directory, suffixes=", ".join(SUFFIXES)))
    return files


def _may_hold_objects(file: Path) -> bool:
    """Tell a damaged part of a dump, which must not be skipped, from a Helm template or another program's file."""
    try:
        with file.open("rb") as stream:
            start = stream.read(_SNIFFED_BYTES).replace(b"\0", b"")
    except OSError:
        return True
    is_template = _TEMPLATE.search(start) and not _SERVER_FIELDS.search(start)
    is_in_bundle = file.suffix == ".gz" or "custom-resources" in file.parts[-3:]
    return is_in_bundle or bool(_PART_OF_DUMP.search(start) and not is_template)

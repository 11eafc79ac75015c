"""Which files a container's command creates and removes, and when. Probes often test for such a file."""

from __future__ import annotations

import re
from functools import lru_cache
from typing import NamedTuple

from app.orchestration.containers.command import BASE_IMAGES, STEPS_MAX, Command, Document, command_of
from app.orchestration.containers.registry import official_name
from app.orchestration.containers.servers import mount_paths, server_of
from app.orchestration.shell.deferred import FILE, defer
from app.orchestration.shell.interpreter import Interpreter, program_name
from app.orchestration.shell.programs import Result

CHANGES_MAX = 16
"""A command with more changes probably repeats them in a loop, whose later passes are not interpreted."""
_PLAIN_PATH = re.compile(r"(?:/\.?[\w-][\w.-]*)+", re.ASCII)
_EMPTY_TMP_IMAGES = (*BASE_IMAGES, "httpd", "nginx", "redis")
_NOT_FOUND = "{program}: {path}: No such file or directory\n"


class Change(NamedTuple):
    at_us: int
    path: str
    exists: bool


class Files(NamedTuple):
    """What is known about a container's files. By default, nothing.

    Attributes:
        mounts: The paths of volumes, which others can write to.
        empty_tmp: Whether the image has nothing in /tmp.
    """

    changes: tuple[Change, ...] = ()
    mounts: tuple[str, ...] = ()
    empty_tmp: bool = False

    def exists(self, path: str, at_us: int) -> bool | None:
        """Check whether a file exists at a time since the container started. Return None if that is unknown."""
        directory = f"{path}/"
        inside = (*self.mounts, *(change.path for change in self.changes))
        if directory.startswith(self.mounts) or any(one.startswith(directory) for one in inside):
            return None
        changes = [change for change in self.changes if change.path == path]
        if past := [change for change in changes if change.at_us <= at_us]:
            return past[-1].exists
        temporary = path.startswith("/tmp/") and _PLAIN_PATH.fullmatch(path)
        return False if temporary and (self.empty_tmp or (changes and changes[0].exists)) else None

    def inspect(self, at_us: int, argv: list[str]) -> Result | None:
        """Return the result of a program that only tests for one file, or None if it is unknown."""
        match [program_name(argv[0]), *argv[1:]]:
            case ["cat" | "ls" | "stat" as program, path]:
                error = _NOT_FOUND.format(program=program, path=path)
            case ["test", "-e" | "-f" | "-r", path] | ["[", "-e" | "-f" | "-r", path, "]"]:
                error = ""
            case _:
                return None
        exists = self.exists(path, at_us)
        if exists is None:
            return None
        return Result(defer(FILE, path) if error else "") if exists else Result(error, code=1)


def files_of(container: Document) -> Files:
    """Return what is known about the files of a container."""
    command = command_of(container)
    if server_of(container) is None or (changes := _changes(command) if command else ()) is None:
        return Files()
    return Files(changes, mount_paths(container), official_name(container["image"]) in _EMPTY_TMP_IMAGES)


@lru_cache(maxsize=256)
def _changes(command: Command) -> tuple[Change, ...] | None:
    """Return a command's changes in time order, or None if it may make others."""
    shell = Interpreter(dict(command.variables), STEPS_MAX, sh_is_bash=command.sh_is_bash)
    for _ in shell.run(command.argv):
        pass
    if shell.unknown or shell.assumed.keys() & {"cp", "ln", "mkdir", "mv", "test"}:
        return None
    changes: list[Change] = []
    present: dict[str, bool] = {}
    for change in sorted(map(Change._make, shell.file_changes), key=lambda change: change.at_us):
        if not _PLAIN_PATH.fullmatch(change.path) or len(changes) == CHANGES_MAX:
            return None
        if any(path.startswith(f"{change.path}/") for path in present):
            return None
        if present.get(change.path) != change.exists:
            present[change.path] = change.exists
            changes.append(change)
    return tuple(changes)

"""Predict what a container's `command` and `args` do, from the pod spec alone.

Source: kubernetes.io, "Define a Command and Arguments for a Container", "Define Dependent Environment Variables".
"""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple

import msgspec

from app.orchestration.objects.pod import PodSpec
from app.orchestration.objects.redacted import is_placeholder
from app.orchestration.shell import deferred
from app.orchestration.shell.interpreter import SHELLS, Interpreter, is_known, program_name
from app.orchestration.shell.programs import FOREVER_US

Document = dict[str, Any]
STEPS_MAX = 5_000
EXPANDED_MAX_CHARS = 8_192
BASE_IMAGES = ("alpine", "busybox", "centos", "debian", "fedora", "ubuntu")
"""Images without an entrypoint, whose default command is a shell."""
_SH_IS_BASH = ("almalinux", "amazonlinux", "centos", "fedora", "rockylinux", "ubi", "ubi-minimal")
_STRESS = ("stress", "stress-ng")
_REFERENCE = re.compile(r"\$\$|\$\(([-._a-zA-Z0-9]+)\)")


class Command(NamedTuple):
    """A container's command line, and the variables of its spec. Values from other sources are deferred."""

    argv: tuple[str, ...]
    variables: tuple[tuple[str, str], ...]
    sh_is_bash: bool


class Prediction(NamedTuple):
    """What a command does.

    duration_us: the run time of the interpreted parts, or None if they never end.
    unknown: what was not interpreted, as a phrase, or "".
    assumed: programs and redirections that need files, and are taken to succeed.
    allocations: (time, bytes) for each program whose memory usage is known.
    """

    duration_us: int | None
    exit_code: int = 0
    unknown: str = ""
    assumed: tuple[str, ...] = ()
    allocations: tuple[tuple[int, int], ...] = ()


def expand_references(text: str, value_of: Callable[[str], str | None]) -> str:
    """Expand `$(NAME)` as the kubelet does. An undefined name stays as it is, and `$$` is an escaped `$`."""
    room = EXPANDED_MAX_CHARS

    def expand(match: re.Match[str]) -> str:
        nonlocal room
        value = "$" if match[1] is None else value_of(match[1])
        room -= len(value or "")
        return match[0] if value is None or room < 0 else value

    return _REFERENCE.sub(expand, text)


def image_name(image: str) -> str:
    """Return an image's name without its registry, tag and digest."""
    return image.partition("@")[0].rpartition("/")[2].partition(":")[0]


def sh_is_bash(container: Document) -> bool:
    """Check whether the container's image is known to link `sh` to bash."""
    return image_name(container.get("image", "")) in _SH_IS_BASH


def command_of(container: Document) -> Command | None:
    """Return the command of a container's document, or None if the image's own entrypoint runs."""
    argv = [word or "" for word in (*container.get("command", ()), *container.get("args", ()))]
    if argv and argv[0].startswith("-") and (entrypoint := image_name(container.get("image", ""))) in _STRESS:
        argv.insert(0, entrypoint)
    if not argv or not (container.get("command") or _runs_arguments(container.get("image", ""), argv[0])):
        return None
    variables: dict[str, str] = {}

    def value_of(name: str) -> str | None:
        # Any name may come from `envFrom`, but `$(date)` is meant for the shell.
        possible = container.get("envFrom") and not is_known(name)
        return variables.get(name, deferred.defer(deferred.REFERENCE, name) if possible else None)

    for item in filter(None, container.get("env", ())):
        name = item.get("name", "")
        literal = expand_references(item.get("value", ""), value_of)
        is_unknown = item.get("valueFrom") or is_placeholder(literal)
        variables[name] = deferred.defer(deferred.VARIABLE, name) if is_unknown else literal
    expanded = tuple(expand_references(word, value_of) for word in argv)
    return Command(expanded, tuple(variables.items()), sh_is_bash(container))


def missing_executable(container: Document) -> str:
    """Return the name of the container's executable if it is a whole command line, such as "sleep 60", or else ""."""
    command = command_of(container)
    name = "" if command is None else command.argv[0]
    first, *others = name.split() or [""]
    return name if others and (is_known(first) or not re.search(r"[/\\]", first)) else ""


def exec_error(name: str) -> str:
    """Return the container runtime's message for a missing executable."""
    problem = (
        f"stat {name}: no such file or directory" if "/" in name else "executable file not found in $PATH"
    )
    return f'exec: "{name}": {problem}'


def _runs_arguments(image: str, first: str) -> bool:
    """Check whether `args` without a `command` are a command line, as after `kubectl run IMAGE --`."""
    if image_name(image) in (*BASE_IMAGES, "nginx"):
        return not first.startswith("-")
    return first in (*SHELLS, "sleep", "echo", *_STRESS) or (first.startswith("/") and is_known(first))


def predict(container: Document) -> Prediction | None:
    """Return what a container's command does, or None if the image's own entrypoint runs."""
    command = command_of(container)
    if command is None:
        return None
    if len(command.argv) == 1 and program_name(command.argv[0]) in (*SHELLS, "cat"):
        return Prediction(None if container.get("stdin") or container.get("tty") else 0)
    return _interpret(command)


@lru_cache(maxsize=256)
def _interpret(command: Command) -> Prediction:
    shell = Interpreter(dict(command.variables), STEPS_MAX, sh_is_bash=command.sh_is_bash, skip_endless=True)
    for _ in shell.run(command.argv):
        pass
    if shell.unsupported:
        return Prediction(0, 0, shell.unsupported)
    unknown = ", ".join(f'"{name}"' for name in list(shell.unknown)[:3])
    duration_us = None if shell.now_us >= FOREVER_US else shell.now_us
    return Prediction(
        duration_us, shell.code, unknown, tuple(shell.assumed), tuple(sorted(shell.allocations))
    )


def unmodelled_fields(spec: PodSpec) -> tuple[Document, dict[str, Document]]:
    """Return the unmodelled fields of a pod spec, and those of each container, with its image, by name."""
    extra: Document = msgspec.json.decode(spec.extra) if spec.extra else {}
    containers = {}
    for field, modelled in (("initContainers", spec.init_containers), ("containers", spec.containers)):
        unmodelled: list[Document | None] = extra.get(field) or [{}] * len(modelled)
        for container, fields in zip(modelled, unmodelled, strict=False):
            containers[container.name] = {**(fields or {}), "image": container.image}
    return extra, containers

"""Replace the command lines of a container by others that have no data, and the same effect in the simulation.

Most lines start a program that Synod does not know, and so does a line of placeholders. For any other, the replacement is a
script that is written from the prediction: it takes as long, allocates as much, and exits with the same code.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from hashlib import sha256
from typing import Any, Required, TypedDict

import msgspec

from app.orchestration.containers.command import Document, missing_executable, predict
from app.orchestration.containers.files import Files, files_of
from app.orchestration.containers.hooks import POST_START, PRE_STOP, Hook, hook_of
from app.orchestration.containers.probes import ERRORED, SUCCEEDED, Outcomes, exec_outcomes
from app.orchestration.containers.servers import READ_ARGUMENTS, mount_paths
from app.orchestration.shell.programs import FOREVER_US
from app.vocabulary.ids import SECOND

Line = list[str]
Path = tuple[str, ...]
PROBES = ("startupProbe", "livenessProbe", "readinessProbe")
_SHELL = re.compile(r"(?:(?:/usr)?/bin/)?(?:ba|da|a)?sh")
_STEP = (
    r"(?:(?:/usr)?/s?bin/)?(?:true|false|cat|exit \d{1,3}|tail -f /dev/null|nginx -s (?:quit|stop)"
    r"|sleep (?:\d{1,8}(?:\.\d{1,3})?[smhd]?|inf|infinity))"
)
_WITHOUT_DATA = re.compile(
    rf"{_SHELL.pattern}|(?:{_SHELL.pattern} -c )?(?:{_STEP} *+(?:(?:;|&&|\n)\s*+|\Z))*+"
)
_KEPT_WORDS = frozenset(("", "-c", "curl", "env", "kill", "wget", *READ_ARGUMENTS))
"""The report warns about a hook that needs one of these programs in an image without them."""


class _Exec(TypedDict, total=False):
    command: Line


class _Handler(TypedDict, total=False):
    exec: _Exec
    timeoutSeconds: int


class _Variable(TypedDict, total=False):
    name: str
    value: str
    valueFrom: Any


class _Mount(TypedDict):
    mountPath: str


class _Lifecycle(TypedDict, total=False):
    postStart: _Handler
    preStop: _Handler


class _Container(TypedDict, total=False):
    """The fields that predictions read. A dump has not been validated yet."""

    image: Required[str]
    command: Line
    args: Line
    env: list[_Variable]
    envFrom: Any
    stdin: bool
    tty: bool
    volumeMounts: list[_Mount]
    lifecycle: _Lifecycle
    startupProbe: _Handler
    livenessProbe: _Handler
    readinessProbe: _Handler


class CommandLines:
    """Replaces command lines. It remembers the results, because the pods of a workload have the same ones."""

    def __init__(self, placeholder: Callable[[str], str]) -> None:
        self._placeholder = placeholder
        self._known: dict[bytes, dict[Path, Line]] = {}

    def of(self, container: Document) -> dict[Path, Line]:
        """Return the new value of each line, by its path in the container. A malformed container has none."""
        try:
            checked: Any = msgspec.convert(container, _Container)
        except msgspec.ValidationError:
            return {}
        if (key := sha256(msgspec.json.encode(checked)).digest()) not in self._known:
            self._known[key] = dict(_Rewriter(checked, self._placeholder).lines())
        return self._known[key]


class _Rewriter:
    """file_steps: what the container's script must do for the replacements of its probes."""

    def __init__(self, container: Document, placeholder: Callable[[str], str]) -> None:
        self._container, self._placeholder = container, placeholder
        self._file_steps: list[str] = []

    def lines(self) -> Iterator[tuple[Path, Line]]:
        container = self._container
        for name in PROBES:
            if line := container.get(name, {}).get("exec", {}).get("command"):
                yield (name, "exec", "command"), self._probe(container[name], line)
        for name in (POST_START, PRE_STOP):
            if line := container.get("lifecycle", {}).get(name, {}).get("exec", {}).get("command"):
                yield ("lifecycle", name, "exec", "command"), self._hook(name, line)
        if line := [*container.get("command", ()), *container.get("args", ())]:
            fields = self._split(self._process(line))
            yield from (((name,), words) for name, words in fields.items() if name in container)

    def _split(self, line: Line) -> dict[str, Line]:
        """Divide a line between `command` and `args`, as the original was."""
        command, arguments = self._container.get("command", ()), self._container.get("args")
        cut = len(command) if arguments else len(line)
        return {"command": line[:cut], "args": line[cut:]}

    def _process(self, line: Line) -> Line:
        container = self._container
        if missing_executable(container):
            return self._missing(line)
        prediction, words = predict(container), self._words(line)
        if prediction is None or _effects(container) == _effects(container | self._split(words)):
            return words
        steps = [
            _later(at_us, f"stress --vm 1 --vm-bytes {size}b") for at_us, size in prediction.allocations
        ] + self._file_steps
        ending = (bool(prediction.unknown), prediction.duration_us, prediction.exit_code)
        script = self._script(line, steps, *ending)
        if self._file_steps or files_of(container) == files_of(container | self._split(script)):
            return script
        # The original writes files that no probe reads. After `mkdir`, Synod assumes nothing about any file.
        return self._script(line, [*steps, "mkdir -p /tmp;"], *ending)

    def _hook(self, name: str, line: Line) -> Line:
        def predicted(command: Line) -> Hook:
            hook = hook_of(self._container | {"lifecycle": {name: {"exec": {"command": command}}}}, name)
            assert hook is not None
            return hook._replace(unknown=hook.unknown and "unknown")

        hook, words = predicted(line), self._words(line)
        if hook == predicted(words):
            return words
        steps = [] if hook.stops_us is None else [_later(hook.stops_us, "kill 1")]
        return self._script(line, steps, bool(hook.unknown), hook.duration_us, int(hook.fails))

    def _probe(self, probe: Document, line: Line) -> Line:
        if _WITHOUT_DATA.fullmatch(" ".join(line)):
            return line
        match exec_outcomes(self._container, probe, Files()):
            case [first] if first.result == ERRORED:
                return self._missing(line)
            case [first]:
                return self._script(line, [], False, 0, int(first.result != SUCCEEDED))
        files = files_of(self._container)
        outcomes = exec_outcomes(self._container, probe, files)
        return self._file_test(line, outcomes, bool(files.changes)) if outcomes else self._words(line)

    def _file_test(self, line: Line, outcomes: Outcomes, writes_files: bool) -> Line:
        """Return a probe that tests for a file, which the container has whenever the original probe succeeds."""
        folder = "/" if "/tmp/".startswith(mount_paths(self._container)) else "/tmp/"
        path = folder + self._placeholder(repr(line))
        if not writes_files:  # The result never changes, and follows from the image's empty /tmp.
            return [_shell(line), "-c", f"{'! ' * (outcomes[0].result == SUCCEEDED)}test -e {path}"]
        for outcome in outcomes:
            program = "touch" if outcome.result == SUCCEEDED else "rm -f"
            self._file_steps.append(_later(outcome.from_us, f"{program} {path}"))
        return ["test", "-e", path]

    def _missing(self, line: Line) -> Line:
        """Return a line whose executable cannot exist, because its name is a whole command line."""
        return [f"sh -c {self._placeholder(repr(line))}"]

    def _words(self, line: Line) -> Line:
        if _WITHOUT_DATA.fullmatch(" ".join(line)):
            return line
        return [
            word
            if word in _KEPT_WORDS or _SHELL.fullmatch(word)
            else "--" * word.startswith("-") + self._placeholder(word)
            for word in line
        ]

    def _script(self, line: Line, steps: Line, unknown: bool, duration_us: int | None, code: int) -> Line:
        """Write a script. It has a placeholder for the whole original, so that different lines stay different."""
        placeholder = self._placeholder(repr(line))
        steps = [*steps, *[f"{placeholder};"] * unknown, *[f"{_sleep(duration_us)};"] * (duration_us != 0)]
        return [_shell(line), "-c", " ".join([*steps, f"exit {code}", *[f"# {placeholder}"] * (not unknown)])]


def _effects(container: Document) -> tuple[object, ...] | None:
    if (prediction := predict(container)) is None:
        return None
    return prediction.duration_us, prediction.exit_code, bool(prediction.unknown), prediction.allocations


def _shell(line: Line) -> str:
    """Return the shell of a line, which the image may lack."""
    return line[0] if _SHELL.fullmatch(line[0]) else "sh"


def _later(at_us: int, step: str) -> str:
    return f"{_sleep(at_us)} && {step} &" if at_us else f"{step} &"


def _sleep(duration_us: int | None) -> str:
    if duration_us is None or duration_us >= FOREVER_US:
        return "sleep infinity"
    return f"sleep {duration_us // SECOND}.{duration_us % SECOND:06}".rstrip("0").rstrip(".")

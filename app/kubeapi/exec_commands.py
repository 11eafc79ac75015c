"""The commands of `kubectl exec`. They take no time and change nothing."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from app.kubeapi.containers import STEPS_MAX, command_line
from app.kubeapi.environment import Environment, reads_variables
from app.orchestration.containers.command import sh_is_bash
from app.orchestration.shell import deferred
from app.orchestration.shell.interpreter import SHELLS, Interpreter, program_name
from app.orchestration.shell.programs import FOREVER_US, PROGRAMS, Result

GPU = "nvidia.com/gpu"
INTERPRETED = ("date", "echo", "env", "false", "hostname", "printf", "seq", "sleep", "true")


class Output(NamedTuple):
    """A command's output and exit status."""

    out: str
    error: str = ""
    code: int = 0


class _NotSimulatedError(Exception):
    def __init__(self, message: str, code: int = 1) -> None:
        super().__init__(message)
        self.code = code


def run(environment: Environment, argv: list[str], now: str) -> Output:
    """Simulate a command, or a script of them after `sh -c`."""
    if not argv:
        return Output("", "you must specify at least one command for the container\n", 1)
    shell = Interpreter(
        environment.variables if reads_variables(" ".join(argv)) else {},
        STEPS_MAX,
        complete=True,
        sh_is_bash=sh_is_bash(environment.container),
        assume_files=False,
        external=lambda argv: _program(environment, argv),
    )
    out = []
    try:
        for printed in shell.run(argv):
            out.append(environment.resolve(printed.text, now))
    except _NotSimulatedError as error:
        return Output("".join(out), f"{error}\n", error.code)
    if environment.room < 0:
        return Output("".join(out), "the output is too long\n", 2)
    if shell.unsupported or shell.now_us >= FOREVER_US:
        return Output(
            "".join(out), f"Synod cannot interpret {shell.unsupported or 'a command that never ends'}\n", 2
        )
    return Output("".join(out), "", shell.code)


def _program(environment: Environment, argv: list[str]) -> Result:
    """Run a program whose result is certain. Raises _NotSimulatedError for any other."""
    name, arguments = program_name(argv[0]), argv[1:]
    available = ", ".join(sorted((*COMMANDS, *INTERPRETED)))
    if name in COMMANDS:
        return COMMANDS[name](environment, arguments)
    if name in SHELLS:
        raise _NotSimulatedError(
            f"{argv[0]}: simulated containers have no shell; available commands: {available}", 126
        )
    result = PROGRAMS[name](arguments) if name in PROGRAMS else None
    if result is None or result.assumed:
        raise _NotSimulatedError(
            f"{argv[0]}: not supported in simulated containers, which have no network and cannot write files;"
            f" available commands: {available}",
            127,
        )
    return result


def _printenv(environment: Environment, arguments: list[str]) -> Result:
    if not arguments:
        return Result(deferred.defer(deferred.ENVIRONMENT))
    lines = [
        f"{deferred.defer(deferred.VARIABLE, name)}\n" for name in arguments if name in environment.variables
    ]
    return Result("".join(lines), int(len(lines) < len(arguments)))


def _each_path(name: str, kind: str, read: Callable[[str], str | None], paths: list[str]) -> Result:
    missing = [path for path in paths if read(path) is None] if paths else ["."]
    if missing:
        known = "/etc/hostname and the files of ConfigMap, Secret and downward API volumes"
        raise _NotSimulatedError(f"{name}: {missing[0]}: not found; simulated containers have only {known}")
    return Result("".join(deferred.defer(kind, path) for path in paths))


def _nvidia(environment: Environment, arguments: list[str]) -> Result:
    """List the node's GPUs, marking those that this container uses."""
    client = environment.client
    now = client.cache.clock.text(client.cluster.now_us)
    gpu_count = int(_capacity(environment).get(GPU, 0))
    resources = environment.container.get("resources") or {}
    requested = int((resources.get("limits") or resources.get("requests") or {}).get(GPU, 0))
    if not gpu_count:
        return Result(f"{now}\nNode {environment.pod['spec']['nodeName']} has no GPU.\n")
    rows = "".join(
        f"|  {number:>2}  simulated GPU        {'this container' if number < requested else '-':<16}|\n"
        for number in range(gpu_count)
    )
    return Result(f"{now}\n| GPU  Name                 Used by         |\n{rows}")


def _capacity(environment: Environment) -> dict[str, str]:
    return dict(environment.node.get("status", {}).get("capacity", {}))


COMMANDS: dict[str, Callable[[Environment, list[str]], Result]] = {
    "cat": lambda environment, paths: _each_path("cat", deferred.FILE, environment.read, paths),
    "ls": lambda environment, paths: _each_path("ls", deferred.DIRECTORY, environment.list_directory, paths),
    "nproc": lambda environment, arguments: Result(f"{_capacity(environment).get('cpu', '1')}\n"),
    "nvidia-smi": _nvidia,
    "printenv": _printenv,
    "ps": lambda environment, arguments: Result(
        f"PID   USER     COMMAND\n    1 root     {command_line(environment.container)}\n"
    ),
}
"""The commands that need the container's environment."""

"""What a simulated container tells: its output, and the answers of a few commands.

All of it follows from the objects of the cluster; nothing runs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from app.orchestration.objects.pod import COMPUTATION, DURATION
from app.orchestration.status import ApiError

Document = dict[str, Any]
GPU = "nvidia.com/gpu"


class Output(NamedTuple):
    """What a command prints, and its exit status."""

    out: str
    error: str = ""
    code: int = 0


def container_of(pod: Document, name: str) -> Document:
    """The container that is meant; "": the first. Raises: ApiError."""
    spec = pod["spec"]
    known = [*spec.get("containers", ()), *spec.get("initContainers", ())]
    found = next((one for one in known if one["name"] == name or not name), None)
    if found is None:
        raise ApiError("BadRequest", f"container {name} is not valid for pod {pod['metadata']['name']}")
    return dict(found)


def lines(pod: Document, container: str, previous: bool = False) -> Iterator[tuple[str, str]]:
    """(time of day, text) of everything that a container has written. Raises: ApiError."""
    asked = container_of(pod, container)
    status = pod.get("status") or {}
    known = [*status.get("containerStatuses", ()), *status.get("initContainerStatuses", ())]
    state: Document = next((one for one in known if one["name"] == asked["name"]), {})
    if not state or "waiting" in state.get("state", {}):
        why = (
            state.get("state", {})
            .get("waiting", {})
            .get("reason", "PodScheduled" if status.get("startTime") else "Pending")
        )
        raise ApiError(
            "BadRequest",
            f'container "{asked["name"]}" in pod "{pod["metadata"]["name"]}" is waiting to start: {why}',
        )
    life = state.get("lastState" if previous else "state", {})
    if previous and not life:
        raise ApiError(
            "BadRequest",
            f'previous terminated container "{asked["name"]}" in pod "{pod["metadata"]["name"]}" not found',
        )
    ended, running = life.get("terminated"), life.get("running")
    begun = (ended or running or {}).get("startedAt", "")
    command = (
        " ".join([*asked.get("command", ()), *asked.get("args", ())])
        or asked.get("image", "")
        or asked["name"]
    )
    annotations = pod["metadata"].get("annotations") or {}
    span = annotations.get(f"{DURATION}.{asked['name']}") or annotations.get(DURATION)
    yield begun, f"started: {command}" + (f" (runs for {span})" if span else "")
    if COMPUTATION in annotations:
        yield begun, f"computes {annotations[COMPUTATION]}"
    if ended is not None:
        yield (
            ended.get("finishedAt", begun),
            f"exited with code {ended.get('exitCode', 0)}: {ended.get('reason', '')}",
        )


def run(pod: Document, node: Document, container: str, argv: list[str], now: str) -> Output:
    """One of the few commands there are."""
    asked = container_of(pod, container)
    if not argv:
        return Output("", "you must specify at least one command for the container\n", 1)
    name, *arguments = argv
    if name in ("sh", "bash", "/bin/sh", "/bin/bash"):
        if arguments[:1] == ["-c"] and len(arguments) > 1:
            return run(pod, node, container, arguments[1].split(), now)
        return Output("", f"{name}: no shell runs here; commands are: {', '.join(sorted(COMMANDS))}\n", 126)
    command = COMMANDS.get(name.rpartition("/")[2])
    if command is None:
        return Output("", f"{name}: not found; commands are: {', '.join(sorted(COMMANDS))}\n", 127)
    return command(pod, node, asked, arguments, now)


def _env(pod: Document, node: Document, container: Document, arguments: list[str], now: str) -> Output:
    named = [
        f"{one['name']}={one.get('value', '')}" for one in container.get("env", ()) if "valueFrom" not in one
    ]
    return Output(
        "\n".join([f"HOSTNAME={pod['metadata']['name']}", "KUBERNETES_SERVICE_HOST=api1", *named]) + "\n"
    )


def _ps(pod: Document, node: Document, container: Document, arguments: list[str], now: str) -> Output:
    command = " ".join([*container.get("command", ()), *container.get("args", ())]) or container.get(
        "image", ""
    )
    return Output(f"PID   USER     COMMAND\n    1 root     {command or container['name']}\n")


def _cat(pod: Document, node: Document, container: Document, arguments: list[str], now: str) -> Output:
    if arguments == ["/etc/hostname"]:
        return Output(f"{pod['metadata']['name']}\n")
    if not arguments:
        return Output("", "cat: nothing here reads what you type; try cat /etc/hostname\n", 1)
    return Output("", f"cat: {' '.join(arguments)}: No such file or directory\n", 1)


def _nvidia(pod: Document, node: Document, container: Document, arguments: list[str], now: str) -> Output:
    """The GPUs of the node, and how many of them this container has."""
    there = int((node.get("status") or {}).get("capacity", {}).get(GPU, 0))
    resources = container.get("resources") or {}
    mine = int((resources.get("limits") or resources.get("requests") or {}).get(GPU, 0))
    if not there:
        return Output(f"{now}\nNode {node['metadata']['name']} has no GPU.\n")
    rows = "".join(
        f"|  {number:>2}  simulated GPU        {'this container' if number < mine else '-':<16}|\n"
        for number in range(there)
    )
    return Output(f"{now}\n| GPU  Name                 Used by         |\n{rows}")


COMMANDS: dict[str, Callable[[Document, Document, Document, list[str], str], Output]] = {
    "cat": _cat,
    "date": lambda pod, node, container, arguments, now: Output(f"{now}\n"),
    "echo": lambda pod, node, container, arguments, now: Output(" ".join(arguments) + "\n"),
    "env": _env,
    "false": lambda pod, node, container, arguments, now: Output("", "", 1),
    "hostname": lambda pod, node, container, arguments, now: Output(f"{pod['metadata']['name']}\n"),
    "nproc": lambda pod, node, container, arguments, now: Output(
        f"{(node.get('status') or {}).get('capacity', {}).get('cpu', '1')}\n"
    ),
    "nvidia-smi": _nvidia,
    "ps": _ps,
    "true": lambda pod, node, container, arguments, now: Output(""),
}
"""All that `kubectl exec` runs."""

"""The logs of simulated containers.

All output is derived from the cluster's objects. Nothing is executed.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, NamedTuple

from app.kubeapi.client import Client
from app.kubeapi.environment import Environment, reads_variables
from app.orchestration.containers.command import command_of, predict
from app.orchestration.containers.servers import Exit, known_exit
from app.orchestration.kubelet.container import START_ERROR
from app.orchestration.objects.api_status import ApiError
from app.orchestration.objects.hashing import public_uid
from app.orchestration.objects.pod import COMPUTATION, DURATION
from app.orchestration.shell.interpreter import Interpreter
from app.orchestration.shell.programs import FOREVER_US

Document = dict[str, Any]
STEPS_MAX = 100_000
TRUNCATED = "[synod: further output is not simulated]"
_PULL_PROBLEMS = {
    "ErrImagePull": "image can't be pulled",
    "ImagePullBackOff": "trying and failing to pull image",
}


class Line(NamedTuple):
    """A line of a log, or the last part of one, and its time since the container started."""

    at_us: int
    text: str


def container_of(pod: Document, name: str) -> Document:
    """Return a pod's container by name, or the first one for "". Raises ApiError."""
    spec = pod["spec"]
    candidates = [*spec.get("containers", ()), *spec.get("initContainers", ())]
    found = next((item for item in candidates if item["name"] == name or not name), None)
    if found is None:
        raise ApiError("BadRequest", f"container {name} is not valid for pod {pod['metadata']['name']}")
    return dict(found)


def status_of(pod: Document, container: str) -> Document:
    """Return a container's status, or {}."""
    status = pod.get("status") or {}
    candidates = [*status.get("containerStatuses", ()), *status.get("initContainerStatuses", ())]
    return next((item for item in candidates if item["name"] == container), {})


def logged_run(pod: Document, container: str, previous: bool) -> Document:
    """Return the running or terminated state of the run whose log is served. Raises ApiError."""
    status, subject = status_of(pod, container), f'container "{container}" in pod "{pod["metadata"]["name"]}"'
    waiting = not status or "waiting" in status.get("state", {})
    # Like the kubelet, serve the last run of a container that is waiting to restart (CrashLoopBackOff).
    if waiting and not status.get("lastState"):
        default = "PodScheduled" if (pod.get("status") or {}).get("startTime") else "Pending"
        reason = status.get("state", {}).get("waiting", {}).get("reason", default)
        raise ApiError("BadRequest", f"{subject} is waiting to start: {_PULL_PROBLEMS.get(reason, reason)}")
    state = status.get("lastState" if previous or waiting else "state", {})
    if previous and not state:
        raise ApiError("BadRequest", f"previous terminated {subject} not found")
    return dict(state.get("terminated") or state.get("running") or {})


class ContainerLog:
    """The log of one run of a container, which is read while the container runs.

    A fully interpreted command logs only its output. Any other container also logs its start and end.
    run: its state, with virtual times.
    """

    def __init__(self, client: Client, name: str, namespace: str, container: str, previous: bool) -> None:
        self.client, self._name, self._namespace = client, name, namespace
        pod = client.get(client.cache.resource("", "v1", "pods"), namespace, name)
        self._uid, self._container = pod["metadata"].get("uid"), container_of(pod, container)
        self.run = logged_run(self._stored_pod() or pod, self._container["name"], previous)
        self.started_us: int = self.run.get("startedAt", 0)
        self._environment = Environment(client, pod, self._container, self.started_us)
        self._exit = _known_exit(pod, self._container)
        prediction = predict(self._container)
        started = self.run.get("reason") != START_ERROR
        self._narrated = started and (prediction is None or bool(prediction.unknown))
        if prediction is not None and reads_variables(command_line(self._container)):
            _ = self._environment.variables  # Its warnings must be known before a followed log starts.
        self._lines = self._all_lines(pod["metadata"].get("annotations") or {}) if started else iter(())
        self._next = next(self._lines, None)
        self.ended = False

    def _stored_pod(self) -> Document | None:
        stored = self.client.cache.tables["Pod"].get(f"{self._namespace}/{self._name}")
        return (
            stored.fields
            if stored is not None and public_uid(stored.fields["metadata"].get("uid", "")) == self._uid
            else None
        )

    def read(self) -> list[Line]:
        """Return the lines since the last call, and set `ended` if the run is over."""
        status = status_of(self._stored_pod() or {}, self._container["name"])
        states = (*status.get("state", {}).values(), *status.get("lastState", {}).values())
        own = next((state for state in states if state.get("startedAt", 0) == self.started_us), None)
        self.run = own or self.run
        self.ended = own is None or "exitCode" in own
        until_us = self.run.get("finishedAt", self.client.cluster.now_us) - self.started_us
        found = []
        while self._next is not None and self._next.at_us <= max(0, until_us):
            found.append(self._next)
            self._next = next(self._lines, None)
        if self._narrated and "exitCode" in self.run:
            found.append(
                Line(until_us, f"exited with code {self.run['exitCode']}: {self.run.get('reason', '')}\n")
            )
        return found

    def _all_lines(self, annotations: dict[str, str]) -> Iterator[Line]:
        container = self._container
        duration = annotations.get(f"{DURATION}.{container['name']}") or annotations.get(DURATION)
        if self._narrated:
            yield Line(
                0, f"started: {command_line(container)}{f' (runs for {duration})' if duration else ''}\n"
            )
        if self._exit is not None and self._exit.code == self.run.get("exitCode") and not duration:
            yield Line(0, f"[synod: {self._exit.reason}]\n")
        if COMPUTATION in annotations:
            yield Line(0, f"computes {annotations[COMPUTATION]}\n")
        yield from self._output()

    def _output(self) -> Iterator[Line]:
        command, prediction = command_of(self._container), predict(self._container)
        if (
            command is None
            or prediction is None
            or (len(command.argv) == 1 and prediction.duration_us is None)
        ):
            return
        shell = Interpreter(dict(command.variables), STEPS_MAX, sh_is_bash=command.sh_is_bash)
        line = Line(0, "")
        for at_us, output in shell.run(command.argv):
            text = self._environment.resolve(output, self.client.cache.clock.text(self.started_us + at_us))
            if self._environment.room < 0:
                break
            *complete, rest = (line.text + text).split("\n")
            yield from (Line(at_us, f"{part}\n") for part in complete)
            line = Line(at_us, rest)
        truncated = self._environment.room < 0 or shell.unsupported
        if line.text:
            yield line._replace(text=line.text + "\n") if truncated or self._narrated else line
        if truncated and shell.now_us < FOREVER_US:
            yield Line(shell.now_us, TRUNCATED + "\n")


def _known_exit(pod: Document, container: Document) -> Exit | None:
    mains = [{"image": "", **one} for one in pod["spec"].get("containers", ())]
    position = next((n for n, one in enumerate(mains) if one["name"] == container["name"]), None)
    restarts = (container if position is None else pod["spec"]).get("restartPolicy") == "Always"
    return known_exit({"image": "", **container}, mains[: position or 0], restarts)


def command_line(container: Document) -> str:
    """Return a container's command and arguments, or else its image or name."""
    words = [word or "" for word in (*container.get("command", ()), *container.get("args", ()))]
    return " ".join(words) or container.get("image", "") or container["name"]

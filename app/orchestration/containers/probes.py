"""Predict the results of a container's probes. A probe whose result is unknown succeeds.

Source: kubernetes/kubernetes, pkg/kubelet/prober/prober.go, pkg/probe.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache, partial
from typing import NamedTuple

import msgspec

from app.orchestration.containers.command import (
    STEPS_MAX,
    Command,
    Document,
    command_of,
    exec_error,
    missing_executable,
)
from app.orchestration.containers.files import Files, files_of
from app.orchestration.containers.servers import HEALTH_PATH, Server, server_of
from app.orchestration.objects.event import POD_IP
from app.orchestration.objects.pod import READY_AFTER, Container, PodSpec
from app.orchestration.shell.deferred import resolve
from app.orchestration.shell.interpreter import Interpreter
from app.vocabulary.ids import SECOND

STARTUP, LIVENESS, READINESS = "startup", "liveness", "readiness"
SUCCEEDED, FAILED, ERRORED = "succeeded", "failed", "errored and resulted in unknown state"
"""The results of a probe, as Events name them. The kubelet ignores a probe that errored."""
OUTPUT_MAX_CHARS = 200


class Outcome(NamedTuple):
    """The result of a probe, from a time since the container started until that of the next outcome."""

    result: str
    output: str = ""
    from_us: int = 0


Outcomes = tuple[Outcome, ...]
HEALTHY: Outcomes = (Outcome(SUCCEEDED),)


class ProbeScript(NamedTuple):
    """The timing and the predicted outcomes of one probe.

    timeout_us, timeout_output: set if it waits behind requests. A TCP probe does not, because the kernel answers it.
    """

    kind: str
    delay_us: int
    period_us: int = SECOND
    success_threshold: int = 1
    failure_threshold: int = 1
    grace_seconds: int | None = None
    outcomes: Outcomes = HEALTHY
    timeout_us: int = 0
    timeout_output: str = ""


class Probes:
    """The probes of one container. `documents` has the unmodelled fields of all the pod's containers."""

    def __init__(self, spec: PodSpec, container: Container, documents: dict[str, Document]) -> None:
        self._spec, self._container, self._documents = spec, container, documents
        self._fields = fields = documents.get(container.name, {})
        self._probes = {
            kind: fields[f"{kind}Probe"] for kind in (STARTUP, LIVENESS) if f"{kind}Probe" in fields
        }
        if container.readiness_probe is not None:
            timing = msgspec.to_builtins(container.readiness_probe)
            self._probes[READINESS] = (fields.get("readinessProbe") or {}) | timing

    def scripts(self, ready_after_us: int | None, imported: bool, listen_us: int) -> Iterator[ProbeScript]:
        """Yield a script for each probe.

        Args:
            ready_after_us: The annotated delay until the readiness probe succeeds.
            imported: The pod's template comes from a real cluster, where webhooks may add containers and files.
            listen_us: The start-up time. Only a command whose result is known can succeed earlier.
        """
        for kind, probe in self._probes.items():
            known = self._outcomes(probe, imported)
            outcomes = known or HEALTHY
            if listen_us and not (known and "exec" in probe):
                later = (one._replace(from_us=max(one.from_us, listen_us)) for one in outcomes)
                outcomes = Outcome(FAILED, "connection refused"), *later
            if kind == READINESS and ready_after_us is not None:
                outcomes = Outcome(FAILED, "it does not answer yet"), Outcome(SUCCEEDED, "", ready_after_us)
            period = max(1, probe.get("periodSeconds") or 10)
            # The kubelet runs only the readiness probe as soon as a container starts.
            delay = probe.get("initialDelaySeconds") or (0 if kind == READINESS else period)
            yield ProbeScript(
                kind,
                max(0, delay) * SECOND,
                period * SECOND,
                probe.get("successThreshold") or 1,
                probe.get("failureThreshold") or 3,
                probe.get("terminationGracePeriodSeconds"),
                outcomes,
                *_timeout(probe, self._port(probe)),
            )

    def warnings(self, annotated: bool) -> Iterator[str]:
        """Yield what Synod assumes about probes that may fail. `annotated`: an annotation sets the readiness."""
        containers = (*self._spec.init_containers, *self._spec.containers)
        declared = [port.container_port for one in containers for port in one.ports]
        for kind, probe in self._probes.items():
            if (kind == READINESS and annotated) or self._outcomes(probe, imported=False):
                continue
            if "exec" in probe:
                doubt = f"the result of its {kind} probe depends on files or programs that Synod does not simulate"
            elif declared and (port := self._port(probe)) and port not in declared:
                doubt = f"its {kind} probe uses port {port}, which no container declares"
            else:
                continue
            hint = f". The annotation {READY_AFTER} sets when it is ready" if kind == READINESS else ""
            yield f"{doubt}. Synod assumes that the probe always succeeds{hint}"

    def _outcomes(self, probe: Document, imported: bool) -> Outcomes:
        """Return the outcomes of a probe, or () if they are unknown."""
        if (probe.get("exec") or {}).get("command"):
            return exec_outcomes(self._fields, probe, Files() if imported else files_of(self._fields))
        handler = _handler(probe)
        if not handler or imported:
            return ()
        if not (port := self._port(probe)):
            return (Outcome(ERRORED, f'strconv.Atoi: parsing "{handler.get("port")}": invalid syntax'),)
        if handler.get("host") or self._spec.host_network:
            return ()
        sidecars = (one for one in self._spec.init_containers if one.restart_policy)
        servers = [server_of(self._documents[one.name]) for one in (*sidecars, *self._spec.containers)]
        if server := next((one for one in servers if one and port in one.ports), None):
            return _responses(server, probe, port)
        return () if None in servers else (Outcome(FAILED, _refusal(probe, port)),)

    def _port(self, probe: Document) -> int:
        """Return the number of the probe's port, or 0 if the container has no port of that name."""
        port = str(_handler(probe).get("port"))
        named = (one.container_port for one in self._container.ports if one.name == port)
        return int(port) if port.isdecimal() else next(named, 0)


def reaches_default_server(container: Document, kind: str) -> bool:
    """Check that a container has a network probe of this kind, which its image's default configuration answers."""
    probe, server = container.get(f"{kind}Probe") or {}, server_of({"image": container["image"]})
    handler = _handler(probe)
    named = {one.get("name"): one["containerPort"] for one in container.get("ports", ())}
    port = named.get(handler["port"], handler["port"]) if "port" in handler else 0
    if server is None or handler.get("host") or port not in server.ports:
        return False
    return _responses(server, probe, port) == HEALTHY


def exec_outcomes(container: Document, probe: Document, files: Files) -> Outcomes:
    """Return the outcomes of a probe that runs a command, or () if they are unknown."""
    process = {**container, "command": probe["exec"]["command"], "args": ()}
    if name := missing_executable(process):
        return (Outcome(ERRORED, f"OCI runtime exec failed: {exec_error(name)}"),)
    return _exec_outcomes(command_of(process), files, probe.get("timeoutSeconds") or 1)


@lru_cache(maxsize=256)
def _exec_outcomes(command: Command, files: Files, timeout_s: int) -> Outcomes:
    outcomes = []
    for at_us in dict.fromkeys((0, *(change.at_us for change in files.changes))):
        shell = Interpreter(
            dict(command.variables),
            STEPS_MAX,
            sh_is_bash=command.sh_is_bash,
            skip_endless=True,
            external=partial(files.inspect, at_us),
        )
        output = "".join(printed.text for printed in shell.run(command.argv))
        if shell.unsupported or shell.unknown or shell.assumed:
            return ()
        if timed_out := shell.now_us >= timeout_s * SECOND:
            output = f'command timed out: "{" ".join(command.argv)}" timed out after {timeout_s}s'
        output = resolve(output, lambda kind, argument: "").strip()[:OUTPUT_MAX_CHARS]
        outcomes.append(Outcome(FAILED if shell.code or timed_out else SUCCEEDED, output, at_us))
    return tuple(outcomes)


def _handler(probe: Document) -> Document:
    return probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc") or {}


def _path(http: Document) -> str:
    return f"/{http.get('path', '').lstrip('/')}"[:OUTPUT_MAX_CHARS]


def _request(http: Document, port: int) -> str:
    return f'Get "{http.get("scheme", "HTTP").lower()}://{POD_IP}:{port}{_path(http)}"'


def _timeout(probe: Document, port: int) -> tuple[int, str]:
    """Return how long a probe waits in its container's queue, and its output if that is not enough."""
    seconds = max(1, probe.get("timeoutSeconds") or 1)
    if probe.get("grpc"):
        return seconds * SECOND, f"timeout: health rpc did not complete within {seconds}s"
    if (http := probe.get("httpGet")) and http.get("host") in (None, "", "localhost", "127.0.0.1"):
        problem = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
        return seconds * SECOND, f"{_request(http, port)}: {problem}"
    return 0, ""


def _refusal(probe: Document, port: int) -> str:
    """Return the output of a probe of a port on which nothing listens."""
    if "grpc" in probe:
        within = f"within {probe.get('timeoutSeconds') or 1}s"
        return f'timeout: failed to connect service "{POD_IP}:{port}" {within}: context deadline exceeded'
    refused = f"dial tcp {POD_IP}:{port}: connect: connection refused"
    return f"{_request(probe['httpGet'], port)}: {refused}" if "httpGet" in probe else refused


def _responses(server: Server, probe: Document, port: int) -> Outcomes:
    """Return the outcomes of a probe that reaches a known server."""
    if not (http := probe.get("httpGet")):
        return HEALTHY if "tcpSocket" in probe else ()
    path = _path(http).partition("?")[0]
    if server.healthy_us is not None and path == HEALTH_PATH:
        return (*HEALTHY, Outcome(FAILED, "HTTP probe failed with statuscode: 500", server.healthy_us))
    if not server.speaks_http:
        return (Outcome(FAILED, f"{_request(http, port)}: EOF"),)
    if server.pages is None:
        return ()
    if http.get("scheme") == "HTTPS":
        return (Outcome(FAILED, f"{_request(http, port)}: http: server gave HTTP response to HTTPS client"),)
    return HEALTHY if path in server.pages else (Outcome(FAILED, "HTTP probe failed with statuscode: 404"),)

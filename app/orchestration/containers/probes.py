"""Predict whether a container's probes fail. A probe whose result is unknown succeeds.

Source: kubernetes/kubernetes, pkg/kubelet/prober/prober.go.
"""

from __future__ import annotations

from collections.abc import Iterator

from app.orchestration.containers.command import Document, missing_executable, predict
from app.orchestration.objects.pod import READY_AFTER, Container
from app.vocabulary.ids import SECOND

READINESS = "readiness"
_CONSEQUENCES = {
    READINESS: "Kubernetes would never mark the container ready",
    "liveness": "Kubernetes would kill the container",
    "startup": "Kubernetes would never mark the container ready, and would kill it",
}


def readiness_fails(container: Container, fields: Document) -> bool:
    """Check whether the container's readiness probe runs a command that always fails."""
    return container.readiness_probe is not None and _command_succeeds(container, fields, READINESS) is False


def probe_warnings(container: Container, fields: Document, annotated: bool, alone: bool) -> Iterator[str]:
    """Yield what Synod assumes about probes that may fail in Kubernetes.

    annotated: an annotation sets the container's readiness.
    alone: no other process shares the container's network.
    """
    for kind, consequence in _CONSEQUENCES.items():
        probe = fields.get(f"{kind}Probe")
        if not probe or (kind == READINESS and annotated):
            continue
        succeeds = _command_succeeds(container, fields, kind)
        if succeeds is None:
            hint = f". The annotation {READY_AFTER} sets when it is ready" if kind == READINESS else ""
            yield (
                f"the result of its {kind} probe depends on files or programs that Synod does not simulate."
                f" Synod assumes that the probe always succeeds{hint}"
            )
        elif not succeeds and kind == READINESS:
            continue  # This is simulated.
        elif problem := _port_problem(container, fields, probe, alone) if succeeds else "its command fails":
            yield (
                f"its {kind} probe cannot succeed because {problem}. {consequence},"
                " but Synod assumes that the probe succeeds"
            )


def _command_succeeds(container: Container, fields: Document, kind: str) -> bool | None:
    """Return the result of a probe's command, True if it has none, or None if the result is unknown."""
    probe = fields.get(f"{kind}Probe") or {}
    argv = (probe.get("exec") or {}).get("command")
    if not argv:
        return True
    process = {**fields, "command": argv, "args": (), "stdin": False, "tty": False}
    if missing_executable(process):
        return False
    prediction = predict(process)
    if prediction is None or prediction.unknown or prediction.assumed:
        return None
    timing = container.readiness_probe if kind == READINESS else None
    timeout_us = ((timing.timeout_seconds if timing else probe.get("timeoutSeconds")) or 1) * SECOND
    return (
        prediction.exit_code == 0
        and prediction.duration_us is not None
        and prediction.duration_us < timeout_us
    )


def _port_problem(container: Container, fields: Document, probe: Document, alone: bool) -> str:
    """Return why a network probe cannot connect, or ""."""
    handler = probe.get("httpGet") or probe.get("tcpSocket") or probe.get("grpc")
    if not handler:
        return ""
    port = handler.get("port")
    if isinstance(port, str) and not port.isdigit() and all(one.name != port for one in container.ports):
        return f'the container has no port named "{port}"'
    prediction = predict(fields)
    if alone and not handler.get("host") and prediction is not None and not prediction.unknown:
        return "the container's command does not listen on any port"
    return ""

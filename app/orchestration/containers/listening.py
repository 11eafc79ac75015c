"""Where a pod accepts connections, and how long a preStop hook keeps it doing so.

Source: kubernetes.io, "Container Lifecycle Hooks".
"""

from __future__ import annotations

from app.orchestration.containers.command import (
    Document,
    Prediction,
    missing_executable,
    predict,
    unmodelled_fields,
)
from app.orchestration.containers.servers import server_of
from app.orchestration.objects.pod import PodSpec
from app.orchestration.shell.programs import FOREVER_US
from app.vocabulary.ids import SECOND


def is_port_closed(spec: PodSpec, port: int) -> bool:
    """Return whether all of the pod's servers are known, and none listens on this port."""
    documents = unmodelled_fields(spec)[1]
    sidecars = (one for one in spec.init_containers if one.restart_policy)
    servers = [server_of(documents[one.name]) for one in (*sidecars, *spec.containers)]
    return all(server is not None and port not in server.ports for server in servers)


def pre_stop(container: Document) -> Prediction:
    """Predict a container's preStop hook. Whatever is not interpreted takes no time."""
    hook = (container.get("lifecycle") or {}).get("preStop") or {}
    if hook.get("sleep") is not None:
        return Prediction(max(0, hook["sleep"].get("seconds") or 0) * SECOND)
    if argv := (hook.get("exec") or {}).get("command"):
        process = {**container, "command": argv, "args": (), "stdin": False, "tty": False}
        if not missing_executable(process) and (prediction := predict(process)):
            return prediction
    return Prediction(0, unknown="its handler" if hook else "")


def pre_stop_us(spec: PodSpec, container: str) -> int:
    """Return how long a container's preStop hook delays SIGTERM."""
    if '"preStop"' not in (spec.extra or ""):
        return 0
    duration_us = pre_stop(unmodelled_fields(spec)[1][container]).duration_us
    return FOREVER_US if duration_us is None else duration_us

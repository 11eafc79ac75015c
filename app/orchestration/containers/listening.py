"""Where a pod accepts connections."""

from __future__ import annotations

from app.orchestration.containers.command import (
    unmodelled_fields,
)
from app.orchestration.containers.servers import server_of
from app.orchestration.objects.pod import PodSpec


def is_port_closed(spec: PodSpec, port: int) -> bool:
    """Return whether all of the pod's servers are known, and none listens on this port."""
    documents = unmodelled_fields(spec)[1]
    sidecars = (one for one in spec.init_containers if one.restart_policy)
    servers = [server_of(documents[one.name]) for one in (*sidecars, *spec.containers)]
    return all(server is not None and port not in server.ports for server in servers)

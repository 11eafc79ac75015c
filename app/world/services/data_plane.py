"""What the balancers of all Services share: the pods' servers, the request numbers and the displayed state."""

from __future__ import annotations

from app.vocabulary.base import ClusterState, Fields
from app.vocabulary.state import fold
from app.world.host import Host
from app.world.services.endpoints import Endpoint
from app.world.services.pod_server import PodServer


class DataPlane:
    """`servers` are keyed by pod UID. `requests` is the number of the latest request."""

    def __init__(self) -> None:
        self.servers: dict[str, PodServer] = {}
        self.requests = 0
        self.state: ClusterState = {}

    def server(self, endpoint: Endpoint) -> PodServer:
        if endpoint.uid not in self.servers:
            self.servers[endpoint.uid] = PodServer(endpoint)
        return self.servers[endpoint.uid]

    def show(self, host: Host, kind: str, key: str, fields: Fields | None) -> None:
        """Add a change of the cluster state to the entry that was just logged."""
        host.entries[-1] = host.entries[-1].with_change((kind, key, fields))
        fold(self.state, [(kind, key, fields)])

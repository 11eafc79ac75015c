"""Which ports a container listens on, where its image or command determines that."""

from __future__ import annotations

from typing import NamedTuple

from app.orchestration.containers.command import Document, predict
from app.orchestration.containers.registry import official_name, repository_of
from app.vocabulary.ids import SECOND


class Server(NamedTuple):
    """What a container serves.

    Attributes:
        pages: The HTTP paths that exist, or None if they are unknown.
        healthy_us: The time after which `/healthz` returns status 500, or None.
    """

    ports: tuple[int, ...]
    pages: tuple[str, ...] | None = None
    healthy_us: int | None = None


_OFFICIAL = {
    "httpd": Server((80,), ("/", "/index.html")),
    "memcached": Server((11211,)),
    "mongo": Server((27017,)),
    "mysql": Server((3306, 33060)),
    "nginx": Server((80,), ("/", "/index.html", "/50x.html")),
    "postgres": Server((5432,)),
    "redis": Server((6379,)),
}
_DATA_DIRECTORIES = ("/data/", "/usr/local/apache2/htdocs/", "/usr/share/nginx/html/", "/var/lib/mysql/")
"""A volume that is mounted anywhere else may change a server's configuration."""
_LIVENESS_EXAMPLES = {
    "k8s.gcr.io/liveness": ["/server"],
    "registry.k8s.io/e2e-test-images/agnhost": ["liveness"],
    "registry.k8s.io/liveness": ["/server"],
}
"""The images and arguments in "Configure Liveness, Readiness and Startup Probes" on kubernetes.io."""


def has_start_hook(container: Document) -> bool:
    return bool((container.get("lifecycle") or {}).get("postStart"))


def mount_paths(container: Document) -> tuple[str, ...]:
    """Return the paths of the container's volumes, each with a trailing slash."""
    return tuple(f"{one['mountPath'].rstrip('/')}/" for one in container.get("volumeMounts", ()) if one)


def server_of(container: Document) -> Server | None:
    """Return what a container serves, or None if that is unknown."""
    if has_start_hook(container):
        return None
    if (prediction := predict(container)) is not None:
        return None if prediction.unknown else Server(())
    if arguments := container.get("args"):
        example = arguments == _LIVENESS_EXAMPLES.get(repository_of(container["image"]))
        return Server((8080,), healthy_us=10 * SECOND) if example else None
    server, mounts = _OFFICIAL.get(official_name(container["image"])), mount_paths(container)
    configured = (
        container.get("envFrom")
        or any("PORT" in one.get("name", "") for one in container.get("env", ()) if one)
        or not all(path.startswith(_DATA_DIRECTORIES) for path in mounts)
    )
    if server is None or configured:
        return None
    return Server(server.ports) if mounts else server

"""What well-known images serve and need, and so which ports a container listens on."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from app.orchestration.containers.command import Document, command_of, predict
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
    speaks_http: bool = True


_OFFICIAL = {
    "httpd": Server((80,), ("/", "/index.html")),
    "memcached": Server((11211,), speaks_http=False),
    "mongo": Server((27017,)),
    "mysql": Server((3306, 33060), speaks_http=False),
    "nginx": Server((80,), ("/", "/index.html", "/50x.html")),
    "postgres": Server((5432,), speaks_http=False),
    "redis": Server((6379,), speaks_http=False),
}
_PASSWORD_VARIABLES = {
    "mysql": ("MYSQL_ROOT_PASSWORD", "MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD"),
    "postgres": ("POSTGRES_PASSWORD", "POSTGRES_HOST_AUTH_METHOD"),
}
"""The image needs one of these to initialise a database."""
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
    return server._replace(pages=None) if mounts else server


def is_server(container: Document) -> bool:
    """Check whether a container is known to listen on a port until it is stopped."""
    server = server_of(container)
    return server is not None and bool(server.ports)


def image_warnings(container: Document, others: Iterable[Document]) -> Iterator[str]:
    """Yield the reasons why a well-known image would fail in Kubernetes, although Synod runs it."""
    image, command = official_name(container["image"]), command_of(container)
    suffix = "It would fail in Kubernetes, but Synod runs it"
    if command is not None and image in ("alpine", "busybox") and command.argv[0] in ("bash", "/bin/bash"):
        yield f"the image {image} has no bash. {suffix}"
    names = [one.get("name", "").removesuffix("_FILE") for one in container.get("env", ()) if one]
    needed = _PASSWORD_VARIABLES.get(image, ()) if command is None and not container.get("envFrom") else ()
    if needed and not any(name in needed for name in names):
        yield f"a new database needs the variable {needed[0]}. {suffix}"
    if server := server_of(container):
        taken = [port for other in filter(None, map(server_of, others)) for port in other.ports]
        yield from (
            f"another container also listens on port {port}. {suffix}"
            for port in server.ports[:1]
            if port in taken
        )

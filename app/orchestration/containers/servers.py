"""What well-known images serve and need, and so which ports a container listens on."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from app.orchestration.containers.command import BASE_IMAGES, Document, command_of, predict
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


class Exit(NamedTuple):
    """The exit code of a container that ends at once, and the reason for its log."""

    code: int
    reason: str


_OFFICIAL = {
    "httpd": Server((80,), ("/", "/index.html")),
    "memcached": Server((11211,), speaks_http=False),
    "mongo": Server((27017,)),
    "mysql": Server((3306, 33060), speaks_http=False),
    "nginx": Server((80,), ("/", "/index.html", "/50x.html")),
    "postgres": Server((5432,), speaks_http=False),
    "redis": Server((6379,), speaks_http=False),
}
_LANGUAGE_IMAGES = ("golang", "node", "python", "ruby", "rust")
"""Their default command is a shell or an interactive interpreter."""
KNOWN_IMAGES = (*_OFFICIAL, *BASE_IMAGES, *_LANGUAGE_IMAGES, "mariadb")
_MYSQL_VARIABLES = ("MYSQL_ROOT_PASSWORD", "MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD")
_PASSWORD_VARIABLES = {
    "mariadb": (
        *("MARIADB_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_HASH", "MARIADB_RANDOM_ROOT_PASSWORD"),
        *("MARIADB_ALLOW_EMPTY_ROOT_PASSWORD", *_MYSQL_VARIABLES),
    ),
    "mysql": _MYSQL_VARIABLES,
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
HEALTH_PATH = "/healthz"
KNOWN_PATHS = frozenset((HEALTH_PATH, *(page for one in _OFFICIAL.values() for page in one.pages or ())))
_DATABASES, _INFORMATION = ("mariadbd", "mysqld", "postgres"), ("--help", "-?", "--version", "-V")
READ_ARGUMENTS = (*_DATABASES, *_INFORMATION, *(word for one in _LIVENESS_EXAMPLES.values() for word in one))
"""The arguments of an image's entrypoint that make a difference."""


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


def is_official_server(container: Document) -> bool:
    """Check whether a container runs the entrypoint of a well-known server, which shuts down cleanly."""
    return official_name(container["image"]) in _OFFICIAL and command_of(container) is None


def known_exit(container: Document, earlier: Iterable[Document], restarts: bool) -> Exit | None:
    """Return how a well-known image ends as soon as it starts, or None.

    earlier: the containers that start before it and keep running.
    restarts: it is expected to keep running, so that even success is a failure.
    """
    image, arguments = official_name(container["image"]), container.get("args") or ()
    if container.get("command"):
        return None
    if (
        restarts
        and image in (*BASE_IMAGES, *_LANGUAGE_IMAGES)
        and not (arguments or container.get("stdin") or container.get("tty"))
    ):
        return Exit(0, "without a command, this image runs a shell, which exits because it has no input")
    names = [one.get("name", "").removesuffix("_FILE") for one in container.get("env", ()) if one]
    needed = () if container.get("envFrom") else _PASSWORD_VARIABLES.get(image, ())
    if needed and _starts_database(arguments) and not any(name in needed for name in names):
        return Exit(1, f"the database is uninitialized and has no password: set the variable {needed[0]}")
    taken = [port for other in filter(None, map(server_of, earlier)) for port in other.ports]
    server = server_of(container) if taken else None
    if server and server.ports and server.ports[0] in taken:
        return Exit(
            1, f"cannot bind port {server.ports[0]}: Address already in use by another container of this pod"
        )
    return None


def _starts_database(arguments: Sequence[str | None]) -> bool:
    """Check that the arguments are for the server, and not a client's command line or a request for help."""
    first = (arguments[0] or "") if arguments else "-"
    informs = any(word in _INFORMATION for word in arguments)
    return (first.startswith("-") or first in _DATABASES) and not informs

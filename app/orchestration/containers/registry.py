"""Image names, and the registry from which all nodes pull images. Error messages are those of containerd."""

from __future__ import annotations

from fnmatch import fnmatchcase

DOCKER_HUB = "docker.io"
REGISTRY_ADDRESS = "198.51.100.1"
BUILT_IN_IMAGES = ("", "task", "trace", "computation")
"""Images of the simulator's own pods, which every node has."""


def full_name(image: str) -> str:
    """Add the default tag, so `nginx` becomes `nginx:latest`."""
    return image if ":" in image.rpartition("/")[2] or "@" in image else f"{image}:latest"


def canonical_name(image: str) -> str:
    """Add the default registry and tag, so `nginx` becomes `docker.io/library/nginx:latest`. `*` is kept."""
    name = image if image.endswith("*") else full_name(image)
    if name.startswith("*"):
        return name
    host, slash, path = name.partition("/")
    if not slash or not ("." in host or ":" in host or host == "localhost"):
        host, path = DOCKER_HUB, name
    official = host == DOCKER_HUB and "/" not in path and path != "*"
    return f"{host}/library/{path}" if official else f"{host}/{path}"


def repository_of(image: str) -> str:
    """Return the canonical name without its tag and digest."""
    return canonical_name(image.partition("@")[0]).rpartition(":")[0]


def official_name(image: str) -> str:
    """Return the name of a Docker Official Image, such as "nginx", or else ""."""
    return repository_of(image).partition(f"{DOCKER_HUB}/library/")[2]


class Registry:
    """All image registries, as one. Faults change it, and kubelets read it when they start a pull.

    Attributes:
        listed: Patterns of the images that exist. If there are none, every image is assumed to exist.
        removed: Patterns of the images that faults have removed.
        down: Whether it refuses connections.
    """

    def __init__(self, images: tuple[str, ...] = ()) -> None:
        self.listed = tuple(map(canonical_name, images))
        self.removed: list[str] = []
        self.down = False

    def pull_error(self, image: str) -> str:
        """Return why the image cannot be pulled, or ""."""
        name = canonical_name(image)
        failed = f'failed to pull and unpack image "{name}": failed to resolve reference "{name}"'
        if self.down:
            host, _, path = repository_of(image).partition("/")
            host = "registry-1.docker.io" if host == DOCKER_HUB else host
            version = name.partition("@")[2] or name.rpartition(":")[2]
            return (
                f'{failed}: failed to do request: Head "https://{host}/v2/{path}/manifests/{version}":'
                f" dial tcp {REGISTRY_ADDRESS}:{host.partition(':')[2] or 443}: connect: connection refused"
            )
        exists = not self.listed or any(fnmatchcase(name, pattern) for pattern in self.listed)
        if exists and not any(fnmatchcase(name, pattern) for pattern in self.removed):
            return ""
        return f"rpc error: code = NotFound desc = {failed}: {name}: not found"

"""A pod under evaluation, and the phrases that name its parts."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any, NamedTuple

Document = dict[str, Any]


class Violation(NamedTuple):
    reason: str
    detail: str


def at(document: Any, path: str) -> Any:
    """Return the value at a dotted path, or None."""
    for name in path.split("."):
        document = document.get(name) if isinstance(document, dict) else None
    return document


def quoted(values: Iterable[Any]) -> str:
    return ", ".join(f'"{value}"' for value in values)


def inflect(items: Collection[Any], one: str, many: str = "") -> str:
    return one if len(items) == 1 else many or f"{one}s"


def named(names: Collection[str], noun: str = "container") -> str:
    """Return a phrase such as `containers "a", "b"`."""
    return f"{inflect(names, noun)} {quoted(names)}"


class Subject(NamedTuple):
    """A pod's spec and annotations, and the minor version of the standards to apply."""

    spec: Document
    annotations: Mapping[str, str]
    minor: int

    @property
    def containers(self) -> list[Document]:
        return [*self.spec.get("initContainers", ()), *self.spec.get("containers", ())]

    @property
    def is_windows(self) -> bool:
        """Whether the Linux-only controls are waived."""
        return self.minor >= 25 and at(self.spec, "os.name") == "windows"

    @property
    def has_user_namespace(self) -> bool:
        """Whether the controls on the root user are waived."""
        return self.minor >= 35 and self.spec.get("hostUsers") is False

    def where(self, field: str, test: Callable[[Any], object]) -> dict[str, Any]:
        """Return the values of a securityContext field that pass a test, by container name."""
        values = {
            container["name"]: at(container, f"securityContext.{field}") for container in self.containers
        }
        return {name: value for name, value in values.items() if test(value)}

    def setters(self, field: str, test: Callable[[Any], object]) -> tuple[list[str], list[Any]]:
        """Return phrases for the pod and the containers that set a field to a value that passes, and those values."""
        own = at(self.spec, f"securityContext.{field}")
        values = [own] if own is not None and test(own) else []
        containers = self.where(field, lambda value: value is not None and test(value))
        phrases = ["pod"] * len(values) + ([named(containers)] if containers else [])
        return phrases, [*values, *containers.values()]

    def unset(self, field: str) -> dict[str, Any]:
        """Return the containers that have no value for a field, neither their own nor the pod's."""
        inherited = at(self.spec, f"securityContext.{field}")
        return self.where(field, lambda value: value is None and inherited is None)

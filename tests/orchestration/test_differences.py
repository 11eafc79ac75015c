"""The tables of DIFFERENCES.md, made from what the readers of manifests do; tests/docs compares and renews them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.orchestration.manifests import READERS
from app.orchestration.manifests.kinds import reader_of
from app.orchestration.manifests.reader import ObjectReader
from app.orchestration.objects import KINDS


def inside(reader: Any, path: str) -> Iterator[tuple[str, ObjectReader]]:
    """Yield every object reader that a reader leads to, with its path."""
    if isinstance(reader, ObjectReader):
        yield path, reader
        for field, (_, inner) in reader.readers.items():
            yield from inside(inner, f"{path}.{field}")
    # The reader of a list or map holds that of its items.
    for cell in getattr(reader, "__closure__", None) or ():
        yield from inside(cell.cell_contents, path)


def levels() -> list[tuple[str, ObjectReader]]:
    """Return each distinct reader once, by its first path. Pod and Job come first, so that shared parts get their names."""
    found: dict[Any, tuple[str, ObjectReader]] = {}
    for kind in sorted((kind for _, kind in READERS), key=lambda kind: (kind != "Pod", kind != "Job", kind)):
        for path, reader in inside(reader_of(KINDS[kind]), kind):
            found.setdefault(
                (reader.struct, *sorted(reader.known), *sorted(reader.unsupported)), (path, reader)
            )
    return list(found.values())


def fields() -> str:
    rows = ["| where | refused, with a sentence | taken, without effect |", "|---|---|---|"]
    for path, reader in levels():
        modelled = {name for name, (attribute, _) in reader.readers.items() if attribute}
        refused = sorted(reader.unsupported)
        retained = sorted(reader.known - modelled - reader.unsupported - {"apiVersion", "kind", "status"})
        if reader.struct and (refused or retained):
            shown = (
                "template.metadata"
                if path.endswith("Template.metadata")
                else path.replace("Pod.metadata", "metadata")
            )
            rows.append(f"| `{shown}` | {words(refused)} | {words(retained)} |")
    return "\n".join(rows)


def words(names: list[str]) -> str:
    return ", ".join(field if " " in field else f"`{field}`" for field in names)


def kinds() -> str:
    return ", ".join(f"`{kind}` ({version})" for version, kind in sorted(READERS, key=lambda pair: pair[1]))


def test_the_walk_finds_the_levels_inside() -> None:
    paths = [path for path, _ in levels()]
    for path in (
        "Pod.spec",
        "Pod.spec.containers.resources",
        "Job.spec.podFailurePolicy",
        "StatefulSet.spec",
    ):
        assert path in paths

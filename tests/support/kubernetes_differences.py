"""The fields and kinds that Synod's manifest readers know."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.orchestration.manifests import READERS
from app.orchestration.manifests.kinds import reader_of
from app.orchestration.manifests.reader import ObjectReader
from app.orchestration.objects import KINDS


def walk_readers(reader: Any, path: str) -> Iterator[tuple[str, ObjectReader]]:
    """Yield every object reader that a reader leads to, with its path."""
    if isinstance(reader, ObjectReader):
        yield path, reader
        for field, (_, inner) in reader.readers.items():
            yield from walk_readers(inner, f"{path}.{field}")
    # A list or map reader holds its item reader in a closure.
    for cell in getattr(reader, "__closure__", None) or ():
        yield from walk_readers(cell.cell_contents, path)


def levels() -> list[tuple[str, ObjectReader]]:
    """Return each distinct reader once, by its first path. Pod and Job come first, so that shared parts get their names."""
    found: dict[Any, tuple[str, ObjectReader]] = {}
    for kind in sorted((kind for _, kind in READERS), key=lambda kind: (kind != "Pod", kind != "Job", kind)):
        for path, reader in walk_readers(reader_of(KINDS[kind]), kind):
            found.setdefault(
                (reader.struct, *sorted(reader.known), *sorted(reader.unsupported)), (path, reader)
            )
    return list(found.values())


def fields() -> str:
    rows = ["| Path | Rejected | Accepted, without effect |", "|---|---|---|"]
    for path, reader in levels():
        modelled = {name for name, (attribute, _) in reader.readers.items() if attribute}
        rejected = sorted(reader.unsupported)
        retained = sorted(reader.known - modelled - reader.unsupported - {"apiVersion", "kind", "status"})
        if reader.struct and (rejected or retained):
            label = (
                "template.metadata"
                if path.endswith("Template.metadata")
                else path.replace("Pod.metadata", "metadata")
            )
            rows.append(f"| `{label}` | {format_names(rejected)} | {format_names(retained)} |")
    return "\n".join(rows)


def format_names(names: list[str]) -> str:
    return ", ".join(field if " " in field else f"`{field}`" for field in names)


def kinds() -> str:
    return ", ".join(f"`{kind}` ({version})" for version, kind in sorted(READERS, key=lambda pair: pair[1]))

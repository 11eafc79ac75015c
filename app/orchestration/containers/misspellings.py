"""Recognise image names that are probably misspelt."""

from __future__ import annotations

from app.orchestration.containers.registry import official_name
from app.orchestration.containers.servers import KNOWN_IMAGES

_PRODUCT_NAMES = {"mongodb": "mongo", "nodejs": "node", "postgresql": "postgres"}


def intended_image(image: str) -> str:
    """Return the well-known image whose name is nearly this one's, or "" if there is none."""
    name = official_name(image)
    if name in KNOWN_IMAGES:
        return ""
    return _PRODUCT_NAMES.get(name) or next((one for one in KNOWN_IMAGES if _is_one_edit(name, one)), "")


def _is_one_edit(name: str, known: str) -> bool:
    """Return whether one character was added, omitted, replaced or moved."""
    return abs(len(name) - len(known)) <= 1 and not _shortened(name).isdisjoint(_shortened(known))


def _shortened(name: str) -> set[str]:
    return {name[:at] + name[at + 1 :] for at in range(len(name) + 1)}

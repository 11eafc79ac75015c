"""Read the label of a run's scenario, such as `datacenter --set replicas=9`."""

from __future__ import annotations

SET = " --set "
"""Separates the scenario's name from each setting in a label."""


def split_label(label: str) -> tuple[str, dict[str, str]]:
    """Return the name and settings in a label. A setting that was cut off is left out."""
    name, *parts = label.split(SET)
    settings = {}
    for part in parts[:-1] if label.endswith("…") else parts:
        key, _, value = part.replace("'\"'\"'", "\0").strip("'").replace("\0", "'").partition("=")
        settings[key] = value
    return name, settings

"""Name the comparisons in the list of runs."""

from __future__ import annotations

from app.experiments.repeat.inputs import differing_inputs, distinct_changes, side_names
from app.experiments.repeat.plan import Plain
from app.i18n.language import current_locale
from app.scenarios import ScenarioError
from app.server.repeat.caching import Recent
from app.server.repeat.links import Link, Links

_names = Recent[tuple[str, str], str]()
"""By run and language. The ID of a side is derived from its inputs."""


def with_changes(listing: Plain, links: Links) -> Plain:
    """Add `change` to the changed side of each comparison in a list of runs."""
    for run in listing["runs"]:
        if run["origin_code"] == "repeat" and run["parent"]:
            name = _names.get(key := (run["run"], current_locale()))
            if name is None and (link := links.get(run["parent"], run["run"])):
                name = _names[key] = _change_name(link)
            run["change"] = name or ""
    return listing


def _change_name(link: Link) -> str:
    try:
        changes = distinct_changes(differing_inputs(link.plans[0], link.plans[1], True))
    except ScenarioError:
        return ""
    return side_names(changes)[1] if changes else ""

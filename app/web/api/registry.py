"""The REST API's blueprints, in documentation order. Register new ones here."""

from __future__ import annotations

from collections.abc import Iterable
from pkgutil import resolve_name

from flask_openapi3.blueprint import APIBlueprint

from app.server.service import Synod
from app.web.api import documented

APIS = (
    "runs:runs_api",
    "runs:branches_api",
    "runs:actions_api",
    "applied:applied_api",
    "results:results_api",
    "history:history_api",
    "history:marks_api",
    "senders:senders_api",
    "notes:notes_api",
    "series:series_api",
    "exports:exports_api",
    "database:database_api",
    "run_file:run_file_api",
    "imports:openings_api",
    "checks:checks_api",
    "library:library_api",
    "designs:designs_api",
    "states:states_api",
    "demos:demos_api",
    "talks:talks_api",
    "lessons:lessons_api",
    "challenges:challenges_api",
    "practice:practice_api",
    "classes:class_api",
    "classes:shown_runs_api",
    "classes:class_results_api",
    "classes:students_api",
    "classes:quotas_api",
    "cluster_import:cluster_import_api",
    "texts:texts_api",
    "trace:trace_api",
    "kubeconfig:kubeconfig_api",
    "embed:embed_api",
    "objects:objects_api",
    "placement:placement_api",
    "talk_drafts:talk_drafts_api",
    "follow:follow_api",
    "follow:alternatives_api",
    "comparison:comparison_api",
    "comparison:profiles_api",
    "measurements:measurements_api",
    "measurements:measurement_results_api",
    "difference:difference_api",
    "repeat:repeat_api",
    "repeat:remedies_api",
    "repeat:run_comparison_api",
    "storms:storms_api",
    "search:planted_api",
    "search:search_api",
    "search:findings_api",
)
"""Each function that creates a blueprint, as "module:name". A browser imports only those that it needs."""


def blueprints(synod: Synod, apis: Iterable[str] = APIS, describe: bool = False) -> list[APIBlueprint]:
    """Import and create blueprints. describe: also describe their operations, for the OpenAPI document."""
    token = documented.set(describe)
    try:
        return [resolve_name(f"{__package__}.{api}")(synod) for api in apis]
    finally:
        documented.reset(token)

"""The REST API's blueprints, in documentation order. Register new ones here."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from app.server.service import Synod
from app.web.api.applied import applied_api
from app.web.api.challenges import challenges_api
from app.web.api.checks import checks_api
from app.web.api.classes import class_api, class_results_api, quotas_api, students_api
from app.web.api.cluster_import import cluster_import_api
from app.web.api.comparison import comparison_api, profiles_api
from app.web.api.demos import demos_api
from app.web.api.designs import designs_api
from app.web.api.difference import difference_api
from app.web.api.embed import embed_api
from app.web.api.exports import exports_api
from app.web.api.follow import follow_api
from app.web.api.history import history_api, marks_api
from app.web.api.imports import openings_api
from app.web.api.kubeconfig import kubeconfig_api
from app.web.api.lessons import lessons_api
from app.web.api.library import library_api
from app.web.api.measurements import measurement_results_api, measurements_api
from app.web.api.objects import objects_api
from app.web.api.placement import placement_api
from app.web.api.results import results_api
from app.web.api.run_file import run_file_api
from app.web.api.runs import actions_api, branches_api, runs_api
from app.web.api.search import findings_api, planted_api, search_api
from app.web.api.storms import storms_api
from app.web.api.texts import texts_api
from app.web.api.trace import trace_api

APIS: tuple[Callable[[Synod], Any], ...] = (
    runs_api,
    branches_api,
    actions_api,
    applied_api,
    results_api,
    history_api,
    marks_api,
    exports_api,
    run_file_api,
    openings_api,
    checks_api,
    library_api,
    designs_api,
    demos_api,
    lessons_api,
    challenges_api,
    class_api,
    class_results_api,
    students_api,
    quotas_api,
    cluster_import_api,
    texts_api,
    trace_api,
    kubeconfig_api,
    embed_api,
    objects_api,
    placement_api,
    follow_api,
    comparison_api,
    profiles_api,
    measurements_api,
    measurement_results_api,
    difference_api,
    storms_api,
    planted_api,
    search_api,
    findings_api,
)

"""The Flask application with the REST API, as both a server and a browser serve it."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import cache, partial
from pathlib import Path

from flask import request
from flask_openapi3.blueprint import APIBlueprint
from flask_openapi3.models.info import Info
from flask_openapi3.openapi import OpenAPI
from werkzeug.routing import Rule

from app.i18n.titles import set_title_source
from app.server.common.offload import call_in_thread
from app.server.service import Synod
from app.web import access, errors, student_quotas
from app.web.api import registry
from app.web.language import select_locale
from app.web.titles import titles


class _LazyRule(Rule):
    """Compiles its URL builders on first use. Compiling them for every route took most of `create_app`."""

    def _compile_builder(self, append_unknown: bool = True) -> Callable[..., tuple[str, str]]:
        builder = cache(partial(super()._compile_builder, append_unknown))
        return lambda rule, /, **values: builder()(rule, **values)


class _LazilyDocumented(OpenAPI):
    """Describes its operations when the OpenAPI document is first requested, which spares every start that work."""

    url_rule_class = _LazyRule

    def generate_spec_json(self) -> None:
        for api in call_in_thread(lambda: registry.blueprints(self.extensions["synod"], describe=True)):
            self.paths.update(api.paths)
            self.components_schemas.update(api.components_schemas)
            for tag in api.tags:
                if tag not in self.tags:
                    self.tags.append(tag)
        super().generate_spec_json()  # type: ignore[no-untyped-call]


BODY_BYTES_MAX = 8_000_000
JSON_BYTES_MAX = 3_000_000
"""Lower than the body limit, because the JSON parser holds the interpreter lock."""


def create_api(synod: Synod, blueprints: Iterable[APIBlueprint], with_docs: bool = False) -> OpenAPI:
    """Create an application that serves these blueprints, and with `with_docs` also /api/docs."""
    app = _LazilyDocumented(
        "app",
        info=Info(
            title="Synod", version="1", description="A distributed system that you can hold in your hands."
        ),
        security_schemes={"token": {"type": "http", "scheme": "bearer"}},
        validation_error_model=errors.ErrorModel,
        validation_error_callback=errors.on_validation_error,
        doc_ui=with_docs,
        doc_prefix="/api/docs",
        root_path=str(Path(__file__).parents[2]),
        static_folder="static/dist",
        static_url_path="/static",
        template_folder="templates",
    )
    app.config["MAX_CONTENT_LENGTH"] = BODY_BYTES_MAX
    app.extensions["synod"] = synod
    set_title_source(lambda: titles(synod.settings.lessons))
    app.before_request(select_locale)
    access.install(app)
    app.before_request(_limit_json_size)
    student_quotas.install(app, synod)
    for blueprint in blueprints:
        app.register_api(blueprint)
    errors.install(app)
    return app


def _limit_json_size() -> None:
    """Apply the JSON size limit before the request body is read."""
    if request.is_json:
        request.max_content_length = JSON_BYTES_MAX

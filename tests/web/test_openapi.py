"""Validate the API against its OpenAPI schema with schemathesis: no undocumented responses and no 500s."""

from __future__ import annotations

import importlib
import pkgutil
import re
from collections import Counter
from collections.abc import Iterator
from typing import Any

import pytest
import schemathesis
from flask import Flask
from flask.testing import FlaskClient
from hypothesis import HealthCheck, given, settings
from pydantic import BaseModel
from schemathesis.checks import not_a_server_error
from schemathesis.core.result import Err
from schemathesis.specs.openapi.checks import (
    content_type_conformance,
    response_schema_conformance,
    status_code_conformance,
)

from app import generate
from app.web import api
from tests.support.seeds import wide

CHECKS: list[Any] = [
    not_a_server_error,
    status_code_conformance,
    content_type_conformance,
    response_schema_conformance,
]


@pytest.mark.slow
@pytest.mark.parametrize("examples", wide([2, 12], in_ci=1))
def test_every_operation_conforms_to_the_schema(app: Flask, client: FlaskClient, examples: int) -> None:
    def from_this_machine(environ: dict[str, Any], start_response: Any) -> Any:
        return app(environ | {"REMOTE_ADDR": "127.0.0.1"}, start_response)

    schema = schemathesis.openapi.from_wsgi("/api/docs/openapi.json", from_this_machine)
    operations = [result.ok() for result in schema.get_all_operations() if not isinstance(result, Err)]
    assert len(operations) >= 15
    limits = settings(max_examples=examples, database=None, suppress_health_check=list(HealthCheck))
    for operation in operations:
        limits(given(case=operation.as_strategy())(check))()
        if operation.method == "post":
            stop_background_work(client)


def stop_background_work(client: FlaskClient) -> None:
    """Stop what generated requests have started, such as a search of a million seeds."""
    for kind, name in (("searches", "search"), ("comparisons", "comparison")):
        for item in client.get(f"/api/v1/{kind}").get_json()[kind]:
            if item["state"] == "running":
                client.delete(f"/api/v1/{kind}/{item[name]}")
    for run in list(client.application.extensions["synod"].runs.registry.live):
        client.post(f"/api/v1/runs/{run}/pace", json={"playing": False})


def check(case: schemathesis.Case) -> None:
    """Send and validate one generated request."""
    case.call_and_validate(checks=CHECKS, headers={"Accept-Encoding": "identity"})


def test_model_names_are_unique() -> None:
    """The schema identifies models by name, so a duplicate would replace the other model."""
    models = [
        model
        for module in pkgutil.iter_modules(api.__path__, f"{api.__name__}.")
        for model in vars(importlib.import_module(module.name)).values()
        if isinstance(model, type) and issubclass(model, BaseModel) and model.__module__ == module.name
    ]
    duplicates = [name for name, count in Counter(model.__name__ for model in models).items() if count > 1]
    assert duplicates == []


@pytest.mark.slow
@pytest.mark.inventory
def test_generated_typescript_models_are_current(client: FlaskClient) -> None:
    written = generate.REST_TS.read_text("utf-8")
    assert written == generate.rest_ts(client.get("/api/docs/openapi.json").get_json()), (
        "run `python -m app.generate`"
    )
    assert generate.CONSTANTS_TS.read_text("utf-8") == generate.constants_ts(), "run `python -m app.generate`"


def walk(node: Any) -> Iterator[dict[str, Any]]:
    """Yield every object in a JSON document."""
    if isinstance(node, dict):
        yield node
    for inner in node.values() if isinstance(node, dict) else node if isinstance(node, list) else ():
        yield from walk(inner)


@pytest.mark.slow
@pytest.mark.inventory
def test_schema_references_and_mentioned_routes_exist(client: FlaskClient) -> None:
    document = client.get("/api/docs/openapi.json").get_json()
    routes = {re.sub(r"{\w+}", "{}", path) for path in document["paths"]}
    references = {part["$ref"] for part in walk(document) if isinstance(part.get("$ref"), str)}
    assert references
    for reference in references:
        target = document
        for name in reference.removeprefix("#/").split("/"):
            assert name in target, reference
            target = target[name]
    descriptions = [
        part["description"] for part in walk(document) if isinstance(part.get("description"), str)
    ]
    named = {path for description in descriptions for path in re.findall(r"/api/[\w/{}<>-]+", description)}
    assert {re.sub(r"[{<]\w+[}>]", "{}", path) for path in named} <= routes

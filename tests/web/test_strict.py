"""Strict request types: integer fields reject true, "1" and 1.0, and boolean fields reject 1."""

from __future__ import annotations

import inspect
from typing import Any

import pytest
from flask.testing import FlaskClient
from pydantic import BaseModel, ValidationError

from app.web.api import checks_models, models, search_models
from app.web.api.models import Query, Strict

MODULES = (models, search_models, checks_models)
INVALID_JSON_INTEGERS: tuple[Any, ...] = (
    True,
    False,
    "1",
    1.0,
    1.5,
    [1],
    {"n": 1},
    float("nan"),
    float("inf"),
)
INVALID_QUERY_INTEGERS = ("true", "1.0", "1e3", " 1", "1_0", "+1", "\u0661", "0x1", "", "9" * 400)


def request_models(base: type[BaseModel]) -> list[type[BaseModel]]:
    """Return the request models that subclass `base`."""
    members = [member for module in MODULES for _, member in inspect.getmembers(module, inspect.isclass)]
    return sorted(
        {one for one in members if issubclass(one, base) and one is not base}, key=lambda one: one.__name__
    )


def integer_fields(model: type[BaseModel]) -> list[str]:
    """Return the fields that the JSON schema declares as integers."""
    properties = model.model_json_schema()["properties"]
    return [
        name
        for name, field in properties.items()
        if "integer" in (field.get("type"), *(one.get("type") for one in field.get("anyOf", ())))
    ]


BODIES = [(model, name) for model in request_models(Strict) for name in integer_fields(model)]
QUERIES = [(model, name) for model in request_models(Query) for name in integer_fields(model)]


def errors_for(model: type[BaseModel], name: str, value: Any) -> list[str]:
    """Return the validation errors for one field set to `value`."""
    try:
        model.model_validate({name: value})
    except ValidationError as error:
        return [one["msg"] for one in error.errors() if one["loc"][:1] == (name,)]
    return []


def test_request_fields_are_discovered() -> None:
    assert {
        "NewRun.seed",
        "NewSearch.seeds",
        "NewSearch.workers",
        "FuturesWish.count",
        "FutureWish.seed",
    } <= {f"{model.__name__}.{name}" for model, name in BODIES}
    assert {"EntriesQuery.limit", "KeyframeQuery.seq", "OperationsQuery.to_seq"} <= {
        f"{model.__name__}.{name}" for model, name in QUERIES
    }


@pytest.mark.parametrize("value", INVALID_JSON_INTEGERS, ids=repr)
@pytest.mark.parametrize(("model", "name"), BODIES, ids=lambda part: getattr(part, "__name__", part))
def test_body_integers_are_strict(model: type[BaseModel], name: str, value: Any) -> None:
    assert errors_for(model, name, value), f"{value!r} was accepted"
    assert errors_for(model, name, 1) == []


@pytest.mark.sweep
@pytest.mark.parametrize(
    "value", INVALID_QUERY_INTEGERS, ids=[repr(value)[:12] for value in INVALID_QUERY_INTEGERS]
)
@pytest.mark.parametrize(("model", "name"), QUERIES, ids=lambda part: getattr(part, "__name__", part))
def test_query_integers_are_strict(model: type[BaseModel], name: str, value: str) -> None:
    assert errors_for(model, name, value), f"{value!r} was accepted"
    assert errors_for(model, name, "1") == []


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("method", "path", "params"),
    [
        pytest.param("post", "searches", {"seeds": True}, id="seeds of a search"),
        pytest.param("post", "searches", {"until_found": 1}, id="a number for a boolean"),
        pytest.param("post", "searches", {"until_found": "yes"}, id="text for a boolean"),
        pytest.param("post", "runs", {"scenario": "classroom", "seed": True}, id="seed of a run"),
        pytest.param("post", "runs", {"scenario": "classroom", "seed": 1.0}, id="float seed"),
        pytest.param("post", "runs/{run}/pace", {"speed": True}, id="speed"),
        pytest.param("post", "runs/{run}/pace", {"speed": "2"}, id="speed as text"),
        pytest.param("post", "runs/{run}/pace", {"speed": float("nan")}, id="NaN speed"),
        pytest.param("post", "runs/{run}/futures", {"count": True}, id="what-if count"),
        pytest.param("post", "runs/{run}/futures", {"horizon_s": True}, id="what-if horizon"),
        pytest.param("post", "runs/{run}/futures", {"horizon_s": float("nan")}, id="NaN horizon"),
        pytest.param("get", "runs/{run}/entries?limit=1.0", None, id="float limit"),
        pytest.param("get", "runs/{run}/entries?from_seq=true", None, id="seq as a word"),
        pytest.param("get", "runs/{run}/operations?to_seq=1e3", None, id="seq with an exponent"),
        pytest.param("get", "runs/{run}/operations?from=1", None, id="an unknown name"),
    ],
)
@pytest.mark.inventory
def test_routes_reject_wrong_types(
    client: FlaskClient, run: str, method: str, path: str, params: Any
) -> None:
    options = {} if params is None else {"json": params}
    response = getattr(client, method)(f"/api/v1/{path.format(run=run)}", **options)
    assert response.status_code == 422, response.get_data(as_text=True)
    assert response.get_json()["error"]["sentence"].startswith(("Invalid ", "Unknown field "))


@pytest.mark.parametrize(
    "command",
    [
        pytest.param({"type": "set-rate", "per_1000_s": True}, id="true"),
        pytest.param({"type": "set-rate", "per_1000_s": "5"}, id="text"),
        pytest.param({"type": "set-rate", "per_1000_s": 5.0}, id="float"),
        pytest.param({"type": "kill-node", "node": 1}, id="a number for a name"),
    ],
)
def test_command_fields_are_strict(client: FlaskClient, run: str, command: dict[str, Any]) -> None:
    response = client.post(f"/api/v1/runs/{run}/commands", json={"id": "strict", "command": command})
    assert response.status_code in (409, 422), response.get_data(as_text=True)

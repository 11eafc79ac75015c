"""The REST routes that read and check an initial state, for the dashboard's editor."""

from __future__ import annotations

from typing import Any, Literal

import msgspec
from flask import Response, jsonify
from pydantic import BaseModel, Field

from app.consensus.notation import NotationError
from app.consensus.notation_state import read_lines
from app.i18n import translate, without_full_stop
from app.i18n.validation import validation_message
from app.scenarios import ScenarioError, load_shipped
from app.server.common.offload import call_in_thread
from app.server.service import Synod
from app.web.api import blueprint
from app.web.api.models import Strict
from app.web.route_access import Access, Grant, Permission
from app.world.initial import reachability, with_initial

EDITOR_REPLICAS_MAX = 9


class StateRequest(Strict):
    """scenario: a built-in name. replicas, initial: as in a scenario file."""

    scenario: str = Field(min_length=1, max_length=100)
    replicas: int | None = Field(None, ge=1, le=15)
    initial: dict[str, Any] = Field({}, max_length=15)


class StateProblem(BaseModel):
    """A broken rule. cells: (node, a log index or the name of a field) for the parts that break it together."""

    rule: str
    sentence: str
    cells: list[tuple[str, int | str]]


class StateEntry(BaseModel):
    """ballot: (round, proposer), or Raft's (term, leader). chosen: its replica knows that it is committed."""

    ballot: tuple[int, str]
    value: str
    chosen: bool


class StateReplica(BaseModel):
    """promised: (round, proposer), or Raft's (term, vote). log: index -> entry.

    learned: slot -> a value that it knows to be chosen, but has not accepted.
    """

    promised: tuple[int, str]
    log: dict[str, StateEntry]
    leader: bool
    down: bool
    learned: dict[str, str]


class StateReachability(BaseModel):
    """Whether the protocol can reach the state. history: the steps that lead to a possible one."""

    verdict: Literal["possible", "impossible", "unknown"]
    sentence: str
    history: list[str]


class StateReport(BaseModel):
    """problems: the broken rules.

    replicas: the state, with the omitted values filled in.
    reachability: null if there are problems.
    """

    problems: list[StateProblem]
    replicas: dict[str, StateReplica]
    reachability: StateReachability | None


class StateText(Strict):
    """text: one replica on each line. first: the number of the first line's replica, unless that line names it."""

    protocol: Literal["raft", "multipaxos", "singledecree"]
    text: str = Field(max_length=20_000)
    first: int = Field(1, ge=1, le=EDITOR_REPLICAS_MAX)


class StateReading(BaseModel):
    """initial: as in a scenario file. problem: why the text cannot be read, or ""."""

    initial: dict[str, dict[str, Any]]
    problem: str


def states_api(synod: Synod) -> Any:
    """Create the blueprint."""
    api = blueprint("states", "Initial states of the replicas.")

    @api.post("/states", responses={200: StateReport})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def check_state(body: StateRequest) -> Response:
        """Complete an initial state, list the rules that it breaks, and search for a history. Nothing is created."""
        return jsonify(call_in_thread(lambda: _report(body)))

    @api.post("/states/text", responses={200: StateReading})
    @Access(Permission.WATCH, Grant.READ, queues=True)
    def read_state(body: StateText) -> Response:
        """Read logs as a paper or an exam writes them. Nothing is created."""
        return jsonify(call_in_thread(lambda: _read(body)))

    return api


def _read(body: StateText) -> dict[str, Any]:
    try:
        return {
            "initial": read_lines(body.text, body.protocol, body.first, EDITOR_REPLICAS_MAX),
            "problem": "",
        }
    except NotationError as error:
        return {"initial": {}, "problem": str(error)}


def _report(body: StateRequest) -> dict[str, Any]:
    scenario = load_shipped(body.scenario, {} if body.replicas is None else {"replicas": body.replicas})
    try:
        scenario = with_initial(scenario, body.initial)
    except NotationError as error:
        raise ScenarioError(str(error)) from None
    except msgspec.ValidationError as error:
        problem = without_full_stop(validation_message(error))
        raise ScenarioError(translate("error-scenario-invalid", problem=problem)) from None
    state = scenario.initial_state()
    found = reachability(scenario, state)
    return {
        "reachability": found
        and {
            "verdict": found.verdict,
            "sentence": found.sentence(),
            "history": [step.sentence() for step in found.history],
        },
        "problems": [
            {"rule": problem.rule, "sentence": problem.sentence(), "cells": problem.cells}
            for problem in state.problems
        ],
        "replicas": msgspec.to_builtins(state.replicas, str_keys=True),
    }

"""The built-in counterexamples: the shortest known schedule for each planted bug, replayed in CI.

A `switch` is the ID of a planted bug. A `Finding` is a violation with the seed and commands that reproduce it.
"""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path
from typing import Any

import msgspec
from msgspec.structs import replace

from app.experiments.search.finding import (
    Finding,
    describe_steps,
    from_plain,
    plant_bug,
    replay_finding,
    to_plain,
)
from app.experiments.search.trial import Outcome
from app.i18n import translate_or
from app.protocols import PROTOCOLS
from app.scenarios import load_scenario
from app.scenarios.loader import FOLDER
from app.world.scenario import Scenario

COUNTEREXAMPLES_DIR = FOLDER / "counterexamples"
STEPS_MAX = 20
"""The maximum length of a built-in counterexample, so that a reader can follow it."""


def path_of(switch: str) -> Path:
    """Return the path of a planted bug's counterexample."""
    return COUNTEREXAMPLES_DIR / f"{switch}.json"


def names() -> tuple[str, ...]:
    """Return the planted bugs that have a counterexample."""
    return tuple(sorted(path.stem for path in COUNTEREXAMPLES_DIR.glob("*.json")))


def load(switch: str) -> Finding:
    """Load a planted bug's counterexample. Raises KeyError if there is none."""
    if switch not in names():
        raise KeyError(switch)
    return _load(switch)


@cache
def _load(switch: str) -> Finding:
    return from_plain(json.loads(path_of(switch).read_text("utf-8")))


def save(finding: Finding) -> Path:
    """Save a finding as the built-in counterexample of its planted bug."""
    COUNTEREXAMPLES_DIR.mkdir(exist_ok=True)
    path = path_of(finding.switch)
    plain = to_plain(finding)
    commands = ",\n    ".join(json.dumps(command) for command in plain.pop("commands"))
    head = json.dumps(plain, indent=2).removesuffix("\n}")
    path.write_text(f'{head},\n  "commands": [\n    {commands}\n  ]\n}}\n', encoding="utf-8")
    _load.cache_clear()
    return path


def scenario_of(finding: Finding, *, with_bug: bool = True) -> Scenario:
    """Return a counterexample's scenario, either with its bug planted or with the correct protocol."""
    scenario = plant_bug(load_scenario(finding.scenario), finding.switch)
    return scenario if with_bug else replace(scenario, switches=())


def replay_counterexample(finding: Finding, *, with_bug: bool = True) -> Outcome:
    """Replay a counterexample, skipping any commands that are now rejected."""
    return replay_finding(scenario_of(finding, with_bug=with_bug), finding)


def switch_rows(*, harmless: bool = False) -> list[dict[str, Any]]:
    """Return one row for each planted bug of every protocol, or for each harmless variant."""
    shipped = names()
    return [
        {
            "id": switch.id,
            "number": switch.number,
            "sentence": translate_or(f"bug-{switch.id}", switch.sentence),
            "source": switch.source,
            "caught_by": list(switch.caught_by),
            "kind": switch.kind,
            "protocol": spec.name,
            "trace": switch.id in shipped,
        }
        for spec in PROTOCOLS.values()
        for switch in (spec.controls if harmless else spec.switches)
    ]


def to_response(finding: Finding) -> dict[str, Any]:
    """Format a counterexample for the REST API."""
    return {
        **to_plain(finding),
        "overrides": msgspec.to_builtins(finding.overrides),
        "sentence": finding.sentence,
        "command_line": finding.command_line(),
        "steps": describe_steps(finding.steps),
    }

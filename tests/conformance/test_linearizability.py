"""The histories in `shared/conformance/linearizability`, taken from Porcupine's and Knossos' test data."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from app.checking.linearizability import MODELS, Result, Semantics, check
from app.checking.linearizability.jsonl import events, read
from app.checking.verdict import INVALID, VALID

HISTORIES = 91


@pytest.fixture(scope="module")
def folder(shared_dir: Path) -> Path:
    return shared_dir / "conformance" / "linearizability"


@pytest.fixture(scope="module")
def suite(folder: Path) -> dict[str, dict[str, Any]]:
    found: dict[str, dict[str, Any]] = json.loads((folder / "verdicts.json").read_text())
    return found


def check_history(folder: Path, name: str, reference: dict[str, Any], explain: bool = False) -> Result:
    options = {
        field: reference[field]
        for field in ("init", "cas_fail", "read_null")
        if reference.get(field) is not None
    }
    model, reading = MODELS[reference["model"]], Semantics(**options)
    with (folder / f"{name}.jsonl").open(encoding="utf-8") as file:
        return check(read(file, model, reading), model, semantics=reading, explain=explain)


def test_verdicts_match_the_reference(folder: Path, suite: dict[str, dict[str, Any]]) -> None:
    assert len(suite) == HISTORIES
    wrong = {
        name: result.verdict
        for name, reference in suite.items()
        if (result := check_history(folder, name, reference)).verdict
        != (VALID if reference["linearizable"] else INVALID)
        or result.operations > reference["ops"]
    }
    assert wrong == {}


@pytest.mark.slow
def test_minimal_counterexample_is_itself_not_linearizable(
    folder: Path, suite: dict[str, dict[str, Any]]
) -> None:
    for name, reference in suite.items():
        if reference["linearizable"]:
            continue
        result = check_history(folder, name, reference, explain=True)
        assert result.stuck is not None, name
        assert 0 < len(result.minimal) < reference["ops"], name
        options = {f: reference[f] for f in ("init", "cas_fail", "read_null") if reference.get(f) is not None}
        model, reading = MODELS[reference["model"]], Semantics(**options)
        lines = [json.dumps(event) for event in events(result.minimal)]
        rechecked = check(read(lines, model, reading), model, semantics=reading, explain=False)
        assert rechecked.verdict == INVALID, name


def test_search_rarely_backtracks(folder: Path, suite: dict[str, dict[str, Any]]) -> None:
    """Count steps, which are machine-independent. For timings against Porcupine, run `python -m tests.bench checking`."""
    results = [
        check_history(folder, name, reference) for name, reference in suite.items() if name.startswith("etcd")
    ]
    assert sum(result.steps for result in results) <= 10 * sum(result.operations for result in results)

"""The rules by which `make bench-release` flags a regression."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.bench.release import Cost, compare, find_regressions

CURRENT, RELEASED = Path("current"), Path("released")


@pytest.mark.parametrize(
    ("costs", "resolution", "flagged"),
    [
        pytest.param([119, 119, 119], 0, False, id="within the limit"),
        pytest.param([50, 50, 50], 0, False, id="better"),
        pytest.param([100, 300, 100], 0, False, id="one outlier"),
        pytest.param([130, 130, 130, 100, 110, 130], 0, False, id="not confirmed"),
        pytest.param([120, 120, 100, 125, 90, 125], 0, True, id="worse twice"),
        pytest.param([140, 140, 140], 50, False, id="below the resolution"),
    ],
)
def test_only_a_confirmed_regression_is_flagged(costs: list[int], resolution: int, flagged: bool) -> None:
    remaining = iter(costs)

    def probe(checkout: Path) -> dict[str, Cost]:
        value = next(remaining) if checkout == CURRENT else 100
        return {"varying": Cost(value, "ms", resolution), "steady": Cost(1, "s")}

    assert find_regressions(probe, CURRENT, RELEASED) == ["varying"] * flagged
    assert list(remaining) == []


def test_checkouts_take_turns_at_going_first() -> None:
    order: list[Path] = []
    compare(lambda checkout: order.append(checkout) or {}, CURRENT, RELEASED, 2)
    assert order == [CURRENT, RELEASED, RELEASED, CURRENT]

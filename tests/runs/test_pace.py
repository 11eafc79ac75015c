"""Mapping real time to virtual time."""

from __future__ import annotations

import pytest

from app.runs.pace import LAG_S_MAX, SLOW_MOTION_S, Pace


@pytest.mark.parametrize(
    ("speed", "elapsed_s", "target_us"),
    [
        pytest.param(1.0, 0.1, 100_000, id="1x"),
        pytest.param(0.05, 0.1, 5_000, id="0.05x"),
        pytest.param(100.0, 0.1, 10_000_000, id="100x"),
    ],
)
def test_target(speed: float, elapsed_s: float, target_us: int) -> None:
    pace = Pace(True, speed)
    pace.rebase(0, 0.0)
    assert pace.target_us(0, elapsed_s) == target_us


@pytest.mark.parametrize(
    ("speed", "slow_motion", "target_us"),
    [(1.0, 0.1, 50_000), (0.05, 0.1, 25_000), (1.0, 0.0, 500_000)],
)
def test_slow_motion_only_lowers_the_speed(speed: float, slow_motion: float, target_us: int) -> None:
    pace = Pace(True, speed)
    pace.set_slow_motion(slow_motion, 0, 0.0)
    assert (pace.target_us(0, 0.5), pace.speed) == (target_us, speed)


def test_slow_motion_ends_unless_it_is_requested_again() -> None:
    pace, world_us, slow_s = Pace(True, 1.0), 0, []
    for tenths in range(100):
        if tenths in (0, 20):
            pace.set_slow_motion(0.1, world_us, tenths / 10)
        world_us = pace.target_us(world_us, tenths / 10)
        slow_s += [tenths / 10] if pace.slow_motion else []
    assert slow_s[-1] == pytest.approx(2 + SLOW_MOTION_S, abs=0.2)
    assert pace.rate == 1


def test_paused_run_does_not_advance() -> None:
    pace = Pace(False, 1.0)
    pace.rebase(500, 0.0)
    assert pace.target_us(500, 10.0) == 500
    assert pace.true_speed() == 0.0


def test_lag_is_dropped() -> None:
    """After a 10 s stall, the run does not fast-forward through the missed time."""
    pace = Pace(True, 1.0)
    pace.rebase(0, 0.0)
    assert pace.target_us(0, 10.0) <= LAG_S_MAX * 1_000_000
    assert pace.target_us(0, 10.1) <= (LAG_S_MAX + 0.1) * 1_000_000


def test_true_speed_is_the_achieved_speed() -> None:
    pace = Pace(True, 10.0)
    pace.rebase(0, 0.0)
    for tick in range(20):
        pace.sample(tick * 500_000, tick * 0.1)
    assert pace.true_speed() == pytest.approx(5.0, rel=0.01)


@pytest.mark.parametrize(
    ("achieved", "ahead_us"),
    [
        pytest.param(21, 21_000_000, id="slower than requested"),
        pytest.param(100, 100_000_000, id="as requested"),
        pytest.param(0, 1_000_000, id="stalled"),
    ],
)
def test_lease_covers_one_second_at_the_achieved_speed(achieved: int, ahead_us: int) -> None:
    pace = Pace(True, 100.0)
    pace.rebase(0, 0.0)
    assert pace.ahead_us() == 10_000_000, "there are no samples yet"
    for tick in range(20):
        pace.sample(tick * achieved * 125_000, tick * 0.125)
    assert pace.ahead_us() == ahead_us


def test_target_is_never_behind_the_simulation() -> None:
    pace = Pace(True, 1.0)
    pace.rebase(1_000_000, 0.0)
    assert pace.target_us(2_000_000, 0.0) == 2_000_000

"""Live runs: playback speed, commands, recording, frames and recovery."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from app.runs.live import LiveRun
from app.runs.ports import Engine
from app.runs.registry import ReadOnlyRunError, RunNotFoundError
from app.runs.responses import CommandAccepted
from app.runs.until import parse_until
from app.vocabulary.base import Refused
from app.vocabulary.commands import KillNode, RestartNode
from tests.runs.conftest import RegistryHarness, scenario_text

FOUR_S = 4.0


@pytest.mark.slow
def test_virtual_time_follows_real_time(harness: RegistryHarness) -> None:
    run = harness.new()
    harness.advance(FOUR_S)
    assert run.run_state.world.now_us == pytest.approx(4_000_000, abs=60_000)
    harness.registry.live[run.run].set_pace(speed=10)
    harness.advance(1.0)
    assert run.run_state.world.now_us == pytest.approx(14_000_000, abs=600_000)


def test_slow_motion_changes_only_the_pacing(harness: RegistryHarness) -> None:
    usual, slowed = harness.new(), harness.new()
    slowed.set_slow_motion(0.1)
    harness.advance(1.0)
    assert slowed.run_state.now_us == pytest.approx(usual.run_state.now_us / 10, abs=10_000)
    assert [frame.slow_motion for frame in harness.sink.frames if frame.run == slowed.run][-1] == 0.1
    assert (slowed.meta()["speed"], harness.archive.get(slowed.run).speed) == (1, 1)
    for run in (usual, slowed):
        run.set_pace(step=parse_until("2s"))
    harness.advance(2.5)
    assert (slowed.run_state.now_us, slowed.run_state.digest) == (2_000_000, usual.run_state.digest)


@pytest.mark.parametrize(
    ("before", "after", "slow_motion"),
    [
        pytest.param({"speed": 2}, {}, 0, id="not above 1x"),
        pytest.param({"speed": 0.5}, {}, 0.1, id="below 1x"),
        pytest.param({}, {"speed": 1}, 0, id="a chosen speed ends it"),
        pytest.param({}, {"playing": False}, 0.1, id="a pause does not"),
    ],
)
def test_slow_motion_yields_to_the_playback_controls(harness, before, after, slow_motion):
    run = harness.new()
    run.set_pace(**before)
    run.set_slow_motion(0.1)
    run.set_pace(**after)
    assert run.pace.slow_motion == slow_motion


def test_frames_contain_every_entry_once_in_order(harness: RegistryHarness) -> None:
    run = harness.new()
    harness.advance(FOUR_S)
    run.publish()
    seqs = [msgspec.msgpack.decode(wire)[0] for frame in harness.sink.frames for wire in frame.entries]
    assert seqs == list(range(run.run_state.tail.head_seq + 1))
    heads = [frame.head_us for frame in harness.sink.frames]
    assert heads == sorted(heads)
    assert len(harness.sink.frames) <= FOUR_S * 20 + 2
    assert harness.sink.frames[-1].digest == run.run_state.digest


@pytest.mark.slow
@pytest.mark.parametrize("speed", [1, 100])
def test_nothing_is_shown_beyond_the_lease(harness: RegistryHarness, speed: int) -> None:
    """After a crash, everything that viewers saw must be replayed before a new command is accepted."""
    run = harness.new()
    run.set_pace(speed=speed)
    for _ in range(300 // speed):
        harness.advance(0.01)
        stored = harness.archive.get(run.run)
        assert stored is not None
        shown_us = max(frame.head_us for frame in harness.sink.frames)
        assert shown_us <= stored.reached_us


def test_lease_is_not_based_on_the_requested_speed(harness: RegistryHarness) -> None:
    """Otherwise a run that cannot reach that speed would have to replay far ahead after a crash."""
    run = harness.new()
    run.set_pace(speed=100)
    harness.now_s += 0.01
    harness.registry.turn()
    stored = harness.archive.get(run.run)
    assert stored is not None
    assert 0 < stored.reached_us - run.run_state.world.now_us <= 10_000_001


def test_pausing_releases_the_lease(harness: RegistryHarness) -> None:
    run = harness.new()
    harness.advance(0.5)
    run.set_pace(playing=False)
    stored = harness.archive.get(run.run)
    assert stored is not None
    assert stored.reached_us == run.run_state.world.now_us
    assert not stored.playing


@pytest.mark.slow
def test_a_command_is_recorded_before_it_is_acknowledged(harness: RegistryHarness) -> None:
    run = harness.new()
    harness.advance(1.0)
    accepted = run.submit("a", KillNode("s1"))
    assert isinstance(accepted, CommandAccepted)
    stored = harness.archive.commands(run.run)
    assert [(one.n, one.id, one.at_us, one.seq) for one in stored] == [(1, "a", accepted.at_us, accepted.seq)]
    assert stored[0].command == {"type": "kill-node", "node": "s1"}


def test_command_id_is_an_idempotency_key(harness: RegistryHarness) -> None:
    run = harness.new()
    first = run.submit("a", KillNode("s1"))
    head = run.run_state.tail.head_seq
    assert run.submit("a", KillNode("s1")) == first
    assert run.submit("a", RestartNode("s1")) == first
    assert run.run_state.tail.head_seq == head


def test_rejected_command_is_not_recorded_and_changes_nothing(harness: RegistryHarness) -> None:
    run = harness.new()
    before = run.run_state.digest
    assert isinstance(run.submit("a", RestartNode("s1")), Refused)
    assert harness.archive.commands(run.run) == []
    assert run.run_state.digest == before


@pytest.mark.slow
@pytest.mark.parametrize("step", ["entry", "message", "landmark"])
def test_step_advances_to_the_next_matching_entry_and_pauses(harness: RegistryHarness, step: str) -> None:
    run = harness.new()
    run.set_pace(playing=False)
    before = run.run_state.tail.head_seq
    run.set_pace(step=step)
    harness.advance(0.1)
    run.publish()
    new = [msgspec.msgpack.decode(wire) for frame in harness.sink.frames for wire in frame.entries]
    new = [entry for entry in new if entry[0] > before]
    assert new
    if step == "message":
        assert any(entry[3][0].startswith("message-") for entry in new)
    if step == "landmark":
        from app.world.registry import LANDMARKS

        assert new[-1][1] == next(entry[1] for entry in new if entry[3][0] in LANDMARKS)
    paused_at_us = run.run_state.world.now_us
    harness.advance(1.0)
    assert run.run_state.world.now_us == paused_at_us


def test_unwatched_run_pauses_until_it_is_accessed(harness: RegistryHarness) -> None:
    run = harness.new()
    harness.sink.viewers = 0
    run.set_pace(speed=0.05)
    harness.advance(1.0)
    assert run.pace.playing
    harness.now_s += 601
    harness.registry.turn()
    assert not run.pace.playing
    paused_at_us = run.run_state.world.now_us
    harness.advance(1.0)
    assert run.run_state.world.now_us == paused_at_us
    run.touch()
    assert run.pace.playing


def test_access_does_not_resume_a_manually_paused_run(harness: RegistryHarness) -> None:
    run = harness.new()
    run.set_pace(playing=False)
    run.touch()
    assert not run.pace.playing


def recover_run(harness: RegistryHarness, url: str, run: str) -> tuple[RegistryHarness, LiveRun]:
    """Open the run in a second registry without closing it first, as after a server crash."""
    other = RegistryHarness(url)
    other.archive.recover()
    live = other.registry.open(run)
    while not live.ready and not live.error:
        other.registry.turn()
    return other, live


@pytest.mark.slow
def test_recovered_run_continues_identically(harness: RegistryHarness, url: str) -> None:
    run = harness.new(seed=9)
    run.set_pace(speed=10)
    harness.advance(1.0)
    run.submit("a", KillNode("s1"))
    harness.advance(1.0)
    run.publish()
    seen = harness.sink.frames[-1]
    other, recovered = recover_run(harness, url, run.run)
    assert recovered.error == ""
    assert recovered.run_state.world.now_us >= seen.head_us
    assert recovered.run_state.digest_at(seen.head_seq) == seen.digest
    assert recovered.submit("a", KillNode("s1")) == run.submit("a", KillNode("s1"))
    assert recovered.pace.speed == 10
    # The original run produces the same digest if it continues.
    harness.advance((recovered.run_state.world.now_us - run.run_state.world.now_us) / 10_000_000 + 0.5)
    assert run.run_state.digest_at(recovered.run_state.tail.head_seq) == recovered.run_state.digest
    recovered.close()
    other.database.dispose()


@pytest.mark.slow
@pytest.mark.parametrize("killed", [False, True])
def test_live_runs_resume_after_a_restart(harness: RegistryHarness, url: str, killed: bool) -> None:
    stored, older, latest = (harness.new(seed=seed) for seed in (1, 2, 3))
    harness.registry.set_default(older.run)
    harness.advance(0.2)
    harness.registry.close(stored.run)
    if not killed:
        assert harness.registry.close_all() == ""
    other = RegistryHarness(url)
    other.registry.resume_runs(other.archive.recover())
    assert other.registry.open_default("classroom", lambda _: other.text, 1).run == older.run
    assert list(other.registry.live) == [older.run, latest.run]
    while any(run.rebuilding for run in other.registry.live.values()):
        other.registry.turn()
    assert all(run.pace.playing and not run.error for run in other.registry.live.values())
    other.database.dispose()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "reason"),
    [
        ("UPDATE run SET scenario_text = '{}' WHERE run = ?", "Invalid scenario"),
        ("UPDATE run SET scenario_text = '{\"na' WHERE run = ?", "Input data was truncated"),
        ('UPDATE command SET command = \'{"type":"gone"}\' WHERE run = ?', "'gone'"),
    ],
    ids=["an invalid scenario", "a damaged scenario", "an unknown command"],
)
@pytest.mark.parametrize("broken", [0, 1], ids=["first", "latest"])
def test_unloadable_run_does_not_block_others_from_resuming(
    harness: RegistryHarness,
    url: str,
    broken: int,
    change: str,
    reason: str,
    caplog: pytest.LogCaptureFixture,
) -> None:
    runs = [harness.new(seed=seed).run for seed in (1, 2)]
    harness.registry.set_default(runs[broken])
    for run in runs:
        harness.registry.live[run].submit("a", KillNode("s1"))
    harness.advance(0.2)
    assert harness.registry.close_all() == ""
    with harness.database.durable.begin() as connection:
        connection.exec_driver_sql(change, (runs[broken],))
    other = RegistryHarness(url)
    other.registry.resume_runs(other.archive.recover())
    assert list(other.registry.live) == [runs[1 - broken]]
    (result,) = caplog.messages
    assert (result.count(runs[broken]), reason in result) == (1, True)
    default = other.registry.open_default("classroom", lambda _: other.text, 1)
    assert default.run != runs[broken]
    with pytest.raises(ReadOnlyRunError, match="can be viewed but not resumed:"):
        other.registry.open(runs[broken])
    assert other.registry.meta(runs[broken])["state"] == "stored"
    other.database.dispose()


@pytest.mark.slow
def test_digest_mismatch_fails_recovery(harness: RegistryHarness, url: str) -> None:
    run = harness.new()
    run.set_pace(speed=20)
    harness.advance(1.0)
    run.flush()
    from sqlalchemy import update

    from app.history.models import Chunk

    with harness.database.durable.begin() as connection:
        connection.execute(update(Chunk).values(digest="0" * 32))
    other, recovered = recover_run(harness, url, run.run)
    assert "differs from its record" in recovered.error
    assert recovered.meta()["state"] == "failed"
    other.database.dispose()


def test_unknown_run_cannot_be_opened(harness: RegistryHarness) -> None:
    with pytest.raises(RunNotFoundError):
        harness.registry.open("nothing")


class FailingWorld:
    """A simulation that raises after one second."""

    def __init__(self, world: Any) -> None:
        self._world = world

    def __getattr__(self, name: str) -> Any:
        return getattr(self._world, name)

    def advance(self, until_us: int, max_entries: int | None = None) -> Any:
        assert self._world.now_us < 1_000_000, "planted bug"
        return self._world.advance(until_us, max_entries)


def test_exception_fails_only_that_run_and_keeps_its_log(url: str) -> None:
    from app.runs.engine import real_engine

    real = real_engine()

    def build(text: str, seed: int) -> Any:
        world = real.build(text, seed)
        return FailingWorld(world) if seed == 13 else world

    engine: Engine = msgspec.structs.replace(real, build=build)
    harness = RegistryHarness(url, engine=engine)
    healthy, broken = harness.new(seed=1), harness.new(seed=13)
    harness.advance(3.0)
    assert "planted bug" in broken.error
    assert "Traceback" in broken.error
    assert [run for run, _ in harness.sink.stops] == [broken.run]
    assert healthy.run_state.world.now_us == pytest.approx(3_000_000, abs=60_000)
    assert isinstance(broken.submit("x", KillNode("s1")), Refused)
    stored = harness.archive.get(broken.run)
    assert stored is not None
    assert (stored.state, stored.head_seq) == ("failed", broken.run_state.tail.head_seq)
    assert "planted bug" in stored.error
    harness.registry.live.pop(broken.run)
    with pytest.raises(ReadOnlyRunError, match="stopped with an error"):
        harness.registry.open(broken.run)
    harness.database.dispose()


def test_idle_run_pauses_at_the_requested_time(harness: RegistryHarness) -> None:
    run = harness.registry.create("single-decree", scenario_text("single-decree"), 1)
    harness.advance(1.0)
    run.set_pace(step=parse_until("30s"))
    harness.advance(31.0)
    assert (run.pace.playing, run.run_state.world.now_us) == (False, 30_000_000)

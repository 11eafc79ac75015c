"""At the end of every instant, folding the log gives exactly the state of the nodes."""

from __future__ import annotations

import pytest

from app.consensus.events import BallotPromised
from app.world.wire import tag_of
from tests.support.seeds import wide
from tests.world.runs import Follower, difference, plain, run_with_faults


@pytest.mark.slow
@pytest.mark.parametrize("number", wide(range(8), in_ci=1))
@pytest.mark.parametrize(("first_seed", "steps", "every"), [(8, 7, 1), (0, 14, 20)], ids=["short", "long"])
def test_fold_equals_view_at_the_end_of_every_instant(first_seed, steps, every, number):
    seed = first_seed + number
    follower = Follower()
    for count, (world, entries) in enumerate(run_with_faults(seed, steps)):
        assert world.failure is None, world.failure
        follower.follow(entries)
        if count % every and len(entries) < 20:
            continue  # Building the view is expensive, so longer runs compare only busy instants and every twentieth.
        mismatch = difference(follower.state, plain(world.view()))
        assert not mismatch, (
            f"seed {seed}, {world.now_us} us, after entry {follower.entries[-1].seq}: {mismatch}"
        )


def test_event_with_missing_changes_is_detected(monkeypatch):
    monkeypatch.setattr(BallotPromised, "changes", lambda self: [])
    follower = Follower()
    found = ""
    for world, entries in run_with_faults(1, steps=3):
        follower.follow(entries)
        if any(type(entry.event) is BallotPromised for entry in entries):
            found = difference(follower.state, plain(world.view()))
            break
    assert found.startswith("node s")
    assert "promised" in found


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2])
def test_causal_chains_stay_bounded(seed):
    follower = Follower()
    for _, entries in run_with_faults(seed, steps=20):
        follower.follow(entries)
    lengths: list[int] = []
    for entry in follower.entries:
        lengths.append(1 if entry.cause is None else lengths[entry.cause] + 1)
    longest = max(lengths)
    last = follower.entries[lengths.index(longest)]
    assert longest <= 100, f"{tag_of(last.event)} at {last.at_us} us has a causal chain of length {longest}"

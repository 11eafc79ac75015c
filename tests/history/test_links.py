"""Links and results are stored once, stay within their limits, and survive the upgrade from 1.6.0."""

from __future__ import annotations

import json
from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st
from sqlalchemy import func, select

from app.formats import zstd
from app.formats.parts import PART_BYTES_MIN, join, split
from app.history.links import LinkStore, counted_bytes
from app.history.measurements import Measurements
from app.history.models import Link, LinkPart, Part, SeedResult
from app.server.repeat.results import result_key

RETAIN_BYTES = 1_000_000
TEXTS = st.sampled_from(["", "键", "a" * PART_BYTES_MIN, "b" * (PART_BYTES_MIN // 2)])
LEAVES = st.none() | st.integers(-(1 << 63), 1 << 63) | TEXTS
VALUES = st.recursive(
    LEAVES,
    lambda inner: st.lists(inner, max_size=4) | st.dictionaries(TEXTS, inner, max_size=3),
    max_leaves=8,
)


@pytest.fixture
def store(database):
    return LinkStore(database, RETAIN_BYTES, lambda count: None)


def noise(seed, size):
    """Return a text that compresses to about `size` bytes."""
    return Random(seed).randbytes(size).hex()


def put(store, name, owner="", size=10):
    store.put(["source", name], owner, "", f"result-{name}", split({"manifest": noise(name, size)}))


def names(store, owner=""):
    return [link.runs[1] for link in store.newest([owner])]


def counted(database):
    with database.reading() as connection:
        return counted_bytes(connection, RETAIN_BYTES)


@given(VALUES)
def test_parts_join_to_the_value(value):
    assert join(split(value)) == value


def test_manifest_is_stored_once_and_goes_with_its_last_link(database, store):
    steps = [{"manifest": noise(1, 20_000)}, {"node": "s1"}]
    for name, other_steps in (("a", steps), ("b", steps[:1]), ("c", [*steps, {}])):
        store.put(["source", name], "", "", "shared", split({"sides": [steps, other_steps]}))
    store.put_result("shared", "1", b"seeds")
    assert 20_000 < counted(database) < 23_000
    assert all(link.size > 20_000 for link in store.newest([""]))
    store.delete(["a", "source"])
    store.delete(["source", "b"])
    assert (store.get(["source", "a"]), store.result("shared", "1")) == (None, b"seeds")
    assert join(store.get(["c", "source"])) == {"sides": [steps, [*steps, {}]]}
    store.delete(["source", "c"])
    with database.reading() as connection:
        tables = Link, LinkPart, Part, SeedResult
        assert [connection.scalar(select(func.count()).select_from(table)) for table in tables] == [0] * 4


def test_replaced_link_leaves_nothing_behind(database, store):
    put(store, "a", size=5_000)
    put(store, "a")
    assert (names(store), counted(database) < PART_BYTES_MIN) == (["a"], True)


def test_oldest_links_of_the_same_owner_make_room(store):
    put(store, "lecture")
    put(store, "ben", "ben")
    for name in "abc":
        put(store, name, "ana", 4_000)
    assert [names(store, owner) for owner in ("ana", "ben", "")] == [["c", "b"], ["ben"], ["lecture"]]
    put(store, "large", size=200_000)
    assert [names(store, owner) for owner in ("ana", "")] == [["c", "b"], ["large"]]


def test_whole_class_has_a_limit(database, store):
    put(store, "lecture")
    for student in range(15):
        put(store, f"s{student}", str(student), 9_000)
    assert 90_000 < counted(database) < 101_000
    assert [names(store, owner) for owner in ("", "0", "14")] == [["lecture"], [], ["s14"]]


def test_number_of_links_and_results_is_limited(store, monkeypatch):
    for limit in ("LINKS_MAX", "RESULTS_MAX"):
        monkeypatch.setattr(f"app.history.links.{limit}", 2)
    for name in "abc":
        put(store, name)
        store.put_result(name, "1", b"seeds")
    assert (names(store), [bool(store.result(name, "1")) for name in "abc"]) == (
        ["c", "b"],
        [False, True, True],
    )


def test_results_without_a_link_make_room_first_and_then_those_of_students(store):
    put(store, "lecture")
    put(store, "student", "ana")
    put(store, "new")
    keys = ["result-lecture", "result-student", "list", "result-new"]
    kept = []
    for key in keys:
        store.put_result(key, "1", bytes(20_000))
        kept.append([one for one in keys if store.result(one, "1")])
    assert kept[2:] == [["result-lecture", "result-student"], ["result-lecture", "result-new"]]


@pytest.mark.parametrize("database", ["0019"], indirect=True)
def test_links_of_1_6_0_stay_and_keep_their_results(database, store):
    plans = [{"scenario_text": noise(0, 300_000), "seed": seed} for seed in (1, 2)]
    link = {"sides": [{"run": "z", "plan": plans[0]}, {"run": "a", "plan": plans[1]}], "owner": "ana"}
    earlier = Measurements(database)
    earlier.put("student-link a z", "", link)
    earlier.put(f"seeds {result_key(plans)}", "1", {"finished": 7})
    earlier.put("m-1", "1", {})
    database.upgrade()
    for name in "abc":
        put(store, name, "ana", 9_000)
    assert (names(store, "ana"), join(store.get(["a", "z"]))) == (["c", "a"], link)
    assert json.loads(zstd.decompress(store.result(result_key(plans), "1"))) == {"finished": 7}
    assert counted(database) < 201_000
    assert [row.name for row in earlier.newest("", 9)] == ["m-1"]
    store.delete(["z", "a"])
    assert store.result(result_key(plans), "1") is None

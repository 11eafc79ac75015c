"""Whatever users do on a server at its storage limit, history stays readable, and only the excess is removed."""

from __future__ import annotations

from itertools import count

import psycopg
import pytest
from hypothesis import Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.support.full_store import CHANGES, FullStore, scale_down
from tests.support.seeds import wide

pytestmark = pytest.mark.slow
NEWEST, SECOND_NEWEST = 0, 1
STORIES = {
    "watch a long run": [
        ("kill", NEWEST, "s1"),
        ("watch", NEWEST, CHANGES[0]),
        ("compare",),
        ("expire", False),
        ("play", -1, 40, True),
        ("compare",),
    ],
    "play on after a named branch": [
        ("branch", NEWEST, 100, False),
        ("name", NEWEST, "Lecture"),
        ("play", SECOND_NEWEST, 40, True),
    ],
    "play a detour of a talk": [
        ("make_talk", NEWEST),
        ("branch", NEWEST, 100, True),
        ("play", NEWEST, 90, True),
        ("restart",),
        ("delete", -1),
        ("expire", True),
    ],
    "reset a run again after its successor was broken": [
        ("reset", NEWEST),
        ("kill", NEWEST, "s1"),
        ("reset", SECOND_NEWEST),
    ],
    "forget a run with traffic after a short run with a fault": [
        ("reset", NEWEST),
        ("play", NEWEST, 5, False),
        ("kill", NEWEST, "s1"),
        ("play", NEWEST, 20, False),
        ("reset", NEWEST),
        ("start_traffic", NEWEST),
        ("play", NEWEST, 40, False),
        ("reset", NEWEST),
    ],
    "delete every run, and then the link": [
        ("reset", NEWEST),
        ("play", NEWEST, 5, False),
        ("watch", NEWEST, CHANGES[0]),
        *[("delete", NEWEST)] * 4,
        ("restart",),
        ("compare",),
        ("delete_link",),
    ],
}


@pytest.fixture(autouse=True)
def small_scale(monkeypatch):
    scale_down(monkeypatch)


def explore(new_url, number, examples):
    """A failure prints its steps. They are not shrunk, because each attempt takes many seconds.

    For the same reason, the seeds that CI runs get fewer examples.
    """
    limits = settings(
        max_examples=examples,
        stateful_step_count=20,
        phases=[Phase.generate],
        derandomize=False,
        database=None,
    )
    run_state_machine_as_test(seed(number)(lambda: FullStore(new_url())), settings=limits)


@pytest.mark.parametrize("story", STORIES)
def test_story(tmp_path, story):
    store = FullStore(f"sqlite:///{tmp_path / 'full.sqlite'}")
    try:
        for action, *arguments in STORIES[story]:
            store.store_is_sound()
            getattr(store, action)(*arguments)
        store.store_is_sound()
    finally:
        store.teardown()


@pytest.mark.parametrize("number", wide(range(10), in_ci=1))
def test_random_use_on_sqlite(tmp_path, number):
    numbers = count()
    explore(lambda: f"sqlite:///{tmp_path / f'{next(numbers)}.sqlite'}", number, examples=6 if number else 3)


@pytest.mark.parametrize("number", wide(range(10, 13), in_ci=1))
def test_random_use_on_postgresql(postgres_url, number):
    def emptied_url():
        with psycopg.connect(postgres_url, autocommit=True) as connection:
            connection.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
        return postgres_url

    explore(emptied_url, number, examples=3 if number > 10 else 2)

"""Polling a REST resource until it is done."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from tests.patience import eventually


def until(fetch: Callable[[], Any], done: Callable[[Any], bool]) -> Any:
    """Poll `fetch` until `done` accepts its result, and return the result."""

    def poll() -> Any:
        response = fetch()
        return [response] if done(response) else None

    return eventually(poll, "the search is done")[0]

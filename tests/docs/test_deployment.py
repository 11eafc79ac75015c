"""The manual's nginx configuration fits the server."""

from __future__ import annotations

import re

from app import ROOT

WATCH_S = 3_600
"""How long the API server keeps a watch without `timeoutSeconds`, such as that of `kubectl get -w`."""


def test_proxy_streams_a_watch_for_as_long_as_it_lasts() -> None:
    page = (ROOT / "docs/guides/deploy.md").read_text("utf-8")
    (minutes,) = re.findall(r"^ +proxy_read_timeout (\d+)m;", page, re.MULTILINE)
    assert int(minutes) * 60 > WATCH_S
    assert re.search(r"^ +proxy_buffering off;", page, re.MULTILINE)

"""A branch without a leader, for the side-by-side view."""

from __future__ import annotations

from tests.patience import eventually
from tests.support.server import ServerProcess


def branch_without_leader(server: ServerProcess, run: str) -> tuple[str, str]:
    """Branch the run, kill the branch's leader and pause both about 10 s later. Return (branch, leader)."""
    server.set_playback(run, playing=False)
    api = f"/api/v1/runs/{run}"
    head = server.request("GET", api)["head_seq"]
    leader = server.request("GET", f"{api}/entries?type=leadership-tallied")["entries"][-1]["leader"]
    branch = str(server.request("POST", f"{api}/branch", {"at_seq": head})["run"])
    eventually(
        lambda: server.request("GET", f"/api/v1/runs/{branch}")["rebuilding"] is None, "the branch is ready"
    )
    params = {"id": "kill", "command": {"type": "kill-node", "node": leader}}
    server.request("POST", f"/api/v1/runs/{branch}/commands", params)
    until_us = server.request("GET", api)["now_us"] + 10_000_000
    for one in (run, branch):
        server.set_playback(one, playing=True, speed=20)
        eventually(
            lambda one=one: server.request("GET", f"/api/v1/runs/{one}")["now_us"] > until_us,
            "10 s have passed",
        )
        server.set_playback(one, playing=False)
    return branch, leader

"""Print runs in which compute nodes fail, one JSON line each, for static/src/model/evictions.test.ts."""

from __future__ import annotations

import sys
from collections.abc import Callable
from typing import Any

import msgspec

from app.scripting import Run

Script = Callable[[Run], object]
SETTLE_S = 20


def kill(run: Run, *nodes: str) -> None:
    for node in nodes:
        run.do("kill-node", node=node)


def kill_leader_during_toleration(run: Run) -> None:
    kill(run, "c1")
    run.advance(9)
    kill(run, run.health.leader)


def kill_leader_during_grace_period(run: Run) -> None:
    kill(run, "c1")
    run.advance(3)
    kill(run, run.health.leader)


def pause_leader(run: Run) -> None:
    leader = run.health.leader
    run.do("pause-node", node=leader)
    run.advance(1.3)
    run.do("resume-node", node=leader)
    kill(run, "c1")


def drift_leader(run: Run) -> None:
    run.do("drift-clock", node=run.health.leader, drift_ppm=300_000)
    kill(run, "c1")


def lose_quorum(run: Run) -> None:
    kill(run, "c1", "s1", "s2", "s3")


def lose_most_of_a_zone(run: Run) -> None:
    for node in ("c7", "c8"):
        run.do("add-node", node=node, zone="a")
    run.advance(8)
    kill(run, "c1", "c7")
    run.advance(1)  # The last node to fall silent finds the zone unhealthy.
    kill(run, "c2")


def tolerate(seconds: int | None) -> Script:
    """Return a script that kills a node whose only pod has its own toleration."""

    def script(run: Run) -> None:
        toleration: dict[str, Any] = {"operator": "Exists", "effect": "NoExecute"}
        toleration |= {} if seconds is None else {"tolerationSeconds": seconds}
        spec = {"nodeName": "c7", "tolerations": [toleration], "containers": [{"name": "a", "image": "a"}]}
        run.do("add-node", node="c7", zone="b")
        run.advance(8)
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "own"}, "spec": spec}
        run.do("submit-manifest", manifest=msgspec.json.encode(pod).decode())
        run.advance(3)
        kill(run, "c7")

    return script


def return_in_time(run: Run) -> None:
    run.do("pause-node", node="c1")
    run.advance(9)
    run.do("resume-node", node="c1")


def stop_api_server(after_s: float, pauses_leader: bool = False) -> Script:
    """Return a script that kills a node, and later the API server for 6 s."""

    def script(run: Run) -> None:
        leader = run.health.leader
        kill(run, "c1")
        run.advance(after_s)
        kill(run, "api1")
        run.advance(6)
        if pauses_leader:
            run.do("pause-node", node=leader)
        run.do("restart-node", node="api1")
        if pauses_leader:
            run.advance(1.3)
            run.do("resume-node", node=leader)

    return script


SCRIPTS: dict[str, Script] = {
    "crash": lambda run: kill(run, "c1"),
    "pause": lambda run: run.do("pause-node", node="c1"),
    "isolation": lambda run: run.do("isolate-node", node="c1"),
    "cut from the leader": lambda run: run.do("cut-link", src="c1", dst=run.health.leader),
    "two nodes of a zone": lambda run: kill(run, "c1", "c2"),
    "every node": lambda run: kill(run, *(f"c{number}" for number in range(1, 7))),
    "new leader during the toleration": kill_leader_during_toleration,
    "new leader during the grace period": kill_leader_during_grace_period,
    "paused leader": pause_leader,
    "drifting leader": drift_leader,
    "no quorum": lose_quorum,
    "most of a zone": lose_most_of_a_zone,
    "own toleration": tolerate(9),
    "unlimited toleration": tolerate(None),
    "return in time": return_in_time,
    "unlogged leases": lambda run: kill(run, "c1"),
    "unlogged leases and a new leader": kill_leader_during_grace_period,
    "no API server during the grace period": stop_api_server(0),
    "no API server during the toleration": stop_api_server(9),
    "no API server and a paused leader": stop_api_server(0, pauses_leader=True),
}


def main() -> None:
    for seed, (name, script) in enumerate(SCRIPTS.items()):
        scenario = "explore" if name.startswith("unlogged") else "intro"
        run = Run(f"{scenario}:raft" if seed % 2 else scenario, seed)
        run.advance(SETTLE_S + seed / 7)
        script(run)
        run.advance(25)
        entries = [(it.seq, it.at_us, it.cause, it.event, it.changes()) for it in run.entries]
        sys.stdout.buffer.write(msgspec.json.encode({"name": name, "entries": entries}) + b"\n")


if __name__ == "__main__":
    main()

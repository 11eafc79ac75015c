"""Runs in which the user's writes, reads and tasks meet faults."""

from contextlib import suppress
from random import Random

import synod
from app.world.wire import tag_of


class Stage:
    """A run that has a leader."""

    def __init__(self, scenario, **settings):
        self.run = synod.Run(scenario, settings=settings)
        self.run.advance(15)
        self.do = self.run.do
        self.leader = self.run.picture["tally"]["leadership"]["leader"]
        self.followers = [node for node in self.run.picture["node"] if node[0] == "s" and node != self.leader]

    def write(self, **fields):
        self.do("put-key", client="w1", key="x", value="7", **fields)

    def submit(self, **fields):
        self.do("submit-tasks", client="w1", count=1, **fields)

    def split(self, *side):
        self.do(
            "partition", groups=[list(side), [one for one in self.run.picture["node"] if one not in side]]
        )

    def until(self, tag, **fields):
        """Advance to just after an event, and return it."""
        for _ in range(4_000):
            for entry in self.run.advance(0.005):
                event = entry.event
                if tag_of(event) == tag and all(getattr(event, name) == fields[name] for name in fields):
                    return event
        raise AssertionError(f"No {tag} with {fields}")

    def until_stored_by(self, nodes):
        while self.until("vote-cast", value=[["put", "x", "7"]]).node not in nodes:
            pass


def faults(rng, state):
    nodes = list(state["node"])
    leader = state.get("tally", {}).get("leadership", {}).get("leader") or "s1"
    replica, compute, client = (rng.choice([one for one in nodes if one[0] == kind]) for kind in "scw")
    busy = rng.choice(
        [pod["spec"].get("nodeName") or compute for pod in state.get("Pod", {}).values()] or [compute]
    )
    side = {leader, replica, client}
    message = int(rng.choice(list(state.get("message") or [0])))
    return [
        *[
            (f"{verb}-node", {"node": node})
            for verb in ("kill", "pause", "isolate")
            for node in (*sorted(side), busy, leader)
        ],
        *[(f"{verb}-node", {"node": rng.choice(nodes)}) for verb in ("restart", "resume")],
        *[("partition", {"groups": [sorted(side), [one for one in nodes if one not in side]]})] * 3,
        *[("heal-everything", {})] * 7,
        ("kill-node", {"node": "api1"}),
        ("drain-node", {"node": busy}),
        ("time-out-node", {"node": replica}),
        ("transfer-leadership", {"node": replica}),
        ("set-network", {"loss_ppm": 300_000}),
        ("slow-disk", {"node": leader, "times": 100}),
        ("duplicate-message", {"message": message}),
        ("delete-job", {"name": rng.choice(list(state.get("Job") or ["/none"])).partition("/")[2]}),
    ]


def requests(rng, value):
    client, via = {"client": rng.choice(["w1", "w2"])}, rng.choice(["", "", "s1", "s2", "s3"])
    return [
        *[("put-key", {**client, "key": "x", "value": value, "via": via})] * 4,
        ("put-key", {**client, "key": "twin", "value": "1", "via": via}),
        ("append-key", {**client, "key": "log", "value": f"{value},"}),
        ("compare-and-set", {**client, "key": "lock", "expected": "", "value": value}),
        ("delete-key", {**client, "key": "lock"}),
        ("get-key", {**client, "key": "x", "replica": via}),
        ("submit-tasks", {**client, "count": rng.choice([1, 1, 3])}),
        ("submit-computation", {"what": "primes", "pieces": 2, "size": 100}),
    ]


def faulty_run(seed, steps=25):
    """Return a run in which faults strike shortly after requests. At its end, everything is healed and played on."""
    rng, run = Random(seed), synod.Run(("explore", "explore:raft")[seed % 2], seed)
    run.advance(12)
    for step in range(steps):
        for _ in range(rng.choice([1, 1, 1, 2, 6])):
            name, fields = rng.choice(requests(rng, f"{step}.{rng.randrange(10**6)}"))
            with suppress(synod.Error):  # The client is down.
                run.do(name, **fields)
        with suppress(synod.Error):  # The fault does not apply to this state.
            run.advance(rng.choice([0.05, 0.2, 0.35, 0.5, 0.8, 4]))
            name, fields = rng.choice(faults(rng, run.picture))
            run.do(name, **fields)
            run.advance(rng.choice([0.1, 2, 12]))
    with suppress(synod.Error):  # No fault is active.
        run.do("heal-everything")
    for _ in range(12):
        with suppress(synod.Error):  # A deletion that waited through an outage may no longer apply.
            run.advance(10)
    return run

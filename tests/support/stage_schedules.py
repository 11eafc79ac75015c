"""Seeded schedules of the actions that the stage offers, run under the safety and liveness checks.

`python -m tests.support.stage_schedules raft 5000 7000` prints the verdicts of a range of seeds.
"""

import random
import sys
from functools import cache

from app.checking.invariants import Checker
from app.checking.linearizability.live import LiveHistory
from app.checking.liveness import Liveness
from app.checking.verdict import INVALID
from app.scenarios import load_scenario, shipped
from app.scenarios.settings import with_settings
from app.world.registry import decode_command
from app.world.runner import Runner, skip_rejected
from app.world.world import World

PROTOCOLS = ("multipaxos", "raft")


class CheckedRun:
    """A run that collects its entries, and the verdicts of the safety and liveness checks."""

    def __init__(self, scenario, seed):
        session = scenario.clients.session
        self.entries, self.verdicts = [], []
        self._safety = Checker(LiveHistory(), check_progress=False)
        self._liveness = Liveness(session.retry_us, session.busy_us)
        self.world = World(scenario, seed, terse=True)
        self.world.log_deliveries()
        self.runner = Runner(self.world, self._check, skip_rejected)
        self.runner.start()

    def _check(self, entries):
        self.entries += entries
        unsafe = self._safety.on_entries(entries)
        self.verdicts += [
            verdict for verdict in unsafe if verdict.status == INVALID and not verdict.assumption
        ]
        self.verdicts += self._liveness.on_entries(entries)

    def do(self, command, **fields):
        """Submit a command, and return whether it was accepted."""
        return self.runner.submit(decode_command({"type": command, **fields}))

    def wait(self, seconds):
        self.runner.run(self.runner.now_us + round(seconds * 1e6))

    def events(self, tag):
        return [entry.event for entry in self.entries if entry.event.__struct_config__.tag == tag]

    def replica(self, node):
        """Return a storage node's replica, or None while it is down."""
        return getattr(self.world.fault_context().machines[node].process, "replica", None)

    @property
    def leader(self):
        """The ready leader with the highest ballot, or None."""
        replicas = filter(None, map(self.replica, self.world.scenario.of_role("storage")))
        leaders = [(replica.ballot, replica.node) for replica in replicas if replica.leading]
        return max(leaders)[1] if leaders else None

    @property
    def codes(self):
        return {verdict.code for verdict in self.verdicts}


@cache
def scenario_names():
    """Return the shipped scenarios with a replicated log whose messages are delivered automatically."""
    scenarios = {name: load_scenario(name) for name in shipped()}
    return [
        name
        for name, loaded in scenarios.items()
        if loaded.protocol in PROTOCOLS and not loaded.manual_delivery
    ]


def draw_scenario(protocol, rng):
    name = rng.choice([*scenario_names(), *["explore"] * 6])
    settings = {"replicas": rng.choice((1, 2, 3, 3, 4, 5, 5, 5, 6, 7, 8, 9))}
    if rng.random() < 0.3:
        settings["reads"] = rng.choice(("lease", "read-index"))
    return with_settings(load_scenario(f"{name}:{protocol}"), settings)


def act(run, rng):
    """Do one thing that a visitor can do on the stage. A number is a wait, in election timeouts."""
    scenario = run.world.scenario
    storage, timeout_us = scenario.of_role("storage"), scenario.consensus.election_us_min
    node, other = rng.choice(storage), rng.choice(storage)
    leader = run.leader or node
    victim, client = rng.choice((leader, node)), rng.choice(scenario.of_role("client") or [""])
    stopped = [name for name in storage if run.replica(name) is None]
    write = ("put-key", {"client": client, "key": "x", "value": str(rng.randrange(100))})
    choices = [
        *[[("kill-node", {"node": victim})]] * 3,
        [("kill-node", {"node": name}) for name in rng.sample(storage, len(storage) // 2 + 1)],
        [("kill-node", {"node": rng.choice(scenario.machines).node})],
        *[[("restart-node", {"node": name}) for name in stopped]] * 2,
        [("pause-node", {"node": victim})],
        [("split-majority", {})],
        [("isolate-node", {"node": victim})],
        [("cut-link", {"src": victim, "dst": other, "both": rng.random() < 0.5})],
        [("delay-link", {"src": other, "dst": victim, "delay_us": rng.randint(1, timeout_us)})],
        [("set-network", {"loss_ppm": 200_000, "duplicate_ppm": 0, "reorder_ppm": 0})],
        [("slow-disk", {"node": name, "times": 30}) for name in rng.choice((storage, [victim]))],
        [("wipe-disk", {"node": victim}), ("restart-node", {"node": victim})],
        *[[("heal-everything", {})]] * 2,
        [("time-out-node", {"node": node})],
        [("transfer-leadership", {"node": node})],
        [write, ("transfer-leadership", {"node": node})],
        [
            ("kill-node", {"node": node}),
            write,
            0.5,
            ("restart-node", {"node": node}),
            ("transfer-leadership", {"node": node}),
            2,
        ],
        *[[("remove-replica", {"node": rng.choice([node, *stopped])})]] * 2,
        [("add-replica", {"node": name}) for name in storage],
        [write],
        [("get-key", {"client": client, "key": "x", "via": node})],
        *[
            [
                (
                    "submit-tasks",
                    {"client": client, "count": 1, "name": "task-", "duration_ms": timeout_us // 400},
                )
            ]
        ]
        * 2,
        [("set-background", {"on": True})],
    ]
    for step in rng.choice(choices):
        if isinstance(step, tuple):
            run.do(step[0], **step[1])
        else:
            run.wait(step * timeout_us / 1e6)


def play(protocol, seed):
    """Act at random, end the faults, and wait for longer than any bound."""
    rng = random.Random(seed)
    scenario = draw_scenario(protocol, rng)
    timeout_s = scenario.consensus.election_us_max / 1e6
    run = CheckedRun(scenario, seed)
    run.wait(2 * timeout_s)
    for _ in range(rng.randint(3, 9)):
        act(run, rng)
        run.wait(timeout_s * rng.random() * rng.choice((0.2, 1, 3)))
    run.do("heal-everything")
    run.wait(3 * timeout_s)
    run.do("set-background", on=False)
    run.do("set-rate", per_1000_s=0)
    run.wait(7 * timeout_s)
    return run


if __name__ == "__main__":
    failed = 0
    seeds = range(int(sys.argv[2]), int(sys.argv[3]))
    for number in seeds:
        verdicts = play(sys.argv[1], number).verdicts
        failed += bool(verdicts)
        for found in verdicts:
            print(number, found.code, found.seq, found.fields)
    print(f"{len(seeds) - failed} passed, {failed} failed")
    sys.exit(bool(failed))

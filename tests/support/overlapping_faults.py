"""Seeded stories with traffic and overlapping faults: `python -m tests.support.overlapping_faults SEED ...` prints them."""

from __future__ import annotations

import sys
from contextlib import suppress
from random import Random
from typing import Any, NamedTuple

import synod
from app.experiments.repeat.remedy_list import describe_list
from tests.support.repetition import WhatIf
from tests.support.web_service import deployment, manifest, service

Commands = list[tuple[str, dict[str, Any]]]
SETTLE_S = 25
WEBSITE: Commands = [
    ("submit-manifest", {"manifest": manifest(service(), deployment(resources={"limits": {"cpu": "1"}}))}),
    ("set-requests", {"service": "web", "rate": 15}),
]


class Click(NamedTuple):
    """One action of the user."""

    at_s: float
    name: str
    commands: Commands

    @property
    def key(self) -> str:
        """That of its incident. Kills in one pause are one action."""
        return f"{round(self.at_s * 1e6)} {self.commands[0][0]}"


def started(seed: int) -> synod.Run:
    """Return a run with traffic. Even seeds also have a website, and every third uses Raft."""
    run = synod.Run("explore", seed=seed, settings={"protocol": "raft"} if seed % 3 == 0 else {})
    run.advance(5)
    run.do("set-background", on=True)
    for command, fields in WEBSITE * (seed % 2 == 0):
        run.do(command, **fields)
        run.advance(5)
    run.advance(18 - run.now_s)
    return run


def offered(run: synod.Run, rng: Random) -> dict[str, Commands]:
    """Return the faults that the stage offers now, by name."""
    nodes = run.picture["node"]
    up = [
        name for name, one in nodes.items() if one["state"] == "up" and one["role"] in ("storage", "compute")
    ]
    leader = run.entries_of("leader-elected")[-1].event.node
    busy = rng.choice(
        sorted({pod["spec"].get("nodeName") for pod in run.picture["Pod"].values()} & set(up)) or up
    )
    replica, zone = rng.choice([name for name in up if name[0] == "s"] or up), nodes[rng.choice(up)]["zone"]
    side = sorted({leader, replica, "w2"})
    faults: dict[str, Commands] = {
        **{f"kill {node}": [("kill-node", {"node": node})] for node in (leader, replica, busy)},
        f"pause {busy}": [("pause-node", {"node": busy})],
        f"drain {busy}": [("drain-node", {"node": busy})],
        f"fail zone {zone}": [("kill-node", {"node": name}) for name in up if nodes[name]["zone"] == zone],
        f"cut off {' '.join(side)}": [
            ("partition", {"groups": [side, [one for one in nodes if one not in side]]})
        ],
        "lose messages": [("set-network", {"loss_ppm": 300_000})],
    }
    if "default/web" in run.picture.get("Service", {}):
        faults["overload"] = [("set-requests", {"service": "web", "rate": 45})]
    return faults


def play(run: synod.Run, click: Click) -> None:
    if click.at_s > run.now_s:
        run.advance(click.at_s - run.now_s)
    for command, fields in click.commands:
        with suppress(synod.Error):
            run.do(command, **fields)


def story(seed: int) -> tuple[synod.Run, list[Click]]:
    """Return a run with two or three faults, none of which is repaired. Every fifth begins with two in one pause."""
    run, rng, clicks = started(seed), Random(seed), list[Click]()
    for _ in range(rng.randint(2, 3)):
        faults = offered(run, rng)
        name = rng.choice([name for name in faults if all(name != click.name for click in clicks)])
        clicks.append(Click(run.now_s, name, faults[name]))
        play(run, clicks[-1])
        wait_s = rng.randint(2, 9)
        if seed % 5 != 2 or len(clicks) > 1:
            run.advance(wait_s)
    run.advance(SETTLE_S)
    return run, clicks


def replayed(seed: int, clicks: list[Click], until_s: float) -> synod.Run:
    """Repeat some of a story's actions, on the same names."""
    run = started(seed)
    for click in [*clicks, Click(until_s, "", [])]:
        play(run, click)
    return run


def print_incidents(run: synod.Run) -> None:
    """Print a run's incidents, and What if's heading for each."""
    for incident in run.summary["incidents"]:
        print(f"  {incident['at_us'] / 1e6:5.1f} s  {incident['text']}")
        what_if = WhatIf(run, number=incident["effects"][0][0])
        print(f"           What if: {describe_list(what_if.question, what_if.baseline, [])['subject']}")


if __name__ == "__main__":
    for number in map(int, sys.argv[1:]):
        played, actions = story(number)
        print(f"Seed {number}:", "; ".join(f"{click.at_s:g} s {click.name}" for click in actions))
        print_incidents(played)

"""Control: four acceptors, with a phase-1 quorum of three and a phase-2 quorum of two."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug

CONTROL = PlantedBug(
    id="four-acceptors-three-and-two",
    kind="control",
    sentence="With four acceptors, three promises elect a leader and two votes choose a value. The quorums always "
    "intersect.",
    source="Howard, Malkhi and Spiegelman, Flexible Paxos (2016), section 4: even numbers of acceptors",
    settings={"quorum1": 3, "quorum2": 2},
    replicas=4,
)

"""Clock drift is ignored, both for the read lease and for the leadership timeout that would otherwise mask the bug."""

from __future__ import annotations

from app.consensus.planted_bug import PlantedBug

SWITCH = PlantedBug(
    id="lease-ignores-drift",
    sentence="A leader uses the full lease duration, with no margin for clock drift.",
    source="Gray and Cheriton, Leases (1989), section 5: clock drift; Ongaro (2014), section 6.4.1",
    caught_by=("one-leader", "linearizability", "reads"),
    overrides={"drift_ppm_max": 0},
)

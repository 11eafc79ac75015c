"""Control: leases without pre-votes. A campaign has to wait until the leader's lease expires."""

from __future__ import annotations

from app.consensus.multipaxos.broken.control_asks_nobody import NoPreVoteElection
from app.consensus.planted_bug import PlantedBug

CONTROL = PlantedBug(
    id="leases-without-pre-vote",
    kind="control",
    sentence="Replicas campaign without a pre-vote, and only leases prevent two concurrent leaders.",
    source="Chandra et al., Paxos Made Live (2007), section 5.2: master leases",
    plants={"election": NoPreVoteElection},
    settings={"reads": "lease"},
)

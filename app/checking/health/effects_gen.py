"""The effect of each fault, for the quorum model, which may not import the faults.

Generated from app/faults by `python -m app.generate`. Do not edit.
"""

from app.vocabulary.fault_effects import FaultEffect

EFFECTS: dict[str, FaultEffect] = {
    "kill": "stops-node",
    "pause": "stops-node",
    "partition": "partitions",
    "cut-link": "cuts-links",
    "majority": "partitions",
    "isolate": "partitions",
    "ring": "cuts-links",
    "bridge": "cuts-links",
    "weather": "drops-messages",
    "link-delay": "slows-links",
    "link-loss": "drops-messages",
    "link-duplication": "none",
    "link-reordering": "none",
    "link-bandwidth": "slows-links",
    "link-corruption": "drops-messages",
    "hold-message": "none",
    "drop-message": "none",
    "duplicate-message": "none",
    "delay-message": "none",
    "reorder-message": "none",
    "edit-message": "none",
    "clock-step": "shifts-clock",
    "clock-skew": "shifts-clock",
    "clock-drift": "shifts-clock",
    "slow-disk": "slows-disk",
    "full-disk": "blocks-writes",
    "failing-disk": "crashes-on-write",
    "lost-fsync": "loses-writes",
    "torn-write": "crashes-on-write",
    "bit-rot": "none",
    "wipe": "stops-node",
    "registry-down": "blocks-images",
    "missing-image": "blocks-images",
    "forge": "none",
    "forge-message": "none",
    "tamper": "drops-messages",
    "replay-message": "none",
    "replay": "none",
    "authentication": "none",
}

"""Planted Raft bugs, one per module. The checkers must catch `SWITCHES` and never report `CONTROLS`."""

from __future__ import annotations

from app.consensus.broken.unconfirmed_reads import unconfirmed_reads
from app.consensus.planted_bug import PlantedBug
from app.consensus.raft.broken import (
    any_log,
    commits_too_far,
    control_change_on_append,
    control_earlier_incarnations,
    control_no_prevote,
    early_membership_change,
    entry_before_disk,
    forgets_vote,
    no_consistency_check,
    older_terms,
    reads_too_early,
    reads_unconfirmed,
    truncates_always,
    two_votes,
    vote_before_disk,
)

SWITCHES: tuple[PlantedBug, ...] = (
    older_terms.SWITCH,
    two_votes.SWITCH,
    forgets_vote.SWITCH,
    vote_before_disk.SWITCH,
    any_log.SWITCH,
    no_consistency_check.SWITCH,
    truncates_always.SWITCH,
    entry_before_disk.SWITCH,
    commits_too_far.SWITCH,
    reads_unconfirmed.SWITCH,
    reads_too_early.SWITCH,
    unconfirmed_reads("raft-reads-trust-the-clock"),
    early_membership_change.SWITCH,
)

CONTROLS: tuple[PlantedBug, ...] = (
    control_no_prevote.CONTROL,
    control_change_on_append.CONTROL,
    control_earlier_incarnations.CONTROL,
)
"""Variants that look like bugs but are correct."""

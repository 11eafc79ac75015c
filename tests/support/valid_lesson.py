"""A minimal valid lesson file."""

from __future__ import annotations

VALID_LESSON = """\
format: 1
id: one
title: One
about: A vote.
scenario: single-decree
steps:
  - say: Nothing is chosen.
    claim: {decision: ""}
  - say: "{who} wants blue."
    do: {type: propose-value, node: p1, value: blue}
    until: {learned: true}
    let: {who: $down}
    ask: Who wins?
    answers:
      - {say: Blue., when: {decision: blue}}
      - {say: Green., when: {decision: green}}
  - say: Blue.
    claim: {decision: blue}
"""

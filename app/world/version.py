"""The simulation version."""

from __future__ import annotations

BEHAVIOUR = 7
"""Within one version, the same scenario, seed and commands produce the same entries, byte for byte.

Increment it with the first change after a release that alters the entries of any run, their order or their times.
Leave it for changes that only read or speed up a simulation. Runs recorded under another version can be viewed and
compared, but not resumed. `tests/properties/test_behaviour.py` catches a missing increment.
"""

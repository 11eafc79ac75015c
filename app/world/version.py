"""The simulation version."""

from __future__ import annotations

BEHAVIOUR = 15
"""Within one version, the same scenario, seed and commands produce the same entries, byte for byte.

Increment it with the first change after a release that alters the entries of any run, their order or their times.
Leave it for changes that only read or speed up a simulation, or reword the response to a Kubernetes write.
A run of another version resumes only if its replay is
identical; otherwise it becomes read-only, and a branch continues it.
`tests/properties/test_behaviour.py` catches a missing increment.
"""

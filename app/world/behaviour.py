"""The number of what worlds do."""

from __future__ import annotations

BEHAVIOUR = 6
"""The same scenario, seed and commands give the same entries under the same number, byte for byte.

Raise it with the first change after a release that makes any run go another way than before: other entries, another
order, other times. Leave it for whatever only reads or speeds up worlds. Runs that were recorded under another number
can be looked at and compared, but do not go on. `tests/properties/test_behaviour.py` notices what was forgotten.
"""

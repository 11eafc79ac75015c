"""Make the linearizability checks of a search give up on ordinary histories."""

from __future__ import annotations

from app.checking.linearizability import live
from app.checking.linearizability.batch import BatchHistory


def lower_linearizability_limits(monkeypatch):
    monkeypatch.setattr(BatchHistory, "is_linearizable", lambda self: False)
    monkeypatch.setattr(live, "CONFIGURATIONS_MAX", 0)
    monkeypatch.setattr(live, "STEPS_PER_EVENT", 0)

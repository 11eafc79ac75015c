"""Simulated Kubernetes, sans-I/O: objects, store, scheduler, controllers, kubelets and the API server."""

from __future__ import annotations

from app.orchestration.protocol.commands import COMMANDS, MACHINE_COMMANDS
from app.orchestration.protocol.events import EVENTS
from app.orchestration.protocol.messages import MESSAGES
from app.orchestration.store import OPERATIONS

__all__ = ["COMMANDS", "EVENTS", "MACHINE_COMMANDS", "MESSAGES", "OPERATIONS"]

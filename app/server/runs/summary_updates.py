"""Update the stored summaries in the background, for SQL clients and before retention removes their events."""

from __future__ import annotations

import logging
import time

from app.server.control import RunControl
from app.server.runs.action_roles import RoleKeeper
from app.vocabulary.errors import SynodError

INTERVAL_S = 15.0
POLL_S = 0.5
"""The interval while summaries are behind, or retention waits for them."""


def update_summaries_forever(runs: RunControl) -> None:
    """Return once the server stops."""
    retention, wait_s = runs.archive.retention, INTERVAL_S
    retention.will_be_read = lambda run: run not in runs.summaries.unreadable
    roles = RoleKeeper(runs)
    retention.roles_seq = roles.stored_seq
    while True:
        time.sleep(POLL_S)
        if not runs.ready:
            return
        if (wait_s := wait_s - POLL_S) > 0 and not retention.is_waiting:
            continue
        wait_s = INTERVAL_S
        try:
            runs.database.check_ownership()
            if runs.summaries.update_all(runs.reader.throttle.begin()):
                wait_s = 0
            if retention.is_waiting or retention.is_due:
                roles.update()
                retention.enforce()
        except SynodError:
            continue  # The database is unavailable.
        except Exception:
            if runs.ready:
                logging.getLogger(__name__).exception("The summaries of runs could not be updated")

"""Update the stored summaries in the background, for SQL clients and before retention removes their events."""

from __future__ import annotations

import logging
import time

from app.server.control import RunControl
from app.vocabulary.errors import SynodError

INTERVAL_S = 15.0


def update_summaries_forever(runs: RunControl) -> None:
    """Return once the server stops."""
    while True:
        time.sleep(INTERVAL_S)
        if not runs.ready:
            return
        try:
            runs.database.check_ownership()
            runs.summaries.update_all(runs.reader.throttle.begin())
        except SynodError:
            continue  # The database is unavailable.
        except Exception:
            if runs.ready:
                logging.getLogger(__name__).exception("The summaries of runs could not be updated")

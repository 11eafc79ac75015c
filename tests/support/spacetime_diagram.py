"""The accessible name of the sequence diagram."""

from __future__ import annotations

from tests.browser.messages import NUMBER, starting

# The diagram's accessible name. The groups are its start, its end and the number of messages in view.
DIAGRAM = starting("ui-diagram-summary", to=NUMBER, messages=NUMBER, lanes=..., **{"from": NUMBER})

"""WSGI middleware that starts the services on the first request and rejects requests during shutdown."""

from __future__ import annotations

import sys
from collections.abc import Iterable

from app.history.database import DatabaseError
from app.server.service import Synod
from app.web.guard import Environ, StartResponse, Wsgi, rejection
from app.web.token_links import print_token_links
from app.world.scenario import ScenarioError

HEALTH_PATHS = ("/healthz", "/readyz", "/metrics")


class LazyStartup:
    """Starts the services on the first request of any kind, unless the server has already started them.

    This must wrap Socket.IO too: after a restart, an open dashboard only reconnects its socket.
    """

    def __init__(self, inner: Wsgi, synod: Synod) -> None:
        self._inner, self._synod = inner, synod

    def __call__(self, environ: Environ, start_response: StartResponse) -> Iterable[bytes]:
        if not self._synod.ready:
            try:
                self._synod.start()
            except (DatabaseError, ScenarioError) as error:
                # Print the error instead of returning it, because it names the database.
                print(error, file=sys.stderr, flush=True)
                return rejection(environ, 503, "not-ready", "error-cannot-start")(environ, start_response)
            if self._synod.ready:
                print_token_links(self._synod.settings, "", self._synod.settings.generated_roles)
            elif environ.get("PATH_INFO") not in HEALTH_PATHS:
                return rejection(environ, 503, "not-ready", "error-stopping")(environ, start_response)
        return self._inner(environ, start_response)

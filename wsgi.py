"""The application object, for the `flask` command and for servers such as gunicorn. `python wsgi.py` serves it.

Importing it starts the services only if the importing process is about to serve requests. Only `python wsgi.py` and
`flask run` update the builds of a checkout.
"""

from __future__ import annotations

import sys

if not __debug__:
    sys.exit("Synod checks itself with assertions: start it without -O and PYTHONOPTIMIZE.")

if __name__ == "__main__":
    # The server creates its own application, because gevent must patch the standard library before Flask is imported.
    from app.entry.program import main

    sys.exit(main(sys.argv[1:], build_page=True))

try:
    from app import create_app
    from app.environment.gc_threshold import collect_less_often

    collect_less_often()

    from app.environment.config import SettingsError
    from app.web.hosting import exit_with_error, hosted_settings, serve_with_host

    try:
        app = create_app(hosted_settings())
    except SettingsError as error:
        exit_with_error(str(error))
    serve_with_host(app)
except KeyboardInterrupt:
    # Most of a `flask` command's first second is spent in these imports.
    print("Interrupted before anything began.", file=sys.stderr)
    sys.exit(130)

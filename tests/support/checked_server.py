"""The server process, which also logs each Kubernetes API response that contradicts the schema."""

from app.entry.serve import main  # isort: skip  # It must patch the standard library first.

import sys

from flask import request_started

from tests.api_schema import VIOLATION, ResponseChecker

if __name__ == "__main__":
    with request_started.connected_to(ResponseChecker(lambda line: print(VIOLATION, line))):
        sys.exit(main())

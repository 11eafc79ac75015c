#!/usr/bin/env bash
# Run npm in static/ with the Node.js that builds the front end: `.ci/npm.sh run test`.
exec .venv/bin/python -m app.environment.builds npm "$@"

#!/usr/bin/env bash
# List the Python interpreters that can run Synod, one per line, best first. Set PYTHON to choose one.
set -euo pipefail
# Prefer the system's interpreter: distributions enable all optimisations, while version managers' builds take about
# 20% longer to run.
candidates=${PYTHON:-/usr/bin/python3.15 python3.15 python3}

list() {
    local candidate found=1
    for candidate in $candidates; do
        # A version manager's shim may be on PATH but fail to run.
        if "$candidate" -c 'import sys; sys.exit(sys.version_info < (3, 15))' 2>/dev/null; then
            echo "$candidate"
            found=0
        fi
    done
    return $found
}

list && exit
echo "Synod needs Python 3.15 or newer, but none was found (tried: ${PYTHON:-python3.15, python3})." >&2
echo "Install it, for example with 'uv python install 3.15', or start Synod with 'uv run synod'." >&2
exit 1

#!/usr/bin/env bash
# Install the system packages for the browser and database tests, or list them if apt cannot be used.
set -euo pipefail
missing=()
# .ci/plain_clone.sh cannot use a Python in another user's home directory.
PATH=/usr/local/bin:/usr/bin python3 -c 'import ensurepip' 2>/dev/null || missing+=(python3-venv)
# The tests prefer the headless shell, and also accept the full browser.
command -v chromium-headless-shell >/dev/null || command -v chromium >/dev/null || missing+=(chromium-headless-shell)
ls /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf >/dev/null 2>&1 || missing+=(fonts-dejavu-core)
ls /usr/lib/*/libatomic.so.1 >/dev/null 2>&1 || missing+=(libatomic1)
ls /usr/lib/postgresql/*/bin/initdb >/dev/null 2>&1 || command -v initdb >/dev/null || missing+=(postgresql)
if [ ${#missing[@]} -eq 0 ]; then
    echo "system packages: already installed"
else
    exec .ci/apt.sh "make test-slow" "${missing[@]}"
fi

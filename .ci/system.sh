#!/usr/bin/env bash
# Install the system packages for the browser and database tests, or list them if apt cannot be used.
set -euo pipefail
missing=()
# .ci/plain_clone.sh cannot use a Python in another user's home directory.
PATH=/usr/local/bin:/usr/bin python3 -c 'import ensurepip' 2>/dev/null || missing+=(python3-venv)
# The tests prefer the headless shell, and also accept the full browser.
command -v chromium-headless-shell >/dev/null || command -v chromium >/dev/null || missing+=(chromium-headless-shell)
command -v firefox-esr >/dev/null || command -v firefox >/dev/null || missing+=(firefox-esr)
command -v WebKitWebDriver >/dev/null || missing+=(webkit2gtk-driver)
[ -e /usr/share/i18n/locales/zh_CN ] || missing+=(locales)
command -v sqlite3 >/dev/null || missing+=(sqlite3)
command -v Xvfb >/dev/null || missing+=(xvfb)
ls /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf >/dev/null 2>&1 || missing+=(fonts-dejavu-core)
ls /usr/lib/*/libatomic.so.1 >/dev/null 2>&1 || missing+=(libatomic1)
ls /usr/lib/postgresql/*/bin/initdb >/dev/null 2>&1 || command -v initdb >/dev/null || missing+=(postgresql)
if [ ${#missing[@]} -eq 0 ]; then
    echo "system packages: already installed"
else
    .ci/apt.sh "make test-slow" "${missing[@]}"
fi

# Debian does not package Firefox's driver.
driver=$PWD/.build/geckodriver
if command -v geckodriver >/dev/null || [ -x "$driver/bin/geckodriver" ]; then
    exit 0
elif conda=$(command -v micromamba || command -v mamba || command -v conda); then
    echo "geckodriver: installing"
    for _ in 1 2 3; do
        rm -rf "$driver"
        "$conda" create --yes --quiet --prefix "$driver" --override-channels --channel conda-forge geckodriver=0.37.1 && exit 0
    done
fi
echo "The Firefox test needs geckodriver. Put it on the PATH, or install micromamba and run make test-tools again." >&2

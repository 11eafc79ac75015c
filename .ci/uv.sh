#!/usr/bin/env bash
# Run uv, which installs the lock files: `.ci/uv.sh pip check`. The first call installs uv into .build/uv.
set -euo pipefail
export UV_PYTHON_DOWNLOADS=never UV_NO_PROGRESS=1

is_installed() {
    .build/uv/bin/uv --version >/dev/null 2>&1
}

install_uv() {
    interpreters=$(.ci/interpreters.sh)
    # Parallel jobs take turns. The lock lasts until descriptor 9 is closed; macOS has no flock command.
    "${interpreters%%$'\n'*}" -c 'import fcntl; fcntl.flock(9, fcntl.LOCK_EX)'
    if is_installed; then
        return
    fi
    for python in $interpreters; do
        "$python" -c 'import ensurepip, venv' 2>/dev/null && break
        python=
    done
    if [ -z "$python" ]; then
        python=${interpreters%%$'\n'*}
        .ci/apt.sh "$("$python" --version)" "$("$python" -c 'import sys; print("python%d.%d-venv" % sys.version_info[:2])')" >&2
    fi
    echo "python: installing uv" >&2
    rm -rf .build/uv
    "$python" -m venv .build/uv
    .build/uv/bin/python -m pip install --quiet --disable-pip-version-check --no-deps --require-hashes -r .ci/requirements-uv.txt 2>.build/pip.log || {
        cat .build/pip.log >&2
        echo "pip could not install uv (see the output above). Check the connection to the package index and run make again." >&2
        exit 1
    }
}

if ! is_installed; then
    mkdir -p .build
    install_uv 9>.build/uv.lock
fi
exec .build/uv/bin/uv "$@"

#!/usr/bin/env bash
# Run uv, which installs the lock files: `.ci/uv.sh pip check`. The first call installs uv into .build/uv.
set -euo pipefail
export UV_PYTHON_DOWNLOADS=never UV_NO_PROGRESS=1

if ! .build/uv/bin/uv --version >/dev/null 2>&1; then
    interpreters=$(.ci/interpreters.sh)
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
fi
exec .build/uv/bin/uv "$@"

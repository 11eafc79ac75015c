#!/usr/bin/env bash
# Create .venv and install exactly the packages in a lock file, and the `synod` command: `.ci/python.sh requirements.txt`.
# Use the first interpreter for which every locked package has a wheel.
set -euo pipefail
lock=$1

has_wheels() {
    .ci/uv.sh pip compile --quiet --no-deps --only-binary :all: --python "$1" "$lock" -o .build/wheels.txt 2>.build/wheels.log ||
        ! grep -q 'no usable wheels\|no wheels with a matching' .build/wheels.log
}

if ! .venv/bin/python -c '' 2>/dev/null; then
    candidates=$(.ci/interpreters.sh)
    .ci/uv.sh --version >/dev/null
    for python in $candidates; do
        has_wheels "$python" && break
        echo "python: skipping $("$python" --version): $(grep -o 'Because [^ ]* has no[a-z ]*wheels' .build/wheels.log | head -n 1 | cut -c 9-)"
        python=
    done
    # If none has all wheels, use the first and build the missing packages from source, which needs a compiler.
    python=${python:-$(head -n 1 <<<"$candidates")}
    echo "python: creating .venv with $("$python" --version)"
    rm -rf .venv
    .ci/uv.sh venv --quiet --python "$(command -v "$python")" .venv
fi

echo "python: installing $lock"
.ci/install.sh .venv "$lock"
# This writes .venv/bin/synod, as `uv run` does.
.ci/uv.sh pip install --quiet --no-deps --python .venv/bin/python --editable . 2>.build/editable.log ||
    .venv/bin/python -m pip install --quiet --disable-pip-version-check --no-deps --editable .

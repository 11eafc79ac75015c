#!/usr/bin/env bash
# Install exactly the packages in a lock file into a virtual environment: `.ci/install.sh .venv requirements.txt`.
# Dependencies are not resolved, because a resolver can look beyond the pins, for example at newer releases for an extra.
set -euo pipefail
python=$1/bin/python
lock=$2
log=.build/$(basename "$lock" .txt)

# Fall back to pip, which is slower, on machines where only pip has the package index configured.
.ci/uv.sh pip sync --quiet --require-hashes --python "$python" "$lock" 2>"$log-uv.log" ||
    .build/uv/bin/python -m pip --python "$python" install --quiet --disable-pip-version-check --no-deps --require-hashes -r "$lock" 2>"$log-pip.log" || {
    cat "$log-uv.log" "$log-pip.log" >&2
    echo "$lock could not be installed (see the output of uv and pip above). Check the connection to the package index and run make again." >&2
    exit 1
}
.ci/uv.sh pip check --quiet --python "$python" 2>"$log-uv.log" || {
    cat "$log-uv.log" >&2
    echo "$lock does not list all dependencies of its packages (see the output above). Run 'make lock' to regenerate it." >&2
    exit 1
}

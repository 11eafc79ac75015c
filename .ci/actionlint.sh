#!/usr/bin/env bash
# Check the GitHub workflows with actionlint. CI installs it from conda-forge if it can. Without it, nothing is checked.
set -euo pipefail
PATH=$PATH:$PWD/.build/actionlint/bin

if ! command -v actionlint >/dev/null && [ -n "${TEST_REQUIRE_ALL:-}" ] && conda=$(command -v micromamba || command -v mamba || command -v conda); then
    "$conda" create --yes --quiet --prefix "$PWD/.build/actionlint" --override-channels --channel conda-forge actionlint=1.7.12 || true
fi
if command -v actionlint >/dev/null; then
    exec actionlint -verbose .github/workflows/*.yml
fi
echo "actionlint was not found, so the workflows are not checked"

#!/usr/bin/env bash
# Find a Go that can build for WASI (1.21 or newer), and link it as .build/go-bin/go for the tests.
# CI installs one if necessary: from conda-forge, or else from Debian. Elsewhere, the Go tests are skipped.
set -euo pipefail

use_if_supported() {
    "$1" tool dist list 2>/dev/null | grep -x wasip1/wasm >/dev/null || return 0
    mkdir -p .build/go-bin
    ln -sf "$1" .build/go-bin/go
    "$1" version
    exit 0
}

rm -f .build/go-bin/go
for go in "$(command -v go || true)" "$PWD/.build/go/bin/go" /usr/lib/go/bin/go; do
    use_if_supported "$go"
done
if [ -z "${TEST_REQUIRE_ALL:-}" ]; then
    echo "go: version 1.21 or newer was not found, so the tests of Go programs are skipped"
    exit 0
fi

if conda=$(command -v micromamba || command -v mamba || command -v conda); then
    for _ in 1 2 3; do
        rm -rf .build/go
        "$conda" create --yes --quiet --prefix "$PWD/.build/go" --override-channels --channel conda-forge go-nocgo=1.26.3 || continue
        use_if_supported "$PWD/.build/go/bin/go"
    done
fi
.ci/apt.sh "CI" golang-go
use_if_supported /usr/lib/go/bin/go
echo "CI needs Go 1.21 or newer, but this system's package is older. Install Go or micromamba, then run make again." >&2
exit 1

#!/usr/bin/env bash
# Unpack the sources of etcd's Raft library into .build/etcd-raft for the tests. Installing the Debian package would
# add over 400 MB of dependencies, of which the library needs two.
set -euo pipefail

library=usr/share/gocode/src/go.etcd.io/etcd/raft
if [ -d ".build/etcd-raft/$library" ]; then
    echo "etcd's Raft library: already unpacked"
elif [ -z "${TEST_REQUIRE_ALL:-}" ] && [ "${1:-}" = --only-in-ci ]; then
    echo "etcd's Raft library: its tests are skipped unless it is installed. Run .ci/etcd_raft.sh to get it."
else
    exec .ci/apt.sh --unpack .build/etcd-raft "The test of etcd's Raft" \
        golang-etcd-server-dev golang-github-gogo-protobuf-dev golang-github-golang-protobuf-1-3-dev
fi

"""Builds `programs/etcd`, a node around etcd's Raft library. `.ci/etcd_raft.sh` installs the library."""

from __future__ import annotations

import os
import shutil
from pathlib import Path
from unittest.mock import patch

from app.cli.nodes.init import LIBRARIES
from app.nodes.cluster.settings import Settings
from app.nodes.harness.local import LocalRun
from app.nodes.harness.options import Program, TestOptions
from app.nodes.harness.wasm import go
from app.nodes.harness.wasm.build import prepare
from app.vocabulary.ids import SECOND
from tests.nodes.rig import GO_BIN, PROGRAMS, path_with_go

SYSTEM_GOPATH = "usr/share/gocode"
GOPATHS = (GO_BIN.with_name("etcd-raft") / SYSTEM_GOPATH, Path("/", SYSTEM_GOPATH))
MISSING = "needs Go 1.21 or newer and Debian's golang-etcd-server-dev: run .ci/etcd_raft.sh"


def build_etcd(folder: Path) -> Path | None:
    """Return the module, or None if Go or the library is missing."""
    gopath = next((path for path in GOPATHS if (path / "src/go.etcd.io/etcd/raft").is_dir()), None)
    if gopath is None or (path := path_with_go()) is None:
        return None
    package = Path(shutil.copytree(PROGRAMS / "etcd", folder / "src" / "etcd"))
    shutil.copy(LIBRARIES / "synod_node.go", package)
    module = folder / "etcd.wasm"
    with patch.dict(os.environ, PATH=path, GO111MODULE="off", GOPATH=f"{folder}{os.pathsep}{gopath}"):
        module.write_bytes(go.build(package))
    return module


def etcd_options(module: Path, variant: str) -> TestOptions:
    """Return `-w lin-kv --node-count 5 --rate 10 --time-limit 10 --nemesis partition,kill --nemesis-interval 4`."""
    return TestOptions(
        prepare(Program((str(module), variant), str(module.parent))),
        Settings("lin-kv", 5, timeout_us=SECOND, setup_timeout_us=300 * SECOND),
        time_limit_us=10 * SECOND,
        per_1000_s=10_000,
        nemeses=("partition", "kill"),
        nemesis_interval_us=4 * SECOND,
    )


def verdict_code(run: LocalRun) -> str:
    assert run.observer.verdict is not None
    return run.observer.verdict.code

"""The built manual, and the links to it from help pages and errors."""

from __future__ import annotations

from contextvars import ContextVar
from enum import Enum
from pathlib import Path

ROOT = Path(__file__).parents[2]
BUILT = ROOT / "static" / "manual"
PATH = "manual/"
"""Where a server and a static site have the manual, relative to the dashboard."""

served_at: ContextVar[str] = ContextVar("manual", default="")
"""During a request, the manual's URL as the caller reaches it."""


class Topic(Enum):
    """A page of `docs/` without its suffix, and optionally an anchor. A test checks each against the built manual."""

    CONTENTS = "README"
    APPLY = "guides/workloads"
    BUG_SEARCH = "guides/bug-search"
    CHALLENGES = "guides/challenges"
    CHECK = "guides/check-histories"
    CLASS = "guides/class"
    COMPLETION = "reference/cli#installation"
    CONFORMANCE = "guides/scheduler#conformance-tests"
    CONSENSUS = "guides/consensus"
    FAULTS = "guides/faults"
    KUBECTL = "guides/kubectl"
    MEASURE = "guides/measure"
    NODE_PROGRAMS = "reference/node-programs"
    NODE_TUTORIAL = "tutorials/test-your-own-node"
    NODES = "guides/nodes"
    RAFT_TUTORIAL = "tutorials/write-your-own-raft"
    REAL_CLUSTER = "guides/real-cluster"
    RUNS = "guides/runs"
    SCENARIOS = "reference/scenarios"
    SCHEDULER = "guides/scheduler"
    SCRIPTS = "reference/scripts"
    SETTINGS = "reference/settings"
    SHARING = "guides/sharing"
    SITE = "guides/site"
    UPGRADE = "guides/upgrade"


def is_built() -> bool:
    """Return whether the manual is built. A package always has it, and a checkout after its first start."""
    return (BUILT / "index.html").is_file()


def manual_url(topic: Topic) -> str:
    """Return a link to a topic: the server's page during a request, and otherwise the file, which needs no server."""
    page, mark, anchor = topic.value.partition("#")
    file = f"{'index' if topic is Topic.CONTENTS else page}.html"
    if root := served_at.get():
        return f"{root}{file}{mark}{anchor}"
    path = BUILT / file if is_built() else ROOT / "docs" / f"{page}.md"
    return f"{path.absolute().as_uri()}{mark}{anchor}"

"""The hint for a Raft that makes no progress names the step at which it is stuck."""

import pytest

from app.nodes.harness.diagnosis import APPENDS_MIN, RECENT_US, diagnose
from app.nodes.harness.roles import Roles, Status

NODES = ("n0", "n1", "n2")
NOW_US = 2 * RECENT_US
APPENDING = {"term": 2, "own_index": APPENDS_MIN, "uncommitted_appends": APPENDS_MIN}
LEADER = APPENDING | {"role": "leader"}
CASES = {
    "only followers": ({}, {}, {}, "no-campaign"),
    "an old candidate": ({"role": "candidate"}, {}, {}, "no-retry"),
    "new terms": ({"term_us": NOW_US}, {}, {}, "no-winner"),
    "new leaders": ({"term_us": NOW_US}, {}, {"elected_us": NOW_US}, "unstable"),
    "a recent commit": (LEADER | {"commit_us": NOW_US}, {}, {}, "no-response"),
    "entries on a majority": (LEADER, APPENDING, {}, "no-commit"),
    "entries on the leader only": (LEADER, {}, {}, "no-replication"),
    "a deposed leader": ({"role": "leader", "term": 1}, LEADER, {}, "no-replication"),
    "a slow follower": (LEADER, APPENDING | {"own_index": 1}, {}, ""),
    "few appends": (LEADER | {"uncommitted_appends": APPENDS_MIN - 1}, {}, {}, ""),
    "an unknown majority": (LEADER, APPENDING, {"has_learners": True}, ""),
}


@pytest.mark.parametrize(("first", "second", "cluster", "hint"), CASES.values(), ids=CASES)
def test_hint(first, second, cluster, hint):
    roles = Roles(NODES)
    roles.statuses |= {"n0": Status(**first), "n1": Status(**second)}
    vars(roles).update(cluster)
    assert diagnose(roles, NODES, NOW_US) == hint

"""The health model: which replicas can vote, whether the cluster can commit, and how many more failures it tolerates.

`assess` is a pure function of the cluster state. The dashboard runs the same function at any point of a recorded run
(`static/src/model/health`); `static/src/model/health/parity.test.ts` checks that the two agree under every fault.
"""

from app.checking.health.leaders import leader_of
from app.checking.health.model import Health, assess, can_commit
from app.checking.health.tracker import TRACKED_TAGS, StateTracker

__all__ = ["TRACKED_TAGS", "Health", "StateTracker", "assess", "can_commit", "leader_of"]

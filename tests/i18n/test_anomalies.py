"""The dashboard explains every anomaly that `synod test` can report."""

import re

from app.checking.histories import HISTORY_CHECKERS
from app.i18n.catalog import has_message
from app.nodes.workloads import WORKLOADS


def test_every_anomaly_of_a_workload_has_an_explanation() -> None:
    checkers = [HISTORY_CHECKERS[one.model] for one in WORKLOADS.values() if one.model in HISTORY_CHECKERS]
    names = {
        re.sub("-(realtime|process)$", "", name) for checker in checkers for name in checker.anomaly_names
    }
    assert "lost" in names
    assert {name for name in names if not has_message(f"program-anomaly-{name}")} == set()

"""The names of the doubts that make a prediction `unknown`. Each has one message, `whatif-doubt-NAME`."""

from __future__ import annotations

from collections.abc import Iterable

from app.i18n import translate
from app.scenarios.cluster_import.dump import DUMP_COMMAND
from app.scenarios.cluster_import.report import Gap, some_names

NAMES = tuple(
    """autoscaler budget-status controller csi-driver deleting devices exit-code failing-pod field finalizer host-path
    job-deadline local-image missing-object missing-secret not-ready order partial-dump pending-pods platform policy quota
    readiness-gate rollout runtime-class scheduler self-affinity shared-claim sidecar storage-capacity template
    terminating unknown-kind unreadable unready-pods unsettled webhook webhook-down""".split()
)
_NAMES_BY_FIELD = {
    "activeDeadlineSeconds": "job-deadline",
    "hostPath.type": "host-path",
    "imagePullPolicy": "local-image",
    "onExitCodes": "exit-code",
    "readinessGates": "readiness-gate",
    "resourceClaims": "devices",
    "resources.claims": "devices",
    "runtimeClassName": "runtime-class",
}


def doubt(name: str, about: str) -> Gap:
    """Return a gap that can only make the real cluster do worse than the simulation."""
    return Gap(name, about, optimistic=True)


def name_of_field(path: str) -> str:
    """Return the doubt that a field raises. The path may end with `: VALUE`."""
    field = path.partition(": ")[0]
    return next((name for end, name in _NAMES_BY_FIELD.items() if field.endswith(end)), "field")


def describe(gaps: Iterable[Gap]) -> dict[str, str]:
    """Return one line for each doubt, by name."""
    subjects: dict[str, dict[str, None]] = {}
    for gap in gaps:
        subjects.setdefault(gap.name, {})[gap.about] = None
    return {
        name: f"{name}: " + translate(f"whatif-doubt-{name}", names=some_names(about), command=DUMP_COMMAND)
        for name, about in subjects.items()
    }


def accepted_names(given: Iterable[str]) -> tuple[str, ...]:
    """Split names that are separated by commas. Raises ValueError for one that does not exist."""
    names = tuple(name.strip() for text in given for name in text.split(","))
    for name in names:
        if name not in NAMES:
            raise ValueError(translate("whatif-no-such-doubt", name=name[:60], names=", ".join(NAMES)))
    return names

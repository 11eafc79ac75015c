"""Resolution of a Deployment's maxSurge and maxUnavailable into pod counts.

Source: kubernetes/kubernetes, pkg/controller/deployment/util/deployment_util.go (ResolveFenceposts, MaxUnavailable,
MaxSurge, NewRSNewReplicas), apimachinery/pkg/util/intstr.
"""

from __future__ import annotations

from app.orchestration.objects.deployment import ROLLING_UPDATE, Deployment, IntOrPercent
from app.vocabulary.rules import rule


def scaled_value(value: IntOrPercent | None, total: int, round_up: bool) -> int:
    """Resolve a count or a percentage of `total`. None gives 0.

    Raises: ValueError if a string is not a percentage.
    """
    if value is None:
        return 0
    if isinstance(value, int):
        return value
    digits = value.removesuffix("%")
    if not value.endswith("%") or not (digits.isascii() and digits.removeprefix("-").isdigit()):
        raise ValueError("invalid value for IntOrString: invalid type: string is not a percentage")
    share = int(digits) * total
    return -(-share // 100) if round_up else share // 100


def resolve_fenceposts(
    max_surge: IntOrPercent | None, max_unavailable: IntOrPercent | None, replicas: int
) -> tuple[int, int]:
    """Return (surge rounded up, unavailable rounded down). If both are 0, allow 1 unavailable to make progress.

    Raises: ValueError if a string is not a percentage.
    """
    surge = scaled_value(max_surge, replicas, round_up=True)
    unavailable = scaled_value(max_unavailable, replicas, round_up=False)
    return (surge, unavailable) if surge or unavailable else (0, 1)


def fenceposts(deployment: Deployment) -> tuple[int, int]:
    """Return the Deployment's (surge, unavailable) in pods. Both are 0 for the Recreate strategy."""
    spec = deployment.spec
    rolling = spec.strategy.rolling_update
    if spec.strategy.type != ROLLING_UPDATE or rolling is None:
        return 0, 0
    return resolve_fenceposts(rolling.max_surge, rolling.max_unavailable, spec.replicas)


def max_surge(deployment: Deployment) -> int:
    """Return how many pods may exist above the desired count."""
    return fenceposts(deployment)[0]


def max_unavailable(deployment: Deployment) -> int:
    """Return how many pods may be unavailable, at most the desired count."""
    if deployment.spec.replicas == 0:
        return 0
    return min(fenceposts(deployment)[1], deployment.spec.replicas)


@rule(
    "rolling-up",
    1,
    "deployment, NewRSNewReplicas",
    holds="headroom > 0",
    deployment="deployment.key",
    total="total",
    wanted="desired",
    surge="max_surge(deployment)",
)
def new_replicas(deployment: Deployment, new: int, total: int) -> int:
    """Return the allowed size of the new ReplicaSet, given its size `new` and the `total` of all ReplicaSets."""
    desired = deployment.spec.replicas
    if deployment.spec.strategy.type != ROLLING_UPDATE:
        return desired
    headroom = desired + max_surge(deployment) - total
    if headroom <= 0:
        return new
    return new + min(headroom, desired - new)

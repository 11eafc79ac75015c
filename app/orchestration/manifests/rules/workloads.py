"""Deployments, ReplicaSets, ReplicationControllers, DaemonSets and StatefulSets.

Source: kubernetes/kubernetes, pkg/apis/apps (validation and defaults).
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.annotations import inherit_annotations
from app.orchestration.manifests.rules.errors import Document, Errors, InputRule, Render, Rules, forbidden
from app.orchestration.manifests.rules.mounts import check_mounts
from app.orchestration.objects.daemon_set import DaemonSetUpdateStrategy, RollingUpdateDaemonSet
from app.orchestration.objects.deployment import ROLLING_UPDATE, DeploymentSpec, RollingUpdateDeployment
from app.orchestration.objects.fields import bad_value, expected, label
from app.orchestration.objects.pod import PodTemplate
from app.orchestration.objects.replica_set import ReplicaSetSpec
from app.orchestration.objects.rules import TypeRules, unsupported
from app.orchestration.objects.selector import LabelSelector
from app.orchestration.objects.stateful_set import RollingUpdateStatefulSet, StatefulSet

_STATEFUL_SET = (
    "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template',"
    " 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are"
    " forbidden"
)


def _check_long_running(template: PodTemplate, where: str) -> None:
    """Check that the template has restartPolicy Always and no deadline."""
    if template.spec.restart_policy != "Always":
        raise bad_value(
            f"{where}.spec.restartPolicy", template.spec.restart_policy, expected("always-in-workload")
        )
    if template.spec.active_deadline_seconds is not None:
        path = f"{where}.spec.activeDeadlineSeconds"
        raise bad_value(path, template.spec.active_deadline_seconds, expected("nothing-in-workload"))


def _strategy(read: Any, where: str, written: Document) -> Any:
    """Drop the rolling update parameters of another strategy. Only a DaemonSet may still set them."""
    if read.type == ROLLING_UPDATE:
        return read
    given = written.get("rollingUpdate")
    if given is not None and type(read) is not DaemonSetUpdateStrategy:
        raise bad_value(f"{where}.rollingUpdate", given, expected("nothing-type", type=read.type))
    return replace(read, rolling_update=None)


def _controller_spec(read: ReplicaSetSpec, where: str, written: Document) -> ReplicaSetSpec:
    """Source: pkg/apis/core/v1/defaults.go, SetDefaults_ReplicationController."""
    own = read.template.metadata.labels
    return replace(read, selector=LabelSelector(own)) if read.selector.empty else read


def _workload(read: Any, where: str, written: Document) -> Any:
    """Check a workload's template, and that its selector matches the template's labels."""
    spec, labels = read.spec, read.spec.template.metadata.labels
    claims = [one.metadata.name for one in getattr(spec, "volume_claim_templates", ())]
    check_mounts(written["spec"]["template"]["spec"], "spec.template.spec", claims)
    _check_long_running(spec.template, "spec.template")
    if spec.selector.empty:
        raise bad_value("spec.selector", {}, expected("selector-that-not-empty"))
    if not spec.selector.matches(labels):
        raise bad_value("spec.template.metadata.labels", labels, expected("labels-that-spec-selector"))
    return replace(read, spec=replace(spec, template=inherit_annotations(spec.template, read.metadata)))


def _rolling_deployment(
    read: RollingUpdateDeployment, where: str, written: Document
) -> RollingUpdateDeployment:
    unavailable = read.max_unavailable
    if isinstance(unavailable, str) and int(unavailable[:-1]) > 100:
        raise bad_value(f"{where}.maxUnavailable", unavailable, expected("at-most-100"))
    if _zero(read.max_unavailable) and _zero(read.max_surge):
        raise bad_value(f"{where}.maxUnavailable", unavailable, expected("more-than-0-maxsurge"))
    return read


def _zero(value: int | str) -> bool:
    return int(value.removesuffix("%") if isinstance(value, str) else value) == 0


def _deployment_spec(read: DeploymentSpec, where: str, written: Document) -> DeploymentSpec:
    if read.progress_deadline_seconds <= read.min_ready_seconds:
        allowed = expected("above-min-ready", is_logged=False, given=read.min_ready_seconds)
        raise bad_value(f"{where}.progressDeadlineSeconds", read.progress_deadline_seconds, allowed)
    return read


def _rolling_daemon_set(
    read: RollingUpdateDaemonSet, where: str, written: Document
) -> RollingUpdateDaemonSet:
    unavailable, surge = read.max_unavailable not in (0, "0%"), read.max_surge not in (0, "0%")
    if unavailable and surge:
        allowed = expected("surge-or-unavailable", is_logged=False)
        raise bad_value(f"{where}.maxSurge", read.max_surge, allowed)
    if not unavailable and not surge:
        raise bad_value(f"{where}.maxUnavailable", read.max_unavailable, expected("more-than-0-maxsurge"))
    return read


def _rolling_stateful_set(
    read: RollingUpdateStatefulSet, where: str, written: Document
) -> RollingUpdateStatefulSet:
    if read.max_unavailable in (0, "0%"):
        raise bad_value(f"{where}.maxUnavailable", read.max_unavailable, expected("more-than-0"))
    return read


def _stateful_set_update(old: StatefulSet, new: StatefulSet, render: Render) -> Errors:
    fixed = ("selector", "service_name", "pod_management_policy", "volume_claim_templates")
    if any(getattr(old.spec, name) != getattr(new.spec, name) for name in fixed):
        yield forbidden("spec", _STATEFUL_SET)


RULES: Rules = {
    "V1Deployment": TypeRules(check=_workload),
    "V1DeploymentSpec": TypeRules(unsupported("rollbackTo"), check=_deployment_spec),
    "V1DeploymentStrategy": TypeRules(check=_strategy),
    "V1RollingUpdateDeployment": TypeRules(check=_rolling_deployment),
    "V1ReplicaSet": TypeRules(check=_workload),
    "V1ReplicationController": TypeRules(check=_workload),
    "V1ReplicationControllerSpec": TypeRules(check=_controller_spec),
    "V1DaemonSet": TypeRules(check=_workload),
    "V1DaemonSetUpdateStrategy": TypeRules(check=_strategy),
    "V1RollingUpdateDaemonSet": TypeRules(check=_rolling_daemon_set),
    "V1StatefulSet": TypeRules(check=_workload, update_check=_stateful_set_update),
    "V1StatefulSetUpdateStrategy": TypeRules(check=_strategy),
    "V1RollingUpdateStatefulSetStrategy": TypeRules(check=_rolling_stateful_set),
    "V1StatefulSetSpec": TypeRules({"serviceName": InputRule(label)}),
}

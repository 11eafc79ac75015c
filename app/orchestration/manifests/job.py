"""Job (batch/v1).

Source: kubernetes/kubernetes, pkg/apis/batch/validation/validation.go (ValidateJobSpec), pkg/apis/batch/v1/defaults.go.
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.annotations import inherit_annotations
from app.orchestration.manifests.metadata import check_label_name
from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.manifests.volumes import check_mounts
from app.orchestration.objects.fields import (
    INT32_MAX,
    ManifestError,
    bad_value,
    expected,
)
from app.orchestration.objects.job import (
    FAIL_INDEX,
    INDEXED,
    ONLY_FAILED,
    ExitCodes,
    Job,
    JobSpec,
    PodFailureRule,
    SuccessRule,
    parse_indexes,
)
from app.orchestration.objects.meta import ObjectMeta


def _exit_codes(read: ExitCodes, where: str, written: Document) -> ExitCodes:
    if list(read.values) != sorted(set(read.values)):
        raise bad_value(f"{where}.values", list(read.values), expected("numbers-in-ascending-order"))
    if read.operator == "In" and 0 in read.values:
        raise bad_value(f"{where}.values", 0, expected("no-0-operator-in"))
    return read


def _rule(read: PodFailureRule, where: str, written: Document) -> PodFailureRule:
    if (read.on_exit_codes is None) == (not read.on_pod_conditions):
        raise bad_value(where, ..., expected("one-onexitcodes-onpodconditions"))
    return read


def _success(read: SuccessRule, where: str, written: Document) -> SuccessRule:
    if not read.succeeded_indexes and read.succeeded_count is None:
        raise bad_value(where, ..., expected("succeededindexes-succeededcount-both"))
    return read


def _spec(spec: JobSpec, where: str, written: Document) -> JobSpec:
    """Validate a Job's spec and apply the Kubernetes defaults."""
    pod = written["template"]["spec"]
    # The default for pods is Always, which Jobs do not allow.
    if pod.get("restartPolicy") not in ("Never", "OnFailure"):
        path = f"{where}.template.spec.restartPolicy"
        raise bad_value(path, pod.get("restartPolicy"), expected("never-onfailure-in-job"))
    check_mounts(pod, f"{where}.template.spec")
    given = {name for name, item in written.items() if item is not None}
    if "completions" not in given and "parallelism" not in given:
        spec = replace(spec, completions=1)
    if spec.backoff_limit_per_index is not None and "backoffLimit" not in given:
        spec = replace(spec, backoff_limit=INT32_MAX)
    if spec.pod_failure_policy is not None and "podReplacementPolicy" not in given:
        spec = replace(spec, pod_replacement_policy=ONLY_FAILED)
    _check_indexes(spec, where)
    _check_policies(spec, where)
    return spec


def _check_indexes(spec: JobSpec, where: str) -> None:
    if spec.completion_mode == INDEXED:
        if spec.completions is None:
            raise ManifestError("manifest-missing", f"{where}.completions")
    else:
        for name, item in (
            ("backoffLimitPerIndex", spec.backoff_limit_per_index),
            ("successPolicy", spec.success_policy),
        ):
            if item is not None:
                shown: Any = item if isinstance(item, int) else {}
                raise bad_value(f"{where}.{name}", shown, expected("nothing-completionmode-not-indexed"))
    failed = spec.max_failed_indexes
    if failed is None:
        return
    if spec.backoff_limit_per_index is None:
        raise bad_value(f"{where}.maxFailedIndexes", failed, expected("nothing-no-backofflimitperindex"))
    if failed > (spec.completions or 0):
        raise bad_value(
            f"{where}.maxFailedIndexes", failed, expected("at-most-completions", count=spec.completions)
        )


def _check_policies(spec: JobSpec, where: str) -> None:
    failure, success = spec.pod_failure_policy, spec.success_policy
    if failure is not None:
        policy = spec.template.spec.restart_policy
        if policy != "Never":
            path = f"{where}.template.spec.restartPolicy"
            raise bad_value(path, policy, expected("never-podfailurepolicy"))
        if spec.pod_replacement_policy != ONLY_FAILED:
            path = f"{where}.podReplacementPolicy"
            raise bad_value(path, spec.pod_replacement_policy, expected("failed-podfailurepolicy"))
        for at, rule in enumerate(failure.rules):
            if rule.action == FAIL_INDEX and spec.backoff_limit_per_index is None:
                path = f"{where}.podFailurePolicy.rules[{at}].action"
                raise bad_value(path, rule.action, expected("another-one-no-backofflimitperindex"))
    for at, wanted in enumerate(() if success is None else success.rules):
        path = f"{where}.successPolicy.rules[{at}]"
        indexes = parse_indexes(wanted.succeeded_indexes)
        completions = spec.completions or 0
        if indexes and indexes[-1] >= completions:
            raise bad_value(
                f"{path}.succeededIndexes",
                wanted.succeeded_indexes,
                expected("indexes-below", count=completions),
            )
        maximum = len(indexes) or completions
        if wanted.succeeded_count is not None and wanted.succeeded_count > maximum:
            raise bad_value(
                f"{path}.succeededCount", wanted.succeeded_count, expected("at-most", limit=maximum)
            )


def with_annotations(spec: JobSpec, owner: ObjectMeta) -> JobSpec:
    """Copy the Job's pod annotations into its template."""
    return replace(spec, template=inherit_annotations(spec.template, owner))


def _job(read: Job, where: str, written: Document) -> Job:
    check_label_name(read.metadata)
    return replace(read, spec=with_annotations(read.spec, read.metadata))


CHECKS: Checks = {
    ExitCodes: _exit_codes,
    PodFailureRule: _rule,
    SuccessRule: _success,
    JobSpec: _spec,
    Job: _job,
}

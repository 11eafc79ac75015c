"""Jobs and CronJobs.

Source: kubernetes/kubernetes, pkg/apis/batch (validation and defaults).
"""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.orchestration.manifests.annotations import inherit_annotations
from app.orchestration.manifests.metadata import check_label_name
from app.orchestration.manifests.rules.errors import (
    NOT_EMPTY,
    Document,
    Errors,
    Render,
    Rules,
    changed,
    invalid,
)
from app.orchestration.manifests.rules.mounts import check_mounts
from app.orchestration.objects.cron_job import CronJob
from app.orchestration.objects.fields import INT32_MAX, ManifestError, bad_value, expected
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
from app.orchestration.objects.rules import TypeRules, unsupported

NAME_MAX = 52
"""A Job's name is the CronJob's name plus up to 11 characters."""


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


def _with_annotations(spec: JobSpec, owner: ObjectMeta) -> JobSpec:
    """Copy the Job's pod annotations into its template."""
    return replace(spec, template=inherit_annotations(spec.template, owner))


def _job(read: Job, where: str, written: Document) -> Job:
    check_label_name(read.metadata)
    return replace(read, spec=_with_annotations(read.spec, read.metadata))


def _cron_job(read: CronJob, where: str, written: Document) -> CronJob:
    metadata, spec = read.metadata, read.spec
    if len(metadata.name) > NAME_MAX:
        raise bad_value("metadata.name", metadata.name, expected("at-most-characters", count=NAME_MAX))
    job = spec.job_template
    owner = replace(metadata, annotations={**metadata.annotations, **job.metadata.annotations})
    return CronJob(
        metadata, replace(spec, job_template=replace(job, spec=_with_annotations(job.spec, owner)))
    )


def _job_spec_input(spec: Document, where: str) -> Errors:
    pod = spec.get("template", {}).get("spec", {})
    names = [one.get("name") for one in (*pod.get("containers", ()), *pod.get("initContainers", ()))]
    for at, rule in enumerate(spec.get("podFailurePolicy", {}).get("rules", ())):
        name = rule.get("onExitCodes", {}).get("containerName")
        if name and name not in names:
            path = f"{where}.podFailurePolicy.rules[{at}].onExitCodes.containerName"
            yield invalid(
                path, name, "must be one of the container or initContainer names in the pod template"
            )


def _job_update(old: Job, new: Job, render: Render) -> Errors:
    before, after = old.spec, new.spec
    # An Indexed Job may be resized if completions and parallelism change together.
    together = old.indexed and after.completions == after.parallelism
    template = before.template
    if before.suspend and old.status.start_time is None:
        # The scheduling directives of a Job that has never started are mutable (KEP-2926).
        placing = after.template.spec
        spec = replace(
            template.spec,
            node_selector=placing.node_selector,
            affinity=placing.affinity,
            tolerations=placing.tolerations,
            scheduling_gates=placing.scheduling_gates,
        )
        template = replace(template, spec=spec, metadata=after.template.metadata)
    if not together and before.completions != after.completions:
        yield changed("spec.completions", after.completions)
    if template != after.template:
        yield changed("spec.template", render(new)["spec"]["template"])


RULES: Rules = {
    "V1PodFailurePolicyOnExitCodesRequirement": TypeRules({"containerName": NOT_EMPTY}, check=_exit_codes),
    "V1PodFailurePolicyRule": TypeRules(check=_rule),
    "V1SuccessPolicyRule": TypeRules(check=_success),
    "V1JobSpec": TypeRules(
        {
            "completionMode": NOT_EMPTY,
            "podReplacementPolicy": NOT_EMPTY,
            **unsupported("managedBy manualSelector selector"),
        },
        check=_spec,
        input_check=_job_spec_input,
    ),
    "V1Job": TypeRules(check=_job, update_check=_job_update),
    "V1CronJob": TypeRules(check=_cron_job),
    "V1CronJobSpec": TypeRules({"timeZone": NOT_EMPTY}),
}

"""The labels, selector and environment that Kubernetes generates for Jobs and their pods.

They follow from an object's name, UID and owner, so they are added when it is rendered and are not stored.
"""

from __future__ import annotations

from typing import Any

from app.orchestration.objects.hashing import is_same_uid
from app.orchestration.objects.pod import COMPLETION_INDEX

Document = dict[str, Any]
JOB_NAME, OLD_JOB_NAME = "batch.kubernetes.io/job-name", "job-name"
JOB_UID, OLD_JOB_UID = "batch.kubernetes.io/controller-uid", "controller-uid"
JOB_LABELS = (JOB_NAME, OLD_JOB_NAME, JOB_UID, OLD_JOB_UID)
_INDEX_VARIABLE = {
    "name": "JOB_COMPLETION_INDEX",
    "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": f"metadata.labels['{COMPLETION_INDEX}']"}},
}


def with_generated_selector(job: Document) -> Document:
    """Return the spec of a rendered Job, with its selector and the labels of its template."""
    name, uid = (job["metadata"].get(field, "") for field in ("name", "uid"))
    generated = dict(zip(JOB_LABELS, (name, name, uid, uid), strict=True))
    spec = _with_template_labels(job, _template_labels(job) | generated)["spec"]
    return {**spec, "selector": {"matchLabels": {JOB_UID: uid}}}


def with_stored_labels(job: Document, current: Document, stored: dict[str, str]) -> Document:
    """Undo `with_generated_selector` in the template of an updated Job.

    Args:
        stored: The template's own labels.
    """
    labels, shown = _template_labels(job), _template_labels(current)
    unchanged = [name for name in JOB_LABELS if is_same_uid(str(labels.get(name)), shown[name])]
    if not unchanged:
        return job
    own = {name: value for name, value in labels.items() if name not in unchanged}
    job = _with_template_labels(job, own | {name: stored[name] for name in unchanged if name in stored})
    return _without_selector(job) if job["spec"].get("selector") == current["spec"]["selector"] else job


def without_generated_selector(job: Document) -> Document:
    """Undo `with_generated_selector` in a Job that was exported from a cluster."""
    selector = job["spec"].get("selector")
    selected = selector.get("matchLabels") if isinstance(selector, dict) else None
    if not isinstance(selected, dict) or not selected or any(name not in JOB_LABELS for name in selected):
        return job
    labels = _template_labels(job)
    if JOB_UID in labels:
        job = _with_template_labels(
            job, {name: text for name, text in labels.items() if name not in JOB_LABELS}
        )
    return _without_selector(job)


def foreign_uid_problem(job: Document) -> str:
    """Return the error for a new Job that names a Job's UID, or ""."""
    selected, labels = (job["spec"].get("selector") or {}).get("matchLabels") or {}, _template_labels(job)
    for name in (JOB_UID, OLD_JOB_UID):
        if name in selected:
            return f'spec.selector: Invalid value: "{name}={selected[name]}": `selector` not auto-generated'
        if name in labels:
            return (
                f'spec.template.metadata.labels[{name}]: Invalid value: "{labels[name]}": must be the new UID'
            )
    return ""


def _without_selector(job: Document) -> Document:
    return {**job, "spec": {name: value for name, value in job["spec"].items() if name != "selector"}}


def _template_labels(job: Any) -> Document:
    for name in ("spec", "template", "metadata", "labels"):
        job = job.get(name) if isinstance(job, dict) else None
    return job if isinstance(job, dict) else {}


def _with_template_labels(job: Document, labels: Document) -> Document:
    template = job["spec"]["template"]
    metadata = {**template.get("metadata", {}), "labels": labels}
    return {**job, "spec": {**job["spec"], "template": {**template, "metadata": metadata}}}


def pod_labels(metadata: Document) -> Document:
    """Return the generated labels of a pod, if it has the one that the Job controller stores."""
    labels, owners = metadata.get("labels"), metadata.get("ownerReferences")
    if not isinstance(labels, dict) or JOB_NAME not in labels:
        return {}
    found = {OLD_JOB_NAME: labels[JOB_NAME]}
    for owner in owners if isinstance(owners, list) else ():
        if isinstance(owner, dict) and owner.get("kind") == "Job":
            found |= dict.fromkeys((JOB_UID, OLD_JOB_UID), owner.get("uid"))
    return found


def with_index_variable(pod: Document) -> Document:
    """Return the spec of a rendered pod. In an Indexed Job, each container gets its index as a variable."""
    spec: Document = pod["spec"]
    if COMPLETION_INDEX not in pod["metadata"].get("labels", ()):
        return spec
    groups = [name for name in ("initContainers", "containers") if name in spec]
    return spec | {name: [_with_variable(container) for container in spec[name]] for name in groups}


def without_index_variable(containers: Any) -> Any:
    """Undo `with_index_variable` in a list of containers that is not validated yet."""
    if not isinstance(containers, list):
        return containers
    return [
        {**one, "env": one["env"][:-1]}
        if isinstance(one, dict) and isinstance(one.get("env"), list) and one["env"][-1:] == [_INDEX_VARIABLE]
        else one
        for one in containers
    ]


def _with_variable(container: Document) -> Document:
    env = container.get("env", ())
    if any(variable and variable.get("name") == _INDEX_VARIABLE["name"] for variable in env):
        return container
    return {**container, "env": [*env, _INDEX_VARIABLE]}

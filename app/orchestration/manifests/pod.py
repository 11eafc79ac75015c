"""Pods, and the templates of pods.

Source: kubernetes/kubernetes, pkg/apis/core/validation/validation.go (ValidatePodSpec), pkg/apis/core/v1/defaults.go.
"""

from __future__ import annotations

from msgspec.structs import replace

from app.orchestration.manifests.annotations import check_containers
from app.orchestration.manifests.pod_resources import with_pod_requests
from app.orchestration.manifests.reader import Checks, Document
from app.orchestration.manifests.volumes import check_mounts, modelled_volumes
from app.orchestration.objects.fields import (
    bad_value,
    check_unique,
    expected,
)
from app.orchestration.objects.node import NO_EXECUTE
from app.orchestration.objects.pod import (
    Container,
    Pod,
    PodClaim,
    PodSpec,
    PodTemplate,
    Toleration,
)
from app.orchestration.objects.requests import is_sidecar


def _toleration(read: Toleration, where: str, written: Document) -> Toleration:
    if not read.key and read.operator != "Exists":
        raise bad_value(f"{where}.operator", read.operator or "Equal", expected("exists-key-empty"))
    if read.operator == "Exists" and read.value:
        raise bad_value(f"{where}.value", read.value, expected("nothing-operator-exists"))
    if read.toleration_seconds is not None and read.effect != NO_EXECUTE:
        raise bad_value(f"{where}.effect", read.effect, expected("noexecute-tolerationseconds-set"))
    return read


def _pod_spec(read: PodSpec, where: str, written: Document) -> PodSpec:
    containers = [container.name for container in (*read.init_containers, *read.containers)]
    for name in containers:
        if containers.count(name) > 1:
            raise bad_value(f"{where}.containers", name, expected("container-names-that-differ"))
    for field, group in (("initContainers", read.init_containers), ("containers", read.containers)):
        for number, container in enumerate(group):
            _check_resize_policy(container, read.restart_policy, f"{where}.{field}[{number}].resizePolicy")
    _check_claims(read, where)
    if read.scheduling_gates and read.node_name:
        raise bad_value(f"{where}.nodeName", read.node_name, expected("nothing-until-all-schedulinggates"))
    check_unique([gate.name for gate in read.scheduling_gates], f"{where}.schedulingGates")
    seen: list[tuple[str, str]] = []
    for at, spread in enumerate(read.topology_spread_constraints):
        pair = (spread.topology_key, spread.when_unsatisfiable)
        if pair in seen:
            allowed = "each pair of topologyKey and whenUnsatisfiable once"
            raise bad_value(f"{where}.topologySpreadConstraints[{at}]", ", ".join(pair), allowed)
        seen.append(pair)
    read = with_pod_requests(read, where, written)
    if read.volumes:
        read = replace(read, volumes=modelled_volumes(read.volumes, f"{where}.volumes", written["volumes"]))
    return _apply_host_network(read, where) if read.host_network else read


def _pod_claim(read: PodClaim, where: str, written: Document) -> PodClaim:
    if bool(read.resource_claim_name) == bool(read.resource_claim_template_name):
        raise bad_value(where, read.name, expected("one-either-resourceclaimname-resourceclaimtemplatename"))
    return read


def _check_claims(read: PodSpec, where: str) -> None:
    """Check that the pod's resource claims have unique names, and that containers reference only those."""
    names = [one.name for one in read.resource_claims]
    check_unique(names, f"{where}.resourceClaims")
    for field, group in (("initContainers", read.init_containers), ("containers", read.containers)):
        for number, container in enumerate(group):
            for at, one in enumerate(container.resources.claims):
                if one.name not in names:
                    path = f"{where}.{field}[{number}].resources.claims[{at}].name"
                    raise bad_value(
                        path, one.name, expected("claim-pod", names=", ".join(names) or "it has none")
                    )


def _check_resize_policy(container: Container, restart_policy: str, where: str) -> None:
    """Reject a resize policy that needs a restart on a container that is never restarted."""
    for at, policy in enumerate(container.resize_policy):
        if restart_policy == "Never" and not is_sidecar(container) and policy.restart_policy != "NotRequired":
            allowed = "NotRequired, as the pod's restartPolicy is Never"
            raise bad_value(f"{where}[{at}].restartPolicy", policy.restart_policy, allowed)


def _apply_host_network(read: PodSpec, where: str) -> PodSpec:
    """With hostNetwork, make every container port a host port."""
    containers = []
    for number, container in enumerate(read.containers):
        for at, port in enumerate(container.ports):
            if port.host_port not in (0, port.container_port):
                path = f"{where}.containers[{number}].ports[{at}].hostPort"
                raise bad_value(path, port.host_port, expected("equal-containerport-hostnetwork-true"))
        ports = tuple(replace(port, host_port=port.container_port) for port in container.ports)
        containers.append(replace(container, ports=ports))
    return replace(read, containers=tuple(containers))


def _template(read: PodTemplate, where: str, written: Document) -> PodTemplate:
    """Validate a template. Its workload checks the mounts, because a StatefulSet adds volumes."""
    check_containers(read.metadata.annotations, read.spec, f"{where}.metadata.annotations")
    return read


def _pod(read: Pod, where: str, written: Document) -> Pod:
    check_mounts(written["spec"], "spec")
    check_containers(read.metadata.annotations, read.spec, "metadata.annotations")
    return read


CHECKS: Checks = {
    Toleration: _toleration,
    PodClaim: _pod_claim,
    PodSpec: _pod_spec,
    PodTemplate: _template,
    Pod: _pod,
}

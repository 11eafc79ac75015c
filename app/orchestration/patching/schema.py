"""How each field of a built-in kind is merged.

Strategic merge patch and client-side apply follow a field's patch strategy. Server-side apply follows its list type and map
type. Both are published as `x-kubernetes-*` extensions in Kubernetes' OpenAPI document. Type names are those of
`known_fields.json`. A list that is not named here is replaced as a whole.
"""

from __future__ import annotations

from functools import cache
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.orchestration.manifests.strict import known_fields


class Schema(Struct, frozen=True):
    """The merge rules of one value.

    type: a type name, with the prefix `[]` for a list or `{}` for a map.
    patch_merge: a strategic merge patch merges this list; objects by `merge_key`, scalars by value.
    patch_replace: a strategic merge patch replaces this object.
    retain_keys: client-side apply clears the fields of this object, or of this list's items, that the manifest omits.
    list_keys: server-side apply identifies the items of this list by these fields, in alphabetical order.
    is_set: server-side apply identifies the items of this list by value.
    atomic: server-side apply treats this object as a single value.
    """

    type: str = "any"
    patch_merge: bool = False
    merge_key: str = ""
    patch_replace: bool = False
    retain_keys: bool = False
    list_keys: tuple[str, ...] = ()
    is_set: bool = False
    atomic: bool = False

    def declares(self, name: str) -> bool:
        """Return whether `name` is a declared field, as opposed to a map key or an unknown field."""
        return name in _fields(self.type)

    def field(self, name: str) -> Schema:
        """Return the schema of a field or map value."""
        if self.type.startswith("{}"):
            return _schema_of_type(self.type[2:])
        return _fields(self.type).get(name, UNTYPED)

    def item(self) -> Schema:
        """Return the schema of this list's items."""
        return _schema_of_type(self.type[2:], self.retain_keys) if self.type.startswith("[]") else UNTYPED


UNTYPED = Schema()
CUSTOM_RESOURCE = Schema("CustomResource")
"""Only the metadata of a custom resource is typed."""
KEY_DEFAULTS = {"protocol": "TCP"}
"""The values of list keys that an item may omit."""


def _keyed(merge_key: str, *more_keys: str, retain_keys: bool = False) -> Schema:
    list_keys = tuple(sorted((merge_key, *more_keys)))
    return Schema(patch_merge=True, merge_key=merge_key, list_keys=list_keys, retain_keys=retain_keys)


_CONTAINER = {
    "env": _keyed("name"),
    "ports": _keyed("containerPort", "protocol"),
    "volumeDevices": _keyed("devicePath"),
    "volumeMounts": _keyed("mountPath"),
}
_CONDITIONS = {"conditions": _keyed("type")}
_POLICY = {"matchConditions": _keyed("name"), "variables": _keyed("name")}
_SET = Schema(is_set=True)
_MERGED_SET = Schema(patch_merge=True, is_set=True)
_ATOMIC = Schema(atomic=True)

_RULES: dict[str, dict[str, Schema]] = {
    "V1APIServiceStatus": _CONDITIONS,
    "V1CSIDriverSpec": {"volumeLifecycleModes": _SET},
    "V1CSINodeSpec": {"drivers": _keyed("name")},
    "V1Container": _CONTAINER,
    "V1ContainerRestartRuleOnExitCodes": {"values": _SET},
    "V1ContainerStatus": {"allocatedResourcesStatus": _keyed("name"), "volumeMounts": _keyed("mountPath")},
    "V1DaemonSetStatus": _CONDITIONS,
    "V1DeploymentSpec": {"strategy": Schema(retain_keys=True)},
    "V1DeploymentStatus": _CONDITIONS,
    "V1Endpoint": {"addresses": _SET},
    "V1EphemeralContainer": _CONTAINER,
    "V1FlowSchemaStatus": _CONDITIONS,
    "V1JobStatus": _CONDITIONS,
    "V1MutatingWebhook": {"matchConditions": _keyed("name")},
    "V1MutatingWebhookConfiguration": {"webhooks": _keyed("name")},
    "V1NamespaceStatus": _CONDITIONS,
    "V1NodeSpec": {"podCIDRs": _MERGED_SET},
    "V1NodeStatus": {**_CONDITIONS, "addresses": _keyed("type")},
    "V1NonResourcePolicyRule": {"nonResourceURLs": _SET, "verbs": _SET},
    "V1ObjectMeta": {"finalizers": _MERGED_SET, "ownerReferences": _keyed("uid")},
    "V1PersistentVolumeClaimStatus": _CONDITIONS,
    "V1PersistentVolumeSpec": {"claimRef": Schema(atomic=False)},
    "V1PodDisruptionBudgetSpec": {"selector": Schema(patch_replace=True, atomic=True)},
    "V1PodDisruptionBudgetStatus": _CONDITIONS,
    "V1PodFailurePolicyOnExitCodesRequirement": {"values": _SET},
    "V1PodSpec": {
        "containers": _keyed("name"),
        "ephemeralContainers": _keyed("name"),
        "hostAliases": _keyed("ip"),
        "imagePullSecrets": _keyed("name"),
        "initContainers": _keyed("name"),
        "nodeSelector": _ATOMIC,
        "resourceClaims": _keyed("name", retain_keys=True),
        "schedulingGates": _keyed("name"),
        "topologySpreadConstraints": _keyed("topologyKey", "whenUnsatisfiable"),
        "volumes": _keyed("name", retain_keys=True),
    },
    "V1PodStatus": {
        **_CONDITIONS,
        "hostIPs": _keyed("ip"),
        "podIPs": _keyed("ip"),
        "resourceClaimStatuses": _keyed("name", retain_keys=True),
    },
    "V1PriorityLevelConfigurationStatus": _CONDITIONS,
    "V1ReplicaSetStatus": _CONDITIONS,
    "V1ReplicationControllerSpec": {"selector": _ATOMIC},
    "V1ReplicationControllerStatus": _CONDITIONS,
    "V1ResourceClaimStatus": {"reservedFor": _keyed("uid")},
    "V1ResourcePolicyRule": {"apiGroups": _SET, "namespaces": _SET, "resources": _SET, "verbs": _SET},
    "V1ResourceRequirements": {"claims": Schema(list_keys=("name",))},
    "V1Scheduling": {"nodeSelector": _ATOMIC},
    "V1ServiceAccount": {"secrets": _keyed("name")},
    "V1ServiceCIDRStatus": _CONDITIONS,
    "V1ServiceSpec": {"ports": _keyed("port", "protocol"), "selector": _ATOMIC},
    "V1ServiceStatus": _CONDITIONS,
    "V1StatefulSetStatus": _CONDITIONS,
    "V1ValidatingAdmissionPolicyBindingSpec": {"validationActions": _SET},
    "V1ValidatingAdmissionPolicySpec": _POLICY,
    "V1ValidatingWebhook": {"matchConditions": _keyed("name")},
    "V1ValidatingWebhookConfiguration": {"webhooks": _keyed("name")},
    "V2HorizontalPodAutoscalerStatus": _CONDITIONS,
}
_ATOMIC_TYPES = (
    "V1ConfigMapKeySelector",
    "V1CrossVersionObjectReference",
    "V1FileKeySelector",
    "V1LabelSelector",
    "V1LocalObjectReference",
    "V1MatchResources",
    "V1NodeSelector",
    "V1ObjectFieldSelector",
    "V1ObjectReference",
    "V1OwnerReference",
    "V1ParamKind",
    "V1ParamRef",
    "V1ResourceFieldSelector",
    "V1RoleRef",
    "V1ScopeSelector",
    "V1SecretKeySelector",
    "V1SecretReference",
    "V1ServiceBackendPort",
    "V1TypedLocalObjectReference",
    "V1Variable",
)
"""Atomic types that occur only inside atomic lists are left out."""


def schema_of(document: dict[str, Any], default: Schema = UNTYPED) -> Schema:
    """Return the schema for the document's apiVersion and kind, or `default` if the kind is not built in."""
    version, kind = document.get("apiVersion"), document.get("kind")
    if not isinstance(version, str) or not isinstance(kind, str):
        return default
    known = known_fields().kinds.get(f"{version} {kind}")
    return default if known is None else _schema_of_type(known.type)


def field_schema(type_name: str, field: str) -> Schema:
    """Return the merge rules of a field of a type in `known_fields.json`."""
    return _fields(type_name).get(field, UNTYPED)


@cache
def _schema_of_type(type_name: str, retain_keys: bool = False) -> Schema:
    return Schema(type_name, retain_keys=retain_keys, atomic=type_name in _ATOMIC_TYPES)


@cache
def _fields(type_name: str) -> dict[str, Schema]:
    if type_name == CUSTOM_RESOURCE.type:
        return {"metadata": _schema_of_type("V1ObjectMeta")}
    rules = _RULES.get(type_name, {})
    return {
        name: replace(rules[name], type=field_type) if name in rules else _schema_of_type(field_type)
        for name, field_type in known_fields().types.get(type_name, {}).items()
    }

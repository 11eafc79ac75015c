"""The fields and kinds that a `safe` prediction may rest on. Whatever is not listed as modelled or harmless is a gap.

A test compares these lists with the Kubernetes schema, so a new release's fields must be reviewed here.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from app.orchestration.objects.schema import known_fields


class Fields:
    """The fields of one Kubernetes type, as space-separated names.

    modelled: simulated, or checked by this package. Their own types are reviewed too.
    harmless: they and everything below them work alike on every node, and have no part in eviction.
    uncertain: they can keep a replacement from running, in a way that a dump does not show.
    """

    def __init__(self, modelled: str, harmless: str = "", uncertain: str = "") -> None:
        self.modelled, self.harmless = frozenset(modelled.split()), frozenset(harmless.split())
        self.uncertain = frozenset(uncertain.split())


OBJECT_TYPES = """
    V1Pod V1Deployment V1ReplicaSet V1ReplicationController V1StatefulSet V1DaemonSet V1Job V1CronJob V1Namespace
    V1PersistentVolumeClaim V1PersistentVolume V1PodDisruptionBudget V1ResourceQuota
""".split()
# Their attach limits, zones and node-side drivers are not simulated.
_LEGACY_VOLUMES = """
    awsElasticBlockStore azureDisk azureFile cephfs cinder fc flexVolume flocker gcePersistentDisk glusterfs iscsi
    photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume
"""
_TERMS = "preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution"
_IDENTITY = "runAsGroup runAsNonRoot runAsUser seLinuxOptions windowsOptions"

FIELDS: dict[str, Fields] = {
    # A status describes the past. The import restores from it what the controllers cannot compute again.
    **dict.fromkeys(OBJECT_TYPES, Fields("apiVersion kind metadata spec", "status")),
    "V1ObjectMeta": Fields(
        "annotations deletionTimestamp finalizers labels name namespace ownerReferences",
        "creationTimestamp deletionGracePeriodSeconds generateName generation managedFields resourceVersion selfLink uid",
    ),
    "V1OwnerReference": Fields("apiVersion controller kind name", "blockOwnerDeletion uid"),
    "V1ServiceAccount": Fields(
        "apiVersion kind metadata", "automountServiceAccountToken imagePullSecrets secrets"
    ),
    "V1NamespaceSpec": Fields("", "finalizers"),
    # Pods
    "V1PodTemplateSpec": Fields("metadata spec"),
    "V1PodSpec": Fields(
        """affinity containers hostNetwork initContainers nodeName nodeSelector overhead preemptionPolicy priority
        priorityClassName resources restartPolicy schedulerName schedulingGates securityContext serviceAccount
        serviceAccountName terminationGracePeriodSeconds tolerations topologySpreadConstraints volumes hostUsers""",
        """activeDeadlineSeconds automountServiceAccountToken dnsConfig dnsPolicy enableServiceLinks ephemeralContainers
        hostAliases hostIPC hostPID hostname hostnameOverride imagePullSecrets os setHostnameAsFQDN shareProcessNamespace
        subdomain""",
        "readinessGates resourceClaims runtimeClassName schedulingGroup",
    ),
    "V1PodSchedulingGate": Fields("name"),
    "V1Container": Fields(
        "imagePullPolicy name ports resources restartPolicy securityContext",
        """args command env envFrom image lifecycle livenessProbe readinessProbe resizePolicy restartPolicyRules
        startupProbe stdin stdinOnce terminationMessagePath terminationMessagePolicy tty volumeDevices volumeMounts
        workingDir""",
    ),
    "V1ContainerPort": Fields("containerPort hostIP hostPort protocol", "name"),
    "V1ResourceRequirements": Fields("limits requests", uncertain="claims"),
    "V1PodSecurityContext": Fields(
        "appArmorProfile seccompProfile sysctls",
        f"{_IDENTITY} fsGroup fsGroupChangePolicy seLinuxChangePolicy supplementalGroups",
        "supplementalGroupsPolicy",
    ),
    "V1SecurityContext": Fields(
        "appArmorProfile seccompProfile",
        f"{_IDENTITY} allowPrivilegeEscalation capabilities privileged procMount readOnlyRootFilesystem",
    ),
    **dict.fromkeys(("V1AppArmorProfile", "V1SeccompProfile"), Fields("", "type", "localhostProfile")),
    "V1Sysctl": Fields("name", "value"),
    # Placement
    "V1Affinity": Fields("nodeAffinity podAffinity podAntiAffinity"),
    **dict.fromkeys(("V1NodeAffinity", "V1PodAffinity", "V1PodAntiAffinity"), Fields(_TERMS)),
    "V1PreferredSchedulingTerm": Fields("preference weight"),
    "V1NodeSelector": Fields("nodeSelectorTerms"),
    "V1NodeSelectorTerm": Fields("matchExpressions matchFields"),
    **dict.fromkeys(
        ("V1NodeSelectorRequirement", "V1LabelSelectorRequirement"), Fields("key operator values")
    ),
    "V1WeightedPodAffinityTerm": Fields("podAffinityTerm weight"),
    "V1PodAffinityTerm": Fields(
        "labelSelector matchLabelKeys mismatchLabelKeys namespaceSelector namespaces topologyKey"
    ),
    "V1LabelSelector": Fields("matchExpressions matchLabels"),
    "V1Toleration": Fields("effect key operator tolerationSeconds value"),
    "V1TopologySpreadConstraint": Fields(
        "labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy topologyKey whenUnsatisfiable"
    ),
    # Storage
    "V1Volume": Fields(
        "csi ephemeral hostPath name persistentVolumeClaim",
        "configMap downwardAPI emptyDir nfs projected secret",
        f"{_LEGACY_VOLUMES} gitRepo image",
    ),
    "V1HostPathVolumeSource": Fields("path type"),
    "V1CSIVolumeSource": Fields("driver", "fsType nodePublishSecretRef readOnly volumeAttributes"),
    "V1PersistentVolumeClaimVolumeSource": Fields("claimName", "readOnly"),
    "V1EphemeralVolumeSource": Fields("volumeClaimTemplate"),
    "V1PersistentVolumeClaimTemplate": Fields("metadata spec"),
    "V1PersistentVolumeClaimSpec": Fields(
        "accessModes resources selector storageClassName volumeMode volumeName",
        uncertain="dataSource dataSourceRef volumeAttributesClassName",
    ),
    "V1VolumeResourceRequirements": Fields("requests", "limits"),
    "V1PersistentVolumeSpec": Fields(
        "accessModes capacity csi hostPath nodeAffinity storageClassName volumeMode",
        "claimRef local mountOptions nfs persistentVolumeReclaimPolicy volumeAttributesClassName",
        _LEGACY_VOLUMES,
    ),
    "V1CSIPersistentVolumeSource": Fields(
        "driver volumeHandle",
        """controllerExpandSecretRef controllerPublishSecretRef fsType nodeExpandSecretRef nodePublishSecretRef
        nodeStageSecretRef readOnly volumeAttributes""",
    ),
    "V1VolumeNodeAffinity": Fields("required"),
    # Owners. A rollout in progress is a gap of the import, so update strategies do not matter here.
    "V1DeploymentSpec": Fields(
        "minReadySeconds paused replicas selector",
        "progressDeadlineSeconds revisionHistoryLimit strategy template",
    ),
    **dict.fromkeys(
        ("V1ReplicaSetSpec", "V1ReplicationControllerSpec"),
        Fields("minReadySeconds replicas selector template"),
    ),
    "V1StatefulSetSpec": Fields(
        "minReadySeconds ordinals podManagementPolicy replicas selector template",
        "persistentVolumeClaimRetentionPolicy revisionHistoryLimit serviceName updateStrategy volumeClaimTemplates",
    ),
    "V1StatefulSetOrdinals": Fields("start"),
    "V1DaemonSetSpec": Fields("minReadySeconds selector template", "revisionHistoryLimit updateStrategy"),
    "V1JobSpec": Fields(
        """backoffLimit backoffLimitPerIndex completionMode completions maxFailedIndexes parallelism podFailurePolicy
        podReplacementPolicy suspend template""",
        "manualSelector selector successPolicy ttlSecondsAfterFinished",
        "activeDeadlineSeconds managedBy",
    ),
    "V1PodFailurePolicy": Fields("rules"),
    # Only the program knows how it exits on SIGTERM.
    "V1PodFailurePolicyRule": Fields("action onPodConditions", uncertain="onExitCodes"),
    "V1PodFailurePolicyOnPodConditionsPattern": Fields("status type"),
    "V1CronJobSpec": Fields(
        "",
        """concurrencyPolicy failedJobsHistoryLimit jobTemplate schedule startingDeadlineSeconds
        successfulJobsHistoryLimit suspend timeZone""",
    ),
    # Budgets and quotas
    "V1PodDisruptionBudgetSpec": Fields("maxUnavailable minAvailable selector unhealthyPodEvictionPolicy"),
    "V1ResourceQuotaSpec": Fields("hard scopeSelector scopes"),
    "V1ScopeSelector": Fields("matchExpressions"),
    "V1ScopedResourceSelectorRequirement": Fields("operator scopeName values"),
}

PORTABLE_VALUES: dict[tuple[str, str], tuple[object, ...]] = {
    ("V1Container", "imagePullPolicy"): ("Always", "IfNotPresent"),
    ("V1HostPathVolumeSource", "type"): ("DirectoryOrCreate", "FileOrCreate"),
    ("V1PodSpec", "hostUsers"): (True,),
    ("V1Sysctl", "name"): (
        "kernel.shm_rmid_forced",
        "net.ipv4.ip_local_port_range",
        "net.ipv4.ip_unprivileged_port_start",
        "net.ipv4.ping_group_range",
        "net.ipv4.tcp_syncookies",
    ),
}
"""With any other value, these fields need something that the next node may lack."""
UNCERTAIN_ANNOTATIONS = frozenset(
    """k8s.v1.cni.cncf.io/networks openshift.io/node-selector scheduler.alpha.kubernetes.io/defaultTolerations
    scheduler.alpha.kubernetes.io/node-selector scheduler.alpha.kubernetes.io/tolerationsWhitelist
    kubernetes.io/enforce-mountable-secrets""".split()
)

KINDS = Fields(
    """CSIDriver CSINode ConfigMap CronJob DaemonSet Deployment Job LimitRange MutatingAdmissionPolicy
    MutatingAdmissionPolicyBinding MutatingWebhookConfiguration Namespace Node PersistentVolume PersistentVolumeClaim Pod
    PodDisruptionBudget PriorityClass ReplicaSet ReplicationController ResourceQuota Secret Service ServiceAccount
    StatefulSet StorageClass ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration""",
    """APIService Binding CertificateSigningRequest ClusterRole ClusterRoleBinding ClusterTrustBundle ControllerRevision
    CustomResourceDefinition EndpointSlice Endpoints Event FlowSchema HorizontalPodAutoscaler IPAddress Ingress IngressClass
    Lease LeaseCandidate LocalSubjectAccessReview NetworkPolicy PodCertificateRequest PodTemplate PriorityLevelConfiguration
    Role RoleBinding SelfSubjectAccessReview SelfSubjectReview SelfSubjectRulesReview ServiceCIDR StorageVersion
    StorageVersionMigration SubjectAccessReview TokenReview VolumeAttachment"""
    # These matter only to pods with a field that is a gap anyway.
    """ CSIStorageCapacity DeviceClass DeviceTaintRule PodGroup ResourceClaim ResourceClaimTemplate
    ResourcePoolStatusRequest ResourceSlice RuntimeClass VolumeAttributesClass Workload""",
)
"""The built-in kinds."""
HARMLESS_GROUPS = frozenset(
    """acme.cert-manager.io argoproj.io bitnami.com cert-manager.io cilium.io crd.projectcalico.org external-secrets.io
    gateway.networking.k8s.io helm.cattle.io helm.toolkit.fluxcd.io k3s.cattle.io keda.sh kustomize.toolkit.fluxcd.io
    metallb.io monitoring.coreos.com networking.istio.io security.istio.io snapshot.storage.k8s.io
    source.toolkit.fluxcd.io telemetry.istio.io traefik.containo.us traefik.io velero.io""".split()
)
"""API groups of custom resources that neither admit, place nor evict the pods of built-in workloads."""


def is_reviewed_kind(version: str, kind: str) -> bool:
    """Return whether objects of this kind are modelled or harmless."""
    group = version.rpartition("/")[0]
    built_in = "." not in group or f"{version} {kind}" in known_fields().kinds
    return kind in KINDS.modelled or kind in KINDS.harmless if built_in else group in HARMLESS_GROUPS


def uncertain_fields(value: Any, type_name: str, path: str = "") -> Iterator[str]:
    """Yield the path of every field that is set, and is neither modelled nor harmless."""
    if isinstance(value, list):
        for item in value:
            yield from uncertain_fields(item, type_name, path)
    if not isinstance(value, dict) or type_name not in FIELDS:
        return
    fields = FIELDS[type_name]
    for name, item in value.items():
        if name in fields.harmless or item in (None, "", []):
            continue
        if name not in fields.modelled:
            yield path + name
        elif item not in PORTABLE_VALUES.get((type_name, name), (item,)):
            yield f"{path}{name}: {item}"
        elif name == "annotations" and isinstance(item, dict):
            yield from (f"{path}{name}[{key}]" for key in item if key in UNCERTAIN_ANNOTATIONS and item[key])
        else:
            inner = known_fields().types[type_name][name].removeprefix("[]")
            yield from uncertain_fields(item, inner, f"{path}{name}.")

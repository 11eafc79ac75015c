# Valid objects for api.py, which mutates each of their fields. An object is named after what it covers.
- apiVersion: v1
  kind: Pod
  metadata:
    name: basics
    labels: {app: web}
    annotations: {note: text}
    finalizers: [example.test/hold]
  spec:
    restartPolicy: OnFailure
    terminationGracePeriodSeconds: 10
    activeDeadlineSeconds: 100
    hostname: host
    subdomain: sub
    schedulerName: other
    nodeName: n1
    enableServiceLinks: false
    imagePullSecrets: [{name: registry}]
    os: {name: linux}
    initContainers: [{name: init, image: busybox}]
    containers:
      - name: main
        image: nginx:1
        imagePullPolicy: Never
        command: [run]
        workingDir: /srv
        terminationMessagePolicy: FallbackToLogsOnError
        terminationMessagePath: /message
        ports: [{name: http, containerPort: 80, hostPort: 8080, protocol: UDP}, {containerPort: 81, hostPort: 8081}]
        resources: {requests: {cpu: "0.1", memory: 0.5Gi}, limits: {cpu: 2000m, memory: 1024Mi, example.test/dongle: "1"}}
- apiVersion: v1
  kind: Pod
  metadata: {name: environment}
  spec:
    containers:
      - name: main
        image: nginx:latest
        env:
          - {name: A, value: a}
          - {name: B, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
          - {name: C, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1m}}}
          - {name: D, valueFrom: {configMapKeyRef: {name: config, key: key, optional: true}}}
          - {name: E, valueFrom: {secretKeyRef: {name: secret, key: key}}}
          - {name: F, valueFrom: {fieldRef: {fieldPath: "metadata.labels['app']"}}}
        envFrom: [{prefix: P_, configMapRef: {name: config}}, {secretRef: {name: secret}}]
- apiVersion: v1
  kind: Pod
  metadata: {name: probes}
  spec:
    initContainers: [{name: sidecar, image: "proxy:1", restartPolicy: Always, startupProbe: {grpc: {port: 90}}}]
    containers:
      - name: main
        image: registry.test:5000/nginx
        livenessProbe:
          httpGet: {path: /live, port: 80, scheme: HTTPS, httpHeaders: [{name: X-Probe, value: a}]}
          initialDelaySeconds: 1
          timeoutSeconds: 2
          periodSeconds: 3
          successThreshold: 1
          failureThreshold: 4
          terminationGracePeriodSeconds: 5
        readinessProbe: {tcpSocket: {port: http}, timeoutSeconds: 2, periodSeconds: 3, successThreshold: 2, failureThreshold: 4}
        startupProbe: {exec: {command: [check]}, successThreshold: 1}
        lifecycle: {postStart: {httpGet: {port: 80}}, preStop: {sleep: {seconds: 5}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: security}
  spec:
    shareProcessNamespace: true
    dnsPolicy: None
    dnsConfig: {nameservers: [192.0.2.1], searches: [example.test], options: [{name: ndots, value: "2"}]}
    hostAliases: [{ip: 192.0.2.2, hostnames: [db.test]}]
    securityContext:
      runAsUser: 1000
      runAsGroup: 1000
      fsGroup: 1000
      supplementalGroups: [5]
      fsGroupChangePolicy: OnRootMismatch
      supplementalGroupsPolicy: Strict
      seccompProfile: {type: Localhost, localhostProfile: profile.json}
      sysctls: [{name: kernel.shm_rmid_forced, value: "1"}]
    containers:
      - name: main
        image: nginx:1
        securityContext:
          runAsUser: 1000
          runAsGroup: 1000
          allowPrivilegeEscalation: false
          procMount: Default
          capabilities: {drop: [ALL]}
          appArmorProfile: {type: Localhost, localhostProfile: profile}
          seccompProfile: {type: RuntimeDefault}
- apiVersion: v1
  kind: Pod
  metadata: {name: volumes}
  spec:
    containers:
      - name: main
        image: nginx:1
        volumeMounts: [{name: scratch, mountPath: /a, subPath: sub, mountPropagation: None, readOnly: true, recursiveReadOnly: Enabled}]
    volumes:
      - {name: scratch, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
      - {name: host, hostPath: {path: /data, type: Directory}}
      - {name: config, configMap: {name: config, defaultMode: 256, items: [{key: a, path: a, mode: 256}]}}
      - {name: secret, secret: {secretName: secret, defaultMode: 256}}
      - {name: claim, persistentVolumeClaim: {claimName: claim}}
      - {name: nfs, nfs: {server: files.test, path: /export}}
      - {name: csi, csi: {driver: example.test}}
- apiVersion: v1
  kind: Pod
  metadata: {name: projections}
  spec:
    containers: [{name: main, image: "nginx:1"}]
    volumes:
      - name: downward
        downwardAPI:
          items:
            - {path: labels, fieldRef: {fieldPath: metadata.labels}}
            - {path: cpu, resourceFieldRef: {containerName: main, resource: limits.cpu, divisor: "1"}}
      - name: projected
        projected:
          sources:
            - serviceAccountToken: {path: token, expirationSeconds: 700}
            - configMap: {name: config, items: [{key: a, path: a}]}
            - secret: {name: secret}
      - name: ephemeral
        ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: placement}
  spec:
    containers: [{name: main, image: "nginx:1"}]
    nodeSelector: {disk: ssd}
    tolerations: [{key: dedicated, operator: Equal, value: web, effect: NoExecute, tolerationSeconds: 5}]
    topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, minDomains: 2, nodeTaintsPolicy: Honor, labelSelector: {matchLabels: {app: web}}}
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [a]}]}]
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 5, podAffinityTerm: {topologyKey: zone, namespaces: [default], labelSelector: {matchLabels: {app: web}}}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    minReadySeconds: 5
    revisionHistoryLimit: 3
    progressDeadlineSeconds: 60
    paused: true
    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 10%}}
    selector: &selector {matchLabels: {app: web}}
    template: &template
      metadata: {labels: {app: web, tier: front}}
      spec: {containers: [{name: main, image: "nginx:1"}]}
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {name: web}
  spec: {replicas: 2, selector: {matchExpressions: [{key: app, operator: In, values: [web]}]}, template: *template}
- apiVersion: v1
  kind: ReplicationController
  metadata: {name: web}
  spec: {replicas: 2, selector: {app: web}, template: *template}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec:
    revisionHistoryLimit: 3
    updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 2}}
    selector: *selector
    template: *template
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    replicas: 2
    podManagementPolicy: Parallel
    ordinals: {start: 1}
    updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1}}
    persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
    selector: *selector
    template: *template
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
- apiVersion: batch/v1
  kind: Job
  metadata: {name: work}
  spec:
    completions: 3
    parallelism: 2
    completionMode: Indexed
    backoffLimit: 2
    activeDeadlineSeconds: 60
    ttlSecondsAfterFinished: 60
    podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {containerName: main, operator: In, values: [42]}}]}
    template: &once
      spec: {restartPolicy: Never, containers: [{name: main, image: "nginx:1"}]}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: nightly}
  spec:
    schedule: 0 0 1 1 *
    timeZone: Etc/UTC
    concurrencyPolicy: Forbid
    startingDeadlineSeconds: 60
    suspend: true
    successfulJobsHistoryLimit: 2
    failedJobsHistoryLimit: 2
    jobTemplate: {spec: {template: *once}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: web}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
    minReplicas: 2
    maxReplicas: 5
    metrics:
      - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
      - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "10"}}}
    behavior: {scaleDown: {stabilizationWindowSeconds: 60, selectPolicy: Min, policies: [{type: Pods, value: 1, periodSeconds: 30}]}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: web}
  spec: {minAvailable: 50%, selector: *selector, unhealthyPodEvictionPolicy: AlwaysAllow}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: config}
  data: {key: value}
  binaryData: {key2: YQ==}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: frozen}
  immutable: true
  data: {key: value}
- apiVersion: v1
  kind: Secret
  metadata: {name: tls}
  type: kubernetes.io/tls
  data: {tls.crt: YQ==, tls.key: YQ==}
- apiVersion: v1
  kind: Secret
  metadata: {name: login}
  type: kubernetes.io/basic-auth
  immutable: true
  data: {username: YQ==}
- apiVersion: v1
  kind: Secret
  metadata: {name: registry}
  type: kubernetes.io/dockerconfigjson
  data: {.dockerconfigjson: e30=}
- apiVersion: v1
  kind: Secret
  metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
  type: kubernetes.io/service-account-token
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: fast
    volumeMode: Block
    resources: {requests: {storage: 1.5Gi}}
    dataSource: {kind: PersistentVolumeClaim, name: other}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: local}
  spec:
    capacity: {storage: 1Gi}
    accessModes: [ReadWriteOnce]
    storageClassName: fast
    volumeMode: Block
    persistentVolumeReclaimPolicy: Delete
    local: {path: /data}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: Exists}]}]}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: csi}
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], csi: {driver: example.test, volumeHandle: one, fsType: ext4}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: host}
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: fast}
  provisioner: example.test/disk
  parameters: {type: ssd}
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
  allowVolumeExpansion: true
  allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a]}]}]
- apiVersion: scheduling.k8s.io/v1
  kind: PriorityClass
  metadata: {name: high}
  value: 100
  preemptionPolicy: Never
- apiVersion: v1
  kind: Namespace
  metadata: {name: team}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: shop}
  spec:
    ingressClassName: nginx
    defaultBackend: {resource: {apiGroup: example.test, kind: Bucket, name: assets}}
    tls: [{hosts: [shop.test], secretName: tls}]
    rules:
      - host: "*.shop.test"
        http:
          paths:
            - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
            - {path: /a, pathType: ImplementationSpecific, backend: {service: {name: web, port: {name: http}}}}
- apiVersion: networking.k8s.io/v1
  kind: IngressClass
  metadata: {name: nginx}
  spec: {controller: example.test/ingress, parameters: {kind: Settings, name: one, scope: Namespace, namespace: default}}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: web}
  spec:
    podSelector: *selector
    policyTypes: [Ingress, Egress]
    ingress:
      - from: [{namespaceSelector: {matchExpressions: [{key: team, operator: In, values: [a]}]}}]
        ports: [{port: http, protocol: UDP}]
    egress:
      - to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/28]}}]
        ports: [{port: 53, endPort: 54}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: reader}
  rules: [{apiGroups: [apps], resources: [deployments], resourceNames: [web], verbs: [get]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: health}
  rules: [{nonResourceURLs: [/healthz], verbs: [get]}]
  aggregationRule: {clusterRoleSelectors: [*selector]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: reader}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
  subjects: [{kind: User, name: ada, apiGroup: rbac.authorization.k8s.io}, {kind: ServiceAccount, name: robot}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: health}
  roleRef: {kind: ClusterRole, name: health}
  subjects: [{kind: Group, name: staff}, {kind: ServiceAccount, name: robot, namespace: default}]
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {name: lock}
  spec: {holderIdentity: a, leaseDurationSeconds: 15, leaseTransitions: 1, renewTime: "2026-01-01T00:00:00.000000Z"}
- apiVersion: node.k8s.io/v1
  kind: RuntimeClass
  metadata: {name: sandbox}
  handler: runsc
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: policy}
  webhooks:
    - name: check.example.test
      admissionReviewVersions: [v1]
      sideEffects: None
      failurePolicy: Ignore
      matchPolicy: Exact
      timeoutSeconds: 5
      clientConfig: {service: {namespace: default, name: hook, path: /check, port: 8443}}
      rules: [{operations: [CREATE], apiGroups: [example.test], apiVersions: [v1], resources: [toys], scope: Namespaced}]
- apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    type: LoadBalancer
    clusterIP: 10.96.0.50
    selector: {app: web}
    ports: [{name: http, port: 80, targetPort: web, nodePort: 30050, protocol: UDP, appProtocol: http}]
    externalIPs: [192.0.2.1]
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Local
    loadBalancerSourceRanges: [192.0.2.0/24]
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}
- apiVersion: v1
  kind: Service
  metadata: {name: headless}
  spec: {clusterIP: None, publishNotReadyAddresses: true, ports: [{port: 80}]}
- apiVersion: v1
  kind: Service
  metadata: {name: alias}
  spec: {type: ExternalName, externalName: db.example.test}
- apiVersion: v1
  kind: Endpoints
  metadata: {name: external}
  subsets: [{addresses: [{ip: 192.0.2.1, hostname: db, nodeName: n1}], ports: [{port: 80, appProtocol: http}]}]
- apiVersion: v1
  kind: Node
  metadata: {name: n1}
  spec: {podCIDR: 192.0.2.0/24, taints: [{key: node.kubernetes.io/not-ready, value: a, effect: NoSchedule}]}
# These two come last, because they affect the admission of later objects.
- apiVersion: v1
  kind: LimitRange
  metadata: {name: limits}
  spec:
    limits:
      - {type: Container, min: {cpu: 100m}, max: {cpu: "2"}, default: {cpu: "1"}, defaultRequest: {cpu: 500m}, maxLimitRequestRatio: {cpu: "4"}}
      - {type: PersistentVolumeClaim, max: {storage: 1Gi}}
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: quota}
  spec: {hard: {pods: "10", requests.cpu: "1"}, scopes: [NotTerminating]}

## The import of a real cluster: what it drops, what it assumes, and what limits a prediction.

import-and-more = { $names } and { $more } more
import-in-file = { $path }: { $problem }
import-too-deep = it is nested too deeply
import-too-many-aliases = its aliases expand to too many values
import-not-objects = files without Kubernetes objects: { $names }

import-skipped-autoscaler = it would scale down without its original load
import-skipped-finished = it has ended
import-skipped-old-revision = it belongs to an older revision
import-skipped-terminating = it is being deleted
import-skipped-volume = its claim is not in the dump
import-skipped-driver = only synod predict uses this kind
import-skipped-kind = this kind is not simulated
import-skipped-field = only the field { $field }

import-assumed-no-budgets = The cluster has no PodDisruptionBudgets, since the dump has none.
import-assumed-missing-node = These nodes have pods but are not in the dump. They are added, full and cordoned: { $names }.
import-assumed-node-size = These nodes do not state their CPU or memory. The defaults are 4 CPUs and 8 GiB: { $names }.
import-assumed-pod-limit = These nodes do not state a pod limit, and get 110: { $names }.
import-assumed-node-ready = These nodes have no Ready condition, and count as ready: { $names }.
import-assumed-node-down = These nodes are unreachable, and stay down until you restart them: { $names }.
import-assumed-pending = These pods have no node, and are scheduled as soon as they fit: { $names }.
import-assumed-unready = These pods stay unready, but their replacements become ready: { $names }.
import-assumed-pod-ready = These pods do not state their readiness, and count as ready: { $names }.
import-assumed-not-evicted = These pods stay on their nodes, although a taint would evict them: { $names }.
import-assumed-scheduler = These schedulers are not simulated, so their new pods stay Pending: { $names }.
import-assumed-devices = The devices allocated to these pods are not restored: { $names }.
import-assumed-priority-class = These PriorityClasses are not in the dump, and are derived from their pods: { $names }.
import-assumed-replica-set = These ReplicaSets are not in the dump, and are derived from their Deployments or pods: { $names }.
import-assumed-standalone = These ReplicaSets have no Deployment in the dump, and keep their size: { $names }.
import-assumed-not-replaced = These owners are missing or not simulated, so their pods are not replaced: { $names }.
import-assumed-creates-pods = These workloads have fewer pods in the dump than they want, and create the rest: { $names }.
import-assumed-revision = These workloads are being updated. All their pods count as up to date: { $names }.
import-assumed-rollout = The rollouts of these Deployments wait until you change their spec: { $names }.
import-assumed-job = These Jobs run until you stop them: { $names }.
import-assumed-suspended = These CronJobs are suspended: { $names }.
import-assumed-no-deadline = The deadlines of these objects are removed: { $names }.
import-assumed-claim = These claims are not in the dump, and count as bound: { $names }.
import-assumed-volume-anywhere = The volumes of these claims are not in the dump. Every node can use them: { $names }.
import-assumed-volume-by-driver = The volumes of these claims are not in the dump. They are tied to their present node or zone, as is usual for their driver: { $names }.
import-assumed-storage-class = These StorageClasses are not in the dump, so new claims may behave differently: { $names }.
import-assumed-attach-limits = Nodes can attach any number of volumes, since the dump has no CSINodes.
import-assumed-namespace = These namespaces are not in the dump, and are created without labels: { $names }.
import-assumed-injected = New pods of these workloads get the containers that were injected into their present pods: { $names }.

import-redacted = Objects from a real cluster may hold credentials, so values such as variables and arguments were replaced by placeholders. To keep them, remove metadata.uid.
import-replaced-line = Replaced by placeholders: { $values }
import-replaced = { $group ->
    [env] Values of environment variables
    [command] Commands and arguments, including those of probes and hooks
    [request] Paths and header values of HTTP probes and hooks
    [data] Values of ConfigMaps
    [annotation] Values of annotations
    [volume] Options and addresses of volumes and storage classes
    [message] Status messages and descriptions
    [custom] Text in custom resources
   *[other] Other text, such as webhook URLs and policy expressions
  } ({ $count })

import-lacks-pods = pods that { $name } reports
import-lacks-any-pod = running Pods

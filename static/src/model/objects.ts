/**
 * Converts Pods, Jobs and Nodes from their Kubernetes API form into what the panels need.
 *
 * Quantities: https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/
 */
import { at, byName, memoizeByKinds, list, number, record, text, type Entities, type Fields } from './state';

export interface Pod {
  id: string;
  name: string;
  job: string;
  node: string;
  phase: string;
  /** The Kubernetes reason why the pod is pending or failed. */
  reason: string;
  message: string;
  sinceUs: number;
  priority: number;
  cpuMilli: number;
  memoryMib: number;
  /** Thousandths of a GPU. */
  gpuMilli: number;
  index: number | undefined;
  deleting: boolean;
  /** As shown by `kubectl get pods`: "Running", "CrashLoopBackOff", "Init:0/1", "Terminating", ... */
  status: string;
  ready: boolean;
  restarts: number;
  /** A waiting container's message, such as "back-off 20s restarting failed container=...", or "". */
  waitingMessage: string;
  /** The owning controller, such as `Job/pi`, or "" for a bare pod. */
  owner: string;
}

export interface Job {
  id: string;
  /** `Job`, another controller's kind, or "" for pods that only share a name. */
  kind: string;
  name: string;
  completions: number;
  /** The number of succeeded pods or, for a long-running workload, of ready pods. */
  succeeded: number;
  serving: boolean;
  failed: number;
  running: number;
  waiting: number;
  state: 'open' | 'complete' | 'failed';
  result: unknown;
}

const QUANTITY = /^\+?(\d+\.?\d*|\.\d+)(?:([eE][+-]?\d{1,2})|([numkMGTPE]|[KMGTPE]i))?$/;
const DECIMAL: Readonly<Record<string, number>> = { n: -9, u: -6, m: -3, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 };
const BINARY = 'KMGTPE';

/** Parse a quantity into units of `10 ** -finer`, or return 0 if it is invalid. The server accepts the same syntax. */
function parseQuantity(quantity: unknown, decimals = 0): number {
  const [, digits, exponent, unit = ''] = QUANTITY.exec(typeof quantity === 'number' ? String(quantity) : text(quantity)) ?? [];
  if (digits === undefined) return 0;
  const power = decimals + (exponent === undefined ? (DECIMAL[unit] ?? 0) : Number(exponent.slice(1)));
  return Number(`${digits}e${power}`) * (unit.endsWith('i') ? 1024 ** (BINARY.indexOf(unit.charAt(0)) + 1) : 1);
}

/** `"500m"`, `"2"`, 2 -> millicores, rounded up. */
export const cpuMilli = (quantity: unknown): number => Math.ceil(parseQuantity(quantity, 3));

/** `"256Mi"`, `"1Gi"`, `"1000000"` (bytes) -> mebibytes. */
export const memoryMib = (quantity: unknown): number => parseQuantity(quantity) / 1024 ** 2;

function requests(spec: Fields): { cpuMilli: number; memoryMib: number; gpuMilli: number } {
  let cpu = 0;
  let memory = 0;
  let gpu = 0;
  for (const container of list(spec.containers)) {
    const requested = at(container, 'resources', 'requests');
    cpu += cpuMilli(record(requested).cpu);
    memory += memoryMib(record(requested).memory);
    gpu += cpuMilli(record(requested)['nvidia.com/gpu']);
  }
  return { cpuMilli: cpu, memoryMib: memory, gpuMilli: gpu };
}

function conditionOf(object: Fields, type: string): Fields | undefined {
  const found = list(at(object, 'status', 'conditions')).find((condition) => record(condition).type === type);
  return found === undefined ? undefined : record(found);
}

/** The job a pod belongs to, or "". */
function ownerOf(metadata: Fields): string {
  const owner = list(metadata.ownerReferences).find((reference) => record(reference).kind === 'Job');
  if (owner !== undefined) return text(record(owner).name);
  const labels = record(metadata.labels);
  return text(labels['batch.kubernetes.io/job-name']) || text(labels['job-name']);
}

function indexOf(metadata: Fields): number | undefined {
  const annotation = record(metadata.annotations)['batch.kubernetes.io/job-completion-index'];
  return annotation === undefined ? undefined : Number(annotation);
}

/** A cache of parsed pods. It stays valid because state objects are replaced, never mutated. */
const podCache = new WeakMap<Fields, Pod>();

export function podOf(id: string, object: Fields): Pod {
  let pod = podCache.get(object);
  if (pod === undefined) podCache.set(object, (pod = readPod(id, object)));
  return pod;
}

function readPod(id: string, object: Fields): Pod {
  const metadata = record(object.metadata);
  const spec = record(object.spec);
  const status = record(object.status);
  const unscheduled = conditionOf(object, 'PodScheduled');
  const pending = text(status.phase) === 'Pending' && unscheduled?.status === 'False';
  const containers = [...list(status.initContainerStatuses), ...list(status.containerStatuses)].map(record);
  return {
    id,
    name: text(metadata.name) || id,
    job: ownerOf(metadata),
    node: text(spec.nodeName),
    phase: text(status.phase) || 'Pending',
    reason: text(status.reason) || (pending ? text(unscheduled?.reason) : ''),
    message: text(status.message) || (pending ? text(unscheduled?.message) : ''),
    sinceUs: number(metadata.creationTimestamp),
    priority: number(spec.priority),
    ...requests(spec),
    index: indexOf(metadata),
    deleting: isDeleting(metadata),
    status: podStatus(object),
    ready: conditionOf(object, 'Ready')?.status === 'True',
    restarts: containers.reduce((sum, container) => sum + number(container.restartCount), 0),
    waitingMessage: containers.map((container) => text(at(container, 'state', 'waiting', 'message'))).find((message) => message !== '') ?? '',
    owner: controllerOf(metadata),
  };
}

const isDeleting = (metadata: Fields): boolean => metadata.deletionTimestamp !== undefined && metadata.deletionTimestamp !== null;

/** Return the controller from the owner references, such as `Job/pi`, or "". */
export function controllerOf(metadata: Fields): string {
  const owner = list(metadata.ownerReferences).map(record).find((reference) => reference.controller === true || reference.kind === 'Job');
  return owner === undefined ? '' : `${text(owner.kind)}/${text(owner.name)}`;
}

/**
 * The column STATUS of `kubectl get pods`.
 *
 * Source: kubernetes/kubernetes, pkg/printers/internalversion/printers.go, printPod.
 */
export function podStatus(object: Fields): string {
  const status = record(object.status);
  let display = text(status.reason) || text(status.phase) || 'Pending';
  if (conditionOf(object, 'PodScheduled')?.reason === 'SchedulingGated') display = 'SchedulingGated';
  const starting = initStatus(object);
  if (starting !== '') display = starting;
  else {
    let isRunning = false;
    for (const container of list(status.containerStatuses).map(record).toReversed()) {
      const stopped = containerReason(container);
      if (stopped !== '') display = stopped;
      else if (container.ready === true && at(container, 'state', 'running') !== undefined) isRunning = true;
    }
    if (display === 'Completed' && isRunning) display = conditionOf(object, 'Ready')?.status === 'True' ? 'Running' : 'NotReady';
  }
  if (!isDeleting(record(object.metadata))) return display;
  return status.reason === 'NodeLost' ? 'Unknown' : 'Terminating';
}

/** Return a container's waiting or termination reason, or "" while it is running. */
function containerReason(container: Fields): string {
  const waiting = text(at(container, 'state', 'waiting', 'reason'));
  const ended = at(container, 'state', 'terminated');
  if (ended === undefined || ended === null) return waiting;
  const { reason, signal, exitCode } = record(ended);
  return text(reason) || (number(signal) !== 0 ? `Signal:${number(signal)}` : `ExitCode:${number(exitCode)}`);
}

/** Return the status of the first unfinished init container ("Init:0/2", "Init:CrashLoopBackOff"), or "" if all are done. */
function initStatus(object: Fields): string {
  // A sidecar that stops after the containers does not decide the status.
  const containers = list(at(object, 'status', 'containerStatuses')).map(record);
  if (conditionOf(object, 'Initialized')?.status === 'True' && containers.some((container) => containerReason(container) !== '')) return '';
  const all = list(at(object, 'status', 'initContainerStatuses')).map(record);
  const sidecars = new Set(list(at(object, 'spec', 'initContainers')).map(record).filter((container) => container.restartPolicy === 'Always').map((container) => container.name));
  const index = all.findIndex((container) => {
    if (sidecars.has(container.name) && container.started === true) return false;
    const ended = at(container, 'state', 'terminated');
    return ended === undefined || ended === null || number(record(ended).exitCode) !== 0;
  });
  if (index < 0) return '';
  const state = containerReason(all[index]!);
  return state === '' || state === 'PodInitializing' ? `Init:${index}/${list(at(object, 'spec', 'initContainers')).length || all.length}` : `Init:${state}`;
}

export const podsOf: (state: Entities) => readonly Pod[] = memoizeByKinds(['Pod'], (state) => {
  const pods: Pod[] = [];
  for (const [id, object] of state.kind('Pod')) pods.push(podOf(id, object));
  return pods;
});

/** Count pods by phase. Terminating pods count as neither Running nor Pending, because they are being replaced. */
export function phasesOf(pods: readonly Pod[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { phase, deleting } of pods) if (!deleting || isFinished(phase)) counts[phase] = (counts[phase] ?? 0) + 1;
  return counts;
}

const isFinished = (phase: string): boolean => phase === 'Succeeded' || phase === 'Failed';

/** Controllers of long-running pods, whose progress is the number of ready pods. */
const SERVING: ReadonlySet<string> = new Set(['Deployment', 'ReplicaSet', 'ReplicationController', 'StatefulSet', 'DaemonSet']);

/**
 * Group the pods without a Job into Job-like families: by controller, or by name without its numeric suffix (as in a trace). `members`
 * maps each grouped pod's ID to its family's ID.
 */
export function familiesOf(state: Entities, pods: readonly Pod[], minSize = 3): { families: Job[]; members: ReadonlyMap<string, string> } {
  const families = new Map<string, Pod[]>();
  for (const pod of pods) {
    if (pod.job !== '') continue;
    const numbered = pod.owner === '' ? /^(.+)-\d+$/.exec(pod.name)?.[1] : undefined;
    const id = pod.owner !== '' ? `pods/${rootOf(state, pod)}` : numbered === undefined ? '' : `pods//${numbered}`;
    if (id === '') continue;
    const family = families.get(id);
    if (family === undefined) families.set(id, [pod]);
    else family.push(pod);
  }
  const found = [...families].filter(([id, members]) => !id.startsWith('pods//') || members.length >= minSize);
  const members = new Map(found.flatMap(([id, all]) => all.map((pod): [string, string] => [pod.id, id])));
  return { families: found.map(([id, all]) => familyOf(id, all)).sort((a, b) => byName(a.name, b.name)), members };
}

/** Return a pod's top-level owner, skipping its ReplicaSet: `Deployment/default/web`. */
function rootOf(state: Entities, pod: Pod): string {
  const [kind = '', name = ''] = pod.owner.split('/');
  const namespace = pod.id.split('/')[0] ?? '';
  const parent = kind === 'ReplicaSet' ? controllerOf(record(state.get(kind, `${namespace}/${name}`)?.metadata)) : '';
  const [rootKind, rootName] = parent === '' ? [kind, name] : parent.split('/');
  return `${rootKind}/${namespace}/${rootName}`;
}

function familyOf(id: string, all: readonly Pod[]): Job {
  const [, kind = '', , name = ''] = id.split('/');
  const serving = SERVING.has(kind);
  // Terminating pods already have replacements, so do not count them as surplus replicas.
  const members = serving ? all.filter((pod) => !pod.deleting) : all;
  const phases = phasesOf(members);
  return {
    id,
    kind,
    name: name || id.slice('pods//'.length),
    completions: members.length,
    succeeded: serving ? members.filter((pod) => pod.ready).length : (phases.Succeeded ?? 0),
    serving,
    failed: phases.Failed ?? 0,
    running: phases.Running ?? 0,
    waiting: phases.Pending ?? 0,
    state: 'open',
    result: undefined,
  };
}

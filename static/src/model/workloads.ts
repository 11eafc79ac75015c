/**
 * Workloads as kubectl lists them: desired, ready and up-to-date counts, and related Events.
 *
 * As in the API, fields with default values are omitted on the wire.
 */
import { listText, plural, ui } from '../i18n';
import { at, byName, list, number, record, text, type Entities, type Fields } from './state';
import { controllerOf, cpuMilli, podsOf, type Pod } from './objects';

export type Kind =
  | 'Service'
  | 'Deployment'
  | 'StatefulSet'
  | 'DaemonSet'
  | 'ReplicaSet'
  | 'ReplicationController'
  | 'Job'
  | 'CronJob'
  | 'HorizontalPodAutoscaler'
  | 'PodDisruptionBudget'
  | 'PersistentVolumeClaim'
  | 'PersistentVolume';

export interface Condition {
  type: string;
  status: string;
  reason: string;
  message: string;
}

export interface Owned {
  kind: Kind;
  name: string;
  ready: number;
  desired: number;
  /** For a ReplicaSet: its revision and its template's images. */
  revision: string;
  images: string;
}

export interface Workload {
  id: string;
  kind: Kind;
  key: string;
  name: string;
  namespace: string;
  desired: number;
  ready: number;
  /** Pods with the newest template. Undefined for kinds without rollouts. */
  updated: number | undefined;
  summary: string;
  settled: boolean;
  paused: boolean;
  /** The supported actions. */
  scalable: boolean;
  rollable: boolean;
  pausable: boolean;
  /** The load in millicores: null if unset (each pod has its default usage), undefined if the kind has no load. */
  loadMilli: number | null | undefined;
  /** How often its spec has changed. */
  generation: number;
  conditions: Condition[];
  /** A Deployment's ReplicaSets or a CronJob's Jobs, newest first. */
  owned: Owned[];
  /** A PodDisruptionBudget's minAvailable or maxUnavailable rule, otherwise "". */
  rule: string;
  autoscaler: Autoscaler | undefined;
}

export interface Autoscaler {
  name: string;
  min: number;
  max: number;
  current: number;
  desired: number;
  /** `cpu 84 % of 50 %` */
  metrics: string[];
  conditions: Condition[];
}

export interface KubeEvent {
  id: string;
  reason: string;
  message: string;
  warning: boolean;
  source: string;
  count: number;
  lastUs: number;
  subject: string;
}

const KINDS: readonly Kind[] = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
  'HorizontalPodAutoscaler',
  'PodDisruptionBudget',
  'PersistentVolumeClaim',
  'PersistentVolume',
];
const SCALABLE: ReadonlySet<Kind> = new Set([
  'Deployment',
  'StatefulSet',
  'ReplicaSet',
  'ReplicationController',
]);
const ROLLABLE: ReadonlySet<Kind> = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);
const LOADED: ReadonlySet<Kind> = new Set([
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
]);
/** Kinds whose dependents can be orphaned on deletion. */
export const OWNERS: ReadonlySet<Kind> = new Set([
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
]);
/** The entity kinds that workload panels watch for changes. */
export const WATCHED: readonly string[] = [...KINDS, 'Event'];

const conditionsOf = (object: Fields): Condition[] =>
  list(at(object, 'status', 'conditions'))
    .map(record)
    .map((condition) => ({
      type: text(condition.type),
      status: text(condition.status),
      reason: text(condition.reason),
      message: text(condition.message),
    }));

interface Counts {
  desired: number;
  ready: number;
  updated: number | undefined;
  summary: string;
}

function countsOf(kind: Kind, object: Fields): Counts {
  const [spec, status] = [record(object.spec), record(object.status)];
  switch (kind) {
    case 'DaemonSet': {
      const desired = number(status.desiredNumberScheduled);
      return {
        desired,
        ready: number(status.numberReady),
        updated: number(status.updatedNumberScheduled),
        summary: ui('workload-daemons', { nodes: desired }),
      };
    }
    case 'Job':
      return {
        desired: number(spec.completions, 1),
        ready: number(status.succeeded),
        updated: undefined,
        summary: ui('workload-job', { active: number(status.active), failed: number(status.failed) }),
      };
    case 'CronJob': {
      const active = list(status.active).length;
      return {
        desired: active,
        ready: active,
        updated: undefined,
        summary: ui('workload-cron', {
          schedule: text(spec.schedule),
          suspended: spec.suspend === true ? 'yes' : '',
        }),
      };
    }
    case 'HorizontalPodAutoscaler':
      return {
        desired: number(status.desiredReplicas),
        ready: number(status.currentReplicas),
        updated: undefined,
        summary: ui('workload-hpa', {
          target: `${text(at(spec, 'scaleTargetRef', 'kind'))} ${text(at(spec, 'scaleTargetRef', 'name'))}`,
        }),
      };
    case 'PodDisruptionBudget':
      return {
        desired: number(status.desiredHealthy),
        ready: number(status.currentHealthy),
        updated: undefined,
        summary: ui('workload-pdb', { allowed: number(status.disruptionsAllowed) }),
      };
    case 'PersistentVolumeClaim': {
      const summary = ui('claim-summary', {
        size: text(at(spec, 'resources', 'requests', 'storage')),
        volume: text(spec.volumeName),
        of: text(spec.storageClassName),
      });
      return { desired: 1, ready: Number(status.phase === 'Bound'), updated: undefined, summary };
    }
    case 'PersistentVolume':
      return {
        desired: 1,
        ready: 1,
        updated: undefined,
        summary: ui('volume-summary', {
          size: text(at(spec, 'capacity', 'storage')),
          phase: text(status.phase).toLowerCase(),
          of: text(spec.storageClassName),
        }),
      };
    default:
      return {
        desired: number(spec.replicas, 1),
        ready: number(status.readyReplicas),
        updated:
          kind === 'ReplicaSet' || kind === 'ReplicationController'
            ? undefined
            : number(status.updatedReplicas),
        summary: '',
      };
  }
}

function autoscalerOf(object: Fields, key: string): Autoscaler {
  const [spec, status] = [record(object.spec), record(object.status)];
  const targets = list(spec.metrics).map((metric) => {
    const source = record(
      Object.values(record(metric)).find(
        (item) => typeof item === 'object' && item !== null && 'target' in item,
      ),
    );
    return { name: text(source.name) || text(at(source, 'metric', 'name')), target: record(source.target) };
  });
  const metrics = list(status.currentMetrics)
    .map(record)
    .map((now) => {
      const target = targets.find((item) => item.name === text(now.name))?.target;
      const utilization = typeof now.averageUtilization === 'number';
      const currentText = utilization
        ? `${number(now.averageUtilization)} %`
        : text(now.averageValue) || text(now.value);
      const targetText = utilization
        ? `${number(target?.averageUtilization)} %`
        : text(target?.averageValue) || text(target?.value);
      return ui('hpa-metric', { name: text(now.name), is: currentText, of: targetText });
    });
  return {
    name: text(at(object, 'metadata', 'name')) || key,
    min: number(spec.minReplicas, 1),
    max: number(spec.maxReplicas),
    current: number(status.currentReplicas),
    desired: number(status.desiredReplicas),
    metrics,
    conditions: conditionsOf(object),
  };
}

function ruleOf(spec: Fields): string {
  const count = (value: unknown): string =>
    typeof value === 'number' || typeof value === 'string' ? String(value) : '';
  const selector = Object.entries(record(at(spec, 'selector', 'matchLabels')))
    .map(([name, value]) => `${name}=${text(value)}`)
    .join(', ');
  return ui('pdb-rule', { min: count(spec.minAvailable), max: count(spec.maxUnavailable), selector });
}

function ownedOf(kind: Kind, key: string, object: Fields): Owned {
  const { desired, ready } = countsOf(kind, object);
  const metadata = record(object.metadata);
  return {
    kind,
    name: text(metadata.name) || key,
    ready,
    desired,
    revision: text(record(metadata.annotations)['deployment.kubernetes.io/revision']),
    images:
      kind === 'ReplicaSet'
        ? list(at(object, 'spec', 'template', 'spec', 'containers'))
            .map((item) => text(record(item).image))
            .join(', ')
        : '',
  };
}

function workloadOf(
  kind: Kind,
  key: string,
  object: Fields,
  owned: Owned[],
  autoscaler: Autoscaler | undefined,
): Workload {
  const metadata = record(object.metadata);
  const [spec, status] = [record(object.spec), record(object.status)];
  const { desired, ready, updated, summary } = countsOf(kind, object);
  const conditions = conditionsOf(object);
  const behind = SCALABLE.has(kind) && number(metadata.generation) > number(status.observedGeneration);
  const unsettled = behind || ready < desired || (updated !== undefined && updated < desired);
  const stuck = conditions.find(
    (condition) =>
      (condition.type === 'Progressing' && condition.status === 'False') ||
      (condition.type === 'ReplicaFailure' && condition.status === 'True'),
  );
  const done =
    kind === 'Job'
      ? conditions.find(
          (condition) =>
            condition.status === 'True' && (condition.type === 'Complete' || condition.type === 'Failed'),
        )
      : undefined;
  const paused = spec.paused === true || spec.suspend === true;
  const load = record(metadata.annotations)['sim/load'];
  return {
    id: `${kind}/${key}`,
    kind,
    key,
    name: text(metadata.name) || key,
    namespace: text(metadata.namespace) || 'default',
    desired,
    ready,
    updated,
    summary:
      stuck !== undefined
        ? `${stuck.reason}: ${stuck.message}`
        : done !== undefined
          ? done.type
          : paused
            ? ui('workload-paused')
            : summary || ui(unsettled ? 'workload-moves' : 'workload-settled'),
    settled: done !== undefined ? done.type === 'Complete' : !unsettled || kind === 'Job',
    paused,
    scalable: SCALABLE.has(kind),
    rollable: ROLLABLE.has(kind),
    pausable: kind === 'Deployment',
    loadMilli: LOADED.has(kind) ? (load === undefined ? null : cpuMilli(load)) : undefined,
    generation: number(metadata.generation),
    rule: kind === 'PodDisruptionBudget' ? ruleOf(spec) : '',
    conditions,
    owned,
    autoscaler,
  };
}

/** Describe a Service or a Job for its menu. Requests may go to a Service that no longer exists. */
export function objectOf(state: Entities, kind: Kind, key: string): Workload {
  const [namespace, name] = key.split('/');
  return workloadOf(kind, key, state.get(kind, key) ?? { metadata: { namespace, name } }, [], undefined);
}

export const isOpenJob = ({ kind, conditions }: Workload): boolean =>
  kind === 'Job' && !conditions.some(({ type, status }) => status === 'True' && type !== 'Suspended');

/** Return the top-level workloads, ordered by kind, each with the objects that it owns. */
export function workloads(state: Entities): Workload[] {
  const ownedBy = new Map<string, Owned[]>();
  for (const kind of ['ReplicaSet', 'Job'] as const) {
    for (const [key, object] of state.kind(kind)) {
      const owner = controllerOf(record(object.metadata));
      if (owner === '') continue;
      const [ownerKind, ownerName] = owner.split('/');
      const ownerId = `${ownerKind}/${text(at(object, 'metadata', 'namespace')) || 'default'}/${ownerName}`;
      ownedBy.set(ownerId, [ownedOf(kind, key, object), ...(ownedBy.get(ownerId) ?? [])]);
    }
  }
  const scalers = new Map<string, Autoscaler>();
  for (const [key, object] of state.kind('HorizontalPodAutoscaler')) {
    const target = record(at(object, 'spec', 'scaleTargetRef'));
    scalers.set(
      `${text(target.kind)}/${text(at(object, 'metadata', 'namespace')) || 'default'}/${text(target.name)}`,
      autoscalerOf(object, key),
    );
  }
  return KINDS.flatMap((kind) => {
    const found = [...state.kind(kind)].filter(([, object]) => controllerOf(record(object.metadata)) === '');
    // An autoscaler is shown with its target. It gets a row only if the target is missing.
    const topLevel = found.filter(([, object]) => {
      const target = record(at(object, 'spec', 'scaleTargetRef'));
      // A bound volume is shown in its claim's row.
      if (kind === 'PersistentVolume') return at(object, 'status', 'phase') !== 'Bound';
      return (
        kind !== 'HorizontalPodAutoscaler' ||
        state.get(
          text(target.kind),
          `${text(at(object, 'metadata', 'namespace')) || 'default'}/${text(target.name)}`,
        ) === undefined
      );
    });
    return topLevel
      .map(([key, object]) =>
        workloadOf(kind, key, object, ownedBy.get(`${kind}/${key}`) ?? [], scalers.get(`${kind}/${key}`)),
      )
      .sort((a, b) => byName(a.name, b.name));
  });
}

/** Return a predicate for whether a pod in the workload's namespace belongs to it. */
function memberOf(state: Entities, { kind, key, name, owned }: Workload): (pod: Pod) => boolean {
  if (kind === 'PodDisruptionBudget') {
    const protects = selectorOf(at(state.get(kind, key), 'spec', 'selector'));
    return (pod) => protects(record(at(state.get('Pod', pod.id), 'metadata', 'labels')));
  }
  if (kind === 'PersistentVolumeClaim') {
    return (pod) =>
      list(at(state.get('Pod', pod.id), 'spec', 'volumes')).some(
        (volume) => text(at(record(volume), 'persistentVolumeClaim', 'claimName')) === name,
      );
  }
  const owners = new Set([`${kind}/${name}`, ...owned.map((child) => `${child.kind}/${child.name}`)]);
  return (pod) => owners.has(pod.owner);
}

/**
 * Return a workload's pods, unhealthy ones first: those that it owns directly or indirectly, protects (a budget) or is mounted by (a
 * claim).
 */
export function podsOfWorkload(state: Entities, workload: Workload): Pod[] {
  const prefix = `${workload.namespace}/`;
  const isMember = memberOf(state, workload);
  const found = podsOf(state).filter((pod) => pod.id.startsWith(prefix) && isMember(pod));
  const healthRank = (pod: Pod): number =>
    Number(pod.ready) * 2 + Number(pod.status === 'Running' || pod.status === 'Completed');
  return found.sort((a, b) => healthRank(a) - healthRank(b) || byName(a.name, b.name));
}

/** Convert a LabelSelector to a predicate. A missing selector matches nothing, and an empty one matches everything. */
export function selectorOf(selector: unknown): (labels: Fields) => boolean {
  if (typeof selector !== 'object' || selector === null) return () => false;
  const exact = Object.entries(record(record(selector).matchLabels));
  const rules = list(record(selector).matchExpressions).map(record);
  return (labels) =>
    exact.every(([name, value]) => labels[name] === value) &&
    rules.every(({ key, operator, values }) => {
      const has = text(key) in labels;
      const within = has && list(values).includes(labels[text(key)]);
      if (operator === 'In') return within;
      if (operator === 'NotIn') return !within;
      return has === (operator === 'Exists');
    });
}

/** Pod Event reasons that are shown on the workload although they are not warnings. */
const NOTABLE_REASONS: ReadonlySet<string> = new Set([
  'Preempted',
  'Evicted',
  'Killing',
  'TaintManagerEviction',
  'Descheduled',
]);

/** Return up to `limit` Kubernetes Events that match `matches`, newest first. */
export function findEvents(
  state: Entities,
  matches: (subject: string, event: Fields) => boolean,
  limit: number,
): KubeEvent[] {
  const events: KubeEvent[] = [];
  for (const [id, event] of state.kind('Event')) {
    const involved = record(event.involvedObject);
    const namespace = text(involved.namespace);
    if (
      !matches(
        `${text(involved.kind)}/${namespace === '' ? '' : `${namespace}/`}${text(involved.name)}`,
        event,
      )
    )
      continue;
    events.push({
      id,
      reason: text(event.reason),
      message: text(event.message),
      warning: event.type === 'Warning',
      source: text(event.source),
      count: number(event.count, 1),
      lastUs: number(event.lastTimestamp),
      subject: `${text(involved.kind)} ${text(involved.name)}`,
    });
  }
  return events.sort((a, b) => b.lastUs - a.lastUs || byName(b.id, a.id)).slice(0, limit);
}

/** Return the Events of a workload, its dependents and its autoscaler, and the notable Events of its pods. */
export function workloadEvents(
  state: Entities,
  workload: Workload,
  pods: readonly Pod[],
  limit: number,
): KubeEvent[] {
  const { kind, name, namespace, owned, autoscaler } = workload;
  const subject = new Set([
    `${kind}/${namespace}/${name}`,
    ...owned.map((item) => `${item.kind}/${namespace}/${item.name}`),
  ]);
  if (autoscaler !== undefined) subject.add(`HorizontalPodAutoscaler/${namespace}/${autoscaler.name}`);
  const podKeys = new Set(kind === 'PodDisruptionBudget' ? [] : pods.map((pod) => `Pod/${pod.id}`));
  return findEvents(
    state,
    (of, event) =>
      subject.has(of) ||
      (podKeys.has(of) && (event.type === 'Warning' || NOTABLE_REASONS.has(text(event.reason)))),
    limit,
  );
}

/** Describe the effects of deleting a workload. */
export function deletionText(workload: Workload, pods: readonly Pod[]): string {
  const { kind, name, owned, autoscaler } = workload;
  if (kind === 'PodDisruptionBudget') return ui('delete-budget', { count: pods.length });
  if (kind === 'HorizontalPodAutoscaler') return ui('delete-autoscaler', { name });
  if (kind === 'PersistentVolumeClaim') return ui('delete-claim', { count: pods.length });
  const count = owned.length + pods.length;
  if (count === 0) return ui('delete-no-dependents');
  const what = [
    owned.length === 0 ? '' : plural(owned.length, owned[0]!.kind),
    pods.length === 0 ? '' : plural(pods.length, 'pod'),
  ];
  return ui('delete-dependents', {
    what: listText(what.filter((item) => item !== '')),
    count,
    scaler: autoscaler?.name ?? '',
  });
}

/** Return the screen reader text, such as `2 of 3 ready, 1 up to date`. */
export function screenReaderText(workload: Workload): string {
  return ui('workload-label', {
    kind: workload.kind,
    name: workload.name,
    ready: workload.ready,
    desired: workload.desired,
    updated: workload.updated === undefined ? '' : String(workload.updated),
    says: workload.summary,
  });
}

/** The facts about workloads that the stage does not draw: rollouts, ready counts, autoscalers and disruption budgets. */
import { ui } from '../../i18n';
import { podsOf } from '../../model/objects';
import { at, list, record, text, type Entities } from '../../model/state';
import { workloads, type Workload } from '../../model/workloads';

export interface Fact {
  text: string;
  bad: boolean;
}

const WORKLOADS_MAX = 3;

function rollout(state: Entities, workload: Workload): Fact {
  const { key, conditions, owned, desired, ready, updated = 0 } = workload;
  const containers = list(at(state.get('Deployment', key), 'spec', 'template', 'spec', 'containers'));
  const image = text(record(containers[0]).image);
  const stalled = conditions.some(({ reason }) => reason === 'ProgressDeadlineExceeded');
  const complete =
    updated === desired && ready === desired && owned.filter((one) => one.desired > 0).length <= 1;
  const code = stalled ? 'fact-rollout-stalled' : complete ? 'fact-rollout-complete' : 'fact-rollout';
  return { text: ui(code, { image, updated, ready, desired }), bad: stalled };
}

function progress(state: Entities, workload: Workload): Fact {
  const { kind, name, owned, ready, desired } = workload;
  if (kind === 'Deployment' && owned.length > 1) return rollout(state, workload);
  const code = kind === 'Job' ? 'fact-job' : ready > desired ? 'fact-too-many' : 'fact-ready';
  return { text: ui(code, { name, ready, desired }), bad: false };
}

function utilisation(state: Entities, { namespace, autoscaler }: Workload): string {
  if (autoscaler === undefined) return '';
  const scaler = state.get('HorizontalPodAutoscaler', `${namespace}/${autoscaler.name}`);
  const current = record(list(at(scaler, 'status', 'currentMetrics'))[0]).averageUtilization;
  const metric = list(at(scaler, 'spec', 'metrics'))[0];
  const target = at(metric, 'resource', 'target', 'averageUtilization');
  const isCpu = at(metric, 'resource', 'name') === 'cpu';
  if (isCpu && typeof current === 'number' && typeof target === 'number')
    return ui('fact-cpu', { current, target });
  return autoscaler.metrics[0] ?? '';
}

/** Return the scheduler's reason for the first pod that it could not place, without the part about preemption. */
function pendingReason(state: Entities): string {
  const pod = podsOf(state).find(
    ({ node, phase, deleting, message }) => node === '' && phase === 'Pending' && !deleting && message !== '',
  );
  return pod?.message.split('. ')[0]?.replace(/\.$/, '') ?? '';
}

function isActive({ kind, settled, ready, desired }: Workload): boolean {
  return kind === 'Job'
    ? !settled || ready < desired
    : ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind);
}

/** Return the facts, those of changing workloads first if there are too many to list. */
export function workloadFacts(state: Entities): Fact[] {
  const all = workloads(state);
  const active = all.filter(isActive);
  const listed =
    active.length <= WORKLOADS_MAX
      ? active
      : active.toSorted((a, b) => Number(a.settled) - Number(b.settled)).slice(0, WORKLOADS_MAX);
  const budget = all.find(({ kind }) => kind === 'PodDisruptionBudget');
  const plain = (text: string): Fact => ({ text, bad: false });
  return [
    ...listed.flatMap((workload) => [progress(state, workload), plain(utilisation(state, workload))]),
    plain(budget === undefined ? '' : ui('fact-budget', { name: budget.name, rule: budget.rule })),
    plain(pendingReason(state)),
  ].filter((fact) => fact.text !== '');
}

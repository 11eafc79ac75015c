/** Says why the scheduler chose a node, from its recorded attempt. Where several rules decided, it names none. Pure. */
import { countText, formatMessage, listText } from '../i18n';
import { reasonsOf, type Attempt, type Verdict } from './attempts';
import { podOf } from './objects';
import { byName, nodesOf, type Entities } from './state';

export const FIT = 'NodeResourcesFit';
const BALANCE = 'NodeResourcesBalancedAllocation';
const RULES: Readonly<Record<string, string>> = {
  NodeAffinity: 'node-affinity',
  InterPodAffinity: 'pod-affinity',
  PodTopologySpread: 'spread',
  TaintToleration: 'taints',
};
/** More nodes than this are counted instead of named. */
const NAMES_MAX = 4;

/** The scheduler's common reasons to reject a node, in Kubernetes' wording. */
const REJECTIONS = Object.entries({
  cpu: /^Insufficient cpu$/,
  memory: /^Insufficient memory$/,
  cordoned: /were unschedulable$/,
  taint: /untolerated taint/,
  affinity: /match .*affinity/,
  spread: /topology spread/,
});

export const rejectionOf = (reason: string): string | undefined =>
  REJECTIONS.find(([, pattern]) => pattern.test(reason))?.[0];

export const isLackOfRoom = (reason: string): boolean => /^(cpu|memory)$/.test(rejectionOf(reason) ?? '');

/** Return whether the filters rejected nodes only for a lack of room. */
export const lacksOnlyRoom = (attempt: Attempt): boolean =>
  reasonsOf(attempt).every(([reason]) => isLackOfRoom(reason));

/** Return what a high score for resources means, if that is known. */
function resourceRule(state: Entities, id: string, { plugins }: Attempt): string {
  const pod = podOf(id, state.get('Pod', id) ?? {});
  const sizes = nodesOf(state, 'compute').map((node) => {
    const { cpu_milli, memory_mib } = state.get('node', node)!;
    return `${cpu_milli} ${memory_mib}`;
  });
  // The score is a share of the node, so it says how much room there is only if the nodes are alike.
  if (state.get('run', 'run')?.own_scheduler || new Set(sizes).size > 1 || pod.cpuMilli === 0) return 'score';
  // Pack turns this plugin off.
  return plugins.includes(BALANCE) ? 'emptiest' : 'fullest';
}

/** Return the one rule on which the best nodes beat all others, or "score". */
function decidingRule(state: Entities, pod: string, attempt: Attempt): string {
  const scored = attempt.rows.filter(({ total }) => total !== undefined);
  const best = scored.filter(({ total }) => total === scored.find(({ won }) => won)?.total);
  const others = scored.filter((row) => !best.includes(row));
  if (scored.length < attempt.feasible) return 'score';
  if (others.length === 0) return 'equal';
  const scores = (rows: Verdict[], plugin: string) => rows.map((row) => row.scores[plugin]?.weighted ?? 0);
  const [rule = '', ...more] = attempt.plugins.filter(
    (plugin) => plugin !== BALANCE && Math.min(...scores(best, plugin)) > Math.max(...scores(others, plugin)),
  );
  if (more.length > 0 || new Set(scores(best, rule)).size > 1) return 'score';
  return rule === FIT ? resourceRule(state, pod, attempt) : (RULES[rule] ?? 'score');
}

/** Return one sentence about an attempt that found a node for a pod. */
export function placementReason(state: Entities, pod: string, attempt: Attempt): string {
  const { node, ties, tied, feasible, evaluated, nominatedOnly } = attempt;
  if (nominatedOnly) return formatMessage('work', 'reason-reserved', { node });
  const isComplete = evaluated === undefined;
  if (feasible === 1 && isComplete)
    return formatMessage('work', lacksOnlyRoom(attempt) ? 'reason-only-room' : 'reason-only', { node });
  const names = tied > 1 ? ties.toSorted(byName) : [node];
  return formatMessage('work', 'reason-best', {
    among: isComplete && lacksOnlyRoom(attempt) ? 'all' : 'some',
    nodes:
      tied > NAMES_MAX ? formatMessage('work', 'reason-nodes', { total: countText(tied) }) : listText(names),
    rule: isComplete ? decidingRule(state, pod, attempt) : 'score',
    winner: tied > 1 ? node : '',
  });
}

/** The overview's status sentence, and the explanation behind its "Why?" button. Pure. */
import type { Landmark } from '../../history/types';
import { firstNames, formatMessage, ui } from '../../i18n';
import { punctuation } from '../../i18n/language';
import { failureSentence } from '../../model/eviction_text';
import { NO_FAILURES, type NodeFailures } from '../../model/evictions';
import { healthOf } from '../../model/health';
import { problemsText, staleLeaders, type StatusLine } from '../../model/health/text';
import { loadOf } from '../../model/load';
import { configurationsOf } from '../../model/quorums';
import { decisionOf } from '../../model/roles';
import { canReach, hasLeaders, isManual, isUp, nodesOf, record, type Entities } from '../../model/state';
import { electionOf } from '../log/election';
import { nodeTolerance, unavailableOf } from '../../model/serving';
import { outcomeText, serviceText, type Service } from '../../model/services';

export interface Status {
  headline: string;
  detail: string;
  explanation: string;
  alarming: boolean;
}

/** The key events that explain a change of status: faults, elections and their effects on tasks. */
const CAUSES: ReadonlySet<string> = new Set([
  'node-killed', 'node-restarted', 'node-paused', 'node-resumed', 'network-partitioned', 'partition-healed', 'link-cut', 'link-healed',
  'network-changed', 'fault-began', 'fault-ended', 'prevote-started', 'campaign-started', 'leader-ready', 'leader-stepped-down',
  'node-unreachable', 'node-reachable', 'tasks-submitted', 'submission-failed', 'configuration-in-force',
]);
const CAUSES_MAX = 5;

const join = (...sentences: string[]): string => sentences.filter((sentence) => sentence !== '').join(punctuation('between-sentences').slice(1));

function electionProgress(state: Entities): string {
  const election = electionOf(state);
  if (election !== undefined) return ui(election.won ? 'overview-elected' : 'overview-candidate', { node: election.node });
  // A pre-vote changes no state, so it shows only in its messages.
  const prevote = [...state.kind('message').values()].find(({ kind }) => kind === 'prevote' || kind === 'prevote-reply');
  if (prevote === undefined && isManual(state)) return formatMessage('stage', 'timers-wait');
  const heard = staleLeaders(state).find((node) => healthOf(state).voters.every((voter) => canReach(state, node, voter) && state.get('memory', voter)?.leader === node));
  if (heard !== undefined) return ui('overview-heartbeats-block', { node: heard });
  return prevote === undefined ? ui('overview-timers-running') : ui('overview-candidate', { node: prevote.kind === 'prevote' ? prevote.src : prevote.dst });
}

/** Say which compute nodes have failed, and what happens next to one of them, preferring one with a countdown. */
function computeText(state: Entities, { failures, count, nowUs }: NodeFailures): string {
  const failure = failures.find(({ deadline }) => deadline !== undefined) ?? failures[0]!;
  const condition = failure.stage === 'returning' ? 'back' : state.get('node', failure.node)?.state;
  const event = count > 1 ? ui('overview-compute-failures', { count }) : ui('overview-compute-failed', { node: failure.node, condition });
  return join(event, failureSentence(failure, nowUs));
}

/** Describe the cluster. `line` is the status line that the other views show, if there is one. */
export function statusOf(state: Entities, line: StatusLine | undefined, compute = NO_FAILURES): Status {
  const status = consensusStatus(state, line);
  const health = healthOf(state);
  const api = nodesOf(state, 'api').some((node) => !isUp(state, node)) ? ui('overview-api-down') : '';
  if (nodeTolerance(state) === -1 && health.leader !== '' && line === undefined) {
    const names = unavailableOf(state);
    const headline = names.length === 0 ? formatMessage('work', 'no-nodes') : ui('health-no-ready-pod', { workloads: firstNames(names) }) + punctuation('stop');
    const detail = compute.count > 0 ? computeText(state, compute) : formatMessage('work', 'storage-works', { node: health.leader });
    return { headline, detail: join(detail, api), explanation: compute.count > 0 ? ui('overview-why-eviction', record(state.get('run', 'run')?.constants)) : formatMessage('work', 'why-no-pods'), alarming: true };
  }
  if ((compute.count === 0 && api === '') || health.leader === '' || status.alarming) return status;
  const routine = line === undefined && problemsText(health) === '';
  const detail = join(routine ? '' : status.detail, api);
  if (compute.count === 0) return { ...status, detail };
  const explanation = ui('overview-why-eviction', record(state.get('run', 'run')?.constants));
  return { ...status, detail: join(detail, computeText(state, compute)), explanation: routine ? explanation : join(status.explanation, explanation) };
}

/** Add what users get. Failing requests come first, unless the control plane is in trouble too. */
export function withServices(status: Status, services: readonly Service[]): Status {
  const failing = services.find(({ recent }) => recent.failed > 0);
  if (failing?.failure === undefined) {
    const survives = status.alarming && services.some(({ recent, stale }) => stale && recent.ok > 0);
    return survives ? { ...status, detail: join(status.detail, serviceText('survives')) } : status;
  }
  const headline = outcomeText(failing) + punctuation('stop');
  if (status.alarming) return { ...status, detail: join(headline, status.detail) };
  const detail = serviceText('last-failure', { reason: formatMessage('request', `reason-${failing.failure.reason}`) });
  return { headline, detail, explanation: join(serviceText('why'), status.detail), alarming: true };
}

function explanationCode(state: Entities): string {
  const { status } = healthOf(state);
  if (status === 'down') return 'overview-why-down';
  if (status === 'overloaded' || status === 'stalled') return 'overview-why-unanswered';
  if (!hasLeaders(state)) return 'overview-why-leaderless';
  return staleLeaders(state).length > 0 ? 'overview-why-leaders' : 'overview-why-leader';
}

function consensusStatus(state: Entities, line: StatusLine | undefined): Status {
  const health = healthOf(state);
  const { q1, q2, members } = configurationsOf(state).at(-1)!;
  const quorum = { needed: health.needed, q1, q2, members: members.length };
  const tasks = loadOf(state).tasks > 0 ? ui('overview-tasks-continue') : '';
  if (health.status === 'no-leader') {
    return { headline: isManual(state) ? formatMessage('stage', 'no-leader') : (line?.state ?? ui('overview-starting')), detail: join(electionProgress(state), line?.cause ?? '', tasks), explanation: ui('overview-why-election', quorum), alarming: line !== undefined && !isManual(state) };
  }
  const explanation = ui(explanationCode(state), quorum);
  if (line !== undefined) return { headline: line.state, detail: join(line.cause, health.status === 'down' ? tasks : ''), explanation, alarming: line.outage };
  if (!hasLeaders(state)) {
    const value = decisionOf(state);
    return { headline: value === '' ? ui('present-undecided') : ui('present-decided', { value }), detail: '', explanation, alarming: false };
  }
  const problems = problemsText(health);
  return { headline: ui('overview-leader', { node: health.leader }), detail: problems === '' ? ui('overview-healthy', quorum) : ui('overview-reduced', { problems }), explanation, alarming: false };
}

/** Return the latest faults and elections up to an entry, oldest first. */
export const recentCauses = (landmarks: readonly Landmark[], cursorSeq: number): Landmark[] =>
  landmarks.filter(({ seq, tag }) => seq <= cursorSeq && CAUSES.has(tag)).slice(-CAUSES_MAX);

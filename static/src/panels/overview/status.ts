/** The overview's status sentence, and the explanation behind its "Why?" button. Pure. */
import type { Landmark } from '../../history/types';
import { formatMessage, ui } from '../../i18n';
import { punctuation } from '../../i18n/language';
import { failureSentence } from '../../model/eviction_text';
import { NO_FAILURES, type NodeFailures } from '../../model/evictions';
import { healthOf } from '../../model/health';
import { problemsText, staleLeaders, statusLine, type StatusLine } from '../../model/health/text';
import { loadOf } from '../../model/load';
import { configurationsOf } from '../../model/quorums';
import { decisionOf } from '../../model/roles';
import { canReach, hasLeaders, isManual, isUp, nodesOf, record, type Entities } from '../../model/state';
import { electionOf } from '../log/election';
import { currentEpisodes, isAboutQuorum, isOngoing, type Episode, type Report } from '../../model/report';
import { causeText, episodeText, episodeTitle } from '../../model/report/text';
import { hasNoComputeNode } from '../../model/serving';
import { serviceText, type Service } from '../../model/services';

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
const EXPLAINED_MAX = 2;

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
function computeText(state: Entities, { failures, count, nowUs }: NodeFailures): [event: string, next: string] {
  const failure = failures.find(({ deadline }) => deadline !== undefined) ?? failures[0];
  if (failure === undefined) return ['', ''];
  const condition = failure.stage === 'returning' ? 'back' : state.get('node', failure.node)?.state;
  const event = count > 1 ? ui('overview-compute-failures', { count }) : ui('overview-compute-failed', { node: failure.node, condition });
  return [event, failureSentence(failure, nowUs)];
}

const sentence = (text: string): string => text + punctuation('stop');
const titleOf = (episode: Episode | undefined): string => (episode ? sentence(episodeTitle(episode)) : '');
const apiText = (state: Entities): string => (nodesOf(state, 'api').some((node) => !isUp(state, node)) ? ui('overview-api-down') : '');

/** Describe the worst current episode and its cause, with at most one other fact. Without one, describe the machines. */
export function statusOf(state: Entities, report: Report, nowUs: number, compute = NO_FAILURES, services: readonly Service[] = []): Status {
  const line = statusLine(state, report, nowUs);
  const base = machineStatus(state, line, compute);
  if (report.figures === undefined && state.get('run', 'run')) return { ...base, detail: join(base.detail, ui('report-unknown')) };
  const current = currentEpisodes(report, nowUs);
  const episodes = current.filter((episode) => !isAboutQuorum(episode));
  const [worst, occurred] = [episodes[0], episodes.find((episode) => !isOngoing(episode))];
  const alarming = worst !== undefined && worst.severity !== 'warning';
  const described = current.slice(0, EXPLAINED_MAX).map((episode) => sentence(episodeText(episode, nowUs)));
  if (worst === undefined || base.alarming || (line !== undefined && !alarming)) {
    const survives = base.alarming && services.some(({ stale, recent }) => stale && recent.ok > 0) && services.every(({ recent }) => recent.failed === 0);
    const also = survives ? serviceText('survives') : titleOf(alarming ? worst : occurred);
    return { ...base, detail: join(base.detail, also), explanation: join(...described, base.explanation) };
  }
  const [event, next] = computeText(state, compute);
  const unrelated = episodes.find(({ kind, cause }) => kind !== worst.kind && cause?.seq !== worst.cause?.seq);
  const also = (occurred !== worst && titleOf(occurred)) || line?.state || apiText(state) || next || titleOf(unrelated && { ...unrelated, reason: '' });
  const background = worst.cost.failed_requests ? serviceText('why') : event || line ? base.explanation : '';
  return { headline: titleOf(worst), detail: join(worst.cause ? sentence(causeText(worst)) : '', also), explanation: join(...described, background), alarming };
}

/** Describe the replicas, and any compute node or API server that has failed. */
function machineStatus(state: Entities, line: StatusLine | undefined, compute: NodeFailures): Status {
  const [status, health, api] = [consensusStatus(state, line), healthOf(state), apiText(state)];
  if (health.leader === '' || status.alarming) return status;
  const failed = join(...computeText(state, compute));
  const eviction = failed && ui('overview-why-eviction', record(state.get('run', 'run')?.constants));
  if (line === undefined && hasNoComputeNode(state)) {
    return { headline: formatMessage('work', 'no-nodes'), detail: join(failed, api), explanation: eviction || status.explanation, alarming: true };
  }
  if (failed === '' && api === '') return status;
  const routine = line === undefined && problemsText(health) === '';
  const detail = join(routine || (api && failed) ? '' : status.detail, api, failed);
  return { ...status, detail, explanation: (routine && eviction) || join(status.explanation, eviction) };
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

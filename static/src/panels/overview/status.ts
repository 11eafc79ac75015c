/** The headline, the list of problems behind it, and an explanation. Pure. */
import type { Problem as ProblemEntity } from '../../contract/entities.gen';
import { formatMessage, ui } from '../../i18n';
import { punctuation } from '../../i18n/language';
import { failureSentence } from '../../model/eviction_text';
import { NO_FAILURES, type NodeFailures } from '../../model/evictions';
import { healthOf } from '../../model/health';
import { staleLeaders, statusLine } from '../../model/health/text';
import { loadOf } from '../../model/load';
import { configurationsOf } from '../../model/quorums';
import { currentEpisodes, hasReport, isAboutQuorum, type Episode, type Report } from '../../model/report';
import { episodeFacts, episodeTitle, type Blame } from '../../model/report/text';
import { decisionOf } from '../../model/roles';
import { serviceText, type Service } from '../../model/services';
import { hasNoComputeNode } from '../../model/serving';
import {
  canReach,
  hasLeaders,
  isKubernetesStopped,
  isManual,
  isUp,
  number,
  record,
  type Entities,
} from '../../model/state';
import { waitText } from '../cluster/task_retries';
import { activeFaults } from '../faults/scene';
import { electionOf } from '../log/election';
import { addNode } from '../tasks/commands';

export type Repair = Required<ProblemEntity>['repairs'][number];

/** A row of the list: an episode or an active fault. */
export interface Problem extends Partial<Blame> {
  key: string;
  title: string;
  /** What follows from it, or what happens next. The headline includes this. */
  note?: string;
  facts?: string;
  /** How the model differs from the real system. */
  caveat?: string;
  episode?: Episode;
  /** The machines of a fault. */
  nodes?: readonly string[];
  repairs: readonly Repair[];
  alarming?: boolean;
}

export interface Status {
  headline: string;
  /** The rest of the line, which is not bold. */
  detail: string;
  explanation: string;
  alarming: boolean;
  /** There may be problems that are not listed. */
  isUnknown: boolean;
  /** The worst first. */
  problems: Problem[];
}

const NETWORK_FAULTS = ['partition', 'cut', 'fault'];
const MANUAL = 'delivery/delivery';
const NAMED_MAX = 6;

const clause = (text: string): string => text.replace(/[.。]$/, '');
export const sentences = (...parts: (string | false | undefined)[]): string =>
  parts
    .flatMap((part) => (part ? clause(part) + punctuation('stop') : []))
    .join(punctuation('between-sentences').slice(1));

function electionProgress(state: Entities, nowUs: number): string {
  const election = electionOf(state);
  if (election !== undefined)
    return ui(election.won ? 'overview-elected' : 'overview-candidate', { node: election.node });
  // A pre-vote changes no state, so it shows only in its messages.
  const prevote = [...state.kind('message').values()].find(
    ({ kind }) => kind === 'prevote' || kind === 'prevote-reply',
  );
  if (prevote === undefined && isManual(state)) return formatMessage('stage', 'timers-wait');
  const heard = staleLeaders(state).find((node) =>
    healthOf(state).voters.every(
      (voter) => canReach(state, node, voter) && state.get('memory', voter)?.leader === node,
    ),
  );
  if (heard !== undefined) return ui('overview-heartbeats-block', { node: heard });
  if (prevote)
    return ui('overview-candidate', { node: prevote.kind === 'prevote' ? prevote.src : prevote.dst });
  const timers = healthOf(state).voters.map((node) => number(state.get('memory', node)?.timer_due_us));
  const seconds = Math.ceil((Math.min(...timers.filter((us) => us > nowUs)) - nowUs) / 1e6);
  return seconds < Infinity
    ? formatMessage('episode', 'election-due', { seconds })
    : ui('overview-timers-running');
}

type Published = ReadonlyMap<string, Partial<ProblemEntity>>;

/** Return the problems in the entries, unless they belong to another report. */
const publishedWith = (state: Entities, { figures, isFromSummary }: Report): Published | undefined =>
  hasReport(state) && figures && !isFromSummary ? state.kind('problem') : undefined;

/** Return the active faults: those with a consequence first, and then the latest. Only published ones have causes. */
function faultRows(state: Entities, { failures, nowUs }: NodeFailures, published?: Published): Problem[] {
  const isApi = (node: string): boolean => state.get('node', node)?.role === 'api';
  const isApiCutOff = healthOf(state).cutOffClients.some(isApi);
  const simplified = (cut: boolean): string => formatMessage('episode', 'api-simplified', { cut });
  const effectOn = (nodes: readonly string[], isNetwork: boolean): Pick<Problem, 'note' | 'caveat'> => {
    if (nodes.some((node) => isApi(node) && !isUp(state, node)))
      return isKubernetesStopped(state)
        ? { note: formatMessage('episode', 'api-stopped') }
        : { note: ui('overview-api-down'), caveat: simplified(false) };
    const own = failures.filter(({ node }) => nodes.includes(node));
    return {
      note: own[0] ? failureSentence(own.find(({ deadline }) => deadline) ?? own[0], nowUs, own) : '',
      caveat: isNetwork && isApiCutOff ? simplified(true) : '',
    };
  };
  if (published === undefined)
    return activeFaults(state).map(({ key, title, nodes, end }) => ({
      key,
      title,
      nodes,
      ...effectOn(
        nodes,
        nodes.every((node) => isUp(state, node)),
      ),
      repairs: [{ name: 'heal', commands: [end] }],
    }));
  return [...published]
    .flatMap(([key, { kind = 'episode', affected = [], details = {}, repairs = [], cause = null }]) => {
      if (kind === 'episode') return [];
      const title =
        kind === 'fault'
          ? formatMessage('fault', `${details.fault}-sentence`, details)
          : formatMessage('episode', `fault-${kind}`, { ...details, affected });
      return {
        key,
        title,
        nodes: affected,
        ...(kind === 'cordoned' ? {} : effectOn(affected, NETWORK_FAULTS.includes(kind))),
        cause,
        repairs,
      };
    })
    .sort((a, b) => Number(!a.note) - Number(!b.note) || number(b.cause?.seq) - number(a.cause?.seq));
}

/** Count down a Job's back-off, as the queue does. */
function retryText(state: Entities, { kind, reason, affected }: Episode, nowUs: number): string {
  const job = kind === 'task-backoff' && !reason && state.get('Job', affected[0]!.replace('Job/', ''));
  return job ? waitText(state, job, nowUs).replace(/^./, (first) => first.toUpperCase()) : '';
}

function problemsOf(state: Entities, report: Report, nowUs: number, compute: NodeFailures): Problem[] {
  const published = publishedWith(state, report);
  const [{ status }, line, faults] = [
    healthOf(state),
    statusLine(state, report, nowUs),
    faultRows(state, compute, published),
  ];
  const rows = currentEpisodes(report, nowUs).map((episode): Problem => {
    const key = String(episode.number);
    const own = published?.get(key);
    const cause = own?.cause ?? episode.cause;
    const fault = faults.find((one) => cause && one.cause?.seq === cause.seq);
    const note = retryText(state, episode, nowUs) || (fault?.note ?? '');
    const [title, facts] = [episodeTitle(episode, state), episodeFacts(episode, nowUs)];
    return {
      key,
      episode,
      title,
      note,
      facts,
      cause,
      // Simultaneous kills are named together, as the cause.
      sustained_by: episode.sustained_by?.filter(
        ({ seq, at_us }) => at_us !== own?.cause?.at_us || seq === own.cause.seq,
      ),
      repairs: own?.repairs ?? [],
      alarming: episode.severity !== 'warning',
    };
  });
  if (hasNoComputeNode(state)) {
    const repairs = [{ name: 'add-node', commands: [addNode(state)] }];
    rows.unshift({
      key: 'no-nodes',
      title: formatMessage('work', 'no-nodes'),
      note: faults[0]?.note ?? '',
      repairs,
      alarming: true,
    });
  }
  // The quorum model describes the replicas' episode in more detail.
  const isElecting = status === 'no-leader';
  const index = rows.findIndex(
    ({ episode }) =>
      episode && (isElecting || line?.outage ? isAboutQuorum(episode) : episode.kind === 'two-leaders'),
  );
  if (line && (isElecting || line.outage || index >= 0 || rows.length + faults.length === 0)) {
    const title = isElecting && isManual(state) ? formatMessage('stage', 'no-leader') : line.state;
    const [note, alarming] = isElecting
      ? [electionProgress(state, nowUs), !isManual(state)]
      : [line.cause, line.outage];
    // An outage's title has its length, so the facts are only its cost.
    const outage = alarming ? rows[index]?.episode : undefined;
    rows.unshift({
      key: 'replicas',
      repairs: [],
      ...rows.splice(index, index < 0 ? 0 : 1)[0],
      ...(outage && { facts: episodeFacts({ ...outage, to_us: outage.from_us }, nowUs) }),
      title,
      note,
      alarming,
    });
  }
  // A single event, such as a stale read, is listed only briefly, so it precedes the other warnings.
  const rank = ({ alarming, episode }: Problem): number => (alarming ? 0 : episode?.to_us ? 1 : 2);
  return [...rows, ...faults].sort((a, b) => rank(a) - rank(b));
}

function explanationCode(state: Entities): string {
  const { status } = healthOf(state);
  if (status === 'no-leader') return 'overview-why-election';
  if (status === 'down') return 'overview-why-down';
  if (status === 'overloaded' || status === 'stalled') return 'overview-why-unanswered';
  if (!hasLeaders(state)) return 'overview-why-leaderless';
  return staleLeaders(state).length > 0 ? 'overview-why-leaders' : 'overview-why-leader';
}

/** Say who leads or what has been chosen, and how. */
function routine(state: Entities, nowUs: number, quorum: Record<string, number>): [string, string] {
  const [{ status, leader }, value] = [healthOf(state), hasLeaders(state) ? undefined : decisionOf(state)];
  if (value !== undefined) return [ui(value === '' ? 'present-undecided' : 'present-decided', { value }), ''];
  if (status !== 'no-leader')
    return [ui('overview-leader', { node: leader }), ui('overview-healthy', quorum)];
  return [
    isManual(state) ? formatMessage('stage', 'no-leader') : ui('overview-starting'),
    electionProgress(state, nowUs),
  ];
}

const isOutage = ({ key, alarming, episode }: Problem): boolean =>
  Boolean(alarming) &&
  (key === 'replicas' || key === 'no-nodes' || typeof episode?.down_since_us === 'number');

/** Return the position of the latest action behind a problem. Without one, its own start counts. */
const latestSeq = ({ cause, sustained_by = [], episode }: Problem): number =>
  Math.max(cause?.seq ?? episode?.seq ?? -1, ...sustained_by.map(({ seq }) => seq));

/** Choose an outage, or else the worst effect of the latest action, so that an old problem does not hide what the user has just done. */
const headlineOf = (problems: readonly Problem[]): Problem | undefined =>
  problems.find(isOutage) ??
  problems.find(({ episode }) => episode?.to_us && episode.seq > Math.max(...problems.map(latestSeq))) ??
  problems.reduce<Problem | undefined>(
    (best, one) => (best === undefined || latestSeq(one) > latestSeq(best) ? one : best),
    undefined,
  );

/** Name the machines of earlier crashes too, after those of the latest. Otherwise they would seem to be running. */
function fullTitle(worst: Problem, problems: readonly Problem[]): string {
  const crashes = problems.filter(({ key }) => key.startsWith('down/'));
  if (crashes.length < 2 || !crashes.includes(worst)) return worst.title;
  const all = crashes.sort((a, b) => latestSeq(b) - latestSeq(a)).flatMap(({ nodes = [] }) => nodes);
  const affected = all.length > NAMED_MAX ? [...all.slice(0, NAMED_MAX), '…'] : all;
  return formatMessage('episode', 'fault-down', { affected, count: all.length });
}

/** Describe the state in one sentence. hidesFaults: finding them is the task of a challenge. */
export function statusOf(
  state: Entities,
  report: Report,
  nowUs: number,
  compute = NO_FAILURES,
  services: readonly Service[] = [],
  hidesFaults = false,
): Status {
  const { needed, leader } = healthOf(state);
  const { q1, q2, members } = configurationsOf(state).at(-1)!;
  const quorum = { needed, q1, q2, members: members.length };
  const problems = problemsOf(state, report, nowUs, compute).filter(
    (one) => !hidesFaults || one.episode || one.alarming,
  );
  const worst = headlineOf(problems.filter(({ key }) => key !== MANUAL));
  const unknown = report.figures === undefined && state.get('run', 'run') && ui('report-unknown');
  const survives =
    services.some(({ stale, recent }) => stale && recent.ok > 0) &&
    services.every(({ recent }) => recent.failed === 0) &&
    serviceText('survives');
  const explanation = sentences(
    unknown,
    leader === '' && loadOf(state).tasks > 0 && ui('overview-tasks-continue'),
    survives,
    worst?.episode?.cost.failed_requests
      ? serviceText('why')
      : leader !== '' && compute.count > 0
        ? ui('overview-why-eviction', record(state.get('run', 'run')?.constants))
        : ui(explanationCode(state), quorum),
  );
  const isUnknown = Boolean(unknown) || hidesFaults;
  const [usual, how] = routine(state, nowUs, quorum);
  if (worst === undefined)
    return {
      headline: usual,
      detail: ` ${unknown || how}`,
      explanation,
      alarming: false,
      isUnknown,
      problems,
    };
  const { note, episode, alarming = false } = worst;
  const rest = (alarming && survives) || note || (!episode && !alarming && usual);
  const continued = rest
    ? ui('health-separator') + clause(rest).replace(/^(?!Kubernetes)[A-Z]/, (first) => first.toLowerCase())
    : '';
  return {
    headline: clause(fullTitle(worst, problems)),
    detail: continued + punctuation('stop'),
    explanation,
    alarming,
    isUnknown,
    problems,
  };
}

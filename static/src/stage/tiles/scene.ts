/** The seven properties, each with a value, a status and how the value comes about. Pure. */
import type { RunVerdict } from '../../contract/rest.gen';
import { countText, formatMessage, listText, spanText, ui, type FieldsOf } from '../../i18n';
import {
  byName,
  hasLeaders,
  isKubernetesStopped,
  isManual,
  isSlowed,
  nodesOf,
  number,
  type Entities,
} from '../../model/state';
import { hasShortfall, healthOf, usersOf, type Health, type Status } from '../../model/health';
import { hasHadLeader } from '../../model/health/leaders';
import { degradationText, outageText, problemsText } from '../../model/health/text';
import { loadOf, type Load } from '../../model/load';
import { hasEnoughData } from '../../model/last_valid_stats';
import type { Costs, Samples, WindowStats } from '../../model/window';
import {
  currentEpisodes,
  isAboutQuorum,
  isOngoing,
  measuredUs,
  uptimeShare,
  uptimeShares,
  type Episode,
  type Report,
} from '../../model/report';
import { costText, episodeTitle } from '../../model/report/text';
import { hasNoComputeNode } from '../../model/serving';
import type { Trends } from './trends';

export type Sign = 'ok' | 'warn' | 'bad' | 'idle';

export type Chart = { kind: 'line'; values: readonly number[]; low: number; high: number } | { kind: 'none' };

export interface Tile {
  code: string;
  sign: Sign;
  value: string;
  unit: string;
  /** The arithmetic of the value on this cluster, and what qualifies it, on separate lines. */
  line: string;
  chart: Chart;
  /** The name of its experiment, if that is not its code. */
  experiment?: string;
  /** What it measures instead of writes. */
  subject?: 'reads' | 'requests';
  /** The episode that it describes. */
  episode?: Episode;
}

/** A row of `GET /api/v1/runs/{run}/verdicts`. */
export type VerdictRow = Pick<RunVerdict, 'check' | 'seq' | 'verdict' | 'sentence' | 'proof'> &
  Partial<RunVerdict>;

export interface TileInput {
  state: Entities;
  nowUs: number;
  stats: WindowStats;
  costs: Costs;
  /** The costs around the last write, for those that the window does not have. */
  earlierCosts?: Costs | undefined;
  samples?: Samples;
  trends?: Trends | null;
  verdicts: readonly VerdictRow[];
  report: Report;
  load?: Load;
  /** The duration of the current outage, as the status line gives it. */
  outage?: string;
}

const NONE: Chart = { kind: 'none' };
/** The length of the recent window, in virtual seconds. */
const RECENT_S = 3;
/** The window for an available cluster whose requests are so rare that the recent window has none. */
const LIGHT_TRAFFIC_S = 12;

/** If most requests in this many of the newest bins got no response, the tile says so instead of the uptime. */
const RECENT_BINS = 5;

const clauses = (...parts: string[]): string => parts.filter(Boolean).join(ui('health-separator'));
const lines = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join('\n');
const property = (code: string, fields?: FieldsOf): string => formatMessage('property', code, fields);
export const lineOf = (values: readonly number[] = []): Chart =>
  values.length < 2 ? NONE : { kind: 'line', values, low: 0, high: Math.max(1, ...values) };
const unknown = (code: string, line: string, value = 'tile-unknown'): Tile => ({
  code,
  sign: 'idle',
  value: ui(value),
  unit: '',
  line: ui(line),
  chart: NONE,
});
const reportedCount = ({ isLowerBound }: Report, count: number): string =>
  (isLowerBound && count > 0 ? '≥' : '') + countText(count);

function percentText(share: number): string {
  const percent = share * 100;
  if (percent === 100 || percent === 0) return String(percent);
  // Never round 99.96 up to 100, because that would hide failures.
  return Math.min(99.9, Math.max(0.1, percent)).toFixed(1);
}

function rateText(perSecond: number): string {
  if (perSecond === 0) return '0';
  return perSecond < 10 ? perSecond.toFixed(1) : countText(Math.round(perSecond));
}

/** Count the client operations in progress. */
function waitingOps(state: Entities): number {
  return nodesOf(state, 'client').reduce((sum, client) => sum + number(state.get('memory', client)?.busy), 0);
}

/** The statuses in which no client is served. */
const OUTAGES: readonly Status[] = [
  'down',
  'no-proposer',
  'no-leader',
  'unreachable',
  'overloaded',
  'stalled',
];

const isOutage = (state: Entities): boolean =>
  OUTAGES.includes(healthOf(state).status) && !hasShortfall(state);

function uptimeText(share: number, spanUs: number): string {
  const span = spanText(spanUs);
  return share === 1
    ? property('no-downtime', { span })
    : property('uptime', {
        down: spanText(Math.round((1 - share) * spanUs)),
        span,
        share: percentText(share),
      });
}

/** Up or down, with one figure. It is red only during downtime. */
function availability({
  state,
  nowUs,
  stats,
  report,
  outage: span = outageText(report, nowUs),
}: TileInput): Tile {
  const { status, members, cutOffClients } = healthOf(state);
  const uptime = isManual(state) ? undefined : uptimeShare(report, nowUs);
  const values = uptimeShares(report, stats.fromUs, nowUs, stats.bins.served.length);
  const chart: Chart = uptime === undefined ? NONE : { kind: 'line', values, low: 0, high: 1 };
  if (members.length === 0) return unknown('availability', 'loading');
  if (status === 'no-leader' && !hasHadLeader(state) && span === '')
    return { ...unknown('availability', 'no-leader-yet', 'status-starting'), chart };
  const average = uptime === undefined ? '' : ui('uptime', { share: percentText(uptime) });
  const line = uptime === undefined ? '' : uptimeText(uptime, measuredUs(report, nowUs));
  const worst = currentEpisodes(report, nowUs).find((one) => isOngoing(one) && !isAboutQuorum(one));
  const down = (length: string): Tile => ({
    code: 'availability',
    sign: isManual(state) ? 'warn' : 'bad',
    value: ui('status-down'),
    unit: length && ui('outage-for', { span: length }),
    line,
    chart,
  });
  if (isOutage(state)) return down(span);
  if (worst && worst.down_since_us !== null)
    return {
      ...down(spanText(nowUs - worst.down_since_us)),
      sign: 'bad',
      episode: worst,
      line: lines(episodeTitle(worst, state), line),
    };
  const tile: Tile = {
    code: 'availability',
    sign: 'warn',
    value: ui('status-healthy'),
    unit: average,
    line,
    chart,
  };
  if (isKubernetesStopped(state) || hasNoComputeNode(state))
    return { ...tile, unit: ui('unit-storage-only') };
  if (report.figures === undefined) return unknown('availability', 'report-unknown');
  const clients = usersOf(state);
  const reached = clients.filter((node) => !cutOffClients.includes(node)).length;
  if (reached < clients.length)
    return { ...tile, unit: ui('unit-some-clients', { count: reached, total: clients.length }) };
  const recent = (counts: readonly number[]): number =>
    counts.slice(-RECENT_BINS).reduce((sum, count) => sum + count, 0);
  const [served, lost] = [recent(stats.bins.served), recent(stats.bins.unknown)];
  const answered = (): string => ui('recently-answered', { share: percentText(served / (served + lost)) });
  if (hasShortfall(state))
    return { ...tile, value: ui('status-overloaded'), unit: lost > 0 ? answered() : '' };
  if (worst && worst.severity !== 'warning')
    return {
      ...tile,
      unit: property('unit-problem'),
      episode: worst,
      line: lines(episodeTitle(worst, state), line),
    };
  if (served > 0 && lost > served) return { ...tile, unit: answered() };
  return { ...tile, sign: 'ok' };
}

/** The time that a client waits. Throughput is only in the description, because it is the clients' pace unless they saturate the cluster. */
function performance({ state, stats, costs, earlierCosts, samples }: TileInput): Tile {
  const seconds = Math.max(0.001, (stats.toUs - stats.fromUs) / 1_000_000);
  const binSeconds = seconds / Math.max(1, stats.bins.served.length);
  // Use the newest complete bins, for the current rate rather than the minute's average.
  const rateOver = (windowS: number): number => {
    const recent = stats.bins.served.slice(
      -Math.max(1, Math.min(stats.bins.served.length, Math.ceil(windowS / binSeconds))),
    );
    return recent.reduce((sum, count) => sum + count, 0) / (recent.length * binSeconds);
  };
  const { leader } = healthOf(state);
  const stalled = isOutage(state);
  const rate = rateOver(RECENT_S) || (stalled ? 0 : rateOver(LIGHT_TRAFFIC_S));
  const { writeUs, readUs, writes, reads } =
    (costs.writeUs ?? costs.readUs) === undefined && earlierCosts?.writeUs !== undefined
      ? earlierCosts
      : costs;
  const waitUs = writeUs ?? readUs;
  const throughput = rate > 0 && seconds >= RECENT_S && property('throughput', { rate: rateText(rate) });
  if (stalled) {
    // An outage is not a failure of performance if there are no requests.
    const sign = waitingOps(state) > 0 ? 'bad' : 'idle';
    return {
      code: 'performance',
      sign,
      value: ui('tile-no-writes'),
      unit: ui('unit-no-writes', { commits: leader !== '' }),
      line: throughput || property('stalled'),
      chart: NONE,
    };
  }
  if (waitUs === undefined)
    return {
      ...unknown('performance', 'metric-loading', 'tile-unmeasured'),
      ...(hasEnoughData(stats) && { line: property('no-requests') }),
    };
  const [ofReads, slowed] = [writeUs === undefined, isSlowed(state)];
  const median = property('median', {
    count: ofReads ? reads : writes,
    reads: ofReads,
    span: spanText(waitUs),
  });
  return {
    code: 'performance',
    // The latency is that of the answered requests alone.
    sign: stats.isLatestUnknown ? 'warn' : 'ok',
    value: spanText(waitUs),
    unit: formatMessage('grid', ofReads ? 'per-read' : 'per-write', { slowed }),
    line: lines(
      stats.isLatestUnknown && property('latest-unanswered'),
      median,
      throughput,
      slowed && property('slowed'),
    ),
    chart: lineOf(ofReads ? samples?.readUs : samples?.writeUs),
    ...(ofReads && { subject: 'reads' }),
  };
}

/** Return the seqs of violations up to the cursor: the checkers' verdicts, and state mismatches that the dashboard found. */
export function violations({ stats, verdicts }: Pick<TileInput, 'stats' | 'verdicts'>): number[] {
  const proven = verdicts.filter((row) => row.verdict === 'invalid').map((row) => row.seq);
  return [...new Set([...proven, ...stats.differences])].sort((a, b) => a - b);
}

function consistency({ stats, verdicts, report }: TileInput): Tile {
  const stale = report.figures?.stale_reads ?? 0;
  const read = report.episodes.findLast(({ kind }) => kind === 'stale-read');
  const broken = violations({ stats, verdicts }).length;
  const skipped = verdicts.find((row) => row.verdict === 'unknown');
  const worst = verdicts.find((row) => row.verdict === 'invalid') ?? (broken > 0 ? undefined : skipped);
  const equal = stats.equalAt;
  const line =
    worst !== undefined
      ? worst.sentence
      : equal === undefined
        ? ui(hasEnoughData(stats) ? 'nothing-compared' : 'metric-loading')
        : property(equal.equal ? 'replicas-equal' : 'replicas-differ', {
            slot: equal.slot,
            replicas: equal.replicas.toSorted(byName),
          });
  return {
    code: 'consistency',
    sign: broken > 0 ? 'bad' : skipped || stale > 0 ? 'warn' : 'ok',
    value: countText(broken),
    unit:
      broken === 1
        ? ui('unit-violation')
        : broken === 0 && skipped
          ? ui('unit-violations-incomplete')
          : clauses(
              ui('unit-violations'),
              stale > 0 ? costText('stale_reads', reportedCount(report, stale)) : '',
            ),
    line: lines(line, read && worst === undefined && episodeTitle(read)),
    chart: NONE,
  };
}

function toleranceLine(health: Health): string {
  const { status, degradedBy, fatal, voters, needed, toleratesAtMost: count } = health;
  const problems = Object.keys(health.problems).length > 0 && problemsText(health);
  if (degradedBy.length > 0)
    return lines(problems, ui('tolerance-degraded', { faults: degradationText(health) }));
  const quorum = property('quorum', { voters: voters.length, needed });
  if (status === 'down') return lines(voters.length < needed && quorum, problems);
  // Some replicas matter more than others if links are cut, or if only some can lead.
  return count === voters.length - needed
    ? lines(quorum, property('spare', { count }))
    : property('fatal', { nodes: listText(fatal) });
}

function faultTolerance({ state, trends }: TileInput): Tile {
  const health = healthOf(state);
  const { status, members, needed, tolerates, toleratesAtMost: count, degradedBy } = health;
  if (members.length === 0) return unknown('fault-tolerance', 'loading');
  const tile = { code: 'fault-tolerance', line: toleranceLine(health), chart: lineOf(trends?.replicas) };
  if (status === 'down') return { ...tile, sign: 'bad', value: ui('no-quorum'), unit: '' };
  return {
    ...tile,
    sign: degradedBy.length > 0 || (count === 0 && members.length > needed) ? 'warn' : 'ok',
    value: countText(count),
    unit: ui(count > Math.max(0, tolerates) ? 'unit-may-fail-at-best' : 'unit-may-fail', { count }),
  };
}

/** Return the scalability tile: the replication messages for each committed entry, which grow with the number of replicas. */
function scalability({ state, costs, earlierCosts = costs, samples }: TileInput): Tile {
  const { commits, messages } = costs.commits > 0 ? costs : earlierCosts;
  const unmeasured = (line: string): Tile => unknown('scalability', line, 'tile-unmeasured');
  if (!hasLeaders(state)) return unmeasured('not-measured');
  if (commits === 0) return unmeasured('scalability-no-commits');
  // A protocol from a plugin has its own message types.
  if (messages === 0 && healthOf(state).members.length > 1) return unmeasured('not-measured');
  const ratio = String(Number((messages / commits).toFixed(1)));
  return {
    code: 'scalability',
    sign: 'ok',
    value: ratio,
    unit: ui('unit-messages-per-entry'),
    line: property('messages-per-entry', { messages, entries: commits, ratio }),
    chart: lineOf(samples?.messages),
  };
}

function security({ report }: TileInput): Tile {
  if (report.figures === undefined) return unknown('security', 'report-unknown');
  const { authentication, accepted_forgeries: forgeries, rejected_messages } = report.figures;
  const [accepted, rejected] = [reportedCount(report, forgeries), countText(rejected_messages)];
  const line = lines(
    property('authentication', { on: authentication }),
    property('bad-messages', { accepted, rejected }),
  );
  if (authentication && forgeries === 0)
    return {
      code: 'security',
      sign: 'ok',
      value: ui('security-on'),
      unit: ui('unit-refused', { count: rejected_messages }),
      line,
      chart: NONE,
    };
  return {
    code: 'security',
    sign: forgeries > 0 ? 'bad' : 'warn',
    value: ui(authentication ? 'security-on' : 'security-off'),
    unit: forgeries === 0 ? ui('unit-forgeable') : `${accepted} ${ui('unit-accepted', { count: forgeries })}`,
    line,
    chart: NONE,
  };
}

function loadBalance({ state, trends, load = loadOf(state) }: TileInput): Tile {
  const counts = load.nodes.flatMap((node) =>
    node.state === 'up' || node.state === 'cut' || node.tasks > 0 ? node.tasks : [],
  );
  // An empty node that accepts no pods is in the range, but does not make the load uneven.
  const [fewest, most] = [counts.length < load.up ? 0 : Math.min(...counts), Math.max(...counts)];
  // Tasks cannot be split, so a small difference is as even as it gets.
  const uneven = most > 2 * Math.ceil(load.tasks / counts.length);
  const tile = { code: 'load-balance', experiment: 'placement' };
  if (load.nodes.length === 0) return { ...unknown(tile.code, 'no-tasks-run', 'tile-unmeasured'), ...tile };
  if (load.tasks === 0)
    return {
      ...tile,
      sign: 'idle',
      value: '0',
      unit: formatMessage('work', 'tile-no-pods'),
      line: ui('no-tasks-run'),
      chart: NONE,
    };
  const mean = (load.tasks / load.up).toFixed(fewest === most ? 0 : load.tasks < load.up ? 2 : 1);
  return {
    ...tile,
    sign: uneven ? 'warn' : 'ok',
    value: mean,
    unit: property(fewest === most ? 'unit-pods-equal' : 'unit-pods', { fewest, most }),
    line: lines(
      property('pods-per-node', { pods: load.tasks, nodes: load.up, mean }),
      fewest < most && property('pod-range', { fewest, most }),
    ),
    chart: lineOf(trends?.pods),
  };
}

export function tiles(input: TileInput): Tile[] {
  return [availability, performance, consistency, faultTolerance, scalability, security, loadBalance].map(
    (tile) => tile(input),
  );
}

/** Return a tile's screen reader text. */
export function tileAriaLabel(tile: Tile): string {
  const sign = tile.sign === 'warn' || tile.sign === 'bad' ? `, ${ui(`sign-${tile.sign}`)}` : '';
  return `${ui(`property-${tile.code}`)}: ${tile.value} ${tile.unit}${sign}`;
}

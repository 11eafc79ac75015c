/** The seven properties, each with a value, a status and a one-line description. Pure. */
import type { RunVerdict } from '../../contract/rest.gen';
import { countText, formatMessage, listText, spanText, ui } from '../../i18n';
import { byName, hasLeaders, isKubernetesStopped, isManual, isSlowed, nodesOf, number, type Entities } from '../../model/state';
import { healthOf, usersOf, type Health, type Status } from '../../model/health';
import { hasHadLeader } from '../../model/health/leaders';
import { degradationText, outageText, problemsText } from '../../model/health/text';
import type { Rates } from '../../model/rates';
import { formatMetric } from '../../model/balance';
import { loadOf, type Load } from '../../model/load';
import { hasEnoughData } from '../../model/last_valid_stats';
import type { Costs, Samples, WindowStats } from '../../model/window';
import { currentEpisodes, isAboutQuorum, isOngoing, lastRecoveryUs, uptimeShare, uptimeShares, type Episode, type Report } from '../../model/report';
import { costText, episodeTitle } from '../../model/report/text';
import { hasNoComputeNode, nodeTolerance } from '../../model/serving';
import type { Trends } from './trends';

export type Sign = 'ok' | 'warn' | 'bad' | 'idle';

export type Chart =
  | { kind: 'line'; values: readonly number[]; low: number; high: number }
  | { kind: 'none' };

export interface Tile {
  code: string;
  sign: Sign;
  value: string;
  unit: string;
  line: string;
  chart: Chart;
  /** Replaces the usual definition. */
  definition?: string;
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
  rates: Rates;
  /** The duration of the current outage, as the status line gives it. */
  outage?: string;
}

const NONE: Chart = { kind: 'none' };
/** What `ratesOf` gives for a figure that it does not have. */
const NO_RATE = '–';
/** The length of the recent window, in virtual seconds. */
const RECENT_S = 3;
/** The window for an available cluster whose requests are so rare that the recent window has none. */
const LIGHT_TRAFFIC_S = 12;

/** If most requests in this many of the newest bins got no response, the tile says so instead of the uptime. */
const RECENT_BINS = 5;

const clauses = (...parts: string[]): string => parts.filter(Boolean).join(ui('health-separator'));
export const lineOf = (values: readonly number[] = []): Chart => (values.length < 2 ? NONE : { kind: 'line', values, low: 0, high: Math.max(1, ...values) });
const unknown = (code: string, line: string, value = 'tile-unknown'): Tile => ({ code, sign: 'idle', value: ui(value), unit: '', line: ui(line), chart: NONE });
const reportedCount = ({ isLowerBound }: Report, count: number): string => (isLowerBound && count > 0 ? '≥' : '') + countText(count);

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

/** Return the fraction of completed client operations that got a response. */
export function responseShare(state: Entities): number | undefined {
  const ops = state.get('tally', 'ops');
  const served = number(ops?.ok) + number(ops?.failed);
  const ended = served + number(ops?.unknown);
  return ended === 0 ? undefined : served / ended;
}

/** Count the client operations in progress. */
function waitingOps(state: Entities): number {
  return nodesOf(state, 'client').reduce((sum, client) => sum + number(state.get('memory', client)?.busy), 0);
}

/** The statuses in which no client is served. */
const OUTAGES: readonly Status[] = ['down', 'no-proposer', 'no-leader', 'unreachable', 'overloaded', 'stalled'];

/** Up or down, with one figure. It is red only during downtime. */
function availability({ state, nowUs, stats, report, outage: span = outageText(report, nowUs) }: TileInput): Tile {
  const { status, members, cutOffClients } = healthOf(state);
  const uptime = isManual(state) ? undefined : uptimeShare(report, nowUs);
  const values = uptimeShares(report, stats.fromUs, nowUs, stats.bins.served.length);
  const chart: Chart = uptime === undefined ? NONE : { kind: 'line', values, low: 0, high: 1 };
  if (members.length === 0) return unknown('availability', 'loading');
  if (status === 'no-leader' && !hasHadLeader(state) && span === '') return { ...unknown('availability', 'no-leader-yet', 'status-starting'), chart };
  const answered = responseShare(state);
  const average = uptime === undefined ? '' : ui('uptime', { share: percentText(uptime) });
  const worst = currentEpisodes(report, nowUs).find((one) => isOngoing(one) && !isAboutQuorum(one));
  const down = (length: string): Tile => ({ code: 'availability', sign: isManual(state) ? 'warn' : 'bad', value: ui('status-down'), unit: length && ui('outage-for', { span: length }), line: average, chart });
  if (OUTAGES.includes(status)) return down(span);
  if (worst && worst.down_since_us !== null)
    return { ...down(spanText(nowUs - worst.down_since_us)), sign: 'bad', episode: worst, line: clauses(episodeTitle(worst, state), average) };
  const tile: Tile = { code: 'availability', sign: 'warn', value: ui('status-healthy'), unit: average, line: average, chart };
  if (isKubernetesStopped(state) || hasNoComputeNode(state)) return { ...tile, unit: ui('unit-storage-only') };
  if (report.figures === undefined) return unknown('availability', 'report-unknown');
  const clients = usersOf(state);
  const reached = clients.filter((node) => !cutOffClients.includes(node)).length;
  if (reached < clients.length) return { ...tile, unit: ui('unit-some-clients', { count: reached, total: clients.length }) };
  if (worst && worst.severity !== 'warning') return { ...tile, episode: worst, line: episodeTitle(worst, state) };
  const line =
    answered === undefined ? ui('no-ops-yet') : ui('ops-answered', { share: percentText(answered) });
  const recent = (counts: readonly number[]): number => counts.slice(-RECENT_BINS).reduce((sum, count) => sum + count, 0);
  const [served, lost] = [recent(stats.bins.served), recent(stats.bins.unknown)];
  if (served > 0 && lost > served)
    return { ...tile, unit: ui('recently-answered', { share: percentText(served / (served + lost)) }), line };
  return { ...tile, sign: 'ok', line };
}

/** The time that a client waits. Throughput is only in the description, because it is the clients' pace unless they saturate the cluster. */
function performance({ state, stats, rates, costs, earlierCosts, samples }: TileInput): Tile {
  const seconds = Math.max(0.001, (stats.toUs - stats.fromUs) / 1_000_000);
  const binSeconds = seconds / Math.max(1, stats.bins.served.length);
  // Use the newest complete bins, for the current rate rather than the minute's average.
  const rateOver = (windowS: number): number => {
    const recent = stats.bins.served.slice(
      -Math.max(1, Math.min(stats.bins.served.length, Math.ceil(windowS / binSeconds))),
    );
    return recent.reduce((sum, count) => sum + count, 0) / (recent.length * binSeconds);
  };
  const { status, leader } = healthOf(state);
  const stalled = OUTAGES.includes(status);
  const rate = rateOver(RECENT_S) || (stalled ? 0 : rateOver(LIGHT_TRAFFIC_S));
  const writeUs = costs.writeUs ?? (costs.readUs === undefined ? earlierCosts?.writeUs : undefined);
  const waitUs = stalled ? undefined : (writeUs ?? costs.readUs);
  const commits =
    rates.p50 === NO_RATE
      ? ui(rates.perSecond === NO_RATE ? 'metric-loading' : status === 'down' ? 'scalability-no-commits' : 'no-commits')
      : ui('commit-times', { ...rates });
  const tile: Tile = {
    code: 'performance',
    // An outage is not a failure of performance if there are no requests.
    sign: waitUs !== undefined ? 'ok' : stalled && waitingOps(state) > 0 ? 'bad' : 'idle',
    value: waitUs === undefined ? ui(stalled ? 'tile-no-writes' : 'tile-unmeasured') : spanText(waitUs),
    unit: waitUs !== undefined ? formatMessage('grid', writeUs === undefined ? 'per-read' : 'per-write', { slowed: isSlowed(state) }) : stalled ? ui('unit-no-writes', { commits: leader !== '' }) : '',
    line:
      rate > 0 && seconds >= RECENT_S
        ? formatMessage('grid', 'throughput', { rate: rateText(rate), commits })
        : commits,
    chart: waitUs === undefined ? NONE : lineOf(writeUs === undefined ? samples?.readUs : samples?.writeUs),
  };
  // The latency is that of the answered requests alone.
  const isOutdated = tile.sign === 'ok' && stats.isLatestUnknown;
  return isOutdated ? { ...tile, sign: 'warn', line: clauses(formatMessage('grid', 'latest-unanswered'), tile.line) } : tile;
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
        : ui(equal.equal ? 'replicas-equal' : 'replicas-differ', {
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
          : clauses(ui('unit-violations'), stale > 0 ? costText('stale_reads', reportedCount(report, stale)) : ''),
    line: clauses(line, read && worst === undefined ? episodeTitle(read) : ''),
    chart: NONE,
  };
}

function toleranceLine(report: Report, health: Health): string {
  const { status, degradedBy, fatal, voters, needed } = health;
  if (degradedBy.length > 0) return clauses(problemsText(health), ui('tolerance-degraded', { faults: degradationText(health) }));
  if (status !== 'down' && fatal.length <= voters.length - needed)
    return ui('without-these', { nodes: listText(fatal) });
  if (Object.keys(health.problems).length > 0) return problemsText(health);
  const recovered = lastRecoveryUs(report) ?? 0;
  return recovered > 0 ? ui('recovered-in', { span: spanText(recovered) }) : ui('all-replicas-voting');
}

function faultTolerance({ state, report, trends }: TileInput): Tile {
  const health = healthOf(state);
  const { status, members, needed, tolerates, toleratesAtMost: count, degradedBy } = health;
  if (members.length === 0) return unknown('fault-tolerance', 'loading');
  const tile = { code: 'fault-tolerance', line: toleranceLine(report, health), chart: lineOf(trends?.replicas) };
  if (status === 'down') return { ...tile, sign: 'bad', value: ui('no-quorum'), unit: '' };
  const nodes = nodeTolerance(state);
  return {
    ...tile,
    sign: degradedBy.length > 0 || (count === 0 && members.length > needed) ? 'warn' : 'ok',
    value: countText(count),
    unit: ui(count > Math.max(0, tolerates) ? 'unit-may-fail-at-best' : 'unit-may-fail', { count }),
    line: clauses(nodes === undefined ? '' : ui('unit-nodes-may-fail', { count: Math.max(0, nodes) }), tile.line),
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
  return {
    code: 'scalability',
    sign: 'ok',
    value: String(Number((messages / commits).toFixed(1))),
    unit: ui('unit-messages-per-entry'),
    line: ui('scalability-counts', { messages: countText(messages), entries: countText(commits) }),
    chart: lineOf(samples?.messages),
  };
}

function security({ stats, report }: TileInput): Tile {
  if (report.figures === undefined) return unknown('security', 'report-unknown');
  const { authentication, accepted_forgeries: forgeries, rejected_messages } = report.figures;
  const [accepted, rejected] = [reportedCount(report, forgeries), countText(rejected_messages)];
  const line =
    stats.messages === 0
      ? ui(hasEnoughData(stats) ? 'no-messages' : 'metric-loading')
      : ui('of-messages', { count: countText(stats.messages) });
  if (authentication && forgeries === 0)
    return { code: 'security', sign: 'ok', value: ui('security-on'), unit: ui('unit-refused', { count: rejected_messages }), line, chart: NONE };
  return {
    code: 'security',
    sign: forgeries > 0 ? 'bad' : 'warn',
    value: ui(authentication ? 'security-on' : 'security-off'),
    unit: forgeries === 0 ? ui('unit-forgeable') : `${accepted} ${ui('unit-accepted', { count: forgeries })}`,
    line: clauses(ui('authentication', { on: authentication }), ui('security-counts', { accepted, rejected })),
    chart: NONE,
  };
}

function loadBalance({ state, trends, load = loadOf(state) }: TileInput): Tile {
  const counts = load.nodes.flatMap((node) => (node.state === 'up' || node.state === 'cut' || node.tasks > 0 ? node.tasks : []));
  // An empty node that accepts no pods is in the range, but does not make the load uneven.
  const [fewest, most] = [counts.length < load.up ? 0 : Math.min(...counts), Math.max(...counts)];
  // Tasks cannot be split, so a small difference is as even as it gets.
  const uneven = most > 2 * Math.ceil(load.tasks / counts.length);
  return {
    code: 'load-balance',
    sign: load.imbalance === undefined ? 'idle' : uneven ? 'warn' : 'ok',
    value: load.nodes.length === 0 ? ui('tile-unmeasured') : load.tasks === 0 ? '0' : [...new Set([fewest, most])].join('–'),
    unit: load.nodes.length === 0 ? '' : load.tasks === 0 ? formatMessage('work', 'tile-no-pods') : formatMessage('work', 'per-node', { most: fewest === most ? most : 0 }),
    line:
      load.tasks === 0
        ? ui('no-tasks-run')
        : ui('tasks-on-nodes', {
            tasks: countText(load.tasks),
            nodes: load.up,
            jain: formatMetric(load.jain),
          }),
    chart: load.tasks === 0 ? NONE : lineOf(trends?.pods),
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
  return `${ui(`property-${tile.code}`)}: ${tile.value} ${tile.unit}, ${tile.line}${sign}`;
}

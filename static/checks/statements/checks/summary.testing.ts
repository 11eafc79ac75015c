/**
 * Checks a finished run's summary and default name.
 *
 * `data.page` has the outages and episodes that the page shows, which other topics check against the log.
 * `data.final` has the episodes of the whole run. `data.quoted` has the messages that a text borrows from the page.
 */
import { isSpan, sameSet, says, shownAt } from './check.testing';
import type { Check, Checks, Relations, Screen, Shown, Statement } from './check.testing';
import type { LogEvent, LogReading, Loose, Period } from './log.testing';
import { hasHadLeader, wasInVain } from './quorum.testing';
import { isCrashEvent } from './quotes.testing';
import * as totals from './totals.testing';

export const lengthUs = ({ from_us, to_us }: Loose, log: LogReading): number =>
  (to_us ?? log.nowUs) - from_us;

export const downtimeUs = (outages: Loose[], log: LogReading): number =>
  totals.sum(outages.map((outage) => lengthUs(outage, log)));

export const episodesOf = ({ data }: Shown, kind?: string): Loose[] =>
  data.page.episodes.filter((episode: Loose) => kind === undefined || episode.kind === kind);

/** Return the count that a text gives for a cost. */
export const statedCost = ({ data }: Shown, name: string): number =>
  data.quoted.find(({ code }: Statement) => code === `episode-cost-${name.replaceAll('_', '-')}`)?.fields
    .count ?? 0;

/** Return a run's total of a cost, from the log if it can be counted there. */
export const totalCost = (log: LogReading, shown: Shown, name: string): number =>
  totals.COSTS[name]?.(log).length ??
  totals.sum(shown.data.final.episodes.map(({ cost }: Loose) => cost[name]));

export const COST_NAMES = [...Object.keys(totals.COSTS), 'failed_tasks', 'rerun_tasks', 'overwritten_writes'];

/** Return a relation that holds for each item in a place. */
export const forEach =
  (place: string, holds: (shown: Shown, log: LogReading, screen: Screen) => boolean) =>
  (screen: Screen): boolean => {
    const wrong = shownAt(screen, place).find((shown) => !holds(shown, screen.log, screen));
    if (wrong) throw new Error(wrong.text);
    return true;
  };

const areEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Return each period in which a leader could commit. isNew: it is the first since its election. */
function leaderships(log: LogReading): { node: string; fromUs: number; toUs: number; isNew: boolean }[] {
  // A replica that takes over has led, even if it is deposed at the same instant.
  const periods = log.allPeriods.filter(
    ({ seq, fromUs, leader }, index, all) =>
      all[index + 1]?.fromUs !== fromUs ||
      (log.all[seq]!.tag === 'leader-ready' && log.all[seq]!.node === leader),
  );
  const changes = periods.filter(({ leader }, index) => leader !== periods[index - 1]?.leader);
  let previous: LogEvent | undefined;
  return changes.flatMap(({ leader: node, fromUs, seq }, index) => {
    if (node === '') return [];
    const election = log.events('leader-ready').findLast((event) => event.node === node && event.seq <= seq);
    const isNew = election !== previous;
    previous = election;
    return { node, fromUs, toUs: changes[index + 1]?.fromUs ?? Infinity, isNew };
  });
}

const beganToLead =
  (isNew: boolean): Check =>
  ({ node }, log, { data }) =>
    leaderships(log).some(
      (period) =>
        period.node === node &&
        period.isNew === isNew &&
        (data.line ? period.fromUs === data.line.at_us : period.fromUs >= data.sinceUs),
    );

const leadersKilled = (log: LogReading): number =>
  log
    .events('node-killed')
    .filter((kill) => !isCrashEvent(log, kill) && log.leaderBefore(kill.seq) === kill.node).length;

const periodsIn = ({ periods }: LogReading, { at_us, length_us }: Loose): Period[] =>
  periods.filter(
    ({ fromUs }, index) => fromUs < at_us + length_us && (periods[index + 1]?.fromUs ?? Infinity) > at_us,
  );

const outageHad =
  (holds: (period: Period) => boolean): Check =>
  (_, log, { data }) =>
    periodsIn(log, data.line).some(holds);

/** Return the episodes that contributed to the outage of a line. */
function episodesIn(shown: Shown): Loose[] {
  const { at_us, length_us } = shown.data.line;
  return episodesOf(shown).filter(
    ({ severity, from_us, to_us }) =>
      severity === 'outage' && from_us <= at_us + length_us && (to_us ?? Infinity) > at_us,
  );
}

const areAffected = (names: string[], shown: Shown): boolean =>
  names.length > 0 &&
  names.every((name) =>
    episodesIn(shown).some(({ affected }) =>
      affected.some((id: string) => id.endsWith(`/${name.split(/[ /]/).at(-1)}`)),
    ),
  );

const wasStalled: Check = (_, log, shown) =>
  periodsIn(log, shown.data.line).some(({ isServing }) => isServing) &&
  episodesIn(shown).some(({ kind }) => kind === 'leader-stalled');

const isTotalOf =
  (eventsOf: (log: LogReading) => LogEvent[]): Check =>
  ({ count }, log, { data }) =>
    count === eventsOf(log).length && data.line.at_us === eventsOf(log)[0]!.atUs;

/** Only the user's tasks count. */
const finishedTasks = (log: LogReading): LogEvent[] =>
  totals.firstOfEach(
    totals.tasksIn(log, 'Succeeded').filter(({ name }) => !name.startsWith('synod-bg-')),
    (event) => log.taskNumbers.get(podOf(event)) ?? event.seq,
  );

const disrupted = (log: LogReading, reason: string): LogEvent[] =>
  log
    .events('object-stored')
    .filter(({ object }) =>
      object.status?.conditions?.some((condition: Loose) => condition.reason === reason),
    );

const podOf = ({ pod, namespace, name }: LogEvent): string => pod ?? `${namespace}/${name}`;

function evictions(log: LogReading): LogEvent[] {
  const events = [...log.events('pod-evicted'), ...disrupted(log, 'EvictionByEvictionAPI')];
  return totals.firstOfEach(
    events.sort((a, b) => a.seq - b.seq),
    podOf,
  );
}

/** A headline mentions these even after they have ended. */
const HEADLINE_KINDS = [
  'two-leaders',
  'election-loop',
  'kubernetes-stopped',
  'crash-loop',
  'rollout-stalled',
  'workload-not-started',
  'task-unschedulable',
  'job-failed',
  'drain-blocked',
];

const hadEpisodes =
  (kind: string): Check =>
  ({ count }, _, shown) =>
    episodesOf(shown, kind).length > 0 && [undefined, episodesOf(shown, kind).length].includes(count);

/** Return the check of a `runname-command-*` message. */
export const namesFirstCommand =
  (code: string): Check =>
  (fields, log) => {
    const { command } = log.events('command-taken')[0]!;
    const first = command.commands?.[0] ?? command;
    return (
      code === `runname-command-${first.type}` &&
      Object.keys(fields).every((name) => fields[name] === first[name])
    );
  };

export const SUMMARY_CHECKS: Checks = {
  'runname-protocol': ({ protocol }, log) => protocol.toLowerCase() === log.constants.protocol,
  'runname-first-command': ({ at }, log) => isSpan(at, log.events('command-taken')[0]!.atUs),

  'summary-leader': beganToLead(true),
  'summary-resumed': beganToLead(false),
  'summary-outage': ({ span, ongoing }, log, { data }) => {
    const outage = data.page.outages.find(({ from_us }: Loose) => from_us === data.line.at_us);
    return isSpan(span, lengthUs(outage, log)) && ongoing === (outage.to_us === null);
  },
  'summary-cause-no-leader': outageHad(({ leader, hasQuorum }) => hasQuorum && leader === ''),
  'summary-cause-no-quorum': outageHad(({ hasQuorum }) => !hasQuorum),
  'summary-cause-unreachable': outageHad(({ leader, isServing }) => leader !== '' && !isServing),
  'summary-cause-stalled': wasStalled,
  'summary-cause-overloaded': (fields, log, ...rest) =>
    wasStalled(fields, log, ...rest) && log.events('operation-invoked').length > log.constants.batch_max,
  'summary-cause-workload': ({ workloads }, _, shown) => areAffected(workloads, shown),
  'summary-cause-requests': ({ services }, log, shown) =>
    areAffected(services, shown) &&
    totals.failedRequests(log).some(({ atUs }) => atUs >= shown.data.line.at_us),
  'summary-unanswered': isTotalOf(totals.unansweredOperations),
  'summary-tasks-finished': isTotalOf(finishedTasks),
  'summary-pods-evicted': isTotalOf(evictions),
  'summary-pods-preempted': isTotalOf((log) =>
    totals.firstOfEach(disrupted(log, 'PreemptionByScheduler'), podOf),
  ),
  'summary-violation': (_, log, { data }) =>
    data.page.violations.some(
      ({ seq, sentence }: Loose) =>
        (data.line ? seq === data.line.seq : log.all[seq]!.atUs >= data.sinceUs) &&
        data.quoted.some(({ code }: Statement) => code === `verdict-${sentence}`),
    ),

  'summary-headline-killed': ({ count }, log) => count > 0 && count === leadersKilled(log),
  'summary-headline-outages': ({ count, span }, log, { data: { page } }) =>
    count === page.outages.length && isSpan(span, downtimeUs(page.outages, log)),
  'summary-headline-no-leader': (_, log) => !hasHadLeader(log),
  'ui-runs-outcome-no-leader': (_, log) => !hasHadLeader(log),
  'summary-headline-violated': ({ count }, _, { data }) =>
    count > 0 && count === new Set(data.page.violations.map(({ check }: Loose) => check)).size,
  ...Object.fromEntries(HEADLINE_KINDS.map((kind) => [`summary-headline-${kind}`, hadEpisodes(kind)])),
};

function expectedFigures(log: LogReading, shown: Shown): Loose {
  const { outages } = shown.data.page;
  return {
    ...Object.fromEntries(COST_NAMES.map((name) => [name, totalCost(log, shown, name)])),
    downtime_us: downtimeUs(outages, log),
    outages: outages.length,
    is_down: outages.some(({ to_us }: Loose) => to_us === null),
    answered_operations: totals.answeredOperations(log).length,
    successful_requests: totals.successfulRequests(log).length,
    finished_tasks: finishedTasks(log).length,
    leader_changes: leaderships(log)
      .filter(({ isNew }) => isNew)
      .slice(1).length,
    leaders_killed: leadersKilled(log),
    replicas: log.members.length,
    compute_nodes: log.nodes('compute').length,
    messages: log.events('message-sent').length,
    authentication: totals.isAuthenticated(log),
    rejected_messages: log.events('message-refused').length,
  };
}

function areLatencies(meanUs: number | null, p99Us: number | null, events: LogEvent[]): boolean {
  if (meanUs === null || p99Us === null) return events.length === 0;
  const latenciesUs = events.map(({ latency_us }) => latency_us);
  const isMean = Math.abs(meanUs - totals.sum(latenciesUs) / events.length) <= 1;
  return isMean && Math.abs(p99Us - totals.percentile(latenciesUs, 99)) <= p99Us / 100;
}

/** The page learns of a growing cost up to half a second late, so only settled episodes are compared in full. */
function isSameEpisode(episode: Loose, onPage: Loose, log: LogReading): boolean {
  const isSettled = (episode.to_us ?? Infinity) < log.nowUs - 1_000_000;
  const factsOf = ({ kind, reason, severity, from_us, to_us, cause, cost }: Loose) => [
    [kind, reason, severity, from_us, cause?.seq],
    isSettled ? [to_us, cost] : to_us === null,
  ];
  return areEqual(factsOf(episode), factsOf(onPage));
}

export const SUMMARY_RELATIONS: Relations = {
  "a run's name has its first command": forEach(
    'name',
    (shown, log) => says(shown, /first-command/) === log.events('command-taken').length > 0,
  ),
  "a summary's figures are the log's": forEach('headline', (shown, log) => {
    const { summary } = shown.data;
    const figures = Object.assign({}, ...Object.values<Loose>(summary.figures));
    for (const [name, value] of Object.entries(expectedFigures(log, shown)))
      if (figures[name] !== value) throw new Error(`${name} is ${figures[name]} instead of ${value}`);
    return (
      areLatencies(figures.operation_mean_us, figures.operation_p99_us, totals.answeredOperations(log)) &&
      areLatencies(figures.request_mean_us, figures.request_p99_us, totals.successfulRequests(log)) &&
      summary.downtime_us === figures.downtime_us
    );
  }),
  'a headline gives the outages and every cost': forEach(
    'headline',
    (shown, log) =>
      says(shown, /headline-outages/) === (hasHadLeader(log) || shown.data.page.outages.length > 0) &&
      says(shown, /headline-killed/) === leadersKilled(log) > 0 &&
      says(shown, /headline-violated/) === shown.data.page.violations.length > 0 &&
      COST_NAMES.every((name) => statedCost(shown, name) === totalCost(log, shown, name)),
  ),
  'a headline names the major episodes, and those that remain without a cost': forEach(
    'headline',
    (shown) => {
      const named = shown.data.quoted.flatMap(
        ({ code }: Statement) => /^episode-(?:name-|(?=no-))(.*)/.exec(code)?.[1] ?? [],
      );
      const remaining = episodesOf(shown)
        .filter(
          ({ to_us, severity, cost }) =>
            to_us === null && severity !== 'outage' && !Object.values(cost).some(Boolean),
        )
        .map(({ kind }) => kind);
      return (
        sameSet(
          named,
          remaining.filter((kind) => !HEADLINE_KINDS.includes(kind)),
        ) && HEADLINE_KINDS.every((kind) => episodesOf(shown, kind).length === 0 || says(shown, RegExp(kind)))
      );
    },
  ),
  'the summary and the page have the same outages': forEach('headline', ({ data }, log) =>
    sameSet(
      data.summary.outages.map(({ at_us, length_us }: Loose) => `${at_us} ${length_us}`),
      data.page.outages.map((outage: Loose) => `${outage.from_us} ${lengthUs(outage, log)}`),
    ),
  ),
  'the summary and the page word each episode alike': forEach(
    'headline',
    ({ data: { summary, wordings } }) => {
      for (const [index, { text }] of summary.episodes.entries())
        if (text !== wordings[index]) throw new Error(`"${text}" is "${wordings[index]}" on the page`);
      return true;
    },
  ),
  'the summary and the page have the same episodes': forEach(
    'headline',
    ({ data: { summary, page } }, log) =>
      summary.episodes.length === page.episodes.length &&
      summary.episodes.every((episode: Loose) =>
        page.episodes.some((onPage: Loose) => isSameEpisode(episode, onPage, log)),
      ),
  ),
  'each episode has a line, unless its outage says as much': forEach('headline', (shown) =>
    shown.data.summary.episodes.every(({ number, text, from_us, severity, cause }: Loose) => {
      const line = shown.data.summary.lines.find(({ episode }: Loose) => episode === number);
      if (line) return line.text === text && line.at_us === from_us;
      return severity === 'outage' && (cause?.at_us ?? from_us) >= from_us;
    }),
  ),
  'a summary lists each leader and each failed machine, in order of time': forEach(
    'headline',
    ({ data }, log) => {
      const lines: Loose[] = data.summary.lines;
      const isListed = (node: string, atUs: number) =>
        lines.some((line) => line.node === node && line.at_us === atUs && line.text.includes(node));
      return (
        lines.every(({ at_us }, index) => at_us >= (lines[index - 1]?.at_us ?? 0)) &&
        areEqual(
          data.summary.leaders,
          leaderships(log).flatMap(({ node, isNew }) => (isNew ? node : [])),
        ) &&
        leaderships(log).every(
          ({ node, fromUs, toUs }) => isListed(node, fromUs) || wasInVain(log, fromUs, toUs),
        ) &&
        [...log.events('node-killed'), ...log.events('node-paused')].every(({ node, atUs }) =>
          isListed(node, atUs),
        )
      );
    },
  ),
  'a line about requests names a setting that its command changed': forEach('summary', (shown, log) => {
    const { tag, cause, service, seq } = log.all[shown.data.line.seq] ?? ({} as Loose);
    if (tag !== 'requests-set') return true;
    const { rate, policy, retries } = log.all[cause]?.command ?? {};
    const isFirst = log.events(tag).find((event) => event.service === service)!.seq === seq;
    if (isFirst || typeof rate === 'number' || policy)
      return RegExp(rate === 0 ? 'stopped' : isFirst || rate ? 'per second' : policy).test(shown.text);
    return typeof retries === 'number' ? /retried/.test(shown.text) : !/per second/.test(shown.text);
  }),
  "an outage's line names a lost quorum or leader": forEach('summary', (shown, log) => {
    const periods = shown.data.line.kind === 'outage' ? periodsIn(log, shown.data.line) : [];
    if (periods.some(({ hasQuorum }) => !hasQuorum)) return says(shown, /cause-no-quorum/);
    return periods.every(({ leader }) => leader !== '') || says(shown, /cause-no-leader/);
  }),
};

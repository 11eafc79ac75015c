/** Checks of what the Service card, the tiles and the episodes say about requests. */
import { isSpan, sameSet, says, shownAt } from './check.testing';
import type { Check, Checks, Relations, Screen, Shown } from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';
import * as pods from './pods.testing';
import { isWithin, lagStartUs } from './workload_episodes.testing';

const RECENT_US = 5_000_000;

const hasFailed = ({ outcome }: LogEvent): boolean => outcome !== 'ok';
const serviceOf = ({ data, subject }: Shown): string =>
  data.episode ? pods.keyIn(data.episode.affected[0]) : subject!;

/** Return the failures of a card's Service, or those during an episode. */
const failuresOf = (log: LogReading, shown: Shown): LogEvent[] =>
  pods
    .requestsTo(log, serviceOf(shown))
    .filter((event) => hasFailed(event) && isWithin(shown.data.episode ?? { from_us: 0 }, event));

/** Return the requests of the last five whole seconds and, for a Service with failures, all since. */
function recentRequests(log: LogReading, key?: string): { ok: LogEvent[]; failed: number } {
  const counted: LogEvent[] = [];
  for (const name of key ? [key] : log.kind('traffic').keys()) {
    if (!log.get('traffic', name).rate && !log.kind('Service').has(name)) continue;
    // A change of the settings adds a tally that ends no second.
    const changesUs = log.events('requests-set').map(({ atUs }) => atUs);
    const tallies = log
      .events('requests-tallied')
      .filter(({ service, atUs }) => service === name && !changesUs.includes(atUs));
    const fromSeq = tallies.findLast(({ atUs }) => atUs <= log.nowUs - RECENT_US)?.seq ?? 0;
    const ended = pods.requestsTo(log, name).filter(({ seq }) => seq > fromSeq);
    const toSeq = ended.some(hasFailed) ? Infinity : (tallies.at(-1)?.seq ?? 0);
    counted.push(...ended.filter(({ seq }) => seq < toSeq));
  }
  return { ok: counted.filter((event) => !hasFailed(event)), failed: counted.filter(hasFailed).length };
}

function isFailedPercent(percent: number, log: LogReading, key?: string): boolean {
  const { ok, failed } = recentRequests(log, key);
  if (failed === 0) return percent === 0 && ok.length > 0;
  if (ok.length === 0) return percent === 100;
  return percent === Math.min(99, Math.max(1, Math.round((100 * failed) / (failed + ok.length))));
}

/** The balancer keeps each second's mean in whole milliseconds. */
function isMeanLatency(text: string, log: LogReading, key?: string): boolean {
  const { ok } = recentRequests(log, key);
  const meanUs = pods.sum(ok.map(({ latency_us }) => latency_us)) / ok.length;
  if (ok.length === 0) return !/\d/.test(text);
  return Array.from({ length: 21 }, (_, index) => meanUs + 100 * (index - 10)).some((us) => isSpan(text, us));
}

function endpointsOf(log: LogReading, key: string): string[] {
  const changes = log.events('endpoints-learned').filter(({ service }) => service === key);
  return changes.reduce(
    (known: string[], { added, removed }) => [...known.filter((pod) => !removed.includes(pod)), ...added],
    [],
  );
}

/** Return whether a letter on the stage is the name of a pod. */
export const isNameOf = (log: LogReading, name: string, key: string): boolean =>
  [...name].reduce((number, letter) => number * 24 + 'ABCDEFGHJKLMNPQRSTUVWXYZ'.indexOf(letter) + 1, 0) ===
  log.get('task-number', key).number + 1;

/** Return the requests since a workload behind a Service last changed its pods' template. */
function sinceRollout(log: LogReading, key: string): LogEvent[] {
  const owners = new Set(pods.podVersions(log, `Service/${key}`).map(({ object }) => pods.ownerOf(object)));
  const templateOf = ({ object }: LogEvent) => JSON.stringify(object.spec.template);
  const changes = [...owners].flatMap((name) =>
    pods
      .versionsOf(log, name)
      .filter((event, index, all) => index > 0 && templateOf(event) !== templateOf(all[index - 1]!)),
  );
  const hadRequests = ({ seq }: LogEvent) =>
    log.events('requests-set').findLast((event) => event.service === key && event.seq < seq)?.rate;
  const { seq } = changes.findLast(hadRequests)!;
  return pods.requestsTo(log, key).filter((event) => event.seq > seq);
}

const failedInRollout: Check = ({ count }, log, { subject }) =>
  count >= 1 && count <= sinceRollout(log, subject!).filter(hasFailed).length;

/** Return whether a count is that of all the failures during some ended episodes, except any that another can own. */
function isCost(count: number, own: Loose[], screen: Screen): boolean {
  const others = failingEpisodes(screen).filter(({ number }) => own.every((one) => one.number !== number));
  const failures = pods
    .requestsTo(screen.log, pods.keyIn(own[0]!.affected[0]))
    .filter((event) => hasFailed(event) && own.some((one) => isWithin(one, event)));
  const certain = failures.filter((event) => !others.some((one) => isWithin(one, event)));
  return own.every(({ to_us }) => to_us !== null) && count >= certain.length && count <= failures.length;
}

const failingEpisodes = (screen: Screen): Loose[] =>
  shownAt(screen, 'episodes')[0]!.data.episodes.filter(({ kind }: Loose) => kind === 'requests-failing');

const isAtLimit = (autoscaler: Loose): boolean =>
  pods.conditionOf(autoscaler, 'ScalingLimited').reason === 'TooManyReplicas' &&
  autoscaler.status.currentReplicas === autoscaler.spec.maxReplicas;

/** An episode's reason is its most frequent outcome, although other episodes may own some failures of its period. */
const isMainOutcome =
  (pattern: RegExp): Check =>
  (_, log, shown) => {
    const outcomes: string[] = failuresOf(log, shown).map(({ outcome }) => outcome);
    const count = outcomes.filter((outcome) => pattern.test(outcome)).length;
    const foreign = outcomes.length - (shown.data.episode?.cost.failed_requests ?? 0);
    return (
      count > 0 &&
      [...new Set(outcomes)].every(
        (other) => outcomes.filter((outcome) => outcome === other).length - foreign <= count,
      )
    );
  };

/** Return why all of a Service's requests fail now, if its balancer has nowhere to send them and a problem is shown. */
function presentOutcome(log: LogReading, shown: Shown): string | undefined {
  if (!['status', 'problem'].includes(shown.place) || shown.data.episode?.to_us !== null) return undefined;
  // The balancer reports its failures once a second.
  const key = serviceOf(shown);
  const tallySeq = log.events('requests-tallied').findLast(({ service }) => service === key)?.seq ?? 0;
  const last = pods.requestsTo(log, key).findLast((event) => hasFailed(event) && event.seq < tallySeq);
  const outcome: string = last?.outcome ?? '';
  return endpointsOf(log, key).length === 0 && outcome.startsWith('no-') ? outcome : undefined;
}

export const REQUEST_REASONS: [RegExp, (code: string) => Check] = [
  /^request-reason-/,
  (code) => (fields, log, shown, screen) => {
    const [reason, present] = [code.replace('request-reason-', ''), presentOutcome(log, shown)];
    return present
      ? reason === present
      : isMainOutcome(new RegExp(`^${reason}$`))(fields, log, shown, screen);
  },
];

/** A pod that is being deleted, or is wrongly marked as not ready, may still answer. */
const reachesEndpoint = (log: LogReading, key: string): boolean =>
  log
    .get('traffic', key)
    .endpoints.some(({ node }: Loose) => log.isUp(node) && pods.balancerReaches(log, node));

const sentTo = (log: LogReading, key: string): number =>
  log.events('requests-tallied').findLast(({ service }) => service === key)?.sent ?? 0;

const isIdle =
  (hasTraffic: boolean): Check =>
  (_, log, { subject }) => {
    const { ok, failed } = recentRequests(log, subject);
    const isServed =
      ok.length > 0 &&
      endpointsOf(log, subject!).some(
        (key) => log.kind('Pod').has(key) && pods.isServing(log, log.get('Pod', key)),
      );
    return failed === 0 && !(hasTraffic && isServed) && log.get('traffic', subject!).rate > 0 === hasTraffic;
  };

export const REQUEST_CHECKS: Checks = {
  'request-reason-autoscaler-limit': (fields, log, ...rest) =>
    isMainOutcome(/queue-full|timeout/)(fields, log, ...rest) &&
    pods
      .versionsOf(log, `HorizontalPodAutoscaler/default/${fields.autoscaler}`)
      .some(({ object }) => isAtLimit(object) && object.spec.maxReplicas === fields.max_replicas),

  'service-failing': ({ percent }, log, { subject }) => percent > 0 && isFailedPercent(percent, log, subject),
  'service-succeeding': (_, log, { subject }) =>
    log.get('traffic', subject!).rate > 0 &&
    isFailedPercent(0, log, subject) &&
    reachesEndpoint(log, subject!),
  'service-held': (_, log, { subject }) =>
    sentTo(log, subject!) === 0 && log.get('traffic', subject!).rate > 0,
  'service-waiting': (fields, log, shown, screen) =>
    isIdle(true)(fields, log, shown, screen) && !log.get('traffic', shown.subject!).waiting,
  'service-stopped': isIdle(false),
  'service-succeed-in': ({ latency }, log, { subject }) => isMeanLatency(latency, log, subject),
  'service-no-endpoints': (_, log, { subject }) => endpointsOf(log, subject!).length === 0,
  'service-sends-to': (fields, log, { subject }) => {
    const [names, known] = [String(fields.pods).match(/\b[A-Z]+\b/g)!, endpointsOf(log, subject!)];
    return (
      names.length < known.length === fields.pods.includes('…') &&
      names.every((name) => known.some((key) => isNameOf(log, name, key)))
    );
  },
  'service-key-failed': ({ count }, log, shown) =>
    count <= failuresOf(log, shown).length &&
    count >= failuresOf(log, shown).filter(({ atUs }) => atUs < lagStartUs(log)).length,
  'service-fault-cost': ({ count, ongoing }, _, { subject }, screen) => {
    const all = failingEpisodes(screen).filter(({ affected }) => affected.includes(`Service/${subject}`));
    if (ongoing) return all.some(({ to_us }) => to_us === null);
    // The card counts the episodes of one cause since the last rollout.
    return all.some((first, index) => {
      const own = all.slice(index).filter(({ cause }) => cause && cause.seq === first.cause?.seq);
      return isCost(count, first.cause ? own : [first], screen);
    });
  },
  'service-rollout-dropped': failedInRollout,
  'service-rollout-unclear': failedInRollout,
  'service-rollout-ongoing': (_, log, { subject }) => !sinceRollout(log, subject!).some(hasFailed),
  'service-rollout-lossless': ({ count }, log, { subject }) =>
    sinceRollout(log, subject!)
      .slice(0, count)
      .filter((event) => !hasFailed(event)).length === count,
  'service-slowed': (_, log) => log.events('balancer-started').some(({ slowed }) => slowed),
  'service-detection': ({ grace_us }, log) => grace_us === log.constants.grace_us && grace_us < 50e6,
  'service-backlog': ({ name, count }, log) => count > 0 && count === backlog(log, `default/${name}`),
  'service-survives': (_, log) =>
    isFailedPercent(0, log) &&
    [...log.kind('traffic').values()].every(
      ({ rate, endpoints }) => !rate || endpoints.every(({ node }: Loose) => log.isUp(node)),
    ) &&
    [...log.kind('traffic').keys()].some(
      (key) => log.get('traffic', key).rate > 0 && reachesEndpoint(log, key),
    ),
  // Overlapping episodes look like one band, so its label counts them all.
  'service-band': ({ count }, log, _, screen) => {
    const all: Loose[] = shownAt(screen, 'timeline')[0]!.data.episodes;
    const failing = all.filter(({ cost }) => cost.failed_requests);
    const overlap = (a: Loose, b: Loose) =>
      a.from_us <= (b.to_us ?? Infinity) && b.from_us <= (a.to_us ?? Infinity);
    return failing.some((first) => {
      const band = new Set([first]);
      for (const member of band) for (const other of failing) if (overlap(member, other)) band.add(other);
      const isInBand = (event: LogEvent) => [...band].some((episode) => isWithin(episode, event));
      return (
        count === pods.sum([...band].map(({ cost }) => cost.failed_requests)) &&
        count <= log.events('request-ended').filter((event) => hasFailed(event) && isInBand(event)).length
      );
    });
  },
  'service-why': (_, log) => log.events('request-ended').some(hasFailed),

  'service-tile-availability': ({ ok, total }, log, { data: { value, sign } }) =>
    ok === recentRequests(log).ok.length &&
    total === ok + recentRequests(log).failed &&
    sign === (value === '100 %' ? 'ok' : 'bad'),
  'service-unit-requests': (_, log, { data: { value, unit } }) =>
    unit.endsWith(`last ${RECENT_US / 1e6} s`) && isFailedPercent(100 - parseInt(value), log),
  'service-tile-none': (_, log) => recentRequests(log).ok.length === 0,
  'service-tile-performance': (_, log, { data: { value, sign } }) =>
    isMeanLatency(value, log) && sign === (recentRequests(log).ok.length > 0 ? loadSign(log) : 'bad'),
  'service-tile-load-balance': ({ queued, pods: count }, log, { data: { value, sign } }) => {
    const lengths = [...log.kind('traffic')].flatMap(([key, { queues }]) =>
      endpointsOf(log, key).map((pod) => queues?.[pod] ?? 0),
    );
    return (
      sign === loadSign(log) &&
      value === rangeOf(lengths) &&
      queued === pods.sum(lengths) &&
      count === lengths.length
    );
  },
};

export const rangeOf = (counts: number[]): string =>
  [...new Set([Math.min(...counts), Math.max(...counts)])].join('–');

/** Return the requests at a Service's reachable pods, if they are ten or more for each. */
function backlog(log: LogReading, key: string): number {
  const { endpoints = [], queues = {} } = log.get('traffic', key);
  const isAlive = ({ pod, node }: Loose): boolean => {
    const stored = log.kind('Pod').get(pod);
    return (
      log.isUp(node) &&
      pods.balancerReaches(log, node) &&
      (!stored || !pods.isReady(stored) || pods.isServing(log, stored))
    );
  };
  const lengths = endpoints.filter(isAlive).map(({ pod }: Loose) => queues[pod] ?? 0);
  return pods.sum(lengths) >= 10 * lengths.length ? pods.sum(lengths) : 0;
}

const hasBacklog = (log: LogReading): boolean =>
  [...log.kind('traffic').keys()].some((key) => backlog(log, key) > 0);
const loadSign = (log: LogReading): string => (hasBacklog(log) ? 'warn' : 'ok');

export const REQUEST_RELATIONS: Relations = {
  'failures are over only after three seconds without one, or when the requests stop': (screen) =>
    shownAt(screen, 'timeline')[0]!.data.episodes.every(({ kind, to_us, end_seq }: Loose) => {
      const end = screen.log.all[end_seq];
      if (kind !== 'requests-failing' || !end) return true;
      return (
        end.atUs - to_us >= 3_000_000 || screen.log.events('requests-set').some(({ rate }) => rate === 0)
      );
    }),
  'a manifest is not blamed for missing endpoints while its pod serves without a leader': (screen) =>
    shownAt(screen, 'problem').every(({ data: { episode } }) => {
      if (episode?.reason !== 'no-ready' || episode.from_us !== screen.log.nowUs || screen.log.leader)
        return true;
      return (
        episode.cause?.code !== 'submit-manifest' ||
        pods.servingPods(screen.log, episode.affected[0]).length === 0
      );
    }),
  'an overload is a problem before any request fails': (screen) =>
    !hasBacklog(screen.log) ||
    shownAt(screen, 'problem').some((row) => says(row, /service-backlog|requests-failing|workload-down/)),
  'the node in the note of a failing workload has had one of its pods': (screen) =>
    shownAt(screen, 'problem').every(({ data: { episode }, statements }) => {
      const note = statements.find(({ code }) => code.startsWith('ui-eviction-'));
      if (!note?.text.includes(note.fields.node) || !/^(last-no|node-|unreachable)/.test(episode?.reason))
        return true;
      const own = pods.podsDuring(screen.log, episode.affected[0], 0);
      return own.some(({ spec }) => spec.nodeName === note.fields.node);
    }),
  'the tiles report recent requests': (screen) => {
    const { ok, failed } = recentRequests(screen.log);
    const reports = (code: string) =>
      shownAt(screen, 'tile', code).every((tile) => says(tile, /^service-tile/));
    return (failed === 0 || reports('availability')) && (ok.length + failed === 0 || reports('performance'));
  },
  'each Service with requests has a card, which marks the endpoints that cannot answer': (screen) =>
    [...screen.log.kind('traffic')].every(([key, { rate }]) => {
      if (rate === 0) return true;
      const [{ log }, { endpoints }] = [screen, shownAt(screen, 'service', key)[0]!.data];
      const isMarkedRightly = ({ pod, node, isDead }: Loose) =>
        isDead
          ? !log.kind('Pod').has(pod) || !pods.isServing(log, log.get('Pod', pod))
          : log.isUp(node) && pods.balancerReaches(log, node);
      return (
        sameSet(
          endpoints.map(({ pod }: Loose) => pod),
          endpointsOf(log, key),
        ) && endpoints.every(isMarkedRightly)
      );
    }),
};

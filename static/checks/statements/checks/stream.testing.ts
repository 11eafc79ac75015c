/** Checks of the rows under Events. */
import {
  namesIn,
  sameSet,
  shownAt,
  type Check,
  type Checks,
  type Relations,
  type Screen,
  type Shown,
} from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';
import { letterOf, tasksOf } from './pods.testing';
import { commandsFor, eventsFor, listsAll, quotesCommand, quotesEvent } from './quotes.testing';

const ROWS_MAX = 20;

/** Return each direction of links such as "s1–s2" and "s1→s2". */
export const directionsOf = (links: string[]): string[] =>
  links.flatMap((link) =>
    link.includes('–') ? [link.replace('–', '→'), link.split('–').reverse().join('→')] : link,
  );

export const isSmallest = (group: string[], groups: string[][]): boolean =>
  groups.every((other) => other.length >= group.length);

/** A task's pod is named by a letter. */
const aboutPod =
  (tag: string): Check =>
  ({ pod, ...fields }, ...rest) =>
    quotesEvent(tag, (_, event, log) => {
      const { number, job } = log.get('task-number', event.pod);
      return (
        fields.is_task === Boolean(job) &&
        pod === (number === undefined ? event.pod : letterOf(log, event.pod))
      );
    })(fields, ...rest);

function namesJob({ form, label }: Loose, { job, key, kind, uid }: Loose, log: LogReading): boolean {
  if (kind === 'Pod') return label === letterOf(log, key);
  const name =
    log.events('object-stored').find(({ object }) => uid && object.metadata.uid === uid)?.name ?? job ?? key;
  if (form === 'job') return name.endsWith(label.split('/').at(-1));
  const [tasks, ends] = [tasksOf(log, name), label.split('–')];
  return (form === 'task') === (tasks.length === 1) && ends.every((end: string) => tasks.includes(end));
}

/** Return the rows that state events with a tag at an instant, newest first. */
const rowsAt = (screen: Screen, tag: string, atUs: number): Shown[] =>
  shownAt(screen, 'event').filter(
    ({ data, statements }) =>
      data.eventUs === atUs &&
      statements.some(
        ({ code, fields }) =>
          code === `event-${tag}` ||
          (tag === 'node-killed' && code.endsWith('node-crashed')) ||
          fields.tag === tag,
      ),
  );

/** An instant may have several actions. A row has the events since the previous row of its kind. */
function eventsOfRow(tag: string, row: Shown, screen: Screen): LogEvent[] {
  const previous = rowsAt(screen, tag, row.data.eventUs).find(({ data }) => data.seq < row.data.seq);
  return eventsFor(tag, screen.log, row).filter(
    ({ seq }) => seq <= row.data.seq && seq > (previous?.data.seq ?? -1),
  );
}

/** Return the number of actions behind events of one instant. Consecutive commands of one type are one action. */
function countActions(events: LogEvent[], log: LogReading): number {
  const firsts = log
    .events('command-taken')
    .filter(({ command }, index, all) => command.type !== all[index - 1]?.command.type);
  return new Set(events.map(({ seq }) => firsts.findLast((first) => first.seq < seq))).size;
}

export const STREAM_CHECKS: Checks = {
  'stream-network-partitioned': quotesEvent(
    'network-partitioned',
    ({ nodes, count, others }, { groups, seq }, log) => {
      // The sentence is about the machines that existed then.
      const addedLater = log.events('machine-added').flatMap((added) => (added.seq > seq ? added.node : []));
      const rest = [...log.kind('node').keys()].filter(
        (node) => ![...nodes, ...log.nodes('intruder'), ...addedLater].includes(node),
      );
      const isOtherSide = (group: string[]) =>
        others ? sameSet(group, others) : rest.every((node) => group.includes(node));
      const isGroup = groups.some((group: string[]) => sameSet(group, nodes));
      return isGroup && count === nodes.length && isSmallest(nodes, groups) && groups.some(isOtherSide);
    },
  ),
  'stream-machines': ({ tag, nodes }, _log, shown, screen) =>
    nodes.length > 1 &&
    listsAll(
      nodes,
      eventsOfRow(tag, shown, screen).map(({ node }) => node),
    ),
  'stream-links': ({ tag, links, count }, _log, shown, screen) =>
    count === new Set(links.map((link: string) => String(link.split(/[–→]/).sort()))).size &&
    listsAll(
      directionsOf(links),
      eventsOfRow(tag, shown, screen).map(({ src, dst }) => `${src}→${dst}`),
    ),
  'stream-campaign-started': quotesEvent('campaign-started', (_, { node, seq }, log) => {
    const lastOf = (tag: string) =>
      log.events(tag).findLast((event) => event.node === node && event.seq < seq)?.seq ?? -1;
    return Math.max(lastOf('election-timed-out'), lastOf('prevote-started')) > lastOf('campaign-started');
  }),
  'stream-authentication-restored': quotesEvent('fault-ended', (_, { fault }) => fault === 'authentication'),
  'stream-campaigns': ({ nodes }, log, shown) => {
    const campaigns = foldedIn(shown, log).filter(({ tag }) => tag === 'campaign-started');
    return (
      campaigns.length > nodes.length &&
      sameSet(
        nodes,
        campaigns.map(({ node }) => node),
      )
    );
  },
  'stream-leader-ready': quotesEvent('leader-ready'),
  'stream-message-altered': quotesEvent(
    'message-refused',
    (_, { src, claims, reason }) => src === claims && reason === 'forged',
  ),
  'event-message-refused': quotesEvent(
    'message-refused',
    (_, { src, claims, reason }) => src !== claims && reason === 'forged',
  ),
  'stream-message-replayed': quotesEvent('message-refused', (_, { reason }) => reason === 'replayed'),
  // A wiped disk stays wiped, and a torn write that ends with its crash is not repaired.
  'stream-fault-ended': quotesEvent(
    'fault-ended',
    (_, { fault, seq }, log) =>
      fault !== 'wipe' && log.events('node-killed').every(({ cause }) => cause !== seq),
  ),
  'stream-pod-bound': aboutPod('pod-bound'),
  'stream-pod-evicted': aboutPod('pod-evicted'),
  'stream-container-lost': aboutPod('container-lost'),
  'stream-job-finished': quotesEvent('job-finished', namesJob),
  'stream-task-requested': quotesEvent('task-requested', namesJob),
  'stream-task-deleted': quotesEvent('deletion-requested', namesJob),
  'stream-task-answered': (fields, ...rest) =>
    (fields.outcome ?? 'Complete') === 'Complete' &&
    fields.result.replaceAll(',', '').includes(fields.answer?.primes ?? '') &&
    quotesEvent(fields.client ? 'task-answered' : 'result-returned', namesJob)(fields, ...rest),
  'stream-kubernetes-stopped': quotesEvent('kubernetes-stopped'),
  'stream-set-rate': quotesCommand(
    'set-rate',
    ({ what, rate }, { per_1000_s }) =>
      what === (per_1000_s > 0 ? 'rate' : 'stop') && Number(rate) === per_1000_s / 1000,
  ),
  'stream-set-requests': ({ service, what, rate, policy, retries }, log, shown) =>
    commandsFor('set-requests', log, shown).some((command) => {
      if (![command.service, `default/${command.service}`].includes(service)) return false;
      if (command.rate === 0) return what === 'stop';
      if (command.rate > 0) return what === 'rate' && Number(rate) === command.rate;
      if (command.policy) return what === 'policy' && policy === command.policy;
      if (typeof command.retries === 'number') return what === 'retries' && retries === command.retries;
      return what === 'other';
    }),
};

/** The events of these actions must be named, never folded away. */
const NAMED = ['node-killed', 'node-paused', 'node-restarted', 'node-resumed', 'link-cut', 'link-healed'];
/** Each of these events is a row's own, or is counted in its "+n". */
const COUNTED = `campaign-started leader-ready leader-stepped-down pod-bound pod-evicted
  job-finished fault-began network-partitioned message-released message-refused container-lost`.split(/\s+/);
const SIGNS: Record<string, string> = {
  'node-killed': 'down',
  'node-restarted': 'up',
  'node-paused': 'paused',
  'link-cut': 'cut',
  'link-healed': 'heal',
  'network-partitioned': 'cut',
  'partition-healed': 'heal',
  'leader-ready': 'leader',
  'fault-began': 'bad',
  'fault-ended': 'heal',
};

/** Return whether an event is an ordinary step of the background traffic, or of the opening of `explore`. */
function isRoutine(log: LogReading, event: LogEvent): boolean {
  const demoBindings = () => log.events('pod-bound').filter(({ pod }) => /demo-/.test(pod));
  if (event.tag === 'pod-bound' && demoBindings().slice(0, 2).includes(event))
    return ['pod-evicted', 'deletion-requested', 'change-requested', 'write-requested'].every((tag) =>
      log.events(tag).every(({ seq }) => seq > event.seq),
    );
  return /^(task-|job-|pod-bound)/.test(event.tag) && /synod-bg-/.test(event.job ?? event.pod);
}

/** Return whether an event ends a Job that a command of the user submitted, whose outcome has the row. */
const isToldByOutcome = (log: LogReading, { tag, job }: LogEvent): boolean =>
  tag === 'job-finished' && [...log.kind('outcome').values()].some(({ subject }) => subject.id === job);

/** Return a row's event, and those that its "+n" counts. Rejections are counted for each receiver. */
function foldedIn({ data }: Shown, log: LogReading): LogEvent[] {
  const { tag, dst } = log.all[data.seq]!;
  if (data.more === 0) return [log.all[data.seq]!];
  return log
    .events(tag)
    .filter(
      (event) =>
        event.seq <= data.seq &&
        !isToldByOutcome(log, event) &&
        !isRoutine(log, event) &&
        (tag !== 'message-refused' || event.dst === dst),
    )
    .slice(-data.more - 1);
}

/** Return the events that are recent enough to be among the rows. */
function recent(screen: Screen, tags: string[]): LogEvent[] {
  const rows = shownAt(screen, 'event');
  const fromUs = rows.length < ROWS_MAX ? -1 : rows.at(-1)!.data.eventUs;
  return tags
    .flatMap((tag) => screen.log.events(tag))
    .filter(
      (event) => event.atUs > fromUs && !isToldByOutcome(screen.log, event) && !isRoutine(screen.log, event),
    );
}

const everyRow = (holds: (row: Shown, log: LogReading) => boolean) => (screen: Screen) =>
  shownAt(screen, 'event').every((row) => holds(row, screen.log));

export const STREAM_RELATIONS: Relations = {
  'rows have the times of their events, the newest first': (screen) =>
    shownAt(screen, 'event').every(
      ({ data }, index, rows) =>
        data.eventUs === screen.log.all[data.seq]!.atUs &&
        data.eventUs >= (rows[index + 1]?.data.eventUs ?? 0),
    ),
  'the traffic and the opening have no rows': everyRow(
    ({ data }, log) => !isRoutine(log, log.all[data.seq]!),
  ),
  'a task is called submitted only once its Job is stored': everyRow(({ data, text }, log) => {
    const { tag, uid } = log.all[data.seq]!;
    const isStored = log.events('object-stored').some(({ object }) => object.metadata.uid === uid);
    return tag !== 'task-requested' || isStored || !text.includes('submitted');
  }),
  'a row has the sign of its event': everyRow(({ data }, log) => {
    const { tag, condition } = log.all[data.seq]!;
    if (tag === 'job-finished') return (data.glyph === 'done') === (condition === 'Complete');
    return data.glyph === (SIGNS[tag] ?? data.glyph);
  }),
  'a folded row names the replicas in it': everyRow(
    (row, log) =>
      row.data.more === 0 ||
      foldedIn(row, log).every(
        ({ node }) => !log.nodes('storage').includes(node) || namesIn(row.text).includes(node),
      ),
  ),
  'the rows count each event once': (screen) => {
    const rows = shownAt(screen, 'event');
    const counted = new Set(rows.flatMap((row) => foldedIn(row, screen.log)));
    const total = rows.reduce((sum, { data }) => sum + data.more + 1, 0);
    return counted.size === total && recent(screen, COUNTED).every((event) => counted.has(event));
  },
  'an action has one row, which names its machines': (screen) =>
    recent(screen, NAMED).every(({ tag, seq, atUs, node, src, dst }) => {
      const rows = rowsAt(screen, tag, atUs);
      const row = rows.findLast(({ data }) => data.seq >= seq);
      return (
        (node ? [node] : [src, dst]).every((name) => row?.text.includes(name)) &&
        rows.length <= countActions(eventsFor(tag, screen.log, row!), screen.log)
      );
    }),
  'no action of the user is missing from the rows': (screen) => {
    const { log } = screen;
    const timesUs = shownAt(screen, 'event').flatMap((row) => foldedIn(row, log).map(({ atUs }) => atUs));
    const missing = recent(screen, ['command-taken']).find(
      ({ atUs }) => atUs < log.nowUs && !timesUs.includes(atUs),
    );
    if (missing) throw new Error(JSON.stringify(missing.command));
    return true;
  },
};

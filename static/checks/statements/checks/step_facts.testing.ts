/** How far an operation, an election or a Job has come, from the whole log. `start` is the event with which it began. */
import type { LogEvent, LogReading, Loose } from './log.testing';

/** The fewest and the most steps that can be over. They differ only where the log is ambiguous. */
export type Bounds = [least: number, most: number];

export function since(log: LogReading, start: LogEvent, ...tags: string[]): LogEvent[] {
  const events = tags.flatMap((tag) => log.events(tag)).filter(({ seq }) => seq > start.seq);
  return events.sort((a, b) => a.seq - b.seq);
}

export const isOperation = ({ tag }: LogEvent): boolean => tag === 'operation-invoked';

/** Return the first event with one of these tags that names an operation. */
export function eventOf(log: LogReading, start: LogEvent, ...tags: string[]): LogEvent | undefined {
  return since(log, start, ...tags).find(
    ({ session, client, number }) => (session ?? client) === start.session && number === start.number,
  );
}

export const crashOf = (log: LogReading, start: LogEvent): LogEvent | undefined =>
  since(log, start, 'node-killed').find(({ node }) => node === (start.client ?? start.node));

/** Return the event with which a client or candidate stopped trying. */
export function surrenderOf(log: LogReading, start: LogEvent): LogEvent | undefined {
  if (isOperation(start)) {
    const end = eventOf(log, start, 'operation-ended');
    if (end === undefined) return crashOf(log, start);
    return end.status === 'unknown' ? end : undefined;
  }
  const tags = [
    'campaign-failed',
    'leader-stepped-down',
    'node-killed',
    'campaign-started',
    'prevote-started',
  ];
  if (start.tag === 'prevote-started') tags.push('leader-believed');
  return since(log, start, ...tags).find(({ node }) => node === start.node);
}

export function holds({ value }: Loose, start: LogEvent): boolean {
  const label = start.op ? String(start.op) : `leader-started,${start.ballot?.join('.')}`;
  return value.some((command: unknown) => String(command) === label);
}

/** Return whether a vote or a decision with the operation's label may be another's, or may omit the label. */
export function isAmbiguous(log: LogReading, start: LogEvent): boolean {
  if (!isOperation(start)) return false;
  const isBatched = since(log, start, 'vote-cast').some(({ value }) => value.at(-1)?.[0] === 'more');
  const hasTwin = log
    .events('operation-invoked')
    .some((other) => other !== start && String(other.op) === String(start.op));
  return isBatched || hasTwin;
}

export function decisionOf(log: LogReading, start: LogEvent): LogEvent | undefined {
  if (isAmbiguous(log, start)) return eventOf(log, start, 'key-written', 'key-deleted');
  return since(log, start, 'value-chosen').find((event) => holds(event, start));
}

export function learnersOf(log: LogReading, slot: number): string[] {
  const events = [...log.events('value-applied'), ...log.events('state-received')];
  return log.members.filter((node) =>
    events.some((event) => event.node === node && (event.slot_to ?? event.slot) >= slot),
  );
}

export const isElected = (log: LogReading, start: LogEvent): boolean =>
  since(log, start, 'leader-elected').some(({ ballot }) => String(ballot) === String(start.ballot));

/** A winner's first entry can be chosen before the slots below it, which it also needs before it serves. */
export const isTakingOver = (log: LogReading, start: LogEvent): boolean =>
  isElected(log, start) &&
  surrenderOf(log, start) === undefined &&
  !since(log, start, 'leader-ready').some(({ ballot }) => String(ballot) === String(start.ballot));

export const hasWinner = (log: LogReading): boolean =>
  log.nodes('storage').some((node) => log.isUp(node) && log.get('memory', node).role === 'leader');

const isDecided = (log: LogReading, slot: number): boolean =>
  log.events('value-chosen').some((event) => event.slot === slot);

export const votesFor = (log: LogReading, start: LogEvent): LogEvent[] =>
  since(log, start, 'vote-cast').filter((vote) => holds(vote, start));

export function isLost(log: LogReading, start: LogEvent): boolean {
  const votes = votesFor(log, start);
  const isDisplaced = votes.length > 0 && votes.every(({ slot }) => isDecided(log, slot));
  return (
    isOperation(start) && isDisplaced && !decisionOf(log, start) && surrenderOf(log, start) !== undefined
  );
}

const isHigher = ([round, owner]: [number, string], other: [number, string]): boolean =>
  round > other[0] || (round === other[0] && owner > other[1]);

/** A new leader that proposes a value again repeats the Accept step, so only the highest ballot counts. */
function isOnQuorum(log: LogReading, start: LogEvent): boolean {
  return votesFor(log, start).some(({ slot, ballot }, _, votes) => {
    if (votes.some((vote) => vote.slot === slot && isHigher(vote.ballot, ballot))) return false;
    const holders = log.members.filter(
      (node) =>
        log.get('memory', node).role !== 'blank' &&
        String(log.get('vote', `${slot}/${node}`).ballot) === String(ballot),
    );
    return holders.length >= log.majority && !isDecided(log, slot);
  });
}

function undecidedSteps(log: LogReading, start: LogEvent): number {
  if (isOnQuorum(log, start)) return 3;
  if (start.tag === 'placement') return 2;
  if (isOperation(start)) return hasWinner(log) || isLost(log, start) ? 2 : 0;
  if (isElected(log, start)) return 2;
  return Number(promisersOf(log, start).length > 0);
}

/** Return the other replicas that promised a candidate's ballot while it campaigned. */
export function promisersOf(log: LogReading, start: LogEvent): string[] {
  const endSeq = surrenderOf(log, start)?.seq ?? Infinity;
  const promises = since(log, start, 'ballot-promised').filter(
    ({ node, ballot, seq }) => node !== start.node && String(ballot) === String(start.ballot) && seq < endSeq,
  );
  return [...new Set(promises.map(({ node }) => node))];
}

export const isLocalRead = (log: LogReading, start: LogEvent): boolean =>
  start.op?.[0] === 'get-as-is' || eventOf(log, start, 'read-served') !== undefined;

export function consensusSteps(log: LogReading, start: LogEvent): Bounds {
  if (isLocalRead(log, start)) return [0, 0];
  const reachable = log.leader === '' ? log.members.filter(log.canVote) : log.votersOf(log.leader);
  const stepsAfter = ({ slot }: LogEvent) =>
    reachable.every((node) => learnersOf(log, slot).includes(node)) ? 5 : 4;
  const decision = decisionOf(log, start);
  const steps = decision ? stepsAfter(decision) : undecidedSteps(log, start);
  if (decision || !isAmbiguous(log, start)) return [steps, steps];
  if (eventOf(log, start, 'operation-ended')?.status === 'ok') return [4, 5];
  const possible = since(log, start, 'value-chosen').find((event) => holds(event, start));
  return [hasWinner(log) ? 2 : 0, possible ? stepsAfter(possible) : Math.max(2, steps)];
}

/** Return a Job's metadata, once it has been stored. */
export function jobOf(log: LogReading, start: LogEvent): Loose | undefined {
  const jobs = since(log, start, 'object-stored').flatMap(({ kind, object }) =>
    kind === 'Job' ? object.metadata : [],
  );
  return jobs.find(({ uid, creationTimestamp }) =>
    start.uid ? uid === start.uid : creationTimestamp === start.atUs,
  );
}

/** Return the attempts at each of a Job's tasks, oldest first, as their pods were last stored. */
export function attemptsOf(log: LogReading, start: LogEvent): Loose[][] {
  const uid = jobOf(log, start)?.uid ?? '';
  const tasks = new Map<string, Map<string, Loose>>();
  for (const { kind, object } of since(log, start, 'object-stored')) {
    const { metadata } = object;
    if (kind !== 'Pod' || metadata.ownerReferences?.[0]?.uid !== uid) continue;
    const [index, id] = [
      metadata.annotations['batch.kubernetes.io/job-completion-index'],
      `default/${metadata.name}`,
    ];
    const pod = { ...object, id, exists: log.get('Pod', id).metadata?.uid === metadata.uid };
    tasks.set(index, (tasks.get(index) ?? new Map()).set(metadata.uid, pod));
  }
  return [...tasks.values()].map((attempts) => [...attempts.values()]);
}

/** Return each task's latest attempt. Once the Job has counted every success, a later attempt no longer matters. */
export function podsOf(log: LogReading, start: LogEvent): Loose[] {
  const { status } = log.get('Job', `default/${jobOf(log, start)?.name}`);
  const isCounted = (pod: Loose): boolean =>
    pod.status?.phase === 'Succeeded' && status?.succeeded >= (start.count ?? start.pieces);
  return attemptsOf(log, start).map((attempts) => attempts.findLast(isCounted) ?? attempts.at(-1)!);
}

/** Return the event that gave a Job's outcome to whoever submitted it. */
export function answerOf(log: LogReading, start: LogEvent): LogEvent | undefined {
  if (start.uid) return since(log, start, 'task-answered').find(({ uid }) => uid === start.uid);
  const name = jobOf(log, start)?.name;
  const tag = start.tag === 'tasks-submitted' ? 'job-finished' : 'result-returned';
  const event = since(log, start, tag, 'submission-failed').find(
    ({ job, command }) => command === start.cause || (name && job?.replace('default/', '') === name),
  );
  return event && { ...event, outcome: event.condition ?? event.why ?? 'Complete' };
}

export const hasCondition = (pod: Loose, type: string, status: string): boolean =>
  pod.status?.conditions?.some(
    (condition: Loose) => condition.type === type && condition.status === status,
  ) ?? false;

export const isTroubled = (log: LogReading, pod: Loose): boolean =>
  pod.status?.phase !== 'Succeeded' &&
  (!pod.exists ||
    pod.metadata.deletionTimestamp !== undefined ||
    pod.status?.phase === 'Failed' ||
    hasCondition(pod, 'DisruptionTarget', 'True') ||
    hasCondition(pod, 'PodScheduled', 'False') ||
    log.get('node', pod.spec.nodeName).state === 'down');

function podSteps(log: LogReading, start: LogEvent, pod: Loose): Bounds {
  if (!pod.spec.nodeName) return [1, 1];
  const tags = ['pod-bound', 'container-started', 'container-finished', 'container-killed', 'container-lost'];
  const last = since(log, start, ...tags).findLast((event) => event.pod === pod.id);
  const hasSucceeded = pod.status?.phase === 'Succeeded';
  const steps = hasSucceeded || (last?.exit_code === 0 && !isTroubled(log, pod)) ? 3 : 2;
  // The message that tells the node is a part of Schedule.
  const isOnItsWay = [...log.kind('message').values()].some(
    ({ dst, sent_us }) => last?.tag === 'pod-bound' && dst === last.node && sent_us === last.atUs,
  );
  if (!pod.exists || isOnItsWay) return [1, steps];
  return [hasSucceeded || (last && isRecent(log, last)) ? steps : 2, steps];
}

export function taskSteps(log: LogReading, start: LogEvent): Bounds {
  if (answerOf(log, start)?.outcome === 'Complete') return [4, 4];
  const pods = podsOf(log, start);
  if (pods.length === 0) return [0, 0];
  if (pods.length < (start.count ?? start.pieces)) return [1, 1];
  const bounds = pods.map((pod) => podSteps(log, start, pod));
  return [Math.min(...bounds.map(([least]) => least)), Math.min(...bounds.map(([, most]) => most))];
}

/** Return whether an event is within the documented reach of the lines. */
export const isRecent = (log: LogReading, { atUs, seq }: LogEvent): boolean =>
  log.nowUs - atUs < 59_000_000 && log.all.length - seq < 11_900;

/** Checks of what promises and refusals are said to carry, and of the log's replaced entries. */
import { namesIn, type Check, type Checks } from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';

const before = (log: LogReading, seq: number, node: string, ...tags: string[]): LogEvent[] =>
  tags
    .flatMap((tag) => log.events(tag))
    .filter((event) => event.node === node && event.seq < seq)
    .sort((a, b) => a.seq - b.seq);

/** Return whether a value has the command that a label names. A label other than `key=value` may be any of the user's. */
function has(value: string[][], entry: string): boolean {
  const write = /^(\w+)=(\w+)/.exec(entry);
  return value.some((label) => !write || String(label) === `put,${write[1]},${write[2]}`);
}

/** Return the vote that a promise reports: its sender's last in some slot. */
function reportedVote(log: LogReading, promise: LogEvent, entry: string): LogEvent | undefined {
  const votes = new Map(before(log, promise.seq, promise.src, 'vote-cast').map((vote) => [vote.slot, vote]));
  return [...votes.values()].findLast(({ value }) => has(value, entry));
}

const promisedBefore = (log: LogReading, { seq, src }: LogEvent): [number, string] =>
  before(log, seq, src, 'ballot-promised').at(-1)?.ballot ?? [0, ''];

/** Return the term and the index of a Raft replica's last entry before an event. */
function logEnd(log: LogReading, node: string, seq: number): [term: number, index: number] {
  const terms = new Map<number, number>();
  let last = 0;
  for (const event of before(log, seq, node, 'vote-cast', 'entry-stored', 'log-cut')) {
    if (event.tag !== 'log-cut') terms.set(event.slot, event.ballot[0]);
    last = event.tag === 'log-cut' ? event.first - 1 : event.slot;
  }
  return [terms.get(last) ?? 0, last];
}

const sentWith = (log: LogReading, id: number): LogEvent =>
  log.events('message-sent').findLast((sent) => sent.id === id)!;

/** Return the message whose delivery led to a reply. */
function requestOf(log: LogReading, reply: LogEvent): LogEvent {
  let event = reply;
  while (event.tag !== 'message-delivered') event = log.all[event.cause!]!;
  return sentWith(log, event.id);
}

/** Return the ballots that a replica was asked to vote for while its disk was full. The log never records those votes. */
function unsavedBallots(log: LogReading, { src, seq }: LogEvent): [number, string][] {
  const filled = log
    .events('fault-began')
    .find(({ fault, nodes }) => fault === 'full-disk' && nodes.includes(src));
  return log
    .events('message-delivered')
    .filter(
      (one) =>
        one.kind === 'request-vote' && one.dst === src && one.seq < seq && one.seq > (filled?.seq ?? seq),
    )
    .map((delivered) => [sentWith(log, delivered.id).label[1], delivered.src]);
}

/** A replica acts on a term or a ballot while it is still saving it, so the log may record it later. */
const hasPromised = (
  log: LogReading,
  refusal: LogEvent,
  matches: (ballot: [number, string]) => boolean,
): boolean =>
  before(log, Infinity, refusal.src, 'ballot-promised', 'campaign-started').some(({ ballot }) =>
    matches(ballot),
  ) || unsavedBallots(log, refusal).some(matches);

const REFUSALS: Record<string, (log: LogReading, refusal: LogEvent, fields?: Loose) => boolean> = {
  term(log, refusal, fields) {
    const { kind, label } = requestOf(log, refusal);
    if (refusal.kind === 'nack') return fields!.round === String(refusal.label[1]);
    const isLater = ([term]: [number, string]) => term > label[1] && term === Number(fields?.round ?? term);
    return kind === 'request-vote' && hasPromised(log, refusal, isLater);
  },
  rival(log, refusal, fields) {
    const term = requestOf(log, refusal).label[1];
    const isRival = ([own, node]: [number, string]) =>
      own === term && ![refusal.dst, ''].includes(node) && node === (fields?.rival ?? node);
    return hasPromised(log, refusal, isRival);
  },
  log(log, refusal) {
    const request = requestOf(log, refusal);
    const [own, other] = [logEnd(log, refusal.src, refusal.seq), logEnd(log, refusal.dst, request.seq)];
    const hasSnapshot = before(log, refusal.seq, refusal.src, 'state-received').length > 0;
    return (
      promisedBefore(log, refusal)[0] <= request.label[1] &&
      ((own[0] - other[0] || own[1] - other[1]) > 0 || hasSnapshot)
    );
  },
};

/** Return a check of the message that a label belongs to. */
const about =
  (holds: (log: LogReading, message: LogEvent, fields: Loose) => unknown): Check =>
  (fields, log, { subject }) =>
    Boolean(holds(log, sentWith(log, Number(subject)), fields));

const reportsEntry = about(
  (log, sent, { entry }) => sent.kind === 'promise' && reportedVote(log, sent, entry),
);

export const REPLY_CHECKS: Checks = {
  'stage-paxos-promise-has': reportsEntry,
  'stage-has': reportsEntry,
  'stage-paxos-refusal': about((_, { kind, label }, { round }) => kind === 'nack' && label[1] === round),
  ...Object.fromEntries(
    Object.entries(REFUSALS).map(([code, holds]) => [`stage-refusal-${code}`, about(holds)]),
  ),
  'grid-replaced': ({ entry }, log, { subject }) =>
    before(log, Infinity, subject!, 'vote-cast', 'entry-stored').some(
      ({ slot, mark, value }) =>
        has(value, entry) &&
        log.events('value-chosen').some((chosen) => chosen.slot === slot && chosen.mark !== mark),
    ),
};

const repliesTo = (log: LogReading, start: LogEvent, kind: string): LogEvent[] =>
  log
    .events('message-sent')
    .filter((sent) => sent.seq > start.seq && sent.kind === kind && sent.dst === start.node);

function voteReportedBy(
  log: LogReading,
  start: LogEvent,
  sender: string,
  entry: string,
): LogEvent | undefined {
  const promise = repliesTo(log, start, 'promise').find(({ src }) => src === sender);
  return promise && reportedVote(log, promise, entry);
}

const quorumOf = (log: LogReading, start: LogEvent): string[] | undefined =>
  log.events('leader-elected').find(({ ballot }) => String(ballot) === String(start.ballot))?.promised_by;

function hasProposed(log: LogReading, start: LogEvent, { slot, mark }: LogEvent): boolean {
  return log
    .events('vote-cast')
    .some((vote) => String(vote.ballot) === String(start.ballot) && vote.slot === slot && vote.mark === mark);
}

/** The claims of an election's step line. `start` began the campaign. */
export const REPLY_CLAIMS: Record<string, (log: LogReading, start: LogEvent, fields: Loose) => unknown> = {
  'line-paxos-reported': (log, start, { node, senders, entry }) =>
    node === start.node &&
    !quorumOf(log, start) &&
    namesIn(senders).every((sender) => voteReportedBy(log, start, sender, entry)),
  'line-paxos-adopted': (log, start, { sender, entry }) =>
    quorumOf(log, start)!.includes(sender) &&
    hasProposed(log, start, voteReportedBy(log, start, sender, entry)!),
  'line-paxos-reported-late': (log, start, { sender, entry }) =>
    !quorumOf(log, start)!.includes(sender) &&
    !hasProposed(log, start, voteReportedBy(log, start, sender, entry)!),
  ...Object.fromEntries(
    Object.entries(REFUSALS).map(([code, holds]) => [
      `line-refused-${code}`,
      (log: LogReading, start: LogEvent) =>
        repliesTo(log, start, 'vote').some((sent) => sent.label[1] === 'no' && holds(log, sent)),
    ]),
  ),
};

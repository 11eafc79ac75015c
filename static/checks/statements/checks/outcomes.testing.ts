/** Checks of the outcomes of writes, reads and tasks. tests/properties/test_outcomes.py checks that settled ones hold. */
import { sameSet, shownAt, type Check, type Relations } from './check.testing';
import type { LogEvent, LogReading, Loose } from './log.testing';

const SUBMISSIONS =
  /^(put-key|get-key|delete-key|append-key|compare-and-set|read-range|transact|submit-(tasks|computation))$/;

/** What the raw events say about the command at an entry. */
function factsOf(log: LogReading, seq: number) {
  const invoked = log.events('operation-invoked').find(({ cause }) => cause === seq);
  const isOwn = (session: string, { number }: LogEvent) =>
    session === invoked?.session && number === invoked.number;
  const written = [...log.events('key-written'), ...log.events('key-deleted')];
  const pods = log
    .events('object-stored')
    .filter(
      ({ object }) => object.metadata.ownerReferences?.[0]?.uid === log.get('outcome', `${seq}`).subject.uid,
    )
    .map(({ namespace, name }) => `${namespace}/${name}`);
  const ofPods = (tag: string) => log.events(tag).filter(({ pod }) => pods.includes(pod));
  return {
    command: log.all[seq]!.command as Loose,
    ended: log.events('operation-ended').find((event) => isOwn(event.session, event)),
    slots: new Set(written.filter((event) => isOwn(event.client, event)).map(({ slot }) => slot)),
    holders: [...log.events('vote-cast'), ...log.events('entry-stored')]
      .filter(
        (vote) => vote.seq > seq && vote.value.some((label: unknown) => `${label}` === `${invoked?.op}`),
      )
      .map(({ node }) => node),
    started: ofPods('container-started').map(({ node }) => node),
    completed: ofPods('container-finished').flatMap(({ node, exit_code }) => (exit_code ? [] : node)),
  };
}

type Facts = ReturnType<typeof factsOf>;
type Claim = (fields: Loose, facts: Facts, log: LogReading) => boolean;

const isUnapplied: Claim = (_, { slots, ended }) => slots.size === 0 && ended?.status !== 'ok';
const isChoice: Claim = ({ replicas }, { slots }, log) =>
  log.events('value-chosen').some(({ slot, voters }) => slots.has(slot) && sameSet(voters, replicas));
const namesHolders: Claim = ({ replicas }, { holders }) =>
  replicas.every((node: string) => holders.includes(node));
const namesAttempts: Claim = ({ first, second }, { started }) =>
  started.length > 1 && started.includes(first) && started.includes(second);
const namesCompletions: Claim = ({ nodes }, { completed }) =>
  nodes.every((node: string) => node === '…' || completed.includes(node));

/** The messages without a claim here explain a verdict that has one, and have examples in tests/world/test_outcomes.py. */
const CLAIMS: Readonly<Record<string, Claim>> = {
  operation: ({ type }, { command }) => type === command.type,
  tasks: ({ count }, { command }) => count === (command.count ?? command.pieces),
  response: ({ response }, { ended }) =>
    !['ok', 'failed', 'timeout'].includes(response) ||
    ended?.status === response.replace('timeout', 'unknown'),
  'took-effect': (_, { slots, ended }) => slots.size === 1 || (slots.size === 0 && ended?.status === 'ok'),
  'may-still': isUnapplied,
  never: isUnapplied,
  'no-result': isUnapplied,
  read: (_, { ended }) => ended?.status === 'ok',
  'task-completed': ({ count }, { completed }) => completed.length === count,
  'task-repeated': ({ times }, { completed }) => completed.length === times && times > 1,
  'task-ended': ({ done, count }, { completed }) => completed.length === done && done < count,
  'task-rejected': (_, { started }) => started.length === 0,
  'reason-chosen': isChoice,
  'reason-reply-lost': isChoice,
  'reason-missed': ({ client, replica, how }, _, log) =>
    log
      .events(how === 'not-leader' ? 'message-delivered' : 'message-dropped')
      .concat(how === 'lost' ? log.events('message-refused') : [])
      .some(({ kind, src, dst }) => kind === 'client-request' && src === client && dst === replica),
  'reason-stored': namesHolders,
  'reason-stored-without-quorum': namesHolders,
  'reason-deposed': namesHolders,
  'reason-displaced': namesHolders,
  'reason-replaced': ({ replicas, voters, leader }, { holders }, log) =>
    sameSet(replicas, holders) &&
    voters.every((node: string) => !holders.includes(node)) &&
    log
      .events('leader-elected')
      .some(({ node, promised_by }) => node === leader && sameSet(promised_by, voters)),
  'reason-ran': namesCompletions,
  'reason-unreported': namesCompletions,
  'reason-ran-again': namesCompletions,
  'reason-started-over': namesAttempts,
  'reason-may-run-twice': namesAttempts,
  'reason-completed-unnoticed': namesAttempts,
};

export const OUTCOME_FAMILY: [RegExp, (code: string) => Check] = [
  /^outcome-/,
  (code) =>
    (fields, log, { data }) =>
      CLAIMS[code.replace('outcome-', '')]?.(fields, factsOf(log, data.command), log) ?? true,
];

export const OUTCOME_RELATIONS: Relations = {
  'each write, read and task of the user has an outcome': (screen) =>
    sameSet(
      screen.log
        .events('command-taken')
        .flatMap(({ seq, command }) => (SUBMISSIONS.test(command.type) ? seq : [])),
      shownAt(screen, 'outcome').map(({ data }) => data.command),
    ),
};

/** What each key-value client is doing for the user: waiting for a response and why, or the last response that it received. Pure. */
import { KEY_READS, LOCAL_READ } from '../../contract/constants.gen';
import { fieldsOf } from '../../history/entry';
import type { WireEntry } from '../../history/types';
import { formatLabel, formatMessage, formatValue, ui } from '../../i18n';
import { isBackgroundName, isBackgroundSession, isLoadKey, isTrafficOn } from '../../model/background';
import { reachedLeader } from '../../model/health/leaders';
import { healthOf } from '../../model/health';
import { list, number, record, text, type Entities } from '../../model/state';
import { isTest } from '../../model/test_run';
import { reportOf } from '../../model/report';
import { briefAnswer } from '../../model/submissions';
import { jobLabel } from '../../model/task_names';

export interface Client {
  node: string;
  state: 'idle' | 'waiting' | 'answered' | 'stale' | 'failed' | 'down';
  text: string;
  /** Why it cannot be served, or "". */
  problem: string;
  /** How long the operation took whose response it shows. */
  latencyUs?: number | undefined;
  /** When that response arrived. */
  endedUs?: number | undefined;
}

/** A response stays in view for this long although other requests are waiting. */
const RESPONSE_US = 700_000;
/** A longer key would leave no room for the value that was read. */
const KEY_MAX = 9;

export const isRead = ([code]: readonly unknown[]): boolean => KEY_READS.includes(code);

/** A local read returns a record, which contains the value. */
export const valueRead = ([code]: readonly unknown[], result: unknown): unknown =>
  code === LOCAL_READ ? record(result).value : result;

export function operationText(operation: readonly unknown[]): string {
  const [code, key, value] = operation;
  if (code === 'put') return `${key}=${value}`;
  if (isRead(operation)) return ui('cluster-request-read', { key });
  const { verb, rest } = formatLabel(operation);
  return code === 'cas' ? `${verb} ${key}` : `${verb} ${rest}`;
}

export function responseOf(
  operation: readonly unknown[],
  status: unknown,
  result: unknown,
): Pick<Client, 'state' | 'text'> {
  const fields = { operation: operationText(operation) };
  if (status !== 'ok')
    return {
      state: 'failed',
      text: ui(status === 'unknown' ? 'cluster-response-unknown' : 'cluster-response-failed', fields),
    };
  if (!isRead(operation)) return { state: 'answered', text: ui('cluster-response-ok', fields) };
  const [key, value] = [[...String(operation[1])], valueRead(operation, result)];
  return {
    state: 'answered',
    text: ui('cluster-response-read', {
      key: key.length > KEY_MAX ? `${key.slice(0, KEY_MAX - 3).join('')}…` : operation[1],
      value: value === null ? ui('absent') : formatValue(value),
    }),
  };
}

/** Return the letters of a Job's tasks, or "". A Job without consecutive letters has only its Kubernetes name. */
export const taskLetters = (state: Entities, uid: string): string =>
  /^[A-Z].*/.exec(jobLabel(state, uid))?.[0] ?? '';

function taskResultOf(
  state: Entities,
  [, , uid, , outcome, result]: WireEntry[3],
): Pick<Client, 'state' | 'text'> {
  if (outcome === 'Deleted') return { state: 'idle', text: '' };
  const task = taskLetters(state, text(uid));
  if (outcome === 'Complete' && task !== '' && record(result).primes !== undefined)
    return {
      state: 'answered',
      text: formatMessage('stage', 'task-result', { task, answer: briefAnswer(result) }),
    };
  const operation = formatMessage('stage', 'task-name', { task }).trim();
  if (outcome === 'Complete') return { state: 'answered', text: ui('cluster-response-ok', { operation }) };
  return { state: 'failed', text: ui('cluster-response-failed', { operation }) };
}

const isResponse = ([, , , [tag, , , job]]: WireEntry): boolean =>
  tag === 'operation-ended' || (tag === 'task-answered' && !isBackgroundName(text(job)));

function activityOf(
  state: Entities,
  node: string,
  entries: readonly WireEntry[],
  nowUs: number,
): Pick<Client, 'state' | 'text' | 'latencyUs'> & { isRelevant?: boolean; ended?: WireEntry } {
  const own = entries.filter((entry) => entry[3][1] === node);
  const open = new Map<string, WireEntry>();
  const invocations = new Map<WireEntry, WireEntry | undefined>();
  for (const entry of own) {
    const [tag, , session, id] = entry[3];
    const key = `${session}/${id}`;
    if (tag === 'operation-invoked') open.set(key, entry);
    else if (tag === 'client-started') open.clear();
    else if (tag === 'operation-ended') {
      invocations.set(entry, open.get(key));
      open.delete(key);
    }
  }
  const isTraffic = (entry: WireEntry): boolean =>
    isBackgroundSession(entry[3][2]) || isLoadKey(state, list((invocations.get(entry) ?? entry)[3][4])[1]);
  const waiting = [...open.values()].filter((entry) => !isTraffic(entry));
  const ended = own.findLast((entry) => isResponse(entry) && !isTraffic(entry));
  const isFresh =
    ended !== undefined && nowUs - ended[1] < RESPONSE_US && (waiting.at(-1)?.[0] ?? 0) < ended[0];
  // Without traffic, a request that is no longer in memory is the user's too.
  const isForUser = waiting.length > 0 || (!isTrafficOn(state) && !own.some(isTraffic));
  if (number(state.get('memory', node)?.busy) > 0 && isForUser && !isFresh) {
    const operation = waiting[0] === undefined ? '' : operationText(list(waiting[0][3][4]));
    return { state: 'waiting', text: ui('cluster-request-waits', { operation }).trim() };
  }
  if (ended?.[3][0] === 'task-answered') return { ...taskResultOf(state, ended[3]), ended };
  const invoked = ended && invocations.get(ended);
  const operation = list(invoked?.[3][4]);
  if (!ended || !invoked || operation.length === 0) return { state: 'idle', text: '' };
  return {
    ...responseOf(operation, ended[3][4], ended[3][5]),
    isRelevant: isFresh || operation[0] === LOCAL_READ,
    latencyUs: number(fieldsOf(ended[3]).latency_us),
    ended,
  };
}

function problemOf(state: Entities, node: string): string {
  const { status, leader, cutOffClients } = healthOf(state);
  // A client that can still reach a leader sees no problem until it writes.
  const reached = reachedLeader(state, node);
  if (cutOffClients.includes(node) && reached !== '' && reached !== leader) return '';
  if (cutOffClients.includes(node)) return ui('cluster-client-cut-off', { leader });
  return status === 'down' || status === 'no-leader' || status === 'overloaded'
    ? ui(`cluster-client-${status}`)
    : '';
}

/** Say why a request's outcome is unknown, from the entry that ended it. */
function unknownReason(ended: WireEntry, entryAt: (seq: number) => WireEntry | undefined): string {
  const cause = entryAt(ended[2]!);
  if (cause === undefined) return '';
  if (cause[3][0] === 'timer-fired') return ui('cluster-client-timed-out');
  return list(entryAt(cause[2]!)?.[3].at(-1)).includes('redirect') ? ui('cluster-client-redirected') : '';
}

/** Describe a client. `entries` are the recent ones up to the cursor. */
export function clientOf(
  state: Entities,
  node: string,
  entries: readonly WireEntry[],
  nowUs: number,
  entryAt: (seq: number) => WireEntry | undefined = () => undefined,
  { episodes } = reportOf(state),
): Client {
  const power = text(state.get('node', node)?.state);
  if (power !== 'up')
    return {
      node,
      state: 'down',
      text: ui(power === 'down' ? 'cluster-crashed' : 'mark-paused'),
      problem: '',
    };
  if (isTest(state)) {
    const count = number(state.get('memory', node)?.busy);
    return { node, state: 'idle', text: formatMessage('program', 'waiting', { count }), problem: '' };
  }
  const [activity, problem] = [activityOf(state, node, entries, nowUs), problemOf(state, node)];
  if (episodes.some(({ kind, end_seq }) => kind === 'stale-read' && end_seq === activity.ended?.[0]))
    return { node, state: 'stale', text: activity.text, problem: ui('cluster-client-stale') };
  // An earlier response would contradict the problem below it. Only a local read succeeds despite the problem.
  if (problem !== '' && activity.state === 'answered' && !activity.isRelevant)
    return { node, state: 'idle', text: '', problem };
  const reason = activity.ended?.[3][4] === 'unknown' ? unknownReason(activity.ended, entryAt) : '';
  return {
    node,
    state: activity.state,
    text: activity.text,
    problem: reason || problem,
    latencyUs: activity.latencyUs,
    endedUs: activity.ended?.[1],
  };
}

/** The Jobs that clients have submitted, and what became of them. Pure. */
import type { Landmark } from '../history/types';
import { countText, formatMessage, formatValue, spanText, type FieldsOf } from '../i18n';
import { linksOf } from './health/links';
import { at, isUp, nodesOf, number, text, type Entities, type Fields } from './state';
import { jobLabel } from './task_names';

export interface Submission {
  uid: string;
  client: string;
  /** Its letter, and the name of its Job, which is "" until it has one. */
  name: string;
  job: string;
  state: 'waiting' | 'answered' | 'failed' | 'deleted';
  text: string;
}

const work = (code: string, fields?: FieldsOf): string => formatMessage('work', code, fields);

/** Return the client that submits new tasks: the first that runs, preferably one that reaches the API server. */
export function submitterOf(state: Entities): { client?: string } {
  const clients = nodesOf(state, 'client').filter((node) => isUp(state, node));
  const [api = ''] = nodesOf(state, 'api');
  const client = clients.find((node) => linksOf(state).connected(node, api)) ?? clients[0];
  return client === undefined ? {} : { client };
}

/** The UID of a client's Job starts with that client's name. */
export const isClientUid = (state: Entities, uid: unknown): boolean =>
  state.get('node', text(uid).split('.')[0]!)?.role === 'client';

/** Return whether a client node submitted a Job. */
export const hasClient = (state: Entities, job: string): boolean =>
  isClientUid(state, at(state.get('Job', job), 'metadata', 'uid'));

const jobOf = (state: Entities, uid: unknown): Fields | undefined =>
  [...state.kind('Job').values()].find((one) => at(one, 'metadata', 'uid') === uid);

const attemptsOf = (state: Entities, uid: unknown): Fields[] =>
  [...state.kind('task-number').values()].filter(({ job }) => job === uid);

/** Return a Job's name, or "" if it has none yet. Its pods' numbers remember the name after a deletion. */
export const jobName = (state: Entities, uid: unknown): string =>
  text(at(jobOf(state, uid), 'metadata', 'name') ?? attemptsOf(state, uid)[0]?.job_name);

/** The step line says where a task is, and what holds it up. */
function waitingText(state: Entities, { uid, count }: Fields): string {
  const job = jobOf(state, uid);
  if (job === undefined || count === 1) return work('no-result-yet');
  return work('progress', { done: number(at(job, 'status', 'succeeded')), count });
}

/** Format a computation's answer without its input, as in "1,229 primes". Return "" if there is none. */
export function briefAnswer(answer: unknown): string {
  const primes = at(answer, 'primes');
  return typeof primes === 'number' ? work('primes', { count: countText(primes) }) : formatValue(answer);
}

function answerText(state: Entities, { uid, outcome, answer, took_us }: Fields): string {
  if (outcome !== 'Complete') return work('no-result', { outcome });
  const reruns = attemptsOf(state, uid).filter(({ attempt }) => number(attempt) > 1).length;
  return work('answer', {
    answer: briefAnswer(answer) || work('done'),
    span: spanText(number(took_us)),
    reruns,
  });
}

function namesOf(state: Entities, fields: Fields): Omit<Submission, 'state' | 'text'> {
  const uid = text(fields.uid);
  return {
    uid,
    client: text(fields.client),
    name: jobLabel(state, uid) || work('unnamed'),
    job: jobName(state, uid),
  };
}

/** Return up to `limit` of the user's submissions by their latest news. */
export function submissionsOf(
  state: Entities,
  landmarks: readonly Landmark[],
  cursorSeq: number,
  limit: number,
): Submission[] {
  const found = new Map<unknown, Submission>();
  const crashed = new Set<unknown>();
  for (let index = landmarks.length - 1; index >= 0 && found.size < limit; index--) {
    const { seq, tag, fields } = landmarks[index]!;
    if (seq > cursorSeq) continue;
    if (tag === 'node-killed') crashed.add(fields.node);
    if ((tag !== 'task-answered' && tag !== 'task-requested') || found.has(fields.uid)) continue;
    const [uid, client] = [text(fields.uid), text(fields.client)];
    const outcome: Pick<Submission, 'state' | 'text'> =
      tag === 'task-answered'
        ? {
            state:
              fields.outcome === 'Complete'
                ? 'answered'
                : fields.outcome === 'Deleted'
                  ? 'deleted'
                  : 'failed',
            text: answerText(state, fields),
          }
        : crashed.has(client)
          ? { state: 'failed', text: work('client-crashed', { client }) }
          : { state: 'waiting', text: waitingText(state, fields) };
    found.set(uid, { ...namesOf(state, fields), ...outcome });
  }
  return [...found.values()];
}

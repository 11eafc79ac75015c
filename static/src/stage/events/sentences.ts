/** The sentences of the stage's stream. Pure. */
import type { Fields, Landmark } from '../../history/types';
import { formatMessage, has, messageParts, type Part } from '../../i18n';
import { faultTitle } from '../../i18n/faults';
import { punctuation } from '../../i18n/language';
import { list, number, record, text, type Entities } from '../../model/state';
import { briefAnswer } from '../../model/submissions';
import { jobLabel, podId, taskName } from '../../model/task_names';
import { captionOf } from '../../model/captions';
import type { Decision } from './decisions';
import { groupsBySize } from './partition';

/** A long list is cut short, which must not hide a replica. */
function replicasFirst(state: Entities, nodes: readonly string[]): string[] {
  const rank = (node: string): number => Number(state.get('node', node)?.role !== 'storage');
  return [...new Set(nodes)].sort((a, b) => rank(a) - rank(b));
}

/** Describe a change of load. Settings other than the rate and the policy are only mentioned. */
function loadSentence(code: string, fields: Fields): readonly Part[] {
  const rate = code === 'set-rate' ? number(fields.per_1000_s) / 1000 : fields.rate;
  const setting = fields.policy ? 'policy' : typeof fields.retries === 'number' ? 'retries' : 'other';
  const what = rate === 0 ? 'stop' : rate ? 'rate' : setting;
  return messageParts('stream', code, { client: '', policy: '', ...fields, what, rate: String(rate) });
}

function partitionSentence(state: Entities, mark: Landmark): readonly Part[] {
  const [nodes, others] = groupsBySize(mark.fields).map((side) => replicasFirst(state, side));
  if (!nodes || !others) return captionOf(mark);
  const listed = new Set([...nodes, ...others]);
  const isWhole = [...state.kind('node')].every(
    ([node, { role }]) => listed.has(node) || role === 'intruder',
  );
  return messageParts('stream', mark.tag, { nodes, count: nodes.length, others: isWhole ? '' : others });
}

const actionParts = (code: string, fields: Fields): readonly Part[] =>
  messageParts('episode', `action-${code}`, fields);

/** Describe a command in the past tense. A rare one without such a message is quoted. */
export function commandParts(command: Fields): readonly Part[] {
  const code = text(command.type);
  if (code === 'set-rate' || code === 'set-requests') return loadSentence(code, command);
  const scoring = /"sim\/scoring":"(pack|spread)"/.exec(text(command.object))?.[1];
  if (scoring) return actionParts('scoring', { scoring });
  if (typeof command.message === 'object') return actionParts('selected-messages', { type: code });
  if (has('episode', `action-${code}`)) return actionParts(code, { role: '', ...command });
  return messageParts('stream', 'command', { command: formatMessage('command', code, command) });
}

/** Name a Job by its tasks' letters if it has such a name, and otherwise as Kubernetes does. */
function jobName(state: Entities, { uid, job }: Fields): { form: string; label: string } {
  const label = jobLabel(state, text(uid) || podId(text(job)));
  if (!/^[A-Z]/.test(label)) return { form: 'job', label: label || text(job) };
  return { form: label.includes('–') ? 'tasks' : 'task', label };
}

const answerSentence = ({ fields }: Landmark, state: Entities): readonly Part[] =>
  messageParts('stream', 'task-answered', {
    ...fields,
    ...jobName(state, fields),
    result: briefAnswer(fields.answer),
  });

function deletionSentence({ fields }: Landmark, state: Entities): readonly Part[] | false {
  const { kind, key } = fields;
  if (kind === 'Job')
    return messageParts('stream', 'task-deleted', { ...fields, ...jobName(state, { job: key }) });
  if (kind !== 'Pod' || !state.get('task-number', text(key))?.job) return false;
  return messageParts('stream', 'task-deleted', {
    ...fields,
    form: 'task',
    label: taskName(state, text(key)),
  });
}

type Sentence = (mark: Landmark, state: Entities) => readonly Part[] | false;

/** The events whose message depends on their fields. False selects the `event-*` message. */
const SENTENCES: Readonly<Record<string, Sentence>> = {
  'command-taken': ({ fields }) => commandParts(record(fields.command)),
  'network-partitioned': (mark, state) => partitionSentence(state, mark),
  'node-killed': ({ fields }) => 'fault' in fields && actionParts('node-crashed', fields),
  'campaign-started': ({ tag, fields }) =>
    fields.because === 'leader-silent' && messageParts('stream', tag, fields),
  'fault-began': ({ fields: { fault, nodes, detail } }) =>
    fault === 'replay-message'
      ? actionParts(fault, {})
      : has('fault', `${fault}-sentence`) &&
        record(detail).on === undefined &&
        messageParts('fault', `${fault}-sentence`, { node: list(nodes)[0] ?? '', ...record(detail) }),
  'fault-ended': ({ tag, fields }) =>
    fields.fault === 'authentication'
      ? messageParts('stream', 'authentication-restored')
      : messageParts('stream', tag, { ...fields, title: faultTitle(text(fields.fault)) }),
  'message-refused': ({ fields }) =>
    fields.reason === 'replayed'
      ? messageParts('stream', 'message-replayed', fields)
      : fields.reason === 'forged' &&
        fields.src === fields.claims &&
        messageParts('stream', 'message-altered', fields),
  'task-requested': ({ tag, fields }, state) =>
    jobName(state, fields).form !== 'job' &&
    messageParts('stream', tag, { ...fields, ...jobName(state, fields) }),
  'job-finished': ({ tag, fields }, state) =>
    messageParts('stream', tag, { ...fields, ...jobName(state, fields) }),
  'task-answered': (mark, state) => mark.fields.outcome === 'Complete' && answerSentence(mark, state),
  'result-returned': answerSentence,
  'deletion-requested': deletionSentence,
  'write-requested': ({ fields: { verb, kind, key, client } }) =>
    actionParts('api-request', {
      verb,
      kind,
      name: text(key).replace(/^default\//, ''),
      requester: client === 'dashboard' ? '' : client,
    }),
};

export function eventSentence(state: Entities, mark: Landmark): readonly Part[] {
  const { tag: code, fields } = mark;
  if (SENTENCES[code] || !has('stream', code)) return SENTENCES[code]?.(mark, state) || captionOf(mark);
  const pod = text(fields.pod);
  return messageParts('stream', code, {
    ...fields,
    pod: state.get('task-number', pod) ? taskName(state, pod) : pod,
    is_task: Boolean(state.get('task-number', pod)?.job),
  });
}

export const decisionSentence = ({ message: [section, code, fields] }: Decision): readonly Part[] =>
  messageParts(section, code, { ...fields, what: formatMessage('stream', 'kind', fields) });

/** Name each link once: "s1–s2" for both directions, and "s1→s2" for one. */
function linksOf(marks: readonly Landmark[]): string[] {
  const links = new Set<string>();
  for (const { src, dst } of marks.map(({ fields }) => fields))
    links.add(links.delete(`${dst}→${src}`) ? `${dst}–${src}` : `${src}→${dst}`);
  return [...links];
}

/** Describe all the events of one action, which are in the order of the log. */
export function actionSentence(state: Entities, marks: readonly Landmark[]): readonly Part[] {
  const sentences = [...new Set(marks.map(({ tag }) => tag))].flatMap((tag) => {
    const alike = marks.filter((mark) => mark.tag === tag);
    if (alike.length === 1 || alike.some(({ fields }) => fields.fault) || !/^(node|link)-/.test(tag))
      return alike.map((mark) => eventSentence(state, mark));
    if (tag.startsWith('link-')) {
      const links = linksOf(alike);
      return [messageParts('stream', 'links', { tag, links, count: links.length })];
    }
    const nodes = alike.map(({ fields }) => text(fields.node));
    return [messageParts('stream', 'machines', { tag, nodes: replicasFirst(state, nodes) })];
  });
  const stop = { text: punctuation('between-sentences'), strong: false };
  const distinct = new Map(sentences.map((parts) => [parts.map(({ text }) => text).join(''), parts]));
  return [...distinct.values()].flatMap((parts) => [stop, ...parts]).slice(1);
}

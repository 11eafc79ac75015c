/** The sentences of the stage's stream. Pure. */
import type { Fields, Landmark } from '../../history/types';
import { formatMessage, has, messageParts, type Part } from '../../i18n';
import { punctuation } from '../../i18n/language';
import { entryText, keyWrites } from '../../model/entry_label';
import { list, number, record, text, type Entities } from '../../model/state';
import { taskName } from '../../model/task_names';
import { captionOf } from '../caption/latest';
import type { Decision } from '../events/decisions';
import { entryParts } from '../events/scene';
import { groupsBySize } from '../events/partition';

/** A long list is cut short, which must not hide a replica. */
function replicasFirst(state: Entities, nodes: readonly string[]): string[] {
  const rank = (node: string): number => Number(state.get('node', node)?.role !== 'storage');
  return [...new Set(nodes)].sort((a, b) => rank(a) - rank(b));
}

/** Describe a change of load. Settings other than the rate and the policy are only mentioned. */
function loadSentence(code: string, fields: Fields): readonly Part[] {
  const rate = code === 'set-rate' ? number(fields.per_1000_s) / 1000 : fields.rate;
  const what = rate === 0 ? 'stop' : rate ? 'rate' : fields.policy ? 'policy' : 'other';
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

export function eventSentence(state: Entities, mark: Landmark): readonly Part[] {
  const command = mark.tag === 'command-taken' ? record(mark.fields.command) : undefined;
  const [code, fields] = command ? [text(command.type), command] : [mark.tag, mark.fields];
  const fault = `${fields.fault}-sentence`;
  if (code === 'fault-began' && has('fault', fault) && record(fields.detail).on === undefined)
    return messageParts('fault', fault, { node: list(fields.nodes)[0] ?? '', ...record(fields.detail) });
  if (code === 'set-rate' || code === 'set-requests') return loadSentence(code, fields);
  if (code === 'network-partitioned') return partitionSentence(state, mark);
  if (code === 'fault-ended' && fields.fault === 'authentication')
    return messageParts('stream', 'authentication-restored');
  if (code === 'message-refused' && fields.reason === 'forged' && fields.src === fields.claims)
    return messageParts('stream', 'message-altered', fields);
  const isPlain = code !== 'campaign-started' || fields.because === 'leader-silent';
  if (!isPlain || !has('stream', code))
    return command || code === 'fault-ended' ? entryParts(mark) : captionOf(mark);
  const pod = text(fields.pod);
  return messageParts('stream', code, {
    ...fields,
    pod: state.get('task-number', pod) ? taskName(state, pod) : pod,
    count: list(fields.voters).length,
    writes: keyWrites(list(fields.value)).map((write) =>
      write[0] === 'put' ? `${write[1]}=${write[2]}` : entryText([write]),
    ),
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
    if (alike.length === 1 || !/^(node|link)-/.test(tag))
      return alike.map((mark) => eventSentence(state, mark));
    if (tag.startsWith('link-')) {
      const links = linksOf(alike);
      return [messageParts('stream', 'links', { tag, links, count: links.length })];
    }
    const nodes = alike.map(({ fields }) => text(fields.node));
    return [messageParts('stream', 'machines', { tag, nodes: replicasFirst(state, nodes) })];
  });
  const stop = { text: punctuation('between-sentences'), strong: false };
  return sentences.flatMap((parts) => [stop, ...parts]).slice(1);
}

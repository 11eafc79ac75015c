/** The stage's stream: the latest events in one plain sentence each, with repeats folded. Pure. */
import type { Fields, Landmark } from '../../history/types';
import { has, messageParts, type Part } from '../../i18n';
import { entryText, keyWrites } from '../../model/entry_label';
import { list, nodesOf as nodesWithRole, number, record, text, type Entities } from '../../model/state';
import { taskName } from '../../model/task_names';
import { captionOf, shortened } from '../caption/latest';
import { rowOf, type Glyph } from '../events/scene';

export interface StreamRow {
  mark: Landmark;
  parts: readonly Part[];
  glyph: Glyph;
  /** The machines that it is about. */
  nodes: string[];
  /** The number of earlier events that are folded into it. */
  more: number;
}

/** This bounds the work, however fast events arrive. */
export const SCANNED_MAX = 5_000;
/** Another event says the same more plainly. */
const OMITTED = new Set(['leader-elected', 'job-started', 'decision-saved', 'control-plane-resumed']);
/** Load produces these, interleaved. They are folded across each other, but never across any other event. */
const FREQUENT = new Set([
  'value-chosen',
  'operation-ended',
  'pod-bound',
  'pod-evicted',
  'job-finished',
  'message-refused',
]);
const [UNFOLDED_MAX, NAMED_MAX] = [2, 8];

const isOmitted = ({ tag, fields }: Landmark): boolean =>
  OMITTED.has(tag) || (tag === 'configuration-in-force' && fields.number === 0);

/** Return how many events are at or before an entry. */
export function countUpTo(marks: readonly Landmark[], seq: number): number {
  let [low, high] = [0, marks.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (marks[middle]!.seq <= seq) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Merge lists that are in the order of the log, from an entry backwards. */
function* newestFirst(sources: readonly (readonly Landmark[])[], seq: number): Generator<Landmark> {
  const counts = sources.map((marks) => countUpTo(marks, seq));
  const seqOf = (index: number): number => sources[index]![counts[index]! - 1]?.seq ?? -1;
  for (let scanned = 0; scanned < SCANNED_MAX; scanned++) {
    const index = counts.reduce((best, _, other) => (seqOf(other) > seqOf(best) ? other : best), 0);
    if (seqOf(index) < 0) return;
    yield sources[index]![--counts[index]!]!;
  }
}

/** Return the side of a partition that has fewer replicas, which the drawing marks. A tie, a bridge or a third group leaves none. */
function cutOffGroup(state: Entities, fields: Fields): readonly unknown[] {
  const groups = list(fields.groups).map(list);
  if (groups.length !== 2) return [];
  const replicas = nodesWithRole(state, 'storage');
  const [first = 0, second = 0] = groups.map((group) => replicas.filter((one) => group.includes(one)).length);
  return first === second || first + second < replicas.length ? [] : groups[first < second ? 0 : 1]!;
}

/** Describe a change of load. Settings other than the rate and the policy are only mentioned. */
function loadSentence(code: string, fields: Fields): readonly Part[] {
  const rate = code === 'set-rate' ? number(fields.per_1000_s) / 1000 : fields.rate;
  const what = rate === 0 ? 'stop' : rate ? 'rate' : fields.policy ? 'policy' : 'other';
  return messageParts('stream', code, { client: '', policy: '', ...fields, what, rate: String(rate) });
}

function sentenceOf(state: Entities, mark: Landmark): readonly Part[] {
  const command = mark.tag === 'command-taken' ? record(mark.fields.command) : undefined;
  const [code, fields] = command ? [text(command.type), command] : [mark.tag, mark.fields];
  const fault = `${fields.fault}-sentence`;
  if (code === 'fault-began' && has('fault', fault) && record(fields.detail).on === undefined)
    return messageParts('fault', fault, { node: list(fields.nodes)[0] ?? '', ...record(fields.detail) });
  if (code === 'set-rate' || code === 'set-requests') return loadSentence(code, fields);
  const [pod, group] = [text(fields.pod), cutOffGroup(state, fields)];
  const isPlain =
    code === 'campaign-started'
      ? fields.because === 'leader-silent'
      : code !== 'network-partitioned' || group.length > 0;
  if (!isPlain || !has('stream', code)) return command ? rowOf(mark).parts : captionOf(mark);
  const writes = keyWrites(list(fields.value));
  return messageParts('stream', code, {
    ...fields,
    pod: state.get('task-number', pod) ? taskName(state, pod) : pod.replace('default/', ''),
    job: text(fields.job).replace('default/', ''),
    nodes: group.length <= NAMED_MAX ? group : shortened(group),
    count: code === 'value-chosen' ? list(fields.voters).length : group.length,
    writes: writes.map((one) => (one[0] === 'put' ? `${one[1]}=${one[2]}` : entryText([one]))),
  });
}

function nodesOf(state: Entities, { fields }: Landmark): string[] {
  const all = { ...record(fields.command), ...fields };
  const named = ['node', 'client', 'src', 'dst', 'via', 'replica'].map((name) => all[name]);
  return [...new Set([...named, ...list(all.voters), ...list(all.nodes), ...cutOffGroup(state, all)])]
    .map(text)
    .filter((node) => state.get('node', node));
}

const isRepeat = (last: Landmark | undefined, mark: Landmark): boolean =>
  last?.tag === mark.tag &&
  !FREQUENT.has(mark.tag) &&
  (last.atUs === mark.atUs || rowOf(last).text === rowOf(mark).text);

/** Group the events that one row stands for, newest first. */
function groupsOf(marks: Iterable<Landmark>, limit: number): Landmark[][] {
  const [groups, frequent] = [[] as Landmark[][], new Map<string, Landmark[]>()];
  const deposed = new Set<unknown>();
  for (const mark of marks) {
    if (mark.tag === 'leader-stepped-down') deposed.add(mark.fields.node);
    if (mark.tag === 'leader-ready') deposed.delete(mark.fields.node);
    // A winner that stepped down before it could commit has no other event to introduce it.
    if (isOmitted(mark) && !(mark.tag === 'leader-elected' && deposed.delete(mark.fields.node))) continue;
    const previous = isRepeat(groups.at(-1)?.at(-1), mark) ? groups.at(-1) : undefined;
    const group = FREQUENT.has(mark.tag) ? frequent.get(mark.tag) : previous;
    if (group) group.push(mark);
    else if (groups.length === limit) break;
    else groups.push([mark]);
    if (!FREQUENT.has(mark.tag)) frequent.clear();
    else if (!group) frequent.set(mark.tag, groups.at(-1)!);
  }
  return groups;
}

/** Return up to `limit` rows at or before an entry, newest first. */
export function streamRows(
  state: Entities,
  sources: readonly (readonly Landmark[])[],
  seq: number,
  limit: number,
): StreamRow[] {
  const isSame = ([one, other]: Landmark[]): boolean =>
    !FREQUENT.has(one!.tag) && other !== undefined && rowOf(one!).text === rowOf(other).text;
  return groupsOf(newestFirst(sources, seq), limit)
    .flatMap((group) =>
      group.length > UNFOLDED_MAX || isSame(group) ? [group] : group.map((mark) => [mark]),
    )
    .sort((a, b) => b[0]!.seq - a[0]!.seq)
    .slice(0, limit)
    .map((group) => {
      const mark = group[0]!;
      const nodes = [...new Set(group.slice(0, 20).flatMap((one) => nodesOf(state, one)))];
      return {
        mark,
        parts: sentenceOf(state, mark),
        glyph: rowOf(mark).glyph,
        nodes,
        more: group.length - 1,
      };
    });
}

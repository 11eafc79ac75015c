/** The stage's stream: the latest events in one plain sentence each, with repeats folded. Pure. */
import { FAULTS } from '../../contract/faults.gen';
import type { Landmark } from '../../history/types';
import { messageParts, type Part } from '../../i18n';
import { isBackgroundName } from '../../model/background';
import { byName, list, record, text, type Entities } from '../../model/state';
import { withCrash } from './crashes';
import type { Decision } from './decisions';
import { isRequest, isSetting } from './requests.svelte';
import { rowOf, type Glyph } from './scene';
import { groupsBySize } from './partition';
import { actionSentence, decisionSentence, eventSentence } from './sentences';

export interface StreamRow {
  /** The newest of its events. */
  mark: Landmark;
  /** The entry by which all that it says has happened. */
  endSeq: number;
  sentence: () => readonly Part[];
  glyph: Glyph;
  /** The machines that it is about. */
  nodes: string[];
  /** The number of earlier events that are folded into it, and that it does not describe. */
  more: number;
}

/** This bounds the work, however fast events arrive. */
export const SCANNED_MAX = 5_000;
/** Another event says the same more plainly. */
const OMITTED = new Set(['leader-elected', 'job-started', 'decision-saved', 'control-plane-resumed']);
/** Load produces these, interleaved. They are folded across each other, but never across any other event. */
const FREQUENT = new Set(['pod-bound', 'pod-evicted', 'job-finished', 'message-refused']);
/** Events of one instant that map to the same action share a row, which describes them all. */
const ACTIONS: Readonly<Record<string, string>> = {
  'node-killed': 'kill',
  'node-paused': 'pause',
  'link-cut': 'cut',
  'node-unreachable': 'lose',
  'node-reachable': 'regain',
  'node-restarted': 'repair',
  'node-resumed': 'repair',
  'link-healed': 'repair',
  'partition-healed': 'repair',
  'fault-ended': 'repair',
};
/** Each of these is an action of its own. */
const SEPARATE = new Set(['command-taken', 'fault-began', 'network-partitioned', 'task-requested']);
/** Without a quorum, these repeat for ever. They share a row once a candidate has tried again. */
const CAMPAIGN = 'campaign-started';
export const ROWS_MAX = 20;
const UNFOLDED_MAX = 2;

/** What the receivers did with the messages that were delivered by hand, by the events that released them. */
export type Decisions = WeakMap<Landmark, Decision | undefined>;

const isOmitted = ({ tag, fields }: Landmark): boolean =>
  OMITTED.has(tag) ||
  // The step line counts the answers. Only a majority is an event.
  (tag === 'answers-counted' &&
    (fields.phase === 'decided' || 2 * Number(fields.count) <= Number(fields.of))) ||
  (tag === 'configuration-in-force' && fields.number === 0) ||
  // The traffic deletes its finished Jobs. If a reply is lost, the retry finds nothing to delete.
  (tag === 'submission-failed' && fields.why === 'NotFound' && isBackgroundName(list(fields.operation)[2])) ||
  // The damage of a fault such as a wipe outlasts its event.
  (tag === 'fault-ended' && FAULTS.some(({ name, end }) => name === fields.fault && end === null));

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
    yield withCrash(sources[index]![--counts[index]!]!, sources[index]!);
  }
}

function nodesOf(state: Entities, { fields }: Landmark): string[] {
  const all = { ...record(fields.command), ...fields };
  const named = ['node', 'client', 'src', 'dst', 'via', 'replica'].map((name) => all[name]);
  return [...new Set([...named, ...list(all.voters), ...list(all.nodes), ...(groupsBySize(all)[0] ?? [])])]
    .map(text)
    .filter((node) => state.get('node', node));
}

const isSameText = (a: Landmark, b: Landmark): boolean => rowOf(a).text === rowOf(b).text;

function isRepeat(state: Entities, last: Landmark, mark: Landmark): boolean {
  if (last.tag !== mark.tag || SEPARATE.has(mark.tag)) return false;
  if (mark.tag === CAMPAIGN) return true;
  const isAboutReplica = state.get('node', text(mark.fields.node))?.role === 'storage';
  return (last.atUs === mark.atUs && !isAboutReplica) || isSameText(last, mark);
}

/** Skip the events that get no row. The newest comes first. */
function* listed(marks: Iterable<Landmark>): Generator<Landmark> {
  const deposed = new Set<unknown>();
  let [eventUs, tornUs] = [-1, -1];
  for (const mark of marks) {
    // Its command is more specific.
    if (mark.tag === 'change-requested' || isSetting(mark.fields)) continue;
    // A torn write ends with its crash, which is no repair.
    if (mark.tag === 'node-killed' && mark.fields.fault === 'torn-write') tornUs = mark.atUs;
    if (mark.tag === 'fault-ended' && mark.atUs === tornUs) continue;
    const isCommand = mark.tag === 'command-taken';
    // A key event that follows a command at once describes it better.
    const isDescribed = isCommand && mark.atUs === eventUs && !isRequest(record(mark.fields.command).type);
    eventUs = isCommand ? -1 : mark.atUs;
    if (isDescribed) continue;
    if (mark.tag === 'leader-stepped-down') deposed.add(mark.fields.node);
    if (mark.tag === 'leader-ready') deposed.delete(mark.fields.node);
    // A winner that stepped down before it could commit has no other event to introduce it.
    if (!isOmitted(mark) || (mark.tag === 'leader-elected' && deposed.delete(mark.fields.node))) yield mark;
  }
}

/** Group the events that one row stands for, newest first. */
function groupsOf(
  state: Entities,
  marks: Iterable<Landmark>,
  limit: number,
  decisions: Decisions,
): Landmark[][] {
  const [groups, frequent] = [[] as Landmark[][], new Map<string, Landmark[]>()];
  const keyOf = ({ tag, fields }: Landmark): string => `${tag} ${fields.dst}`;
  let action: Landmark[] = [];
  const groupFor = (mark: Landmark): Landmark[] | undefined => {
    if (FREQUENT.has(mark.tag)) return frequent.get(keyOf(mark));
    if (ACTIONS[mark.tag])
      return action[0]?.atUs === mark.atUs && ACTIONS[action[0].tag] === ACTIONS[mark.tag]
        ? action
        : undefined;
    const last = groups.at(-1)?.at(-1);
    if (!last || decisions.get(last) || decisions.get(mark)) return undefined;
    return isRepeat(state, last, mark) ? groups.at(-1) : undefined;
  };
  for (const mark of listed(marks)) {
    const group = groupFor(mark) ?? [];
    if (group.length === 0 && groups.length >= limit && action[0]?.atUs !== mark.atUs) break;
    if (group.length === 0) groups.push(group);
    group.push(mark);
    if (ACTIONS[mark.tag]) action = group;
    else if (SEPARATE.has(mark.tag)) action = [];
    if (FREQUENT.has(mark.tag)) frequent.set(keyOf(mark), group);
    else frequent.clear();
  }
  return groups;
}

const candidatesOf = (group: readonly Landmark[]): string[] =>
  [...new Set(group.map(({ fields }) => text(fields.node)))].sort(byName);

function isOneRow(group: readonly Landmark[]): boolean {
  const { tag } = group[0]!;
  if (tag === CAMPAIGN) return group.length > Math.max(UNFOLDED_MAX, candidatesOf(group).length);
  if (ACTIONS[tag] || group.length > UNFOLDED_MAX) return true;
  return !FREQUENT.has(tag) && isSameText(group[0]!, group.at(-1)!);
}

/** An action is listed where it began, before its effects. */
const positionOf = (group: readonly Landmark[]): number => group.at(ACTIONS[group[0]!.tag] ? -1 : 0)!.seq;

/** Return up to `limit` rows at or before an entry, newest first. */
export function streamRows(
  state: Entities,
  sources: readonly (readonly Landmark[])[],
  seq: number,
  limit: number,
  decisions: Decisions = new WeakMap(),
): StreamRow[] {
  return groupsOf(state, newestFirst(sources, seq), limit, decisions)
    .flatMap((group) => (isOneRow(group) ? [group] : group.map((mark) => [mark])))
    .sort((a, b) => positionOf(b) - positionOf(a))
    .slice(0, limit)
    .map((group) => {
      const mark = group[0]!;
      const nodes = [...new Set(group.slice(0, 20).flatMap((member) => nodesOf(state, member)))];
      const row = { mark, endSeq: mark.seq, glyph: rowOf(mark).glyph, nodes, more: 0 };
      const decision = decisions.get(mark);
      if (decision && decision.endSeq <= seq)
        return { ...row, endSeq: decision.endSeq, sentence: () => decisionSentence(decision) };
      if (ACTIONS[mark.tag]) return { ...row, sentence: () => actionSentence(state, [...group].reverse()) };
      const more = group.length - 1;
      if (mark.tag === CAMPAIGN && more > 0)
        return {
          ...row,
          more,
          sentence: () => messageParts('stream', 'campaigns', { nodes: candidatesOf(group) }),
        };
      return { ...row, more, sentence: () => eventSentence(state, mark) };
    });
}

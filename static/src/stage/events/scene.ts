/** Formats a run's key events as rows, newest first. */
import type { Fields, Landmark, NamedEntry } from '../../history/types';
import { formatMessage, messageParts, ui, type Part } from '../../i18n';
import { eventParts } from '../../i18n/faults';
import { shorten } from '../../model/program_log';
import { list, memoizeByKinds, record, text, type Entities } from '../../model/state';
import { eventSentence } from './sentences';
import { withCrash } from './crashes';

export interface EventRow {
  seq: number;
  atUs: number;
  tag: string;
  parts: readonly Part[];
  text: string;
  /** The node to select with the event, or "" for events about the network or the run. */
  node: string;
  glyph: Glyph;
}

/** A row's icon. */
export type Glyph = 'leader' | 'campaign' | 'down' | 'up' | 'paused' | 'cut' | 'heal' | 'refused' | 'work' | 'done' | 'bad' | 'write' | 'note' | 'dot';

const GLYPHS: Readonly<Record<string, Glyph>> = {
  'leader-elected': 'leader',
  'leader-ready': 'leader',
  'leader-stepped-down': 'refused',
  'campaign-started': 'campaign',
  'node-killed': 'down',
  'node-restarted': 'up',
  'node-paused': 'paused',
  'node-resumed': 'up',
  'network-partitioned': 'cut',
  'link-cut': 'cut',
  'partition-healed': 'heal',
  'link-healed': 'heal',
  'message-refused': 'refused',
  'handler-failed': 'bad',
  'conflicting-accept-seen': 'bad',
  'pod-bound': 'work',
  'value-chosen': 'done',
  'operation-ended': 'refused',
  'command-taken': 'write',
  'background-set': 'write',
  'kubernetes-stopped': 'bad',
  'kubernetes-resumed': 'up',
  'fault-began': 'bad',
  'fault-ended': 'heal',
  'manifest-submitted': 'work',
};

const DONE = /(complete|finished|succeeded|answered|computed)/;
const FAILURE = /(fail|evict|lost|lapsed|unreachable|violat|taint)/;
const WORK = /(pod|job|task|node-ready|object)/;

export function glyphOf(tag: string): Glyph {
  const known = GLYPHS[tag];
  if (known !== undefined) return known;
  if (FAILURE.test(tag)) return 'refused';
  if (DONE.test(tag)) return 'done';
  return WORK.test(tag) ? 'work' : 'dot';
}

/** Return the node that an event is about, or "". */
export function nodeOf(fields: Fields): string {
  for (const name of ['node', 'dst', 'leader', 'src']) {
    const value = text(fields[name]);
    if (value !== '') return value;
  }
  return '';
}

const rows = new WeakMap<Landmark, EventRow>();
const plainRows = new WeakMap<Landmark, EventRow>();
/** A Job's tasks get their letters after it is submitted, which changes its rows. */
const jobRows = memoizeByKinds(['task-number'], () => new WeakMap<Landmark, EventRow>());
/** The stage omits these events' ballots, labels and titles. */
const DETAILED = /^(leader-|campaign-|network-|fault-began|kubernetes-)/;

/** With `state`, the row has the stage's sentence and names. */
export function rowOf(landmark: Landmark, state?: Entities): EventRow {
  const cache = state === undefined ? rows : 'job' in landmark.fields ? jobRows(state) : plainRows;
  const known = cache.get(landmark);
  if (known !== undefined) return known;
  const isPlain = state !== undefined && !DETAILED.test(landmark.tag);
  const parts = isPlain ? eventSentence(state, landmark) : landmark.tag === 'command-taken' ? entryParts(landmark) : eventParts(landmark.tag, landmark.fields);
  const row: EventRow = {
    seq: landmark.seq,
    atUs: landmark.atUs,
    tag: landmark.tag,
    parts,
    text: parts.map((part) => part.text).join(''),
    node: nodeOf(landmark.fields),
    glyph: landmark.fields.condition === 'Failed' ? 'refused' : glyphOf(landmark.tag),
  };
  cache.set(landmark, row);
  return row;
}

/** Return whether every word of the filter occurs in the row's text, tag or node. */
export function matches(row: EventRow, filter: string): boolean {
  const terms = filter.toLowerCase().split(/\s+/).filter(Boolean);
  const haystack = `${row.text} ${row.tag} ${row.node}`.toLowerCase();
  return terms.every((one) => haystack.includes(one));
}

/** Return up to `limit` rows at or before the cursor, newest first. */
export function eventRows(landmarks: readonly Landmark[], cursorSeq: number, filter: string, limit: number, state?: Entities): EventRow[] {
  const found: EventRow[] = [];
  for (let at = landmarks.length - 1; at >= 0 && found.length < limit; at -= 1) {
    const landmark = landmarks[at];
    if (landmark === undefined || landmark.seq > cursorSeq) continue;
    const row = rowOf(withCrash(landmark, landmarks), state);
    if (filter === '' || matches(row, filter)) found.push(row);
  }
  return found;
}

const PROGRAM_TEXT_MAX = 200;

/** Return an entry's fields, with a program's message named by its type and a program's text shortened. */
function readableFields({ tag, fields }: Landmark): Fields {
  if (tag === 'program-input') return { ...fields, body: shorten(text(fields.body), PROGRAM_TEXT_MAX) };
  if (tag === 'stale-served') return { ...fields, ...Object.fromEntries(['key', 'value', 'latest'].map((name) => [name, shorten(text(fields[name]) || 'null', PROGRAM_TEXT_MAX)])) };
  if (tag === 'program-logged') return { ...fields, text: shorten(text(fields.text), PROGRAM_TEXT_MAX) };
  const [code, type] = list(fields.label);
  return tag === 'message-sent' && code === 'program' && type !== '' ? { ...fields, kind: shorten(text(type), PROGRAM_TEXT_MAX) } : fields;
}

/** Format an entry of a causal chain or the raw log. */
export function entryParts(entry: Landmark): readonly Part[] {
  if (entry.tag !== 'command-taken') return eventParts(entry.tag, readableFields(entry));
  const command = entry.fields.command as Fields | undefined;
  const commandParts = messageParts('command', text(command?.type), command ?? {});
  return [...messageParts('event', 'command-taken', entry.fields), { text: ': ', strong: false }, ...commandParts];
}

/** Format what follows "because": `s1 received a promise from s3`. */
export function causeText(cause: NamedEntry): string {
  const command = record(cause.fields.command);
  if (cause.tag === 'command-taken') return ui('because-command', { command: formatMessage('command', text(command.type), command) });
  const parts = eventParts(cause.tag, readableFields(cause));
  const sentence = parts.map((part) => part.text).join('');
  // Lower-case the first word to continue the sentence, unless it is a name.
  return parts[0]?.strong === true ? sentence : sentence.charAt(0).toLowerCase() + sentence.slice(1);
}

/** Format an entry's fields as `name=value` pairs on one line. */
export function rawText(entry: NamedEntry): string {
  return Object.entries(entry.fields)
    .map(([name, value]) => `${name}=${rawValue(value)}`)
    .join(' ');
}

/** Format only the values, for narrow rows. */
export function rawShort(entry: NamedEntry): string {
  return Object.values(entry.fields).map(rawValue).join(' ');
}

function rawValue(value: unknown): string {
  if (typeof value === 'string') return value;
  if (Array.isArray(value) && list(value).every((part) => typeof part !== 'object')) return value.join('.');
  return JSON.stringify(value) ?? '';
}

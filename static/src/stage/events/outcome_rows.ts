/** The rows of Events for the outcomes of the user's writes, reads and tasks, and for their notes. Pure. */
import type { RunNote } from '../../contract/rest.gen';
import type { Timeline } from '../../history/timeline';
import type { Landmark } from '../../history/types';
import { outcomeParts, type Outcome } from '../../model/report/outcomes';
import { list, text } from '../../model/state';
import { withoutRoutine } from './routine';
import type { Glyph } from './scene';
import { ROWS_MAX, streamRows, type Decisions, type StreamRow } from './stream';

export interface Row extends StreamRow {
  key: string;
  outcome?: Outcome;
  note?: RunNote;
}

const GLYPHS: Readonly<Record<string, Glyph>> = {
  'took-effect': 'done',
  read: 'done',
  'read-nothing': 'done',
  'task-completed': 'done',
  'may-still': 'paused',
  unknown: 'dot',
  'task-restarted': 'work',
  repeated: 'bad',
  'task-repeated': 'bad',
};

function rowOf(outcome: Outcome): Row {
  const { seq, changed_seq, changed_us, client, details } = outcome;
  const nodes = [client, ...list(details.replicas), ...list(details.nodes), details.first, details.second];
  return {
    key: `outcome ${seq}`,
    outcome,
    mark: { seq: changed_seq, atUs: changed_us, tag: 'outcome', fields: {} },
    endSeq: changed_seq,
    sentence: () => outcomeParts(outcome).verdict,
    glyph: outcome.reason === 'stale' ? 'refused' : (GLYPHS[outcome.verdict] ?? 'refused'),
    nodes: nodes.map(text).filter(Boolean),
    more: 0,
  };
}

/** Add a row for each outcome that has something to say, at its last change. The newest comes first. */
export function withOutcomes(rows: readonly StreamRow[], outcomes: readonly Outcome[]): Row[] {
  const latest = outcomes
    .filter(({ verdict }) => verdict !== 'pending')
    .sort((a, b) => b.changed_seq - a.changed_seq || b.seq - a.seq)
    .slice(0, ROWS_MAX);
  return [...latest.map(rowOf), ...rows.map((row) => ({ ...row, key: String(row.mark.seq) }))]
    .sort((a, b) => b.mark.atUs - a.mark.atUs)
    .slice(0, ROWS_MAX);
}

/** Add a row for each note. That on the whole run comes last. */
export function withNotes(rows: readonly Row[], notes: readonly RunNote[]): Row[] {
  const added = notes.map((note): Row => ({
    key: `note ${note.at_us}`,
    note,
    mark: { seq: -1, atUs: note.at_us ?? -1, tag: 'note', fields: {} },
    endSeq: -1,
    sentence: () => [{ text: note.text, strong: false }],
    glyph: 'note',
    nodes: [],
    more: 0,
  }));
  return [...added, ...rows].sort((a, b) => b.mark.atUs - a.mark.atUs);
}

/** Return the rows of Events at the cursor. The newest comes first. */
export function eventRows(
  { state, landmarks, cursorSeq }: Pick<Timeline, 'state' | 'landmarks' | 'cursorSeq'>,
  commands: readonly Landmark[],
  outcomes: readonly Outcome[],
  decisions?: Decisions,
): Row[] {
  const sources = [withoutRoutine(state, landmarks, outcomes), commands];
  return withOutcomes(streamRows(state, sources, cursorSeq, ROWS_MAX, decisions), outcomes);
}

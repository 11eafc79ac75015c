/** The log grid: one row per replica and one column per slot. The user's entries are labelled cells, and the others are thin bars. Pure. */
import { textWidth } from '../../geometry/label_width';
import type { Landmark } from '../../history/types';
import { compareBallots, formatMessage, ui } from '../../i18n';
import { bindsPod, entryLabel, isNoOp, isUserEntry } from '../../model/entry_label';
import { replicaMarksOf } from '../../model/health';
import { configurationsOf } from '../../model/quorums';
import { commitOf, isSameValue, ReplicatedLog, type Copy } from '../../model/replicated_log';
import { canReach, hasLeaders, isManual, number, text, type Entities } from '../../model/state';

/**
 * committed: the replica knows that its entry is committed or, if it is down, the others know it.
 * stored: it does not know that yet.
 * lost: another entry is committed in this slot.
 * learned: it has applied the committed entry, but that is not on its disk.
 * snapshot: it has applied the slot, but keeps no entry for it.
 * hole: it lacks this entry but has later ones.
 */
export type CellState = 'committed' | 'stored' | 'lost' | 'learned' | 'snapshot' | 'hole' | 'empty';

export interface Cell {
  state: CellState;
  /** A bar has none. */
  label: string;
  copy?: Copy | undefined;
  /** Its ballot differs from that of the labelled cell before it. */
  startsBallot?: boolean;
  /** The label of the user's entry that the replica had in this slot before the committed one. */
  replaced?: string;
}

export interface GridRow {
  node: string;
  down: boolean;
  /** Without the empty cells at the end, whose space is for the note. */
  cells: Cell[];
  /** The number of columns before the replica's commit marker, or undefined if it is down. */
  committed: number | undefined;
  note: string;
  /** The end of the note, if that names a replaced entry. */
  struck: string;
  /** It cannot exchange messages with the replica in the row above. */
  cutFromPrevious: boolean;
}

export interface Column {
  slot: number;
  width: number;
  isLabelled: boolean;
  /** Slots are left out between it and an older one that must stay in view. */
  afterGap: boolean;
}

export interface LogGrid {
  log: ReplicatedLog;
  columns: Column[];
  rows: GridRow[];
  /** The first entry of each replica that will be overwritten, by replica. */
  lost: ReadonlyMap<string, number>;
  /** The slot that binds the followed pod, or 0. */
  podSlot: number;
}

export interface GridOptions {
  /** The width of all columns together, in the unit of `BAR`. */
  room: number;
  /** The size of a note's text, in the same unit. */
  fontPx?: number;
  /** Return the width of a labelled column. */
  widthOf?: (cells: readonly Cell[], slot: number) => number;
  /** A text may refer to any of the latest labelled entries or no-ops, so they stay in view. */
  isGuided?: boolean;
  /** Leave out all bars, or those that every replica has committed. A log without labels keeps them. */
  omittedBars?: 'all' | 'settled' | undefined;
  /** The slots that a lesson refers to, or that the user has selected or follows. */
  slots?: readonly number[];
  /** The slots in which a rule was violated. There, cells show only what is on the disks. */
  disputed?: readonly number[];
  /** Do not mark the entries that will be overwritten. */
  hideLosses?: boolean;
  /** The ID of the followed pod. */
  pod?: string;
  /** The slot of the last snapshot that each replica received. */
  snapshots?: ReadonlyMap<string, number>;
}

/** Return the slot of the last snapshot that each replica received and has not lost with its disk. */
export function receivedSnapshots(landmarks: readonly Landmark[], cursorSeq: number): Map<string, number> {
  const snapshots = new Map<string, number>();
  for (const { seq, tag, fields } of landmarks) {
    if (seq > cursorSeq) break;
    if (tag === 'state-received') snapshots.set(text(fields.node), number(fields.slot));
    else if (tag === 'replica-blank') snapshots.delete(text(fields.node));
  }
  return snapshots;
}

/** Return whether Synod named a given Raft entry, after its term and index, because no value was entered. */
export function isUnnamed(slot: number, { ballot: [term], value }: Copy): boolean {
  const letter = term <= 26 ? String.fromCharCode(96 + term) : `t${term}-`;
  return isSameValue({ value }, { value: [['command', `${letter}${slot}`]] });
}

/** The widths of a bar's column, of a labelled one by default, and of a gap. */
export const [BAR, CELL, GAP] = [7, 54, 12];
const NOTE_WIDTH = 68;
/** A full grid drops this many bars at a time, so that it stands still in between. */
const SCROLL_STEP = 8;
/** Older entries may take this share of the room, so that the end of the log is always in view. */
const PINNED_SHARE = 0.7;
/** A healthy replica lacks fewer entries than this only because they are on their way. */
const LAG_MIN = 4;
/** A lesson draws this many slots of a log that is still empty. */
const UNUSED_SLOTS = 3;

/** Choose the latest slots up to `last` that fit, after the `pinned` ones, which are in order of importance. `only` limits the choice. */
function chooseSlots(
  last: number,
  pinned: readonly number[],
  room: number,
  widthOf: (slot: number) => number,
  only?: readonly number[],
): number[] {
  const chosen = new Set(last > 0 ? [last] : []);
  let used = last > 0 ? widthOf(last) : 0;
  const add = (slot: number, limit: number): boolean => {
    if (chosen.has(slot)) return true;
    // A slot opens a gap, extends a run of slots, or closes a gap.
    const width = widthOf(slot) + GAP * (1 - Number(chosen.has(slot - 1)) - Number(chosen.has(slot + 1)));
    if (used + width > limit) return false;
    used += width;
    return Boolean(chosen.add(slot));
  };
  const kept = pinned.filter((slot, index) => add(slot, index === 0 ? room : PINNED_SHARE * room));
  if (only !== undefined) {
    for (const slot of only.toReversed()) if (!add(slot, room)) break;
    return [...chosen].sort((a, b) => a - b);
  }
  let first = last;
  while (first > 1 && add(first - 1, room)) first--;
  const isSpare = (slot: number): boolean => slot < last && widthOf(slot) === BAR && !kept.includes(slot);
  while (first % SCROLL_STEP !== 1 && isSpare(first)) chosen.delete(first++);
  return [...chosen].sort((a, b) => a - b);
}

/** Return a cell's state and the entry that it shows. */
function contentOf(log: ReplicatedLog, node: string, slot: number, options: GridOptions): [CellState, Copy?] {
  const [own, decided, commitIndex] = [log.copyOf(node, slot), log.decided(slot), log.commitIndexOf(node)];
  const agrees = own !== undefined && decided !== undefined && log.isSame(own, decided);
  const hasLater = (): boolean => slot < log.lastStoredOf(node);
  if (slot > (commitIndex ?? 0)) {
    if (own !== undefined) return [commitIndex === undefined && agrees ? 'committed' : 'stored', own];
    if (commitIndex === undefined && slot <= log.snapshotOf(node)) return ['snapshot'];
    // A Raft log has no holes, and a committed slot that nobody stores has been compacted.
    const isTrimmed = log.hasTerms || (slot <= log.commitIndex && !log.slots.has(slot));
    return [!hasLater() ? 'empty' : isTrimmed ? 'snapshot' : 'hole'];
  }
  // A node program's row shows what it reported, even if that is wrong.
  if (log.isReported)
    return own !== undefined ? ['committed', own] : [slot > log.lastOf(node) ? 'hole' : 'snapshot'];
  if (own !== undefined && (agrees || options.disputed?.includes(slot))) return ['committed', own];
  if (slot <= log.snapshotOf(node) || (log.hasTerms && own === undefined && hasLater())) return ['snapshot'];
  return decided !== undefined ? ['learned', decided] : own !== undefined ? ['stored', own] : ['snapshot'];
}

/** Name the user's commands that a replica stored in a slot, and that the committed entry lacks. */
function replacedLabel(
  state: Entities,
  log: ReplicatedLog,
  node: string,
  slot: number,
  committed: Copy,
): string {
  // A Paxos replica that learns a value keeps its older vote on disk.
  const earlier = commitOf(state, slot)?.displaced?.[node] ?? log.copyOf(node, slot)?.value;
  if (earlier === undefined || earlier === committed.value) return '';
  const gone = earlier.filter((label) => !committed.value.some((kept) => String(kept) === String(label)));
  return isUserEntry(state, gone) ? entryLabel(state, gone) : '';
}

/** Return a slot's cell on each replica. */
function cellsOf(
  state: Entities,
  log: ReplicatedLog,
  slot: number,
  lost: ReadonlyMap<string, readonly number[]>,
  options: GridOptions,
): Cell[] {
  const labelsAll =
    log.isReported || [options.slots, options.disputed].some((slots) => slots?.includes(slot));
  const labelsNoOps = options.isGuided || isManual(state);
  const cells = log.nodes.map((node): Cell => {
    const [kind, copy] = lost.get(node)?.includes(slot)
      ? (['lost', log.copyOf(node, slot)] as const)
      : contentOf(log, node, slot, options);
    const isSettled = (kind === 'committed' || kind === 'learned') && !options.hideLosses && !log.isReported;
    const replaced = isSettled && copy ? replacedLabel(state, log, node, slot, copy) : '';
    // A slide may be about the traffic's write that is lost.
    const isLabelled =
      copy &&
      (labelsAll ||
        (kind === 'lost' && options.isGuided) ||
        isUserEntry(state, copy.value) ||
        ((labelsNoOps || replaced !== '') && isNoOp(copy.value)));
    const label = isLabelled ? entryLabel(state, copy.value, options.pod) : '';
    return { state: kind, copy, label, ...(replaced && { replaced }) };
  });
  if (cells.some(({ label }) => label !== ''))
    for (const cell of cells) {
      if (cell.state === 'snapshot') cell.label = formatMessage('grid', 'entry-snapshot');
      else if (cell.copy) cell.label ||= entryLabel(state, cell.copy.value, options.pod);
    }
  return cells;
}

/** Mark where a row's ballots change, and leave out the empty cells at its end. */
function trimmed(cells: Cell[]): Cell[] {
  let previous: Copy | undefined;
  for (const cell of cells) {
    if (cell.copy === undefined || cell.label === '') continue;
    cell.startsBallot = previous === undefined || compareBallots(previous.ballot, cell.copy.ballot) !== 0;
    previous = cell.copy;
  }
  return cells.slice(0, cells.findLastIndex((cell) => cell.state !== 'empty') + 1);
}

function noteOf(state: Entities, node: string, lag: number): string {
  const mark = replicaMarksOf(state)(node);
  if (mark === 'blank') return ui('mark-blank');
  const isVoter = configurationsOf(state).some(({ members }) => members.includes(node));
  if (!isVoter && state.get('learner', node) === undefined) return hasLeaders(state) ? ui('mark-spare') : '';
  const isBehind = lag >= (mark === '' && !isManual(state) ? LAG_MIN : 1);
  return isBehind ? ui('grid-behind', { count: lag }) : mark === 'down' ? ui('grid-on-disk') : '';
}

/** Return each replica's first entry that will be overwritten, preferably one of the user's. */
function firstLosses(state: Entities, log: ReplicatedLog, lost: ReadonlyMap<string, readonly number[]>) {
  return new Map(
    [...lost].flatMap(([node, slots]) => {
      const first = slots.find((slot) => isUserEntry(state, log.copyOf(node, slot)!.value)) ?? slots[0];
      return first === undefined ? [] : [[node, first] as const];
    }),
  );
}

/** Choose the columns. The note of a row that ends at `notedSlot` needs room after it. */
function columnsOf(
  log: ReplicatedLog,
  cellsAt: (slot: number) => Cell[],
  pinned: readonly number[],
  notedSlot: number,
  { room, widthOf = () => CELL, isGuided, omittedBars }: GridOptions,
): Column[] {
  const stored = [...log.slots.keys()];
  const end = Math.max(log.commitIndex, stored.at(-1) ?? 0);
  const isLabelled = (slot: number): boolean => end === 0 || cellsAt(slot).some(({ label }) => label !== '');
  const widthAt = (slot: number): number => (isLabelled(slot) ? widthOf(cellsAt(slot), slot) : BAR);
  const labelled = isGuided ? stored.filter(isLabelled).reverse() : [];
  const isSettled = (slot: number): boolean =>
    cellsAt(slot).every(({ state }) => ['committed', 'learned', 'snapshot'].includes(state));
  const isShown = (slot: number): boolean => isLabelled(slot) || (omittedBars !== 'all' && !isSettled(slot));
  const only = omittedBars && labelled.length > 0 ? stored.filter(isShown) : undefined;
  const last = only?.at(-1) ?? (end === 0 && isGuided ? UNUSED_SLOTS : end);
  let noteWidth = notedSlot < 0 ? 0 : NOTE_WIDTH;
  for (let slot = last; slot > notedSlot && noteWidth > 0; slot--)
    if (only?.includes(slot) ?? true) noteWidth -= widthAt(slot);
  const slots = chooseSlots(last, [...pinned, ...labelled], room - Math.max(0, noteWidth), widthAt, only);
  return slots.map((slot, index) => ({
    slot,
    width: widthAt(slot),
    isLabelled: isLabelled(slot),
    afterGap: index > 0 && slot > slots[index - 1]! + 1,
  }));
}

const totalWidth = (columns: readonly Column[]): number =>
  columns.reduce((sum, { width, afterGap }) => sum + width + (afterGap ? GAP : 0), 0);
const replacedNote = (entry: string): string => formatMessage('grid', 'replaced', { entry });
const noteWidthOf = (note: string, { fontPx = 12 }: GridOptions): number => textWidth(note, fontPx) + fontPx;

/** Drop old columns to make room for the notes of replaced entries, unless that hides such an entry or one that a text may refer to. */
function withNoteRoom(
  columns: Column[],
  cellsAt: (slot: number) => Cell[],
  choose: (room: number) => Column[],
  options: GridOptions,
): Column[] {
  const replacedIn = (slot: number): string[] => cellsAt(slot).flatMap(({ replaced }) => replaced ?? []);
  const latest = columns.findLast(({ slot }) => replacedIn(slot).length > 0);
  if (latest === undefined) return columns;
  const widths = replacedIn(latest.slot).map((entry) => noteWidthOf(replacedNote(entry), options));
  const room = options.room - Math.max(NOTE_WIDTH, ...widths);
  const fewer = choose(room);
  const needed = columns.filter((one) => one === latest || (options.isGuided && one.isLabelled));
  const keepsAll = needed.every(({ slot }) => fewer.some((one) => one.slot === slot));
  return keepsAll && totalWidth(fewer) <= room ? fewer : columns;
}

const fitsAfter = (note: string, cells: readonly Cell[], columns: readonly Column[], options: GridOptions) =>
  totalWidth(columns.slice(0, cells.length)) + noteWidthOf(note, options) <= options.room;

/** Return the note of a row's latest replaced entry, if it fits after the cells. */
function replacementOf(cells: readonly Cell[], columns: readonly Column[], options: GridOptions) {
  const struck = cells.findLast(({ replaced }) => replaced)?.replaced;
  if (struck === undefined) return undefined;
  const note = replacedNote(struck);
  return fitsAfter(note, cells, columns, options) ? { note, struck } : undefined;
}

export function logGrid(state: Entities, options: GridOptions): LogGrid {
  const log = new ReplicatedLog(state, options.snapshots);
  const { pod = '', disputed = [] } = options;
  // A node program may keep an entry that a correct Raft would overwrite.
  const losers = options.hideLosses || log.isReported ? [] : log.nodes;
  const lostSlots = new Map(losers.map((node) => [node, log.lostSlots(node, disputed)]));
  const lost = firstLosses(state, log, lostSlots);
  const binds = (slot: number): boolean => bindsPod((log.decided(slot) ?? log.newest(slot)!).value, pod);
  const podSlot = pod === '' ? 0 : ([...log.slots.keys()].findLast(binds) ?? 0);
  const slots = [...(options.slots ?? []), ...disputed, podSlot].filter((slot) => log.slots.has(slot));
  const known = new Map<number, Cell[]>();
  const cellsAt = (slot: number): Cell[] =>
    known.get(slot) ??
    known.set(slot, cellsOf(state, log, slot, lostSlots, { ...options, slots })).get(slot)!;
  const notes = log.nodes.map((node) => noteOf(state, node, log.lagOf(node)));
  // A textbook situation needs all the room for whole logs.
  const noted = log.nodes.filter((_, index) => notes[index] !== '' && !isManual(state));
  const ends = noted.map((node) => [...log.slots.keys()].findLast((slot) => log.copyOf(node, slot)) ?? 0);
  const pinned = [...slots, ...lost.values()];
  const usual = columnsOf(log, cellsAt, pinned, Math.max(-1, ...ends), options);
  const choose = (room: number): Column[] => columnsOf(log, cellsAt, pinned, -1, { ...options, room });
  const columns = isManual(state) ? usual : withNoteRoom(usual, cellsAt, choose, options);
  const rows = log.nodes.map((node, index): GridRow => {
    const [commitIndex, above] = [log.commitIndexOf(node), log.nodes[index - 1] ?? node];
    const all = columns.map(({ slot }) => cellsAt(slot)[index]!);
    const cells = log.slots.size === 0 ? all : trimmed(all);
    const hasRoom = noted.includes(node) || fitsAfter(notes[index]!, cells, columns, options);
    const note = hasRoom ? notes[index]! : '';
    return {
      node,
      down: state.get('node', node)?.state === 'down',
      cells,
      committed:
        commitIndex === undefined ? undefined : columns.filter(({ slot }) => slot <= commitIndex).length,
      ...((note === '' && replacementOf(cells, columns, options)) || { note, struck: '' }),
      cutFromPrevious: state.kind('partition').size > 0 && !canReach(state, node, above),
    };
  });
  return { log, columns, rows, lost, podSlot };
}

/** Return the row and column to which a key moves the focus. Without a key, return the nearest cell that exists. */
export function nextCell(
  rows: readonly GridRow[],
  [row, column]: readonly [number, number],
  key = '',
): [number, number] | undefined {
  const filled = rows.flatMap(({ cells }, index) => (cells.length > 0 ? index : []));
  const to =
    key === 'ArrowUp'
      ? filled.findLast((index) => index < row)
      : key === 'ArrowDown'
        ? filled.find((index) => index > row)
        : undefined;
  const target = to ?? (filled.includes(row) ? row : filled[0]);
  if (target === undefined) return undefined;
  const wanted = { ArrowLeft: column - 1, ArrowRight: column + 1, Home: 0, End: Infinity }[key] ?? column;
  return [target, Math.max(0, Math.min(wanted, rows[target]!.cells.length - 1))];
}

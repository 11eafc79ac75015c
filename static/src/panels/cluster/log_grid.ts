/** The log grid: one row per replica, and the few slots that matter as columns. Pure. */
import type { Landmark } from '../../history/types';
import { ballotText, compareBallots, formatMessage, ui, type Ballot } from '../../i18n';
import { replicaMarksOf } from '../../model/health';
import { configurationsOf } from '../../model/quorums';
import { at, canReach, hasLeaders, isManual, list, number, text, type Entities } from '../../model/state';
import { ballotName } from '../../model/terms';
import { bindsPod, entryLabel, entryText, isRoutine } from '../../model/entry_label';
import {
  hidesRoutine,
  isRoutineSlot,
  isSameValue,
  ReplicatedLog,
  type Copy,
} from '../../model/replicated_log';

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
  label: string;
  description: string;
  copy?: Copy;
  ballot?: Ballot;
  /** The ballot differs from that of the cell before it. */
  startsBallot?: boolean;
}

export interface GridRow {
  node: string;
  down: boolean;
  /** Without the empty cells at the end, whose space is for the note. */
  cells: Cell[];
  /** The number of columns before the replica's commit marker, or undefined if it is down. */
  committed: number | undefined;
  note: string;
  /** It cannot exchange messages with the replica in the row above. */
  cutFromPrevious: boolean;
}

export interface Column {
  slot: number;
  /** Slots are left out before it. */
  afterGap: boolean;
}

export interface LogGrid {
  log: ReplicatedLog;
  /** The slots from 1 to `until` are the same on every replica, and take the room of `span` columns. */
  fold: { until: number; span: number } | undefined;
  columns: Column[];
  rows: GridRow[];
  /** The first entry of each replica that will be overwritten, by replica. */
  lost: ReadonlyMap<string, number>;
  /** The slot that binds the followed pod, or 0. */
  podSlot: number;
  ballots: Ballot[];
}

export interface GridOptions {
  columns: number;
  /** Show consecutive slots up to this one, instead of choosing those that matter. */
  until?: number | undefined;
  /** Fold the prefix that all replicas share, apart from this many of the latest entries. */
  keepShared?: number | undefined;
  /** A slot that a lesson refers to. */
  slot?: number;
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

/** Return the number of slots, and the length of their longest label. A narrow cell shows only the term of a no-op. */
export function extentOf(state: Entities): { slots: number; labelLength: number } {
  const { slots } = new ReplicatedLog(state);
  const lengths = [...slots].flatMap(([slot, copies]) =>
    [...copies.values()].map((copy) =>
      isNoOp(copy) || isUnnamed(slot, copy) ? 0 : entryLabel(state, copy.value).length,
    ),
  );
  return { slots: slots.size, labelLength: Math.max(0, ...lengths) };
}

export const isNoOp = ({ value }: Copy): boolean =>
  value.every((label) => ['no-op', 'leader-started'].includes(text(list(label)[0])));

/** This many columns always show the end of the log. */
const LATEST_MIN = 2;

/** Choose the latest of `slots`, giving up the oldest columns for `pinned` slots, which are in order of importance. */
function chooseColumns(slots: readonly number[], pinned: readonly number[], count: number): Column[] {
  const chosen = new Set(slots.slice(-Math.min(LATEST_MIN, count - 1)));
  for (const slot of [...pinned, ...slots.slice(-count).reverse()]) if (chosen.size < count) chosen.add(slot);
  return [...chosen]
    .sort((a, b) => a - b)
    .map((slot, index, all) => ({
      slot,
      afterGap: index > 0 && slot > all[index - 1]! + 1,
    }));
}

/** Describe a cell's state. An entry that is committed is said to be, even if its replica does not know that. */
export function stateText(log: ReplicatedLog, slot: number, state: CellState, copy?: Copy): string {
  const decided = state === 'stored' ? log.decided(slot) : undefined;
  if (copy === undefined || decided === undefined || !log.isSame(copy, decided)) return ui(`grid-${state}`);
  return formatMessage('grid', slot <= log.commitIndex ? 'known-elsewhere' : 'known-nowhere');
}

function describe(log: ReplicatedLog, slot: number, state: CellState, copy?: Copy): string {
  const entry = copy === undefined ? '' : `${entryText(copy.value)}, ${ballotName(copy.ballot)}: `;
  return `${ui('slot-title', { slot })}: ${entry}${stateText(log, slot, state, copy)}`;
}

/** Return a cell's state and the entry that it shows. */
function contentOf(log: ReplicatedLog, node: string, slot: number, options: GridOptions): [CellState, Copy?] {
  const [own, decided, commitIndex] = [log.copyOf(node, slot), log.decided(slot), log.commitIndexOf(node)];
  const agrees = own !== undefined && decided !== undefined && log.isSame(own, decided);
  const hasLater = (): boolean => [...log.slots].some(([other, copies]) => other > slot && copies.has(node));
  if (slot > (commitIndex ?? 0)) {
    if (own !== undefined) return [commitIndex === undefined && agrees ? 'committed' : 'stored', own];
    if (commitIndex === undefined && slot <= log.snapshotOf(node)) return ['snapshot'];
    // A Raft log has no holes, so what precedes it is a snapshot.
    return [!hasLater() ? 'empty' : log.hasTerms ? 'snapshot' : 'hole'];
  }
  // A node program's row shows what it reported, even if that is wrong.
  if (log.isReported)
    return own !== undefined ? ['committed', own] : [slot > log.lastOf(node) ? 'hole' : 'snapshot'];
  if (own !== undefined && (agrees || options.disputed?.includes(slot))) return ['committed', own];
  if (slot <= log.snapshotOf(node) || (log.hasTerms && own === undefined && hasLater())) return ['snapshot'];
  return decided !== undefined ? ['learned', decided] : own !== undefined ? ['stored', own] : ['snapshot'];
}

function cellsOf(
  state: Entities,
  log: ReplicatedLog,
  node: string,
  columns: readonly Column[],
  lost: readonly number[],
  options: GridOptions,
): Cell[] {
  let previous: Ballot | undefined;
  const cells = columns.map(({ slot }): Cell => {
    const [kind, copy] = lost.includes(slot)
      ? (['lost', log.copyOf(node, slot)] as const)
      : contentOf(log, node, slot, options);
    const description = describe(log, slot, kind, copy);
    if (copy === undefined)
      return {
        state: kind,
        label: kind === 'snapshot' ? formatMessage('grid', 'entry-snapshot') : '',
        description,
      };
    const startsBallot = previous === undefined || compareBallots(previous, copy.ballot) !== 0;
    previous = copy.ballot;
    return {
      state: kind,
      label: entryLabel(state, copy.value),
      description,
      copy,
      ballot: copy.ballot,
      startsBallot,
    };
  });
  return cells.slice(0, cells.findLastIndex((cell) => cell.state !== 'empty') + 1);
}

function noteOf(state: Entities, node: string, lag: number): string {
  const mark = replicaMarksOf(state)(node);
  if (mark === 'blank') return ui('mark-blank');
  const isVoter = configurationsOf(state).some(({ members }) => members.includes(node));
  if (!isVoter && state.get('learner', node) === undefined) return hasLeaders(state) ? ui('mark-spare') : '';
  return lag > 0 ? ui('grid-behind', { count: lag }) : mark === 'down' ? ui('grid-on-disk') : '';
}

/** Return the slots to keep in view although newer ones follow: what a replica will lose, or else where its log ends. */
function pinnedSlots(
  log: ReplicatedLog,
  shown: readonly number[],
  lost: ReadonlyMap<string, number>,
): number[] {
  const ends = log.nodes.flatMap((node) => {
    const known = log.commitIndexOf(node) ?? 0;
    return lost.has(node)
      ? []
      : (shown.findLast((slot) => slot <= known || log.copyOf(node, slot) !== undefined) ?? []);
  });
  return [...lost.values(), ...ends.sort((a, b) => a - b)];
}

/** Return the last slot up to which every replica has the same committed entries. */
function sharedPrefix(log: ReplicatedLog, options: GridOptions): number {
  const slots = [...log.slots.keys()];
  const ends = log.nodes.map((node) => {
    const known = log.commitIndexOf(node);
    if (known !== undefined) return known;
    // A crashed replica has only its disk.
    const lacks = (slot: number) =>
      !['committed', 'snapshot'].includes(contentOf(log, node, slot, options)[0]);
    const last = slots.findLast((slot) => log.copyOf(node, slot) !== undefined) ?? 0;
    return Math.min(last, (slots.find(lacks) ?? Infinity) - 1);
  });
  const end = Math.min(log.commitIndex, ...ends, ...(options.disputed ?? []).map((slot) => slot - 1));
  const differs = (slot: number): boolean => {
    const [first, ...rest] = log.nodes.flatMap((node) => log.copyOf(node, slot) ?? []);
    return rest.some((copy) => !log.isSame(copy, first!));
  };
  return (slots.find((slot) => slot <= end && differs(slot)) ?? end + 1) - 1;
}

/** Choose the columns that follow the shared prefix, or return undefined if there is too little to fold. */
function foldedColumns(
  log: ReplicatedLog,
  slots: readonly number[],
  requested: readonly number[],
  pinned: readonly number[],
  options: GridOptions,
): Pick<LogGrid, 'fold' | 'columns'> | undefined {
  const { keepShared, columns: count } = options;
  if (keepShared === undefined || log.isReported || log.nodes.length < 2) return undefined;
  if (slots.length <= keepShared || count <= LATEST_MIN + 1) return undefined;
  const shared = sharedPrefix(log, options);
  const latest = slots.filter((slot) => slot <= shared).slice(-keepShared);
  const chosen = chooseColumns(slots, [...requested, ...pinned], count - 1);
  const start = chosen.findIndex(({ slot }) => slot > shared || [...latest, ...requested].includes(slot));
  const [first, ...rest] = chosen.slice(Math.max(0, start));
  const until = Math.min(shared, (first?.slot ?? 0) - 1);
  if (first === undefined || until < 2) return undefined;
  const afterGap = first.slot > until + 1;
  // A row that ends early has its note in the columns that it lacks, so the fold takes all spare ones.
  return { fold: { until, span: count - 1 - rest.length }, columns: [{ ...first, afterGap }, ...rest] };
}

export function logGrid(state: Entities, options: GridOptions): LogGrid {
  const log = new ReplicatedLog(state, options.snapshots);
  const all = [...log.slots.keys()];
  const routine = new Set(hidesRoutine(state) ? all.filter((slot) => isRoutineSlot(state, slot)) : []);
  const hidden = routine.size < all.length ? [...routine] : [];
  const slots = hidden.length > 0 ? all.filter((slot) => !routine.has(slot)) : all;
  const lostSlots = new Map(log.nodes.map((node) => [node, log.lostSlots(node, options.disputed)]));
  // A node program may keep an entry that a correct Raft would overwrite.
  const hideLosses = options.hideLosses || log.isReported;
  const lost = new Map<string, number>();
  for (const [node, own] of lostSlots) {
    const first = own.find((slot) => !isRoutine(log.copyOf(node, slot)!.value)) ?? own[0];
    if (first !== undefined && !hideLosses) lost.set(node, first);
  }
  const { pod = '' } = options;
  const podSlot =
    pod === ''
      ? 0
      : (slots.findLast((slot) => bindsPod((log.decided(slot) ?? log.newest(slot)!).value, pod)) ?? 0);
  const requested = [options.slot ?? 0, ...(options.disputed ?? []), podSlot].filter((slot) =>
    log.slots.has(slot),
  );
  // A quiet log shows only its latest slots, unless an entry is about to be lost.
  const isQuiet = at(state.get('run', 'run'), 'constants', 'unlogged_leases') === true;
  const pinned =
    hidesRoutine(state) && !isQuiet && !isManual(state) ? pinnedSlots(log, slots, lost) : [...lost.values()];
  const { until, columns: count } = options;
  const folded = until === undefined ? foldedColumns(log, slots, requested, pinned, options) : undefined;
  const columns =
    until === undefined
      ? (folded?.columns ?? chooseColumns(slots, [...requested, ...pinned], count))
      : chooseColumns(
          all.filter((slot, index) => index < count || slot <= until),
          [],
          count,
        );
  const rows = log.nodes.map((node, index): GridRow => {
    const [commitIndex, above] = [log.commitIndexOf(node), log.nodes[index - 1] ?? node];
    return {
      node,
      down: state.get('node', node)?.state === 'down',
      cells: cellsOf(state, log, node, columns, hideLosses ? [] : lostSlots.get(node)!, options),
      committed:
        commitIndex === undefined ? undefined : columns.filter(({ slot }) => slot <= commitIndex).length,
      // A log that has diverged is behind even if it lacks only routine entries.
      note: noteOf(state, node, log.lagOf(node, lostSlots.get(node)!.length > 0 ? [] : hidden)),
      cutFromPrevious: state.kind('partition').size > 0 && !canReach(state, node, above),
    };
  });
  const ballots = new Map(
    rows.flatMap(({ cells }) =>
      cells.flatMap(({ ballot }) => (ballot ? [[ballotText(ballot), ballot] as const] : [])),
    ),
  );
  return {
    log,
    fold: folded?.fold,
    columns,
    rows,
    lost,
    podSlot,
    ballots: [...ballots.values()].sort(compareBallots),
  };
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

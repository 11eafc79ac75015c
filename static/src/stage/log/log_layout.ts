/** Fits the log's grid into its card: the width of a column, the height of a row and the text of each cell. Pure. */
import { textWidth } from '../../geometry/label_width';
import { ballotText, ui } from '../../i18n';
import { isNoOp } from '../../model/entry_label';
import { slotsOf } from '../../model/replicated_log';
import { isManual, type Entities } from '../../model/state';
import { isTest } from '../../model/test_run';
import type { Frame } from '../../page/stage.svelte';
import { CELL, isUnnamed, logGrid, type Cell, type GridOptions, type LogGrid } from './log_grid';

export interface LogOptions extends Omit<
  GridOptions,
  'room' | 'fontPx' | 'widthOf' | 'isGuided' | 'omittedBars'
> {
  /** The lesson has introduced neither slots nor ballots. */
  plain?: boolean;
  /** The step is about one slot. */
  hasSubject?: boolean;
}

export interface LogLayout extends LogGrid {
  scale: number;
  /** At a scale of 1, like the columns' widths. */
  fontPx: number;
  rowHeight: number;
  heightMax: number;
  /** A cell has two lines. */
  tall: boolean;
  /** It shows the slots' numbers, the ballots and the commit markers. */
  isDetailed: boolean;
  /** The cells are narrower than usual, to show whole logs. */
  isDense: boolean;
}

/** Widths and heights at a scale of 1. */
export const [NAME_WIDTH, ROW_MIN] = [28, 15];
const [CELL_MIN, PADDING, HEADER, TWO_LINES] = [32, 14, 22, 37];
const ROW_MAX = { explore: 96, presenter: 96, lesson: 56, slide: 40 };
/** Beyond this scale, a presenter's grid grows more slowly than the stage, and gains columns instead. */
const [UNIT_MAX, GROWTH] = [18 / 14, 0.8];

/** An entry without a name shows only its term, as in the papers. A lesson's text refers to entries by name. */
function labelOf({ label, copy }: Cell, slot: number, mode: Frame['mode'], isDense: boolean): string {
  if (label === '' || copy === undefined || mode === 'lesson') return label;
  return isUnnamed(slot, copy) || (isDense && isNoOp(copy.value)) ? String(copy.ballot[0]) : label;
}

export function logLayout(state: Entities, frame: Frame, options: LogOptions): LogLayout {
  const { width, height, unit, mode } = frame;
  const isGuided = mode === 'lesson' || mode === 'slide';
  const isDetailed = mode !== 'explore' || isManual(state) || isTest(state);
  const scale = mode === 'presenter' ? Math.min(unit, Math.max(UNIT_MAX, GROWTH * unit)) : unit;
  const [room, fontPx] = [width / scale - NAME_WIDTH, mode === 'explore' ? 12 : 14];
  const usual = CELL * (mode !== 'explore' ? 1.18 : isDetailed ? 1 : 0.8);
  // A textbook situation is about whole logs, so its cells shrink, as far as their labels allow, before any is left out.
  const share = isManual(state) ? Math.floor(room / slotsOf(state).size) : usual;
  const [least, isDense] = [Math.max(CELL_MIN, Math.min(usual, share)), share < usual];
  const widthOf = (cells: readonly Cell[], slot: number): number => {
    const widths = cells.map((cell) => textWidth(labelOf(cell, slot, mode, isDense), fontPx));
    return Math.ceil(Math.max(least, Math.max(...widths) + (isDense ? PADDING / 2 : PADDING)));
  };
  // A slide without a slot as its subject may be about how the logs differ.
  const bars = options.hasSubject ? 'all' : 'settled';
  const omittedBars = mode === 'slide' && !isManual(state) ? bars : undefined;
  const grid = logGrid(state, { ...options, room, fontPx, widthOf, isGuided, omittedBars });
  const [rowMax, header] = [ROW_MAX[mode] * unit, isDetailed ? HEADER * scale : 0];
  const rowHeight = Math.min(rowMax, (height - header) / Math.max(1, grid.rows.length));
  const [heightMax, tall] = [header + rowMax * grid.rows.length, rowHeight >= TWO_LINES * scale];
  return { ...grid, scale, fontPx, rowHeight, heightMax, tall, isDetailed, isDense };
}

interface CellContext extends Pick<LogOptions, 'plain'> {
  small?: boolean;
  mode: Frame['mode'];
  manual: boolean;
  /** Its slot is highlighted or disputed. */
  isMarked: boolean;
}

/** Return a cell's label, and the note that names its ballot where that matters and fits. */
export function cellText(layout: LogLayout, cell: Cell, index: number, context: CellContext) {
  const { tall, fontPx, isDetailed, isDense } = layout;
  const { mode, manual } = context;
  const { slot, width: cellWidth } = layout.columns[index]!;
  const [label, ballot] = [labelOf(cell, slot, mode, isDense), cell.copy?.ballot];
  const hasNote = (cell.startsBallot && mode !== 'slide') || manual || context.isMarked;
  if (!ballot || !label || label !== cell.label || context.small || context.plain || !isDetailed || !hasNote)
    return { label, note: '' };
  const brief = ballotText(ballot);
  const fits = (note: string): boolean =>
    tall
      ? 0.9 * textWidth(note, fontPx) + 4 <= cellWidth
      : 0.8 * textWidth(note, fontPx) + textWidth(label, fontPx) + 14 <= cellWidth;
  const notes = tall ? [ui('stat-ballot', { ballot: brief }), brief] : [brief];
  return { label, note: notes.find(fits) ?? (manual ? brief : '') };
}

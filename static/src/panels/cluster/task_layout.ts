/** Positions the queue, the tiles and every task in one coordinate space, so that a task can move between them. Pure. */
import type { Rect } from '../../geometry/plane';
import { byName } from '../../model/state';
import type { Queue } from './task_queue';
import type { Task, Tile } from './tasks';

/** How much of a task is written on it: its name, workload and state; its name; or nothing. */
export type Form = 'wide' | 'short' | 'dot';

export interface PlacedTask extends Rect {
  task: Task;
  form: Form;
}

export interface TaskLayout {
  queue: Rect;
  /** `lines` is the number of lines of the tile's note that fit. */
  tiles: (Rect & { lines: number })[];
  /** The headings above the zones' columns. */
  zones: (Rect & { zone: string })[];
  /** In reading order. */
  tasks: PlacedTask[];
  /** The places of the uncommitted tasks. */
  placeholders: Rect[];
  /** Counts of the tasks that do not fit. */
  overflows: (Rect & { count: number })[];
}

export interface Canvas {
  width: number;
  height: number;
  /** Pixels per unit of length. Text is 14 units high. */
  unit: number;
  /** Group the nodes by zone, and write more on each task where there is room. */
  named: boolean;
  /** The ID of a pod that is never left out, or "". */
  followed: string;
  /** Leave room for the queue's button. */
  addsTasks?: boolean;
}

const GAP = 6;
const PAD = 6;
const SPACING = 3;
const LINE = 17;
const QUEUE = { height: 60, titleWidth: 62, buttonWidth: 74 };
const TITLE_HEIGHT = 25;
const ZONE_HEIGHT = 22;
const NODES_PER_COLUMN = 3;
const COLUMNS_MAX = 4;
const TILE_WIDTH_MIN = 112;
/** Taller tiles would be mostly empty, unless each task has a row of its own. */
const TILE_HEIGHT_MAX = 115;
/** A wide task stretches to fill its row. */
const SIZES: Readonly<Record<Form, { w: number; h: number }>> = {
  wide: { w: 170, h: 24 },
  short: { w: 32, h: 24 },
  dot: { w: 10, h: 10 },
};
const COUNT_WIDTH = 36;

/** Return the places for tasks of one form in an area. There is always one row of dots. */
function cellsOf(area: Rect, form: Form, unit: number): Rect[] {
  const [spacing, h] = [SPACING * unit, SIZES[form].h * unit];
  const columns = Math.max(0, Math.floor((area.w + spacing) / (SIZES[form].w * unit + spacing)));
  const rows = Math.max(form === 'dot' ? 1 : 0, Math.floor((area.h + spacing) / (h + spacing)));
  const w = form === 'wide' ? (area.w + spacing) / columns - spacing : SIZES[form].w * unit;
  return Array.from({ length: columns * rows }, (_, index) => ({
    x: area.x + (index % columns) * (w + spacing),
    y: area.y + Math.floor(index / columns) * (h + spacing),
    w,
    h,
  }));
}

/** Divide an area into a grid, and return a function that gives the box of a cell. */
function gridOf(area: Rect, columns: number, rows: number, gap: number) {
  const [w, h] = [(area.w + gap) / columns - gap, (area.h + gap) / rows - gap];
  return (column: number, row: number): Rect => ({
    x: area.x + column * (w + gap),
    y: area.y + row * (h + gap),
    w,
    h,
  });
}

function plainBoxes(tiles: readonly Tile[], area: Rect, { unit, named }: Canvas): Rect[] {
  const heightOf = (columns: number): number =>
    Math.ceil(tiles.length / columns) * (TILE_HEIGHT_MAX + GAP) * unit;
  const fit = Math.floor((area.w / unit + GAP) / (TILE_WIDTH_MIN + GAP));
  const wanted =
    tiles.length > 9 ? COLUMNS_MAX : tiles.length === 4 || (!named && 0.85 * heightOf(2) <= area.h) ? 2 : 3;
  const stacked = tiles[0]?.isZone === true && tiles.length <= NODES_PER_COLUMN;
  const columns = stacked ? 1 : Math.min(tiles.length, wanted, Math.max(3, fit));
  const h = named ? area.h : Math.min(area.h, heightOf(columns));
  const cell = gridOf({ ...area, h }, columns, Math.ceil(tiles.length / columns), GAP * unit);
  return tiles.map((_, index) => cell(index % columns, Math.floor(index / columns)));
}

/** Give each zone its own columns. Return undefined if there are no zones, or too many. */
function zonedBoxes(tiles: readonly Tile[], area: Rect, unit: number) {
  const names = [...new Set(tiles.map(({ zone }) => zone))].sort(byName);
  const groups = names.map((name) => tiles.filter(({ zone }) => zone === name));
  const widths = groups.map((group) => Math.ceil(group.length / NODES_PER_COLUMN));
  const firstColumn = (zone: number): number => widths.slice(0, zone).reduce((sum, width) => sum + width, 0);
  const columns = firstColumn(names.length);
  if (names.every((name) => name === '') || columns > Math.max(3, area.w / unit / (TILE_WIDTH_MIN + GAP)))
    return undefined;
  const rows = Math.max(...groups.map((group, zone) => Math.ceil(group.length / widths[zone]!)));
  const heading = ZONE_HEIGHT * unit;
  const cell = gridOf({ ...area, y: area.y + heading, h: area.h - heading }, columns, rows, GAP * unit);
  const boxes = tiles.map((tile) => {
    const zone = names.indexOf(tile.zone);
    const index = groups[zone]!.indexOf(tile);
    return cell(firstColumn(zone) + (index % widths[zone]!), Math.floor(index / widths[zone]!));
  });
  const zones = names.map((name, zone) => {
    const [first, last] = [cell(firstColumn(zone), 0), cell(firstColumn(zone + 1) - 1, 0)];
    return { zone: name, x: first.x, y: area.y, w: last.x + last.w - first.x, h: heading - 3 * unit };
  });
  return { boxes, zones };
}

/** Place `total` tasks, of which `tasks` come first, in the largest form that fits. The rest may be `placeholders`. */
function fill(
  layout: TaskLayout,
  area: Rect,
  forms: readonly Form[],
  content: Content,
  canvas: Canvas,
): void {
  const { tasks, total, placeholders } = content;
  const form = forms.find((one) => cellsOf(area, one, canvas.unit).length >= total) ?? forms.at(-1)!;
  let cells = cellsOf(area, form, canvas.unit);
  if (total > cells.length && cells.length > 0) {
    const [last, w] = [cells.at(-1)!, (COUNT_WIDTH + (total > 999 ? 18 : 0)) * canvas.unit];
    const x = area.x + area.w - w;
    cells = cells.filter((cell) => cell.y < last.y || cell.x + cell.w <= x);
    layout.overflows.push({ x, y: last.y, w, h: last.h, count: total - cells.length });
  }
  const shown = tasks.slice(0, cells.length);
  const followed = tasks.find(({ id }) => id === canvas.followed);
  if (followed !== undefined && shown.length > 0 && !shown.includes(followed)) shown.splice(-1, 1, followed);
  layout.tasks.push(...shown.map((task, index) => ({ ...cells[index]!, task, form })));
  layout.placeholders.push(...cells.slice(shown.length, shown.length + placeholders));
}

interface Content {
  tasks: readonly Task[];
  total: number;
  placeholders: number;
}

export function taskLayout(queue: Queue, tiles: readonly Tile[], canvas: Canvas): TaskLayout {
  const { width, height, unit, named } = canvas;
  const queueBox = { x: 0, y: 0, w: width, h: QUEUE.height * unit };
  const top = queueBox.h + GAP * unit;
  const area = { x: 0, y: top, w: width, h: height - top };
  const { boxes, zones } = (named && zonedBoxes(tiles, area, unit)) || {
    boxes: plainBoxes(tiles, area, canvas),
    zones: [],
  };
  const layout: TaskLayout = {
    queue: queueBox,
    tiles: [],
    zones,
    tasks: [],
    placeholders: [],
    overflows: [],
  };
  const forms: Form[] = named ? ['wide', 'short'] : ['short'];
  const [left, pad] = [QUEUE.titleWidth * unit, PAD * unit];
  const waiting = {
    tasks: queue.tasks,
    total: queue.pending + queue.uncommitted,
    placeholders: queue.uncommitted,
  };
  fill(
    layout,
    {
      x: left,
      y: pad,
      w: width - left - pad - (canvas.addsTasks ? QUEUE.buttonWidth * unit : 0),
      h: SIZES.short.h * unit + 1,
    },
    forms,
    waiting,
    canvas,
  );
  tiles.forEach(({ tasks, note }, index) => {
    const box = boxes[index]!;
    const room = box.h / unit - TITLE_HEIGHT - SPACING;
    const lines = Math.min(note?.lines.length ?? 1, room >= 2 * LINE + SIZES.short.h ? 2 : 1);
    // A low tile keeps room only for the CPU bar, unless it has a note.
    const footer = note === undefined && room < LINE + SIZES.short.h ? SPACING : lines * LINE;
    const inside = {
      x: box.x + pad,
      y: box.y + TITLE_HEIGHT * unit,
      w: box.w - 2 * pad,
      h: (room - footer) * unit,
    };
    layout.tiles.push({ ...box, lines });
    fill(layout, inside, [...forms, 'dot'], { tasks, total: tasks.length, placeholders: 0 }, canvas);
  });
  return layout;
}

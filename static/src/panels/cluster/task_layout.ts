/** Positions the queue, the nodes and every task in one coordinate space, so that a task can move between them. Pure. */
import { labelWidth } from '../../geometry/label_width';
import type { Rect } from '../../geometry/plane';
import { ui } from '../../i18n';
import type { Queue } from './task_queue';
import type { Task, Tile } from './tasks';

export interface PlacedTask extends Rect {
  task: Task;
}

export interface PlacedTile extends Rect {
  /** The node's capacity. Its pods fill it from the left, each as wide as its request. */
  bar: Rect;
  /** The width that they take. Small pods are widened to fit their names. */
  filled: number;
}

export interface TaskLayout {
  queue: Rect;
  tiles: PlacedTile[];
  /** The part of the queue that its tasks leave for text. */
  reason: Rect;
  /** A node's notes are in or above its bar if it is roomy, or else beside it. In a dense layout it has only its name. */
  form: 'roomy' | 'beside' | 'dense';
  /** In reading order. */
  tasks: PlacedTask[];
  /** The places of the uncommitted tasks. */
  placeholders: Rect[];
  /** Counts of the tasks that are not drawn. */
  overflows: (Rect & { count: number })[];
}

export interface Canvas {
  width: number;
  height: number;
  /** Pixels per unit of length. Text is 14 units high. */
  unit: number;
  /** The ID of a pod that is never left out, or "". */
  followed: string;
  /** Leave room for the queue's buttons. */
  addsTasks?: boolean;
}

const GAP = 3;
const QUEUE = {
  height: 32,
  secondLine: 24,
  /** A narrower queue has its text on a second line. */
  oneLineMin: 380,
  titleWidth: 64,
  buttonWidth: 136,
  /** The share of one line that the tasks may take. */
  share: 0.44,
  task: { min: 24, max: 32, h: 20 },
  /** The distance between the tasks that have no room for a name. */
  tick: { min: 4, max: 6 },
  countWidth: 36,
};
const ROW = {
  min: 34,
  max: 90,
  besideMin: 20,
  denseMin: 14,
  name: 30,
  zone: 50,
  /** A narrower row leaves out its zone. */
  withZoneMin: 300,
  textWidth: 205,
  widthMin: 230,
};
/** A pod without requests must still be seen. */
const POD_WIDTH_MIN = 5;
/** The number of pods that are drawn on all nodes together. */
const PODS_MAX = 400;

export const nameWidth = ({ name }: Task): number => 9 * name.length + 3;

/** Return the first `count` tasks, with the followed one among them. */
function firstOf(tasks: readonly Task[], count: number, followed: string): Task[] {
  const late = tasks.slice(count).find(({ id }) => id === followed);
  return late === undefined || count === 0 ? tasks.slice(0, count) : [...tasks.slice(0, count - 1), late];
}

/** Place the waiting tasks in a line. The first have names and the others are ticks, so that a long queue looks long. */
function placeQueue(layout: TaskLayout, queue: Queue, { width, unit, followed, addsTasks }: Canvas): void {
  const isOneLine = layout.queue.h === QUEUE.height * unit;
  const line = width / unit - QUEUE.titleWidth - (addsTasks ? QUEUE.buttonWidth : 0);
  const room = isOneLine ? QUEUE.share * line : line;
  const total = queue.pending + queue.uncommitted;
  const pitch = Math.min(QUEUE.task.max, Math.max(QUEUE.task.min, ...queue.tasks.map(nameWidth))) + GAP;
  const tick = Math.max(QUEUE.tick.min, Math.min(QUEUE.tick.max, Math.floor(room / total)));
  const spare = Math.floor((room - total * tick) / (pitch - tick));
  const named = Math.max(0, Math.min(total, spare));
  const count = spare >= 0 ? total : Math.max(1, Math.floor((room - QUEUE.countWidth) / tick));
  const xOf = (index: number): number =>
    QUEUE.titleWidth + Math.min(index, named) * pitch + Math.max(0, index - named) * tick;
  const cell = (index: number, w = index < named ? pitch - GAP : 0.66 * tick): Rect => ({
    x: xOf(index) * unit,
    y: ((QUEUE.height - QUEUE.task.h) / 2) * unit,
    w: w * unit,
    h: QUEUE.task.h * unit,
  });
  const tasks = firstOf(queue.tasks, count, followed);
  layout.tasks.push(...tasks.map((task, index) => ({ task, ...cell(index) })));
  for (let index = tasks.length; index < Math.min(count, total); index++)
    layout.placeholders.push(cell(index));
  if (total > count) layout.overflows.push({ count: total - count, ...cell(count, QUEUE.countWidth) });
  const x =
    (total === 0 ? QUEUE.titleWidth - 16 : xOf(count) + (total > count ? QUEUE.countWidth : 0) + 5) * unit;
  layout.reason =
    isOneLine || (total === 0 && !addsTasks)
      ? { x, y: 0, w: width - x, h: QUEUE.height * unit }
      : { x: 0, y: (QUEUE.height - 4) * unit, w: width, h: (QUEUE.secondLine + 4) * unit };
}

function placePods(
  layout: TaskLayout,
  all: readonly Task[],
  bar: Rect,
  limit: number,
  { unit, followed }: Canvas,
): number {
  const room = Math.max(2, Math.min(limit, Math.floor(bar.w / unit / POD_WIDTH_MIN / 2)));
  const tasks = firstOf(all, all.length > room ? room - 1 : room, followed);
  const rest = all.filter((task) => !tasks.includes(task));
  const shares = [
    ...tasks.map(({ share }) => share),
    ...(rest.length > 0 ? [rest.reduce((sum, { share }) => sum + share, 0)] : []),
  ];
  const sum = (widths: number[]): number => widths.reduce((total, width) => total + width, 0);
  const named = (padding: number) =>
    shares.map((_, at) => ((tasks[at] ? nameWidth(tasks[at]) : 30) + padding) * unit + 1.5);
  const least =
    [named(10), named(0)].find((widths) => sum(widths) <= bar.w) ??
    shares.map(() => Math.min(POD_WIDTH_MIN * unit, bar.w / shares.length));
  const extra = shares.map((share, at) => Math.max(0, share * bar.w - least[at]!));
  const scale = Math.min(1, (bar.w - sum(least)) / (sum(extra) || 1));
  let x = bar.x;
  least.forEach((minimum, index) => {
    const width = minimum + scale * extra[index]!;
    const box = { ...bar, x, w: Math.max(0.5, width - (width > 5 * GAP * unit ? GAP * unit : 1)) };
    if (index < tasks.length) layout.tasks.push({ task: tasks[index]!, ...box });
    else layout.overflows.push({ count: rest.length, ...box });
    x += width;
  });
  return x - bar.x;
}

/** Choose the roomiest form of rows that fits an area, in units. */
function gridOf(
  count: number,
  width: number,
  height: number,
): Pick<TaskLayout, 'form'> & { columns: number } {
  const columnsFor = (rowHeight: number): number =>
    Math.max(1, Math.ceil(count / Math.max(1, Math.floor(height / rowHeight))));
  const [roomy, beside] = [columnsFor(ROW.min), columnsFor(ROW.besideMin)];
  if (roomy === 1 || width / roomy >= ROW.widthMin) return { form: 'roomy', columns: roomy };
  if (width / beside >= ROW.widthMin) return { form: 'beside', columns: beside };
  return { form: 'dense', columns: width / beside >= 4 * ROW.name ? beside : columnsFor(ROW.denseMin) };
}

export function taskLayout(queue: Queue, tiles: readonly Tile[], canvas: Canvas): TaskLayout {
  const { width, height, unit } = canvas;
  const hasSecondLine = canvas.addsTasks || width < QUEUE.oneLineMin * unit;
  const line = { x: 0, y: 0, w: width, h: (QUEUE.height + (hasSecondLine ? QUEUE.secondLine : 0)) * unit };
  const top = line.h + GAP * unit;
  const { form, columns } = gridOf(tiles.length, width / unit, (height - top) / unit);
  const layout: TaskLayout = {
    queue: line,
    reason: line,
    form,
    tiles: [],
    tasks: [],
    placeholders: [],
    overflows: [],
  };
  placeQueue(layout, queue, canvas);
  const rows = Math.ceil(tiles.length / columns);
  const [stepX, stepY] = [(width + GAP * unit) / columns, Math.min(ROW.max * unit, (height - top) / rows)];
  const gap = (form === 'roomy' ? 5 : 1) * unit;
  const longest = Math.max(...tiles.map(({ title }) => title.length));
  const name = Math.min(0.4 * stepX, Math.max(ROW.name, 8 * longest + 16) * unit);
  const zoneWidth = Math.max(ROW.zone, labelWidth(ui('cluster-zone-name', { zone: 'a' }), 14) - 14);
  const hasZones = tiles.some(({ zone }) => zone !== '') && stepX >= ROW.withZoneMin * unit;
  tiles.forEach(({ tasks }, index) => {
    const box = {
      x: Math.floor(index / rows) * stepX,
      y: top + (index % rows) * stepY,
      w: stepX - GAP * unit,
      h: stepY - gap,
    };
    const left = {
      roomy: name + (hasZones ? zoneWidth * unit : 0),
      beside: Math.min(0.65 * box.w, ROW.textWidth * unit),
      dense: ROW.name * unit,
    }[form];
    // A roomy row leaves a line of text between its bar and the one above.
    const h =
      form === 'roomy'
        ? Math.min(Math.max(26 * unit, 0.45 * stepY), stepY - 15 * unit)
        : Math.min(22 * unit, box.h - 2 * gap);
    const bar = { x: box.x + left, y: box.y + (box.h - h) / 2, w: box.w - left - gap, h };
    const filled = placePods(layout, tasks, bar, Math.floor(PODS_MAX / tiles.length), canvas);
    layout.tiles.push({ ...box, bar, filled });
  });
  return layout;
}

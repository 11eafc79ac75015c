/** Positions the queue, the nodes and every task in one coordinate space, so that a task can move between them. Pure. */
import type { Rect } from '../../geometry/plane';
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
  /** A node's text is above its bar, or beside it. In a dense layout it has only its name. */
  form: 'above' | 'beside' | 'dense';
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
const QUEUE = { height: 54, titleWidth: 60, buttonWidth: 102, task: { w: 32, h: 22 } };
const ROW = {
  text: 17,
  min: 38,
  max: 72,
  besideMin: 20,
  denseMin: 14,
  name: 30,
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

function placeQueue(layout: TaskLayout, queue: Queue, { width, unit, followed, addsTasks }: Canvas): void {
  const { w, h } = QUEUE.task;
  const room = Math.max(
    1,
    Math.floor((width / unit - QUEUE.titleWidth - (addsTasks ? QUEUE.buttonWidth : 2 * GAP)) / (w + GAP)),
  );
  const cell = (index: number): Rect => ({
    x: (QUEUE.titleWidth + index * (w + GAP)) * unit,
    y: 5 * unit,
    w: w * unit,
    h: h * unit,
  });
  const total = queue.pending + queue.uncommitted;
  const count = total > room ? room - 1 : total;
  const tasks = firstOf(queue.tasks, count, followed);
  layout.tasks.push(...tasks.map((task, index) => ({ task, ...cell(index) })));
  for (let index = tasks.length; index < count; index++) layout.placeholders.push(cell(index));
  if (total > count) layout.overflows.push({ count: total - count, ...cell(count) });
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
    const box = { ...bar, x, w: Math.max(0.5, width - 1) };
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
  const [above, beside] = [columnsFor(ROW.min), columnsFor(ROW.besideMin)];
  if (above === 1 || width / above >= ROW.widthMin) return { form: 'above', columns: above };
  if (width / beside >= ROW.widthMin) return { form: 'beside', columns: beside };
  return { form: 'dense', columns: width / beside >= 4 * ROW.name ? beside : columnsFor(ROW.denseMin) };
}

export function taskLayout(queue: Queue, tiles: readonly Tile[], canvas: Canvas): TaskLayout {
  const { width, height, unit } = canvas;
  const top = (QUEUE.height + GAP) * unit;
  const { form, columns } = gridOf(tiles.length, width / unit, (height - top) / unit);
  const layout: TaskLayout = {
    queue: { x: 0, y: 0, w: width, h: QUEUE.height * unit },
    form,
    tiles: [],
    tasks: [],
    placeholders: [],
    overflows: [],
  };
  placeQueue(layout, queue, canvas);
  const rows = Math.ceil(tiles.length / columns);
  const [stepX, stepY] = [(width + GAP * unit) / columns, Math.min(ROW.max * unit, (height - top) / rows)];
  const pad = (form !== 'above' ? 1 : stepY < 46 * unit ? 2 : 4) * unit;
  tiles.forEach(({ tasks }, index) => {
    const box = {
      x: Math.floor(index / rows) * stepX,
      y: top + (index % rows) * stepY,
      w: stepX - GAP * unit,
      h: stepY - pad,
    };
    const left =
      form === 'above'
        ? pad
        : form === 'beside'
          ? Math.min(0.65 * box.w, ROW.textWidth * unit)
          : ROW.name * unit;
    const down = form === 'above' ? (ROW.text - 2) * unit + pad : pad;
    const bar = { x: box.x + left, y: box.y + down, w: box.w - left - pad, h: box.h - down - pad };
    const filled = placePods(layout, tasks, bar, Math.floor(PODS_MAX / tiles.length), canvas);
    layout.tiles.push({ ...box, bar, filled });
  });
  return layout;
}

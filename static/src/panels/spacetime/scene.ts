/** Computes the diagram's contents for a time range: arrows while they are distinguishable, otherwise a heat map. */
import type { TimeScale } from '../../geometry/time_scale';
import { CHUNK, Kind, State, type Chunk, type EntryIndex } from './entry_index';
import type { Lanes } from '../../model/lanes';

/** Messages per pixel at which to switch to a heat map, and back to arrows. */
const HEAT_ABOVE = 3.2;
const ARROWS_BELOW = 2.5;
/** This many messages are always drawn as arrows. */
const FEW = 240;
export const COLUMN_PX = 2;

export interface View {
  scale: TimeScale;
  lanes: Lanes;
  /** Each node's lane, by its number in the index, or -1. */
  laneOf: Int16Array;
  /** The hidden message styles, by their number in the index. */
  hidden: Uint8Array;
}

export function viewOf(index: EntryIndex, scale: TimeScale, lanes: Lanes, hiddenFamilies: ReadonlySet<string>): View {
  const laneOf = Int16Array.from(index.names, (name) => lanes.indexOf.get(name) ?? -1);
  const hidden = Uint8Array.from(index.styles, (style) => (hiddenFamilies.has(style.family) ? 1 : 0));
  return { scale, lanes, laneOf, hidden };
}

export const laneY = (lanes: Lanes, lane: number): number => (lane + 0.5) * lanes.laneHeight;

/** Count the messages in flight at any time in a range. */
export function countWithin(index: EntryIndex, fromUs: number, toUs: number): number {
  let count = 0;
  for (const chunk of index.within(fromUs, toUs)) {
    if (chunk.fromUs >= fromUs && chunk.endMaxUs <= toUs) count += chunk.messages;
    else for (let i = 0; i < chunk.messages; i++) if (chunk.sentUs[i]! <= toUs && chunk.endUs[i]! >= fromUs) count++;
  }
  return count;
}

/** Return whether to use a heat map. `px` is the width that the log occupies, and `before` is the previous result. */
export function isDense(count: number, px: number, before: boolean): boolean {
  return count > Math.max(FEW, px * (before ? ARROWS_BELOW : HEAT_ABOVE));
}

/** A message's arrow. `x1`, `y1` is its actual or expected end. */
export interface Arrow {
  position: number;
  style: number;
  state: State;
  x0: number;
  y0: number;
  x1: number;
  y1: number;
}

export function arrowOf(view: View, chunk: Chunk, i: number): Arrow | null {
  const from = view.laneOf[chunk.src[i]!] ?? -1;
  const to = view.laneOf[chunk.dst[i]!] ?? -1;
  const style = chunk.style[i]!;
  if (from < 0 || to < 0 || view.hidden[style] === 1) return null;
  const [y0, yEnd] = [laneY(view.lanes, from), laneY(view.lanes, to)];
  const [sentUs, endUs, state] = [chunk.sentUs[i]!, chunk.endUs[i]!, chunk.state[i]! as State];
  // A dropped message ends where it was dropped.
  const whole = chunk.scheduledUs[i]! - sentUs;
  const share = state === State.Dropped && whole > 0 ? Math.min(1, Math.max(0, (endUs - sentUs) / whole)) : 1;
  return {
    position: chunk.no * CHUNK + i, style, state,
    x0: view.scale.toX(sentUs), y0, x1: view.scale.toX(endUs), y1: y0 + (yEnd - y0) * share,
  };
}

/** Return the arrows of finished messages that overlap a range. */
export function arrowsWithin(index: EntryIndex, view: View, fromUs: number, toUs: number): Arrow[] {
  const arrows: Arrow[] = [];
  for (const chunk of index.within(fromUs, toUs)) {
    for (let i = 0; i < chunk.messages; i++) {
      if (chunk.sentUs[i]! > toUs || chunk.endUs[i]! < fromUs || chunk.state[i] === State.Flying) continue;
      const arrow = arrowOf(view, chunk, i);
      if (arrow !== null) arrows.push(arrow);
    }
  }
  return arrows;
}

/**
 * Return the arrows of messages in flight, drawn up to their current positions. If entries between a message and `lastSeq` are not indexed,
 * it may have arrived among them, so its arrow ends where it was due.
 */
export function flyingAt(index: EntryIndex, view: View, nowUs: number, lastSeq = -1): Arrow[] {
  const arrows: Arrow[] = [];
  const beforeGaps = index.covered().filter(({ last }) => last < lastSeq);
  for (const position of index.open) {
    const chunk = index.chunkOf(position);
    if (chunk === undefined) continue;
    const i = position % CHUNK;
    if (chunk.state[i] !== State.Flying || chunk.sentUs[i]! > nowUs) continue;
    const arrow = arrowOf(view, chunk, i);
    if (arrow === null) continue;
    const whole = chunk.scheduledUs[i]! - chunk.sentUs[i]!;
    const share = whole <= 0 ? 1 : Math.min(1, (nowUs - chunk.sentUs[i]!) / whole);
    arrow.y1 = arrow.y0 + (arrow.y1 - arrow.y0) * share;
    const range = beforeGaps.find(({ first, last }) => first <= chunk.sentSeq[i]! && chunk.sentSeq[i]! <= last);
    arrow.x1 = view.scale.toX(range === undefined ? nowUs : Math.min(nowUs, Math.max(range.toUs, chunk.scheduledUs[i]!)));
    if (arrow.x1 >= 0) arrows.push(arrow);
  }
  return arrows;
}

export interface Mark {
  seq: number;
  x: number;
  /** -1 if the mark is not about one machine. */
  lane: number;
  kind: Kind.Minor | Kind.Mark | Kind.Decided;
  shape: number;
}

/** Return the marks for events other than messages. Minor ones are included only if `minor` is set. */
export function marksWithin(index: EntryIndex, view: View, fromUs: number, toUs: number, minor: boolean): Mark[] {
  const marks: Mark[] = [];
  for (const chunk of index.within(fromUs, toUs)) {
    const count = minor ? CHUNK : chunk.marks.length;
    for (let n = 0; n < count; n++) {
      const at = minor ? n : chunk.marks[n]!;
      const kind = chunk.kind[at]!;
      if (kind < Kind.Minor) continue;
      const us = chunk.atUs[at]!;
      if (us < fromUs || us > toUs) continue;
      const lane = chunk.place[at]! < 0 ? -1 : (view.laneOf[chunk.place[at]!] ?? -1);
      marks.push({ seq: chunk.no * CHUNK + at, x: view.scale.toX(us), lane, kind: kind as Mark['kind'], shape: chunk.shape[at]! });
    }
  }
  return marks;
}

/** The stacking order of hues, with failures on top. */
export const HUES = ['beat', 'kube', 'client', 'p2', 'p1', 'bad'] as const;

export interface Heat {
  columns: number;
  lanes: number;
  /** Messages sent, indexed by [column][lane][hue]. Dropped ones count as `bad` at their destination. */
  counts: Uint16Array;
  /** The largest sum of one column of one lane. */
  max: number;
}

/** Compute the heat map in one pass. 100,000 messages take a few milliseconds. */
export function heatOf(index: EntryIndex, view: View, fromUs: number, toUs: number): Heat {
  const { scale, lanes } = view;
  const columns = Math.ceil(scale.width / COLUMN_PX);
  const count = lanes.lanes.length;
  const counts = new Uint16Array(columns * count * HUES.length);
  const hueOf = Uint8Array.from(index.styles, (style) => HUES.indexOf(style.hue));
  const perUs = columns / (scale.toUs - scale.fromUs);
  for (const chunk of index.within(fromUs, toUs)) {
    const { src, dst, style, state, sentUs, endUs, messages } = chunk;
    for (let i = 0; i < messages; i++) {
      if (view.hidden[style[i]!] === 1) continue;
      add(Math.floor((sentUs[i]! - scale.fromUs) * perUs), view.laneOf[src[i]!]!, hueOf[style[i]!]!);
      if (state[i] === State.Dropped) add(Math.floor((endUs[i]! - scale.fromUs) * perUs), view.laneOf[dst[i]!]!, HUES.length - 1);
    }
  }
  return { columns, lanes: count, counts, max: maxSum(counts) };

  function add(column: number, lane: number, hue: number): void {
    if (column < 0 || column >= columns || lane < 0) return;
    counts[(column * count + lane) * HUES.length + hue]!++;
  }
}

function maxSum(counts: Uint16Array): number {
  let max = 0;
  for (let at = 0; at < counts.length; at += HUES.length) {
    let sum = 0;
    for (let hue = 0; hue < HUES.length; hue++) sum += counts[at + hue]!;
    if (sum > max) max = sum;
  }
  return max;
}

export type Hit = { message: number } | { seq: number } | null;

/** Return the mark under the pointer, or else the nearest arrow. */
export function hitAt(index: EntryIndex, view: View, x: number, y: number, nowUs: number, reach = 6): Hit {
  const usReach = (reach / view.scale.width) * (view.scale.toUs - view.scale.fromUs);
  const us = view.scale.usAt(x);
  let best: Hit = null;
  let bestDistance = reach;
  for (const mark of marksWithin(index, view, us - usReach, us + usReach, true)) {
    if (mark.lane < 0) continue;
    const d = Math.hypot(mark.x - x, laneY(view.lanes, mark.lane) - y) + (mark.kind === Kind.Minor ? 1.5 : 0);
    if (d < bestDistance) [best, bestDistance] = [{ seq: mark.seq }, d];
  }
  if (best !== null) return best;
  const near = [...arrowsWithin(index, view, us - usReach, us + usReach), ...flyingAt(index, view, nowUs)];
  for (const arrow of near) {
    const d = toSegment(x, y, arrow);
    if (d < bestDistance) [best, bestDistance] = [{ message: arrow.position }, d];
  }
  return best;
}

function toSegment(x: number, y: number, { x0, y0, x1, y1 }: Arrow): number {
  const [dx, dy] = [x1 - x0, y1 - y0];
  const length = dx * dx + dy * dy;
  const share = length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x0) * dx + (y - y0) * dy) / length));
  return Math.hypot(x - x0 - share * dx, y - y0 - share * dy);
}

/** Clamp a time to a message's flight, so that a click seeks to a moment when it is in flight. */
export function clampToFlight(index: EntryIndex, position: number, us: number): number {
  const chunk = index.chunkOf(position)!;
  const i = position % CHUNK;
  return Math.round(Math.min(Math.max(us, chunk.sentUs[i]!), Math.max(chunk.sentUs[i]!, chunk.endUs[i]! - 1)));
}

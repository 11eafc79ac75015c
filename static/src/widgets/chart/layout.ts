/** Chooses a chart's ticks and places its labels. Pure. Widths are in em. */
import type { Mark, Tick, Trace } from './types';

const SECOND_US = 1e6;
const CLOCK_STEPS_S = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200];
const LATIN_EM = 0.56;
const BAND_SHOWN_SHARE = 0.9;
/** The space between a mark's line and its label, and after the label. */
const LABEL_PADDING_EM = 0.9;

/** Estimate the width of a text. A Chinese character is square. */
export const widthOf = (text: string): number =>
  [...text].reduce((total, letter) => total + (letter > '\u2e7f' ? 1 : LATIN_EM), 0);

/** Round up to one of `factors` times a power of ten. */
function roundUp(value: number, factors: readonly number[]): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return (factors.find((factor) => factor * power >= value * (1 - 1e-9)) ?? 10) * power;
}

/** Return each trace's values as they are drawn: a bar's is the top of its part of the stack. */
export function stacked(traces: readonly Trace[]): (number | null)[][] {
  const tops: number[] = [];
  return traces.map(({ kind, y }) =>
    y.map((value, at) => (kind !== 'bars' ? value : value ? (tops[at] = (tops[at] ?? 0) + value) : null)),
  );
}

const maximum = (values: readonly (number | null)[]): number =>
  values.reduce<number>((highest, value) => Math.max(highest, value ?? 0), 0);

/** Return the value that the y axis must reach. It cuts off a band's rare peaks, which would flatten the lines. */
export function highestOf(traces: readonly Trace[]): number {
  const lines = maximum(stacked(traces).flat());
  const bands = traces
    .flatMap(({ high }) => high ?? [])
    .filter((value) => value !== null)
    .sort((a, b) => a - b);
  const usual = bands[Math.floor(bands.length * BAND_SHOWN_SHARE)] ?? 0;
  return Math.max(lines, usual, maximum(bands.filter((value) => value <= 2 * lines)));
}

/** Return the highest point of a band, if it is above the axis. */
export function peakAbove(traces: readonly Trace[], top: number): { at: number; value: number } | undefined {
  const points = traces.flatMap(({ x, high = [] }) =>
    high.map((value, at) => ({ at: x[at]!, value: value ?? 0 })),
  );
  return points.filter(({ value }) => value > top).sort((a, b) => b.value - a.value)[0];
}

/** Return round values from zero to at least `highest`, in at most `intervals` steps. */
export function valueTicks(highest: number, intervals: number, whole = false): number[] {
  if (highest <= 0) return [0, 1];
  const least = Math.max(highest / intervals, whole ? 1 : 0);
  const step = roundUp(least, intervals > 2 ? [1, 2, 5] : [1, 2, 3, 4, 5, 6, 8]);
  const count = Math.ceil(highest / step - 1e-9);
  return Array.from({ length: count + 1 }, (_, at) => Number((at * step).toPrecision(12)));
}

function clockText(us: number, stepUs: number, toUs: number): string {
  const seconds = Number((us / SECOND_US).toFixed(6));
  if (toUs <= 300 * SECOND_US || stepUs < SECOND_US) return `${seconds} s`;
  const parts = { h: Math.floor(seconds / 3600), min: Math.floor(seconds / 60) % 60, s: seconds % 60 };
  const named = Object.entries(parts).filter(([, count]) => count > 0);
  return named.map(([unit, count]) => `${count} ${unit}`).join(' ') || '0 s';
}

/** Return round times in microseconds, as many as have room. */
export function timeTicks(fromUs: number, toUs: number, width: number): Tick[] {
  if (toUs <= fromUs) return [];
  const tickWidth = toUs > 3600 * SECOND_US ? 9 : 6;
  const leastS = (toUs - fromUs) / SECOND_US / Math.max(2, Math.min(10, width / tickWidth));
  const clockS = leastS > 0.5 ? CLOCK_STEPS_S.find((step) => step >= leastS) : undefined;
  const stepUs = Math.max(1, Math.round((clockS ?? roundUp(leastS, [1, 2, 5])) * SECOND_US));
  const first = Math.ceil(fromUs / stepUs);
  return Array.from({ length: Math.floor(toUs / stepUs) - first + 1 }, (_, index) => {
    const at = (first + index) * stepUs;
    return { at, text: clockText(at, stepUs, toUs) };
  });
}

export interface PlacedLabel {
  mark: Mark;
  row: number;
  left: number;
  right: number;
  /** A label that fits on neither side of its line is above it, at the chart's right edge. */
  side: 'after' | 'before' | 'above';
}

/** Put each label after its line, before it or else above it, on the first of `rows` rows that has room, or leave it out. */
export function placeLabels(
  marks: readonly Mark[],
  positionOf: (at: number) => number,
  width: number,
  rows: number,
): PlacedLabel[] {
  const taken = Array.from({ length: rows }, (): [number, number][] => []);
  return marks.flatMap((mark) => {
    const [x, length] = [positionOf(mark.at), widthOf(mark.label) + LABEL_PADDING_EM];
    const lefts = [x, x - length].filter((left) => left >= 0 && left + length <= width);
    if (mark.label === '' || length > width) return [];
    for (const left of lefts.length > 0 ? lefts : [width - length]) {
      const right = left + length;
      const row = taken.findIndex((others) => others.every(([from, to]) => right <= from || left >= to));
      if (row < 0) continue;
      taken[row]!.push([left, right]);
      return { mark, row, left, right, side: lefts.length === 0 ? 'above' : left === x ? 'after' : 'before' };
    }
    return [];
  });
}

/** Return the row in which a mark's line starts: that of its label, or below any other label that it would cross. */
export function startRow(mark: Mark, x: number, labels: readonly PlacedLabel[]): number {
  const own = labels.find((one) => one.mark === mark);
  const crossed = own === undefined ? labels : labels.filter(({ left, right }) => left < x && x < right);
  return Math.max(own?.row ?? 0, ...crossed.map(({ row }) => row + 1));
}

/** End each run of steps with a point just before its gap. Without one, its last step would have no width. */
export function closedSteps(x: readonly number[], y: readonly (number | null)[]): (number | null)[][] {
  const points = y.flatMap((value, at) => {
    const point = [x[at]!, value];
    return value !== null && y[at + 1] === null ? [point, [x[at + 1]! - 1, value]] : [point];
  });
  return [0, 1].map((axis) => points.map((point) => point[axis] ?? null));
}

/** Move positions apart until they are `gap` from each other, and between `low` and `high` if there is room. */
export function spread(positions: readonly number[], gap: number, low: number, high: number): number[] {
  const order = [...positions.keys()].sort((a, b) => positions[a]! - positions[b]!);
  const moved = [...positions];
  order.reduce((least, at) => (moved[at] = Math.max(moved[at]!, least)) + gap, low);
  order.reduceRight((most, at) => (moved[at] = Math.min(moved[at]!, most)) - gap, high);
  return moved;
}

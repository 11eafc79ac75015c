/** The tiles' sparklines, as SVG paths in a 58 x 22 box. */
export const SPARK = { width: 58, height: 22, top: 2, bottom: 20 } as const;

/** Return a line through the values. `low` and `high` map to the bottom and top of the box. */
export function linePath(values: readonly number[], low: number, high: number): string {
  if (values.length < 2) return '';
  const step = (SPARK.width - 4) / (values.length - 1);
  return values
    .map((value, at) => `${at === 0 ? 'M' : 'L'}${round(2 + at * step)} ${round(yOf(value, low, high))}`)
    .join('');
}

function yOf(value: number, low: number, high: number): number {
  const share = high > low ? (value - low) / (high - low) : 0;
  return SPARK.bottom - Math.min(1, Math.max(0, share)) * (SPARK.bottom - SPARK.top);
}

export interface Bar {
  x: number;
  y: number;
  width: number;
  height: number;
}

/** The most bars that can be distinguished. Beyond that, each bar is the maximum of several values. */
const BARS_MAX = SPARK.width / 2;

function downsample(values: readonly number[]): readonly number[] {
  if (values.length <= BARS_MAX) return values;
  const highest: number[] = Array.from({ length: BARS_MAX }, () => 0);
  values.forEach((value, at) => {
    const bar = Math.floor((at / values.length) * BARS_MAX);
    highest[bar] = Math.max(highest[bar]!, value);
  });
  return highest;
}

/** Return the bars. They are at least one pixel high, so that zeros are visible. */
export function bars(values: readonly number[]): Bar[] {
  const shown = downsample(values);
  const high = Math.max(1, ...shown);
  const pitch = SPARK.width / Math.max(1, shown.length);
  const width = Math.max(1, Math.min(7, pitch - (pitch > 4 ? 3 : 1)));
  return shown.map((value, at) => {
    const y = Math.min(SPARK.height - 1, yOf(value, 0, high));
    return { x: round(at * pitch), y: round(y), width: round(width), height: round(SPARK.height - y) };
  });
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

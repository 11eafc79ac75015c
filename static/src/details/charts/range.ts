/** The time range of the charts. In the address, it is "" for the whole run, `last-60`, `12-30` or `12-`, in seconds. Pure. */
import { chartText } from './catalog';
import { timeText } from './scene';

/** Without an end, it follows the run. */
export type Range = { lastUs: number } | { fromUs: number; toUs?: number | undefined };

export const WHOLE_RUN: Range = { fromUs: 0 };
const SECOND_US = 1_000_000;
const SHORTEST_US = 100_000;

const microseconds = (text: string): number => Math.round(Number(text) * SECOND_US);

export function parseRange(text: string): Range {
  const [, from, to] = /^(last|\d{1,9}(?:\.\d+)?)-(\d{1,9}(?:\.\d+)?)?$/.exec(text) ?? [];
  if (from === undefined) return WHOLE_RUN;
  if (from === 'last') return microseconds(to ?? '0') > 0 ? { lastUs: microseconds(to!) } : WHOLE_RUN;
  const fromUs = microseconds(from);
  return to === undefined ? { fromUs } : between(fromUs, microseconds(to));
}

export function rangeParameter(range: Range): string {
  if ('lastUs' in range) return `last-${range.lastUs / SECOND_US}`;
  if (range.toUs === undefined) return range.fromUs === 0 ? '' : `${range.fromUs / SECOND_US}-`;
  return `${range.fromUs / SECOND_US}-${range.toUs / SECOND_US}`;
}

export function rangeText(range: Range): string {
  if ('lastUs' in range) return chartText('range-last', { span_us: range.lastUs });
  const from = timeText(range.fromUs);
  if (range.toUs !== undefined) return chartText('range-between', { from, to: timeText(range.toUs) });
  return range.fromUs === 0 ? chartText('range-run') : chartText('range-since', { from });
}

/** Return the range between two times, in either order, widened to tenths of a second. */
export function between(oneUs: number, otherUs: number): Range {
  const fromUs = Math.max(0, Math.floor(Math.min(oneUs, otherUs) / SHORTEST_US)) * SHORTEST_US;
  const toUs = Math.ceil(Math.max(oneUs, otherUs) / SHORTEST_US) * SHORTEST_US;
  return { fromUs, toUs: Math.max(toUs, fromUs + SHORTEST_US) };
}

/** Return the times to request from a run that ends at `endUs`. A range beyond its end shows all of it. */
export function boundsOf(range: Range, endUs: number): { fromUs: number; toUs?: number | undefined } {
  if (!('lastUs' in range)) return range.fromUs < endUs ? range : { fromUs: 0 };
  return { fromUs: Math.max(0, Math.floor((endUs - range.lastUs) / SECOND_US)) * SECOND_US };
}

/** Multiply the length of the shown range by `factor`, around a time. */
export function zoomed([fromUs, toUs]: [number, number], factor: number, atUs: number, endUs: number): Range {
  const lengthUs = (toUs - fromUs) * factor;
  if (lengthUs >= endUs) return WHOLE_RUN;
  const startUs = Math.max(0, Math.min(atUs - lengthUs / 2, endUs - lengthUs));
  return between(startUs, startUs + lengthUs);
}

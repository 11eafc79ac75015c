/** Extends a long series with its newest points, so that a playing run is not read again in full. Pure. */
import type { Series } from '../../wire/series';

/** A shorter range is cheap enough to request whole. */
const LONG_US = 600_000_000;
/** An outage is recognised some time after it began. */
const OVERLAP_US = 30_000_000;

/** Return where the next request may start, or undefined if it must have everything. */
export function tailStartUs(series: Series, endUs: number, pointsMax: number): number | undefined {
  const { from_us, to_us, step_us } = series;
  if (to_us - from_us < LONG_US || endUs - from_us > pointsMax * step_us) return undefined;
  return from_us + Math.floor((to_us - OVERLAP_US - from_us) / step_us) * step_us;
}

/** Replace the end of a series with `tail`, which has the same step. The totals become unknown. */
export function withTail(series: Series, tail: Series): Series {
  const kept = (tail.from_us - series.from_us) / series.step_us;
  const metrics = Object.entries(tail.metrics).map(([name, { unit, values }]) => {
    const earlier = Array.from({ length: kept }, (_, at) => series.metrics[name]?.values[at] ?? null);
    return [name, { unit, values: [...earlier, ...values], total: null }] as const;
  });
  const spans = series.spans
    .filter(({ from_us }) => from_us < tail.from_us)
    .map((span) => ({ ...span, to_us: Math.min(span.to_us, tail.from_us) }));
  for (const span of tail.spans) {
    const begun = spans.find(({ kind, to_us }) => kind === span.kind && to_us >= span.from_us);
    if (begun) begun.to_us = span.to_us;
    else spans.push({ ...span });
  }
  const marks = [...series.marks.filter(({ at_us }) => at_us < tail.from_us), ...tail.marks];
  const { from_us, omitted_marks } = series;
  return { ...tail, from_us, omitted_marks, metrics: Object.fromEntries(metrics), marks, spans };
}

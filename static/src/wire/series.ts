/** Loads a run's metrics over time, from the server or from what a recording holds. */
import type { Series, StepChart } from '../contract/rest.gen';
import { recordedResponse } from './offline';
import { apiLink, getJson, runPath } from './rest';

export type { Series };

export interface SeriesOptions {
  /** By default, those of the charts that fit the run. */
  metrics?: readonly string[];
  fromUs?: number;
  toUs?: number;
  points?: number;
  stepUs?: number;
}

const POINTS = 120;

function queryOf({ metrics, fromUs, toUs, points, stepUs }: SeriesOptions): string {
  const numbers = Object.entries({ from_us: fromUs, to_us: toUs, points, step_us: stepUs });
  const query = new URLSearchParams(
    numbers.flatMap(([name, value]) =>
      value === undefined ? [] : [[name, `${Math.max(0, Math.round(value))}`]],
    ),
  );
  if (metrics?.length) query.set('metrics', metrics.join());
  return query.size > 0 ? `?${query}` : '';
}

export const seriesCsvPath = (run: string, options: SeriesOptions = {}): string =>
  apiLink(`${runPath(run)}/series.csv${queryOf(options)}`);

/** Return a series, once the server has read as much of the log as it needs. Throws RequestError, or the reason of `signal`. */
export async function loadSeries(
  run: string,
  options: SeriesOptions = {},
  signal?: AbortSignal,
): Promise<Series> {
  const recorded = recordedResponse(`${runPath(run)}/recorded-series`);
  if (recorded) return selectSeries((await recorded.json()) as Series[], options);
  for (;;) {
    const series = await getJson<Series>(`${runPath(run)}/series${queryOf(options)}`);
    signal?.throwIfAborted();
    if (series.complete) return series;
  }
}

/** Return the series of a slide's chart. A recording has the same responses as a server, by this exact path. */
export function loadSlideChart(
  run: string,
  { name, scope, span_us }: StepChart,
  atUs: number,
): Promise<Series> {
  const id = `name=${encodeURIComponent(name)}&scope=${encodeURIComponent(scope)}`;
  return getJson(`${runPath(run)}/slide-chart?${id}&span_us=${span_us}&at_us=${atUs}`);
}

/**
 * Cut a range from the series of a recording, which are ordered from the shortest step to the longest. Percentiles cannot be
 * combined, so only the whole recording has totals.
 */
export function selectSeries(recorded: readonly Series[], options: SeriesOptions): Series {
  const { charts } = recorded[0]!;
  const names = options.metrics?.length ? options.metrics : charts.flatMap(({ metrics }) => metrics);
  const known = names.filter((name) => recorded.some(({ metrics }) => name in metrics));
  const usable = recorded.filter(({ metrics }) => known.every((name) => name in metrics));
  const fits = (one: Series): boolean => {
    const [first, end] = pointsOf(one, options);
    return options.stepUs ? one.step_us >= options.stepUs : end - first <= (options.points ?? POINTS);
  };
  const series = usable.find(fits) ?? usable.at(-1)!;
  const [first, end] = pointsOf(series, options);
  const [fromUs, toUs] = [first, end].map((index) =>
    Math.min(series.to_us, series.from_us + index * series.step_us),
  ) as [number, number];
  const isWhole = fromUs === series.from_us && toUs === series.to_us;
  const curves = known.map((name) => {
    const { unit, values, total } = series.metrics[name]!;
    return [name, { unit, values: values.slice(first, end), total: isWhole ? total : null }] as const;
  });
  return {
    ...series,
    from_us: fromUs,
    to_us: toUs,
    metrics: Object.fromEntries(curves),
    marks: series.marks.filter(({ at_us }) => at_us >= fromUs && (at_us < toUs || toUs === series.to_us)),
    spans: series.spans
      .map((span) => ({
        ...span,
        from_us: Math.max(fromUs, span.from_us),
        to_us: Math.min(toUs, span.to_us),
      }))
      .filter((span) => span.from_us < span.to_us),
  };
}

/** Return the first point of a range, and the one after its last. */
function pointsOf(
  { from_us, to_us, step_us }: Series,
  { fromUs = 0, toUs = Infinity }: SeriesOptions,
): [number, number] {
  const first = Math.floor(Math.max(0, Math.min(fromUs, to_us - 1) - from_us) / step_us);
  return [first, Math.max(first + 1, Math.ceil((Math.min(toUs, to_us) - from_us) / step_us))];
}

/** Builds the chart that has both sides of a comparison on one axis. */
import type { ComparisonChart } from '../contract/rest.gen';
import { titleOf, valueText } from '../details/charts/catalog';
import { markText } from '../details/charts/scene';
import { clockUs, runUs, type Gaps } from '../geometry/gaps';
import { compareText } from '../page/repeat';
import { widthOf } from '../widgets/chart/layout';
import { loadSeries, type Series } from '../wire/series';
import type { ChartRequest } from './comparison';

const POINTS = 60;
const [MARKS_MAX, PERIODS_MAX] = [12, 200];
const LABEL_EM_MAX = 14;
/** A latency's label is its median over this last share of the chart. */
const FINAL_SHARE = 1 / 4;

/** By figure, the metrics that can show it. The first that has anything to show is drawn. */
const METRICS: Readonly<Record<string, readonly string[]>> = {
  episode_latency_us: ['write-p50', 'read-p50'],
  operation_mean_us: ['write-p50', 'read-p50'],
  request_mean_us: ['request-p50'],
  failed_requests: ['requests-failed'],
  unanswered_operations: ['writes-lost', 'unsent', 'reads-lost'],
};
const OTHER_METRICS = ['requests', 'writes', 'tasks', 'commits'];

function labelsOf({ names, isChange }: ChartRequest): readonly string[] {
  if (names.every((name) => widthOf(name) <= LABEL_EM_MAX)) return names;
  const codes = isChange ? ['as-it-was', 'chart-changed'] : ['chart-first', 'chart-second'];
  return codes.map((code) => compareText(code));
}

/** Return the metric to draw, with its scope. Of several Services, it is the one that differs most. */
export function metricOf(figure: string, sides: readonly Series[]): string | undefined {
  const ids = [...new Set(sides.flatMap(({ metrics }) => Object.keys(metrics)))];
  const total = (id: string, side: number): number => sides[side]!.metrics[id]?.total ?? 0;
  const difference = (id: string): number => Math.abs(total(id, 1) - total(id, 0));
  const hasValues = (id: string): boolean => sides.some(({ metrics }) => metrics[id]?.values.some(Boolean));
  return (METRICS[figure] ?? OTHER_METRICS).flatMap((name) =>
    ids
      .filter((id) => id.split('.')[0] === name && hasValues(id))
      .sort((a, b) => difference(b) - difference(a)),
  )[0];
}

/** Return a side's points on the shared clock. A period that the run skipped is a gap. */
export function pointsOf(series: Series, metric: string, gaps: Gaps): [number, number | null][] {
  const { from_us, to_us, step_us } = series;
  return (series.metrics[metric]?.values ?? []).flatMap((value, index): [number, number | null][] => {
    const startUs = from_us + index * step_us;
    // In a short last point, one operation would decide the value.
    if (to_us - startUs < step_us / 2) return [];
    const middleUs = Math.round((startUs + Math.min(to_us, startUs + step_us)) / 2);
    const atUs = clockUs(gaps, middleUs);
    const followsGap = atUs - clockUs(gaps, middleUs - step_us) > step_us;
    return followsGap
      ? [
          [atUs - 1, null],
          [atUs, value],
        ]
      : [[atUs, value]];
  });
}

function periodsOf({ spans }: Series, kind: 'fault' | 'outage', gaps: Gaps): [number, number][] {
  return spans
    .filter((span) => span.kind === kind)
    .slice(0, PERIODS_MAX)
    .map(({ from_us, to_us }) => [clockUs(gaps, from_us), clockUs(gaps, to_us)]);
}

/** Name an action. A transfer of the leadership that succeeded is named by its result. */
function labelOf(mark: Series['marks'][number], all: Series['marks']): string {
  const { node } = mark.arguments as { node?: string };
  const next = all.find(({ kind, seq }) => kind === 'leader' && seq > mark.seq);
  const tookOver = mark.message.endsWith('transfer-leadership') && next?.arguments.node === node;
  return tookOver ? compareText('chart-takes-over', { node: node! }) : markText(mark);
}

/** Return the actions of both sides, faults first. One that both have appears once, without a side. */
export function marksOf(sides: readonly Series[], gaps: readonly Gaps[]): ComparisonChart['marks'] {
  const [first, second] = sides.map(({ marks }, side) =>
    marks
      .filter(({ kind }) => kind === 'action')
      .map((mark) => ({
        at_us: clockUs(gaps[side] ?? [], mark.at_us),
        label: labelOf(mark, marks),
        is_fault: mark.is_fault,
        side,
      })),
  );
  type Mark = NonNullable<typeof first>[number];
  const isIn = (marks: Mark[], mark: Mark): boolean =>
    marks.some(({ at_us, label }) => at_us === mark.at_us && label === mark.label);
  const merged = [
    ...first!.map((mark) => (isIn(second!, mark) ? { ...mark, side: null } : mark)),
    ...second!.filter((mark) => !isIn(first!, mark)),
  ];
  return merged.sort((a, b) => Number(b.is_fault) - Number(a.is_fault)).slice(0, MARKS_MAX);
}

/** Operations wait for the first election, which would dwarf what is compared. Return the time after it. */
function afterStartup(sides: readonly Series[]): number {
  const times = sides.map(({ marks: [first], from_us, step_us }) =>
    from_us === 0 && first?.kind === 'leader' ? Math.ceil(first.at_us / step_us) * step_us : 0,
  );
  return Math.max(...times);
}

/** Return the chart, or undefined if the runs measured nothing that shows the figure. Throws RequestError. */
export async function loadChart(request: ChartRequest): Promise<ComparisonChart | undefined> {
  const { runs, figure, gaps, toUs } = request;
  const load = (fromUs: number, metrics?: string[]): Promise<Series[]> =>
    Promise.all(
      runs.map((run, side) => {
        const [from, to] = [fromUs, toUs].map((us) => runUs(gaps[side] ?? [], us));
        return loadSeries(run, { ...(metrics && { metrics }), fromUs: from!, toUs: to!, points: POINTS });
      }),
    );
  const sides = await load(request.fromUs);
  const metric = metricOf(figure, sides);
  if (metric === undefined) return undefined;
  const { unit } = sides.find(({ metrics }) => metric in metrics)!.metrics[metric]!;
  const fromUs = Math.round(Math.max(request.fromUs, unit === 'ms' ? afterStartup(sides) : 0));
  const finalUs = Math.round(toUs - (toUs - fromUs) * FINAL_SHARE);
  const summed = unit === 'ms' ? await load(finalUs, [metric]).catch(() => []) : unit === 'rate' ? sides : [];
  const lines = sides.map((series, side) => {
    const total = summed[side]?.metrics[metric]?.total ?? null;
    const value = total === null ? '' : valueText(total, unit);
    return {
      label: labelsOf(request)[side]!,
      value: value && unit === 'rate' ? compareText('chart-total', { value }) : value,
      points: pointsOf(series, metric, gaps[side] ?? []).filter(([atUs]) => atUs >= fromUs),
      outages: periodsOf(series, 'outage', gaps[side] ?? []),
    };
  });
  const [name = ''] = metric.split('.');
  const scope = metric.slice(name.length + 1);
  return {
    title:
      figure in METRICS
        ? compareText(`chart-${name}`, { service: scope.replace('default/', '') })
        : titleOf({ name, scope }),
    unit,
    from_us: fromUs,
    to_us: toUs,
    lines,
    marks: marksOf(sides, gaps),
    faults: periodsOf(sides[0]!, 'fault', gaps[0] ?? []),
  };
}

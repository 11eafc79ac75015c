/** Converts a run's series to what `widgets/chart` draws, and describes it in words. Pure. */
import type { RunNote } from '../../contract/rest.gen';
import { HOUR_US, seconds } from '../../geometry/time_text';
import { formatMessage, ui } from '../../i18n';
import { shorten } from '../../model/program_log';
import type { Action, Episode } from '../../model/report';
import { actionText } from '../../model/report/text';
import type { Mark, Note, Span, Trace } from '../../widgets/chart/types';
import type { Series } from '../../wire/series';
import { chartText, nameOf, scopeKindsOf, titleOf, unitOf, valueText, type ChartSpec } from './catalog';

/** One metric of a chart, as its legend lists it. */
export interface Line {
  metric: string;
  label: string;
  colour: string;
  /** It is the band above the line before it. */
  isBand: boolean;
  values: readonly (number | null)[];
}

/** The label's code and the colour of the metrics that share a chart. */
const STYLES: Readonly<Record<string, readonly [label: string, colour: string]>> = {
  writes: ['answered', 'p2'],
  'writes-lost': ['lost', 'bad'],
  unsent: ['unsent', 'ink-3'],
  reads: ['answered', 'p2'],
  'reads-lost': ['lost', 'bad'],
  lost: ['lost', 'bad'],
  requests: ['succeeded', 'p2'],
  'requests-failed': ['failed', 'bad'],
  tasks: ['running', 'task'],
  pending: ['pending', 'ink-3'],
  unready: ['unready', 'bad'],
};
/** These are left out of a chart with other metrics while they are zero. */
const RARE = ['unsent', 'unready'];
/** Over a shorter time, one operation would be a rate that dwarfs the others. */
const RATE_MIN_US = 500_000;

export const timeText = (us: number): string => seconds(us, 1) + (us < HOUR_US ? ' s' : '');

const countOf = ({ from_us, to_us, step_us }: Series): number => Math.ceil((to_us - from_us) / step_us);
const startOf = ({ from_us, step_us }: Series, index: number): number => from_us + index * step_us;

/** Return the last point that is long enough to be shown. */
function lastPoint(series: Series): number {
  const last = countOf(series) - 1;
  const isShort = series.to_us - startOf(series, last) < Math.min(RATE_MIN_US, series.step_us / 2);
  return Math.max(0, last - Number(isShort));
}

/** Return the point that covers a time, or the nearest one. */
export const pointAt = (series: Series, us: number): number =>
  Math.max(0, Math.min(lastPoint(series), Math.floor((us - series.from_us) / series.step_us)));

export function linesOf(series: Series, chart: ChartSpec): Line[] {
  const end = unitOf(chart) === 'rate' ? lastPoint(series) + 1 : undefined;
  return chart.metrics.flatMap((metric, index) => {
    const values = series.metrics[metric]?.values.slice(0, end) ?? [];
    const name = nameOf(metric);
    if (index > 0 && RARE.includes(name) && !values.some(Boolean)) return [];
    const [code, colour] = STYLES[name] ?? [/p\d\d$/.exec(name)?.[0], 'p2'];
    const label = chartText(code ? `line-${code}` : `metric-${name}`);
    return { metric, label, colour, isBand: index > 0 && code === 'p99', values };
  });
}

/** Join a sparse line's points with dashes, except across an outage. */
export function bridgesOf({ spans }: Pick<Series, 'spans'>, { colour, x, y }: Trace): Trace[] {
  const outages = spans.filter(({ kind }) => kind === 'outage');
  const measured = [...y.keys()].filter((at) => y[at] !== null);
  const isBridged = (before: number, after: number): boolean =>
    !outages.some(({ from_us, to_us }) => from_us < x[after]! && to_us > x[before]!);
  const kept = [...y.keys()].filter((at) => {
    const [before, after] = [measured.findLast((one) => one < at), measured.find((one) => one > at)];
    return y[at] !== null || before === undefined || after === undefined || !isBridged(before, after);
  });
  if (kept.length === y.length) return [];
  return [{ kind: 'line', colour, x: kept.map((at) => x[at]!), y: kept.map((at) => y[at]!), faint: true }];
}

/** Return a chart's traces: bars for rates, a line with a band for latencies, and steps for the rest. */
export function tracesOf(series: Series, chart: ChartSpec): Trace[] {
  const [lines, unit, { step_us, to_us }] = [linesOf(series, chart), unitOf(chart), series];
  const starts = Array.from({ length: countOf(series) }, (_, index) => startOf(series, index));
  const padded = ({ values }: Line): (number | null)[] => starts.map((_, at) => values[at] ?? null);
  return lines.flatMap((line, index): Trace[] => {
    const [{ colour }, y, next] = [line, padded(line), lines[index + 1]];
    if (line.isBand) return [];
    if (unit === 'rate')
      return [{ kind: 'bars', colour, x: starts.map((us) => us + step_us / 2), y, barWidth: step_us }];
    if (unit === 'ms') {
      const x = starts.map((us) => (us + Math.min(to_us, us + step_us)) / 2);
      const trace: Trace = { kind: 'line', colour, x, y, high: next?.isBand ? padded(next) : undefined };
      return [trace, ...bridgesOf(series, trace)];
    }
    // A red line along the axis would suggest a fault that is not there.
    const isAlarm = colour === 'bad';
    const levels = [...y, y.at(-1) ?? null].map((value, at) =>
      isAlarm && !(value || y[at - 1] || y[at + 1]) ? null : value,
    );
    return [{ kind: 'steps', colour, x: [...starts, to_us], y: levels, filled: index === 0 || isAlarm }];
  });
}

export const markText = (mark: Series['marks'][number]): string =>
  mark.kind === 'leader'
    ? chartText('elected', { ...mark.arguments })
    : actionText(mark as unknown as Action);

export const timedMarkText = (mark: Series['marks'][number]): string =>
  chartText('action', { action: markText(mark), time: timeText(mark.at_us) });

/** Return the marks in the order in which they get labels: faults, leaders, and other actions from the latest back. */
export function marksOf({ marks }: Series): Mark[] {
  const styled = marks.map((mark) => {
    const [at, label] = [mark.at_us, markText(mark)];
    if (mark.kind === 'leader') return { at, label, colour: 'accent', ink: 'accent-ink', rank: 1 };
    return mark.is_fault ? { at, label, colour: 'bad', rank: 0 } : { at, label, colour: 'ink-3', rank: 2 };
  });
  return styled.sort((a, b) => a.rank - b.rank || (a.rank === 2 ? b.at - a.at : 0));
}

const NOTE_LABEL_CHARS = 32;

/** Return a mark for each of the user's notes in the range. */
export const noteMarks = ({ from_us, to_us, end_us }: Series, notes: readonly RunNote[]): Mark[] =>
  notes.flatMap(({ at_us, text }) => {
    // The series can end just before the present.
    if (at_us === null || at_us < from_us || (at_us > to_us && to_us < end_us)) return [];
    const label = ui('note-label', { text: shorten(text, NOTE_LABEL_CHARS) });
    return { at: Math.min(at_us, to_us), label, colour: 'ink' };
  });

export const spansOf = ({ spans }: Series): Span[] =>
  spans.map(({ kind, from_us, to_us }) => ({ from: from_us, to: to_us, strong: kind === 'outage' }));

/** The problems that only the chart of pods shows, because clients may not notice them. */
const POD_PROBLEMS = [
  'rollout-stalled',
  'crash-loop',
  'pods-not-ready',
  'workload-not-started',
  'task-unschedulable',
];

/** Name the longest problem of pods in the range. */
function podNotes({ from_us, to_us }: Series, episodes: readonly Episode[]): Note[] {
  const notes = episodes
    .filter(({ kind }) => POD_PROBLEMS.includes(kind))
    .map((one) => ({
      from: Math.max(from_us, one.from_us),
      to: Math.min(to_us, one.to_us ?? Infinity),
      text: formatMessage('episode', `name-${one.kind}`),
    }))
    .filter(({ from, to }) => from < to);
  return notes.sort((a, b) => b.to - b.from - (a.to - a.from)).slice(0, 1);
}

/** Name the outages in a chart of rates, the gaps that they leave in one of latency, and a problem in that of pods. */
export function notesOf(series: Series, chart: ChartSpec, episodes: readonly Episode[] = []): Note[] {
  const outages = series.spans.filter(({ kind }) => kind === 'outage');
  if (chart.metrics.includes('unready')) return podNotes(series, episodes);
  // A Service keeps serving while the store has an outage.
  if (scopeKindsOf(nameOf(chart.metrics[0]!)).includes('service')) return [];
  if (unitOf(chart) === 'rate')
    return outages.map(({ from_us, to_us }) => ({ from: from_us, to: to_us, text: chartText('outage') }));
  const values = series.metrics[chart.metrics[0]!]?.values ?? [];
  if (unitOf(chart) !== 'ms' || values.every((value) => value === null)) return [];
  const gaps = values.flatMap((value, index) => {
    if (value !== null || values[index - 1] === null) return [];
    const end = values.findIndex((other, at) => at > index && other !== null);
    return { from: startOf(series, index), to: end < 0 ? series.to_us : startOf(series, end) };
  });
  return gaps.flatMap((gap) =>
    outages
      .map(({ from_us, to_us }) => ({ from: Math.max(gap.from, from_us), to: Math.min(gap.to, to_us) }))
      .filter(({ from, to }) => from < to)
      .map((range) => ({ ...range, text: chartText('no-answers') })),
  );
}

/** Return a chart's text equivalent. */
export function describe(series: Series, chart: ChartSpec): string {
  const unit = unitOf(chart);
  const lines = linesOf(series, chart).map(({ label: line, values }) => {
    const measured = values.filter((value) => value !== null);
    if (measured.length === 0) return chartText('describe-unmeasured', { line });
    const highest = Math.max(...measured);
    return chartText('describe-line', {
      line,
      lowest: valueText(Math.min(...measured), unit),
      highest: valueText(highest, unit),
      time: timeText(startOf(series, values.indexOf(highest))),
      last: valueText(measured.at(-1), unit),
    });
  });
  const [from, to] = [timeText(series.from_us), timeText(series.to_us)];
  return chartText('describe', { title: titleOf(chart), from, to, lines: lines.join(' ') });
}

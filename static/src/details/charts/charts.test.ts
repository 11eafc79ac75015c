import { describe as group, expect, it } from 'vitest';
import { METRICS } from '../../contract/series.gen';
import { has } from '../../i18n';
import type { Episode } from '../../model/report';
import type { Series } from '../../wire/series';
import { CHART_NAMES, chartOf, titleOf, valueText } from './catalog';
import { episodeOf, withoutIdle } from './choices';
import { boundsOf, parseRange, rangeParameter, WHOLE_RUN, zoomed } from './range';
import { describe, linesOf, marksOf, notesOf, pointAt, tracesOf } from './scene';
import { windowsOf } from './slowdown';
import { tailStartUs, withTail } from './tail';

const S = 1_000_000;

function seriesOf(values: Record<string, (number | null)[]>, fields: Partial<Series> = {}): Series {
  const metrics = Object.entries(values).map(([name, list]) => [
    name,
    { unit: METRICS[name]!.unit, values: list, total: null },
  ]);
  const to_us = Object.values(values)[0]!.length * S;
  const empty = { charts: [], marks: [], omitted_marks: 0, spans: [], complete: true };
  return {
    ...empty,
    from_us: 0,
    to_us,
    end_us: to_us,
    step_us: S,
    metrics: Object.fromEntries(metrics),
    ...fields,
  };
}

group('the catalogue', () => {
  it.each(CHART_NAMES)('%s has a title', (name) => {
    expect(has('chart', `title-${name}`) || has('chart', `metric-${name}`)).toBe(true);
  });

  it.each([
    ['tasks', ['tasks', 'pending', 'unready']],
    ['tasks.c3', ['tasks.c3']],
    ['requests.default/a.b', ['requests.default/a.b', 'requests-failed.default/a.b']],
    ...['', 'magic', 'toString', '.s1', 'log', 'commits.s1'].map((id) => [id, undefined]),
  ] as [string, string[] | undefined][])('"%s" charts %j', (id, metrics) => {
    expect(chartOf(id)?.metrics).toEqual(metrics);
  });

  it('names the machine and the unit of a rate', () => {
    expect(titleOf(chartOf('sent.s1')!)).toBe('s1 · Messages sent per second');
  });

  it.each([
    [null, 'ms', '–'],
    [3100, 'ms', '3.1 s'],
    [0.0033, 'rate', '0.0033'],
    [1234.5, 'count', '1,235'],
    [87.5, 'percent', '87.5 %'],
  ] as const)('writes %s %s as %s', (value, unit, text) => expect(valueText(value, unit)).toBe(text));
});

group('a chart', () => {
  const [writes, latency] = [chartOf('writes')!, chartOf('write-latency')!];
  const latencies = { 'write-p50': [null, 5, null, null, 90], 'write-p99': [null, 8, null, null, 120] };

  it('names a line after its metric if it has no shorter name', () => {
    const [line] = linesOf(seriesOf({ commits: [3] }), chartOf('commits')!);
    expect(line!.label).toBe('Commits');
  });

  it('lists unsent operations only if there are any', () => {
    const labels = (unsent: number) =>
      linesOf(seriesOf({ writes: [3], 'writes-lost': [0], unsent: [unsent] }), writes).map(
        ({ label }) => label,
      );
    expect(labels(0)).toEqual(['Answered', 'Not answered']);
    expect(labels(2)).toEqual(['Answered', 'Not answered', 'Never sent']);
  });

  it('shows no rate for the first moments of a step', () => {
    const series = seriesOf({ writes: [4, 4, 50] }, { to_us: 2.02 * S });
    expect(tracesOf(series, writes)[0]!.y).toEqual([4, 4, null]);
    expect(pointAt(series, series.to_us)).toBe(1);
  });

  it('draws the 99th percentile as a band, with gaps where nothing was measured', () => {
    expect(tracesOf(seriesOf(latencies), latency)[0]).toMatchObject({
      y: latencies['write-p50'],
      high: latencies['write-p99'],
    });
  });

  it('joins sparse measurements faintly, but not across an outage', () => {
    const spans = [{ kind: 'outage', from_us: 2 * S, to_us: 3 * S }] as const;
    expect(tracesOf(seriesOf(latencies), latency)[1]).toMatchObject({ y: [null, 5, 90], faint: true });
    expect(tracesOf(seriesOf(latencies, { spans }), latency)).toHaveLength(1);
  });

  it('says "no answers" only where a gap is in an outage', () => {
    const spans = [{ kind: 'outage', from_us: 1.5 * S, to_us: 3.8 * S }] as const;
    expect(notesOf(seriesOf(latencies), latency)).toEqual([]);
    expect(notesOf(seriesOf(latencies, { spans }), latency)).toEqual([
      { from: 2 * S, to: 3.8 * S, text: 'no answers' },
    ]);
  });

  it('names an outage among the rates, and the longest problem of pods in their chart', () => {
    const series = seriesOf(latencies, { spans: [{ kind: 'outage', from_us: S, to_us: 2 * S }] });
    const episodes = [
      { kind: 'crash-loop', from_us: 0, to_us: S },
      { kind: 'rollout-stalled', from_us: S, to_us: null },
      { kind: 'no-leader', from_us: 0, to_us: null },
    ] as Episode[];
    expect(notesOf(series, chartOf('writes')!)).toEqual([{ from: S, to: 2 * S, text: 'outage' }]);
    expect(notesOf(series, chartOf('requests.default/web')!)).toEqual([]);
    expect(notesOf(series, { name: 'tasks', scope: '', metrics: ['tasks', 'unready'] }, episodes)).toEqual([
      { from: S, to: series.to_us, text: 'Stalled rollout' },
    ]);
  });

  it('labels faults before leaders', () => {
    const mark = { seq: 1, message: '', arguments: { node: 's4' }, is_fault: false };
    const marks = [
      { ...mark, kind: 'leader', at_us: 1 },
      { ...mark, kind: 'action', at_us: 2, message: 'episode-action-fill-disk', is_fault: true },
    ] as const;
    expect(marksOf(seriesOf(latencies, { marks })).map(({ label }) => label)).toEqual([
      "s4's disk became full",
      's4 elected',
    ]);
  });

  it('has a text equivalent', () => {
    expect(describe(seriesOf({ 'write-p50': [5, 90, 6] }), latency)).toBe(
      'Time for a write, from 0.0 s to 3.0 s. Median: lowest 5 ms, highest 90 ms at 1.0 s, last 6 ms. ' +
        '99th percentile: not measured.',
    );
  });
});

group('the range', () => {
  it.each(['', 'last-60', '12-', '12.5-30'])('"%s" survives the address', (text) => {
    expect(rangeParameter(parseRange(text))).toBe(text);
  });

  it.each(['x', '-3', 'last-', 'last-0'])('"%s" is the whole run', (text) => {
    expect(parseRange(text)).toEqual(WHOLE_RUN);
  });

  it('is never beyond the run', () => {
    expect(boundsOf(parseRange('last-60'), 90.5 * S)).toEqual({ fromUs: 30 * S });
    expect(boundsOf(parseRange('100-120'), 90 * S)).toEqual({ fromUs: 0 });
  });

  it('zooms around the cursor, within the run', () => {
    expect(rangeParameter(zoomed([0, 40 * S], 0.5, 38 * S, 40 * S))).toBe('20-40');
    expect(zoomed([20 * S, 40 * S], 2, 38 * S, 40 * S)).toEqual(WHOLE_RUN);
  });
});

group('a playing run', () => {
  it('is requested whole while it is short, and when it needs a longer step', () => {
    const long = seriesOf({ writes: [] }, { to_us: 1005 * S, step_us: 10 * S });
    expect(tailStartUs(seriesOf({ writes: [1, 2] }), 3 * S, 120)).toBeUndefined();
    expect(tailStartUs(long, 1006 * S, 120)).toBe(970 * S);
    expect(tailStartUs(long, 1201 * S, 120)).toBeUndefined();
  });

  it('continues its values and an ongoing outage with the tail', () => {
    const outage = (fromS: number, toS: number) => [
      { kind: 'outage' as const, from_us: fromS * S, to_us: toS * S },
    ];
    const earlier = seriesOf({ writes: [4, 0, 0] }, { spans: outage(1, 3) });
    const tail = seriesOf(
      { writes: [0, 7] },
      { from_us: 2 * S, to_us: 4 * S, end_us: 4 * S, spans: outage(2, 3.5) },
    );
    expect(withTail(earlier, tail)).toEqual(seriesOf({ writes: [4, 0, 0, 7] }, { spans: outage(1, 3.5) }));
  });
});

it('the sentence is about the episode at the cursor, or else the worst in the range', () => {
  const episodes = [
    { number: 1, severity: 'outage', from_us: 10, to_us: 14 },
    { number: 2, severity: 'warning', from_us: 20, to_us: 25 },
  ] as Episode[];
  expect(episodeOf(episodes, [0, 30], 22)?.number).toBe(2);
  expect(episodeOf(episodes, [0, 30], 30)?.number).toBe(1);
  expect(episodeOf(episodes, [26, 30], 22)).toBeUndefined();
});

it('idle writes give their room to a Service, unless one was not answered', () => {
  const charts = ['requests.web', 'request-latency.web', 'writes', 'write-latency', 'tasks'].map((id) =>
    chartOf(id)!,
  );
  const count = (lost: number) =>
    withoutIdle(seriesOf({ writes: [1, 0], 'writes-lost': [0, lost] }), charts).length;
  expect([count(0), count(1)]).toEqual([3, 5]);
});

it('a slowdown is measured between the neighbouring marks', () => {
  const windows = (...seconds: number[]) => {
    const marks = seconds.map((at) => ({ at_us: at * S })) as unknown as Series['marks'];
    return windowsOf(seriesOf({ writes: [] }, { to_us: 100 * S, marks }), 40 * S)?.map((us) => us / S);
  };
  expect(windows(40)).toEqual([10, 40, 70]);
  expect(windows(20.5, 40, 53)).toEqual([21, 40, 50]);
  expect(windows(40, 42)).toBeUndefined();
});

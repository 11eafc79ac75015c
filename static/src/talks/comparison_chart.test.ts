import { expect, it } from 'vitest';
import type { Series } from '../wire/series';
import { marksOf, metricOf, pointsOf } from './comparison_chart';

const S = 1_000_000;
const series = (fields: Partial<Series>): Series =>
  ({ from_us: 0, to_us: 3 * S, step_us: S, metrics: {}, marks: [], spans: [], ...fields }) as Series;
const rate = (...values: number[]) => ({
  unit: 'rate' as const,
  values,
  total: values.reduce((sum, value) => sum + value),
});
const action = (seq: number, name: string, node: string, is_fault = false) => ({
  kind: 'action' as const,
  seq,
  at_us: seq * S,
  message: `episode-action-${name}`,
  arguments: { node, role: 'storage' },
  is_fault,
});

it('draws the Service whose failures differ most', () => {
  const sides = [9, 0].map((failed) =>
    series({ metrics: { 'requests-failed.a': rate(50), 'requests-failed.b': rate(failed) } }),
  );
  expect(metricOf('failed_requests', sides)).toBe('requests-failed.b');
});

it('draws no other metric in place of a latency that was not measured', () => {
  const side = series({ metrics: { writes: rate(2) } });
  expect(metricOf('episode_latency_us', [side, side])).toBeUndefined();
  expect(metricOf('downtime_us', [side, side])).toBe('writes');
});

it('leaves a gap where a run skipped time, and drops a short last point', () => {
  const side = series({ to_us: 2.1 * S, metrics: { writes: rate(1, 2, 30) } });
  expect(pointsOf(side, 'writes', [[S, 11 * S]])).toEqual([
    [0.5 * S, 1],
    [11.5 * S - 1, null],
    [11.5 * S, 2],
  ]);
});

it.each([
  ['s3', 's3 takes over'],
  ['s2', 'A transfer of the leadership to s3 was requested'],
])('marks a shared fault once, and a transfer that elected %s by what happened', (node, label) => {
  const [kill, transfer] = [action(1, 'node-killed', 's1', true), action(2, 'transfer-leadership', 's3')];
  const elected = { ...action(3, '', node), kind: 'leader' as const };
  const marks = marksOf([series({ marks: [kill] }), series({ marks: [kill, transfer, elected] })], []);
  expect(marks).toMatchObject([
    { side: null, is_fault: true },
    { side: 1, label },
  ]);
});

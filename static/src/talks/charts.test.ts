import { expect, test } from 'vitest';
import type { Series } from '../wire/series';
import { isBlank, untilMoment } from './charts';

const SERIES: Series = {
  from_us: 0,
  to_us: 3e6,
  step_us: 1e6,
  end_us: 9e6,
  metrics: { writes: { unit: 'rate', values: [5, 5, 1], total: 11 } },
  charts: [],
  marks: [{ kind: 'action', seq: 9, at_us: 2_500_000, message: '', arguments: {}, is_fault: true }],
  omitted_marks: 0,
  spans: [{ kind: 'outage', from_us: 2_500_000, to_us: 3e6 }],
  complete: true,
};

test("a chart shows nothing of what follows its slide's moment", () => {
  const { to_us, metrics, marks, spans } = untilMoment(SERIES, 2_499_999);
  expect([to_us, metrics.writes!.values, marks, spans]).toEqual([2e6, [5, 5], [], []]);
});

test('a point that ends with the moment is kept', () => {
  expect(untilMoment(SERIES, 2_999_999)).toEqual(SERIES);
});

test.each([
  [[null, 0], [], true],
  [[0, 2], [], false],
  [[0, 0], [{ kind: 'outage', from_us: 0, to_us: 1 }], false],
] as const)('a chart of %j with the spans %j is blank: %s', (values, spans, expected) => {
  expect(isBlank({ metrics: { writes: { unit: 'rate', values, total: null } }, spans })).toBe(expected);
});

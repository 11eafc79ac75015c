import { expect, test } from 'vitest';
import { isBlank } from './charts';

test.each([
  [[null, 0], [], true],
  [[0, 2], [], false],
  [[0, 0], [{ kind: 'outage', from_us: 0, to_us: 1 }], false],
] as const)('a chart of %j with the spans %j is blank: %s', (values, spans, expected) => {
  expect(isBlank({ metrics: { writes: { unit: 'rate', values, total: null } }, spans })).toBe(expected);
});

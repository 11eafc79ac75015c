import { expect, it } from 'vitest';
import { clockUs, runUs } from './gaps';

const GAPS = [
  [20, 100],
  [130, 500],
];

it.each([
  [5, 5],
  [100, 20],
  [129, 49],
  [510, 60],
])("maps the clock's %i to the run's %i and back", (shared, own) => {
  expect([runUs(GAPS, shared), clockUs(GAPS, own)]).toEqual([own, shared]);
});

it('does not show the action that follows a gap before its time', () => {
  expect([20, 99, 300].map((us) => runUs(GAPS, us))).toEqual([19, 19, 49]);
});

import { expect, it } from 'vitest';
import { retargetedActions } from './retargeted';

it.each([
  [['s2'], ['kill the leader (○ s1 ● s2)']],
  [['s1'], []],
  [[], []],
])('compares s1 with the targets %j', (others, expected) => {
  const sides = [['s1'], others].map((names) =>
    [1, 2].map((number) => ({ number, meaning: 'kill the leader', names })),
  );
  expect(retargetedActions(sides)).toEqual(expected);
});

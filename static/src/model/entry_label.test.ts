import { expect, it } from 'vitest';
import { entryLabel, isUserCommand } from './entry_label';
import { stateOf } from './fixture';

const TRAFFIC = stateOf({
  background: { background: { on: true, keys: ['bg1'] } },
  'task-number': { 'default/task-1-0': { number: 0 }, 'default/synod-bg-4-0': { number: 1 } },
});

it.each([
  [['put', 'x', '1'], true],
  [['put', 'bg1', '1'], false],
  [['get', 'bg1'], true],
  [['bind', 'task-1-0', 'c1'], true],
  [['bind', 'synod-bg-4-0', 'c1'], false],
  [['status', 'task-1-0', 'Succeeded'], false],
  [['node', 'c1', 'KubeletReady'], false],
  [['reconfigure', 1, 'remove', 's2'], true],
])("%j is the user's: %s", (label, expected) => {
  expect(isUserCommand(TRAFFIC, label)).toBe(expected);
});

it.each([
  ['', 'x=1'],
  ['default/synod-bg-4-0', 'B on c1'],
])("names a batch after the user's command, unless the pod '%s' is selected", (pod, expected) => {
  const batch = [
    ['bind', 'synod-bg-4-0', 'c1'],
    ['put', 'x', '1'],
  ];
  expect(entryLabel(TRAFFIC, batch, pod)).toBe(expected);
});

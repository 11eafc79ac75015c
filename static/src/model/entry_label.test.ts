import { expect, it } from 'vitest';
import { entryLabel } from './entry_label';
import { stateOf } from './fixture';

it.each(['evict', 'delete'])('does not call the operation %s on a pod an eviction', (code) => {
  const state = stateOf({ 'task-number': { 'default/web-1': { number: 2 } } });
  expect(entryLabel(state, [[code, 'Pod', 'web-1']])).toBe('stop C');
});

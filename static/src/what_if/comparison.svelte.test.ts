import { afterEach, expect, it, vi } from 'vitest';
import { Comparison } from './comparison.svelte';

afterEach(() => vi.useRealTimers());

it.each([
  ['none', 'done'],
  ['stopped', 'stopped'],
])('starts its seeds again only if the server has lost them (%s)', async (state, last) => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  const responses = [
    { state: 'none', seeds: 0 },
    { state: 'running', seeds: 7 },
    { state, seeds: 0 },
    { state: 'done', seeds: 7 },
  ];
  vi.stubGlobal('fetch', async () => Response.json({ ...responses.shift(), change: {}, until_us: 9 }));
  const comparison = new Comparison(['a', 'b']);
  await comparison.load();
  await comparison.startSeeds();
  await vi.runAllTimersAsync();
  await vi.waitFor(() => expect(comparison.result?.state).toBe(last));
  expect(responses).toHaveLength(last === 'done' ? 0 : 1);
});

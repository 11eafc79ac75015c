import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ToyRun } from '../history/testing';
import { AppState } from './app.svelte';

const server = vi.hoisted(() => ({ status: 'pending' }));
vi.mock('../wire/rest', async (original) => ({
  ...(await original<object>()),
  getJson: async () => ({ status: server.status, sentence: 'not found' }),
}));

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([
  ['ok', 'done', 'Cordoned.'],
  ['failed', 'refused', 'not found'],
  ['unknown', 'refused', '“Cordoned.” may be lost: the API server did not confirm it.'],
])('marks a toast as uncommitted until the result is %s', async (status, tone, text) => {
  const app = new AppState();
  app.meta = new ToyRun().meta();
  app.timeline.headSeq = 1;
  server.status = 'pending';
  app.toasts.accepted(
    app,
    { type: 'cordon-node', node: 'c1' },
    { ok: true, seq: 1, at_us: 0, status: 'pending' },
    { text: 'Cordoned.' },
  );
  await vi.advanceTimersByTimeAsync(1000);
  expect(app.toasts.list).toMatchObject([{ text: 'Cordoned. Not committed yet.' }]);
  server.status = status;
  app.timeline.headSeq++;
  await vi.advanceTimersByTimeAsync(1000);
  expect(app.toasts.list).toMatchObject([{ tone, text }]);
});

it('keeps a warning about a command while other toasts come and go', () => {
  const app = new AppState();
  const command = { type: 'cordon-node', node: 'c1' };
  app.toasts.accepted(app, command, { ok: true, seq: 1, at_us: 0, warnings: ['Replaced.'] }, {});
  for (const text of ['a', 'b', 'c']) app.toasts.info(text);
  vi.advanceTimersByTime(60_000);
  expect(app.toasts.list).toMatchObject([{ text: 'Replaced.' }]);
});

it('names the parts of a batch', () => {
  const app = new AppState();
  const commands = ['s1', 's2'].map((node) => ({ type: 'restart-node', node }));
  app.toasts.accepted(app, { type: 'together', commands }, { ok: true, seq: 1, at_us: 0 }, {});
  expect(app.toasts.list[0]!.text).toBe('Restarted 2 machines.');
});

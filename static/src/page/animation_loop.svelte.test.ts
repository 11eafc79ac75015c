import { flushSync } from 'svelte';
import { beforeEach, expect, it, vi } from 'vitest';
import { begin, track } from '../activity';
import { ToyRun } from '../history/testing';
import { Timeline } from '../history/timeline';
import { startAnimationLoop } from './animation_loop.svelte';
import { AppState } from './app.svelte';
import { showTimeline } from './testing';

// Mocking isolates this file, so no work is pending from other tests.
vi.mock('../model/after_paint', () => ({ afterPaint: () => {} }));

const S = 1_000_000;
const root = document.documentElement.dataset;
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
let app: AppState;
let run: ToyRun;

function deliver(untilUs: number, playing: boolean): void {
  run.until(untilUs);
  app.timeline.receive(run.frame(0, { playing }), performance.now());
}

beforeEach(async () => {
  vi.useFakeTimers();
  [app, run] = [new AppState(), new ToyRun()];
  const timeline = new Timeline();
  timeline.reset({ seq: -1, at_us: 0, digest: '', view: {} }, run.meta(), 0);
  showTimeline(app, timeline);
  app.connection = 'connected';
  deliver(3 * S, false);
  const stop = startAnimationLoop(app);
  flushSync();
  await pass(900);
  return stop;
});

it('requests no frames while paused and still, but keeps a slow beat', async () => {
  const [frames, beat] = [vi.spyOn(globalThis, 'requestAnimationFrame'), app.beat];
  await pass(5000);
  expect([frames.mock.calls.length, app.beat - beat, root.pageState]).toEqual([0, 5, 'settled']);
});

it('draws a frame from the server at once, and then says what it shows', async () => {
  deliver(5 * S, false);
  expect([root.pageState, root.pageShows]).toEqual(['drawing', undefined]);
  await pass(20);
  expect(app.nowUs).toBe(5 * S);
  await pass(500);
  expect(root.pageShows).toBe(`${run.meta().run} ${app.timeline.headSeq} ${5 * S}`);
});

it('keeps drawing while the run plays', async () => {
  deliver(5 * S, true);
  await pass(5000);
  expect(root.pageState).toBe('playing');
});

it('settles only once all work has ended, even by failing', async () => {
  const end = begin('component');
  await track('request', Promise.reject(new Error('lost'))).catch(() => undefined);
  await pass(5000);
  expect([root.pageState, root.pageShows]).toEqual(['component', undefined]);
  end();
  await pass(500);
  expect(root.pageState).toBe('settled');
});

it('does not count the time without frames towards a replay', async () => {
  await app.seek(() => app.timeline.seekUs(S));
  await pass(1900);
  await app.seek(() => app.timeline.replay(true));
  expect(app.nowUs).toBe(S);
});

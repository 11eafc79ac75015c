import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { AppState } from '../page/app.svelte';
import { stateOf, storage } from './fixture';
import { Throttle } from './throttle.svelte';

/** The after-paint callbacks, which the tests run manually. */
const painted = vi.hoisted(() => ({ jobs: [] as ((atMs: number) => void)[] }));
vi.mock('./after_paint', () => ({ afterPaint: (job: (atMs: number) => void) => painted.jobs.push(job) }));

let nowMs = 0;
let app: AppState;
let stop: () => void;

class Page {
  tick = $state(0);
  jumps = $state(0);
  leader = 's1';
  get timeline() {
    return { state: stateOf({ node: storage(['s1']), tally: { leadership: { leader: this.leader } } }) };
  }
}

/** Create panels with the given refresh intervals. */
function panels(...everyMs: number[]): Throttle[] {
  let created: Throttle[] = [];
  stop = $effect.root(() => {
    created = everyMs.map((every) => new Throttle(app, every));
  });
  flushSync();
  return created;
}

/** Simulate a frame that starts after `ms` and lasts `takes`. Return the panels that refreshed. */
function paintFrame(all: readonly Throttle[], ms = 16, takes = 0): number[] {
  nowMs += ms;
  const before = all.map((panel) => panel.stamp);
  (app as unknown as Page).tick += 1;
  flushSync();
  nowMs += takes;
  for (const job of painted.jobs.splice(0)) job(nowMs);
  return all.flatMap((panel, at) => (panel.stamp === before[at] ? [] : [at]));
}

beforeEach(() => {
  vi.useFakeTimers();
  nowMs = 1_000;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  app = new Page() as unknown as AppState;
  painted.jobs = [];
});
afterEach(() => {
  stop();
  vi.useRealTimers();
});

describe('panel refreshes', () => {
  it('happen one per frame, longest waiting first', () => {
    const all = panels(0, 0, 0);
    for (const job of painted.jobs.splice(0)) job(nowMs);
    const seen = [1, 2, 3, 4, 5, 6].flatMap(() => paintFrame(all));
    expect(seen).toHaveLength(6);
    expect(new Set(seen.slice(0, 3))).toEqual(new Set([0, 1, 2]));
    expect(seen.slice(3)).toEqual(seen.slice(0, 3));
  });

  it('do not happen before the panel is due', () => {
    const all = panels(100);
    for (const job of painted.jobs.splice(0)) job(nowMs);
    const refreshes = Array.from({ length: 20 }, () => paintFrame(all, 20).length);
    expect(refreshes.reduce((sum, one) => sum + one)).toBe(4);
  });

  it('pause after an expensive refresh', () => {
    const all = panels(0, 0);
    for (const job of painted.jobs.splice(0)) job(nowMs);
    expect(paintFrame(all, 16, 30)).toHaveLength(1);
    expect(paintFrame(all, 16)).toEqual([]);
    expect(paintFrame(all, 16)).toEqual([]);
    const [next] = paintFrame(all, 64);
    expect(next).toBeDefined();
    expect(paintFrame(all, 16)).not.toEqual([next]);
  });

  it('happen without further frames, so the last change is shown', () => {
    const all = panels(100, 100);
    vi.advanceTimersByTime(200);
    for (const job of painted.jobs.splice(0)) job(nowMs);
    const before = all.map((panel) => panel.stamp);
    nowMs += 50;
    (app as unknown as Page).tick += 1;
    flushSync();
    for (let step = 0; step < 40; step++) {
      nowMs += 20;
      vi.advanceTimersByTime(20);
    }
    expect(all.map((panel, at) => panel.stamp > before[at]!)).toEqual([true, true]);
  });

  it('all happen at once after a manual seek', () => {
    const all = panels(1000, 1000, 1000);
    vi.advanceTimersByTime(200);
    paintFrame(all);
    for (let move = 0; move < 3; move++) {
      (app as unknown as Page).jumps++;
      expect(paintFrame(all)).toEqual([0, 1, 2]);
      expect(paintFrame(all)).toEqual([]);
    }
  });

  it('happen again soon after a seek, because a paused run stops slightly later', () => {
    const all = panels(1000);
    vi.advanceTimersByTime(200);
    paintFrame(all);
    (app as unknown as Page).jumps++;
    expect(paintFrame(all)).toEqual([0]);
    expect(paintFrame(all, 100)).toEqual([]);
    expect(paintFrame(all, 100)).toEqual([0]);
    expect(paintFrame(all, 500)).toEqual([]);
  });
});

it('refreshes every panel in the frame in which the leader changes', () => {
  const all = panels(200, 200, 500);
  (app as unknown as Page).leader = '';
  expect(paintFrame(all)).toEqual([0, 1, 2]);
});

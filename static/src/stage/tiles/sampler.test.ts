import { describe, expect, it } from 'vitest';
import { ToyRun } from '../../history/testing';
import { Timeline } from '../../history/timeline';
import { ClusterState } from '../../history/state';
import type { HistorySource } from '../../history/types';
import { Sampler, STEP_US, STEPS } from './sampler';

const ENDS_S = 30;
const CURVES = new Map([['view', (state: ClusterState) => JSON.stringify(state.view()).length]]);

/** Return the timeline of a 30-second run that was joined at `joinedS`. */
function loadedTimeline(joinedS = 0): Timeline {
  const run = new ToyRun();
  run.until(ENDS_S * STEP_US);
  const stateAt = (seq: number) => {
    const state = new ClusterState();
    for (const entry of run.entries.slice(0, seq + 1)) state.apply(entry[4]);
    return { seq, at_us: run.entries[seq]?.[1] ?? 0, digest: '', view: state.view() };
  };
  const lastAt = (us: number) => run.entries.findLastIndex((entry) => entry[1] <= us);
  const source: HistorySource = {
    keyframe: async (at) => stateAt('seq' in at ? at.seq : lastAt(at.atUs)),
    entries: async (from, to) => run.entries.slice(from, to + 1),
  };
  const timeline = new Timeline(source);
  const joined = joinedS === 0 ? -1 : lastAt(joinedS * STEP_US);
  timeline.reset(stateAt(joined), run.meta(), 0);
  timeline.receive(run.frame(joined + 1, { playing: false }), 0);
  for (let ms = 0; timeline.cursorSeq < timeline.headSeq; ms += 1000) timeline.advance(ms);
  return timeline;
}

/** Sample in small batches, as the page does, while fetches complete. */
async function read(timeline: Timeline): Promise<(number | undefined)[][]> {
  const sampler = new Sampler(timeline);
  for (let turn = 0; turn < 4 * STEPS; turn++) {
    sampler.sample(CURVES, () => true);
    await new Promise((resolve) => setTimeout(resolve));
  }
  return [...CURVES.keys()].map((curve) => sampler.values(curve));
}

describe('a sparkline', () => {
  it('is the same whether the viewer joined at the start, joined late or seeked back', async () => {
    const whole = await read(loadedTimeline());
    expect(whole[0]!.filter((value) => value !== undefined).length).toBeGreaterThanOrEqual(ENDS_S - 1);
    expect(await read(loadedTimeline(25))).toEqual(whole);
    const back = loadedTimeline();
    await back.seekUs(20 * STEP_US);
    const until20 = await read(back);
    expect(until20[0]!.slice(-20)).toEqual(whole[0]!.slice(-ENDS_S, -ENDS_S + 20));
  });
});

it('finishes sampling a run whose first second is in view', () => {
  const [run, timeline] = [new ToyRun(), new Timeline()];
  run.until(3_000_000);
  timeline.reset({ seq: -1, at_us: 0, digest: '', view: {} }, run.meta(), 0);
  timeline.receive(run.frame(0, { playing: false }), 10);
  timeline.advance(10);
  let samples = 0;
  new Sampler(timeline).sample(new Map([['count', () => ++samples]]), () => samples > 10);
  expect(samples).toBe(3);
});

import { describe, expect, it } from 'vitest';
import { Timeline } from '../history/timeline';
import { Lookback } from './lookback';

function timeline(fail = false) {
  const requests: [number, number][] = [];
  const loadRange = async (from: number, to: number) => {
    requests.push([from, to]);
    if (fail) throw new Error('no');
  };
  return { requests, loadRange, generation: 0 };
}

const settle = () => new Promise((done) => setTimeout(done));

describe('looking back', () => {
  it('fetches the preceding range, one at a time', async () => {
    const source = timeline();
    const lookback = new Lookback(source);
    lookback.request(8000);
    lookback.request(3000);
    expect(source.requests).toEqual([[3000, 7999]]);
    await settle();
    lookback.request(3000);
    expect(source.requests.at(-1)).toEqual([0, 2999]);
  });

  it('fetches a range only once, unless the fetch failed', async () => {
    const source = timeline();
    const lookback = new Lookback(source);
    lookback.request(10);
    await settle();
    lookback.request(10);
    expect(source.requests).toHaveLength(1);
    const broken = timeline(true);
    const retrying = new Lookback(broken);
    retrying.request(10);
    await settle();
    retrying.request(10);
    expect(broken.requests).toHaveLength(2);
  });

  it('fetches a range again after a keyframe has discarded it', async () => {
    const keyframe = { seq: 0, at_us: 0, digest: '', view: {} };
    const shown = new Timeline({
      keyframe: async () => keyframe,
      entries: async () => [[0, 0, null, ['tick'], []]],
    });
    const lookback = new Lookback(shown);
    for (const source of ['the saved state', 'the run']) {
      shown.reset(keyframe, null, 0);
      lookback.request(1);
      await settle();
      expect(shown.entry(0), source).toBeDefined();
    }
  });

  it('fetches nothing before the start of the log', () => {
    const source = timeline();
    new Lookback(source).request(0);
    expect(source.requests).toEqual([]);
  });
});

import { expect, it } from 'vitest';
import { fetchRange, NO_SOURCE } from './fetch';
import { EntryLog } from './log';
import type { WireEntry } from './types';

const entry = (seq: number): WireEntry => [seq, seq, null, ['tick'], []];

it('concurrent readers of overlapping ranges download each entry once', async () => {
  const [log, requests] = [new EntryLog(Infinity), [] as number[][]];
  const entries = async (from: number, to: number) => {
    requests.push([from, to]);
    return Array.from({ length: to - from + 1 }, (_, index) => entry(from + index));
  };
  const read = (from: number, to: number) =>
    fetchRange({ ...NO_SOURCE, entries }, log, from, to, 3999, () => true);
  await Promise.all([read(1000, 2999), read(1000, 2999), read(2000, 3999), read(0, 1999)]);
  expect(requests.sort()).toEqual([
    [0, 999],
    [1000, 2999],
    [3000, 3999],
  ]);
  expect(log.hasRange(0, 3999)).toBe(true);
});

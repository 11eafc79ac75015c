/** The diagram of 100,000 messages. */
import { describe, expect, it } from 'vitest';
import { TimeScale } from '../../geometry/time_scale';
import type { WireEntry } from '../../history/types';
import { coneOf } from './causal';
import { lanesOf } from '../../model/lanes';
import { arrowsWithin, countWithin, heatOf, viewOf } from './scene';
import { EntryIndex } from './entry_index';

const MESSAGES = 100_000;
const NODES = new Map([...'12345'].map((n) => [`s${n}`, { role: 'storage', zone: 'a' }] as const));

/** Return a log with a message every 10 ms, each in flight for 300 ms and caused by the previous delivery. */
function log(): WireEntry[] {
  const events: [us: number, event: WireEntry[3]][] = [];
  for (let id = 0; id < MESSAGES; id++) {
    const [src, dst] = [`s${(id % 5) + 1}`, `s${((id * 7 + 1) % 5) + 1}`];
    const us = id * 10_000;
    events.push([us, ['message-sent', id, id % 2 === 0 ? 'accept' : 'accepted', src, dst, us, us + 300_000, ['accept', id]]]);
    events.push([us + 300_000, ['message-delivered', id, 'accept', src, dst]]);
  }
  events.sort((a, b) => a[0] - b[0]);
  return events.map(([us, event], seq): WireEntry => [seq, us, seq === 0 ? null : seq - 1, event, []]);
}

describe('a hundred thousand messages', () => {
  const entries = log();
  const index = new EntryIndex(() => 'storage', () => 0);
  const runs = [{ first: 0, last: entries.length - 1 }];
  while (index.sync(runs, (seq) => entries[seq], 12_000));
  const scale = new TimeScale(0, MESSAGES * 10_000, 800);
  const view = viewOf(index, scale, lanesOf(NODES, 300), new Set());

  it('are all counted and aggregated', () => {
    expect(countWithin(index, scale.fromUs, scale.toUs)).toBeGreaterThan(MESSAGES - 100);
    expect(heatOf(index, view, scale.fromUs, scale.toUs).counts.reduce((sum, one) => sum + one, 0)).toBe(MESSAGES);
  });

  it('only the visible ones become arrows when zoomed in', () => {
    const near = viewOf(index, new TimeScale(500_000_000, 504_000_000, 800), view.lanes, new Set());
    const arrows = arrowsWithin(index, near, 500_000_000, 504_000_000);
    expect(arrows.length).toBeGreaterThan(300);
    expect(arrows.length).toBeLessThan(500);
    expect(coneOf(index, 100_000).past.length).toBeGreaterThan(100);
  });
});

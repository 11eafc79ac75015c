import { expect, it, vi } from 'vitest';
import { FIGURES } from '../history/testing';
import { Timeline } from '../history/timeline';
import type { View } from '../history/types';
import { episode } from '../model/fixture';
import { RunReport } from './run_report.svelte';
import { openPage, settle } from './component.testing';

const SUMMARY = {
  complete: true,
  lines: [],
  outages: [{ seq: 1, at_us: 1, length_us: 1, ongoing: false }],
  episodes: [episode('workload-down', 1, { to_us: 2, end_seq: 2 })],
};
const outages = (count: number) =>
  Object.fromEntries(
    Array.from({ length: count }, (_, at) => [at, { from_us: 10 + 2 * at, to_us: 11 + 2 * at }]),
  );

it.each<[string, View, before: number, after: number]>([
  ['a short run', { figures: { run: FIGURES }, outage: outages(3) }, 3, 3],
  ['a long run', { figures: { run: FIGURES }, outage: outages(100) }, 100, 101],
  ['a resumed run from 1.4.0', { figures: { run: { downtime_us: 1 } }, episode: { 1: { to_us: 2 } } }, 0, 1],
])('takes only the missing outages of %s from its summary', async (_, view, before, after) => {
  const { app } = await openPage({ 'GET /runs/home/summary': SUMMARY });
  const timeline = new Timeline();
  timeline.reset({ seq: 500, at_us: 500, digest: '', view: { run: { run: {} }, ...view } }, app.meta!, 0);
  const report = new RunReport(timeline, () => true);
  expect(report.whole.outages).toHaveLength(before);
  await settle();
  expect(report.whole.outages).toHaveLength(after);
});

it.each<[string, origin: string, isOnline: boolean, before: number, after: number]>([
  ['a run', '', true, 0, 1],
  ['a talk', 'talk', true, 3, 3],
  ['an offline page', '', false, 3, 3],
])(
  'chooses the report of %s with entries of an older version',
  async (_, origin, isOnline, before, after) => {
    const { app } = await openPage({ 'GET /runs/home/summary': SUMMARY });
    const view = { run: { run: {} }, figures: { run: { ...FIGURES, version: 2 } }, outage: outages(3) };
    const timeline = new Timeline();
    timeline.reset({ seq: 500, at_us: 500, digest: '', view }, { ...app.meta!, origin_code: origin }, 0);
    const report = new RunReport(timeline, () => isOnline);
    expect(report.atCursor.outages).toHaveLength(before);
    await settle();
    expect([report.atCursor.outages.length, report.whole.outages.length]).toEqual([after, after]);
  },
);

it.each(['', 'talk'])(
  'takes the outcomes of an old run with origin "%s" from its summary',
  async (origin) => {
    const outcomes = [{ changed_seq: 400 }, { changed_seq: 600 }];
    const { app } = await openPage({ 'GET /runs/home/summary': { ...SUMMARY, outcomes } });
    const view = { run: { run: {} }, figures: { run: { ...FIGURES, version: 6 } } };
    const timeline = new Timeline();
    timeline.reset({ seq: 500, at_us: 500, digest: '', view }, { ...app.meta!, origin_code: origin }, 0);
    const report = new RunReport(timeline, () => true);
    expect(report.outcomes).toEqual([]);
    await settle();
    expect(report.outcomes).toEqual([{ changed_seq: 400 }]);
    expect(report.outcomes).toBe(report.outcomes);
  },
);

it('gives the timeline no episode or end that was unknown at the cursor', () => {
  const [dropped, open] = [
    episode('no-leader', 1, { number: 1, end_seq: 2 }),
    episode('no-leader', 3, { number: 2 }),
  ];
  const later = [{ ...open, end_seq: 7 }, episode('no-leader', 8, { number: 3, end_seq: 9 })];
  const report = new RunReport({ cursorSeq: 5 } as Timeline, () => false);
  vi.spyOn(report, 'whole', 'get').mockReturnValue({ outages: [], episodes: [dropped, ...later] });
  vi.spyOn(report, 'atCursor', 'get').mockReturnValue({ outages: [], episodes: [open] });
  expect(report.forTimeline.episodes).toEqual([dropped, open]);
});

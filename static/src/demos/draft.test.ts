import { afterEach, expect, it, vi } from 'vitest';
import type { RunTalk, SummaryLine, Talk } from '../contract/rest.gen';
import { DRAFTED_MAX, draftSteps, newStep, spread } from './draft';
import { DraftTalk } from './draft_talk.svelte';
import { startOf } from './talk';

const line = (seconds: number, kind: SummaryLine['kind'], text: string, node = '') => ({
  at_us: seconds * 1e6,
  kind,
  text,
  node,
});
const TALK: Talk = {
  title: 'First',
  source: '',
  speed: 1,
  steps: [newStep(1e6), newStep(2e6), newStep(60e6)],
};

afterEach(() => void vi.unstubAllGlobals());

it('drafts one step for each moment, which stops before the next event and the end', () => {
  const lines = [
    line(1, 'leader', 'A'),
    line(5, 'action', 'B', 's1'),
    line(5, 'outage', 'C'),
    line(5.25, 'leader', 'D', 's2'),
  ];
  expect(draftSteps(lines, 5_300_000).steps).toMatchObject([
    { at_us: 4_900_000 },
    { at_us: 5_249_999, caption: 'B. C.', highlight: ['s1'] },
    { at_us: 5_300_000, caption: 'D.' },
  ]);
});

it('drafts a step for each episode, and none for their total', () => {
  const code = 'requests-failed';
  const lines = [
    { ...line(2, 'requests', '92 failed'), code },
    { ...line(2, 'requests', '26 failed'), code, episode: 1 },
    { ...line(4, 'episode', 'Two leaders'), code: 'two-leaders', episode: 2 },
    { ...line(6, 'leader', 'Resumed'), code: 'resumed' },
  ];
  const [, ...captions] = draftSteps(lines, 1e7).steps.map(({ caption }) => caption);
  expect(captions).toEqual(['26 failed.', 'Two leaders.', 'Resumed.']);
});

it('drafts an empty run and shortens a busy one', () => {
  expect(draftSteps([], 0).steps).toMatchObject([{ at_us: 0 }]);
  expect(
    draftSteps(
      Array.from({ length: 50 }, (_, at) => line(at, 'action', 'A')),
      1e9,
    ).omitted,
  ).toBe(50 - DRAFTED_MAX);
});

it('skips idle time, but never plays from before the previous step', () => {
  expect([0, 1, 2].map((index) => startOf(TALK, index))).toEqual([1e6, 1e6, 58e6]);
});

it('keeps pins apart and inside the timeline', () => {
  expect(spread([0, 1, 50, 99, 100], 100, 10)).toEqual([5, 15, 50, 85, 95]);
});

it.each([
  ['mine', 'Two'],
  ['theirs', 'One'],
] as const)('lets the second tab keep %s after a conflict', async (keep, title) => {
  let stored: RunTalk = { revision: 1, talk: TALK };
  vi.stubGlobal('fetch', async (_: string, { body }: { body?: string }) => {
    const sent = body === undefined ? undefined : (JSON.parse(body) as RunTalk);
    if (sent && sent.revision !== stored.revision)
      return Response.json({ error: { code: 'talk-changed', sentence: 'Changed.' } }, { status: 409 });
    if (sent) stored = { ...sent, revision: sent.revision + 1 };
    return Response.json(stored);
  });
  const [one, two] = [new DraftTalk('r', stored, TALK), new DraftTalk('r', stored, TALK)];
  for (const typed of ['O', 'On', 'One']) one.change({ title: typed });
  expect(one.state).toBe('saving');
  await one.save();
  two.change({ title: 'Two' });
  await two.save();
  expect([two.state, stored.talk?.title]).toEqual(['conflict', 'One']);
  await two.resolve(keep);
  expect([two.state, two.talk.title, stored.talk?.title]).toEqual(['saved', title, title]);
});

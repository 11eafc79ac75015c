import { expect, it, vi } from 'vitest';
import type { Talk } from '../contract/rest.gen';
import { sessionStore } from '../wire/storage';
import { newStep, withRemedy } from './draft';
import { startOf } from './talk';

const TALK: Talk = {
  title: 'First',
  source: '',
  speed: 1,
  steps: [newStep(1e6), newStep(2e6), newStep(60e6)],
};

it('skips idle time, but never plays from before the previous step', () => {
  expect([0, 1, 2].map((index) => startOf(TALK, index))).toEqual([1e6, 1e6, 58e6]);
});

it('ends a draft with the change that helped its own run', async () => {
  const seen = [
    ['other', 'better', '7 replicas'],
    ['mine', 'worse', '1 pod'],
    ['mine', 'better', '2 retries'],
  ].map(([source, verdict, name]) => ({ source, verdict, names: ['before', name], sentence: '' }));
  const stored = vi.spyOn(sessionStore, 'get').mockReturnValue(JSON.stringify(seen));
  const last = (await withRemedy(TALK, 'mine')).steps.at(-1)!;
  expect(last.comparison).toEqual({ verdict: 'better', names: ['before', '2 retries'], sentence: '' });
  expect([last.at_us, last.heading]).toEqual([60e6, 'The remedy']);
  expect(await withRemedy(TALK, 'untested')).toBe(TALK);
  stored.mockRestore();
});

import { expect, it } from 'vitest';
import { episode } from '../fixture';
import { causeText, episodeTitle } from './text';

const kill = (seq: number) => ({
  seq,
  at_us: seq * 1e6,
  code: 'kill-node',
  command: seq,
  message: 'episode-action-node-killed',
  arguments: { node: `c${seq}`, role: 'compute' },
});

it.each<[number | null, number[], string]>([
  [1, [], 'Cause, at 1.000 s: c1 was killed'],
  [1, [1, 2], 'Cause, at 1.000 s: c1 was killed. Also sustained by: c2 was killed (at 2.000 s)'],
  [1, [2], 'Sustained by: c2 was killed (at 2.000 s)'],
  [null, [2], 'caused it. Faults that were active during it: c2 was killed (at 2.000 s)'],
  [1, [2, 3, 4, 5], '; c5 was killed (at 5.000 s); 1 more'],
])('describes the cause %s with the faults %j', (cause, faults, ending) => {
  const text = causeText({ cause: cause === null ? null : kill(cause), sustained_by: faults.map(kill) });
  expect(text.replaceAll('\u00a0', ' ').slice(-ending.length)).toBe(ending);
  expect(text.includes('c1')).toBe(ending.includes('c1'));
});

it.each([
  ['crash-loop', 'out-of-memory', { container: 'app' }, 'web is crashing: container app ran out of memory'],
  ['crash-loop', 'exiting', { container: 'app', code: 0 }, 'container app exited with code 0'],
  ['kubernetes-stopped', '', { jobs: 0 }, 'Kubernetes has stopped without its API server'],
  ['kubernetes-stopped', '', { jobs: 1 }, 'its API server, and a Job waits'],
  ['kubernetes-stopped', '', { jobs: 2 }, 'its API server, and 2 Jobs wait'],
])('names the reason of %s %s with %j', (kind, reason, details, ending) => {
  const title = episodeTitle(episode(kind, 0, { reason, details, affected: ['Deployment/default/web'] }));
  expect(title.slice(-ending.length)).toBe(ending);
});

import { expect, it } from 'vitest';
import { episode } from '../fixture';
import { causeText, episodeTitle } from './text';

const kill = (seq: number) => ({
  seq,
  at_us: seq * 1e6,
  code: 'kill-node',
  key: 'kill',
  command: seq,
  message: 'episode-action-node-killed',
  arguments: { node: `c${seq}`, role: 'compute' },
});

it.each<[number[], string]>([
  [[], 'The log does not establish which action, if any, caused it'],
  [[1], 'Cause, at 1.000 s: c1 was killed'],
  [[2, 1], 'Cause, at 2.000 s: c2 was killed. Contributing: c1 was killed'],
  [[5, 1, 2, 3, 4], 'Contributing: c1 was killed; c2 was killed; c3 was killed; …'],
])('describes the origins %j', (origins, ending) => {
  expect(causeText(origins.map(kill)).replaceAll('\u00a0', ' ').slice(-ending.length)).toBe(ending);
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

import { expect, it } from 'vitest';
import { stateOf } from './fixture';
import { failedPercent, flightsOf, outcomeText, servicesOf } from './services';

const state = stateOf({
  node: { w1: { state: 'up' }, c1: { state: 'up' }, c2: { state: 'down' } },
  traffic: {
    'default/web': {
      rate: 6,
      via: 'w1',
      endpoints: [
        { pod: 'default/a', node: 'c1' },
        { pod: 'default/b', node: 'c2' },
      ],
      queues: { 'default/a': 3, 'default/old': 1 },
      series: [
        [1e6, 0, 9, null],
        [9e6, 1, 1, 400],
        [10e6, 3, 1, 200],
      ],
    },
  },
  request: {
    1: { pod: 'default/a', sent_us: 0, arrives_us: 10 },
    2: { pod: 'default/a', sent_us: 10, arrives_us: 50 },
  },
});

it('keeps a dead pod among the believed endpoints', () => {
  expect(servicesOf(state, 10e6)).toMatchObject([
    { endpoints: [{ queue: 3, isDead: false }, { isDead: true }], draining: [{ pod: 'default/old' }] },
  ]);
});

it('reports only the recent seconds, weighted by their requests', () => {
  expect(servicesOf(state, 10e6)[0]!.recent).toEqual({ ok: 4, failed: 2, meanUs: 250_000 });
  expect(servicesOf(state, 20e6).map(outcomeText)).toEqual(['No response counted yet']);
});

it('counts a failure before its second has ended, and only once', () => {
  const burst = (from_us: number) => ({
    kind: 'requests-failing',
    affected: ['Service/default/web'],
    from_us,
    cost: { failed_requests: 1 },
  });
  const failing = stateOf({
    traffic: { 'default/web': { rate: 6, series: [[10e6, 5, 1, 200]] } },
    episode: { 1: burst(9.9e6), 2: burst(10.2e6) },
  });
  expect(servicesOf(failing, 10.5e6)[0]!.recent).toMatchObject({ ok: 5, failed: 2 });
});

it.each([
  [999, 1, 1],
  [1, 999, 99],
  [0, 5, 100],
  [5, 0, 0],
])('rounds %i successes and %i failures to %i', (ok, failed, percent) => {
  expect(failedPercent({ ok, failed, meanUs: 0 })).toBe(percent);
});

it('draws a request only until it arrives', () => {
  expect(flightsOf(state, 20)).toEqual([{ id: '2', pod: 'default/a', share: 0.25 }]);
});

it.each([
  ['s1 w1|s2 s3 c1', false],
  ['c1|s1 w1', true],
  ['c1|s1 s2', false],
  ['c1 balancer|s1 s2 w1', false],
  ['c1|balancer', true],
])('knows whether the partition %s separates the balancer from c1', (sides, isDead) => {
  const split = stateOf({
    node: { w1: { role: 'client' }, c1: { state: 'up' } },
    partition: { p1: { groups: sides.split('|').map((side) => side.split(' ')) } },
    traffic: { 'default/web': { rate: 1, via: 'balancer', endpoints: [{ pod: 'default/a', node: 'c1' }] } },
  });
  expect(servicesOf(split, 0)).toMatchObject([{ endpoints: [{ isDead }] }]);
});

import { expect, it } from 'vitest';
import type { ListedRun, RunSummary } from '../contract/rest.gen';
import { outcomeOf, rowsOf, titleOf } from './outline';

const RUN = { name: '', default_name: 'Explore', scenario: 'explore', origin_code: '' } as ListedRun;
const episode = (kind: string, severity: string, fields = {}) => ({
  kind,
  severity,
  affected: [],
  cost: {},
  cause: null,
  sustained_by: [],
  ...fields,
});
const summaryOf = (
  { finished_tasks = 0, ...fields }: Record<string, unknown>,
  availability = {},
  consistency = {},
) =>
  ({
    episodes: [],
    incidents: [],
    outcomes: [],
    leaders: ['s1'],
    figures: {
      availability,
      consistency,
      performance: { finished_tasks },
      fault_tolerance: { leaders_killed: 2 },
    },
    ...fields,
  }) as unknown as RunSummary;
const cause = { code: 'node-killed', arguments: { role: 'leader' } };
const killed = episode('no-leader', 'outage', { number: 1, cause, cost: { downtime_us: 4 } });
const split = episode('no-quorum', 'outage', {
  number: 2,
  cause,
  sustained_by: [{ code: 'partition' }],
  cost: { downtime_us: 9 },
});
const stalled = episode('rollout-stalled', 'warning', {
  number: 3,
  affected: ['Deployment/default/web'],
  ongoing: true,
});
const inOrder = (...numbers: number[]) => numbers.map((number) => ({ effects: [[number]] }));

it.each([
  ['Explore', {}, {}],
  ['24 tasks finished', {}, { finished_tasks: 24 }],
  ['Leader killed twice', {}, { episodes: [killed], finished_tasks: 1 }],
  ['No quorum after a partition', {}, { episodes: [killed, split], incidents: inOrder(2, 1) }],
  ['Leader killed twice', {}, { episodes: [split, { ...killed, ongoing: true }] }],
  ['web: Stalled rollout', {}, { episodes: [killed, stalled], incidents: inOrder(3, 1) }],
  ['Mine', { name: 'Mine', change: 'Raft' }, { episodes: [killed] }],
  ['What if: Raft', { change: 'Raft' }, { episodes: [killed] }],
  ['Explore', { origin_code: 'talk' }, { episodes: [killed] }],
])('names a run "%s"', (title, run, summary) =>
  expect(titleOf({ ...RUN, ...run }, summaryOf(summary))).toBe(title),
);

it.each([
  ['No outage', 'good', summaryOf({})],
  ['Partly unknown', undefined, summaryOf({ partial: true })],
  ['No leader elected', undefined, summaryOf({ leaders: [] })],
  ['Stalled rollout', 'bad', summaryOf({ episodes: [stalled] })],
  ['Stalled rollout, ended', undefined, summaryOf({ episodes: [episode('rollout-stalled', 'error')] })],
  ['31 failed requests', 'bad', summaryOf({}, { failed_requests: 31 })],
  ['Down for 3.9 s', 'bad', summaryOf({}, { downtime_us: 3.9e6 })],
  ['Did not recover', 'bad', summaryOf({}, { downtime_us: 3.9e6, is_down: true })],
  ['1 check violated', 'bad', summaryOf({}, { is_down: true }, { violated_checks: 1 })],
])('states the outcome "%s"', (text, tone, summary) =>
  expect(outcomeOf(RUN, summary)).toEqual({ text, tone }),
);

it.each(['singledecree', 'external'])('expects no leader in a run of the protocol %s', (protocol) =>
  expect(outcomeOf({ ...RUN, protocol }, summaryOf({ leaders: [] }))).toEqual({ text: 'No violation found' }),
);

it('lists an incident in place of its episodes, after the action that caused it', () => {
  const line = (at_us: number, text: string, episode?: number) => ({ at_us, text, episode });
  const lines = [line(1, 'kill'), line(2, 'interrupted', 7), line(3, 'leader'), line(4, 'retried', 8)];
  const rows = rowsOf(summaryOf({ lines, incidents: [{ ...line(1, 'incident'), effects: [[8, 7]] }] }));
  expect(rows.map(({ text, episode }) => episode ?? text)).toEqual(['kill', 8, 'leader']);
});

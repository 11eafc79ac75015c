import { expect, it } from 'vitest';
import type { Fields, Landmark } from '../../history/types';
import { stateOf, storage } from '../../model/fixture';
import { SCANNED_MAX, streamRows } from './stream';

const STATE = stateOf({
  node: { ...storage(['s1'], ['s2'], ['s3']), c4: { role: 'compute' } },
  'task-number': { 'default/sum-0': { number: 5, job: 'u1', job_name: 'sum' } },
});
const UNUSED = { slot: 1, ballot: [1, 's2'], label: '', succeeded: 0, failed: 1 };
type Event = [tag: string, fields: Fields];

const marksOf = (events: Event[]): Landmark[] =>
  events.map(([tag, fields], seq) => ({ seq, atUs: seq * 1e6, tag, fields: { ...UNUSED, ...fields } }));
const evicted: Event = ['pod-evicted', { pod: 'default/sum-0', node: 'c4' }];
const bound = (pod: string): Event => ['pod-bound', { pod, node: 'c4' }];
const taken = (type: string, fields: Fields): Event => [
  'command-taken',
  { number: 1, command: { type, ...fields } },
];
const killed = (node: string): Event => ['node-killed', { node }];

function shown(events: Event[], seq = Infinity): string[] {
  return streamRows(STATE, [marksOf(events)], seq, 5).map(
    ({ sentence, more }) =>
      sentence()
        .map(({ text }) => text)
        .join('') + (more ? ` +${more}` : ''),
  );
}

it.each<[Event, string, string[]]>([
  [['network-partitioned', { groups: [['s2', 's3'], ['s1']] }], 's1 was separated from s2 and s3', ['s1']],
  [
    ['network-partitioned', { groups: [['s1'], ['s2'], ['s3']], label: '' }],
    'The network was partitioned',
    [],
  ],
  [
    [
      'network-partitioned',
      {
        groups: [
          ['s2', 's3'],
          ['s1', 'c4', 'w1'],
        ],
      },
    ],
    's2 and s3 were separated from the rest',
    ['s2', 's3'],
  ],
  [['network-partitioned', { groups: [['s2'], ['c4']] }], 's2 was separated from c4', ['s2']],
  [
    ['container-lost', { node: 'c4', pod: 'default/web', restarting: true }],
    'Pod web starts again on c4',
    ['c4'],
  ],
  [
    ['container-lost', { node: 'c4', pod: 'default/web', restarting: false }],
    'Pod web was lost when c4 restarted',
    ['c4'],
  ],
  [taken('set-requests', { service: 'web', rate: 40 }), 'Requests to web were set to 40 per second', []],
  [taken('set-requests', { service: 'web', rate: 0 }), 'Requests to web were stopped', []],
  [
    taken('set-requests', { service: 'web', rate: null, retries: 2 }),
    'Requests to web are now retried up to 2 times',
    [],
  ],
  [taken('set-requests', { service: 'web', retries: 0 }), 'Requests to web are no longer retried', []],
  [taken('set-requests', { service: 'web', queue: 5 }), 'Requests to web have new settings', []],
  [taken('set-rate', { per_1000_s: 500 }), 'Traffic was set to 0.5 per second per client', []],
  [
    ['campaign-started', { node: 's2', because: 'leader-silent' }],
    's2 timed out and began an election',
    ['s2'],
  ],
  [
    ['campaign-started', { node: 's2', because: 'no-leader', ballot: [1, 's2'] }],
    's2 started an election with ballot 1.s2',
    ['s2'],
  ],
  [
    ['fault-began', { fault: 'isolate', nodes: ['s3'], detail: { node: 's3', way: 'both' } }],
    's3 cannot send or receive messages',
    ['s3'],
  ],
  [bound('default/sum-0'), 'Task F was bound to c4', ['c4']],
  [bound('default/gone-0'), 'Pod gone-0 was bound to c4', ['c4']],
  [['job-finished', { job: 'default/sum', condition: 'Failed' }], 'Task F failed', []],
  [['job-finished', { job: 'default/gone', condition: 'Failed' }], 'Job gone failed', []],
  [
    [
      'task-answered',
      { client: 'w1', uid: 'u1', job: 'default/sum', outcome: 'Complete', answer: { primes: 1229 } },
    ],
    'Task F returned 1,229 primes to w1',
    [],
  ],
  [['fault-ended', { fault: 'link-bandwidth', nodes: ['s3'] }], 'The bandwidth limit ended for s3', ['s3']],
  [
    taken('drop-message', { message: 377, src: 's1', dst: 's2' }),
    'A message from s1 to s2 was dropped',
    ['s1', 's2'],
  ],
  [
    taken('delay-link', { src: 's1', dst: '', both: true, delay_us: 2e6 }),
    'Messages to and from s1 were delayed by 2.0 s',
    ['s1'],
  ],
  [
    ['write-requested', { client: 'dashboard', verb: 'patch', kind: 'Deployment', key: 'default/web' }],
    'A change to Deployment web was requested',
    [],
  ],
])('says %j in one sentence, and names its nodes', (event, sentence, nodes) => {
  expect(shown([event])).toEqual([sentence]);
  expect(streamRows(STATE, [marksOf([event])], 0, 5)[0]!.nodes).toEqual(nodes);
});

it('lists two evictions, and folds more', () => {
  const row = 'Task F was evicted from c4';
  expect(shown([evicted, evicted])).toEqual([row, row]);
  expect(shown([evicted, evicted, evicted])).toEqual([`${row} +2`]);
});

it('never folds the submission of one task into that of another', () => {
  const requested: Event = ['task-requested', { client: 'w1', uid: 'u2', job: '', what: '', count: 1 }];
  expect(shown([requested, requested, requested])).toHaveLength(3);
});

it('keeps an action in view under load, and never folds across it', () => {
  const load = Array.from({ length: 300 }, (_, index) => (index % 2 ? evicted : bound('default/sum-0')));
  expect(shown([...load, killed('s1'), ...load]).map((row) => row.replace(/.* \+/, '+'))).toEqual([
    '+149',
    '+149',
    's1 was killed',
    '+149',
    '+149',
  ]);
});

it('shows nothing after the cursor', () => {
  expect(shown([killed('s1'), killed('s2')], 0)).toEqual(['s1 was killed']);
});

it('reads a bounded number of events', () => {
  const flood = Array.from({ length: 10 * SCANNED_MAX }, () => evicted);
  expect(shown(flood)).toEqual([`Task F was evicted from c4 +${SCANNED_MAX - 1}`]);
});

it.each([
  ['elected ready stepped-down', 'stepped-down ready'],
  ['elected stepped-down', 'stepped-down elected'],
])('introduces a leader once in "%s"', (tags, expected) => {
  const marks = marksOf(
    tags.split(' ').map((tag) => [`leader-${tag}`, { node: 's2', promisers: ['s2'], voters: ['s2'] }]),
  );
  expect(
    streamRows(STATE, [marks], Infinity, 5)
      .map(({ mark }) => mark.tag.replace('leader-', ''))
      .join(' '),
  ).toBe(expected);
});

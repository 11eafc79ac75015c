/** Stories of actions on several machines, and of messages that are delivered by hand. */
import type { Command } from '../../../src/wire/socket';
import { applyShop, MISTAKES, SHOP_REQUESTS } from '../manifests.testing';
import { on, type Step, type Story } from '../story.testing';

const MANUAL = { type: 'set-delivery', manual: true };
const TASK = { type: 'submit-tasks', name: 'task-', count: 1, duration_ms: 6000, client: 'w1' };
const DROP_ALL = { type: 'drop-message', message: {} };
const deliver = (rounds: number, message = {}): Step[] =>
  Array.from({ length: rounds }, () => [0.1, { type: 'deliver-message', message }]);
const write = (via: string, client = 'w1'): Command => ({
  type: 'put-key',
  client,
  key: 'x',
  value: via,
  via,
});
const heartbeat = (node: string): Command => ({ type: 'time-out-node', node, timer: 'heartbeat' });
const cut = (dst: string, both: boolean): Command => ({ type: 'cut-link', src: 's1', dst, both });
const propose = (node: string): Command => ({ type: 'propose-value', node, value: node });

/** The leader s1 keeps an entry to itself, and is replaced twice. */
const RIVALS: Step[] = [
  [0.1, MANUAL, heartbeat('s1'), write('s1')],
  ...deliver(1),
  [0.1, DROP_ALL, ...on('time-out', 's2', 's3')],
  ...deliver(1, { src: 's2' }),
  ...deliver(3),
  [0.1, ...on('kill', 's5'), write('s4', 'w2')],
  ...deliver(6),
  [0.1, ...on('restart', 's5'), ...on('time-out', 's4'), heartbeat('s2'), heartbeat('s3')],
  ...deliver(4),
  [0.1, { type: 'duplicate-message', message: {} }],
  ...deliver(4),
];

export const EVENT_STORIES: Record<string, Story> = {
  'an altered message that crashes its receiver': {
    scenario: 'explore:raft',
    steps: [
      [0.3, { type: 'set-authentication', on: false }, write('s1')],
      [3, { type: 'edit-message', message: '$message(append)', field: 'entries.0.index', value: '999' }],
    ],
  },
  'actions on several machines': {
    steps: [
      [
        2,
        { type: 'put-key', client: 'w1', key: 'x', value: '1' },
        { type: 'delete-key', client: 'w2', key: 'x' },
      ],
      [1, ...on('kill', 's1', 'api1', 's4', 'c2')],
      [1, cut('s2', true), cut('s3', false)],
      [1, ...on('pause', 's2', 'c1')],
      [1, { type: 'partition', groups: [['s2', 's3'], ['s5']] }],
      [1, { type: 'set-authentication', on: false }, { type: 'isolate-node', node: 'c3', way: 'deaf' }],
      [1, { type: 'heal-everything' }],
      [1, { type: 'wipe-disk', node: 's3' }],
    ],
  },
  'a machine that restarts under its pod': {
    steps: [
      [8, applyShop({ replicas: 6 })],
      [1, ...on('kill', 'c1')],
      [4, ...on('restart', 'c1')],
    ],
  },
  'tasks of the user among traffic': {
    steps: [
      [5, { type: 'set-background', on: true }, TASK, TASK],
      [12, { type: 'delete-job', name: 'task-2' }],
      [3, ...on('kill', 'c1')],
    ],
  },
  'a computation that no client waits for': {
    steps: [
      [5, { type: 'submit-computation', what: 'primes', size: 100, pieces: 2 }],
      [12, write('s1')],
    ],
  },
  'disks that crash their replicas': {
    steps: [[3, { type: 'fail-disk', node: 's2' }, { type: 'tear-write', node: 's3' }, write('s1')]],
  },
  'a harmless cut beside a dead replica, and a wrong port without requests': {
    steps: [
      [1, ...on('kill', 's2')],
      [1, cut('s2', true)],
      [9, applyShop(MISTAKES['wrong-port'])],
    ],
  },
  'a pod that only the leader has lost': {
    steps: [
      [8, applyShop({ replicas: 1 }), SHOP_REQUESTS],
      [
        14,
        {
          type: 'partition',
          groups: [
            ['s1', 's2', 's3', 's4', 's5'],
            ['c2', 'c3', 'c4', 'c5', 'c6'],
          ],
        },
      ],
    ],
  },
  'heavy loss deposes a leader while a write waits': {
    steps: [
      [
        8,
        { type: 'set-network', loss_ppm: 600_000 },
        { type: 'put-key', client: 'w1', key: 'x', value: '1' },
      ],
    ],
  },
  'a removed replica campaigns': {
    scenario: 'explore:raft',
    seed: 60261,
    steps: [
      [3, { type: 'set-rate', per_1000_s: 300 }],
      [3, { type: 'make-ring' }],
      [7, { type: 'end-fault', fault: 'ring' }],
      [9, { type: 'remove-replica', node: 's3' }],
    ],
  },
  'a local read by hand': {
    steps: [[0.1, MANUAL, { type: 'get-key', client: 'w1', key: 'x', replica: 's2' }], ...deliver(2)],
  },
  'Paxos by hand': { steps: RIVALS },
  'Raft by hand': { scenario: 'explore:raft', steps: RIVALS },
  'pre-votes by hand': {
    scenario: 'explore:raft',
    settings: { 'consensus.pre_vote': true },
    steps: RIVALS.slice(0, 8),
  },
  'single-decree Paxos by hand': {
    scenario: 'textbook-singledecree',
    steps: [[0.1, MANUAL, propose('p1')], ...deliver(1), [0.1, propose('p2')], ...deliver(7)],
  },
};

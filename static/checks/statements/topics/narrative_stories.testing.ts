/** Stories for the summaries and captions that the seeded sample does not reach, and for past mistakes. */
import { PRIME_TASK } from '../../../src/stage/workloads/commands';
import { applyShop, MISTAKES, SHOP_REQUESTS } from '../manifests.testing';
import { on, type Story } from '../story.testing';

const SHOP = { kind: 'Deployment', name: 'shop' };
const HEAL = { type: 'heal-everything' };
const TASK = { type: 'submit-tasks', count: 1, name: 'sum' };
const SMALL = { replicas: 1 };
const GRACEFUL = { lifecycle: { preStop: { sleep: { seconds: 4 } } } };
const FAILING_JOB = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'broken' },
  spec: {
    backoffLimit: 0,
    template: {
      metadata: MISTAKES.exiting,
      spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'busybox' }] },
    },
  },
};
const write = (value: string, via = '') => ({ type: 'put-key', client: 'w2', key: 'x', value, via });

export const NARRATIVE_STORIES: Record<string, Story> = {
  'both attempts at a task succeed': {
    settings: { ...SMALL, compute_nodes: 2, objects: [] },
    steps: [
      [4, { ...PRIME_TASK, client: 'w1' }],
      [30, { type: 'isolate-node', node: 'c1' }],
      [10, HEAL],
    ],
  },
  'a draft tells repeated elections': {
    seed: 122,
    steps: [
      [16, { type: 'cut-link', src: 's1', dst: 's2', both: true }],
      [4, HEAL],
    ],
  },
  'a draft tells a write that was overwritten and retried': {
    steps: [
      [
        6,
        {
          type: 'partition',
          groups: [
            ['s1', 's2', 'w2'],
            ['s3', 's4', 's5', 'w1', 'api1'],
          ],
        },
      ],
      [3.5, write('9')],
      [8, HEAL],
    ],
  },
  'a draft tells failed operations and a removed replica': {
    steps: [
      [2, { type: 'get-key', client: 'w1', key: 'absent' }],
      [2, { type: 'compare-and-set', client: 'w1', key: 'x', expected: '5', value: '6' }],
      [4, { type: 'remove-replica', node: 's5' }],
    ],
  },
  'a draft counts faults that read alike': {
    steps: [
      [2, { type: 'slow-disk', node: 's3', times: 2 }, { type: 'drift-clock', node: 's3', drift_ppm: 1000 }],
    ],
  },
  'a draft tells a task that finished before its eviction': {
    steps: [
      [4, TASK],
      [16, { type: 'isolate-node', node: 'c5' }],
    ],
  },
  'a draft tells a task that finished after its eviction': {
    steps: [
      [4, { ...TASK, duration_ms: 20_000 }],
      [21, { type: 'isolate-node', node: 'c5' }],
    ],
  },
  'a draft tells a rollout without failures and one that stalls': {
    settings: SMALL,
    steps: [
      [4, applyShop({ container: GRACEFUL }), SHOP_REQUESTS],
      [10, { type: 'set-image', ...SHOP, image: 'nginx:1.28' }],
      [16, applyShop(MISTAKES['missing-config'])],
      [2, { type: 'undo-rollout', ...SHOP }],
    ],
  },
  'a draft tells an overload and its end': {
    settings: SMALL,
    steps: [
      [5, applyShop()],
      [3, SHOP_REQUESTS],
      [8, { ...SHOP_REQUESTS, work_ms: 3000 }],
      [1, { ...SHOP_REQUESTS, policy: 'round-robin' }],
      [20, { ...SHOP_REQUESTS, work_ms: 10 }],
    ],
  },
  'a draft tells the repair of a Service, and the end of its workload': {
    settings: SMALL,
    steps: [
      [5, applyShop(MISTAKES['wrong-selector'])],
      [3, SHOP_REQUESTS],
      [9, applyShop()],
      [3, { type: 'delete-object', ...SHOP }],
    ],
  },
  'a draft tells a finished Job, and the repair of everything': {
    steps: [
      [8, { ...TASK, count: 2, duration_ms: 2000 }],
      [3, ...on('kill', 'api1'), ...on('pause', 's4'), { type: 'isolate-node', node: 's5' }],
      [2, HEAL],
    ],
  },
  'a failed zone is one incident': {
    steps: [
      [10, { type: 'set-background', on: true }],
      [30, ...on('kill', 's4', 's5', 'c5', 'c6')],
    ],
  },
  'a draft tells a deleted pod': {
    steps: [
      [4, TASK],
      [6, { type: 'delete-pod', name: 'sum-0' }],
    ],
  },
  'a draft does not call pods ready that ran out of memory': {
    steps: [[14, applyShop(MISTAKES['out-of-memory'])]],
  },
  'a summary tells a crash loop, a failed Job and a stopped API server': {
    settings: SMALL,
    steps: [
      [14, applyShop(MISTAKES.exiting), { type: 'submit-manifest', manifest: JSON.stringify(FAILING_JOB) }],
      [4, TASK, ...on('kill', 'api1')],
    ],
  },
  'a summary tells a workload that cannot start, and preemption': {
    settings: SMALL,
    steps: [
      [3, applyShop(MISTAKES['too-large']), { ...TASK, count: 6, cpu_milli: 3000 }],
      [10, { ...TASK, name: 'urgent', cpu_milli: 3000, priority: 100 }],
    ],
  },
  'a summary tells a blocked drain': {
    settings: SMALL,
    steps: [
      [4, applyShop(MISTAKES['strict-budget'])],
      [
        14,
        { type: 'api-request', verb: 'delete', ...SHOP, namespace: 'default', resource_version: '1' },
        ...on('drain', 'c1', 'c2', 'c3', 'c4', 'c5'),
      ],
    ],
  },
  'a summary tells a stalled leader': {
    settings: SMALL,
    steps: [[22, { type: 'slow-disk', node: 's1', times: 1000 }, { type: 'set-rate', per_1000_s: 500 }]],
  },
  'a summary tells an overloaded leader': {
    settings: { ...SMALL, 'consensus.batch_max': 1, 'consensus.window': 1 },
    steps: [[30, { type: 'slow-disk', node: 's1', times: 50 }, { type: 'set-rate', per_1000_s: 3000 }]],
  },
  'a summary tells an overload that no action caused': {
    settings: { replicas: 3, message_cost: '400ms' },
    steps: [[14, { type: 'set-rate', per_1000_s: 500 }]],
  },
  'a summary tells that no leader was elected': { settings: { 'network.loss_ppm': 950_000 }, steps: [[5]] },
  'a run ends before its first election': { settings: { 'network.loss_ppm': 950_000 }, steps: [[0.6]] },
};

import { expect, it } from 'vitest';
import { stateOf } from '../../model/fixture';
import { familyStyles } from '../../model/pod_colours';
import type { Fields } from '../../model/state';
import { workloadFacts } from './workload_facts';

const ownedBy = (name: string, kind: string, owner: string) => ({
  name,
  namespace: 'default',
  ownerReferences: [{ kind, name: owner, controller: true }],
});
const release = (name: string, replicas: number, creationTimestamp: number) => ({
  metadata: { ...ownedBy(name, 'Deployment', 'shop'), creationTimestamp },
  spec: { replicas },
});
const pod = (name: string, owner: string, phase = 'Running') => ({
  metadata: ownedBy(name, 'ReplicaSet', owner),
  spec: {},
  status: { phase },
});

function rollout(oldReplicas: number, status: Fields, Pod: Record<string, Fields> = {}) {
  const spec = { replicas: 4, template: { spec: { containers: [{ image: 'shop:2' }] } } };
  const ReplicaSet = {
    'default/old': release('old', oldReplicas, 1),
    'default/new': release('new', 4 - oldReplicas, 2),
  };
  return stateOf({
    Deployment: { 'default/shop': { metadata: { name: 'shop' }, spec, status } },
    ReplicaSet,
    Pod,
  });
}

const STALLED = [{ type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' }];

const workload = (kind: string, spec: Fields, status: Fields) => ({
  [kind]: { 'default/shop': { metadata: { name: 'shop' }, spec, status } },
});
const AUTOSCALER = workload(
  'HorizontalPodAutoscaler',
  {
    scaleTargetRef: { kind: 'Deployment', name: 'shop' },
    metrics: [{ resource: { name: 'cpu', target: { averageUtilization: 50 } } }],
  },
  { currentMetrics: [{ name: 'cpu', averageUtilization: 84 }] },
);
const UNSCHEDULABLE = {
  type: 'PodScheduled',
  status: 'False',
  message: '0/3 nodes are available: 3 Insufficient cpu. preemption: none.',
};

it.each([
  [rollout(3, { updatedReplicas: 2, readyReplicas: 3 }), ['Rolling out shop:2: 2 of 4 updated, 3 ready']],
  [
    rollout(3, { updatedReplicas: 2, readyReplicas: 3, conditions: STALLED }),
    ['Rollout of shop:2 stalled: 2 of 4 updated, 3 ready'],
  ],
  [rollout(0, { updatedReplicas: 4, readyReplicas: 4 }), ['shop:2 rolled out: 4 of 4 ready']],
  [stateOf(workload('Job', { completions: 6 }, { succeeded: 1 })), ['Job shop: 1 of 6 done']],
  [stateOf(workload('Deployment', { replicas: 1 }, { readyReplicas: 6 })), ['shop: 6 ready, 1 desired']],
  [
    stateOf({ ...workload('Deployment', { replicas: 3 }, { readyReplicas: 2 }), ...AUTOSCALER }),
    ['shop: 2 of 3 ready', 'CPU utilisation 84 %, target 50 %'],
  ],
  [
    stateOf(workload('PodDisruptionBudget', { minAvailable: 6 }, {})),
    [expect.stringMatching(/^Disruption budget shop\. .*6/)],
  ],
  [
    stateOf({
      Pod: { 'default/a': { ...pod('a', 'x'), status: { phase: 'Pending', conditions: [UNSCHEDULABLE] } } },
    }),
    ['0/3 nodes are available: 3 Insufficient cpu'],
  ],
  [stateOf({}), []],
])('facts %#', (state, texts) => expect(workloadFacts(state).map(({ text }) => text)).toEqual(texts));

it('gives each release its own colour, which stays when the other has gone', () => {
  const both = familyStyles(rollout(3, {}, { 'default/a': pod('a', 'old'), 'default/b': pod('b', 'new') }));
  expect(both.get('default/a')!.hue).not.toBe(both.get('default/b')!.hue);
  expect(familyStyles(rollout(0, {}, { 'default/b': pod('b', 'new') })).get('default/b')).toEqual(
    both.get('default/b'),
  );
});

import { describe, expect, it } from 'vitest';
import { stateOf, storage } from './fixture';
import type { Fields } from './state';
import { cpuMilli, familiesOf, memoryMib, podOf, podsOf, podStatus } from './objects';
import { loadOf, pendingCount } from './load';

function pod(name: string, job: string, phase: string, node = '', extra: Fields = {}): Fields {
  return {
    metadata: {
      name,
      creationTimestamp: 1_000_000,
      ownerReferences: job === '' ? [] : [{ kind: 'Job', name: job }],
      ...extra,
    },
    spec: {
      ...(node === '' ? {} : { nodeName: node }),
      containers: [{ resources: { requests: { cpu: '500m', memory: '256Mi' } } }],
    },
    status: { phase },
  };
}

function job(name: string, completions: number, status: Fields = {}, createdUs = 0): Fields {
  return { metadata: { name, creationTimestamp: createdUs }, spec: { completions }, status };
}

function compute(cpu: number, state = 'up'): Fields {
  return { role: 'compute', zone: 'a', state, cpu_milli: cpu, memory_mib: 1024 };
}

const leading: Fields = { role: 'leader', ballot: [1, 's1'], leading: true };
const running = (count: number): Fields => ({
  running: Array.from({ length: count }, (_, at) => [`p${at}`, 0, 1, 'j', at]),
});

describe('quantities', () => {
  it.each([
    ['500m', 500],
    ['2', 2000],
    [0.25, 250],
    ['x', 0],
  ])('cpu %s is %i m', (quantity, milli) => expect(cpuMilli(quantity)).toBe(milli));

  it.each([
    ['256Mi', 256],
    ['1Gi', 1024],
    ['512Ki', 0.5],
    ['1048576', 1],
    [2097152, 2],
  ])('memory %s is %d MiB', (quantity, mib) => expect(memoryMib(quantity)).toBe(mib));
});

describe('pods', () => {
  it('groups the pods of a trace by name, and those of a ReplicaSet under its Deployment', () => {
    const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name, controller: true }] });
    const bare = ['trace-1', 'trace-2', 'trace-3', 'alone'].map((name) => [
      `default/${name}`,
      pod(name, '', 'Pending'),
    ]);
    const state = stateOf({
      ReplicaSet: { 'default/web-1': { metadata: ownedBy('Deployment', 'web') } },
      Pod: {
        ...Object.fromEntries(bare),
        'default/a': pod('a', '', 'Running', 'c1', ownedBy('ReplicaSet', 'web-1')),
        'default/b': pod('b', '', 'Running', 'c1', {
          ...ownedBy('ReplicaSet', 'web-1'),
          deletionTimestamp: 5,
        }),
      },
    });
    const { families } = familiesOf(state, podsOf(state));
    expect(Object.fromEntries(families.map(({ name, completions }) => [name, completions]))).toEqual({
      trace: 3,
      web: 1,
    });
  });

  it("reads a pod's owner, index and deletion state", () => {
    const read = podOf(
      'default/w-1',
      pod('w-1', 'w', 'Running', 'c1', {
        annotations: { 'batch.kubernetes.io/job-completion-index': '3' },
        deletionTimestamp: 5,
      }),
    );
    expect([read.job, read.index, read.deleting, read.cpuMilli]).toEqual(['w', 3, true, 500]);
  });
});

describe("a pod's status matches kubectl's", () => {
  const waiting = (reason: string): Fields => ({ state: { waiting: { reason, message: `${reason}!` } } });
  const ended = (fields: Fields): Fields => ({ state: { terminated: fields } });
  const runs: Fields = { ready: true, state: { running: {} } };
  it.each<[string, Fields, Fields]>([
    [
      'Pending',
      {},
      { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] },
    ],
    [
      'SchedulingGated',
      {},
      {
        phase: 'Pending',
        conditions: [{ type: 'PodScheduled', status: 'False', reason: 'SchedulingGated' }],
      },
    ],
    ['ContainerCreating', {}, { phase: 'Pending', containerStatuses: [waiting('ContainerCreating')] }],
    ['Running', {}, { phase: 'Running', containerStatuses: [runs] }],
    ['CrashLoopBackOff', {}, { phase: 'Running', containerStatuses: [waiting('CrashLoopBackOff')] }],
    ['CrashLoopBackOff', {}, { phase: 'Running', containerStatuses: [waiting('CrashLoopBackOff'), runs] }],
    ['Error', {}, { phase: 'Failed', containerStatuses: [ended({ exitCode: 1, reason: 'Error' })] }],
    ['ExitCode:3', {}, { phase: 'Failed', containerStatuses: [ended({ exitCode: 3 })] }],
    ['Signal:9', {}, { phase: 'Failed', containerStatuses: [ended({ exitCode: 137, signal: 9 })] }],
    ['Completed', {}, { phase: 'Succeeded', containerStatuses: [ended({ reason: 'Completed' })] }],
    ['NotReady', {}, { phase: 'Running', containerStatuses: [ended({ reason: 'Completed' }), runs] }],
    ['Evicted', {}, { phase: 'Failed', reason: 'Evicted' }],
    ['Terminating', { metadata: { deletionTimestamp: 0 } }, { phase: 'Running', containerStatuses: [runs] }],
    [
      'Init:1/2',
      { spec: { initContainers: [{}, {}] } },
      {
        phase: 'Pending',
        initContainerStatuses: [ended({ reason: 'Completed' }), { state: { running: {} } }],
        containerStatuses: [waiting('PodInitializing')],
      },
    ],
    ['Init:CrashLoopBackOff', {}, { phase: 'Pending', initContainerStatuses: [waiting('CrashLoopBackOff')] }],
    [
      'Running',
      { spec: { initContainers: [{ name: 'car', restartPolicy: 'Always' }] } },
      {
        phase: 'Running',
        initContainerStatuses: [{ name: 'car', started: true, ...runs }],
        containerStatuses: [runs],
      },
    ],
  ])('%s', (expected, object, status) => expect(podStatus({ ...object, status })).toBe(expected));

  it('includes its restarts and its waiting message', () => {
    const looping = podOf('x', {
      status: {
        containerStatuses: [
          { restartCount: 2, ...runs },
          { restartCount: 5, ...waiting('CrashLoopBackOff') },
        ],
      },
    });
    expect([looping.restarts, looping.waitingMessage]).toEqual([7, 'CrashLoopBackOff!']);
  });
});

describe('tasks per node', () => {
  it('a cordoned node is not called tainted, though Kubernetes taints it', () => {
    const Node = {
      c1: { spec: { unschedulable: true, taints: [{ key: 'node.kubernetes.io/unschedulable' }] } },
      c2: { spec: { taints: [{ key: 'node.kubernetes.io/not-ready' }] } },
    };
    expect(
      loadOf(stateOf({ node: { c1: compute(1), c2: compute(1) }, Node })).nodes.map((load) => load.state),
    ).toEqual(['cordoned', 'tainted']);
  });

  it('compares the busiest node with the mean of the nodes that are up, including a partitioned one', () => {
    const load = loadOf(
      stateOf({
        node: {
          ...storage(['s1'], ['s2'], ['s3']),
          c1: compute(1),
          c2: compute(1),
          c3: compute(1, 'down'),
          c10: compute(1),
        },
        memory: { c1: running(3), c2: running(1), c10: running(2) },
        partition: { p1: { groups: [['c10'], ['s1', 's2', 's3', 'c1', 'c2', 'c3']] } },
      }),
    );
    expect(load.nodes.map((node) => [node.node, node.tasks, node.state])).toEqual([
      ['c1', 3, 'up'],
      ['c2', 1, 'up'],
      ['c3', 0, 'down'],
      ['c10', 2, 'cut'],
    ]);
    expect(load).toMatchObject({ tasks: 6, up: 3, out: 1, imbalance: 1.5 });
  });

  it('tasks on a paused node do not count as running', () => {
    const load = loadOf(
      stateOf({
        node: { c1: compute(1), c2: compute(1, 'paused') },
        memory: { c1: running(1), c2: running(4) },
      }),
    );
    expect(load).toMatchObject({ tasks: 1, up: 1, out: 1, imbalance: 1, jain: 1 });
  });

  it.each<[name: string, memory: Fields, waiting: number]>([
    ['waits, where the leader will soon hear of it', leading, 1],
    ['has finished or not started, while there is no leader', {}, 0],
  ])('a bound pod that its node is not running %s', (_name, leader, waiting) => {
    const count = pendingCount(
      stateOf({
        node: { ...storage(['s1']), c1: compute(4) },
        memory: { s1: leader, c1: running(0) },
        tally: { leadership: { leader: leader.leading ? 's1' : '' } },
        Job: { w: job('w', 1) },
        Pod: { p0: pod('p0', 'w', 'Pending', 'c1') },
      }),
    );
    expect(count).toBe(waiting);
  });

  it('a running pod is not also counted as pending before its status commits', () => {
    const state = stateOf({
      node: { ...storage(['s1']), c1: compute(4) },
      memory: { s1: leading, c1: running(2) },
      tally: { leadership: { leader: 's1' } },
      Job: { w: job('w', 4) },
      Pod: {
        p0: pod('p0', 'w', 'Running', 'c1'),
        p1: pod('p1', 'w', 'Pending', 'c1'),
        p2: pod('p2', 'w', 'Pending', 'c1'),
        p3: pod('p3', 'w', 'Pending'),
      },
    });
    expect([loadOf(state).tasks, pendingCount(state)]).toEqual([2, 2]);
  });

  it('has no balance metric when nothing runs', () => {
    expect(loadOf(stateOf({ node: { c1: compute(1) } })).imbalance).toBeUndefined();
  });
});

import { describe, expect, it } from 'vitest';
import { stateOf, storage } from '../../model/fixture';
import type { Fields } from '../../model/state';
import { cpuMilli, memoryMib, podOf, podStatus } from '../../model/objects';
import { loadOf } from '../../model/load';
import { headerMetrics } from '../header/metrics';
import { tasksScene } from './jobs';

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

describe('jobs', () => {
  const state = stateOf({
    Job: {
      'default/done': job(
        'done',
        4,
        {
          succeeded: 4,
          conditions: [{ type: 'Complete', status: 'True' }],
          result: { pi: '3.141592', samples: 9 },
        },
        1,
      ),
      'default/words': job('words', 8, { succeeded: 5 }, 2),
      'default/first': job('first', 2, { succeeded: 0, failed: 1 }, 1),
    },
    Pod: {
      'default/words-5': pod('words-5', 'words', 'Running', 'c1'),
      'default/words-6': pod('words-6', 'words', 'Running', 'c2'),
      'default/words-7': pod('words-7', 'words', 'Pending'),
      'default/words-0': pod('words-0', 'words', 'Succeeded', 'c1'),
    },
  });
  const scene = tasksScene(state);

  it('puts open jobs first, the oldest on top', () => {
    expect(scene.jobs.map((row) => row.name)).toEqual(['first', 'words', 'done']);
  });

  it('counts running and pending from the pods, and completions from the status', () => {
    const words = scene.jobs[1]!;
    expect([words.succeeded, words.running, words.waiting]).toEqual([5, 2, 1]);
    expect(words.summary).toBe('2 running, 1 pending');
  });

  it.each([
    [0, '2 not created yet, 1 failed attempt'],
    [2, 'π ≈ 3.141592'],
  ])('describes the state of job %i', (at, expected) => expect(scene.jobs[at]!.summary).toBe(expected));
});

describe('pending pods', () => {
  it('counts the pods of a trace together, and leaves others alone', () => {
    const names = ['openb-pod-0000', 'openb-pod-0001', 'openb-pod-0002', 'web', 'db-1'];
    const pods = Object.fromEntries(
      names.map((name, at) => [name, pod(name, '', at === 0 ? 'Succeeded' : 'Pending')]),
    );
    const scene = tasksScene(stateOf({ Pod: pods }));
    expect(scene.jobs.map((row) => [row.name, row.succeeded, row.completions, row.summary])).toEqual([
      ['openb-pod', 1, 3, '2 pending'],
    ]);
    expect(scene.singles.map((single) => single.name)).toEqual(['web', 'db-1']);
  });

  it('counts the pods of a controller together, a ReplicaSet of a Deployment as the Deployment', () => {
    const owned = (kind: string, name: string, status: Fields): Fields => ({
      metadata: { name: `${name}-x`, ownerReferences: [{ kind, name, controller: true }] },
      spec: {},
      status,
    });
    const healthy = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
    const crashLooping = {
      phase: 'Running',
      containerStatuses: [{ restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } } }],
    };
    const scene = tasksScene(
      stateOf({
        Job: {
          'default/done': job('done', 1, {
            succeeded: 1,
            conditions: [{ type: 'Complete', status: 'True' }],
          }),
          'default/open': job('open', 1),
        },
        ReplicaSet: {
          'default/web-1': {
            metadata: { ownerReferences: [{ kind: 'Deployment', name: 'web', controller: true }] },
          },
        },
        Pod: {
          'default/a': owned('ReplicaSet', 'web-1', healthy),
          'default/b': owned('ReplicaSet', 'web-1', crashLooping),
          'default/c': owned('StatefulSet', 'db', healthy),
        },
      }),
    );
    expect(
      scene.jobs.map((row) => [row.kind, row.name, row.succeeded, row.completions, row.summary]),
    ).toEqual([
      ['Job', 'open', 0, 1, '1 not created yet'],
      ['StatefulSet', 'db', 1, 1, '1 running'],
      ['Deployment', 'web', 1, 2, '2 running, 1 CrashLoopBackOff'],
      ['Job', 'done', 1, 1, 'done'],
    ]);
    expect(scene.singles).toEqual([]);
    expect(scene.pods.filter((one) => scene.belongs(one, scene.jobs[2]!)).map((one) => one.id)).toEqual([
      'default/a',
      'default/b',
    ]);
  });

  it('does not count terminating pods of a long-running workload, because they have replacements', () => {
    const of = (name: string, more: Fields = {}): Fields => ({
      metadata: { name, ...more, ownerReferences: [{ kind: 'ReplicaSet', name: 'web', controller: true }] },
      spec: {},
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    });
    const [row] = tasksScene(
      stateOf({ Pod: { 'default/a': of('a'), 'default/b': of('b', { deletionTimestamp: 5 }) } }),
    ).jobs;
    expect([row?.succeeded, row?.completions, row?.summary]).toEqual([1, 1, '1 running, 1 Terminating']);
  });

  it('counts a Job with two running pods and three terminating on a dead node as two, plus three Terminating', () => {
    const leaves = { deletionTimestamp: 5 };
    const scene = tasksScene(
      stateOf({
        Job: { 'default/w': { metadata: { name: 'w' }, spec: { completions: 5 }, status: {} } },
        Pod: Object.fromEntries(
          [{}, {}, leaves, leaves, leaves].map((more, at) => [
            `default/w-${at}`,
            pod(`w-${at}`, 'w', 'Running', 'c1', more),
          ]),
        ),
      }),
    );
    expect([scene.waiting, scene.jobs[0]?.running, scene.jobs[0]?.summary]).toEqual([
      0,
      2,
      '2 running, 3 Terminating',
    ]);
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

  it.each<[name: string, node: Fields, memory: Fields, expected: string, unrecorded: number]>([
    ['it runs', compute(1), running(1), '1 running', 0],
    [
      'it has ended, and nobody leads who could record it',
      compute(1),
      running(0),
      '1 stopped, not recorded yet',
      1,
    ],
    ['its node is down', compute(1, 'down'), {}, '1 stopped, not recorded yet', 1],
    ['its node has told nothing', compute(1), {}, '1 running', 0],
  ])('a pod recorded as running: %s', (_name, node, memory, expected, unrecorded) => {
    const scene = tasksScene(
      stateOf({
        node: { c1: node },
        memory: { c1: memory },
        Job: { w: job('w', 1) },
        Pod: { p0: pod('p0', 'w', 'Running', 'c1') },
      }),
    );
    expect([scene.jobs[0]?.summary, scene.unrecorded]).toEqual([expected, unrecorded]);
  });

  it.each<[name: string, memory: Fields, expected: string, waiting: number]>([
    ['waits, where the leader will soon hear of it', leading, '1 pending', 1],
    [
      'has finished or not started, while there is no leader',
      {},
      '1 finished or not started, not recorded yet',
      0,
    ],
  ])('a bound pod that its node is not running %s', (_name, leader, expected, waiting) => {
    const scene = tasksScene(
      stateOf({
        node: { ...storage(['s1']), c1: compute(4) },
        memory: { s1: leader, c1: running(0) },
        tally: { leadership: { leader: leader.leading ? 's1' : '' } },
        Job: { w: job('w', 1) },
        Pod: { p0: pod('p0', 'w', 'Pending', 'c1') },
      }),
    );
    expect([scene.jobs[0]?.summary, scene.waiting, scene.unreported]).toEqual([
      expected,
      waiting,
      1 - waiting,
    ]);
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
    const scene = tasksScene(state);
    expect([loadOf(state).tasks, scene.waiting, scene.jobs[0]?.summary]).toEqual([
      2,
      2,
      '2 running, 2 pending',
    ]);
    expect(headerMetrics(state).tasks).toEqual({ running: 2, waiting: 2 });
  });

  it('has no balance metric when nothing runs', () => {
    expect(loadOf(stateOf({ node: { c1: compute(1) } })).imbalance).toBeUndefined();
  });
});

/** The step lines of the two cards. */
import { consensusLine } from '../../../src/stage/steps/line/consensus';
import { badgesOf } from '../../../src/stage/steps/line/layout';
import { taskLine } from '../../../src/stage/steps/line/task';
import { ONE_TASK } from '../../../src/stage/workloads/commands';
import { OUTCOME_FAMILY } from '../checks/outcomes.testing';
import { STEP_CHECKS, STEP_RELATIONS } from '../checks/steps.testing';
import { on, split, type Story } from '../story.testing';
import type { Topic } from '../topic.testing';

const TRAFFIC = { type: 'set-background', on: true };
const TASK = { ...ONE_TASK, client: 'w1' };
const WRITE = { type: 'put-key', client: 'w1', key: 'x', value: '7' };
const READ = { type: 'get-key', client: 'w1', key: 'x' };
const COMPUTE = ['c1', 'c2', 'c3', 'c4', 'c5', 'c6'];

const stories: Record<string, Story> = {
  'steps of the traffic and the user, through a failover': {
    steps: [
      [20, TRAFFIC],
      [10, WRITE, TASK],
      [45, ...on('kill', 's1')],
    ],
  },
  ...Object.fromEntries(
    ['explore', 'explore:raft'].map((scenario) => [
      `every step of an election and a write in ${scenario}`,
      {
        scenario,
        intervalUs: 200_000,
        steps: [
          [2.6, ...on('time-out', 's3')],
          [2.4, WRITE],
        ],
      },
    ]),
  ),
  'steps of a placement, and of a client that is cut off': {
    intervalUs: 300_000,
    steps: [
      [2.7, TASK],
      [0.6, split('w1'), WRITE, { ...WRITE, value: '8' }],
    ],
  },
  'steps of a hopeless campaign beside one that wins': {
    steps: [
      [4, split('s1', 's2')],
      [3, ...on('time-out', 's2')],
      [3, ...on('time-out', 's2')],
    ],
  },
  'steps of a lost write, and of the same write again': {
    steps: [
      [
        8,
        {
          type: 'partition',
          groups: [
            ['s1', 's2', 'w1'],
            ['s3', 's4', 's5'],
          ],
        },
      ],
      [14, { ...WRITE, via: 's1' }],
      [5, { ...WRITE, client: 'w2' }],
    ],
  },
  'steps of reads and other operations': {
    steps: [
      [3, READ],
      [3, { ...READ, replica: 's2' }],
      [3, { ...READ, key: 'k'.repeat(30) }],
      [4, { ...WRITE, type: 'compare-and-set', expected: 'none' }],
      [14, ...on('kill', 's1', 's2', 's3'), WRITE],
    ],
  },
  'steps of a Raft candidate whose log is too old': {
    scenario: 'explore:raft',
    steps: [
      [2, ...on('kill', 's5'), WRITE],
      [2, ...on('restart', 's5'), ...on('time-out', 's5')],
    ],
    intervalUs: 500_000,
  },
  'steps of two candidates': { steps: [[2, ...on('time-out', 's3', 's5')]] },
  'steps of a refused pre-vote': {
    settings: { 'consensus.pre_vote': true },
    steps: [[4, ...on('time-out', 's3')]],
  },
  'steps of a winner that crashes': {
    steps: [
      [0.8, ...on('time-out', 's3')],
      [9, ...on('kill', 's3')],
    ],
  },
  'steps of a task whose node fails': {
    steps: [
      [2, ...on('cordon', ...COMPUTE.slice(1))],
      [6, TASK],
      [20, ...on('kill', 'c1')],
      [12, ...on('restart', 'c1')],
      [12, ...on('kill', 'c1'), ...on('restart', 'c1')],
      [2, ...on('kill', 'w1')],
    ],
  },
  'steps of a task that is evicted from a node that is cut off': {
    intervalUs: 400_000,
    steps: [
      [1, ...on('cordon', ...COMPUTE.slice(2))],
      [4, { ...TASK, duration_ms: 30_000 }],
      [16, split('c2')],
    ],
  },
  'steps of a task whose node cannot report': {
    steps: [
      [1, ...on('cordon', ...COMPUTE.slice(1))],
      [4, { ...TASK, duration_ms: 3000 }],
      [4, split('c1')],
    ],
  },
  'steps of a task for which one node has room': {
    settings: { compute_nodes: 3 },
    steps: [[4, { ...TASK, cpu_milli: 4000 }]],
  },
  'steps of a task that preempts others': {
    steps: [
      [6, { ...TASK, count: 22, duration_ms: 60_000 }],
      [6, { ...TASK, cpu_milli: 3000, priority: 100 }],
    ],
  },
  'steps of a task whose pod is deleted': {
    steps: [
      [6, { ...TASK, name: 'one' }],
      [4, { type: 'delete-object', kind: 'Pod', name: 'one-0' }],
    ],
    intervalUs: 500_000,
  },
  'steps of tasks without a client, and of a deleted one': {
    steps: [
      [10, { ...ONE_TASK, name: 'twice', count: 3, duration_ms: 1000 }],
      [4, { ...ONE_TASK, name: 'twice' }],
      [6, { ...TASK, name: 'doomed' }],
      [6, { type: 'delete-object', kind: 'Job', name: 'doomed' }],
    ],
  },
};

const INVITATIONS = ['consensus', 'task'].flatMap((of) => [`invite-${of}`, `empty-${of}`]);

export const steps: Topic = {
  read({ timeline }) {
    const lines = { consensus: consensusLine(timeline), task: taskLine(timeline) };
    return Object.entries(lines).flatMap(([subject, line]) => {
      if (line === null) return [];
      const states = badgesOf(line).map(({ state }) => state);
      const text = `${line.title} | ${line.sentence} | ${line.done}`;
      return { place: 'steps', subject, text, data: { ...line, states } };
    });
  },
  covers: /^follow-line-/,
  checks: STEP_CHECKS,
  families: [OUTCOME_FAMILY],
  labels: [
    'follow-requested',
    ...['step', 'step-about', ...INVITATIONS].map((code) => `follow-line-${code}`),
  ],
  relations: STEP_RELATIONS,
  stories,
};

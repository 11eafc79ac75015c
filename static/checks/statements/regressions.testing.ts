/** The stories that have shown a wrong statement. README.md says how to add and repair one. */
import { ClusterState } from '../../src/history/state';
import { ONE_TASK, setScoring, startDeployment, startService } from '../../src/stage/workloads/commands';
import type { Command } from '../../src/wire/socket';
import { applyShop, MISTAKES, SHOP_REQUESTS } from './manifests.testing';
import { on, split, type Story } from './story.testing';
import type { Regression } from './verify.testing';

const WEBSITE = startService(new ClusterState());
const TASK = { ...ONE_TASK, client: 'w1' };
const TRAFFIC = { type: 'set-background', on: true };
const HEAL = { type: 'heal-network' };

const shop = (mistake: keyof typeof MISTAKES): Command => applyShop(MISTAKES[mistake]);

/** The seed is the simulator's. It sets the timing, but not the actions. */
const cluster =
  (scenario: string) =>
  (replicas: number, seed: number, ...options: ('check_quorum' | 'pre_vote')[]): Omit<Story, 'steps'> => ({
    scenario,
    seed,
    settings: {
      replicas,
      'consensus.check_quorum': options.includes('check_quorum'),
      'consensus.pre_vote': options.includes('pre_vote'),
    },
  });
const [paxos, raft] = [cluster('explore'), cluster('explore:raft')];

export const REGRESSIONS: Record<string, Regression> = {
  'a replica whose disk is full refuses because of a vote that it could not save': {
    ...raft(3, 90171),
    topics: ['steps'],
    reaches: 'follow-line-refused-rival',
    steps: [
      [10],
      [10.3, { type: 'cut-link', src: 's1', dst: 's2', both: true }],
      [28, { type: 'fill-disk', node: 's3' }],
    ],
  },
  'the API server changes replicas in the instant of an action': {
    ...paxos(3, 90014, 'check_quorum'),
    topics: ['kubernetes', 'nodes'],
    reaches: 'stage-uses',
    steps: [
      [3, { type: 'set-rate', per_1000_s: 300 }],
      [0, { type: 'cut-link', src: 's2', dst: 's1', both: false }],
      [
        0,
        {
          type: 'partition',
          groups: [
            ['s1', 'c5', 'c6', 'w1', 'api1'],
            ['s2', 's3', 'c1', 'c2', 'c3', 'c4', 'w2', 'x1'],
          ],
        },
      ],
      [3, { type: 'cordon-node', node: 'c6' }],
      [1, { type: 'heal-partition', partition: 'p1' }],
      [6, { type: 'kill-node', node: 's2' }],
      [6, { type: 'restart-node', node: 's2' }],
      [2],
    ],
  },
  'a torn write and a one-way cut beside a website': {
    ...raft(3, 67),
    topics: ['status', 'narratives'],
    reaches: 'fault-torn-write-sentence',
    steps: [
      [10, ...WEBSITE],
      [1, TASK],
      [3, { type: 'tear-write', node: '$leader' }],
      [0.3, { type: 'cut-link', src: 's1', dst: 's2', both: false }],
      [12, TASK],
    ],
  },
  'tampering and repeated partitions beside a wrong selector': {
    ...paxos(6, 74, 'check_quorum'),
    topics: ['status', 'narratives'],
    reaches: 'summary-cause-requests',
    steps: [
      [3, shop('wrong-selector'), SHOP_REQUESTS],
      [6, { type: 'tamper-on-link', tamper_ppm: 300000, src: '$follower(1)', both: true }],
      [6, split('$leader', '$follower', 'w2')],
      [3, { type: 'end-fault', fault: 'tamper:s3-*' }],
      [6, ...on('cordon', 'c3')],
      [3, HEAL],
      [0.3, split('s1', 's2', 'w2')],
      [12, ...on('kill', 's4')],
    ],
  },
  'a torn write between two partitions': {
    ...raft(3, 145),
    topics: ['status', 'narratives'],
    reaches: 'draft-unreachable',
    steps: [
      [6, TASK],
      [6, split('$follower', 'c3', 'c4')],
      [0.3, { type: 'tear-write', node: '$leader' }],
      [9, { ...TASK, cpu_milli: 8000 }],
      [12, split('s3', 'c4', 'w1', 'x1')],
    ],
  },
  'a cut link, a clock step and a drain': {
    ...paxos(7, 294, 'check_quorum'),
    topics: ['status', 'narratives'],
    reaches: 'episode-election-loop',
    steps: [
      [3, { type: 'cut-link', src: '$follower(2)', dst: '$leader', both: true }],
      [10, { type: 'step-clock', node: '$follower', by_us: 10000000 }],
      [12, ...on('drain', 'c2')],
    ],
  },
  'a forced election over slow links': {
    ...raft(7, 321, 'pre_vote'),
    topics: ['status', 'narratives'],
    reaches: 'summary-unanswered',
    steps: [
      [0.3, ...on('kill', '$leader')],
      [10, { type: 'delay-link', delay_us: 1000000, both: true }],
      [1, { type: 'get-key', client: 'w2', key: 'x' }, { type: 'set-rate', client: 'w1', per_1000_s: 500 }],
      [0.3, split('s2')],
      [3, ...on('time-out', '$follower(3)')],
      [12, ...on('restart', '$down')],
    ],
  },
  'the only replica resumes after a pause': {
    ...raft(1, 20053),
    topics: ['status', 'nodes'],
    reaches: 'ui-problem-paused',
    steps: [[8], [24, ...on('pause', '$leader')], [12, ...on('resume', '$paused')]],
  },
  'requests fail after a partition and the loss of the leader': {
    ...paxos(4, 20062),
    topics: ['status', 'kubernetes'],
    reaches: 'service-fault-cost',
    steps: [
      [9, shop('out-of-memory'), SHOP_REQUESTS],
      [13, split('c2')],
      [10, ...on('kill', '$leader')],
      [10, { type: 'heal-partition', partition: 'p1' }],
    ],
  },
  'an election just after a heal': {
    ...raft(5, 20125),
    topics: ['status'],
    reaches: 'stream-network-partitioned',
    steps: [[10], [3, split('$follower(2)')], [3, HEAL]],
  },
  'a restarted replica crashes again': {
    ...paxos(5, 20150),
    topics: ['narratives'],
    reaches: 'draft-repaired',
    steps: [
      [12.3, shop('exiting')],
      [16.3, { type: 'fail-disk', node: '$follower(2)' }],
      [3, ...on('restart', '$down')],
    ],
  },
  'an outage whose cause changes': {
    ...raft(4, 20167),
    topics: ['narratives'],
    reaches: 'summary-cause-no-quorum',
    steps: [
      [3, shop('wrong-port'), SHOP_REQUESTS],
      [26, split('$leader', 'w2')],
      [21, split('$leader')],
    ],
  },
  'a write over slow links': {
    ...raft(7, 20211),
    topics: ['narratives'],
    reaches: 'draft-waiting',
    steps: [
      [16],
      [13, { type: 'delay-link', delay_us: 1000000, both: true }],
      [10, { type: 'put-key', client: 'w1', key: 'x', value: 'v5' }],
    ],
  },
  'a deaf replica starts an election': {
    ...paxos(5, 20246),
    topics: ['status'],
    reaches: 'ui-health-no-leader',
    steps: [[6, { type: 'isolate-node', node: '$follower', way: 'deaf' }]],
  },
  'a write through a follower as the leader is killed': {
    ...paxos(3, 21282),
    topics: ['narratives'],
    reaches: 'draft-waiting',
    steps: [
      [6.6, { type: 'lose-fsync', node: '$leader' }],
      [1, { type: 'put-key', client: 'w2', key: 'x', value: 'v3', via: '$follower' }],
      [10, ...on('kill', '$leader')],
    ],
  },
  'requests fail in a zone whose replica was already down': {
    ...paxos(4, 30020),
    topics: ['status', 'kubernetes'],
    reaches: 'service-fault-cost',
    steps: [
      [4, ...WEBSITE],
      [19, ...on('kill', '$follower(2)')],
      [10.3, { type: 'together', commands: on('kill', '$follower(1)', 'c3', 'c4') }],
      [6, ...on('restart', 's4')],
    ],
  },
  'a zone fails beside an autoscaler at its limit': {
    ...raft(9, 30025),
    topics: ['status', 'events', 'kubernetes'],
    reaches: 'request-reason-autoscaler-limit',
    steps: [
      [9, shop('autoscaler-limit'), SHOP_REQUESTS],
      [0.3, { type: 'drop-message', message: '$message(client-reply)' }],
      [11, ...on('cordon', 'c2')],
      [
        12,
        {
          type: 'together',
          commands: on('kill', '$follower(2)', '$follower(3)', '$follower(4)', 'c3', 'c4'),
        },
      ],
    ],
  },
  'a container runs out of memory before its status says so': {
    ...paxos(7, 31000),
    topics: ['kubernetes', 'tiles'],
    reaches: 'episode-reason-out-of-memory',
    steps: [[9, shop('out-of-memory')]],
  },
  'a client is cut off with a mute leader': {
    ...paxos(5, 31010),
    topics: ['nodes'],
    reaches: 'ui-cluster-client-cut-off',
    steps: [
      [9],
      [10, split('$leader', '$follower', 'w2')],
      [10, { type: 'isolate-node', node: '$follower', way: 'mute' }],
    ],
  },
  'pods lack room while the quorum is lost': {
    ...paxos(5, 31022),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-reason-full',
    steps: [
      [3.3, shop('too-many'), SHOP_REQUESTS],
      [10.3, split('$follower(3)')],
      [17.3, ...on('pause', '$leader')],
      [12, ...on('kill', '$leader')],
    ],
  },
  'a Service lists an endpoint that does not work': {
    ...paxos(5, 32006),
    topics: ['kubernetes'],
    reaches: 'work-service',
    steps: [[5, shop('wrong-port')]],
  },
  'most nodes have no pod': {
    ...raft(1, 32013),
    topics: ['kubernetes', 'tiles'],
    reaches: 'property-unit-pods',
    steps: [[9.3], [6, split('$leader')], [0.3, { type: 'heal-partition', partition: 'p1' }]],
  },
  'requests are held until a pod is ready': {
    ...raft(3, 32021),
    topics: ['kubernetes'],
    reaches: 'service-held',
    steps: [[3, shop('exiting'), SHOP_REQUESTS]],
  },
  'an unexplained episode after message loss has ended': {
    ...raft(6, 32029, 'check_quorum'),
    topics: ['status'],
    reaches: 'episode-cause-unknown',
    steps: [
      [1, { type: 'lose-on-link', loss_ppm: 900000, both: false }],
      [10, { type: 'get-key', client: 'w2', key: 'x', replica: '$follower(2)' }],
      [1, { type: 'end-fault', fault: 'link-loss:*>*' }],
      [0.3, { type: 'get-key', client: 'w1', key: 'x' }],
      [0.3, { type: 'cut-link', src: 's3', dst: 's4', both: false }],
      [6, { type: 'put-key', client: 'w2', key: 'x', value: 'v5', via: 's2' }],
      [12, TASK],
    ],
  },
  'a corrupted message is rejected': {
    ...paxos(3, 33008),
    topics: ['events'],
    reaches: 'stream-message-altered',
    steps: [[19], [9, { type: 'corrupt-link', corrupt_ppm: 300000, src: '$leader', both: false }]],
  },
  'a link between stopped replicas is cut': {
    ...raft(8, 33019, 'check_quorum'),
    topics: ['status'],
    reaches: 'ui-health-down',
    steps: [
      [10],
      [13.3, ...on('kill', '$leader')],
      [1, { type: 'wipe-disk', node: '$follower(5)' }],
      [6, { type: 'cut-link', src: 's1', dst: 's8', both: false }],
      [12, split('$leader', '$follower(2)', '$follower(3)', 'c3', 'c4')],
    ],
  },
  'tasks wait for room and for the registry': {
    ...raft(5, 33025, 'pre_vote'),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-reason-image',
    steps: [
      [9, { type: 'set-rate', per_1000_s: 300 }],
      [3, startDeployment(new ClusterState()).command],
      [3, split('$follower(3)')],
      [0.3, { type: 'stop-registry' }],
      [6, TASK],
      [3, { ...TASK, count: 8, cpu_milli: 3000 }],
      [1, HEAL],
      [10, { type: 'get-key', client: 'w2', key: 'x', replica: '$leader' }],
      [12, ...on('drain', 'c2')],
    ],
  },
  'a client stays cut off across elections': {
    ...paxos(5, 34008),
    topics: ['status', 'nodes'],
    reaches: 'ui-cluster-client-cut-off',
    steps: [
      [3, { type: 'set-rate', per_1000_s: 300 }],
      [11, split('$leader', '$follower', 'w2')],
      [6, ...on('kill', '$follower')],
      [10, ...on('pause', '$follower(2)')],
      [10, { type: 'get-key', client: 'w1', key: 'x', replica: 's4' }],
      [10, ...on('resume', '$paused')],
      [18, ...on('restart', '$down')],
    ],
  },
  'a link is cut away from the replicas': {
    ...raft(3, 34011),
    topics: ['status', 'tiles'],
    reaches: 'episode-fault-cut',
    steps: [[6], [6, split('$leader')], [6, { type: 'cut-link', src: 'c2', dst: 'w1', both: false }]],
  },
  'requests are stopped while the quorum is lost': {
    ...raft(1, 34015),
    topics: ['kubernetes', 'status'],
    reaches: 'ui-health-down',
    steps: [
      [3, ...WEBSITE],
      [7.3, ...on('pause', '$leader')],
      [3, { type: 'set-requests', service: 'web', namespace: 'default', rate: 0 }],
    ],
  },
  'requests go to a dead pod while the quorum is lost': {
    ...paxos(7, 35004, 'check_quorum'),
    topics: ['status', 'kubernetes'],
    reaches: 'ui-health-down',
    steps: [
      [19, ...WEBSITE],
      [10.6, split('$leader', '$follower', '$follower(1)', 'w2')],
      [12, { type: 'together', commands: on('kill', '$leader', '$follower(5)', 'c5', 'c6') }],
    ],
  },
  'endpoints cannot be learned without a quorum': {
    ...raft(8, 35021),
    topics: ['kubernetes', 'status', 'tiles'],
    reaches: 'request-reason-no-ready',
    steps: [
      [3, ...WEBSITE],
      [6, ...on('kill', '$leader')],
      [
        27,
        {
          type: 'together',
          commands: on('kill', '$follower(2)', '$follower(3)', '$follower(4)', 'c3', 'c4'),
        },
      ],
    ],
  },
  'the last running replica is isolated': {
    ...raft(2, 37011),
    topics: ['nodes'],
    reaches: 'stage-side-cut-off',
    steps: [[3], [13, ...on('kill', '$follower')], [6, split('s1')]],
  },
  'the majority is split while two replicas are down': {
    ...raft(9, 37019, 'check_quorum'),
    topics: ['nodes'],
    reaches: 'stage-reaches',
    steps: [
      [9, shop('autoscaler-limit')],
      [3, ...on('kill', '$leader')],
      [1, ...on('kill', 's2')],
      [3, { type: 'set-network', loss_ppm: 200000, duplicate_ppm: 0, reorder_ppm: 0 }],
      [3, TASK],
      [0.3, { type: 'cut-link', src: '$follower', dst: 's2', both: true }],
      [6, { type: 'split-majority', leader: 'majority' }],
      [12, ...on('restart', '$down')],
    ],
  },
  'a one-way cut among eight replicas': {
    ...raft(8, 37023),
    topics: ['nodes'],
    reaches: 'stage-only-way',
    steps: [
      [9, shop('always-pulls'), SHOP_REQUESTS],
      [10, { type: 'lose-fsync', node: '$follower(4)' }],
      [10, { type: 'end-fault', fault: 'lost-fsync:s6' }],
      [3, { type: 'reorder-link', reorder_ppm: 300000, src: '$follower(3)', both: false }],
      [0.3, { type: 'cut-link', src: '$leader', dst: '$follower(2)', both: false }],
      [1, { type: 'hold-message', message: '$message(client-request)' }],
      [12, { type: 'get-key', client: 'w2', key: 'x' }],
    ],
  },
  'the only replica restarts with a committed log': {
    ...paxos(1, 38018),
    topics: ['status', 'nodes'],
    reaches: 'grid-is-unannounced',
    steps: [
      [22.3, shop('out-of-memory')],
      [11.6, ...on('kill', '$leader')],
      [12, ...on('restart', '$down')],
    ],
  },
  'a replica is paused after a heal': {
    ...raft(3, 38027),
    topics: ['status', 'nodes'],
    reaches: 'grid-committed-through',
    steps: [
      [19, { type: 'set-rate', per_1000_s: 300 }],
      [6, { ...TASK, cpu_milli: 8000 }],
      [1, split('$leader', 'c2', 'c3', 'c4', 'c6')],
      [1, { ...TASK, count: 8, cpu_milli: 3000 }],
      [0.3, TASK],
      [10, { type: 'get-key', client: 'w1', key: 'x' }],
      [1, HEAL],
      [12, ...on('pause', '$leader')],
    ],
  },
  'a container exits while the leader is paused': {
    ...paxos(4, 39016),
    topics: ['kubernetes'],
    reaches: 'work-exited-unreported',
    steps: [
      [3, shop('liveness-probe'), SHOP_REQUESTS],
      [3.9, ...on('pause', '$leader')],
    ],
  },
  'requests begin to fail within a second': {
    ...raft(4, 39017, 'pre_vote'),
    topics: ['kubernetes', 'tiles'],
    reaches: 'service-failing',
    steps: [[12.3, shop('exiting'), SHOP_REQUESTS]],
  },
  'a partition after the first leader has returned': {
    ...raft(9, 39021),
    topics: ['nodes'],
    reaches: 'stage-side-cut-off',
    steps: [
      [9, TASK],
      [3, { type: 'step-clock', node: 'w1', by_us: 10000000 }],
      [10, ...on('kill', '$leader')],
      [10, ...on('restart', '$down')],
      [12, split('$follower(2)')],
    ],
  },
  'an eviction commits after its partition has healed': {
    ...raft(4, 40005),
    topics: ['status', 'kubernetes'],
    reaches: 'ui-task-state-terminating',
    steps: [
      [8, TRAFFIC],
      [10, split('c5')],
      [6, { type: 'heal-partition', partition: 'p1' }],
    ],
  },
  'a compute node is cut off beside a failing disk': {
    ...raft(3, 40029, 'check_quorum'),
    topics: ['status', 'kubernetes'],
    reaches: 'ui-load-cut',
    steps: [
      [0.3, ...on('kill', '$leader')],
      [10, { type: 'hold-message', message: '$message(kube)' }],
      [1, { type: 'get-key', client: 'w1', key: 'x', replica: '$follower' }],
      [3, ...on('restart', '$down')],
      [0.3, { type: 'fail-disk', node: '$follower' }],
      [1, split('c4')],
      [10, HEAL],
      [12, { type: 'release-message', message: {} }],
    ],
  },
  'a task is submitted before manual delivery': {
    ...raft(1, 41036),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-fault-manual',
    steps: [
      [3, TASK],
      [11, { type: 'set-delivery', manual: true }],
      [1, { type: 'time-out-node', node: '$leader', timer: 'heartbeat' }],
      [5, { type: 'deliver-message', message: {} }],
      [12, { type: 'set-rate', per_1000_s: 300 }],
    ],
  },
  'a partition beside pods that never fitted': {
    ...raft(1, 41087),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-reason-full',
    steps: [
      [6.6, shop('too-many'), SHOP_REQUESTS],
      [9.3, split('$leader')],
    ],
  },
  'a node without the pods of a failing Service is killed': {
    ...raft(3, 41147),
    topics: ['kubernetes', 'status', 'tiles'],
    reaches: 'request-reason-unreachable',
    steps: [
      [14, TRAFFIC],
      [23, ...WEBSITE],
      [0.3, split('$leader', 'c1', 'c3', 'c4', 'c6', 'w2', 'x1')],
      [10, ...on('kill', 'c5')],
    ],
  },
  'a replica is killed after its writes were overwritten': {
    ...paxos(3, 41160),
    topics: ['status'],
    reaches: 'episode-write-overwritten',
    steps: [
      [22, { type: 'set-rate', per_1000_s: 300 }],
      [10, split('$leader', 'w2')],
      [6, { type: 'heal-partition', partition: 'p1' }],
      [1, ...on('kill', '$follower')],
    ],
  },
  'an election is won while two replicas are down': {
    ...raft(5, 42017),
    topics: ['nodes'],
    reaches: 'ui-cluster-elected',
    steps: [
      [6, TASK],
      [16.3, ...on('kill', '$leader')],
      [10, ...on('kill', '$leader')],
    ],
  },
  'a ring and a bridge cause elections': {
    ...raft(5, 50121),
    topics: ['narratives'],
    reaches: 'draft-elected',
    steps: [
      [10, { type: 'make-ring' }],
      [3, ...on('pause', 's5')],
      [23.3, { type: 'make-bridge', node: 's4' }],
    ],
  },
  'a rollout begins before all pods are ready': {
    ...paxos(5, 50339, 'pre_vote'),
    topics: ['narratives'],
    reaches: 'draft-ready',
    steps: [
      [6, ...WEBSITE],
      [
        6,
        {
          type: 'set-image',
          kind: 'Deployment',
          name: 'web',
          namespace: 'default',
          container: 'web',
          image: 'web:v2',
        },
      ],
    ],
  },
  'a client is killed during its read': {
    ...paxos(2, 50478),
    topics: ['narratives'],
    reaches: 'draft-onset-down',
    steps: [[6.3], [0.3, { type: 'get-key', client: 'w2', key: 'x' }], [6, ...on('kill', 'w2')]],
  },
  'a liveness probe kills a container': {
    ...paxos(4, 50560, 'pre_vote'),
    topics: ['kubernetes', 'tiles'],
    reaches: 'episode-reason-liveness-probe',
    steps: [
      [3, shop('liveness-probe')],
      [10, { ...TASK, cpu_milli: 8000 }],
      [1, { type: 'scale-object', kind: 'Deployment', name: 'shop', namespace: 'default', replicas: 1 }],
    ],
  },
  'a kubelet restarts without its containers': {
    ...raft(5, 50563),
    topics: ['kubernetes'],
    reaches: 'work-not-running',
    steps: [
      [3.3, { ...TASK, count: 8, cpu_milli: 3000 }],
      [0.3, { type: 'together', commands: on('kill', '$leader', 'c5', 'c6') }],
      [12, { type: 'heal-everything' }],
    ],
  },
  'a write through a wiped replica': {
    ...raft(4, 50691),
    topics: ['narratives'],
    reaches: 'draft-waiting',
    steps: [
      [3, ...WEBSITE],
      [6, { ...TASK, count: 8, cpu_milli: 3000 }],
      [6, { type: 'wipe-disk', node: '$follower(2)' }],
      [0.6, ...on('restart', '$down')],
      [0.3, { type: 'put-key', client: 'w2', key: 'x', value: 'v5', via: '$follower(2)' }],
      [12.3, ...on('kill', '$follower(1)')],
    ],
  },
  'a removed replica returns with a higher term': {
    ...raft(5, 3),
    topics: ['status', 'narratives'],
    reaches: 'ui-overview-successor',
    steps: [
      [2, ...on('kill', 's2')],
      [4, { type: 'remove-replica', node: 's2' }],
      [12, ...on('restart', 's2')],
      [6, { type: 'add-replica', node: 's2' }],
    ],
  },
  'a removed leader hands over': {
    ...raft(5, 50705),
    topics: ['status'],
    reaches: 'ui-overview-successor',
    steps: [[1], [13, { type: 'remove-replica', node: '$leader' }]],
  },
  'a link is cut just after a heal': {
    ...raft(6, 60525),
    topics: ['status'],
    reaches: 'episode-fault-cut',
    steps: [
      [3.3, { type: 'set-rate', per_1000_s: 300 }],
      [0.3, split('$leader', '$follower', 'w2')],
      [3, { type: 'replay-message', message: '$message(appended)' }],
      [0.3, { type: 'heal-partition', partition: 'p1' }],
      [12, { type: 'cut-link', src: '$follower(3)', dst: '$follower', both: true }],
    ],
  },
  'a replica is removed behind a bridge': {
    ...paxos(9, 60730),
    topics: ['status'],
    reaches: 'episode-action-remove-replica',
    steps: [
      [3],
      [11, { type: 'make-bridge', node: '$follower(6)' }],
      [6, { type: 'remove-replica', node: '$follower(5)' }],
    ],
  },
  'a failing disk crashes a replica that then restarts': {
    ...raft(9, 70013, 'pre_vote'),
    topics: ['status'],
    reaches: 'fault-failing-disk-sentence',
    steps: [
      [4, TRAFFIC],
      [1, { type: 'put-key', client: 'w1', key: 'x', value: 'v1', via: '$follower' }],
      [12, { type: 'fail-disk', node: '$leader' }],
      [3, ...on('restart', '$down')],
    ],
  },
  'traffic repeats its requests over corrupting links': {
    ...paxos(3, 70214, 'check_quorum'),
    topics: ['events'],
    reaches: 'stream-message-altered',
    steps: [
      [14, TRAFFIC],
      [9, ...WEBSITE],
      [20, { type: 'corrupt-link', corrupt_ppm: 300000, both: true }],
      [10.3, { type: 'end-fault', fault: 'link-corruption:*-*' }],
    ],
  },
  'an image pull fails while other pods lack room': {
    ...raft(5, 70621),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-reason-image',
    steps: [
      [3.6, shop('too-many'), SHOP_REQUESTS],
      [10, { type: 'stop-registry' }],
    ],
  },
  'a forced election under message loss': {
    ...paxos(7, 70988),
    topics: ['status'],
    reaches: 'episode-action-time-out-node',
    steps: [
      [4, TRAFFIC],
      [9, ...WEBSITE],
      [0.3, { type: 'set-network', loss_ppm: 600000, duplicate_ppm: 0, reorder_ppm: 0 }],
      [10, ...on('time-out', '$follower')],
    ],
  },
  'a pod and a machine have both crashed': {
    ...paxos(4, 90214),
    topics: ['nodes', 'kubernetes'],
    reaches: 'work-crashed-unreported',
    steps: [
      [9, shop('startup-probe'), SHOP_REQUESTS],
      [
        3,
        {
          type: 'api-request',
          verb: 'patch',
          client: 'dashboard',
          retry: true,
          kind: 'Deployment',
          namespace: 'default',
          name: 'shop',
          patch_type: 'application/strategic-merge-patch+json',
          object:
            '{"spec":{"template":{"metadata":{"annotations":{"sim/exit-code":"1","sim/duration":"1s","sim/ready-after":"60s"}},"spec":{"containers":[{"name":"shop","image":"nginx:v2"}]}}}}',
        },
      ],
      [6, { type: 'together', commands: on('kill', '$follower(2)', 'c5', 'c6') }],
    ],
  },
  'the rest of a zone is killed after its replica': {
    ...paxos(3, 90196),
    topics: ['status'],
    reaches: 'episode-action-zone-failed',
    steps: [
      [12, { type: 'kill-node', node: 's1' }],
      [6, { type: 'together', commands: on('kill', 'c1', 'c2') }],
      [6],
    ],
  },
  'an election is won just after a heal': {
    ...raft(3, 90651),
    topics: ['nodes'],
    reaches: 'ui-cluster-elected',
    steps: [[33], [4, split('$leader', 'w2')], [3, { type: 'heal-partition', partition: 'p1' }]],
  },
  'a replica is removed during a partition': {
    ...paxos(4, 90938),
    topics: ['steps'],
    reaches: 'follow-paxos-learned',
    steps: [
      [12, split('$leader', 'w2')],
      [12, { type: 'remove-replica', node: '$follower(1)' }],
    ],
  },
  'a pod starts while its status reports a failed pull': {
    ...paxos(5, 90940),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-reason-image',
    steps: [
      [4, TRAFFIC],
      [3, ...WEBSITE],
      [6, { type: 'stop-registry' }],
      [7, { type: 'end-fault', fault: 'registry-down' }],
    ],
  },
  'a task is bound to a node that has just been marked unreachable': {
    ...raft(8, 90661),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-task-backoff',
    steps: [
      [13.3, TRAFFIC],
      [10, split('c2')],
      [4, { type: 'heal-partition', partition: 'p1' }],
    ],
  },
  'one of two killed nodes is restarted without a leader': {
    ...paxos(1, 90980),
    topics: ['status', 'kubernetes'],
    reaches: 'ui-eviction-unnoticed',
    steps: [
      [13, TRAFFIC],
      [3, { type: 'together', commands: on('kill', 'c5', 'c6') }],
      [16, { type: 'kill-node', node: 's1' }],
      [2, { type: 'restart-node', node: 'c5' }],
    ],
  },
  'a node is added after a partition': {
    ...raft(3, 90677),
    topics: ['status'],
    reaches: 'stream-network-partitioned',
    steps: [
      [1, split('$follower')],
      [1, { type: 'add-node', node: 'c7', zone: 'a', cpu_milli: 4000, memory_mib: 8192 }],
      [3, ...on('kill', '$leader')],
    ],
  },
  'two kills at one instant, with another action between them': {
    ...raft(3, 90833),
    topics: ['events'],
    reaches: 'stream-machines',
    steps: [[3, ...on('kill', 'c3', 'c4'), split('s2'), ...on('kill', 'c1')]],
  },
  'a machine restarts at the instant at which its zone fails': {
    ...raft(5, 90335),
    topics: ['narratives'],
    reaches: 'draft-onset-down',
    steps: [[3, { type: 'together', commands: on('kill', 's1', 's2', 'c1', 'c2') }, ...on('restart', 'c2')]],
  },
  'an evicted attempt starts after the one that succeeds': {
    ...paxos(3, 90754, 'check_quorum', 'pre_vote'),
    topics: ['narratives'],
    reaches: 'draft-task-complete',
    steps: [
      [16, ...on('pause', 'c5'), { ...TASK, duration_ms: 10_000 }],
      [10, ...on('resume', 'c5')],
    ],
  },
  'a task is submitted as an election timer is made to expire': {
    ...raft(5, 90559),
    topics: ['narratives'],
    reaches: 'draft-action-submit-tasks',
    steps: [[6, ...on('time-out', 's4'), { ...TASK, cpu_milli: 8000 }]],
  },
  'a read waits for a winner whose first entry is chosen before the slots below it': {
    ...paxos(3, 170),
    topics: ['steps'],
    reaches: 'follow-line-behind',
    steps: [
      [14, TRAFFIC],
      [3, { type: 'set-rate', per_1000_s: 300 }],
      [10, setScoring('pack')],
      [6, { type: 'corrupt-link', corrupt_ppm: 300_000, src: '', dst: '', both: true }],
      [0, { type: 'limit-bandwidth', bytes_per_s: 1_000, src: '', dst: 's3', both: true }],
      [7, ...on('time-out', 's3')],
      [1, { type: 'get-key', client: 'w2', key: 'x' }],
    ],
  },
  'a stalled leader is deposed before any client is answered': {
    ...raft(5, 90923),
    topics: ['status'],
    reaches: 'episode-former-leader-stalled',
    steps: [
      [14, TRAFFIC],
      [3, { type: 'set-rate', per_1000_s: 300 }],
      [0, ...on('kill', 's1')],
      [10, { type: 'corrupt-link', corrupt_ppm: 300_000, src: '', dst: 's3', both: true }],
      [0, { type: 'transfer-leadership', node: 's2' }],
      [10, ...on('kill', 's4')],
      [10, { type: 'drift-clock', node: 'c6', drift_ppm: 10_000 }],
      [0, { type: 'drop-message', message: '$message(heartbeat)' }],
      [1, { type: 'drop-message', message: '$message(heartbeat)' }],
      [12, { ...TASK, duration_ms: 10_000 }],
    ],
  },
  'a leader is killed at the instant at which its disk fails': {
    ...paxos(3, 90196),
    topics: ['narratives'],
    reaches: 'summary-cause-no-leader',
    steps: [[6, { type: 'tear-write', node: '$leader' }, ...on('kill', '$leader')]],
  },
  'a workload with a stuck pod serves again': {
    ...raft(5, 90745),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-pods-not-ready',
    steps: [
      [3, shop('liveness-probe')],
      [1, { type: 'stop-registry' }],
      [10, split('s1', 's2', 'w2')],
    ],
  },
  'crashing pods get their first route': {
    ...paxos(3, 90950, 'pre_vote'),
    topics: ['status', 'kubernetes'],
    reaches: 'episode-crash-loop',
    steps: [
      [14, TRAFFIC],
      [3, shop('exiting'), SHOP_REQUESTS],
      [20, split('s1', 's3', 'c1', 'c2', 'c3', 'c5')],
      [3, HEAL],
    ],
  },
};

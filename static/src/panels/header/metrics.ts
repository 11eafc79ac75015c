/** The header's metrics, read from the cluster state. */
import { hasLeaders, isUp, leaderOf, nodesOf, type Entities, type Leader } from '../../model/state';
import { healthOf, type Health } from '../../model/health';
import { attemptsOf, decisionOf, type Attempt } from '../../model/roles';
import { testStatus, type TestStatus } from '../../model/test_run';
import { ballotText } from '../../i18n';
import { formatMetric } from '../../model/balance';
import { loadOf, pendingCount } from '../../model/load';

type IdleReason = '' | 'paused' | 'no-quorum' | 'unready';

export interface HeaderMetrics {
  /** The self-declared leader. `idle` says why it cannot commit, or is "". */
  leader: { node: string; ballot: string; idle: IdleReason } | null;
  /** The decided value and each proposer's progress in a leaderless protocol, otherwise null. */
  leaderless: { decided: string; attempts: Attempt[] } | null;
  health: Health;
  compute: { up: number; all: number; cutOff: number };
  tasks: { running: number; waiting: number };
  /** Task balance as max/mean and Jain's index: `1.20 · 0.98`. */
  balance: { maxMean: string; jain: string };
}

function idleReason(state: Entities, { node, ready }: Leader, health: Health): IdleReason {
  if (health.leader === node) return '';
  if (!isUp(state, node)) return 'paused';
  return ready || health.status === 'down' ? 'no-quorum' : 'unready';
}

/** Return a test's status and how many of its nodes are running. */
export function testMetrics(state: Entities): TestStatus & { up: number; all: number } {
  const nodes = nodesOf(state, 'storage');
  return { ...testStatus(state), up: nodes.filter((node) => isUp(state, node)).length, all: nodes.length };
}

export function headerMetrics(cluster: Entities, load = loadOf(cluster)): HeaderMetrics {
  const health = healthOf(cluster);
  const compute = nodesOf(cluster, 'compute');
  const leader = leaderOf(cluster);
  return {
    leader: leader === undefined ? null : { node: leader.node, ballot: ballotText(leader.ballot), idle: idleReason(cluster, leader, health) },
    leaderless: hasLeaders(cluster) ? null : { decided: decisionOf(cluster), attempts: attemptsOf(cluster) },
    health,
    compute: {
      up: compute.filter((node) => isUp(cluster, node)).length,
      all: compute.length,
      cutOff: load.nodes.filter(({ state }) => state === 'cut').length,
    },
    tasks: {
      running: load.tasks,
      waiting: pendingCount(cluster),
    },
    balance: { maxMean: formatMetric(load.imbalance), jain: formatMetric(load.jain) },
  };
}

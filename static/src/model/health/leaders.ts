/** Who leads, who claims to, and whose campaign can succeed. See app/checking/health/leaders.py. */
import { compareBallots, isBallot, type Ballot } from '../../i18n';
import { isUp, memoizeByKinds, record, number, text, type Entities } from '../state';
import { isTest } from '../test_run';
import { Replicas } from './replicas';

/** A replica that campaigns, has won, or has also taken over and acts as the leader. */
export interface Claim {
  node: string;
  ballot: Ballot;
  stage: 'campaigning' | 'elected' | 'leading';
}

/** The entity kinds that quorums depend on. */
export const QUORUM_KINDS = [
  'run',
  'node',
  'memory',
  'configuration',
  'partition',
  'cut',
  'fault',
  'network',
];

export const membersOf = memoizeByKinds(QUORUM_KINDS, (state) => new Replicas(state));

/** Return all claims, including those of paused replicas, the highest ballot last. */
export const claimsOf = memoizeByKinds(['memory'], (state): Claim[] => {
  const claims: Claim[] = [];
  for (const [node, { role, ballot, leading }] of state.kind('memory')) {
    if (!isBallot(ballot)) continue;
    // The ballots of a replica that has rejoined also have its incarnation.
    if (role === 'candidate' && ballot[1].startsWith(node))
      claims.push({ node, ballot, stage: 'campaigning' });
    if (role === 'leader') claims.push({ node, ballot, stage: leading ? 'leading' : 'elected' });
  }
  return claims.sort((a, b) => compareBallots(a.ballot, b.ballot));
});

export const winnersOf = (state: Entities): Claim[] =>
  claimsOf(state).filter(({ stage }) => stage !== 'campaigning');

/** Return the running replicas that act as leaders, the highest ballot last. */
export const claimantsOf = (state: Entities): string[] =>
  claimsOf(state).flatMap(({ node, stage }) => (stage === 'leading' && isUp(state, node) ? node : []));

/** Return whether a voter has promised a higher ballot than a replica's. With a planted bug, it may still vote. */
export function rejects(state: Entities, voter: string, node: string): boolean {
  const [promised, ballot] = [state.get('node', voter)?.promised, state.get('memory', node)?.ballot];
  const { terms, switches } = record(state.get('run', 'run')?.constants);
  if (!isBallot(promised) || !isBallot(ballot) || switches !== undefined) return false;
  return terms ? promised[0] > ballot[0] : compareBallots(promised, ballot) > 0;
}

const supportOf = (state: Entities, node: string): number =>
  membersOf(state)
    .reachedBy(node)
    .filter((voter) => !rejects(state, voter, node)).length;

/** Return the leader that can commit, or "". A node program's quorums are unknown, so its own report counts. */
export const leaderOf = memoizeByKinds([...QUORUM_KINDS, 'tally'], (state): string => {
  const leader = text(state.get('tally', 'leadership')?.leader);
  if (isTest(state)) return leader;
  const replicas = membersOf(state);
  if (!replicas.canCommit(leader)) return '';
  // The tally ignores promises, so its leader may be outbid, and may even have a successor.
  const isSupported = (node: string) => replicas.canCommit(node) && supportOf(state, node) >= replicas.q2;
  return [leader, ...claimantsOf(state)].find(isSupported) ?? '';
});

export const hasHadLeader = (state: Entities): boolean => state.get('tally', 'leadership') !== undefined;

/** Return when the present leader began to lead, or 0 if there is none. */
export const leaderSinceUs = (state: Entities): number => number(state.get('tally', 'leadership')?.since_us);

/** Return the voters that reach enough others to be elected. */
export function viableCandidates(state: Entities): string[] {
  const replicas = membersOf(state);
  return replicas.voters.filter((node) => replicas.reachedBy(node).length >= replicas.q1);
}

/** A term of Raft has at most one winner. */
const hasLostTerm = (state: Entities, { node, ballot }: Claim): boolean =>
  Boolean(record(state.get('run', 'run')?.constants).terms) &&
  winnersOf(state).some((winner) => winner.node !== node && winner.ballot[0] === ballot[0]);

/** Return the highest campaign that can still succeed. */
export const viableCampaign = (state: Entities): Claim | undefined =>
  claimsOf(state).findLast(
    (claim) =>
      claim.stage !== 'leading' &&
      !hasLostTerm(state, claim) &&
      viableCandidates(state).includes(claim.node) &&
      supportOf(state, claim.node) >= membersOf(state).q1,
  );

/** Say what has become of a replica that won an election. It is "" for any other. */
export function standingOf(
  state: Entities,
  node: string,
): '' | 'leader' | 'old-leader' | 'stale-leader' | 'elected' {
  if (node === leaderOf(state)) return 'leader';
  const winners = winnersOf(state);
  const claim = winners.find((winner) => winner.node === node);
  if (claim === undefined) return '';
  if (claim !== winners.at(-1)) return 'old-leader';
  return claim.stage === 'leading' ? 'stale-leader' : 'elected';
}

/** Return the newest running winner that a client reaches, even if it cannot commit, or "". */
export const reachedLeader = (state: Entities, client: string): string =>
  winnersOf(state).findLast(({ node }) => isUp(state, node) && membersOf(state).links.connected(client, node))
    ?.node ?? '';

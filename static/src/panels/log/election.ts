/** The progress of an election: its candidate, and the promises received and needed. */
import { compareBallots, isBallot, ui, type Ballot } from '../../i18n';
import { claimsOf, viableCampaign } from '../../model/health/leaders';
import { stepOf } from '../../model/message_styles';
import { preparingAttempts } from '../../model/roles';
import { byName, hasLeaders, list, text, type Entities } from '../../model/state';
import { configurationsOf } from '../../model/quorums';

export interface Promiser {
  node: string;
  /** "promised" once the promise is on the replica's disk; "pending" while the request is in flight. */
  state: 'promised' | 'pending' | 'none';
}

export interface Election {
  node: string;
  ballot: Ballot;
  promisers: Promiser[];
  promises: number;
  /** The replicas that promised. In a leaderless protocol, it is empty unless it matches the proposer's own count. */
  promisedBy: string[];
  needed: number;
  /** Promises out of all members, "2/5", the notation for every count of votes. */
  tally: string;
  /** The candidate has won and is completing the slots that it adopted. */
  won: boolean;
}

/** Return the current elections: the highest campaign or, in a leaderless protocol, every proposer in phase 1. */
export function electionsOf(state: Entities): Election[] {
  if (!hasLeaders(state)) return preparingAttempts(state).map(({ node, ballot, count }) => {
    const observed = promisesOf(state, node, ballot, true);
    if (count === '') return { node, ballot, won: false, ...observed };
    // Use the proposer's own count. A paused one has not seen queued replies, or that an acceptor has since promised another.
    const promises = Number.parseInt(count, 10);
    return { node, ballot, won: false, ...observed, promises, promisedBy: promises === observed.promises ? observed.promisedBy : [], tally: count };
  });
  return [electionOf(state) ?? []].flat();
}

/** Return the campaign that can succeed or else the highest one, if its candidate is not yet a ready leader. */
export function electionOf(state: Entities): Election | undefined {
  const campaign = viableCampaign(state) ?? claimsOf(state).findLast(({ stage }) => stage !== 'leading');
  if (campaign === undefined) return undefined;
  const { node, ballot, stage } = campaign;
  return { node, ballot, won: stage === 'elected', ...promisesOf(state, node, ballot) };
}

/** Collect a ballot's promises. With `countOnReceipt`, a promise counts once the candidate receives it, not once it is on disk. */
export function promisesOf(state: Entities, candidate: string, ballot: Ballot, countOnReceipt = false): Pick<Election, 'promisers' | 'promises' | 'promisedBy' | 'needed' | 'tally'> {
  const configurations = configurationsOf(state);
  const { members, q1 } = configurations.at(-1)!;
  const preparePending = new Set<string>();
  const promisePending = new Set<string>();
  for (const message of state.kind('message').values()) {
    const step = stepOf(text(message.kind));
    if (countOnReceipt && step === 'promise' && message.dst === candidate) promisePending.add(text(message.src));
    if (step === 'prepare' && message.src === candidate && list(message.label).some((part) => part === ballot[0] || sameBallot(part, ballot))) preparePending.add(text(message.dst));
  }
  const promisers = [...members].sort(byName).map((node): Promiser => {
    const promised = state.get('node', node)?.promised;
    if (sameBallot(promised, ballot) && !promisePending.has(node)) return { node, state: 'promised' };
    return { node, state: preparePending.has(node) || promisePending.has(node) ? 'pending' : 'none' };
  });
  const promisedBy = promisers.filter((one) => one.state === 'promised').map((one) => one.node);
  return { promisers, promises: promisedBy.length, promisedBy, needed: q1, tally: `${promisedBy.length}/${members.length}` };
}

function sameBallot(value: unknown, ballot: Ballot): boolean {
  if (isBallot(value)) return compareBallots(value, ballot) === 0;
  return value === `${ballot[0]}.${ballot[1]}`;
}

/** "s4 asks for promises under 7.s4: 2 of 5 given, 3 needed" */
export function electionText(election: Election): string {
  return ui(election.won ? 'election-won' : 'election-runs', {
    node: election.node, ballot: election.ballot, given: election.promises, of: election.promisers.length, needed: election.needed,
  });
}

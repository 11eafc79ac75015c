/** How far a write or an election has come, and the sentence about its current step. Pure. */
import { LOCAL_READ, READS } from '../../../contract/constants.gen';
import { compareBallots, type FieldsOf } from '../../../i18n';
import { entryLabel } from '../../../model/entry_label';
import { claimsOf, leaderOf, membersOf, winnersOf } from '../../../model/health/leaders';
import { commitOf, isSameValue, ReplicatedLog } from '../../../model/replicated_log';
import { usersReported } from '../../../model/replies';
import { byName, isUp, type Entities } from '../../../model/state';
import { follow, worded } from '../wording';
import { failed, lineText, missingQuorum, moving, namesText, normal, skipped, stuck } from './line';
import { withoutLeader, type Progress } from './line';
import { ownerOf, type Proposal } from './proposals';

export interface Context {
  state: Entities;
  nowUs: number;
  family: 'paxos' | 'raft';
  /** What the sentences call the proposal's entry. */
  value: string;
  /** replica -> the highest slot that it has applied. */
  applied: ReadonlyMap<string, number>;
}

const [PREPARE, PROMISE, ACCEPT, DECIDE, LEARN, FINISHED] = [0, 1, 2, 3, 4, 5];
/** A subject that is still undecided after this long is waiting for something. */
const SLOW_US = 4_000_000;
/** A replica that learns of a decision later than this is catching up. */
const LEARN_US = 2_000_000;
/** The most lagging replicas that a sentence has room to list after the voters. */
const BEHIND_MAX = 3;

/** Format one of the strip's sentences, for one replica or several. */
function say({ family, value }: Context, code: string, nodes: readonly string[], fields?: FieldsOf): string {
  return worded(family, code, { ...fields, node: namesText(nodes), count: nodes.length, value, log: true });
}

/** The outcome replaces this sentence, unless the run was recorded without one. */
const answered = ({ value }: Context, { node }: Proposal): string =>
  follow('answered', { node, value, status: 'failed' });

function learningProgress(context: Context, proposal: Proposal): Progress {
  const { state, nowUs, applied } = context;
  const [slot, replicas, leader] = [proposal.chosenSlot!, membersOf(state), leaderOf(state)];
  const learners = replicas.members.filter((node) => (applied.get(node) ?? 0) >= slot);
  const missing = replicas.members.filter((node) => !learners.includes(node));
  const reachable = leader === '' ? replicas.voters : replicas.reachedBy(leader);
  const done = missing.some((node) => reachable.includes(node)) ? LEARN : FINISHED;
  if (proposal.outcome === 'rejected') return stuck(done, answered(context, proposal));
  const behind = missing.length > 0 ? lineText('behind', { missing: namesText(missing) }) : '';
  if (done === FINISHED)
    return normal(done, learners.length > 0 ? say(context, 'learned', learners) : '', behind);
  const { node, voters } = proposal.decision ?? {};
  const chosen = node ? say(context, 'chosen', [node], { slot, voters: namesText(voters!) }) : '';
  const sentences = chosen && missing.length > BEHIND_MAX ? [chosen] : [chosen, behind];
  if (leader === '') return stuck(done, ...sentences);
  if (node !== leader || nowUs >= proposal.endUs + LEARN_US) return normal(done, ...sentences);
  return moving(done, 'chosen', chosen, lineText('telling'));
}

/** Return the slots in which a proposal may still be chosen, with the replicas that store it there. */
function openCopies(state: Entities, { slots }: Proposal) {
  const log = new ReplicatedLog(state);
  return [...slots]
    .filter(([slot]) => slot > log.commitIndex && commitOf(state, slot) === undefined)
    .map(([slot, ballot]) => {
      const holders = log.holders(slot, { ballot, value: [] });
      return { slot, holders, hasQuorum: holders.length >= log.quorumOf(slot).needed };
    });
}

type Copies = ReturnType<typeof openCopies>[number];

function deciding(context: Context, node: string, { slot, holders }: Copies): Progress {
  const { q2: needed, members } = membersOf(context.state);
  const counts = lineText('counts', { node, needed, of: members.length });
  return moving(DECIDE, 'stored', say(context, 'stored', holders, { slot }), counts);
}

/** Say who has refused a candidate and, if they agree, why. Return nothing while the others that it reaches are enough. */
function refusals(state: Entities, { node, promisers, refusers, replies }: Proposal): string[] {
  const replicas = membersOf(state);
  const against = [...refusers].filter((voter) => !promisers.includes(voter)).sort(byName);
  const possible = new Set([
    ...promisers,
    ...replicas.reachedBy(node).filter((voter) => !refusers.has(voter)),
  ]);
  if (against.length === 0 || possible.size >= replicas.q1) return [];
  const [reason, ...others] = new Set(against.map((voter) => replies.get(voter)?.refusal));
  const refused = lineText('refused', {
    node,
    refusers: namesText(against),
    needed: replicas.q1,
    of: replicas.members.length,
  });
  return reason && others.length === 0
    ? [refused, lineText(`refused-${reason}`, { count: against.length })]
    : [refused];
}

/** Return each of the user's entries that the promises report, with its senders. */
function reportsOf(state: Entities, { replies }: Proposal) {
  const all = [...replies].flatMap(([sender, reply]) =>
    usersReported(state, reply).map((reported) => ({ ...reported, sender })),
  );
  return all.map((report) => ({
    ...report,
    entry: entryLabel(state, report.value),
    senders: all
      .flatMap((other) => (other.slot === report.slot && isSameValue(other, report) ? other.sender : []))
      .sort(byName),
  }));
}

/** Say what a winner does with a reported value: it proposes it again, unless it won without that promise. */
function adoptionText(state: Entities, election: Proposal): string | undefined {
  const { node, ballot, promisers } = election;
  const log = new ReplicatedLog(state);
  for (const report of reportsOf(state, election)) {
    const { slot, entry, senders } = report;
    const [own, commit] = [log.copyOf(node, slot), commitOf(state, slot)];
    const sender = senders.find((one) => promisers.includes(one));
    if (own && isSameValue(own, report)) {
      if (sender && compareBallots(own.ballot, ballot!) === 0)
        return lineText('paxos-adopted', { node, entry, sender });
    } else if (!sender && slot > log.commitIndex && !commit) {
      const voters = namesText(promisers.toSorted(byName));
      return lineText('paxos-reported-late', { node, entry, sender: report.sender, voters });
    }
  }
  return undefined;
}

/** Say that a candidate asks for promises and, in Paxos, which rival it has overtaken. */
function askingText(context: Context, { node, ballot }: Proposal): string {
  const rival = claimsOf(context.state).findLast(
    (claim) =>
      claim.stage === 'campaigning' && claim.node !== node && compareBallots(claim.ballot, ballot!) < 0,
  );
  const overtakes =
    context.family === 'paxos' && rival && membersOf(context.state).links.connected(node, rival.node);
  return overtakes
    ? lineText('paxos-outbids', { node, ballot, other: rival.ballot })
    : say(context, 'asked', [node], { ballot });
}

function campaignProgress(context: Context, election: Proposal): Progress {
  const { node, ballot, promisers } = election;
  const done = promisers.length > 0 ? PROMISE : PREPARE;
  const refused = refusals(context.state, election);
  if (refused.length > 0) return (election.outcome === undefined ? stuck : failed)(done, ...refused);
  if (election.outcome !== undefined) return failed(done, lineText('not-elected', { node }));
  const missing = missingQuorum(context.state, node, 'q1');
  if (missing !== '') return stuck(done, missing);
  if (election.kind === 'pre-vote') return moving(done, 'prevote', follow('prevote', { node }));
  if (done === PREPARE) return moving(done, 'asked', askingText(context, election));
  const { q1: needed, members } = membersOf(context.state);
  const [report] = reportsOf(context.state, election);
  if (report) {
    const { entry, senders } = report;
    const fields = { node, entry, senders: namesText(senders), count: senders.length };
    return moving(done, 'granted', lineText('paxos-reported', fields));
  }
  const granted = say(context, 'granted', promisers.toSorted(byName), { ballot, to: node });
  return moving(done, 'granted', granted, lineText('needs', { node, needed, of: members.length }));
}

function electionProgress(context: Context, election: Proposal): Progress {
  if (!election.isElected) return campaignProgress(context, election);
  const { node, promisers } = election;
  const stored = openCopies(context.state, election).find(({ hasQuorum }) => hasQuorum);
  const done = stored ? DECIDE : ACCEPT;
  if (election.outcome !== undefined) return failed(done, lineText('deposed', { node }));
  const missing = missingQuorum(context.state, node, 'q2');
  if (missing !== '') return stuck(done, missing);
  if (stored) return deciding(context, node, stored);
  const voters = namesText(promisers.toSorted(byName));
  const won = adoptionText(context.state, election) ?? lineText(`${context.family}-won`, { node, voters });
  return moving(done, 'proposed', won);
}

/** Describe an operation that its client still waits for, while at least one replica claims to lead. */
function requestProgress(context: Context, proposal: Proposal, leaders: string[], done: number): Progress {
  const { state, value } = context;
  const { node, ballot } = proposal;
  const proposer = ballot === undefined ? '' : ownerOf(ballot);
  const to = proposer !== '' && proposer === leaderOf(state) ? proposer : proposal.target;
  if (to === '') return normal(done, follow('requested', { node, value }));
  if (!leaders.includes(to)) return normal(done, lineText('misdirected', { node, value, to }));
  const copies = to === proposer ? openCopies(state, proposal).at(-1) : undefined;
  if (!copies && !membersOf(state).links.connected(node, to))
    return stuck(done, lineText('unreachable', { node, to }));
  const missing = missingQuorum(state, to, 'q2');
  if (missing !== '') return stuck(done, missing);
  if (copies?.hasQuorum) return deciding(context, to, copies);
  const covered = lineText('covered');
  if (copies) return moving(done, 'proposed', say(context, 'proposed', [to], { slot: copies.slot }), covered);
  return moving(done, 'sent', follow('sent', { node, value, to }), covered);
}

function operationProgress(context: Context, proposal: Proposal): Progress {
  const { state, value } = context;
  const { node, outcome, slots } = proposal;
  if (outcome === 'local' || proposal.operation[0] === LOCAL_READ) return skipped(0, lineText('local'));
  const copies = openCopies(state, proposal);
  const gaveUp = () => follow('gave-up', { node, value, read: READS.includes(proposal.operation[0]) });
  if (outcome === 'abandoned' && slots.size > 0 && copies.length === 0) return failed(ACCEPT, gaveUp());
  // A leader took the first two steps at its election, for all slots.
  const leaders = winnersOf(state).flatMap((claim) => (isUp(state, claim.node) ? claim.node : []));
  let done = leaders.length > 0 ? ACCEPT : PREPARE;
  if (copies.some(({ hasQuorum }) => hasQuorum)) done = DECIDE;
  if (outcome === 'rejected') return failed(done, answered(context, proposal));
  if (outcome === 'abandoned') return stuck(done, gaveUp());
  if (leaders.length === 0) return withoutLeader(state, done, value);
  return requestProgress(context, proposal, leaders, done);
}

export function progressOf(context: Context, proposal: Proposal): Progress {
  if (proposal.chosenSlot !== undefined) return learningProgress(context, proposal);
  const isElection = proposal.kind === 'election' || proposal.kind === 'pre-vote';
  const progress = (isElection ? electionProgress : operationProgress)(context, proposal);
  const isSlow = progress.status === 'normal' && context.nowUs > proposal.startUs + SLOW_US;
  return isSlow && progress.motion === undefined ? { ...progress, status: 'stuck' } : progress;
}

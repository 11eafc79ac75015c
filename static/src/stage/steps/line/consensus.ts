/** The step line of the storage nodes: one write, read, placement or election. Pure. */
import { READS } from '../../../contract/constants.gen';
import { textWidth } from '../../../geometry/label_width';
import type { Timeline } from '../../../history/timeline';
import { leaderOf, viableCampaign, viableCandidates, winnersOf } from '../../../model/health/leaders';
import { outcomesOf } from '../../../model/report/outcomes';
import { at, text, type Entities } from '../../../model/state';
import { isClientUid } from '../../../model/submissions';
import { podId, taskName } from '../../../model/task_names';
import { termColour } from '../../../model/terms';
import { usesTerms } from '../../../model/test_run';
import { follow } from '../wording';
import { usersSubmission } from './jobs';
import { lineText, LINGER_US, withOutcome, type Line } from './line';
import { progressOf } from './progress';
import { recentProposals, type Proposal, type Proposals } from './proposals';

/** A winner keeps the line for this long, whatever else has begun: its followers are still learning. */
const WINNER_US = 2_000_000;
/** A campaign that cannot win does not take the line from a winner or a write that ended this recently. */
const RECENT_US = 10_000_000;
const TITLE_MAX_EM = 8;

/** Return the campaign that can win. Of Raft's rivals in one term, it is the one with the most votes. */
function viableElection(state: Entities, elections: Proposal[]): Proposal | undefined {
  const claim = viableCampaign(state);
  const rivals = elections.filter(({ node, ballot, outcome }) =>
    usesTerms(state) && claim?.stage === 'campaigning'
      ? ballot?.[0] === claim.ballot[0] && outcome === undefined && viableCandidates(state).includes(node)
      : claim !== undefined && String(ballot) === String(claim.ballot),
  );
  return rivals.sort((a, b) => b.promisers.length - a.promisers.length)[0];
}

/** Return the last election that was won or, if there is no leader or the user has asked for one, the last attempt. */
function lastElection(state: Entities, elections: Proposal[]): Proposal | undefined {
  const winner = elections.findLast(({ isElected }) => isElected);
  if (leaderOf(state) === '') {
    // The winner has replaced its rivals.
    const attempts = elections.filter(
      ({ startUs }) => !(winner && startUs <= winner.endUs && winner.endUs < Infinity),
    );
    return attempts.findLast(({ outcome }) => !outcome) ?? attempts.at(-1) ?? winner;
  }
  const settledUs = (winner?.endUs ?? -Infinity) + RECENT_US;
  return elections.findLast(({ isRequested, startUs }) => isRequested && startUs > settledUs) ?? winner;
}

/** Return the latest placement of a task that the user submitted alone, unless it was lost with its leader. */
function usersPlacement(timeline: Timeline, { placements }: Proposals): Proposal | undefined {
  const [{ state }, submission] = [timeline, usersSubmission(timeline)];
  const latestFirst = [...placements].sort(([, a], [, b]) => b.seq - a.seq);
  return latestFirst.find(([pod, { chosenSlot, node }]) => {
    const { job: uid, job_name: name } = state.get('task-number', pod) ?? {};
    const count = at(state.get('Job', `default/${name}`), 'spec', 'completions');
    const isAlone =
      uid === submission?.uid ? submission?.count === 1 : isClientUid(state, uid) && count === 1;
    return isAlone && (chosenSlot !== undefined || node === leaderOf(state));
  })?.[1];
}

function choose(timeline: Timeline, proposals: Proposals): Proposal | undefined {
  const { state, nowUs } = timeline;
  const elections = proposals.elections.filter(({ isFirst }) => !isFirst);
  const viable = viableElection(state, elections);
  if (viable !== undefined) return viable;
  const election = lastElection(state, elections);
  const [work] = [proposals.usersOperation ?? [], usersPlacement(timeline, proposals) ?? []]
    .flat()
    .sort((a, b) => b.seq - a.seq);
  if (election === undefined || work === undefined) return election ?? work;
  const isLearning =
    election.isElected && work.startUs < election.endUs && nowUs < election.endUs + WINNER_US;
  const followsWork = election.startUs > work.endUs && (election.isElected || nowUs > work.endUs + RECENT_US);
  const isNewer = followsWork || (election.isRequested && election.seq > work.seq);
  return isNewer || (isLearning && work.chosenSlot === undefined) ? election : work;
}

/** Return the title of a proposal, and what its sentences call it. */
function namesOf(state: Entities, family: string, proposal: Proposal): [title: string, value: string] {
  const [code, key, value] = proposal.operation;
  if (proposal.kind === 'placement') {
    const title = lineText('placement', { task: taskName(state, podId(text(key))), node: value });
    return [title, title];
  }
  if (proposal.kind !== 'operation')
    return [lineText('election', { node: proposal.node }), follow(`${family}-first-entry`)];
  const fits = (title: string): boolean => textWidth(title, 1) <= TITLE_MAX_EM;
  if (code === 'put' && fits(`${key}=${value}`)) return [`${key}=${value}`, `${key}=${value}`];
  if (!READS.includes(code)) return [lineText('write'), lineText('the-write')];
  const title = code === 'range' ? '' : lineText('read-key', { key });
  return [title !== '' && fits(title) ? title : lineText('read'), lineText('the-read')];
}

export function consensusLine(timeline: Timeline, outcomes = outcomesOf(timeline.state)): Line | null {
  const { state, nowUs } = timeline;
  const proposals = recentProposals(timeline);
  const proposal = choose(timeline, proposals);
  if (proposal === undefined || nowUs >= proposal.endUs + LINGER_US) return null;
  const family = usesTerms(state) ? 'raft' : 'paxos';
  const [title, value] = namesOf(state, family, proposal);
  const { kind, seq, startUs, node, slots, chosenSlot } = proposal;
  const progress = progressOf({ state, nowUs, family, value, applied: proposals.applied }, proposal);
  const line: Line = {
    ...progress,
    subject: { kind: 'entry', seq, atUs: startUs },
    title,
    family,
    colour: termColour(proposal.ballot ?? winnersOf(state).at(-1)?.ballot),
    command: proposal.command,
  };
  if (kind !== 'placement') return kind === 'operation' ? withOutcome(outcomes, line) : line;
  return {
    ...line,
    sentence: progress.status === 'normal' ? lineText('placement-is-write') : progress.sentence,
    subject: { kind: 'slot', slot: chosenSlot ?? Math.max(...slots.keys()), node },
    isSecondary: true,
  };
}

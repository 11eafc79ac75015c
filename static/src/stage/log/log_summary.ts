/** The log grid's text: how far an entry is from its quorum, which entry is lost and why, and the facts of a cell. Pure. */
import { ballotText, firstNames, formatMessage, instantText, listText, ui } from '../../i18n';
import { winnersOf } from '../../model/health/leaders';
import { healthOf } from '../../model/health';
import { isManual, type Entities } from '../../model/state';
import { entryName, entryText, isUserEntry } from '../../model/entry_label';
import { commitOf, isSameValue, ReplicatedLog } from '../../model/replicated_log';
import { ballotName } from '../../model/terms';
import type { Cell, LogGrid } from './log_grid';

export interface Progress {
  text: string;
  votes: number;
  needed: number;
  members: number;
  /** Whether it counts the replicas that can vote, because they are too few. */
  outage: boolean;
}

/** An entry that was declared committed, from the evidence of a violation. */
export interface Claim {
  slot: number;
  value: readonly unknown[];
}

/** Describe a Raft entry of `term` that a majority stores, and that no replica knows to be committed. */
function majorityText(log: ReplicatedLog, slot: number, term: number, leaderTerm = 0): string {
  // A node program need not follow Raft's rules.
  if (log.isReported) return formatMessage('grid', 'on-majority', { slot });
  const protecting = log.protectingTerm(slot);
  if (leaderTerm === term || leaderTerm === protecting) return ui('grid-needs-responses', { slot });
  if (protecting === undefined) return ui('grid-needs-term', { slot });
  // An entry is committed if its own leader made the copies. A later leader may have made them instead.
  const latest = Math.max(leaderTerm, ...[...log.slots.keys()].map((one) => log.newest(one)!.ballot[0]));
  return formatMessage('grid', latest === protecting ? 'is-unannounced' : 'on-majority', { slot });
}

/** Say how far the log is committed, where there is no room for the grid. */
export function agreedText(state: Entities): string {
  const slot = new ReplicatedLog(state).committedThrough;
  return slot > 0 ? ui('cluster-agreed', { slot }) : '';
}

const slotsText = (slots: readonly number[]): string =>
  formatMessage('grid', 'entry-slots', { slots: firstNames(slots.map(String)), count: slots.length });

/**
 * Describe `slot` if it is in view, or else the oldest labelled entry that is not committed, or else how far the log is committed.
 * Where the slots have no numbers, `byLabel` names an entry by its label.
 */
export function progressOf(
  state: Entities,
  { log, columns }: LogGrid,
  slot = 0,
  byLabel = false,
): Progress | undefined {
  const health = healthOf(state);
  const isRequested = columns.some((column) => column.slot === slot);
  const open = columns.find((one) => one.slot > log.commitIndex && (one.isLabelled || isManual(state)));
  if (!isRequested) slot = open?.slot ?? Math.max(1, log.commitIndex);
  const leader = winnersOf(state).at(-1);
  const copy = log.decided(slot) ?? (leader && log.copyOf(leader.node, slot)) ?? log.newest(slot);
  const isCommitted = slot <= log.commitIndex || log.decided(slot) !== undefined;
  // The votes for an earlier entry would look like progress.
  if (health.status === 'down' && (isCommitted || copy === undefined)) {
    const count = { votes: health.voters.length, needed: health.needed, members: health.members.length };
    return { ...count, text: ui('grid-no-quorum', count), outage: true };
  }
  if (copy === undefined) return undefined;
  const { members, needed } = log.quorumOf(slot);
  const votes = log.count(slot, copy);
  // Every entry passes through this state while its votes return to the leader.
  const isInTransit = health.leader !== '' && !isManual(state) && !commitOf(state, slot);
  const isNamed = byLabel && isUserEntry(state, copy.value);
  const count = { slot, votes, needed, entry: isNamed ? entryName(state, copy.value) : slotsText([slot]) };
  return {
    text: !isCommitted
      ? votes < needed
        ? ui('grid-needs-votes', count)
        : majorityText(log, slot, copy.ballot[0], leader?.ballot[0])
      : slot > log.commitIndex
        ? formatMessage('grid', isInTransit ? 'has-votes' : 'is-unannounced', {
            ...count,
            members: members.length,
          })
        : isRequested
          ? ui('grid-is-committed', count)
          : formatMessage('grid', 'committed-through', { slot: log.committedThrough }),
    votes,
    needed,
    members: members.length,
    outage: false,
  };
}

/** Explain the most important loss: of an entry that was declared committed, or else of an uncommitted one. */
export function lossOf(state: Entities, { log, lost }: LogGrid, claims: readonly Claim[] = []): string {
  for (const claim of claims) {
    const decided = log.decided(claim.slot);
    // The evidence has the ballot of the leader that committed the entry, which may not be the entry's own.
    if (decided === undefined || isSameValue(claim, decided)) continue;
    const [entry, winner] = [entryName(state, claim.value), entryName(state, decided.value)];
    return ui('grid-committed-lost', { slot: claim.slot, entry, winner, ballot: ballotText(decided.ballot) });
  }
  const [node, slot] = [...lost][0] ?? [];
  if (node === undefined || slot === undefined) return '';
  const userSlots = log.lostSlots(node).filter((own) => isUserEntry(state, log.copyOf(node, own)!.value));
  const slots = userSlots.length > 0 ? userSlots : log.lostSlots(node);
  const holdsAll = (other: string): boolean =>
    slots.every((own) => {
      const copy = log.copyOf(other, own);
      return copy !== undefined && log.isSame(copy, log.copyOf(node, own)!);
    });
  // In Raft, the conflict may be in an earlier slot.
  const conflict = log.decided(slot) === undefined ? log.lostSlots(node)[0]! : slot;
  const labels = userSlots.map((own) => entryName(state, log.copyOf(node, own)!.value));
  return ui('grid-will-be-lost', {
    entry: labels.length > 0 ? firstNames(labels) : slotsText(slots),
    writes: labels.length,
    nodes: firstNames([...lost.keys()].filter(holdsAll)),
    slot: conflict,
    ballot: ballotText(log.decided(conflict)!.ballot),
  });
}

/** Describe a cell's state. An entry that is committed is said to be, even if its replica does not know that. */
function stateText(log: ReplicatedLog, slot: number, { state, copy }: Cell): string {
  const decided = state === 'stored' ? log.decided(slot) : undefined;
  if (copy === undefined || decided === undefined || !log.isSame(copy, decided)) return ui(`grid-${state}`);
  return formatMessage('grid', slot <= log.commitIndex ? 'known-elsewhere' : 'known-nowhere');
}

/** Name a cell's slot, commands, ballot and state. */
export function describeCell(log: ReplicatedLog, slot: number, cell: Cell): string {
  const entry =
    cell.copy === undefined ? '' : `${entryText(cell.copy.value)}, ${ballotName(cell.copy.ballot)}: `;
  return `${ui('slot-title', { slot })}: ${entry}${stateText(log, slot, cell)}`;
}

/** Return what a cell's menu says: its entry, who proposed it, who stores it, and when it was committed. */
export function factsOf(
  state: Entities,
  { log }: LogGrid,
  slot: number,
  cell: Cell,
): [name: string, value: string][] {
  const { state: kind, copy } = cell;
  const facts: Record<string, string> = {};
  if (copy !== undefined) {
    const [commit, decided] = [commitOf(state, slot), log.decided(slot)];
    facts.entry = entryText(copy.value);
    facts.proposed = formatMessage('grid', 'proposer', { ballot: copy.ballot });
    const nodes = listText(log.holders(slot, copy));
    if (nodes !== '')
      facts.votes = formatMessage('grid', 'votes', { nodes, needed: log.quorumOf(slot).needed });
    if (commit !== undefined && isSameValue(copy, commit) && log.isSame(copy, decided ?? copy))
      facts.committed = formatMessage('grid', 'commit', { ...commit, time: instantText(commit.at_us) });
  }
  if (cell.replaced) facts.replaced = cell.replaced;
  if (kind !== 'committed' || facts.committed === undefined) facts.state = stateText(log, slot, cell);
  return Object.entries(facts).map(([name, value]) => [formatMessage('grid', `fact-${name}`), value]);
}

/**
 * Builds the replicated log table from the cluster state: one row per slot and one cell per replica.
 *
 * A slot is chosen once a quorum has voted in one ballot, whether or not any node knows it. In Raft, a replica must know it. Applied is what each replica reports.
 */
import { ballotText, compareBallots, isBallot, formatLabel, plural, ui, type Ballot, type CommandText } from '../../i18n';
import { hasLeaders, leaderOf, list, nodesOf, number, record, text, type Entities } from '../../model/state';
import { replicaMarksOf, type ReplicaMark } from '../../model/health';
import { stepOf } from '../../model/message_styles';
import { ReplicatedLog } from '../../model/replicated_log';
import { rolesOf } from '../../model/roles';
import { configurationsOf, configurationForSlot, type Configuration } from '../../model/quorums';
import type { Change } from '../../history/types';

export type CellState = 'out' | 'none' | 'accepted' | 'chosen' | 'applied' | 'older';

export interface Cell {
  node: string;
  state: CellState;
  ballot: string;
  /** The message in flight for this slot: a request to this replica, or its response. */
  flight: '' | 'accept' | 'accepted';
  /** The last message about this slot to or from this replica was dropped. */
  lost: boolean;
  /** The cell's screen reader text. */
  ariaText: string;
}

export interface Row {
  slot: number;
  command: CommandText;
  /** Notes beside the command: the batch size, and the origin of an adopted value. */
  notes: string[];
  state: 'open' | 'chosen' | 'applied';
  /** The ballot that the votes are counted in. */
  ballot: string;
  votes: number;
  /** The quorum size and the number of voters in the slot's configuration. */
  needed: number;
  replicas: number;
  cells: Cell[];
}

export interface Column {
  node: string;
  mark: ReplicaMark;
  leading: boolean;
  /** Not a member of the current configuration: a spare, or removed. */
  spare: boolean;
  /** A non-member's role. */
  part: string;
}

export interface LogScene {
  /** Whether the protocol is leader-based. */
  leaderBased: boolean;
  columns: Column[];
  rows: Row[];
  /** The quorum sizes of the newest row's configuration. */
  needed: number;
  promises: number;
  replicas: number;
  /** The number of slots hidden by the filter because they contain only lease renewals. */
  hidden: number;
  /** The number of slots before the rows shown. */
  earlier: number;
  /** The number of slots after them, while the rows are frozen. */
  later: number;
}

/** An in-flight or dropped message about slots. */
export interface SlotMessage {
  kind: string;
  src: string;
  dst: string;
  label: readonly unknown[];
}

export interface LogOptions {
  rows: number;
  /** The newest slot to show, so that new rows do not displace those being read. Ignored once its rows are discarded. */
  until?: number | null;
  hideRenewals: boolean;
  lost?: readonly SlotMessage[];
}

interface Vote {
  node: string;
  ballot: Ballot;
  value: readonly unknown[];
}

const RENEWALS = new Set(['renew-lease', 'renew', 'lease']);

/** Return the slot range of an accept or accepted message, from the integers in its label. */
export function slotsOf(label: readonly unknown[]): [first: number, last: number] | undefined {
  const numbers = label.slice(1).filter((part): part is number => Number.isInteger(part));
  const first = numbers[0];
  if (first === undefined) return undefined;
  return [first, Math.max(first, numbers[1] ?? first)];
}

function votesBySlot(state: Entities): Map<number, Vote[]> {
  const slots = new Map<number, Vote[]>();
  for (const fields of state.kind('vote').values()) {
    if (!isBallot(fields.ballot)) continue;
    const slot = number(fields.slot);
    const vote = { node: text(fields.node), ballot: fields.ballot, value: list(fields.value) };
    const existing = slots.get(slot);
    if (existing === undefined) slots.set(slot, [vote]);
    else existing.push(vote);
  }
  return slots;
}

/** Return whether a value has only lease renewals. A long batch lists only its first labels, so only those are checked. */
export function onlyRenewals(value: readonly unknown[]): boolean {
  const labels = value.filter((label) => list(label)[0] !== 'more');
  return labels.length > 0 && labels.every((label) => RENEWALS.has(text(list(label)[0])));
}

/** Choose the ballot whose votes are counted: one with a quorum, or else the highest. */
function countedBallot(votes: readonly Vote[], needed: number): { ballot: Ballot; count: number } {
  const counts = new Map<string, { ballot: Ballot; count: number }>();
  for (const vote of votes) {
    const key = ballotText(vote.ballot);
    const tally = counts.get(key) ?? { ballot: vote.ballot, count: 0 };
    tally.count += 1;
    counts.set(key, tally);
  }
  const sorted = [...counts.values()].sort((a, b) => compareBallots(b.ballot, a.ballot));
  const first = sorted[0] ?? { ballot: [0, ''] as Ballot, count: 0 };
  return sorted.find((tally) => tally.count >= needed) ?? first;
}

type Marks = ReadonlyMap<string, 'accept' | 'accepted' | 'lost'>;

/** Mark the `slot/node` cell of each in-flight or dropped message: the receiver of an accept, or the sender of an accepted. */
function marksOf(messages: Iterable<SlotMessage>, dropped: boolean, into: Map<string, 'accept' | 'accepted' | 'lost'>): void {
  for (const message of messages) {
    const step = stepOf(message.kind);
    if (step !== 'accept' && step !== 'accepted') continue;
    const span = slotsOf(message.label);
    if (span === undefined) continue;
    const node = step === 'accept' ? message.dst : message.src;
    for (let slot = span[0]; slot <= Math.min(span[1], span[0] + 200); slot += 1) {
      into.set(`${slot}/${node}`, dropped ? 'lost' : step);
    }
  }
}

function messagesOf(state: Entities): SlotMessage[] {
  return [...state.kind('message').values()].map((fields) => ({
    kind: text(fields.kind),
    src: text(fields.src),
    dst: text(fields.dst),
    label: list(fields.label),
  }));
}

interface TableContext {
  state: Entities;
  nodes: readonly string[];
  configurations: readonly Configuration[];
  marks: Marks;
  log: ReplicatedLog;
}

function cellOf(slot: number, node: string, votes: readonly Vote[], chosen: boolean, ballot: Ballot, context: TableContext, member: boolean): Cell {
  const vote = votes.find((allVotes) => allVotes.node === node);
  const applied = number(context.state.get('memory', node)?.applied) >= slot;
  const current = vote !== undefined && compareBallots(vote.ballot, ballot) === 0;
  let state: CellState = member ? 'none' : 'out';
  if (applied) state = 'applied';
  else if (current) state = chosen ? 'chosen' : 'accepted';
  else if (vote !== undefined) state = 'older';
  const mark = context.marks.get(`${slot}/${node}`);
  const settled = state === 'applied' || state === 'chosen';
  const lost = mark === 'lost' && !settled;
  const flight = mark === 'lost' || settled || mark === undefined ? '' : mark;
  const ballotLabel = vote === undefined ? '' : ballotText(vote.ballot);
  return { node, state, ballot: ballotLabel, flight, lost, ariaText: ariaText(state, ballotLabel, flight, lost) };
}

function ariaText(state: CellState, ballot: string, flight: Cell['flight'], lost: boolean): string {
  const phrases = [ui(`cell-${state}`, { ballot })];
  if (flight !== '') phrases.push(ui(`cell-flight-${flight}`));
  if (lost) phrases.push(ui('cell-lost'));
  return phrases.join(', ');
}

function notesOf(votes: readonly Vote[], counted: Ballot, value: readonly unknown[]): string[] {
  const notes: string[] = [];
  const last = list(value[value.length - 1]);
  const more = last[0] === 'more' ? number(last[1]) + value.length - 2 : value.length - 1;
  if (more > 0) notes.push(`+${more}`);
  const older = votes.filter((vote) => compareBallots(vote.ballot, counted) < 0);
  const same = older.find((vote) => JSON.stringify(vote.value) === JSON.stringify(value));
  if (same !== undefined) notes.push(ui('log-from-ballot', { ballot: same.ballot }));
  return notes;
}

function rowOf(slot: number, allVotes: readonly Vote[], context: TableContext): Row {
  const configuration = configurationForSlot(context.configurations, slot);
  // Slots before the oldest known configuration are all chosen. Their voters are inferred from the votes.
  const settled = slot < configuration.fromSlot;
  const members = settled ? [...new Set([...configuration.members, ...allVotes.map((vote) => vote.node)])] : configuration.members;
  const needed = configuration.q2;
  const votes = allVotes.filter((vote) => members.includes(vote.node));
  const { ballot, count } = countedBallot(votes.length > 0 ? votes : allVotes, needed);
  const chosen = settled || (context.log.hasTerms ? context.log.decided(slot) !== undefined : votes.length > 0 && count >= needed);
  const value = allVotes.find((vote) => compareBallots(vote.ballot, ballot) === 0)?.value ?? [];
  const cells = context.nodes.map((node) => cellOf(slot, node, allVotes, chosen, ballot, context, members.includes(node)));
  const appliers = cells.filter((cell) => cell.state === 'applied' && members.includes(cell.node)).length;
  return {
    slot,
    command: value.length === 0 ? formatLabel(['no-op']) : formatLabel(list(value[0])),
    notes: notesOf(allVotes, ballot, value),
    state: appliers >= needed ? 'applied' : chosen || appliers > 0 ? 'chosen' : 'open',
    ballot: ballotText(ballot),
    votes: votes.length > 0 ? count : 0,
    needed,
    replicas: members.length,
    cells,
  };
}

/** Return the labels of the highest-ballot vote's value. */
function valueOf(votes: readonly Vote[]): readonly unknown[] {
  return votes.reduce((best, vote) => (compareBallots(vote.ballot, best.ballot) > 0 ? vote : best)).value;
}

/** Return whether a machine gets a column in a leaderless protocol. A pure proposer does not; a member that is down does. */
function hasColumn(state: Entities, node: string): boolean {
  const roles = rolesOf(state.get('memory', node));
  if (roles.length > 0) return roles.some((part) => part !== 'proposer');
  return configurationsOf(state).some((one) => one.members.includes(node));
}

/** Unfreeze the rows when fewer than this remain, because the oldest slots are discarded. */
const MIN_FROZEN_ROWS = 10;

export function logScene(state: Entities, options: LogOptions): LogScene {
  const leaderBased = hasLeaders(state);
  const nodes = nodesOf(state, 'storage').filter((node) => leaderBased || hasColumn(state, node));
  const configurations = configurationsOf(state);
  const markOf = replicaMarksOf(state);
  const leader = leaderOf(state);
  const marks = new Map<string, 'accept' | 'accepted' | 'lost'>();
  marksOf(options.lost ?? [], true, marks);
  marksOf(messagesOf(state), false, marks);
  const context: TableContext = { state, nodes, configurations, marks, log: new ReplicatedLog(state) };

  const slots = [...votesBySlot(state)].sort(([a], [b]) => a - b);
  const filtered = options.hideRenewals ? slots.filter(([, votes]) => !onlyRenewals(valueOf(votes))) : slots;
  const upToLimit = filtered.filter(([slot]) => slot <= (options.until ?? Infinity));
  const available = upToLimit.length < MIN_FROZEN_ROWS ? filtered : upToLimit;
  const shown = available.slice(-options.rows);
  const { q1, q2, members } = configurationForSlot(configurations, shown.at(-1)?.[0] ?? 1);
  const outside = (node: string) => !configurations.some((one) => one.members.includes(node));
  return {
    leaderBased,
    columns: nodes.map((node) => ({
      node, mark: markOf(node), leading: leader?.node === node, spare: outside(node), part: ui(leaderBased && state.get('learner', node) === undefined ? 'mark-spare' : 'mark-learner'),
    })),
    rows: shown.map(([slot, votes]) => rowOf(slot, votes, context)),
    needed: q2,
    promises: q1,
    replicas: members.length,
    hidden: slots.length - filtered.length,
    earlier: available.length - shown.length,
    later: filtered.length - available.length,
  };
}

/** Format a row's votes: "2 of 5 votes, 3 needed". */
export function votesText(row: Row): string {
  return ui('votes-label', { votes: row.votes, replicas: row.replicas, needed: row.needed });
}

/** Explain the quorum size: any two majorities intersect, or any Q1 intersects any Q2. */
export function quorumExplanation({ needed, promises, replicas }: Pick<LogScene, 'needed' | 'promises' | 'replicas'>): string {
  const spare = plural(replicas - Math.max(needed, promises), 'replica');
  if (needed === promises) return ui('why-majority', { needed, replicas, spare });
  return ui('why-quorums', { q1: promises, q2: needed, sum: promises + needed, replicas, spare });
}

/** Read a message from the changes of the entry that sent it. A drop event does not carry the label. */
export function sentMessage(changes: readonly Change[]): SlotMessage | undefined {
  const change = changes.find(([kind, , fields]) => kind === 'message' && fields !== null);
  const fields = record(change?.[2]);
  if (change === undefined) return undefined;
  return { kind: text(fields.kind), src: text(fields.src), dst: text(fields.dst), label: list(fields.label) };
}

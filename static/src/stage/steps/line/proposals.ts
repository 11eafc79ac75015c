/** Reads clients' operations and elections from a stretch of the event log, with the slots in which they were proposed. Pure. */
import { fieldsOf } from '../../../history/entry';
import type { WireEntry } from '../../../history/types';
import { compareBallots, type Ballot } from '../../../i18n';
import { isBackgroundName } from '../../../model/background';
import { isKeyCommand } from '../../../model/key_commands';
import type { Reply } from '../../../model/replies';
import { at, byName, list, number, text, type Fields } from '../../../model/state';
import { podId } from '../../../model/task_names';
import { fieldAt } from '../../../model/window';
import type { Span } from './line';
import { recentReader } from './recent';

/** A client's operation, the binding of a pod, or an election and its winner's first entry. */
export interface Proposal extends Span {
  kind: 'operation' | 'placement' | 'election' | 'pre-vote';
  seq: number;
  /** The client, the scheduler's replica or the candidate. */
  node: string;
  /** The position of the command that led to it. */
  command?: number | undefined;
  /** A command made the candidate time out. */
  isRequested?: boolean;
  /** The election is part of the cluster's start: no command has been given, and no replica has led. */
  isFirst?: boolean;
  operation: readonly unknown[];
  /** The ballot of an election, or the last in which an operation was proposed. */
  ballot?: Ballot;
  /** The replica to which the client last sent its request, or "", and those that have received it. */
  target: string;
  receivers: Set<string>;
  /** The others that have promised a candidate's ballot. Once it has won, its quorum. */
  promisers: string[];
  /** The replicas that have refused a Raft candidate their vote. */
  refusers: Set<string>;
  /** replica -> what its reply to a candidate carries. */
  replies: Map<string, Reply>;
  /** slot -> the highest ballot that proposed it there. A retried operation can be in several. */
  slots: Map<number, Ballot>;
  chosenSlot?: number;
  decision?: { node: string; voters: string[] } | undefined;
  isElected?: boolean;
  /** "local" is a read without a log entry. With "abandoned", the client or candidate gave up or crashed. */
  outcome?: 'answered' | 'rejected' | 'local' | 'abandoned';
}

const KIND_AT = fieldAt('message-sent', 'kind');
const LABEL_AT = fieldAt('message-sent', 'label');
const VALUE_AT = fieldAt('vote-cast', 'value');
const ID_AT = fieldAt('message-delivered', 'id');
/** Commands that only give the cluster work, and so cause no election. */
const WORK = /^(submit-|set-background|api-request)/;
/** An election that begins later than this after a command is not put down to it. */
export const CAUSE_US = 20_000_000;

/** The ballots of a replica that has rejoined also have its incarnation. */
export const ownerOf = (ballot: Ballot): string => ballot[1].replace(/\W.*/, '');

const isRefusal = (label: unknown): boolean => list(label)[0] === 'vote' && list(label)[1] === 'no';
const isUsersBinding = (label: unknown): boolean =>
  list(label)[0] === 'bind' && !isBackgroundName(list(label)[1]);

export class Proposals {
  readonly elections: Proposal[] = [];
  /** The latest placement of each pod, except the traffic's. */
  readonly placements = new Map<string, Proposal>();
  /** The latest operation that a command started. */
  usersOperation: Proposal | undefined;
  /** replica -> the highest slot that it has applied. */
  readonly applied = new Map<string, number>();
  /** The types of each command, by its position. */
  readonly #commands = new Map<number | null, string[]>();
  #lastFault: WireEntry | undefined;
  #isStarting = false;
  readonly #bySession = new Map<string, Proposal>();
  readonly #byLabel = new Map<string, Proposal[]>();
  readonly #byMessage = new Map<unknown, Proposal[]>();
  /** By slot and checksum. */
  readonly #byValue = new Map<string, Proposal[]>();
  /** The latest of each replica. */
  readonly #elections = new Map<unknown, Proposal>();
  readonly #verbs = new Set<unknown>(['leader-started']);
  #lastDecision: Fields = {};
  #highestChosen = 0;
  #nowUs = 0;

  readonly #handlers = new Map<string, (fields: Fields, entry: WireEntry) => unknown>([
    ['run-started', () => (this.#isStarting = true)],
    ['leader-ready', () => (this.#isStarting = false)],
    ['command-taken', this.#onCommand],
    ['operation-invoked', this.#onInvoked],
    ['operation-ended', this.#onEnded],
    ['prevote-started', this.#onPreVote],
    ['campaign-started', this.#onCampaign],
    ['ballot-promised', this.#onPromised],
    ['leader-elected', this.#onElected],
    ['campaign-failed', this.#endElection],
    ['leader-stepped-down', this.#endElection],
    ['leader-believed', this.#onLeaderBelieved],
    ['node-killed', this.#onKilled],
    ['message-sent', this.#onSent],
    ['message-delivered', this.#onDelivered],
    ['vote-cast', this.#place],
    ['value-chosen', this.#onChosen],
    ['key-written', this.#onWritten],
    ['key-deleted', this.#onWritten],
    ['read-served', this.#onRead],
    ['read-as-is', this.#onRead],
    ['value-applied', this.#onApplied],
    ['state-received', this.#onApplied],
  ]);

  read(entry: WireEntry): void {
    const event = entry[3];
    const [tag] = event;
    const handler = this.#handlers.get(tag);
    // Most messages and votes belong to Kubernetes, and are not worth decoding.
    if (handler === undefined || (tag === 'message-delivered' && !this.#byMessage.has(event[ID_AT]))) return;
    if (tag === 'message-sent' && !this.#isRelevant(event[KIND_AT], event[LABEL_AT])) return;
    if (tag === 'vote-cast' && !this.#isAwaited(event[VALUE_AT])) return;
    this.#nowUs = entry[1];
    handler.call(this, fieldsOf(event), entry);
  }

  #isRelevant(kind: unknown, label: unknown): boolean {
    return kind === 'client-request'
      ? this.#verbs.has(list(label)[1])
      : kind === 'promise' || isRefusal(label);
  }

  /** Return whether a value may hold a proposal. */
  #isAwaited(value: unknown): boolean {
    return list(value).some((label) => this.#verbs.has(list(label)[0]) || isUsersBinding(label));
  }

  #onCommand({ command }: Fields, entry: WireEntry): void {
    const types = [command, ...list(at(command, 'commands'))].map((part) => text(at(part, 'type')));
    this.#commands.set(entry[0], types);
    this.#isStarting = false;
    if (!types.some((type) => isKeyCommand(type) || WORK.test(type))) this.#lastFault = entry;
  }

  #begin(kind: Proposal['kind'], node: unknown, [seq, startUs]: WireEntry): Proposal {
    return {
      kind,
      seq,
      startUs,
      endUs: Infinity,
      node: text(node),
      operation: [],
      target: '',
      receivers: new Set(),
      promisers: [],
      refusers: new Set(),
      replies: new Map(),
      slots: new Map(),
    };
  }

  #beginElection(kind: Proposal['kind'], fields: Fields, entry: WireEntry): Proposal {
    const previous = this.#elections.get(fields.node);
    const continues = previous?.kind === 'pre-vote' && previous.outcome === undefined && kind === 'election';
    const [command, commandUs = -Infinity] = this.#lastFault ?? [];
    const election: Proposal = {
      ...this.#begin(kind, fields.node, entry),
      command: entry[1] < commandUs + CAUSE_US ? command : undefined,
      isRequested: Boolean(
        continues ? previous.isRequested : this.#commands.get(entry[2])?.includes('time-out-node'),
      ),
      isFirst: this.#isStarting,
    };
    this.#endElection(fields);
    this.#elections.set(fields.node, election);
    this.elections.push(election);
    return election;
  }

  #end(proposal: Proposal | undefined, outcome: NonNullable<Proposal['outcome']>): void {
    if (proposal === undefined) return;
    proposal.outcome ??= outcome;
    proposal.endUs = Math.min(proposal.endUs, this.#nowUs);
  }

  #choose(proposal: Proposal | undefined, slot: number): void {
    if (proposal === undefined || proposal.chosenSlot !== undefined) return;
    proposal.chosenSlot = slot;
    proposal.endUs = this.#nowUs;
    const { slot: lastSlot, node, voters } = this.#lastDecision;
    if (lastSlot === slot)
      proposal.decision = { node: text(node), voters: list(voters).map(text).sort(byName) };
  }

  #onInvoked(fields: Fields, entry: WireEntry): void {
    const proposal = this.#begin('operation', fields.client, entry);
    proposal.operation = list(fields.op);
    if (this.#commands.get(entry[2])?.some(isKeyCommand))
      [this.usersOperation, proposal.command] = [proposal, entry[2]!];
    this.#verbs.add(proposal.operation[0]);
    this.#bySession.set(`${fields.session}/${fields.number}`, proposal);
    this.#byLabel.set(String(fields.op), [...this.#undecided(fields.op), proposal]);
  }

  #undecided(label: unknown): Proposal[] {
    const proposals = this.#byLabel.get(String(label)) ?? [];
    return proposals.filter(({ chosenSlot, outcome }) => chosenSlot === undefined && outcome !== 'local');
  }

  #onEnded(fields: Fields): void {
    const proposal = this.#bySession.get(`${fields.session}/${fields.number}`);
    if (fields.status === 'unknown') return this.#end(proposal, 'abandoned');
    this.#end(proposal, fields.status === 'ok' ? 'answered' : 'rejected');
    // A long batch does not list all of its operations. This one is in no later slot.
    if (proposal?.outcome === 'answered') this.#choose(proposal, this.#highestChosen);
  }

  #onWritten(fields: Fields): void {
    this.#choose(this.#bySession.get(`${fields.client}/${fields.number}`), number(fields.slot));
  }

  #onRead(fields: Fields): void {
    this.#end(this.#bySession.get(`${fields.client}/${fields.number}`), 'local');
  }

  #onPreVote(fields: Fields, entry: WireEntry): void {
    this.#beginElection('pre-vote', fields, entry);
  }

  #onCampaign(fields: Fields, entry: WireEntry): void {
    this.#beginElection('election', fields, entry).ballot = fields.ballot as Ballot;
  }

  #onPromised({ node, ballot }: Fields): void {
    const election = this.#elections.get(ownerOf(ballot as Ballot));
    if (election === undefined || election.isElected || election.outcome !== undefined) return;
    const isNew = node !== election.node && !election.promisers.includes(text(node));
    if (isNew && String(election.ballot) === String(ballot)) election.promisers.push(text(node));
  }

  #onElected(fields: Fields): void {
    const election = this.#elections.get(fields.node);
    if (election !== undefined)
      [election.isElected, election.promisers] = [true, list(fields.promised_by).map(text)];
  }

  #endElection({ node }: Fields): void {
    this.#end(this.#elections.get(node), 'abandoned');
  }

  #onLeaderBelieved(fields: Fields): void {
    if (this.#elections.get(fields.node)?.kind === 'pre-vote') this.#endElection(fields);
  }

  #onKilled({ node }: Fields): void {
    this.#endElection({ node });
    for (const proposal of this.#bySession.values())
      if (proposal.node === node) this.#end(proposal, 'abandoned');
  }

  #onReply({ src, dst, label }: Fields, [, , , , changes]: WireEntry): void {
    const election = this.#elections.get(dst);
    if (isRefusal(label)) election?.refusers.add(text(src));
    const reply = changes.find(([kind, , fields]) => kind === 'reply' && fields)?.[2] as Reply | undefined;
    if (reply && String(reply.ballot) === String(election?.ballot)) election!.replies.set(text(src), reply);
  }

  #onSent(fields: Fields, entry: WireEntry): void {
    const { id, kind, src, dst, label } = fields;
    if (kind !== 'client-request') return this.#onReply(fields, entry);
    const candidates = this.#undecided(list(label).slice(1));
    const senders = candidates.filter(({ node, outcome }) => node === src && outcome === undefined);
    for (const proposal of senders) proposal.target = text(dst);
    if (senders.length > 0) this.#byMessage.set(id, senders);
  }

  #onDelivered({ id, dst }: Fields): void {
    for (const proposal of this.#byMessage.get(id)!) proposal.receivers.add(text(dst));
  }

  /** Record the value of a vote or a decision in its slot, and return the proposals in it. */
  #place(fields: Fields, entry: WireEntry): Proposal[] {
    const [slot, ballot] = [number(fields.slot), fields.ballot as Ballot];
    const key = `${slot}/${fields.mark}`;
    const proposals = this.#byValue.get(key) ?? this.#proposalsIn(list(fields.value), ballot, entry);
    this.#byValue.set(key, proposals);
    for (const proposal of proposals) {
      if (compareBallots(ballot, proposal.slots.get(slot) ?? ballot) >= 0) proposal.slots.set(slot, ballot);
      if (proposal.kind !== 'election' && proposal.chosenSlot === undefined) proposal.ballot = ballot;
      if (proposal.kind === 'placement') proposal.node = proposal.target = ownerOf(proposal.slots.get(slot)!);
    }
    return proposals;
  }

  /** Equal operations have equal labels, so a label stands for the oldest that its leader has received and not proposed. */
  #proposalsIn(labels: readonly unknown[], ballot: Ballot, entry: WireEntry): Proposal[] {
    const found = labels
      .filter(isUsersBinding)
      .map((label) => this.#beginPlacement(list(label), ballot, entry));
    const leader = ownerOf(ballot);
    const isInBallot = (proposal: Proposal) => String(proposal.ballot) === String(ballot);
    for (const label of labels) {
      const received = this.#undecided(label).filter(
        (proposal) => proposal.receivers.has(leader) && !isInBallot(proposal) && !found.includes(proposal),
      );
      const proposal =
        String(label) === `leader-started,${ballot.join('.')}`
          ? this.elections.find(isInBallot)
          : (received.find(({ outcome }) => outcome === undefined) ?? received.at(-1));
      if (proposal !== undefined) found.push(proposal);
    }
    return found;
  }

  #beginPlacement(operation: readonly unknown[], ballot: Ballot, entry: WireEntry): Proposal {
    const placement = { ...this.#begin('placement', ownerOf(ballot), entry), operation };
    this.placements.set(podId(text(operation[1])), placement);
    return placement;
  }

  #onChosen(fields: Fields, entry: WireEntry): void {
    this.#lastDecision = fields;
    this.#highestChosen = Math.max(this.#highestChosen, number(fields.slot));
    if (!this.#isAwaited(fields.value)) return;
    for (const proposal of this.#place(fields, entry)) this.#choose(proposal, number(fields.slot));
  }

  #onApplied(fields: Fields): void {
    const node = text(fields.node);
    this.applied.set(node, Math.max(this.applied.get(node) ?? 0, number(fields.slot_to ?? fields.slot)));
  }
}

export const recentProposals = recentReader(() => new Proposals());

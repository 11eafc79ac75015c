/** A simple reading of an event log. It has the events and the machines' own state, and nothing that the report or the tallies derive. */
import { fieldsOf } from '../../../src/history/entry';
import type { WireEntry } from '../../../src/history/types';

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- Checks read the fields of any event or message.
export type Loose = Record<string, any>;
export type LogEvent = Loose & { seq: number; atUs: number; cause: number | null; tag: string };

/** A period in which these facts about the replicas held. */
export interface Period {
  seq: number;
  fromUs: number;
  leader: string;
  hasQuorum: boolean;
  /** There is a leader, and a client reaches it. */
  isServing: boolean;
  isManual: boolean;
}

const DERIVED = new Set(
  'figures episode problem outage not-serving backends unavailable tally reply'.split(' '),
);
const STRUCTURE = new Set('node partition cut fault network configuration delivery'.split(' '));
const NETWORK = ['partition', 'cut', 'fault', 'network'];
const BLOCKING = ['majority', 'ring', 'bridge'];
const PPM = 1_000_000;

export class LogReading {
  nowUs = 0;
  /** When a replica last acted as a leader, with or without a quorum. Infinity while one does. */
  claimedUntilUs = 0;
  /** Every event so far, by sequence number. */
  readonly all: LogEvent[] = [];
  /** The last period of each instant. */
  readonly periods: Period[] = [];
  /** Every period, including those that a later event of the same instant has ended. */
  readonly allPeriods: Period[] = [];
  /** The task of which each pod is an attempt, also after the pod's deletion. */
  readonly taskNumbers = new Map<string, number>();
  readonly #byTag = new Map<string, LogEvent[]>();
  readonly #state = new Map<string, Map<string, Loose>>();
  readonly #networks: { seq: number; kinds: [string, Map<string, Loose>][] }[] = [];

  read([seq, atUs, cause, wire, changes]: WireEntry): void {
    const event = { ...fieldsOf(wire), seq, atUs, cause, tag: wire[0] };
    this.nowUs = atUs;
    this.all.push(event);
    this.events(event.tag).push(event);
    for (const [kind, id, fields] of changes) {
      if (DERIVED.has(kind)) continue;
      if (kind === 'task-number' && fields?.number !== undefined)
        this.taskNumbers.set(id, Number(fields.number));
      if (fields === null) this.kind(kind).delete(id);
      else this.kind(kind).set(id, { ...this.get(kind, id), ...fields });
    }
    if (this.#networks.length === 0 || changes.some(([kind]) => NETWORK.includes(kind)))
      this.#networks.push({ seq, kinds: NETWORK.map((kind) => [kind, new Map(this.kind(kind))]) });
    if (/^(leader|replica)-/.test(event.tag) || changes.some(([kind]) => STRUCTURE.has(kind)))
      this.#beginPeriod();
  }

  /** Return the events with a tag, oldest first. */
  events(tag: string): LogEvent[] {
    return this.#byTag.get(tag) ?? this.#byTag.set(tag, []).get(tag)!;
  }

  kind(kind: string): Map<string, Loose> {
    return this.#state.get(kind) ?? this.#state.set(kind, new Map()).get(kind)!;
  }

  /** Return an entity's fields. One that does not exist has none. */
  get(kind: string, id: string): Loose {
    return this.kind(kind).get(id) ?? {};
  }

  get constants(): Loose {
    return this.get('run', 'run').constants;
  }

  get isManual(): boolean {
    return this.kind('delivery').size > 0;
  }

  nodes(role: string): string[] {
    return [...this.kind('node')].flatMap(([node, fields]) => (fields.role === role ? node : []));
  }

  isUp = (node: string): boolean => this.get('node', node).state === 'up';

  /** Return the active faults with one of these names. */
  faults(...names: string[]): Loose[] {
    return [...this.kind('fault').values()].filter(({ fault }) => names.includes(fault));
  }

  hasFault(node: string, ...names: string[]): boolean {
    return this.faults(...names).some(({ nodes }) => nodes.includes(node));
  }

  /** Return `kind/ID` of each fault that stops every message in one direction. */
  barriers(src: string, dst: string): string[] {
    if (src === dst) return [];
    const found = this.kind('cut').has(`${src}>${dst}`) ? [`cut/${src}>${dst}`] : [];
    if (this.get('network', 'network').loss_ppm >= PPM) found.push('network/network');
    for (const [id, { groups }] of this.kind('partition'))
      if (groups.filter((group: string[]) => group.includes(src) || group.includes(dst)).length > 1)
        found.push(`partition/${id}`);
    for (const [id, fault] of this.kind('fault')) if (blocks(fault, src, dst)) found.push(`fault/${id}`);
    return found;
  }

  /** Return the present state with each network that there has been between two events. */
  networksDuring(fromSeq: number, toSeq: number): LogReading[] {
    return this.#networks
      .filter(({ seq }, index, all) => seq < toSeq && (all[index + 1]?.seq ?? Infinity) > fromSeq)
      .map(({ kinds }) => {
        const past = new LogReading();
        for (const [kind, entities] of [...this.#state, ...kinds]) past.#state.set(kind, entities);
        return past;
      });
  }

  canSend(src: string, dst: string): boolean {
    return this.barriers(src, dst).length === 0;
  }

  connected(a: string, b: string): boolean {
    return this.canSend(a, b) && this.canSend(b, a);
  }

  get members(): string[] {
    return this.get('configuration', 'current').members ?? this.nodes('storage');
  }

  get majority(): number {
    return Math.floor(this.members.length / 2) + 1;
  }

  /** Return whether a replica runs, has its data, and will survive its next write. */
  isWorking(node: string): boolean {
    const isBlank = this.get('memory', node).role === 'blank';
    return this.isUp(node) && !isBlank && !this.hasFault(node, 'failing-disk', 'torn-write');
  }

  canVote = (node: string): boolean =>
    this.members.includes(node) && this.isWorking(node) && !this.hasFault(node, 'full-disk');

  /** Return the replicas that can vote and that a machine reaches, including itself. */
  votersOf(node: string): string[] {
    return this.members.filter((peer) => this.canVote(peer) && this.connected(node, peer));
  }

  /** Return whether a replica has promised a higher ballot, or follows a later term. */
  rejects(node: string, [round, owner]: [number, string]): boolean {
    const [promisedRound, promisedTo] = this.get('node', node).promised ?? [0, ''];
    return promisedRound > round || (!this.constants.terms && promisedRound === round && promisedTo > owner);
  }

  /** The running replicas that act as leaders. */
  get claimants(): string[] {
    return this.nodes('storage').filter((node) => this.isUp(node) && this.get('memory', node).leading);
  }

  /** The claimant whose next entry a majority would store, or "". */
  get leader(): string {
    return this.periods.at(-1)!.leader;
  }

  leaderBefore(seq: number): string {
    return this.allPeriods.findLast((period) => period.seq < seq)?.leader ?? '';
  }

  get hasQuorum(): boolean {
    return this.periods.at(-1)!.hasQuorum;
  }

  /** The running clients or, if there are none, the running API servers. */
  get users(): string[] {
    const clients = this.nodes('client').filter(this.isUp);
    return clients.length > 0 ? clients : this.nodes('api').filter(this.isUp);
  }

  /** Return since when a condition has held without a break, or undefined if it does not hold. */
  sinceUs(holds: (period: Period) => boolean): number | undefined {
    return this.periods[this.periods.findLastIndex((period) => !holds(period)) + 1]?.fromUs;
  }

  #beginPeriod(): void {
    const canCommit = (node: string): boolean => {
      const willing = this.votersOf(node).filter(
        (peer) => !this.rejects(peer, this.get('memory', node).ballot),
      );
      return this.members.includes(node) && this.isWorking(node) && willing.length >= this.majority;
    };
    const wasClaimed = this.claimedUntilUs === Infinity;
    if (this.claimants.length > 0) this.claimedUntilUs = Infinity;
    else if (wasClaimed) this.claimedUntilUs = this.nowUs;
    const leader = this.claimants.find(canCommit) ?? '';
    const canLead = (node: string) => this.canVote(node) && this.votersOf(node).length >= this.majority;
    const isReached = this.users.length === 0 || this.users.some((node) => this.connected(node, leader));
    if (this.periods.at(-1)?.fromUs === this.nowUs) this.periods.pop();
    this.periods.push({
      seq: this.all.length - 1,
      fromUs: this.nowUs,
      leader,
      hasQuorum: leader !== '' || this.members.some(canLead),
      isServing: leader !== '' && isReached,
      isManual: this.isManual,
    });
    this.allPeriods.push(this.periods.at(-1)!);
  }
}

function blocks({ fault, detail, links }: Loose, src: string, dst: string): boolean {
  if (fault === 'isolate')
    return (detail.node === src && detail.way !== 'deaf') || (detail.node === dst && detail.way !== 'mute');
  if (BLOCKING.includes(fault)) return links.some(([from, to]: string[]) => from === src && to === dst);
  const matches = (from: string, to: string) =>
    ['', from].includes(detail.src) && ['', to].includes(detail.dst);
  return detail.loss_ppm >= PPM && (matches(src, dst) || (detail.both && matches(dst, src)));
}

/** Reads the replicas' logs from the cluster state, and decides which entries are committed and which are lost. Pure. */
import { compareBallots, isBallot, type Ballot } from '../i18n';
import { configurationForSlot, configurationsOf } from './quorums';
import { list, memoizeByKinds, nodesOf, number, text, type Entities } from './state';
import { isTest, usesTerms } from './test_run';

/** What one replica has on its disk in one slot. */
export interface Copy {
  ballot: Ballot;
  /** The labels of its commands. */
  value: readonly unknown[];
}

/** slot -> replica -> copy, in the order of the slots. */
type Slots = ReadonlyMap<number, ReadonlyMap<string, Copy>>;

export const slotsOf = memoizeByKinds(['vote'], (state): Slots => {
  const slots = new Map<number, Map<string, Copy>>();
  for (const { slot, node, ballot, value } of state.kind('vote').values()) {
    if (!isBallot(ballot)) continue;
    const copies = slots.get(number(slot)) ?? new Map<string, Copy>();
    slots.set(number(slot), copies.set(text(node), { ballot, value: list(value) }));
  }
  return new Map([...slots].sort(([a], [b]) => a - b));
});

/** How a slot was committed. The state has this for the latest slots (app/world/commits.py). */
export interface Commit {
  node: string;
  voters: readonly string[];
  value: readonly unknown[];
  at_us: number;
  seq: number;
  /** replica -> another value that it stored in this slot. */
  displaced?: Readonly<Record<string, readonly unknown[]>>;
}

export const commitOf = (state: Entities, slot: number): Commit | undefined =>
  state.get('commit', String(slot)) as Commit | undefined;

export const isSameValue = (a: { value: unknown }, b: { value: unknown }): boolean =>
  JSON.stringify(a.value) === JSON.stringify(b.value);

export class ReplicatedLog {
  readonly nodes: readonly string[];
  readonly slots: Slots;
  /** Whether an entry keeps its term when it is copied, as in Raft. */
  readonly hasTerms: boolean;
  /** Whether the logs are the reports of node programs. */
  readonly isReported: boolean;
  /** The highest slot that a running replica knows to be committed. */
  readonly commitIndex: number;
  readonly #configurations;
  #committedThrough: number | undefined;
  readonly #lastStored = new Map<string, number>();
  readonly #decided = new Map<number, Copy | undefined>();

  /** `snapshots` has the slot of the last snapshot that each replica received. */
  constructor(
    private state: Entities,
    private snapshots: ReadonlyMap<string, number> = new Map(),
  ) {
    this.nodes = nodesOf(state, 'storage');
    this.slots = slotsOf(state);
    this.hasTerms = usesTerms(state);
    this.isReported = isTest(state);
    this.commitIndex = Math.max(0, ...this.nodes.map((node) => this.commitIndexOf(node) ?? 0));
    this.#configurations = configurationsOf(state);
  }

  /** The end of the committed prefix. After crashes, it can exceed what any running replica knows. */
  get committedThrough(): number {
    if (this.#committedThrough !== undefined) return this.#committedThrough;
    const latest = Math.max(0, ...[...this.state.kind('commit').keys()].map(Number));
    let slot = this.commitIndex;
    while (slot < latest && this.decided(slot + 1) !== undefined) slot++;
    return (this.#committedThrough = slot);
  }

  /** Return how far a replica knows the log to be committed. A crash erases that knowledge. */
  commitIndexOf(node: string): number | undefined {
    const memory = this.state.get('memory', node);
    return memory === undefined ? undefined : number(memory.chosen);
  }

  /** Return the end of a running replica's log. */
  lastOf(node: string): number {
    return number(this.state.get('memory', node)?.last);
  }

  /** Return the last slot on a replica's disk. */
  lastStoredOf(node: string): number {
    if (this.#lastStored.size === 0)
      for (const [slot, copies] of this.slots)
        for (const own of copies.keys()) this.#lastStored.set(own, slot);
    return this.#lastStored.get(node) ?? 0;
  }

  copyOf(node: string, slot: number): Copy | undefined {
    // A replica installs a snapshot before it discards the entries that the snapshot replaces, which may differ.
    const isReplaced =
      this.hasTerms && slot <= Math.min(this.snapshotOf(node), this.commitIndexOf(node) ?? 0);
    return isReplaced ? undefined : this.slots.get(slot)?.get(node);
  }

  snapshotOf(node: string): number {
    return this.snapshots.get(node) ?? 0;
  }

  /** Return the voters of a slot and the size of its quorum. */
  quorumOf(slot: number): { members: readonly string[]; needed: number } {
    const { members, q2 } = configurationForSlot(this.#configurations, slot);
    return { members, needed: q2 };
  }

  count(slot: number, copy: Copy): number {
    return this.holders(slot, copy).length;
  }

  /** Return the voters that store this copy in the same ballot. A wiped replica's copy counts only once it has rejoined. */
  holders(slot: number, { ballot }: Copy): string[] {
    return this.quorumOf(slot).members.filter((node) => {
      if (this.state.get('memory', node)?.role === 'blank') return false;
      const copy = this.copyOf(node, slot);
      return copy !== undefined && compareBallots(copy.ballot, ballot) === 0;
    });
  }

  isSame(a: Copy, b: Copy): boolean {
    return this.hasTerms ? a.ballot[0] === b.ballot[0] : isSameValue(a, b);
  }

  /** Return the copy with the highest ballot. */
  newest(slot: number): Copy | undefined {
    return [...(this.slots.get(slot)?.values() ?? [])].sort((a, b) => compareBallots(b.ballot, a.ballot))[0];
  }

  /** Return the entry that is committed in a slot, if the state shows which one it is. */
  decided(slot: number): Copy | undefined {
    if (!this.#decided.has(slot))
      this.#decided.set(
        slot,
        (this.hasTerms ? this.#committed(slot) : this.#chosen(slot)) ?? this.#recorded(slot),
      );
    return this.#decided.get(slot);
  }

  /** A commit is permanent, even if the only replica that knew of it has crashed. */
  #recorded(slot: number): Copy | undefined {
    const commit = commitOf(this.state, slot);
    return commit?.voters
      .flatMap((node) => this.copyOf(node, slot) ?? [])
      .find((copy) => isSameValue(copy, commit));
  }

  /** In Raft, a majority of copies proves nothing (figure 8), so a replica's commit index must have reached the slot. */
  #committed(slot: number): Copy | undefined {
    const copies = this.nodes.flatMap((node) => this.copyOf(node, slot) ?? []);
    const known = this.nodes.flatMap((node) =>
      (this.commitIndexOf(node) ?? 0) >= slot ? (this.copyOf(node, slot) ?? []) : [],
    );
    // A follower can apply an entry before it has replaced an older one on its disk.
    return (
      known.find((copy) => this.count(slot, copy) >= this.quorumOf(slot).needed) ??
      (copies.every((copy) => this.isSame(copy, copies[0]!)) ? known[0] : undefined)
    );
  }

  /**
   * Return the term of the last Raft entry from `slot` on that a majority stores and that no conflicting log can outvote, or
   * undefined. Every later leader has that entry, and so the one in `slot`.
   */
  protectingTerm(slot: number): number | undefined {
    const slots = [...this.slots.keys()].reverse();
    const lastTerms = this.nodes.map(
      (node) => this.copyOf(node, slots.find((one) => this.copyOf(node, one)) ?? 0)?.ballot[0] ?? 0,
    );
    for (const later of slots.filter((one) => one >= slot)) {
      const copy = this.newest(later)!;
      const [holders, [term]] = [this.holders(later, copy), copy.ballot];
      const hasRival = this.nodes.some((node, at) => !holders.includes(node) && lastTerms[at]! > term);
      if (holders.length >= this.quorumOf(later).needed && !hasRival) return term;
    }
    return undefined;
  }

  #chosen(slot: number): Copy | undefined {
    const copies = [...(this.slots.get(slot)?.values() ?? [])].sort((a, b) =>
      compareBallots(b.ballot, a.ballot),
    );
    const { members, needed } = this.quorumOf(slot);
    const withQuorum = copies.find((copy) => this.count(slot, copy) >= needed);
    // If the remaining votes intersect every quorum, the highest of them has the chosen value.
    return (
      withQuorum ??
      (slot <= this.commitIndex && copies.length > members.length - needed ? copies[0] : undefined)
    );
  }

  /**
   * Return the slots in which a replica stores an entry that can no longer be committed, in order.
   *
   * In a `disputed` slot a rule was broken, so any entry may still replace the committed one.
   */
  lostSlots(node: string, disputed: readonly number[] = []): number[] {
    const lost: number[] = [];
    const from = this.commitIndexOf(node) ?? 0;
    for (const [slot, copies] of this.slots) {
      const copy = copies.get(node);
      if (copy === undefined || slot <= from) continue;
      if (disputed.includes(slot)) continue;
      // Raft removes everything after the first conflict.
      if ((this.hasTerms && lost.length > 0) || this.#conflicts(slot, copy, copies)) lost.push(slot);
    }
    return lost;
  }

  #conflicts(slot: number, copy: Copy, copies: ReadonlyMap<string, Copy>): boolean {
    if (
      [...copies.values()].every(({ ballot }) => ballot[0] === copy.ballot[0] && ballot[1] === copy.ballot[1])
    )
      return false;
    const decided = this.decided(slot);
    return decided !== undefined && !this.isSame(copy, decided);
  }

  /** Count the committed slots that a replica lacks. */
  lagOf(node: string): number {
    const stored = [...this.slots].filter(([, copies]) => copies.has(node)).map(([slot]) => slot);
    const lost = new Set(this.lostSlots(node));
    const last = this.committedThrough;
    const held = stored.filter((slot) => slot <= last && !lost.has(slot));
    // A crashed replica has no commit index, so only what follows the end of its disk is known to be missing.
    const from =
      this.commitIndexOf(node) ?? Math.max(this.snapshotOf(node), held.at(-1) ?? (stored[0] ?? 1) - 1);
    return Math.max(0, last - from - held.filter((slot) => slot > from).length);
  }
}

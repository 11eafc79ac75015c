/**
 * Statistics for a window of virtual time, counted into equal bins in one pass over the entries.
 *
 * The number of entries is also capped, so that a fast run costs no more than a slow one.
 */
import { READS } from '../contract/constants.gen';
import type { WireEntry } from '../history/types';
import { FIELDS } from '../contract/events.gen';
import { stepOf } from './message_styles';
import { list } from './state';

export interface Bins {
  served: number[];
  unknown: number[];
  commits: number[];
  running: number[];
}

export interface WindowStats {
  fromUs: number;
  toUs: number;
  bins: Bins;
  served: number;
  unknown: number;
  /** The latest operation to end had no result. */
  isLatestUnknown?: boolean;
  commits: number;
  /** Commit latencies in microseconds, ascending: from the leader's first accept to the vote that completed the quorum. */
  commitLatenciesUs: number[];
  /** The highest slot that at least two replicas applied, and whether their states were equal there. */
  equalAt: { slot: number; replicas: string[]; equal: boolean } | undefined;
  /** Seqs at which replicas at one slot had different state. */
  differences: number[];
}

/** What the window's requests and commits cost. Unlike a rate, this does not depend on the clients' pace. */
export interface Costs {
  /** How long clients waited for a response (the median), or undefined if there was none. */
  writeUs: number | undefined;
  readUs: number | undefined;
  writes: number;
  reads: number;
  commits: number;
  /** The requests to store an entry, and their responses, that led to these commits. */
  messages: number;
}

/** The latest measurements behind `Costs`, oldest first. */
export type Samples = Record<'writeUs' | 'readUs' | 'messages', number[]>;
const SAMPLES_MAX = 24;

const names: Readonly<Record<string, readonly string[]>> = FIELDS as Readonly<
  Record<string, readonly string[]>
>;

/** Return a field's index in a wire event, or -1 if the field is unknown. */
export function fieldAt(tag: string, field: string): number {
  const index = names[tag]?.indexOf(field) ?? -1;
  return index < 0 ? -1 : index + 1;
}

/** Precomputed, because thousands of entries are read per pass. */
const AT = {
  status: fieldAt('operation-ended', 'status'),
  slot: fieldAt('value-chosen', 'slot'),
  tookUs: fieldAt('value-chosen', 'took_us'),
  slotTo: fieldAt('value-applied', 'slot_to'),
  applier: fieldAt('value-applied', 'node'),
  digest: fieldAt('value-applied', 'digest'),
  kind: fieldAt('message-sent', 'kind'),
  src: fieldAt('message-sent', 'src'),
  dst: fieldAt('message-sent', 'dst'),
  label: fieldAt('message-sent', 'label'),
  leader: fieldAt('value-chosen', 'node'),
  op: fieldAt('operation-invoked', 'op'),
  invokedBy: fieldAt('operation-invoked', 'session'),
  endedBy: fieldAt('operation-ended', 'session'),
  latencyUs: fieldAt('operation-ended', 'latency_us'),
};

function valueAt(event: WireEntry[3], at: number): unknown {
  return at < 0 ? undefined : event[at];
}

function numberAt(event: WireEntry[3], at: number): number | undefined {
  const value = valueAt(event, at);
  return typeof value === 'number' ? value : undefined;
}

const GIVEN_UP_AT = new Map(['backlog-counted', 'operations-abandoned'].map((tag) => [tag, fieldAt(tag, 'unanswered')]));

/** Return how many operations a client gave up in this event, because it could not send them or crashed. */
export const givenUp = (event: WireEntry[3]): number => numberAt(event, GIVEN_UP_AT.get(event[0]) ?? -1) ?? 0;

interface Applied {
  digest: number;
  replicas: string[];
  equal: boolean;
}

class StatsCollector {
  readonly stats: WindowStats;
  #applied = new Map<number, Applied>();
  #chosen = new Set<number>();

  constructor(
    fromUs: number,
    toUs: number,
    private count: number,
  ) {
    const zeros = (): number[] => Array.from({ length: count }, () => 0);
    this.stats = {
      fromUs,
      toUs,
      bins: { served: zeros(), unknown: zeros(), commits: zeros(), running: zeros() },
      served: 0,
      unknown: 0,
      commits: 0,
      commitLatenciesUs: [],
      equalAt: undefined,
      differences: [],
    };
  }

  add(entry: WireEntry): void {
    const event = entry[3];
    switch (event[0]) {
      case 'operation-ended':
        return this.#countOperation(entry, valueAt(event, AT.status));
      case 'backlog-counted':
      case 'operations-abandoned':
        this.stats.unknown += givenUp(event);
        this.stats.bins.unknown[this.#bin(entry)]! += givenUp(event);
        return;
      case 'value-chosen':
        return this.#countCommit(entry, numberAt(event, AT.slot), numberAt(event, AT.tookUs));
      case 'value-applied':
        return this.#apply(entry[0], String(valueAt(event, AT.applier)), numberAt(event, AT.slotTo), numberAt(event, AT.digest));
      default:
    }
  }

  finish(): WindowStats {
    this.stats.commitLatenciesUs.sort((a, b) => a - b);
    return this.stats;
  }

  #bin(entry: WireEntry): number {
    const { fromUs, toUs } = this.stats;
    const share = (entry[1] - fromUs) / Math.max(1, toUs - fromUs);
    return Math.min(this.count - 1, Math.max(0, Math.floor(share * this.count)));
  }

  /** Count a finished operation. A failed comparison counts as served; only "unknown" does not. */
  #countOperation(entry: WireEntry, status: unknown): void {
    const bin = this.#bin(entry);
    const outcome = status === 'unknown' ? 'unknown' : 'served';
    this.stats[outcome] += 1;
    this.stats.isLatestUnknown = outcome === 'unknown';
    this.stats.bins[outcome][bin]! += 1;
  }

  /** Count a commit, unless an earlier leader already chose this slot. */
  #countCommit(entry: WireEntry, slot: number | undefined, tookUs: number | undefined): void {
    if (slot === undefined || this.#chosen.has(slot)) return;
    this.#chosen.add(slot);
    this.stats.commits += 1;
    this.stats.bins.commits[this.#bin(entry)]! += 1;
    if (tookUs !== undefined) this.stats.commitLatenciesUs.push(tookUs);
  }

  #apply(seq: number, node: string, slot: number | undefined, digest: number | undefined): void {
    if (slot === undefined || digest === undefined) return;
    const existing = this.#applied.get(slot);
    if (existing === undefined) {
      this.#applied.set(slot, { digest, replicas: [node], equal: true });
      return;
    }
    if (!existing.replicas.includes(node)) existing.replicas.push(node);
    if (existing.digest !== digest) {
      existing.equal = false;
      this.stats.differences.push(seq);
    }
    if ((existing.replicas.length > 1 || !existing.equal) && slot >= (this.stats.equalAt?.slot ?? 0)) {
      this.stats.equalAt = { slot, replicas: existing.replicas, equal: existing.equal };
    }
  }
}

export function windowStats(
  entries: readonly WireEntry[],
  fromUs: number,
  toUs: number,
  bins: number,
): WindowStats {
  const collector = new StatsCollector(fromUs, toUs, bins);
  for (const entry of entries) collector.add(entry);
  return collector.finish();
}

/** Return the nearest-rank percentile of an ascending list, or undefined if it is empty. */
export function percentile(ascending: readonly number[], share: number): number | undefined {
  if (ascending.length === 0) return undefined;
  return ascending[Math.min(ascending.length - 1, Math.max(0, Math.ceil(share * ascending.length) - 1))];
}

/** Return up to `limit` of the newest entries between `fromUs` and the cursor. */
export function lastEntries(
  cursorSeq: number,
  fromUs: number,
  entryOf: (seq: number) => WireEntry | undefined,
  limit: number,
): WireEntry[] {
  const result: WireEntry[] = [];
  for (let seq = cursorSeq; seq >= 0 && result.length < limit; seq -= 1) {
    const entry = entryOf(seq);
    if (entry === undefined || entry[1] < fromUs) break;
    result.push(entry);
  }
  return result.reverse();
}

/** The entries that `windowStats` counts, and how far back they reach. */
export interface WindowEntries {
  entries: readonly WireEntry[];
  /** The oldest entry examined and its time. If there is none, the next seq and the current time. */
  firstSeq: number;
  firstUs: number;
  /** The entry limit excluded older entries that are in memory. */
  truncated: boolean;
}

interface Log {
  readonly cursorSeq: number;
  readonly nowUs: number;
  entry(seq: number): WireEntry | undefined;
}

/** How many slots behind the newest one to keep, so that lagging replicas can be compared. */
const SLOTS_BEHIND = 300;
/** How long after a commit the reply of a distant replica can take. */
const SLOWEST_REPLY_US = 300_000;

/** The messages for one entry. Those after `untilUs` repair a lagging replica, and are not part of the commit. */
interface Replication {
  messages: number;
  untilUs: number;
}

/** A sliding window that follows the cursor and examines each entry only once. */
export class SlidingWindow {
  #log: Log | undefined;
  #counted: WireEntry[] = [];
  #applied = new Map<number, WireEntry[]>();
  /** The replication messages by leader and slot, for the newest slots and for each commit. The messages themselves are too many to keep. */
  #replications = new Map<string, Replication>();
  #replicationOf = new WeakMap<WireEntry, Replication>();
  /** Whether each session's operation in progress is a read, and the same for each ended one whose start was seen. */
  #reading = new Map<unknown, boolean>();
  #wasRead = new WeakMap<WireEntry, boolean>();
  #first: WireEntry | undefined;
  #scannedFromUs = 0;
  #lastSeq = -1;
  #truncated = false;

  /** `scanLimit` limits the entries examined after the cursor jumps. `limit` limits the entries counted. */
  constructor(
    private windowUs: number,
    private scanLimit: number,
    private most = 6_000,
  ) {}

  read(log: Log): WindowEntries {
    const fromUs = log.nowUs - this.windowUs;
    if (!this.#resume(log) || this.#hasOlderEntries(log, fromUs)) this.#rebuild(log, fromUs);
    this.#evict(fromUs);
    const applied = [...this.#applied.values()].flat();
    const entries = [...this.#counted, ...applied];
    return {
      entries,
      firstSeq: this.#first?.[0] ?? log.cursorSeq + 1,
      firstUs: this.#first?.[1] ?? log.nowUs,
      truncated: this.#truncated,
    };
  }

  /** Return the costs in the window that was last read. */
  costs(): Costs {
    const [writes, reads, slots] = [[] as number[], [] as number[], new Set<unknown>()];
    // A restarted Raft leader commits its old entries again.
    const replications = new Set<Replication | undefined>();
    for (const entry of this.#counted) {
      const [event, wasRead] = [entry[3], this.#wasRead.get(entry)];
      if (this.#replicationOf.has(entry)) slots.add(valueAt(event, AT.slot));
      replications.add(this.#replicationOf.get(entry));
      if (wasRead !== undefined && valueAt(event, AT.status) !== 'unknown')
        (wasRead ? reads : writes).push(numberAt(event, AT.latencyUs) ?? 0);
    }
    const [writeUs, readUs] = [writes, reads].map((latencies) =>
      percentile(
        latencies.sort((a, b) => a - b),
        0.5,
      ),
    );
    const messages = [...replications].reduce((sum, replication) => sum + (replication?.messages ?? 0), 0);
    return { writeUs, readUs, writes: writes.length, reads: reads.length, commits: slots.size, messages };
  }

  /** Return the latest samples in the window that was last read. */
  samples(): Samples {
    const samples: Samples = { writeUs: [], readUs: [], messages: [] };
    const add = (to: number[], value: number) => to.length < SAMPLES_MAX && to.unshift(value);
    for (const entry of this.#counted.slice(-20 * SAMPLES_MAX).reverse()) {
      const [replication, wasRead] = [this.#replicationOf.get(entry), this.#wasRead.get(entry)];
      if (replication) add(samples.messages, replication.messages);
      if (wasRead !== undefined && valueAt(entry[3], AT.status) !== 'unknown')
        add(wasRead ? samples.readUs : samples.writeUs, numberAt(entry[3], AT.latencyUs) ?? 0);
    }
    return samples;
  }

  #resume(log: Log): boolean {
    if (log !== this.#log || log.cursorSeq < this.#lastSeq || log.cursorSeq - this.#lastSeq > this.scanLimit)
      return false;
    for (let seq = this.#lastSeq + 1; seq <= log.cursorSeq; seq++) {
      const entry = log.entry(seq);
      if (entry === undefined) return false;
      this.#add(entry);
    }
    return true;
  }

  /** Return whether missing entries from before the window's first entry have arrived. */
  #hasOlderEntries(log: Log, fromUs: number): boolean {
    const first = this.#first;
    // In a paused run, all the entries may have arrived after the keyframe.
    if (first === undefined) return log.entry(log.cursorSeq) !== undefined;
    return !this.#truncated && first[1] > fromUs && log.entry(first[0] - 1) !== undefined;
  }

  #rebuild(log: Log, fromUs: number): void {
    [this.#log, this.#counted, this.#first] = [log, [], undefined];
    this.#applied.clear();
    this.#reading.clear();
    this.#replications.clear();
    this.#lastSeq = log.cursorSeq;
    const entries = lastEntries(log.cursorSeq, fromUs, (seq) => log.entry(seq), this.scanLimit);
    this.#scannedFromUs = entries[0]?.[1] ?? log.nowUs;
    this.#truncated = entries.length >= this.scanLimit;
    for (const entry of entries) this.#add(entry);
    this.#lastSeq = log.cursorSeq;
  }

  #add(entry: WireEntry): void {
    this.#first ??= entry;
    this.#lastSeq = entry[0];
    const tag = entry[3][0];
    if (tag === 'message-sent') this.#send(entry);
    else if (tag === 'value-chosen') this.#commit(entry);
    else if (tag === 'operation-invoked')
      this.#reading.set(valueAt(entry[3], AT.invokedBy), READS.includes(list(valueAt(entry[3], AT.op))[0]));
    else if (tag === 'operation-ended') this.#end(entry);
    else if (tag === 'value-applied') this.#apply(entry);
    else if (GIVEN_UP_AT.has(tag)) this.#counted.push(entry);
    else if (tag === 'disk-changed') this.#forget(entry[3][1]);
  }

  /** Forget what a replica applied before its disk was damaged, unless that shows a violation. */
  #forget(node: unknown): void {
    for (const [slot, entries] of this.#applied) {
      if (new Set(entries.map((entry) => valueAt(entry[3], AT.digest))).size > 1) continue;
      const others = entries.filter((entry) => valueAt(entry[3], AT.applier) !== node);
      if (others.length > 0) this.#applied.set(slot, others);
      else this.#applied.delete(slot);
    }
  }

  #end(entry: WireEntry): void {
    const session = valueAt(entry[3], AT.endedBy);
    const wasRead = this.#reading.get(session);
    this.#reading.delete(session);
    if (wasRead !== undefined) this.#wasRead.set(entry, wasRead);
    this.#counted.push(entry);
  }

  #send(entry: WireEntry): void {
    const step = stepOf(String(valueAt(entry[3], AT.kind)));
    if (!step?.startsWith('accept')) return;
    const leader = valueAt(entry[3], step === 'accept' ? AT.src : AT.dst);
    const replication = this.#replication(leader, list(valueAt(entry[3], AT.label)).at(-1));
    if (entry[1] <= replication.untilUs) replication.messages += 1;
  }

  #replication(leader: unknown, slot: unknown): Replication {
    const [all, key] = [this.#replications, `${leader} ${slot}`];
    if (!all.has(key)) all.set(key, { messages: 0, untilUs: Infinity });
    if (all.size > this.most) all.delete(all.keys().next().value!);
    return all.get(key)!;
  }

  #commit(entry: WireEntry): void {
    this.#counted.push(entry);
    const tookUs = numberAt(entry[3], AT.tookUs) ?? 0;
    if (entry[1] - tookUs < this.#scannedFromUs) return; // Some of its messages were not seen.
    const replication = this.#replication(valueAt(entry[3], AT.leader), valueAt(entry[3], AT.slot));
    replication.untilUs = Math.min(replication.untilUs, entry[1] + Math.max(tookUs, SLOWEST_REPLY_US));
    this.#replicationOf.set(entry, replication);
  }

  /** Record an applied slot. Keep only the newest slots and those where replicas differ. */
  #apply(entry: WireEntry): void {
    const slot = numberAt(entry[3], AT.slotTo) ?? 0;
    const existing = this.#applied.get(slot);
    if (existing !== undefined) return void existing.push(entry);
    this.#applied.set(slot, [entry]);
    for (const [old, entries] of this.#applied) {
      if (old >= slot - SLOTS_BEHIND || this.#applied.size <= SLOTS_BEHIND) break;
      const digest = numberAt(entries[0]![3], AT.digest);
      if (entries.every((one) => numberAt(one[3], AT.digest) === digest)) this.#applied.delete(old);
    }
  }

  #evict(fromUs: number): void {
    let stale = Math.max(0, this.#counted.length - this.most);
    if (stale > 0) [this.#first, this.#truncated] = [this.#counted[stale], true];
    while (stale < this.#counted.length && this.#counted[stale]![1] < fromUs) stale++;
    if (stale > 0) this.#counted.splice(0, stale);
    for (const [slot, entries] of this.#applied) if (entries.at(-1)![1] < fromUs) this.#applied.delete(slot);
  }
}

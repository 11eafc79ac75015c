import type { WireEntry } from './types';

interface Segment {
  first: number;
  entries: WireEntry[];
  /** An index of the dropped-message entries, which are rare but queried many times a second. */
  drops: WireEntry[];
  /** A counter value that orders segments by when they were last added to. */
  lastUsed: number;
  /** Its last seq when it was created or extended into the past. */
  loadedAtSeq: number;
}

/** A range of consecutive entries in memory, with the times of its first and last entry. */
export interface EntryRange {
  first: number;
  last: number;
  fromUs: number;
  toUs: number;
}

/** Trim in batches of at least this many entries, so that trimming is rare. */
const TRIM_SLACK = 4096;
const FETCHED_MIN = 20_000;
/** What a live view keeps: this many entries of about 450 bytes, and the time that panels look back. */
const LIVE_ENTRIES = 50_000;
const LIVE_US = 120_000_000;

/**
 * The entries in memory: a few ordered segments of consecutive entries, with gaps between them.
 *
 * The last segment is the live end. The others were fetched for a cursor in the past.
 */
export class EntryLog {
  #segments: Segment[] = [];
  #size = 0;
  #useCounter = 0;

  constructor(readonly maxEntries = 200_000) {}

  get size(): number {
    return this.#size;
  }

  clear(): void {
    this.#segments = [];
    this.#size = 0;
  }

  at(seq: number): WireEntry | undefined {
    const segment = this.#segmentOf(seq);
    return segment?.entries[seq - segment.first];
  }

  /** Return whether every entry from `from` to `to` is in memory. True for an empty range. */
  hasRange(from: number, to: number): boolean {
    if (from > to) return true;
    const segment = this.#segmentOf(from);
    return segment !== undefined && to < segment.first + segment.entries.length;
  }

  /** Return the last seq of the segment that contains `seq`, or `seq - 1` if there is none. */
  endOfRange(seq: number): number {
    const segment = this.#segmentOf(seq);
    return segment === undefined ? seq - 1 : segment.first + segment.entries.length - 1;
  }

  /** Return the ranges that are in memory, oldest first. */
  ranges(): EntryRange[] {
    return this.#segments
      .filter(({ entries }) => entries.length > 0)
      .map(({ first, entries }) => ({ first, last: first + entries.length - 1, fromUs: entries[0]![1], toUs: entries.at(-1)![1] }));
  }

  /** Add consecutive entries, skipping duplicates. */
  add(entries: readonly WireEntry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    const last = this.#segments.at(-1);
    if (last !== undefined && first[0] === last.first + last.entries.length) {
      for (const entry of entries) {
        last.entries.push(entry);
        if (isDrop(entry)) last.drops.push(entry);
      }
      this.#size += entries.length;
    } else {
      const [drops, loadedAtSeq] = [entries.filter(isDrop), entries.at(-1)![0]];
      this.#insert({ first: first[0], entries: [...entries], drops, lastUsed: ++this.#useCounter, loadedAtSeq });
    }
    this.#trim();
  }

  /** Evict the entries that a live cursor has left behind. Fetched ones stay for a while, or a panel would fetch them again at once. */
  trimBehind(seq: number, us: number): void {
    const live = this.#segments.at(-1);
    if (live === undefined || seq - live.loadedAtSeq < LIVE_ENTRIES) return;
    const count = Math.min(seq - LIVE_ENTRIES - live.first, firstAfter(live.entries, us - LIVE_US));
    if (count > TRIM_SLACK) this.#dropFront(live, count);
  }

  /** Return the seq of the last entry with `atUs <= us`, or undefined if a gap might hide a later one. */
  lastAtOrBefore(us: number): number | undefined {
    for (let i = this.#segments.length - 1; i >= 0; i--) {
      const { first, entries } = this.#segments[i]!;
      if (entries[0]![1] > us) continue;
      const index = firstAfter(entries, us) - 1;
      const atTheEnd = index === entries.length - 1;
      return atTheEnd && i < this.#segments.length - 1 ? undefined : first + index;
    }
    return undefined;
  }

  /** Return the entries in memory with `fromUs < atUs <= toUs`. */
  between(fromUs: number, toUs: number): WireEntry[] {
    const result: WireEntry[] = [];
    for (const { entries } of this.#segments) {
      if (entries[0]![1] > toUs || entries.at(-1)![1] <= fromUs) continue;
      const part = entries.slice(firstAfter(entries, fromUs), firstAfter(entries, toUs));
      for (const entry of part) result.push(entry);
    }
    return result;
  }

  /** Return the drops after `fromUs` and up to entry `seq`, newest first, stopping at a gap. */
  drops(seq: number, fromUs: number, limit: number): WireEntry[] {
    const result: WireEntry[] = [];
    const drops = this.#segmentOf(seq)?.drops ?? [];
    for (let at = drops.length - 1; at >= 0 && result.length < limit; at--) {
      const drop = drops[at]!;
      if (drop[1] <= fromUs) break;
      if (drop[0] <= seq) result.push(drop);
    }
    return result;
  }

  #segmentOf(seq: number): Segment | undefined {
    for (let i = this.#segments.length - 1; i >= 0; i--) {
      const segment = this.#segments[i]!;
      if (seq >= segment.first) return seq < segment.first + segment.entries.length ? segment : undefined;
    }
    return undefined;
  }

  #insert(added: Segment): void {
    const merged: Segment[] = [];
    let current = added;
    for (const segment of this.#segments) {
      const end = segment.first + segment.entries.length;
      if (end < current.first || segment.first > current.first + current.entries.length) merged.push(segment);
      else current = mergeSegments(segment, current);
    }
    merged.push(current);
    merged.sort((a, b) => a.first - b.first);
    this.#segments = merged;
    this.#size = merged.reduce((sum, segment) => sum + segment.entries.length, 0);
  }

  /** Evict the oldest live entries, and the least recently fetched segments. */
  #trim(): void {
    const live = this.#segments.at(-1)!;
    if (live.entries.length > this.maxEntries + TRIM_SLACK) this.#dropFront(live, live.entries.length - this.maxEntries);
    const fetchedMax = Math.max(FETCHED_MIN, this.maxEntries / 4);
    for (;;) {
      const fetched = this.#segments.slice(0, -1);
      const excess = fetched.reduce((sum, segment) => sum + segment.entries.length, 0) - fetchedMax;
      if (excess <= 0) return;
      const stalest = fetched.reduce((a, b) => (a.lastUsed <= b.lastUsed ? a : b));
      this.#dropFront(stalest, Math.min(stalest.entries.length, excess));
    }
  }

  #dropFront(segment: Segment, count: number): void {
    segment.entries.splice(0, count);
    segment.first += count;
    const stale = segment.drops.findIndex((drop) => drop[0] >= segment.first);
    segment.drops.splice(0, stale < 0 ? segment.drops.length : stale);
    this.#size -= count;
    if (segment.entries.length === 0) this.#segments.splice(this.#segments.indexOf(segment), 1);
  }
}

const isDrop = (entry: WireEntry): boolean => entry[3][0] === 'message-dropped';

/** Merge two adjacent or overlapping segments. */
function mergeSegments(a: Segment, b: Segment): Segment {
  const [low, high] = a.first <= b.first ? [a, b] : [b, a];
  const rest = high.entries.slice(Math.max(0, low.first + low.entries.length - high.first));
  const more = high.drops.filter((drop) => drop[0] >= low.first + low.entries.length);
  const entries = low.entries.concat(rest);
  const lastUsed = Math.max(a.lastUsed, b.lastUsed);
  return { first: low.first, entries, drops: low.drops.concat(more), lastUsed, loadedAtSeq: entries.at(-1)![0] };
}

/** Index of the first entry with `atUs > us`. */
function firstAfter(entries: readonly WireEntry[], us: number): number {
  let low = 0;
  let high = entries.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (entries[middle]![1] <= us) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * The space-time diagram's index: the messages, marks and causes of the loaded entries, in typed arrays.
 *
 * It is built incrementally, and ranges may arrive in any order. A chunk holds CHUNK consecutive entries and the messages that they sent.
 */
import { fieldNames } from '../../history/event_types';
import type { WireEntry } from '../../history/types';
import { messageStyle, type MessageStyle } from '../../model/message_styles';
import { RangeTracker, type Range } from './range_tracker';

export const CHUNK = 4096;
const CHUNKS_MAX = 96;
const DIRTY_MAX = 4000;

export const enum Kind { None, Sent, Ended, Minor, Mark, Decided }
export const enum State { Flying, Delivered, Dropped, Held }

const ENDS: Readonly<Record<string, State>> = {
  'message-delivered': State.Delivered, 'message-dropped': State.Dropped, 'message-held': State.Held, 'message-refused': State.Dropped,
};
/** The fields that can determine an entry's lane, in priority order. */
const PLACES = ['node', 'client', 'dst', 'leader', 'src'];
const DECIDED = /-(chosen|decided)$/;

/** The indexed entries from `no * CHUNK` to `(no + 1) * CHUNK - 1`. */
export class Chunk {
  readonly atUs = new Float64Array(CHUNK);
  readonly kind = new Uint8Array(CHUNK);
  /** The entry's node number, or -1 for the network and the run. */
  readonly place = new Int16Array(CHUNK).fill(-1);
  /** The mark's shape number. */
  readonly shape = new Uint8Array(CHUNK);
  readonly cause = new Int32Array(CHUNK).fill(-1);
  readonly firstChild = new Int32Array(CHUNK).fill(-1);
  readonly nextChild = new Int32Array(CHUNK).fill(-1);
  /** The position of the message that the entry sends or ends, or -1. */
  readonly message = new Int32Array(CHUNK).fill(-1);
  /** The offsets of marks and decisions, which are rare and shown at every zoom level. */
  readonly marks: number[] = [];
  fromUs = Infinity;
  toUs = -Infinity;

  /** Messages sent in this chunk, in the order of sending. */
  messages = 0;
  readonly src = new Int16Array(CHUNK);
  readonly dst = new Int16Array(CHUNK);
  readonly style = new Uint8Array(CHUNK);
  readonly state = new Uint8Array(CHUNK);
  readonly sentUs = new Float64Array(CHUNK);
  readonly endUs = new Float64Array(CHUNK);
  /** The scheduled arrival time, from which a message's progress is computed. */
  readonly scheduledUs = new Float64Array(CHUNK);
  readonly sentSeq = new Int32Array(CHUNK);
  readonly endSeq = new Int32Array(CHUNK).fill(-1);
  readonly id = new Float64Array(CHUNK);
  /** The latest end time of this chunk's messages. */
  endMaxUs = -Infinity;

  constructor(readonly no: number) {}
}

export interface RoleOf {
  (node: string): string;
}

interface MessageEnd {
  seq: number;
  us: number;
  state: State;
}

export class EntryIndex {
  readonly chunks = new Map<number, Chunk>();
  readonly names: string[] = [];
  readonly styles: MessageStyle[] = [];
  /** Incremented for each indexed entry. */
  revision = 0;
  /** Messages and marks added since the last paint, or null if a full repaint is needed. */
  dirty: { messages: number[]; entries: number[] } | null = null;

  #nodes = new Map<string, number>();
  #styleNumbers = new Map<MessageStyle, number>();
  #open = new Map<number, number>();
  #unmatchedEnds = new Map<number, MessageEnd>();
  #pendingChildren = new Map<number, number[]>();
  #shapes = new Map<string, number>();
  #placeField = new Map<string, number>();
  readonly #tracker = new RangeTracker();

  constructor(
    private roleOf: RoleOf,
    /** Returns an event's shape number, or 0 if it has no mark. */
    private shapeOf: (tag: string) => number,
  ) {}

  /** Index up to `limit` new entries. Return whether more remain. */
  sync(ranges: readonly Range[], entryAt: (seq: number) => WireEntry | undefined, limit: number): boolean {
    const more = this.#tracker.sync(ranges, entryAt, limit, (entry) => this.#add(entry));
    this.#trim(ranges);
    return more;
  }

  /** Return the indexed ranges. They can outlast the entries in memory, because the index is compact. */
  covered(): (Range & { fromUs: number; toUs: number })[] {
    return this.#tracker.ranges.map(([first, last]) => ({ first, last, fromUs: this.#usOf(first), toUs: this.#usOf(last) }));
  }

  #usOf(seq: number): number {
    return this.chunks.get(Math.floor(seq / CHUNK))?.atUs[seq % CHUNK] ?? 0;
  }

  /** The positions of messages in flight. */
  get open(): IterableIterator<number> {
    return this.#open.values();
  }

  /** Return the chunk for a message position, which encodes a chunk and an offset. */
  chunkOf(position: number): Chunk | undefined {
    return this.chunks.get(Math.floor(position / CHUNK));
  }

  nodeNumber(name: string): number {
    let number = this.#nodes.get(name);
    if (number === undefined) {
      number = this.names.length;
      this.names.push(name);
      this.#nodes.set(name, number);
    }
    return number;
  }

  /** Return the chunks that overlap a time range, oldest first. */
  within(fromUs: number, toUs: number): Chunk[] {
    const found: Chunk[] = [];
    for (const chunk of this.chunks.values()) {
      if (chunk.fromUs <= toUs && Math.max(chunk.toUs, chunk.endMaxUs) >= fromUs) found.push(chunk);
    }
    return found.sort((a, b) => a.no - b.no);
  }

  /** Return whether an entry is indexed. */
  has(seq: number): boolean {
    return (this.chunks.get(Math.floor(seq / CHUNK))?.kind[seq % CHUNK] ?? 0) !== Kind.None;
  }

  #chunk(no: number): Chunk {
    let chunk = this.chunks.get(no);
    if (chunk !== undefined) return chunk;
    chunk = new Chunk(no);
    this.chunks.set(no, chunk);
    for (const seq of this.#pendingChildren.get(no) ?? []) this.#linkToCause(seq, this.chunks.get(Math.floor(seq / CHUNK))?.cause[seq % CHUNK] ?? -1);
    this.#pendingChildren.delete(no);
    return chunk;
  }

  #add(entry: WireEntry): void {
    const [seq, atUs, cause, event] = entry;
    const chunk = this.#chunk(Math.floor(seq / CHUNK));
    const at = seq % CHUNK;
    if (chunk.kind[at] !== Kind.None) return;
    this.revision++;
    chunk.atUs[at] = atUs;
    chunk.fromUs = Math.min(chunk.fromUs, atUs);
    chunk.toUs = Math.max(chunk.toUs, atUs);
    chunk.cause[at] = cause ?? -1;
    chunk.place[at] = this.#placeOf(event);
    const tag = event[0];
    const ends = ENDS[tag];
    if (tag === 'message-sent') this.#addSent(chunk, at, entry);
    else if (ends !== undefined) this.#addEnded(chunk, at, entry, ends);
    else {
      chunk.shape[at] = this.#shape(tag);
      chunk.kind[at] = DECIDED.test(tag) ? Kind.Decided : chunk.shape[at] > 0 ? Kind.Mark : Kind.Minor;
      if (chunk.kind[at] !== Kind.Minor) chunk.marks.push(at);
      this.#markDirty('entries', seq);
    }
    if (cause !== null) this.#linkToCause(seq, cause);
  }

  /** [tag, id, kind, src, dst, sent_us, arrives_us, label] */
  #addSent(chunk: Chunk, at: number, entry: WireEntry): void {
    const [, id, kind, src, dst, sentUs, arrivesUs, label] = entry[3] as [string, number, string, string, string, number, number, unknown[]];
    const i = chunk.messages++;
    const position = chunk.no * CHUNK + i;
    chunk.kind[at] = Kind.Sent;
    chunk.message[at] = position;
    chunk.src[i] = chunk.place[at] = this.nodeNumber(src);
    chunk.dst[i] = this.nodeNumber(dst);
    chunk.style[i] = this.#styleNumber(messageStyle(kind, this.roleOf(src), this.roleOf(dst), Array.isArray(label) ? label : []));
    chunk.id[i] = id;
    chunk.sentSeq[i] = entry[0];
    chunk.sentUs[i] = sentUs;
    chunk.scheduledUs[i] = chunk.endUs[i] = Math.max(sentUs, arrivesUs);
    chunk.endMaxUs = Math.max(chunk.endMaxUs, arrivesUs);
    const orphan = this.#unmatchedEnds.get(id);
    if (orphan !== undefined) {
      this.#unmatchedEnds.delete(id);
      this.#close(position, orphan);
    } else this.#open.set(id, position);
  }

  /** Delivered, dropped, held or refused: [tag, id, kind, src, dst ...] */
  #addEnded(chunk: Chunk, at: number, entry: WireEntry, state: State): void {
    const [seq, us, , event] = entry;
    const id = event[1] as number;
    const dst = event[0] === 'message-refused' ? event[5] : event[4];
    chunk.kind[at] = event[0] === 'message-refused' ? Kind.Mark : Kind.Ended;
    chunk.shape[at] = this.#shape(event[0]);
    if (chunk.kind[at] === Kind.Mark) chunk.marks.push(at);
    chunk.place[at] = this.nodeNumber(String(dst));
    const position = this.#open.get(id);
    if (position === undefined) this.#unmatchedEnds.set(id, { seq, us, state });
    else this.#close(position, { seq, us, state });
  }

  #close(position: number, end: MessageEnd): void {
    const chunk = this.chunkOf(position)!;
    const i = position % CHUNK;
    const endChunk = this.chunks.get(Math.floor(end.seq / CHUNK));
    if (endChunk !== undefined) endChunk.message[end.seq % CHUNK] = position;
    // Time spent queued at a paused machine does not count as flight time.
    const waited = chunk.state[i] === State.Held && end.state === State.Delivered;
    chunk.state[i] = end.state;
    chunk.endSeq[i] = end.seq;
    if (!waited) chunk.endUs[i] = end.us;
    chunk.endMaxUs = Math.max(chunk.endMaxUs, chunk.endUs[i]!);
    if (end.state !== State.Held) this.#open.delete(chunk.id[i]!);
    else this.#open.set(chunk.id[i]!, position);
    this.#markDirty('messages', position);
  }

  #markDirty(what: 'messages' | 'entries', number: number): void {
    if (this.dirty === null) return;
    this.dirty[what].push(number);
    if (this.dirty[what].length > DIRTY_MAX) this.dirty = null;
  }

  /** Link an entry to its cause, as soon as the cause's chunk exists. */
  #linkToCause(seq: number, cause: number): void {
    if (cause < 0) return;
    const no = Math.floor(cause / CHUNK);
    const chunk = this.chunks.get(no);
    if (chunk === undefined) {
      const waiting = this.#pendingChildren.get(no) ?? [];
      waiting.push(seq);
      this.#pendingChildren.set(no, waiting);
      return;
    }
    const ownChunk = this.chunks.get(Math.floor(seq / CHUNK))!;
    ownChunk.nextChild[seq % CHUNK] = chunk.firstChild[cause % CHUNK]!;
    chunk.firstChild[cause % CHUNK] = seq;
  }

  #placeOf(event: WireEntry[3]): number {
    const tag = event[0];
    let field = this.#placeField.get(tag);
    if (field === undefined) {
      const names = fieldNames(tag);
      field = (PLACES.map((name) => names.indexOf(name)).find((at) => at >= 0) ?? -1) + 1;
      this.#placeField.set(tag, field);
    }
    const node = field === 0 ? undefined : event[field];
    return typeof node === 'string' && node !== '' && this.roleOf(node) !== '' ? this.nodeNumber(node) : -1;
  }

  #shape(tag: string): number {
    let shape = this.#shapes.get(tag);
    if (shape === undefined) this.#shapes.set(tag, (shape = this.shapeOf(tag)));
    return shape;
  }

  #styleNumber(style: MessageStyle): number {
    let number = this.#styleNumbers.get(style);
    if (number === undefined) {
      number = this.styles.push(style) - 1;
      this.#styleNumbers.set(style, number);
    }
    return number;
  }

  /** Evict excess chunks whose entries are no longer in memory, oldest first. They are rebuilt if those entries are fetched again. */
  #trim(ranges: readonly Range[]): void {
    if (this.chunks.size <= CHUNKS_MAX) return;
    const isLoaded = (no: number) => ranges.some((range) => range.first < (no + 1) * CHUNK && range.last >= no * CHUNK);
    const evicted = [...this.chunks.keys()].filter((no) => !isLoaded(no)).sort((a, b) => a - b).slice(0, this.chunks.size - CHUNKS_MAX);
    for (const no of evicted) {
      const chunk = this.chunks.get(no)!;
      for (let i = 0; i < chunk.messages; i++) if (this.#open.get(chunk.id[i]!) === no * CHUNK + i) this.#open.delete(chunk.id[i]!);
      this.chunks.delete(no);
      this.#pendingChildren.delete(no);
      this.#tracker.forget(no * CHUNK, (no + 1) * CHUNK - 1);
    }
    if (evicted.length > 0) this.dirty = null;
  }
}

/**
 * A queue of received frames that are not yet decoded.
 *
 * A run with 1,500 nodes writes 15,000 entries a second. They are decoded in batches between animation frames and acknowledged afterwards,
 * which applies backpressure to the server. A frame's playback state takes effect immediately.
 */
import { decode, decodeMulti } from '../engine/msgpack';
import { wake } from '../activity';
import type { Frame, RunMeta, WireEntry } from '../history/types';

interface QueuedFrame {
  frame: Frame;
  entries: Iterator<WireEntry>;
}

/** Frames up to this many bytes are decoded immediately. */
const IMMEDIATE_BYTES_MAX = 16_000;
/** The number of entries decoded between checks of the time budget. */
const BATCH_SIZE = 32;

type Pace = Pick<Frame, 'playing' | 'speed' | 'true_speed' | 'viewers'>;

export class FrameQueue {
  #queue: QueuedFrame[] = [];
  #pace: Pace | undefined;
  #lastResponse: RunMeta | undefined;
  #lastFrame: Frame | undefined;

  /** `emit` receives frames or parts of frames, in order. `complete` is true for a frame's last part. */
  constructor(private emit: (frame: Frame, complete: boolean) => void) {}

  /** The number of queued frames. */
  get size(): number {
    return this.#queue.length;
  }

  /** Record the playback state from a server response. It overrides older frames, whether queued or in flight. */
  applyResponse(run: RunMeta): void {
    this.#lastResponse = run;
    this.#lastFrame = undefined;
    if (this.#pace !== undefined) this.#pace = { ...this.#pace, playing: run.playing, speed: run.speed };
  }

  /** Return the run of a response to a playback change, with the playback of any frame that has overtaken it. */
  acknowledge(run: RunMeta): RunMeta {
    const frame = this.#lastFrame;
    if (frame?.pace_changes !== undefined && frame.pace_changes >= changesOf(run)) return { ...run, playing: frame.playing, speed: frame.speed };
    this.applyResponse(run);
    return run;
  }

  push(frame: Frame): void {
    this.#lastFrame = frame;
    const { true_speed, viewers } = frame;
    const { playing, speed } = this.#lastResponse !== undefined && changesOf(frame) < changesOf(this.#lastResponse) ? this.#lastResponse : frame;
    const paceChanged = this.#pace !== undefined && (this.#pace.playing !== playing || this.#pace.speed !== speed);
    this.#pace = { playing, speed, true_speed, viewers };
    const small = bytesOf(frame.entries) <= IMMEDIATE_BYTES_MAX && this.#queue.length === 0;
    this.#queue.push({ frame, entries: entriesOf(frame.entries)[Symbol.iterator]() });
    wake();
    if (small) this.decode(() => false);
    // Forward only the playback change. The entries stay queued.
    else if (paceChanged) this.emit({ ...frame, ...this.#pace, entries: [], head_us: 0, digest: '' }, false);
  }

  /** Decode and forward frames until `isOutOfTime` returns true. At least one batch is processed. */
  decode(isOutOfTime: () => boolean): void {
    for (let first = this.#queue[0]; first !== undefined; first = this.#queue[0]) {
      const part: WireEntry[] = [];
      let complete = false;
      do {
        for (let n = 0; n < BATCH_SIZE && !complete; n++) {
          const next = first.entries.next();
          if (next.done) complete = true;
          else part.push(next.value);
        }
      } while (!complete && !isOutOfTime());
      if (complete) this.#queue.shift();
      const last = part.at(-1);
      const { frame } = first;
      if (complete) this.emit({ ...frame, ...this.#pace, entries: part }, true);
      else if (last !== undefined) this.emit({ ...frame, ...this.#pace, entries: part, head_seq: last[0], head_us: last[1], digest: '' }, false);
      if (isOutOfTime()) return;
    }
  }

  /** Discard the queue when the run or the connection changes. */
  clear(): void {
    this.#queue = [];
    this.#pace = this.#lastResponse = this.#lastFrame = undefined;
  }
}

const changesOf = ({ pace_changes: changes = 0 }: Frame | RunMeta): number => changes;

const bytesOf = (payload: unknown): number => (payload instanceof Uint8Array || payload instanceof ArrayBuffer ? payload.byteLength : 0);

/** Return a frame's entries, which may be decoded, individually encoded, or concatenated (then they are decoded lazily). */
export function entriesOf(payload: unknown): Iterable<WireEntry> {
  if (payload instanceof ArrayBuffer) return entriesOf(new Uint8Array(payload));
  if (payload instanceof Uint8Array) return decodeMulti(payload) as Iterable<WireEntry>;
  if (!Array.isArray(payload)) return [];
  return payload.map((entry) =>
    entry instanceof Uint8Array ? decode(entry) : entry instanceof ArrayBuffer ? decode(new Uint8Array(entry)) : entry,
  ) as WireEntry[];
}

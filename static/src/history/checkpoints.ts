/** Snapshots of the cluster state at some log positions, from which folding can start. */
import type { EntryLog } from './log';
import type { ClusterState } from './state';

export interface Checkpoint {
  seq: number;
  atUs: number;
  state: ClusterState;
}

const INTERVAL = 1024;
const KEYFRAMES_KEPT = 16;

/** A checkpoint stays while the entry after it is in memory. So do the latest keyframes, whose entries may still be loading. */
export class Checkpoints {
  #checkpoints: Checkpoint[] = [];
  #keyframeSeqs: number[] = [];
  #lastSeq = -1;

  constructor(private log: EntryLog) {}

  /** Take a checkpoint if one is due. The interval is INTERVAL entries, or the entity count (a checkpoint's cost) if that is larger. */
  addIfDue(seq: number, atUs: number, liveState: ClusterState): void {
    const since = seq - this.#lastSeq;
    if (since >= INTERVAL && since >= liveState.size) this.#insert(seq, atUs, liveState);
  }

  /** Add the state of a keyframe. */
  add(seq: number, atUs: number, state: ClusterState): void {
    this.#keyframeSeqs = [...this.#keyframeSeqs, seq].slice(-KEYFRAMES_KEPT);
    this.#insert(seq, atUs, state);
  }

  #insert(seq: number, atUs: number, state: ClusterState): void {
    this.#checkpoints = this.#checkpoints.filter((one) => this.log.at(one.seq + 1) !== undefined || this.#keyframeSeqs.includes(one.seq));
    this.#lastSeq = Math.max(seq, this.#lastSeq);
    const after = this.#checkpoints.findIndex((checkpoint) => checkpoint.seq >= seq);
    const added = { seq, atUs, state: state.snapshot() };
    if (after < 0) this.#checkpoints.push(added);
    else this.#checkpoints.splice(after, this.#checkpoints[after]!.seq === seq ? 1 : 0, added);
  }

  /** Return the nearest checkpoint at or before an entry. */
  atOrBeforeSeq(seq: number): Checkpoint | undefined {
    return this.#checkpoints.findLast((checkpoint) => checkpoint.seq <= seq);
  }

  /** Return the nearest checkpoint at or before a time. */
  atOrBeforeTime(us: number): Checkpoint | undefined {
    return this.#checkpoints.findLast((checkpoint) => checkpoint.atUs <= us);
  }
}

/**
 * Samples the state after each second of the last minute, for the tiles' sparklines, however the cursor moved.
 * It folds its own copy of the state from the nearest checkpoint and fetches missing entries in batches.
 */
import type { ClusterState } from '../../history/state';
import type { Timeline } from '../../history/timeline';

export const STEP_US = 1_000_000;
/** The number of samples per sparkline. */
export const STEPS = 60;
/** The number of steps fetched at once. */
const FETCH_STEPS = 20;

type Reader = (state: ClusterState) => number;
type Log = Pick<Timeline, 'entry' | 'checkpointBefore' | 'loadTimeRange' | 'nowUs' | 'headUs' | 'headSeq'>;

/** The sampling position: the state at the start of a step, and the last entry applied. */
interface Position {
  step: number;
  seq: number;
  state: ClusterState;
}

const justBefore = (step: number): number => Math.max(0, step * STEP_US - 1);

export class Sampler {
  #values = new Map<string, Map<number, number | undefined>>();
  #position: Position | undefined;
  #requested = new Set<number>();
  #fetching = false;
  #headSeq = -1;

  constructor(private log: Log) {}

  /** Return a sparkline's values, oldest first. Missing samples are undefined. */
  values(curve: string): (number | undefined)[] {
    const values = this.#values.get(curve);
    const last = this.#last();
    return Array.from({ length: STEPS }, (_, at) => values?.get(last - STEPS + 1 + at));
  }

  /** Compute missing samples, newest first, until `isOutOfTime`. The next call continues the work. */
  sample(curves: ReadonlyMap<string, Reader>, isOutOfTime: () => boolean): void {
    // The log was rewound, so the samples no longer apply.
    if (this.log.headSeq < this.#headSeq) this.#values.clear();
    this.#headSeq = this.log.headSeq;
    for (const curve of this.#values.keys()) if (!curves.has(curve)) this.#values.delete(curve);
    for (const curve of curves.keys()) if (!this.#values.has(curve)) this.#values.set(curve, new Map());
    do {
      const step = this.#next();
      if (step === undefined) return;
      const position = this.#position?.step === step ? this.#position : this.#positionAt(step);
      if (position === undefined || !this.#sampleStep(position, curves)) return this.#fetch(step);
    } while (!isOutOfTime());
  }

  /** Return the last complete step. */
  #last(): number {
    return Math.floor(Math.min(this.log.nowUs, this.log.headUs) / STEP_US) - 1;
  }

  #isMissing(step: number): boolean {
    return [...this.#values.values()].some((values) => !values.has(step));
  }

  /** Return the next step to sample: the current position if it lacks a sample, otherwise the newest that does. */
  #next(): number | undefined {
    const last = this.#last();
    const first = Math.max(0, last - STEPS + 1);
    const current = this.#position?.step ?? -1;
    if (current >= first && current <= last && this.#isMissing(current)) return current;
    for (let step = last; step >= first; step--) if (this.#isMissing(step)) return this.#firstMissingFromCheckpoint(first, step);
    return undefined;
  }

  /** Return the first unsampled step between the checkpoint and `step`, so that nothing is folded twice. */
  #firstMissingFromCheckpoint(first: number, step: number): number {
    const base = this.log.checkpointBefore(justBefore(step));
    let next = base === undefined ? step : Math.min(step, Math.max(first, Math.floor(base.atUs / STEP_US) + 1));
    while (next < step && !this.#isMissing(next)) next++;
    return next;
  }

  /** Fold the state at the start of a step from the nearest checkpoint. */
  #positionAt(step: number): Position | undefined {
    const base = this.log.checkpointBefore(justBefore(step));
    if (base === undefined) return undefined;
    const position = { step, seq: base.seq, state: base.state.snapshot() };
    return this.#fold(position, step * STEP_US) ? position : undefined;
  }

  /** Sample one step. Return false if entries are missing. */
  #sampleStep(position: Position, curves: ReadonlyMap<string, Reader>): boolean {
    this.#position = undefined;
    if (!this.#fold(position, (position.step + 1) * STEP_US)) return false;
    for (const [curve, sample] of curves) this.#values.get(curve)!.set(position.step, sample(position.state));
    this.#requested.delete(position.step);
    this.#position = { ...position, step: position.step + 1 };
    return true;
  }

  /** Fold up to `toUs`. Return false if an entry is not in memory. */
  #fold(position: Position, toUs: number): boolean {
    while (position.seq < this.log.headSeq) {
      const entry = this.log.entry(position.seq + 1);
      if (entry === undefined) return false;
      if (entry[1] >= toUs) break;
      position.state.apply(entry[4]);
      position.seq++;
    }
    return true;
  }

  /** Fetch a step's entries, at most once. If they are still missing, the sample stays blank. */
  #fetch(step: number): void {
    if (this.#fetching) return;
    if (this.#requested.has(step)) {
      for (const values of this.#values.values()) if (!values.has(step)) values.set(step, undefined);
      return;
    }
    this.#requested.add(step);
    this.#fetching = true;
    const last = this.#last();
    const first = Math.max(0, last - STEPS + 1, step - FETCH_STEPS + 1);
    this.log
      .loadTimeRange(justBefore(first), (step + 1) * STEP_US)
      .catch(() => undefined)
      .finally(() => (this.#fetching = false));
  }
}

/**
 * Fetches the entries that a panel lacks when it looks back from the cursor: those from before the dashboard connected, or skipped while
 * it lagged. It fetches one range at a time, and each range only once until the timeline discards its entries.
 */
import type { Timeline } from '../history/timeline';

/** How far the stage looks back. A response or an intruder's message stays in view for this long. */
export const RECENT_US = 15_000_000;
const RANGE_SIZE = 5_000;

export class Lookback {
  #requested = new Set<string>();
  #busy = false;

  constructor(private timeline: Pick<Timeline, 'loadRange' | 'generation'>) {}

  /** Request the range that ends just before `firstSeq`. */
  request(firstSeq: number): void {
    const to = firstSeq - 1;
    const key = `${this.timeline.generation} ${to}`;
    if (to < 0 || this.#busy || this.#requested.has(key)) return;
    this.#requested.add(key);
    this.#busy = true;
    this.timeline
      .loadRange(Math.max(0, to - RANGE_SIZE + 1), to)
      .catch(() => this.#requested.delete(key))
      .finally(() => (this.#busy = false));
  }
}

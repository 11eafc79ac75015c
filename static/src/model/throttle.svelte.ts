import { begin } from '../activity';
import type { AppState } from '../page/app.svelte';
import { leaderOf } from './health/leaders';
import { afterPaint } from './after_paint';

/** Panel refreshes, including layout and paint, use at most 1/TOGETHER of the time. */
const IDLE_FACTOR = 4;
const IDLE_MAX_MS = 250;
/** Refresh after this delay if no animation frame comes. */
const FALLBACK_MS = 25;
/** Refresh again this soon after a manual seek or pause, because the server pauses the run slightly later. */
const SETTLE_MS = 150;

/** Schedules panel refreshes: one per animation frame, in FIFO order, with a delay after expensive ones. */
class PaintQueue {
  static #queues = new WeakMap<AppState, PaintQueue>();
  #due = new Set<Throttle>();
  #tick = -1;
  #freeMs = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  static of(app: AppState): PaintQueue {
    let queue = this.#queues.get(app);
    if (queue === undefined) this.#queues.set(app, (queue = new PaintQueue()));
    return queue;
  }

  request(panel: Throttle, tick: number): void {
    this.#due.add(panel);
    if (this.#tick !== tick && performance.now() >= this.#freeMs) this.#refreshNext(tick);
    else this.#scheduleFallback();
  }

  /** Refresh a panel immediately after a manual seek. */
  refreshNow(panel: Throttle): void {
    this.#due.delete(panel);
    panel.refresh(performance.now(), SETTLE_MS);
  }

  remove(panel: Throttle): void {
    this.#due.delete(panel);
  }

  #refreshNext(tick: number): void {
    const [next] = this.#due;
    if (next === undefined) return;
    this.#due.delete(next);
    this.#tick = tick;
    const startMs = performance.now();
    next.refresh(startMs);
    afterPaint((paintedMs) => {
      this.#freeMs = startMs + Math.min(IDLE_MAX_MS, (paintedMs - startMs) * IDLE_FACTOR);
    });
    if (this.#due.size > 0) this.#scheduleFallback();
  }

  #scheduleFallback(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#refreshNext(this.#tick), Math.max(0, this.#freeMs - performance.now()) + FALLBACK_MS);
  }
}

/**
 * Throttles a panel: `stamp` changes when the state does, but at most every `intervalMs`. Only one panel refreshes per animation frame, which
 * spreads the work, and panels refresh less often on a slow machine. A manual seek refreshes them all at once. So does a change
 * of leader, about which they must not disagree.
 *
 * Create it during component initialisation. In a `$derived`, read `stamp` and then the non-reactive `app.timeline`.
 */
export class Throttle {
  #stamp = $state(0);
  #dueMs = -Infinity;
  #endRefresh: (() => void) | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    app: AppState,
    private intervalMs = 100,
  ) {
    const queue = PaintQueue.of(app);
    const currentLeader = (): unknown => leaderOf(app.timeline.state);
    let [seen, seenLeader] = [app.jumps, currentLeader()];
    $effect(() => {
      const { tick, jumps } = app;
      const leader = currentLeader();
      clearTimeout(this.#timer);
      if (jumps !== seen || leader !== seenLeader) {
        [seen, seenLeader] = [jumps, leader];
        return queue.refreshNow(this);
      }
      this.#endRefresh ??= begin('refresh');
      const earlyMs = this.#dueMs - performance.now();
      if (earlyMs <= 0) queue.request(this, tick);
      else this.#timer = setTimeout(() => queue.request(this, tick), earlyMs);
    });
    $effect(() => () => (clearTimeout(this.#timer), queue.remove(this), this.#endRefresh?.()));
  }

  get stamp(): number {
    return this.#stamp;
  }

  /** Refresh now, and not again for `cooldownMs`. Called by the queue. */
  refresh(nowMs: number, cooldownMs = this.intervalMs): void {
    this.#endRefresh?.();
    this.#endRefresh = undefined;
    this.#stamp = nowMs;
    this.#dueMs = nowMs + Math.min(cooldownMs, this.intervalMs);
  }
}

/** Reuses the previous object for each unchanged row, so that the row is not rendered again. */
export class RowCache<T> {
  #rows = new Map<string | number, { json: string; row: T }>();

  reuse(rows: readonly T[], keyOf: (row: T) => string | number): T[] {
    const next = new Map<string | number, { json: string; row: T }>();
    const reused = rows.map((row) => {
      const key = keyOf(row);
      const json = JSON.stringify(row);
      const before = this.#rows.get(key);
      const entry = before?.json === json ? before : { json, row };
      next.set(key, entry);
      return entry.row;
    });
    this.#rows = next;
    return reused;
  }
}

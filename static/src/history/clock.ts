/**
 * The playout clock: the virtual time that a live dashboard shows.
 *
 * Frames arrive about 20 times a second and the screen refreshes 60 times, so the clock interpolates at the run's actual speed. It stays
 * BUFFER_MS behind the newest frame, so that every message is seen leaving its node, and never passes the server's time.
 */
export const BUFFER_MS = 90;

/** A server with many playing runs sends fewer frames (app/runs/intervals.py). The buffer then covers their interval and a margin. */
const INTERVAL_MAX_MS = 150;
const MARGIN_MS = 40;

/** If the clock lags by more than this, it jumps instead of speeding up. */
const SNAP_MS = 700;

/** Slow motion begins when the clock is already behind. It catches up only gently, so that the first step is not cut short. */
const SLOW_CATCH_UP = 1.15;

/** How long the clock takes to glide to the position of a paused run. */
export const COAST_MS = 400;

export class PlayoutClock {
  shownUs = 0;
  #headUs = 0;
  #headMs = 0;
  #lastMs = 0;
  #usPerMs = 0;
  #coastMs = 0;
  #isSlowed = false;
  /** A moving average of the time between frames. */
  #intervalMs = 0;

  jump(us: number, realMs: number): void {
    this.shownUs = this.#headUs = us;
    this.#headMs = this.#lastMs = realMs;
  }

  /** Record a frame's report: the run is at `headUs` and, while playing, advances at `speed`. */
  update(headUs: number, speed: number, playing: boolean, realMs: number, isSlowed = false): void {
    this.#isSlowed = isSlowed;
    if (this.#usPerMs > 0)
      this.#intervalMs += (Math.min(realMs - this.#headMs, INTERVAL_MAX_MS) - this.#intervalMs) / 8;
    this.#headUs = headUs;
    this.#headMs = realMs;
    this.#usPerMs = playing ? speed * 1000 : 0;
  }

  /** Glide from `us`, where the dashboard froze when it requested a pause, to where the server actually paused. */
  coast(us: number, realMs: number): void {
    this.shownUs = us;
    this.#lastMs = realMs;
    this.#coastMs = COAST_MS;
  }

  at(realMs: number): number {
    const elapsedMs = Math.max(0, realMs - this.#lastMs);
    this.#lastMs = realMs;
    if (this.#usPerMs === 0) {
      const fraction = elapsedMs < this.#coastMs ? elapsedMs / this.#coastMs : 1;
      this.#coastMs = Math.max(0, this.#coastMs - elapsedMs);
      return (this.shownUs += (this.#headUs - this.shownUs) * fraction);
    }
    this.#coastMs = 0;
    const bufferMs = Math.max(BUFFER_MS, this.#intervalMs + MARGIN_MS);
    const target = this.#headUs + (realMs - this.#headMs - bufferMs) * this.#usPerMs;
    const lagMs = (target - this.shownUs) / this.#usPerMs;
    if (this.#isSlowed ? target - this.shownUs > SNAP_MS * 1000 : lagMs > SNAP_MS) {
      this.shownUs = target;
    } else {
      const speedFactor = Math.min(this.#isSlowed ? SLOW_CATCH_UP : 2, Math.max(0.5, 1 + lagMs / 400));
      this.shownUs += elapsedMs * this.#usPerMs * speedFactor;
    }
    return (this.shownUs = Math.min(this.shownUs, this.#headUs));
  }
}

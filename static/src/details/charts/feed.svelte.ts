/** Keeps a series of the page's run current, with at most one request a second while the run plays. */
import { untrack } from 'svelte';
import { begin } from '../../activity';
import type { AppState } from '../../page/app.svelte';
import { loadSeries, type Series } from '../../wire/series';
import { tailStartUs, withTail } from './tail';

export interface Query {
  /** Without any, those of the charts that fit the run. */
  metrics?: readonly string[] | undefined;
  fromUs: number;
  toUs?: number | undefined;
}

const POINTS = 120;
const INTERVAL_MS = 1000;
const RETRY_MS = 5000;

export class SeriesFeed {
  series = $state.raw<Series>();
  failed = $state(false);
  /** What `series` answers. */
  #shown = { subject: '', version: '' };
  #dueMs = 0;
  #isLoading = false;
  /** Aborted when the run changes, or the view closes. */
  #wanted = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #turns = $state(0);

  /**
   * Create it in a component. `query` is read on each of the page's beats, and undefined requests nothing.
   * A change of `choice`, which is what the viewer chose, is loaded at once.
   */
  constructor(
    private app: AppState,
    query: () => Query | undefined,
    choice: () => string,
  ) {
    const run = $derived(app.meta?.run);
    $effect(() => {
      void run;
      const wanted = (this.#wanted = new AbortController());
      [this.series, this.failed, this.#shown] = [undefined, false, { subject: '', version: '' }];
      return () => wanted.abort();
    });
    $effect(() => {
      void [run, choice(), app.jumps];
      this.#dueMs = 0;
    });
    $effect(() => {
      void [run, choice(), app.jumps, app.beat, this.#turns];
      untrack(() => this.#refresh(run, query()));
    });
    $effect(() => () => clearTimeout(this.#timer));
  }

  #refresh(run: string | undefined, query: Query | undefined): void {
    if (run === undefined || query === undefined || this.#isLoading) return;
    const { headUs, headSeq } = this.app.timeline;
    const subject = JSON.stringify([run, query]);
    // The report may still change its mind about the last moments of a closed range.
    const isFinal = headUs > (query.toUs ?? Infinity) + 60_000_000;
    const version = isFinal ? 'final' : `${headSeq} ${headUs} ${this.app.playing}`;
    if (subject === this.#shown.subject && version === this.#shown.version) return;
    const isMoving = this.app.playing || this.app.timeline.replaying;
    const waitMs = isMoving || this.failed ? this.#dueMs - performance.now() : 0;
    clearTimeout(this.#timer);
    if (waitMs > 0) this.#timer = setTimeout(() => this.#turns++, waitMs);
    else void this.#load(run, query, { subject, version });
  }

  async #load(run: string, query: Query, wanted: { subject: string; version: string }): Promise<void> {
    const [end, { signal }] = [begin('refresh'), this.#wanted];
    this.#isLoading = true;
    this.#dueMs = performance.now() + INTERVAL_MS;
    try {
      const earlier = wanted.subject === this.#shown.subject && this.app.playing ? this.series : undefined;
      const fromUs = earlier && tailStartUs(earlier, this.app.timeline.headUs, POINTS);
      this.series =
        earlier && fromUs !== undefined && query.toUs === undefined
          ? withTail(earlier, await loadSeries(run, { ...query, fromUs, stepUs: earlier.step_us }, signal))
          : await loadSeries(run, { ...query, points: POINTS }, signal);
      [this.#shown, this.failed] = [wanted, false];
    } catch {
      if (wanted.subject !== this.#shown.subject) this.series = undefined;
      [this.#shown, this.failed] = [{ subject: this.#shown.subject, version: '' }, !signal.aborted];
      this.#dueMs = signal.aborted ? 0 : performance.now() + RETRY_MS;
    }
    this.#isLoading = false;
    this.#turns++;
    end();
  }
}

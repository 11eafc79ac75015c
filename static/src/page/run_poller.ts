/** Polls a result that the server computes from the current run, such as a score, whenever the run has advanced. */
import { getJson } from '../wire/rest';
import type { AppState } from './app.svelte';

const WATCH_INTERVAL_MS = 100;

/** `final` ends the polling, and `incomplete` asks again even if the run is paused. */
export type Freshness = 'final' | 'current' | 'incomplete';

/** Request `/runs/RUN/resource` now, and then at most every `intervalMs`. Return a function that stops this. */
export function pollRun<T>(
  app: AppState,
  run: string,
  resource: string,
  intervalMs: number,
  receive: (result: T) => Freshness,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stopped = false;
  let polledSeq: number | undefined;

  async function poll(): Promise<void> {
    const { headSeq } = app.timeline;
    if (headSeq === polledSeq || app.connection === 'lost' || app.connection === 'refused') {
      timer = setTimeout(poll, WATCH_INTERVAL_MS);
      return;
    }
    const result = await getJson<T>(`/runs/${encodeURIComponent(run)}/${resource}`).catch(() => undefined);
    if (stopped) return;
    const freshness = result === undefined ? 'incomplete' : receive(result);
    polledSeq = freshness === 'current' ? headSeq : undefined;
    if (freshness !== 'final') timer = setTimeout(poll, intervalMs);
  }

  void poll();
  return () => {
    stopped = true;
    clearTimeout(timer);
  };
}

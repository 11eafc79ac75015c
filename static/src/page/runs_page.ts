/** Navigates to the list of runs and back. The open run stays connected meanwhile. */
import { parseRoute, setUrl } from './address';
import type { AppState } from './app.svelte';

/** The address from which the list was opened. */
let previous: URL | undefined;

export function showRuns(app: AppState): void {
  if (app.view === 'runs') return;
  previous = new URL(location.href);
  setUrl(new URL('/runs', previous), 'pushState');
  app.view = 'runs';
}

/** Return to the open run, as it was shown before. */
export function leaveRuns(app: AppState): void {
  if (app.view !== 'runs') return;
  const run = app.meta?.run;
  const isSameRun = previous !== undefined && [undefined, run].includes(parseRoute(previous).run);
  const url = isSameRun
    ? previous!
    : new URL(run === undefined ? '/' : `/r/${encodeURIComponent(run)}`, location.href);
  setUrl(url, 'pushState');
  app.view = parseRoute(url).view;
}

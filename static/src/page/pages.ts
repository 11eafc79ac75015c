/** Navigates to the pages that show no run, Learn, Demos, Runs and Measure, and back. The open run stays connected meanwhile. */
import { parseRoute, showsRun, withLesson } from './address';
import type { AppState, PageView } from './app.svelte';
import { pageUrl, runUrl, setUrl } from '../wire/root';

/** The address of the run from which a page was opened. */
let previous: URL | undefined;

const runPath = ({ meta }: AppState, search = ''): string =>
  meta === null ? pageUrl('/', search) : runUrl(meta.run, search);

export function showPage(app: AppState, page: Exclude<PageView, 'dash' | 'present'>, query = ''): void {
  if (app.view === page) return;
  app.navigator.cancel();
  if (showsRun(app.view)) previous = new URL(location.href);
  // A lesson that a presenter chooses opens in presenter mode.
  if (page === 'learn' && app.view === 'present') query = '?view=present';
  // The gallery can present the open run, so its address names it.
  const path = page === 'demos' ? runPath(app, '?view=demos') : pageUrl(`/${page}`, query);
  setUrl(path, 'pushState');
  app.view = page;
}

/** Return to the open run, as it was shown before. */
export function leavePage(app: AppState): void {
  if (showsRun(app.view)) return;
  const run = app.meta?.run;
  const isSameRun = previous !== undefined && [undefined, run].includes(parseRoute(previous).run);
  const url = isSameRun ? previous! : new URL(runPath(app), location.href);
  // The lesson may have played on to its next step.
  if (app.lesson) url.search = withLesson(url.search, app.lesson);
  setUrl(url, 'pushState');
  app.view = parseRoute(url).view;
}

/** Follow the address. Whatever opens another run, such as a lesson or a dropped file, also changes it. */
export function leaveIfNavigated(app: AppState): void {
  if (!showsRun(app.view)) app.view = parseRoute(location).view;
}

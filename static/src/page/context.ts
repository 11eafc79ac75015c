/** The Svelte context through which components get the `AppState`. */
import { getContext, setContext } from 'svelte';
import { startSharedMetrics } from '../model/shared.svelte';
import type { AppState } from './app.svelte';

const APP = Symbol('app');

export function provideApp(app: AppState): AppState {
  startSharedMetrics(app);
  return setContext(APP, app);
}

export function useApp(): AppState {
  return getContext<AppState>(APP);
}

/** `render(Panel, { context: appContext(app) })` in tests. */
export function appContext(app: AppState): Map<unknown, unknown> {
  return new Map([[APP, app]]);
}

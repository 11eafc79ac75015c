/** The run to return to after presenting or editing a talk, whose own run is read-only. */
import type { AppState } from '../page/app.svelte';

export let previousRun: string | undefined;

export function rememberRun(app: AppState): void {
  if (app.lesson === undefined && app.draftStep === undefined && app.preview === null && !app.stored)
    previousRun = app.meta?.run;
}

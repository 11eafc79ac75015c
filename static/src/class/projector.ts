/** The run that the class is watching: the lecturer's, or a sandbox on the projector. */
import type { ClassStatus } from '../contract/rest.gen';
import type { AppState } from '../page/app.svelte';
import { presentStage } from '../page/present';
import { getJson, postJson } from '../wire/rest';

export const fetchClass = (): Promise<ClassStatus> => getJson('/class');

/** Open a run unless it is already open or loading. */
export async function show(app: AppState, run: string): Promise<void> {
  if (app.requestedRun !== run) await app.navigate({ run });
}

async function showScreen(app: AppState, status: Promise<ClassStatus>): Promise<void> {
  try {
    await show(app, (await status).screen);
  } catch (error) {
    app.toasts.failed(error);
  }
}

/** Put a sandbox on the projector, in presenter mode, or with "" return to the lecturer's run. */
export async function project(app: AppState, run: string): Promise<void> {
  const status = postJson<ClassStatus>('/class/projector', { run });
  if (run !== '') status.then(() => presentStage(app), () => undefined);
  await showScreen(app, status);
  if (run !== '' && app.requestedRun === run) app.presentations++;
}

import type { AppState } from './app.svelte';
import { inspect } from './views.svelte';

/** Open the explanation of a pod's placement. */
export const explainPlacement = (app: AppState, pod: string): void => inspect(app, 'Pod', pod);

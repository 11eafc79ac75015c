import { tick } from 'svelte';
import type { AppState } from '../page/app.svelte';
import { keys, type KeyBinding } from '../page/keys.svelte';
import { showView, type Region } from '../page/views.svelte';
import { machineKeys } from '../panels/actions/keys';

/** Open the panel that handles a key, and pass the key on to it. */
async function passToPanel(app: AppState, region: Region, view: string, key: string): Promise<void> {
  showView(app, region, view);
  await tick();
  keys.bindings
    .findLast((binding) => binding.key === key && !binding.last)
    ?.run(new KeyboardEvent('keydown', { key }));
}

/** Return the shortcuts that work with Details closed. An open panel's own bindings override them. */
export function stageKeys(app: AppState): KeyBinding[] {
  const bindings: KeyBinding[] = [
    ...machineKeys(app),
    { key: '/', label: 'key-filter', group: 'view', run: () => passToPanel(app, 'side', 'events', '/') },
  ];
  return bindings.map((binding) => ({ ...binding, last: binding.key === 'm' || binding.key === '/' }));
}

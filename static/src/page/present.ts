import type { AppState } from './app.svelte';
import type { KeyBinding } from './keys.svelte';
import { preferences, pushView } from './address';
import { leavePage, showPage } from './pages';
import { closeView } from './views.svelte';
import { can } from '../wire/backend';

export function toggleTheme(app: AppState): void {
  app.theme = app.theme === 'dark' ? 'light' : 'dark';
  preferences.saveTheme(app.theme);
}

export function setPresenterMode(app: AppState, on: boolean): void {
  leavePage(app);
  if (on === (app.view === 'present')) return;
  app.view = on ? 'present' : 'dash';
  pushView(on ? 'present' : app.layout);
}

/** Enter presenter mode on the stage, not on whichever panel was open before. */
export function presentStage(app: AppState): void {
  setPresenterMode(app, true);
  closeView(app);
}

/** Return the global shortcuts. Panels register their own. */
export function pageKeys(app: AppState): KeyBinding[] {
  return [
    { key: 'f', label: 'present', group: 'view', notInNeutral: true, run: () => setPresenterMode(app, app.view !== 'present') },
    { key: 'Escape', label: 'leave-present', group: 'view', run: () => setPresenterMode(app, false), when: () => app.view === 'present' },
    { key: 'g', label: 'key-runs', group: 'view', run: () => showPage(app, 'runs'), when: () => can('simulation') },
    { key: 't', label: 'key-theme', group: 'view', run: () => toggleTheme(app) },
    { key: 'z', label: 'undo', group: 'cluster', run: () => void app.toasts.undo() },
  ];
}

import type { AppState } from './app.svelte';
import type { KeyBinding } from './keys.svelte';
import { preferences, showsRun } from './address';
import { enterFullScreen, leaveFullScreen } from './full_screen';
import { leavePage, showPage } from './pages';
import { changeView, closeView } from './views.svelte';
import { can } from '../wire/backend';

export function toggleTheme(app: AppState): void {
  app.theme = app.theme === 'dark' ? 'light' : 'dark';
  preferences.saveTheme(app.theme);
}

export function setPresenterMode(app: AppState, on: boolean): void {
  leavePage(app);
  if (on === (app.view === 'present')) return;
  changeView(app, () => (app.view = on ? 'present' : 'dash'));
}

/** Enter presenter mode at the user's request. A class is shown only a run that the user had in view. */
export function presentFullScreen(app: AppState): void {
  if (showsRun(app.view)) app.presentations++;
  setPresenterMode(app, true);
  enterFullScreen();
}

/** Enter presenter mode on the stage, not on whichever panel was open before. */
export function presentStage(app: AppState): void {
  setPresenterMode(app, true);
  closeView(app);
}

/** Return the global shortcuts. Panels register their own. */
export function pageKeys(app: AppState): KeyBinding[] {
  const duringTalk = { group: 'view', when: () => app.view === 'present' && Boolean(app.lesson?.model.talk) } as const;
  return [
    { key: 'f', label: 'present', group: 'view', notInNeutral: true, run: () => (app.view === 'present' ? setPresenterMode(app, false) : presentFullScreen(app)) },
    { key: 'Escape', label: 'leave-present', group: 'view', run: () => setPresenterMode(app, false), when: () => app.view === 'present' },
    // A clicker's start button sends F5 and Esc in turn. None of these keys shows a talk's audience the dashboard.
    // F5 is also pressed to reload, so it does not bring a class.
    ...['f', 'F5', 'Shift+F5'].map((key) => ({ key, label: 'full-screen', run: key === 'f' ? () => presentFullScreen(app) : enterFullScreen, ...duringTalk })),
    { key: 'Escape', label: 'leave-full-screen', run: leaveFullScreen, ...duringTalk },
    { key: 'g', label: 'key-runs', group: 'view', run: () => showPage(app, 'runs'), when: () => can('simulation') },
    { key: 't', label: 'key-theme', group: 'view', run: () => toggleTheme(app) },
    { key: 'z', label: 'undo', group: 'cluster', run: () => void app.toasts.undo() },
  ];
}

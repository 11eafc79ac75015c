import { tick, type Component } from 'svelte';
import type { AppState } from './app.svelte';
import type { Lazy } from './lazy.svelte';
import { KUBERNETES_PANELS, preferences } from './address';
import { openPanels, showPanels } from './layout';
import type { KeyBinding } from './keys.svelte';
import { ui } from '../i18n';

/** The content of a panel. Only the visible one is mounted. */
export interface View {
  /** The ID used in the URL. */
  id: string;
  label: string;
  component: Component | Lazy;
  /** The view says nothing about consensus or Kubernetes, so every run has it. */
  neutral?: boolean;
  /** The component that replaces this view in a test of node programs. */
  inTests?: Component | Lazy;
  onlyInTests?: boolean;
}

/** The wide or the narrow place beside the stage. Each shows one panel at a time. */
export type Region = 'panel' | 'side';

/** A tab of Details. It answers one question, with one or more views. */
export interface Panel {
  id: string;
  region: Region;
  views: readonly View[];
}

let registry: readonly Panel[] = [];

export function registerPanels(panels: readonly Panel[]): void {
  registry = panels;
}

export const viewsOf = (region: Region): readonly View[] => registry.flatMap((panel) => (panel.region === region ? panel.views : []));

const hasView = (app: AppState, view: View): boolean =>
  view.onlyInTests ? app.isTest : !app.isNeutral || view.neutral === true || (app.isTest && view.inTests !== undefined);

/** Return the panels that the open run has, each with only the views that it has. */
export const availablePanels = (app: AppState): readonly Panel[] =>
  registry.map((panel) => ({ ...panel, views: panel.views.filter((view) => hasView(app, view)) })).filter(({ views }) => views.length > 0);

export const componentOf = (app: AppState, view: View): Component | Lazy => (app.isTest && view.inTests) || view.component;

const findView = (app: AppState, region: Region, id: string): View | undefined => viewsOf(region).find((view) => view.id === id && hasView(app, view));

/** Return the view that is open in a region, if the run has it. */
export const openView = (app: AppState, region: Region): View | undefined => findView(app, region, openPanels(app)[region]);

/** Return the view that a lesson, an embed or presenter mode shows in place of the stage, if any. */
export const viewOnStage = (app: AppState): View | undefined =>
  app.panel === 'why' ? findView(app, 'side', 'inspector') : findView(app, 'panel', app.panel);

/** Return the stage's topic if a lesson or an embed names a panel that the stage has replaced. */
export const topicOnStage = (app: AppState): 'pods' | 'votes' | undefined =>
  KUBERNETES_PANELS.includes(app.panel) ? 'pods' : app.panel === 'log' ? 'votes' : undefined;

/** Show a view, opening Details if necessary. */
export function showView(app: AppState, region: Region, id: string): void {
  showPanels(app, { ...openPanels(app), [region]: id });
}

/** Select something, or the whole cluster, and show it in the inspector. */
export function inspect(app: AppState, kind: string | null = null, id = ''): void {
  app.select(kind, id);
  showView(app, 'side', 'inspector');
}

/** Close a panel. Closing the last one closes Details. */
export function closeView(app: AppState, region: Region): void {
  const remaining = (of: Region) => (of === region ? '' : (openView(app, of)?.id ?? ''));
  showPanels(app, { panel: remaining('panel'), side: remaining('side') });
  if (app.layout === 'overview' && app.view === 'dash') preferences.saveLayout('overview');
}

const SHORTCUTS: readonly { key: string; id: string; takesFocus?: boolean }[] = [
  { id: 'spacetime', key: '2' },
  { id: 'operations', key: '3' },
  { id: 'events', key: 'Shift+1' },
  { id: 'checks', key: 'Shift+2' },
  { id: 'bugs', key: 'Shift+3' },
  { id: 'faults', key: 'Shift+4' },
  { id: 'clients', key: 'Shift+5' },
  { id: 'inspector', key: 'Shift+7', takesFocus: true },
];

/** Return the view shortcuts. 1 gives the wide panel's place back to the stage. */
export function viewKeys(app: AppState): KeyBinding[] {
  const bindings = SHORTCUTS.map(({ key, id, takesFocus }): KeyBinding => {
    const { region, views } = registry.find((panel) => panel.views.some((view) => view.id === id))!;
    const view = views.find((one) => one.id === id)!;
    return {
      key,
      shown: key.replace('+', ' '),
      get label() {
        return ui('key-view', { view: view.label });
      },
      get notInNeutral() {
        return !hasView(app, view);
      },
      group: 'view',
      run: () => {
        showView(app, region, id);
        if (takesFocus) void focusView(region, componentOf(app, view));
      },
    };
  });
  return [{ key: '1', label: 'key-stage', group: 'view', run: () => closeView(app, 'panel') }, ...bindings];
}

async function focusView(region: Region, component: Component | Lazy): Promise<void> {
  // LazyView reports a failure to load.
  if ('ensureLoaded' in component) await component.ensureLoaded().catch(() => undefined);
  await tick();
  document.querySelector<HTMLElement>(`#region-${region} :is([tabindex="0"], button:enabled):not(.views *)`)?.focus();
}

/** Return the display name of a view's shortcut. */
export const viewShortcut = (view: View): string => SHORTCUTS.find(({ id }) => id === view.id)?.key.replace('+', ' ') ?? '';

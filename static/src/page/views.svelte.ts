import { tick, type Component } from 'svelte';
import type { AppState } from './app.svelte';
import type { Lazy } from './lazy.svelte';
import { preferences } from './address';
import { openPanels, showPanels } from './layout';
import type { KeyBinding } from './keys.svelte';
import { ui } from '../i18n';

/** One of several panels that share a region of Details. Only the visible one is mounted. */
export interface View {
  /** The ID used in the URL. */
  id: string;
  label: string;
  component: Component | Lazy;
  /** The view's shortcut also moves the focus into it. */
  takesFocus?: boolean;
  /** The view says nothing about consensus or Kubernetes, so every run has it. */
  neutral?: boolean;
  /** The component that replaces this view in a test of node programs. */
  inTests?: Component | Lazy;
}

export type Region = 'panel' | 'side';

const registry: Record<Region, readonly View[]> = { panel: [], side: [] };

/** Register a region's views. */
export function registerViews(region: Region, views: readonly View[]): void {
  registry[region] = views;
}

export const viewsOf = (region: Region): readonly View[] => registry[region];

const hasView = (app: AppState, view: View): boolean => !app.isNeutral || view.neutral === true || (app.isTest && view.inTests !== undefined);

/** Return the views that the open run has. */
export const availableViews = (app: AppState, region: Region): readonly View[] => viewsOf(region).filter((view) => hasView(app, view));

export const componentOf = (app: AppState, view: View): Component | Lazy => (app.isTest && view.inTests) || view.component;

/** Return the panel that is open in a region, if the run has it. */
export const openView = (app: AppState, region: Region): View | undefined => availableViews(app, region).find((view) => view.id === openPanels(app)[region]);

/** Return the view that a lesson, an embed or presenter mode shows in place of the stage. The default is the map. */
export function currentView(app: AppState, region: Region): View {
  return availableViews(app, region).find((view) => view.id === app[region]) ?? viewsOf(region)[0]!;
}

/** Show a panel, opening Details if necessary. In presenter mode, the map's ID stands for the stage. */
export function showView(app: AppState, region: Region, id: string): void {
  showPanels(app, { ...openPanels(app), [region]: app.view === 'present' && id === 'map' ? '' : id });
}

/** Close a panel. Closing the last one closes Details. */
export function closeView(app: AppState, region: Region): void {
  const remaining = (of: Region) => (of === region ? '' : (openView(app, of)?.id ?? ''));
  showPanels(app, { panel: remaining('panel'), side: remaining('side') });
  if (app.layout === 'overview') preferences.saveLayout('overview');
}

/** Return the view shortcuts, in tab order: 1, 2, 3, ... for the main region, and with Shift for the side region. */
export function viewKeys(app: AppState): KeyBinding[] {
  return (['panel', 'side'] as const).flatMap((region) =>
    viewsOf(region).map((view, at) => ({
      key: (region === 'side' ? 'Shift+' : '') + (at + 1),
      shown: viewShortcut(region, view),
      get label() {
        return ui('key-view', { view: view.label });
      },
      get notInNeutral() {
        return !hasView(app, view);
      },
      group: 'view' as const,
      run: () => {
        showView(app, region, view.id);
        if (view.takesFocus) void tick().then(() => document.querySelector<HTMLElement>(`#region-${region} :is([tabindex="0"], button:enabled)`)?.focus());
      },
    })),
  );
}

/** Return the display name of a view's shortcut. */
export function viewShortcut(region: Region, view: View): string {
  return (region === 'side' ? 'Shift ' : '') + (viewsOf(region).indexOf(view) + 1);
}

import type { Component } from 'svelte';
import type { AppState } from './app.svelte';
import type { Lazy } from './lazy.svelte';
import { storeViews } from './address';
import { setLayout } from './layout';
import type { KeyBinding } from './keys.svelte';
import { ui } from '../i18n';

/** One of several panels that share a page region. Only the visible one is mounted. */
export interface View {
  /** The ID used in the URL. */
  id: string;
  label: string;
  /** The region's accessible name, if the label is not enough. */
  region?: string;
  /** The heading of the group of tabs that starts with this view. */
  group?: string;
  component: Component | Lazy;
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

/** Return a region's current view, or its first view if the URL names an unknown one. */
export function currentView(app: AppState, region: Region): View {
  const views = availableViews(app, region);
  return views.find((view) => view.id === app[region]) ?? views[0]!;
}

/** Show a view and record it in the URL. From the overview, this opens all panels. */
export function showView(app: AppState, region: Region, id: string): void {
  const switchesLayout = app.layout === 'overview' && app.view === 'dash' && !app.isNeutral;
  if (switchesLayout) setLayout(app, 'panels');
  app[region] = id;
  const defaultId = (of: Region) => viewsOf(of)[0]!.id;
  storeViews({ panel: [app.panel, defaultId('panel')], side: [app.side, defaultId('side')] }, switchesLayout ? 'replaceState' : 'pushState');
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
      run: () => showView(app, region, view.id),
    })),
  );
}

/** Return the display name of a view's shortcut. */
export function viewShortcut(region: Region, view: View): string {
  return (region === 'side' ? 'Shift ' : '') + (viewsOf(region).indexOf(view) + 1);
}

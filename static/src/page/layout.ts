/** Opens and closes Details, the panels beside the stage, and keeps the URL and the user's preference in step. */
import { parseRoute, preferences, pushView, storeViews, withCurrentIds, type OpenPanels } from './address';
import type { AppState, Layout } from './app.svelte';

const NO_PANELS: OpenPanels = { panel: '', side: '' };
/** What Details opens with the first time. One narrow panel leaves the stage most of its width. */
const FIRST_PANELS: OpenPanels = { panel: '', side: 'events' };
/** A test opens with its nodes' messages, unless the log grid needs the room. */
const testPanels = (app: AppState): OpenPanels => ({
  panel: app.reportsRaft ? '' : 'log',
  side: 'inspector',
});

/** Show the layout and the panels that the URL names, or else the ones that the user last chose. */
export function restoreLayout(app: AppState): void {
  const { layout, view, panel, side } = parseRoute(location);
  app.layout = layout ?? (app.isTest ? 'panels' : preferences.layout());
  const usual = app.isTest ? testPanels(app) : (preferences.panels() ?? FIRST_PANELS);
  // Presenter mode has no narrow panel, so it shows a pod's placement in place of the stage.
  if (view === 'present' && panel === 'why') Object.assign(app, { panel, side: '' });
  else if (panel !== undefined || side !== undefined)
    Object.assign(app, withCurrentIds({ panel: panel ?? '', side: side ?? '' }));
  else if (app.layout === 'overview') Object.assign(app, NO_PANELS);
  // Presenter mode shows the wide panel in place of the stage, so only the URL may choose one.
  else Object.assign(app, usual, view === 'present' ? { panel: '' } : {});
}

/** Show exactly these panels, as a new history entry. Without any, Details closes. */
export function showPanels(app: AppState, panels: OpenPanels): void {
  const layout = panels.panel === '' && panels.side === '' ? 'overview' : 'panels';
  if (app.embedded || (app.layout === layout && app.panel === panels.panel && app.side === panels.side))
    return;
  const switches = app.view === 'dash' && app.layout !== layout;
  // The current entry names its own panels first, because the preference may change.
  storeViews(openPanels(app), 'replaceState');
  if (switches) {
    pushView(app.layout, layout);
    app.layout = layout;
  }
  Object.assign(app, panels);
  storeViews(panels, switches ? 'replaceState' : 'pushState');
  if (app.view === 'dash' && layout === 'panels' && !app.isNeutral) preferences.savePanels(panels);
}

/** Return the panels on screen. Presenter mode can show one while Details is closed. */
export const openPanels = (app: AppState): OpenPanels =>
  app.layout === 'panels' || app.view === 'present' ? { panel: app.panel, side: app.side } : NO_PANELS;

/** Open Details with the panels that the user last chose, or close it. */
export function setLayout(app: AppState, layout: Layout): void {
  if (app.layout === layout) return;
  const usual = app.isTest
    ? testPanels(app)
    : app.isNeutral
      ? FIRST_PANELS
      : (preferences.panels() ?? FIRST_PANELS);
  showPanels(app, layout === 'panels' ? usual : NO_PANELS);
}

/** Open or close Details at the user's request, and remember that for the next visit. */
export function chooseLayout(app: AppState, layout: Layout): void {
  setLayout(app, layout);
  preferences.saveLayout(layout);
}

/** Opens and closes Details, which shows one view in place of the stage, and converts between the page's state and its description. */
import { tick } from 'svelte';
import { ui } from '../i18n';
import { setUrl } from '../wire/root';
import { addressOf, parseRoute, showsRun } from './address';
import type { AppState, Selection } from './app.svelte';
import { curves } from './curves.svelte';
import { dialogs } from './dialogs.svelte';
import { stageFocus } from './focus.svelte';
import type { KeyBinding } from './keys.svelte';
import type { Lazy } from './lazy.svelte';
import { namesFaults } from './legacy';
import { parseView, viewSearch, type ViewDescription } from './view';
import { VIEW_IDS, type Section, type ViewId } from './view_names';
import { viewOptions } from './view_options.svelte';

export interface View {
  id: ViewId;
  label: string;
  component: Lazy;
}

let components: Readonly<Record<ViewId, Lazy>>;

export function registerViews(all: typeof components): void {
  components = all;
}

/** What Details returns to. */
class Remembered {
  view: ViewId = 'messages';
  /** The section of State, and what was selected when it was chosen. Without a section, the selection decides. */
  section = $state<Section>();
  selection = $state.raw<Selection | null>(null);

  choose(app: AppState, section: Section | undefined): void {
    [this.section, this.selection] = [section, app.selection];
  }
}

export const remembered = new Remembered();

const viewOf = (id: ViewId): View => ({ id, label: ui(`view-${id}`), component: components[id] });

/** Return the views of the open run. Nothing checks or measures a plugin's protocol. */
export function availableViews(app: AppState): View[] {
  const isOffered: Partial<Record<ViewId, boolean>> = {
    checks: app.offers.checks,
    charts: app.offers.consensus,
  };
  return VIEW_IDS.filter((id) => isOffered[id] ?? true).map(viewOf);
}

/** Return the view that a lesson, an embed or presenter mode shows in place of the stage, if any. */
export function viewOnStage(app: AppState): View | undefined {
  const id = app.place.half === undefined ? app.place.view : undefined;
  return id && availableViews(app).find((view) => view.id === id);
}

/** Return the view that Details shows, if it is open. */
export const openView = (app: AppState): View | undefined =>
  app.layout === 'panels' ? (viewOnStage(app) ?? viewOf('messages')) : undefined;

/** Describe what the screen shows of the run. */
export function describeView(app: AppState): ViewDescription {
  const { selection, group } = app;
  const panel = (openView(app) ?? viewOnStage(app))?.id;
  const others = [...group].filter((id) => id !== selection?.id).map((id) => ({ kind: 'node', id }));
  return {
    // The preview's run will be replaced.
    at: app.live || app.preview !== null ? undefined : app.timeline.instant,
    layout: app.view === 'present' ? 'present' : panel ? 'panels' : 'overview',
    panel,
    section: panel === 'state' ? remembered.section : undefined,
    selection: selection ? [selection, ...others] : [],
    curves: curves.selected,
    focus: stageFocus.chosen === 'both' ? undefined : stageFocus.chosen,
    options: viewOptions.current,
  };
}

/** The same for the address, without what a lesson's step decides. */
export function addressView(app: AppState): ViewDescription {
  const view = describeView(app);
  if (app.lesson === undefined) return view;
  if (app.layout === 'panels') return { ...view, at: undefined };
  const layout = app.view === 'present' ? 'present' : 'overview';
  return { layout, curves: view.curves, focus: view.focus, options: { follow: view.options!.follow ?? '' } };
}

/** Show the view that the URL names. Its moment and selection have to wait for the run. */
export function restoreView(app: AppState, search = location.search): void {
  const view = parseView(search, app.isTest);
  app.layout = view.layout === 'panels' ? 'panels' : 'overview';
  app.panel = view.panel ?? '';
  remembered.choose(app, view.section);
  if (view.layout === 'panels') remembered.view = view.panel!;
  if (!showsRun(parseRoute(location).view)) return;
  curves.select(view.curves);
  [stageFocus.chosen, viewOptions.requested] = [view.focus ?? 'both', view.options];
  if (namesFaults(search) && view.layout !== 'present') dialogs.open('faults');
}

export function restoreSelection(app: AppState, { selection = [], section }: ViewDescription): void {
  const [first] = selection;
  if (first?.kind === 'node') app.selectAll(selection.flatMap(({ kind, id }) => (kind === 'node' ? id : [])));
  else app.select(first?.kind ?? null, first?.id);
  remembered.choose(app, section);
}

/** Make a change of the view a new history entry. */
export function changeView(app: AppState, change: () => void): void {
  const before = viewSearch(addressView(app));
  change();
  const view = addressView(app);
  // A run that is still loading has not reached the address's moment.
  if (viewSearch(view) !== before)
    setUrl(addressOf(app.loaded ? view : { ...view, at: parseView(location.search).at }), 'pushState');
}

export function showView(app: AppState, id: ViewId = remembered.view): void {
  if (app.embedded || !showsRun(app.view)) return;
  changeView(app, () => {
    if (app.view !== 'present') app.layout = 'panels';
    app.panel = remembered.view = id;
  });
}

/** Return to the stage, or to the view that the lesson's step names. */
export function closeView(app: AppState): void {
  if (app.embedded || (app.layout === 'overview' && app.view !== 'present')) return;
  changeView(app, () => {
    app.layout = 'overview';
    app.panel = app.view === 'present' ? '' : (app.look?.view ?? '');
  });
}

/** Show a section of State. Without one, show the section of whatever is selected. */
export function showSection(app: AppState, section?: Section): void {
  showView(app, 'state');
  remembered.choose(app, section);
}

/** Show Charts, with this chart first. `range` is in the form of the address: see `details/charts/range.ts`. */
export function showChart(app: AppState, chart: string, range: string): void {
  showView(app, 'charts');
  viewOptions.requested = { chart, chart_range: range };
}

/** Select something and show it in State, which takes the focus from the stage. */
export function inspect(app: AppState, kind: string, id: string): void {
  app.select(kind, id);
  void focusState(app);
}

/** Wait until a view has loaded and is mounted. */
export async function viewMounted(id: ViewId): Promise<void> {
  // LazyView reports a failure to load.
  await components[id].ensureLoaded().catch(() => undefined);
  await tick();
}

async function focusState(app: AppState): Promise<void> {
  showSection(app);
  await viewMounted('state');
  document.querySelector<HTMLElement>(app.selection ? '[data-selection]' : '[data-rows]')?.focus();
}

export function viewKeys(app: AppState): KeyBinding[] {
  const show = (key: string, name: string, run: () => unknown): KeyBinding => ({
    key,
    shown: key.replace('+', ' '),
    get label() {
      return ui('key-view', { view: ui(name) });
    },
    group: 'view',
    run,
  });
  const checks = (key: string): KeyBinding =>
    Object.assign(
      show(key, 'view-checks', () => showView(app, 'checks')),
      { when: () => app.offers.checks },
    );
  return [
    { key: '1', label: 'back-to-stage', group: 'view', run: () => closeView(app) },
    ...['2', '3'].map((key) => show(key, 'view-messages', () => showView(app, 'messages'))),
    show('Shift+7', 'view-state', () => focusState(app)),
    show('Shift+1', 'view-events', () => showView(app, 'events')),
    ...['Shift+2', 'Shift+3'].map(checks),
    show('Shift+4', 'faults-title', () => dialogs.open('faults')),
    Object.assign(
      show('Shift+5', 'section-kubectl', () => showSection(app, 'kubectl')),
      { notInNeutral: true },
    ),
    Object.assign(
      show('y', 'view-charts', () => showView(app, 'charts')),
      { shown: 'Y', notInNeutral: true },
    ),
  ];
}

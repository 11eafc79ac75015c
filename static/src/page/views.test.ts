import { beforeEach, describe, expect, it } from 'vitest';
import '../shell/views';
import { AppState } from './app.svelte';
import { dialogs } from './dialogs.svelte';
import { parseView } from './view';
import {
  availableViews,
  closeView,
  openView,
  remembered,
  restoreView,
  showView,
  viewKeys,
  viewOnStage,
} from './views.svelte';

/** Load the page at a URL. */
function visit(search: string, run: Partial<AppState> = {}): AppState {
  history.replaceState(null, '', `/r/x${search}`);
  const app = Object.assign(new AppState(), run, { view: search.includes('present') ? 'present' : 'dash' });
  restoreView(app);
  return app;
}

function shown(app: AppState): string {
  const view = (app.view === 'present' ? viewOnStage(app) : openView(app))?.id ?? 'stage';
  return [view, view === 'state' && remembered.section, dialogs.opened?.name].filter(Boolean).join(' ');
}

beforeEach(() => {
  dialogs.close();
  remembered.view = 'messages';
});

describe('Details', () => {
  it.each([
    ['', 'stage'],
    ['?view=panels', 'messages'],
    ...['messages', 'charts', 'state', 'events', 'checks'].map((id) => [`?panel=${id}`, id]),
    ['?panel=state&section=keys', 'state keys'],
    ['?panel=state&section=nonsense', 'state'],
    ['?panel=constructor', 'stage'],
    ['?view=overview&panel=state', 'stage'],
    ['?view=present&panel=messages', 'messages'],
  ])('URL "%s" shows %s', (search, expected) => expect(shown(visit(search))).toBe(expected));

  it.each([
    ['?view=panels&panel=spacetime&side=breakit', 'messages'],
    ['?panel=operations', 'messages'],
    ['?panel=map&side=events', 'events'],
    ['?panel=map', 'stage'],
    ['?panel=log', 'stage'],
    ['?panel=log&side=tasks', 'state pods'],
    ['?panel=why&side=events', 'state pods'],
    ['?pod=default/web', 'state pods'],
    ['?panel=nodes', 'state nodes'],
    ['?heat=cpu', 'state nodes'],
    ['?panel=workloads', 'state workloads'],
    ['?side=inspector', 'state'],
    ['?side=clients', 'state kubectl'],
    ...['checks', 'bugs', 'breakit'].map((id) => [`?side=${id}`, 'checks']),
    ['?side=faults', 'stage faults'],
    ['?panel=spacetime&side=faults', 'messages faults'],
    ['?curve=commits', 'stage'],
    ['?panel=state&section=charts', 'charts'],
    ['?view=present&panel=spacetime', 'messages'],
    ['?view=present&panel=why', 'state pods'],
    ['?view=present&panel=nodes', 'stage'],
    ['?view=present&side=events', 'stage'],
  ])('the released URL "%s" shows %s', (search, expected) => expect(shown(visit(search))).toBe(expected));

  it('opens on Messages the first time, and afterwards on the view that was last open', () => {
    const app = visit('');
    showView(app);
    expect(location.search).toBe('?view=panels&panel=messages');
    showView(app, 'checks');
    closeView(app);
    expect([shown(app), location.search]).toEqual(['stage', '']);
    showView(app);
    expect(shown(app)).toBe('checks');
  });

  it.each([
    ['1', 'stage'],
    ['2', 'messages'],
    ['3', 'messages'],
    ['Shift+1', 'events'],
    ['Shift+2', 'checks'],
    ['Shift+3', 'checks'],
    ['Shift+4', 'state keys faults'],
    ['Shift+5', 'state kubectl'],
    ['Shift+7', 'state'],
    ['y', 'charts'],
  ])('the key %s shows %s', (key, expected) => {
    const app = visit('?panel=state&section=keys');
    viewKeys(app)
      .find((binding) => binding.key === key)!
      .run(new KeyboardEvent('keydown'));
    expect(shown(app)).toBe(expected);
  });

  it.each([
    ['why', 'state'],
    ...['', 'overview', 'map', 'nodes', 'workloads', 'log', 'nonsense'].map((id) => [id, undefined]),
    ...['messages', 'spacetime', 'operations'].map((id) => [id, 'messages']),
  ])('a lesson or an embed that names "%s" replaces the stage with %s', (panel, expected) => {
    expect(viewOnStage(Object.assign(new AppState(), { panel }))?.id).toBe(expected);
  });

  it.each(['?panel=nodes', '?panel=workloads', '?side=tasks'])(
    '%s puts the emphasis on Kubernetes',
    (search) => expect(parseView(search).focus).toBe('kubernetes'),
  );

  it("has a test's inputs in the Log view", () => {
    expect(shown(visit('?panel=log&side=inspector', { isTest: true, isNeutral: true }))).toBe('events');
  });

  it("has no checks for a plugin's protocol", () => {
    const ids = availableViews(visit('', { isNeutral: true })).map(({ id }) => id);
    expect(ids).toEqual(['messages', 'state', 'events']);
  });
});

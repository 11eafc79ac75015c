import { beforeEach, describe, expect, it } from 'vitest';
import '../panels';
import { localStore } from '../wire/storage';
import { AppState } from './app.svelte';
import { focusOf } from './focus.svelte';
import { chooseLayout, restoreLayout } from './layout';
import { availablePanels, closeView, openView, showView, viewOnStage, viewKeys } from './views.svelte';

/** Load the page at a URL. */
function visit(search: string, run: Partial<AppState> = {}): AppState {
  history.replaceState(null, '', `/r/x${search}`);
  const app = Object.assign(new AppState(), run, { view: search.includes('present') ? 'present' : 'dash' });
  restoreLayout(app);
  return app;
}

const shown = (app: AppState): string =>
  [openView(app, 'panel')?.id, openView(app, 'side')?.id].join(' ').trim();

beforeEach(() => ['synod-layout', 'synod-panels'].forEach((key) => localStore.set(key, '')));

describe('Details', () => {
  it.each([
    ['', '', '', ''],
    ['', 'panels', '', 'events'],
    ['', 'panels', 'nodes,', 'inspector'],
    ['', 'panels', 'not a choice', 'events'],
    ['?view=panels', '', '', 'events'],
    ['?view=panels&panel=spacetime&side=breakit', '', 'nodes,', 'spacetime bugs'],
    ['', 'panels', 'map,', 'events'],
    ['', 'panels', 'map,tasks', 'inspector'],
    ['?panel=map&side=events', '', '', 'events'],
    ['?side=tasks', '', '', 'inspector'],
    ['?panel=log&side=tasks', '', '', 'inspector'],
    ['?panel=why&side=events', '', '', 'inspector'],
    ['?panel=log', '', '', ''],
    ...['nodes', 'workloads', 'why'].map((id) => [`?panel=${id}`, '', '', 'inspector']),
    ...['spacetime', 'operations'].map((id) => [`?panel=${id}`, '', '', id]),
    ...['events', 'checks', 'bugs', 'faults', 'clients', 'inspector'].map((id) => [
      `?side=${id}`,
      '',
      '',
      id,
    ]),
    ['?side=faults', '', 'nodes,', 'faults'],
    ['?view=overview&panel=nodes', 'panels', '', ''],
    ['?view=present', 'panels', 'spacetime,', ''],
  ])('URL "%s" with the preferences "%s" and "%s" shows "%s"', (search, layout, panels, expected) => {
    localStore.set('synod-layout', layout);
    localStore.set('synod-panels', panels);
    expect(shown(visit(search))).toBe(expected);
  });

  it('opens one panel the first time, and afterwards the panels that were last open', () => {
    const app = visit('');
    chooseLayout(app, 'panels');
    expect(shown(app)).toBe('events');
    showView(app, 'panel', 'operations');
    expect(location.search).toBe('?view=panels&side=events&panel=operations');
    expect(shown(visit(''))).toBe('operations events');
    chooseLayout(app, 'overview');
    expect(shown(visit(''))).toBe('');
    chooseLayout(app, 'panels');
    expect(shown(app)).toBe('operations events');
  });

  it('has at most seven tabs', () => expect(availablePanels(visit('')).length).toBeLessThanOrEqual(7));

  it.each([
    ['1', 'faults'],
    ...['spacetime', 'operations'].map((id, at) => [`${at + 2}`, `${id} faults`]),
    ...['events', 'checks', 'bugs', 'faults', 'clients'].map((id, at) => [
      `Shift+${at + 1}`,
      `operations ${id}`,
    ]),
    ['Shift+7', 'operations inspector'],
  ])('the key %s shows "%s"', (key, expected) => {
    const app = visit('?panel=operations&side=faults');
    viewKeys(app)
      .find((binding) => binding.key === key)!
      .run(new KeyboardEvent('keydown'));
    expect(shown(app)).toBe(expected);
  });

  it.each([
    ['why', 'inspector'],
    ...['', 'overview', 'map', 'nodes', 'workloads', 'log', 'nonsense'].map((id) => [id, undefined]),
    ...['spacetime', 'operations'].map((id) => [id, id]),
  ])('a lesson or an embed that names "%s" replaces the stage with %s', (panel, expected) => {
    expect(viewOnStage(Object.assign(new AppState(), { panel }))?.id).toBe(expected);
  });

  it.each(['?panel=nodes', '?panel=workloads', '?side=tasks'])(
    '%s puts the emphasis on Kubernetes',
    (search) => {
      expect(focusOf(search)).toBe('kubernetes');
    },
  );

  it('closes with its last panel', () => {
    const app = visit('?panel=operations&side=faults');
    closeView(app, 'panel');
    expect([app.layout, shown(app)]).toEqual(['panels', 'faults']);
    closeView(app, 'side');
    expect([app.layout, location.search]).toEqual(['overview', '?view=overview']);
  });

  it('has only the panels that a test or a plugin can fill', () => {
    expect(shown(visit('', { isTest: true, isNeutral: true }))).toBe('log inspector');
    expect(shown(visit('?panel=log&side=faults', { isNeutral: true }))).toBe('faults');
  });
});

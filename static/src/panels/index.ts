import type { Component } from 'svelte';
import SessionSync from '../audience/SessionSync.svelte';
import AttemptGuide from '../challenges/AttemptGuide.svelte';
import ClassSync from '../classroom/ClassSync.svelte';
import DemoSync from '../lessons/DemoSync.svelte';
import Dialogs from '../dialogs/Dialogs.svelte';
import { ui } from '../i18n';
import LessonGuide from '../lessons/LessonGuide.svelte';
import { Lazy } from '../page/lazy.svelte';
import { registerPanels, type View } from '../page/views.svelte';
import Events from './events/Events.svelte';
import Inspector from './inspector/Inspector.svelte';
import Inputs from './program/Inputs.svelte';
import Result from './program/Result.svelte';

/** The metric charts, shown below the stage once one is selected. */
export const CURVES = new Lazy(() => import('./curves/Curves.svelte'));

/** Define a view. Its label is the `view-<id>` message, looked up on access. */
const view = (
  id: string,
  component: View['component'],
  options: Pick<View, 'neutral' | 'inTests' | 'onlyInTests'> = {},
): View => ({
  id,
  component,
  ...options,
  get label() {
    return ui(`view-${id}`);
  },
});

registerPanels([
  {
    id: 'history',
    region: 'panel',
    views: [
      view('spacetime', new Lazy(() => import('./spacetime/SpaceTime.svelte')), { neutral: true }),
      view('log', Inputs, { onlyInTests: true }),
      view('operations', new Lazy(() => import('./operations/Operations.svelte'))),
    ],
  },
  { id: 'events', region: 'side', views: [view('events', Events, { neutral: true })] },
  { id: 'inspector', region: 'side', views: [view('inspector', Inspector, { neutral: true })] },
  {
    id: 'faults',
    region: 'side',
    views: [view('faults', new Lazy(() => import('./faults/Faults.svelte')), { neutral: true })],
  },
  {
    id: 'checks',
    region: 'side',
    views: [
      view('checks', new Lazy(() => import('./checks/Checks.svelte')), { inTests: Result }),
      view('bugs', new Lazy(() => import('./bugs/Bugs.svelte'))),
    ],
  },
  {
    id: 'clients',
    region: 'side',
    views: [view('clients', new Lazy(() => import('./clients/Clients.svelte')))],
  },
]);

/** Rendered once above the page: dialogs, and the components that keep shared state current. */
export const OVERLAYS: readonly Component[] = [
  DemoSync,
  LessonGuide,
  AttemptGuide,
  Dialogs,
  SessionSync,
  ClassSync,
];

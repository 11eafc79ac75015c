import type { Component } from 'svelte';
import SessionSync from '../audience/SessionSync.svelte';
import AttemptGuide from '../challenges/AttemptGuide.svelte';
import ClassSync from '../classroom/ClassSync.svelte';
import DemoSync from '../demos/DemoSync.svelte';
import Dialogs from '../dialogs/Dialogs.svelte';
import { ui } from '../i18n';
import LessonGuide from '../lessons/LessonGuide.svelte';
import { Lazy } from '../page/lazy.svelte';
import { registerViews, type View } from '../page/views.svelte';
import Events from './events/Events.svelte';
import Inspector from './inspector/Inspector.svelte';
import Log from './log/Log.svelte';
import ClusterMap from './cluster/Cluster.svelte';
import Inputs from './program/Inputs.svelte';
import Result from './program/Result.svelte';
import Tasks from './tasks/Tasks.svelte';

/** The metric charts, shown below the stage once one is selected. */
export const CURVES = new Lazy(() => import('./curves/Curves.svelte'));

/** Define a panel. Its label is the `view-<id>` message, looked up on access. */
const view = (
  id: string,
  component: View['component'],
  options: Pick<View, 'neutral' | 'inTests' | 'takesFocus'> = {},
): View => ({
  id,
  component,
  ...options,
  get label() {
    return ui(`view-${id}`);
  },
});

/** The wide panels of Details. In a test or a plugin's run, the map is the stage instead of a panel. */
export const MAIN_VIEWS: readonly View[] = [
  view('map', ClusterMap),
  view('spacetime', new Lazy(() => import('./spacetime/SpaceTime.svelte')), { neutral: true }),
  view('operations', new Lazy(() => import('./operations/Operations.svelte'))),
  view('nodes', new Lazy(() => import('./nodes/Nodes.svelte'))),
  view('workloads', new Lazy(() => import('./workloads/Workloads.svelte'))),
  view('why', new Lazy(() => import('./why/Why.svelte'))),
  view('log', Log, { inTests: Inputs }),
];

/** The narrow panels of Details. */
export const SIDE_VIEWS: readonly View[] = [
  view('events', Events, { neutral: true }),
  view('checks', new Lazy(() => import('./checks/Checks.svelte')), { inTests: Result }),
  view('bugs', new Lazy(() => import('./bugs/Bugs.svelte'))),
  view('faults', new Lazy(() => import('./faults/Faults.svelte')), { neutral: true }),
  view('clients', new Lazy(() => import('./clients/Clients.svelte'))),
  view('tasks', Tasks, { takesFocus: true }),
  view('inspector', Inspector, { neutral: true, takesFocus: true }),
];

registerViews('panel', MAIN_VIEWS);
registerViews('side', SIDE_VIEWS);

/** Rendered once above the page: dialogs, and the components that keep shared state current. */
export const OVERLAYS: readonly Component[] = [
  DemoSync,
  LessonGuide,
  AttemptGuide,
  Dialogs,
  SessionSync,
  ClassSync,
];

import type { Component } from 'svelte';
import ClassSync from '../classroom/ClassSync.svelte';
import SessionSync from '../audience/SessionSync.svelte';
import DemoSync from '../demos/DemoSync.svelte';
import AttemptGuide from '../challenges/AttemptGuide.svelte';
import LessonGuide from '../lessons/LessonGuide.svelte';
import Dialogs from '../dialogs/Dialogs.svelte';
import Tour from '../tour/Tour.svelte';
import Caption from './caption/Caption.svelte';
import Events from './events/Events.svelte';
import Header from './header/Header.svelte';
import Inspector from './inspector/Inspector.svelte';
import Log from './log/Log.svelte';
import ClusterMap from './map/Map.svelte';
import Inputs from './program/Inputs.svelte';
import Result from './program/Result.svelte';
import Statistics from './program/Statistics.svelte';
import Properties from './properties/Properties.svelte';
import Tasks from './tasks/Tasks.svelte';
import Transport from './playback/Transport.svelte';
import { Lazy } from '../page/lazy.svelte';
import { registerViews, type View } from '../page/views.svelte';
import { ui } from '../i18n';

/**
 * The component for each page region. A panel fills its region, draws its own 36 px header (`.ph` with an h2) and reads `useApp()`. A
 * region without an entry stays empty.
 */
export interface Panels {
  header: Component;
  caption: Component;
  tasks?: Component;
  log?: Component;
  inspector?: Component;
  properties?: Component;
  transport: Component;
}

export const PANELS: Panels = {
  header: Header,
  caption: Caption,
  tasks: Tasks,
  log: Log,
  inspector: Inspector,
  properties: Properties,
  transport: Transport,
};

/** The panels in a test of node programs. */
export const TEST_PANELS: Panels = { ...PANELS, tasks: undefined, log: Inputs, properties: Statistics };

/** The panels in a run of a plugin's protocol. */
export const PLUGIN_PANELS: Panels = { ...PANELS, tasks: undefined, log: undefined, properties: undefined };

/** The metric charts, shown beside the main view once one is selected. */
export const CURVES = new Lazy(() => import('./curves/Curves.svelte'));

/** The views that every run has. */
const NEUTRAL_VIEWS = ['map', 'spacetime', 'events', 'faults'];

/** Define a view. Its label is the `view-<id>` message, looked up on access. */
const view = (id: string, component: View['component'], group?: 'consensus' | 'kubernetes'): View => ({
  id,
  component,
  neutral: NEUTRAL_VIEWS.includes(id),
  inTests: id === 'checks' ? Result : undefined,
  get label() {
    return ui(`view-${id}`);
  },
  get group() {
    return group && ui(`views-${group}`);
  },
  get region() {
    return id === 'map' ? ui('keys-cluster') : undefined;
  },
});

/** The main region's views. Only the selected one is mounted, and its header starts with `ViewTabs`. */
export const MAP_VIEWS: readonly View[] = [
  view('map', ClusterMap),
  view('spacetime', new Lazy(() => import('./spacetime/SpaceTime.svelte')), 'consensus'),
  view('operations', new Lazy(() => import('./operations/Operations.svelte'))),
  view('nodes', new Lazy(() => import('./nodes/Nodes.svelte')), 'kubernetes'),
  view('workloads', new Lazy(() => import('./workloads/Workloads.svelte'))),
  view('why', new Lazy(() => import('./why/Why.svelte'))),
];

/** The side region's views. */
export const SIDE_VIEWS: readonly View[] = [
  view('events', Events),
  view('checks', new Lazy(() => import('./checks/Checks.svelte'))),
  view('breakit', new Lazy(() => import('./bugs/Bugs.svelte'))),
  view('faults', new Lazy(() => import('./faults/Faults.svelte'))),
  view('clients', new Lazy(() => import('./clients/Clients.svelte'))),
];

registerViews('panel', MAP_VIEWS);
registerViews('side', SIDE_VIEWS);

/** Rendered once above the page: dialogs, palettes, the tour, the list of keys. */
export const OVERLAYS: readonly Component[] = [DemoSync, LessonGuide, AttemptGuide, Dialogs, Tour, SessionSync, ClassSync];

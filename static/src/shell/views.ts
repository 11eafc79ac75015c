import type { Component } from 'svelte';
import SessionSync from '../class/audience/SessionSync.svelte';
import AttemptGuide from '../challenges/AttemptGuide.svelte';
import ClassSync from '../class/ClassSync.svelte';
import { counterexamples } from '../page/counterexamples';
import { course } from '../talks/player/course.svelte';
import DemoSync from '../talks/player/DemoSync.svelte';
import Dialogs from '../dialogs/Dialogs.svelte';
import LessonGuide from '../talks/player/LessonGuide.svelte';
import { Lazy } from '../page/lazy.svelte';
import { registerViews } from '../page/views.svelte';

/** The charts that the viewer added, which stay below the stage. */
export const ADDED_CHARTS = new Lazy(() => import('../details/charts/AddedCharts.svelte'));

/** The details of the selection, which a lesson can show below its text. */
export const INSPECTOR = new Lazy(() => import('../details/state/Selected.svelte'));
export const EVENTS = new Lazy(() => import('../details/log/LogView.svelte'));

registerViews({
  messages: new Lazy(() => import('../details/messages/SpaceTime.svelte')),
  charts: new Lazy(() => import('../details/charts/ChartsView.svelte')),
  state: new Lazy(() => import('../details/state/State.svelte')),
  events: EVENTS,
  checks: new Lazy(() => import('../details/checks/ChecksView.svelte')),
});

counterexamples.load = async (id, run) =>
  (await import('../details/checks/search/lesson')).loadCounterexample(id, run);
counterexamples.play = (app, id) => course.start(app, id);

/** Rendered once above the page: dialogs, and the components that keep shared state current. */
export const OVERLAYS: readonly Component[] = [
  DemoSync,
  LessonGuide,
  AttemptGuide,
  Dialogs,
  SessionSync,
  ClassSync,
];

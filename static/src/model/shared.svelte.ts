/** Metrics that several panels show, computed once per page. Panels refresh at different times and would otherwise disagree. */
import type { AppState } from '../page/app.svelte';
import { nodeFailures, type NodeFailures } from './evictions';
import { outageText, statusLine, type StatusLine } from './health/text';
import { loadOf, type Load } from './load';
import { Throttle } from './throttle.svelte';
import type { Report } from './report';
import { servicesOf, type Service } from './services';

const INTERVAL_MS = 250;

const starters: ((app: AppState) => unknown)[] = [];

const throttles = new WeakMap<AppState, Throttle>();

/** Return the throttle of the stage's cards and of these metrics. They refresh together, so that they show the same moment. */
export function stageThrottle(app: AppState): Throttle {
  if (!throttles.has(app)) $effect.root(() => void throttles.set(app, new Throttle(app, INTERVAL_MS)));
  return throttles.get(app)!;
}

/** everyFrame: for what is cheap and must keep up with the clock. */
function perPage<T>(start: (app: AppState) => () => T, everyFrame = false): (app: AppState) => T {
  const getters = new WeakMap<AppState, () => T>();
  const getterOf = (app: AppState): (() => T) => {
    if (!getters.has(app)) {
      const compute = start(app);
      $effect.root(() => {
        const throttle = everyFrame ? undefined : stageThrottle(app);
        const value = $derived((void (throttle?.stamp ?? [app.tick, app.historyLoaded]), compute()));
        getters.set(app, () => value);
      });
    }
    return getters.get(app)!;
  };
  starters.push(getterOf);
  return (app) => getterOf(app)();
}

/** Start the metrics in the root component. One that a panel starts would stop updating when that panel is removed. */
export function startSharedMetrics(app: AppState): void {
  for (const start of starters) start(app);
}

/** Return how the tasks are spread over the nodes. */
export const currentLoad: (app: AppState) => Load = perPage((app) => () => loadOf(app.timeline.state));

/** Return the Services that receive requests. */
export const currentServices: (app: AppState) => Service[] = perPage((app) => () => servicesOf(app.timeline.state, app.timeline.nowUs, app.timeline));

/** Return the failed compute nodes and their countdowns. */
export const currentNodeFailures: (app: AppState) => NodeFailures = perPage((app) => () => (void app.historyLoaded, nodeFailures(app.timeline)));

/** Return the report at the cursor, the status line and the duration of the current outage. */
export const currentStatus: (app: AppState) => { report: Report; line: StatusLine | undefined; outage: string } = perPage((app) => () => {
  const [{ state, nowUs }, report] = [app.timeline, app.report.atCursor];
  return { report, line: statusLine(state, report, nowUs), outage: outageText(report, nowUs) };
}, true);

/** Loads the drawing library on demand. */
import { track } from '../../activity';
import type { Plotter } from './plotter';

const RETRY_MS = 2000;

let loaded = $state.raw<typeof Plotter>();
/** The charts that are still shown try again after each failure. */
let failures = $state(0);
let loading: Promise<void> | undefined;

/** Load the library. Afterwards, a chart is drawn as soon as it has a size. */
export function loadChartLibrary(): Promise<void> {
  loading ??= track('component', import('./plotter')).then(
    (module) => void (loaded = module.Plotter),
    () => void setTimeout(() => ((loading = undefined), failures++), RETRY_MS),
  );
  return loading;
}

/** Return the library's entry point, or undefined while it loads. Reactive. */
export function plotterClass(): typeof Plotter | undefined {
  void [failures, loadChartLibrary()];
  return loaded;
}

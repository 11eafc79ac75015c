/** The cluster to which Explore leads: the first one that this tab showed, or the last one that the user made. */
import { pageUrl, runUrl } from '../wire/root';
import { sessionStore } from '../wire/storage';
import { parseRoute } from './address';
import type { AppState } from './app.svelte';
import { latestRun } from './preview';

const [RUN_KEY, DEFAULT_KEY] = ['synod-cluster', 'synod-cluster-is-default'];
const GUIDED = ['lesson', 'demo', 'talk', 'detour', 'challenge'];

/** Return whether a run has its own page, or belongs to one. Explore never leads to it. */
export const isGuided = (meta: AppState['meta']): boolean => GUIDED.includes(meta?.origin_code ?? '');

class OwnCluster {
  /** "" until the tab has shown a cluster. */
  run = $state(sessionStore.get(RUN_KEY) ?? '');
  /** It is the first page's run, which somebody else may replace meanwhile. */
  #isDefault = $state(sessionStore.get(DEFAULT_KEY) === 'true');

  /** The run to open. Undefined stands for the server's default run. */
  get destination(): string | undefined {
    return this.run === '' || this.#isDefault ? latestRun() : this.run;
  }

  get url(): string {
    return this.run === '' || this.#isDefault ? pageUrl('/') : runUrl(this.run);
  }

  choose(run: string, isDefault = false): void {
    [this.run, this.#isDefault] = [run, isDefault];
    sessionStore.set(RUN_KEY, run);
    sessionStore.set(DEFAULT_KEY, String(isDefault));
  }

  /** Follow a cluster that was reset. */
  move(from: string, to: string): void {
    if (from === this.run) this.choose(to, this.#isDefault);
  }

  /** Take note of the run that Explore has opened. */
  notice({ meta, lesson, preview, stored }: AppState): void {
    if (meta === null || lesson || preview !== null || isGuided(meta)) return;
    if (parseRoute(location).run === undefined) this.choose(meta.run, true);
    else if (this.run === '' && !stored) this.choose(meta.run);
  }

  /** Return whether the page shows a run other than this cluster. */
  isAway({ meta, preview, navigating }: AppState): boolean {
    return this.run !== '' && meta !== null && preview === null && !navigating && meta.run !== this.run;
  }
}

export const ownCluster = new OwnCluster();

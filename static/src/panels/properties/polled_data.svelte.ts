import type { AppState } from '../../page/app.svelte';
import { getJson, getPages, runPath } from '../../wire/rest';
import type { Scalability } from '../../contract/rest.gen';
import type { ScalePoint, VerdictRow } from './scene';

const VERDICTS_MS = 5_000;
const SCALE_MS = 15_000;

/**
 * Data for the tiles that is not in the log: the run's verdicts and the scalability measurements. It is polled on the page's beat, and a
 * failed request keeps the previous data.
 */
export class PolledData {
  verdicts = $state.raw<readonly VerdictRow[]>([]);
  scale = $state.raw<readonly ScalePoint[]>([]);
  measuring = $state(true);
  #run = '';
  #verdictsMs = -Infinity;
  #scaleMs = -Infinity;
  #complete = false;

  #verdictCount = 0;

  constructor(private app: AppState) {}

  /** Call on every beat. */
  refresh(nowMs: number): void {
    this.refreshVerdicts(nowMs);
    if (!this.#complete && !this.app.isNeutral && nowMs - this.#scaleMs >= SCALE_MS) {
      this.#scaleMs = nowMs;
      void this.#fetchScale();
    }
  }

  refreshVerdicts(nowMs: number): void {
    const run = this.app.meta?.run ?? '';
    if (run !== this.#run) {
      this.#run = run;
      this.verdicts = [];
      this.#verdictsMs = -Infinity;
    }
    const verdictCount = this.app.verdictCount;
    if (run !== '' && (nowMs - this.#verdictsMs >= VERDICTS_MS || verdictCount !== this.#verdictCount)) {
      this.#verdictsMs = nowMs;
      this.#verdictCount = verdictCount;
      void this.#fetchVerdicts(run);
    }
  }

  async #fetchVerdicts(run: string): Promise<void> {
    const found = await getPages<VerdictRow>(`${runPath(run)}/verdicts`, 'verdicts', 'after').catch(() => null);
    if (found !== null && run === this.#run) this.verdicts = found;
  }

  async #fetchScale(): Promise<void> {
    const found = await getJson<Scalability>('/scalability').catch(() => null);
    if (found === null) return;
    this.scale = found.points;
    this.measuring = found.measuring;
    this.#complete = found.complete;
  }
}

const instances = new WeakMap<AppState, PolledData>();

/** Return the page's shared instance. */
export function polledDataOf(app: AppState): PolledData {
  let data = instances.get(app);
  if (data === undefined) instances.set(app, (data = new PolledData(app)));
  return data;
}

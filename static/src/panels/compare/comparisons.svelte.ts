/** The current comparison. It keeps running while the dialog is closed. */
import { sessionStore } from '../../wire/storage';
import { poll } from '../../wire/retry';
import { deleteJson, getJson, postJson } from '../../wire/rest';
import { ui } from '../../i18n';
import type { RunMeta } from '../../history/types';
import type { Comparison } from './scene';
import { errorText } from '../../wire/request_error';

const POLL_MS = 600;

/** The storage key of this tab's last comparison, which is restored after a reload. */
const STORAGE_KEY = 'synod-comparison';

export interface Preset {
  name: string;
  about: string;
  until_s?: number;
  document?: unknown;
}

/** A custom profile: a KubeSchedulerConfiguration in YAML. */
export interface CustomProfile {
  name: string;
  yaml: string;
}

export interface Params {
  scenario: string;
  seed: number;
  until_s: number;
  profiles: [string | CustomProfile, string | CustomProfile];
  workload: string;
}

class Comparisons {
  profiles = $state.raw<readonly Preset[]>([]);
  workloads = $state.raw<readonly Preset[]>([]);
  comparison = $state.raw<Comparison | null>(null);
  problem = $state('');
  busy = $state(false);

  async load(): Promise<void> {
    try {
      const [profiles, workloads] = await Promise.all([getJson<{ profiles: Preset[] }>('/profiles'), getJson<{ workloads: Preset[] }>('/workloads')]);
      this.profiles = profiles.profiles;
      this.workloads = workloads.workloads;
      await this.#restore();
    } catch (error) {
      this.problem = errorText(error);
    }
  }

  async start(params: Params): Promise<void> {
    this.busy = true;
    this.problem = '';
    try {
      this.#show(await postJson<Comparison>('/comparisons', params));
    } catch (error) {
      this.problem = errorText(error);
    }
    this.busy = false;
  }

  async stop(): Promise<void> {
    if (this.comparison === null) return;
    try {
      this.comparison = (await deleteJson<Comparison>(`/comparisons/${this.comparison.comparison}`)) ?? this.comparison;
    } catch (error) {
      this.problem = errorText(error);
    }
  }

  /** Create a run from one side and return its ID. On failure, record the error and return undefined. */
  async open(side: number): Promise<string | undefined> {
    if (this.comparison === null) return undefined;
    this.busy = true;
    try {
      return (await postJson<RunMeta>(`/comparisons/${this.comparison.comparison}/open`, { side })).run;
    } catch (error) {
      this.problem = errorText(error);
      return undefined;
    } finally {
      this.busy = false;
    }
  }

  /** After a reload, restore the previous comparison or one that is running. */
  async #restore(): Promise<void> {
    if (this.comparison !== null) return;
    const { comparisons } = await getJson<{ comparisons: { comparison: string; state: string }[] }>('/comparisons');
    const storedId = sessionStore.get(STORAGE_KEY);
    const found = comparisons.find((one) => one.comparison === storedId) ?? comparisons.find((one) => one.state === 'running');
    if (found !== undefined) this.#show(await getJson<Comparison>(`/comparisons/${found.comparison}`));
  }

  #show(first: Comparison): void {
    const id = first.comparison;
    this.comparison = first;
    sessionStore.set(STORAGE_KEY, id);
    const isWanted = () => this.comparison?.comparison === id && this.comparison.state === 'running';
    const onRetry = () => (this.problem = ui('compare-no-response'));
    const isDone = (found: Comparison): boolean => {
      if (this.problem === ui('compare-no-response')) this.problem = '';
      return (this.comparison = found).state !== 'running';
    };
    poll(() => getJson<Comparison>(`/comparisons/${id}`), isDone, POLL_MS, { first, isWanted, onRetry }).catch((error: unknown) => (this.problem = errorText(error)));
  }
}

export const comparisons = new Comparisons();

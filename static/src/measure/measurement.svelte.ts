/** The measurement that the page shows: starts it, polls its progress, cancels it and opens its trials. */
import type { MeasurementStatus, NewMeasurement, OpenedTrial } from '../contract/rest.gen';
import type { AppState } from '../page/app.svelte';
import type { Locate } from '../page/navigator.svelte';
import { rememberOwnRun } from '../page/own_runs';
import { errorText } from '../wire/request_error';
import { deleteJson, getJson, postJson } from '../wire/rest';
import { poll } from '../wire/retry';
import { pageUrl, routePath, setUrl } from '../wire/root';

const POLL_MS = 400;

export const measurementPath = (id: string): string => `/measurements/${encodeURIComponent(id)}`;

export class Measurement {
  status = $state.raw<MeasurementStatus>();
  /** The error of the last request, or "". */
  problem = $state('');
  /** Whether a measurement or a trial is being started. */
  busy = $state(false);
  /** Counts the measurements asked for, so that a late response about an earlier one is ignored. */
  #version = 0;
  #closed = false;

  constructor(private app: AppState) {}

  begin(request: NewMeasurement): Promise<void> {
    return this.#whileBusy(() => this.#follow(postJson('/measurements', request)));
  }

  show(id: string): Promise<void> {
    return this.#whileBusy(() => this.#follow(getJson(measurementPath(id))));
  }

  async cancel(): Promise<void> {
    await deleteJson(measurementPath(this.status!.measurement)).catch((error: unknown) => this.#fail(error));
  }

  /** Open a trial of a row as a run, by default the slowest, at the start of its measured part. */
  async watch(row: number, chosenSeed?: number): Promise<void> {
    const { measurement, result } = this.status!;
    const seed = chosenSeed ?? result?.rows[row]?.slowest?.seed;
    if (seed === undefined || this.busy) return;
    const open: Locate = async () => {
      const { run, from_us: us } = await postJson<OpenedTrial>(`${measurementPath(measurement)}/open`, {
        row,
        seed,
      });
      rememberOwnRun(run);
      return this.#closed
        ? undefined
        : { run, at: { us }, search: `?at_us=${us}`, history: 'push', reload: true };
    };
    await this.#whileBusy(() => this.app.navigate(open));
  }

  /** Stop polling. The measurement continues on the server. */
  close(): void {
    this.#closed = true;
  }

  async #follow(response: Promise<MeasurementStatus>): Promise<void> {
    const first = await response;
    if (this.#closed) return;
    const version = ++this.#version;
    if (routePath() === '/measure') setUrl(pageUrl('/measure', `?id=${first.measurement}`));
    const read = () => getJson<MeasurementStatus>(measurementPath(first.measurement));
    const isDone = (status: MeasurementStatus) => (this.status = status).state !== 'running';
    const isWanted = () => !this.#closed && version === this.#version;
    poll(read, isDone, POLL_MS, { first, isWanted }).catch((error: unknown) => this.#lose(error));
  }

  async #whileBusy(work: () => Promise<unknown>): Promise<void> {
    [this.busy, this.problem] = [true, ''];
    await work().catch((error: unknown) => this.#fail(error));
    this.busy = false;
  }

  #fail(error: unknown): void {
    this.problem = errorText(error);
  }

  #lose(error: unknown): void {
    this.status = undefined;
    this.#fail(error);
  }
}

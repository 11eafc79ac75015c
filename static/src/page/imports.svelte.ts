import type { ClusterRun, OpeningAnswer } from '../contract/rest.gen';
import { poll } from '../wire/retry';
import { importCluster, startImport, fetchImport, cancelImport } from '../wire/rest';

const POLL_INTERVAL_MS = 250;

export interface ImportResult {
  run: string;
  sentence: string;
  at?: { us: number };
  /** Runs in the database that could not be imported, with the reasons. */
  not_opened: readonly (readonly [run: string, why: string])[];
  /** The new runs that have replay warnings. */
  warned: readonly string[];
}

/** The state of the import that the server is executing. */
class Importer {
  current = $state.raw<OpeningAnswer | null>(null);
  /** Whether the current import is of a cluster dump. */
  isCluster = $state(false);
  /** The run of the latest file, unless that names a moment. If it is a demo, that opens. */
  wholeRun = $state<string>();
  #cancelled = '';

  /** Import a file and return the new run and its saved cursor, or undefined if cancelled. Throws a user-facing Error. */
  async open(file: string | Blob): Promise<ImportResult | undefined> {
    const status = await this.#follow(await startImport(file), false);
    if (status === undefined) return undefined;
    const at = status.cursor_us === null ? undefined : { us: status.cursor_us };
    this.wholeRun = at === undefined && typeof file === 'string' ? status.run : undefined;
    const warned = Object.entries(status.reports).flatMap(([run, report]) => (report.warnings.length > 0 ? [run] : []));
    return { warned, run: status.run, sentence: status.sentence, at, not_opened: Object.entries(status.left_out) };
  }

  /** Import a cluster dump and return its run, or undefined if cancelled. Throws a user-facing Error. */
  async openCluster(objects: string, seed?: number): Promise<ClusterRun | undefined> {
    return (await this.#follow(await importCluster(objects, seed), true))?.cluster ?? undefined;
  }

  async #follow(first: OpeningAnswer, isCluster: boolean): Promise<OpeningAnswer | undefined> {
    const { opening } = first;
    this.isCluster = isCluster;
    const isDone = (status: OpeningAnswer) => (this.current = status).state !== 'running';
    const status = await poll(() => fetchImport(opening), isDone, POLL_INTERVAL_MS, { first, isWanted: () => this.#cancelled !== opening }).finally(() => {
      if (this.current?.opening === opening) this.current = null;
    });
    if (status?.state === 'failed') throw new Error(status.sentence);
    return status?.state === 'stopped' ? undefined : status;
  }

  async stop(): Promise<void> {
    if (this.current === null) return;
    this.#cancelled = this.current.opening;
    this.current = null;
    await cancelImport(this.#cancelled);
  }
}

export const importer = new Importer();

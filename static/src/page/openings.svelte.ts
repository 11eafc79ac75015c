import type { OpeningAnswer } from '../contract/rest.gen';
import { untilHeard } from '../wire/again';
import { beginOpening, fetchOpening, stopOpening } from '../wire/rest';

const ASKED_EVERY_MS = 250;

export interface Opened {
  run: string;
  sentence: string;
  at?: { us: number };
  /** Runs of a database that cannot be executed here, and why. */
  not_opened: readonly (readonly [run: string, why: string])[];
  /** The new runs that have replay warnings. */
  warned: readonly string[];
}

/** The file that is being opened: it is executed on the server, and somebody waits. */
class Openings {
  now = $state.raw<OpeningAnswer | null>(null);
  #cancelled = '';

  /** The run that came of it, and where it was looked at; undefined where it was cancelled. Raises: Error, with a sentence. */
  async open(file: string | Blob): Promise<Opened | undefined> {
    let told = await beginOpening(file);
    const { opening } = told;
    try {
      while (told.state === 'running') {
        this.now = told;
        await new Promise((resolve) => setTimeout(resolve, ASKED_EVERY_MS));
        const next = await untilHeard(() => fetchOpening(opening), () => this.#cancelled !== opening);
        if (next === undefined) return undefined;
        told = next;
      }
    } finally {
      if (this.now?.opening === opening) this.now = null;
    }
    if (told.state === 'failed') throw new Error(told.sentence);
    if (told.state === 'stopped') return undefined;
    const at = told.cursor_us === null ? undefined : { us: told.cursor_us };
    const warned = Object.entries(told.reports).flatMap(([run, report]) => (report.warnings.length > 0 ? [run] : []));
    return { warned, run: told.run, sentence: told.sentence, at, not_opened: Object.entries(told.left_out) };
  }

  async stop(): Promise<void> {
    if (this.now === null) return;
    this.#cancelled = this.now.opening;
    this.now = null;
    await stopOpening(this.#cancelled);
  }
}

export const openings = new Openings();

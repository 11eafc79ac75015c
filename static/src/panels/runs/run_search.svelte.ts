/** Searches the recorded runs on the server while the user types. */
import { track } from '../../activity';
import type { ListedRun, RunList } from '../../contract/rest.gen';
import { getJson } from '../../wire/rest';
import { sleep } from '../../wire/retry';

const TYPING_MS = 150;

export class RunSearch {
  runs = $state.raw<readonly ListedRun[]>([]);
  /** Whether more results may come. */
  busy = $state(false);
  problem = $state('');
  #latest = 0;

  /** Replace the current search. It repeats while the server has runs that it has not read. */
  async start(query: string): Promise<void> {
    const id = ++this.#latest;
    let more = query.trim() !== '';
    [this.busy, this.problem] = [more, ''];
    if (!more) this.runs = [];
    try {
      while (more) {
        await track('request', sleep(TYPING_MS));
        if (id !== this.#latest) return;
        const found = await getJson<RunList>(`/runs?search=${encodeURIComponent(query)}`);
        if (id !== this.#latest) return;
        more = Boolean(found.unread);
        [this.runs, this.busy] = [found.runs, more];
      }
    } catch (error) {
      if (id === this.#latest) [this.runs, this.busy, this.problem] = [[], false, (error as Error).message];
    }
  }

  stop(): void {
    this.#latest += 1;
  }
}

import { toNamedEntry } from '../../history/entry';
import type { Timeline } from '../../history/timeline';
import type { NamedEntry, WireEntry } from '../../history/types';

const PAGE = 200;
const PAGES_MAX = 40;

/** Provides entries for the raw list, from memory or from a bounded cache of fetched pages. */
export class RawPages {
  #pages = new Map<number, readonly WireEntry[]>();
  #requested = new Set<number>();
  #version = $state(0);

  constructor(private timeline: Pick<Timeline, 'entry' | 'readEntries'>) {}

  get(seq: number): NamedEntry | undefined {
    void this.#version;
    const loaded = this.timeline.entry(seq);
    if (loaded !== undefined) return toNamedEntry(loaded);
    const page = Math.floor(seq / PAGE);
    const fetched = this.#pages.get(page);
    if (fetched === undefined) void this.#fetch(page);
    const found = fetched?.[seq - (fetched[0]?.[0] ?? 0)];
    return found === undefined ? undefined : toNamedEntry(found);
  }

  async #fetch(page: number): Promise<void> {
    if (this.#requested.has(page)) return;
    this.#requested.add(page);
    try {
      this.#pages.set(page, await this.timeline.readEntries(page * PAGE, page * PAGE + PAGE - 1));
      const oldest = this.#pages.keys().next().value;
      if (this.#pages.size > PAGES_MAX && oldest !== undefined) {
        this.#pages.delete(oldest);
        this.#requested.delete(oldest);
      }
      this.#version += 1;
    } catch {
      this.#requested.delete(page);
    }
  }
}

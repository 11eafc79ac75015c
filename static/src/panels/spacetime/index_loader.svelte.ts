import type { AppState } from '../../page/app.svelte';
import type { Timeline } from '../../history/timeline';
import { isKeyEvent } from '../../history/event_types';
import { glyphOf } from '../events/scene';
import { SHAPES } from './shapes';
import type { Span, KnownTime, FetchPlan } from './window';
import { planFetch } from './window';
import { EntryIndex } from './entry_index';

const ENTRIES_PER_FRAME = 12_000;
const RETRY_MS = 4000;

/** Keeps the index (an `EntryIndex`) in step with the timeline, and fetches the entries that the visible range lacks. */
export class IndexLoader {
  index: EntryIndex;
  /** What the visible range still lacks, for the diagram's status text. */
  missing: FetchPlan = { state: 'complete' };
  fetching = $state(false);
  /** The last call of `fetchMissing` was skipped or found a gap, so it must be repeated even if nothing else changes. */
  unfinished = false;
  #head = -1;
  #requestedMs = new Map<number, number>();
  #checkedMs = 0;

  constructor(private timeline: Timeline) {
    this.index = this.#createIndex();
  }

  /** Index new entries. While live, entries beyond the cursor are excluded, as everywhere else on the page. */
  sync(): boolean {
    const { timeline } = this;
    if (timeline.headSeq < this.#head) this.index = this.#createIndex();
    this.#head = timeline.headSeq;
    const last = timeline.live ? timeline.cursorSeq : timeline.headSeq;
    const ranges = timeline.ranges().filter((run) => run.first <= last).map(({ first, last: end }) => ({ first, last: Math.min(end, last) }));
    return this.index.sync(ranges, (seq) => timeline.entry(seq), ENTRIES_PER_FRAME);
  }

  /** Fetch the next missing range, at most four times a second. */
  fetchMissing(span: Span, nowMs: number): void {
    this.unfinished = true;
    if (nowMs - this.#checkedMs < 250 || this.fetching || this.timeline.loading) return;
    this.#checkedMs = nowMs;
    this.missing = planFetch(span, this.index.covered(), this.#knownTimes());
    this.unfinished = this.missing.state === 'fetch';
    if (this.missing.state !== 'fetch') return;
    const { from, to } = this.missing;
    if (nowMs - (this.#requestedMs.get(to) ?? -Infinity) < RETRY_MS) return;
    this.#requestedMs.set(to, nowMs);
    this.fetching = true;
    this.timeline
      .loadRange(from, to)
      .catch(() => undefined)
      .finally(() => (this.fetching = false));
  }

  #knownTimes(): KnownTime[] {
    const { timeline } = this;
    const known: KnownTime[] = timeline.landmarks.map(({ seq, atUs }) => ({ seq, us: atUs }));
    for (const run of this.index.covered()) known.push({ seq: run.first, us: run.fromUs }, { seq: run.last, us: run.toUs });
    known.push({ seq: timeline.headSeq, us: timeline.headUs });
    return known.sort((a, b) => a.seq - b.seq);
  }

  #createIndex(): EntryIndex {
    const roles = new Map<string, string>();
    const roleOf = (node: string): string => {
      let role = roles.get(node);
      if (role === undefined) {
        role = String(this.timeline.state.kind('node').get(node)?.role ?? '');
        if (role !== '') roles.set(node, role);
      }
      return role;
    };
    return new EntryIndex(roleOf, (tag) => (isKeyEvent(tag) ? SHAPES.indexOf(glyphOf(tag)) + 1 : 0));
  }
}

const loaders = new WeakMap<Timeline, IndexLoader>();

/** Return the timeline's shared instance, so that the index survives switching views. */
export function indexLoaderOf(app: AppState): IndexLoader {
  const { timeline } = app;
  let loader = loaders.get(timeline);
  if (loader === undefined) loaders.set(timeline, (loader = new IndexLoader(timeline)));
  return loader;
}

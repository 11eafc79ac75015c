import type { Timeline } from '../../history/timeline';
import type { OperationHistory } from '../../stage/figures/history';
import { MessageLog } from './messages';
import { planFetch, widthOf, type FetchPlan, type KnownTime, type Span } from './window';

/** A message that was sent this long before the visible range may still be in flight within it. */
export const MARGIN_US = 3_000_000;
/** The entries that are loaded at once for a subject that began before those in memory. */
const SUBJECT_PAGE = 2_000;
const RETRY_MS = 4_000;

/** Reads the messages of the visible range, each only once while it moves forward, and fetches the entries that it lacks. */
export class Loader {
  /** What the visible range still lacks. */
  missing: FetchPlan = { state: 'complete' };
  isFetching = $state(false);
  #log: MessageLog | undefined;
  #read = { fromUs: 0, us: 0, seq: -1, loads: '' };
  readonly #requestedMs = new Map<string, number>();

  constructor(
    private timeline: Timeline,
    private history: OperationHistory,
  ) {}

  /** Return the messages in and around a range, up to an entry. */
  read(span: Span, lastSeq: number): MessageLog {
    const { timeline } = this;
    const fromUs = span.fromUs - MARGIN_US;
    const ranges = timeline.ranges().filter((range) => range.toUs >= fromUs && range.fromUs <= span.toUs);
    // Entries that are loaded into a gap come before some that have been read.
    const loads = ranges.map((range) => (range.fromUs < fromUs ? '' : range.first)).join();
    const known = this.#read;
    const isFar = fromUs < known.fromUs || fromUs > known.fromUs + MARGIN_US + 2 * widthOf(span);
    if (this.#log === undefined || isFar || loads !== known.loads || lastSeq < known.seq) {
      const earlier = timeline.landmarks.filter(({ atUs }) => atUs < fromUs);
      this.#log = new MessageLog(
        timeline,
        timeline.state,
        (command) => this.history.isLoad(command),
        earlier,
      );
      this.#read = { fromUs, us: fromUs, seq: -1, loads };
    }
    const read = this.#read;
    const untilUs = Math.min(span.toUs + MARGIN_US, Math.max(...ranges.map(({ toUs }) => toUs)));
    for (const entry of timeline.between(read.us - 1, untilUs)) {
      if (entry[0] > lastSeq) break;
      if (entry[0] <= read.seq) continue;
      this.#log.read(entry);
      [read.seq, read.us] = entry;
    }
    return this.#log;
  }

  /** Fetch the next entries that a subject lacks from `subjectSeq` on, or else those that a range lacks. */
  fetchMissing(span: Span, subjectSeq: number | undefined): void {
    const { timeline } = this;
    if (this.isFetching || timeline.loading) return;
    this.missing =
      subjectSeq === undefined
        ? planFetch(span, timeline.ranges(), this.#knownTimes())
        : { state: 'fetch', from: subjectSeq - 1, to: subjectSeq + SUBJECT_PAGE };
    if (this.missing.state !== 'fetch') return;
    const { from, to } = this.missing;
    if (performance.now() - (this.#requestedMs.get(`${from} ${to}`) ?? -Infinity) < RETRY_MS) {
      // Retention may have removed them.
      this.missing = { state: 'complete' };
      return;
    }
    this.#requestedMs.set(`${from} ${to}`, performance.now());
    this.isFetching = true;
    void timeline
      .loadRange(from, to)
      .catch(() => undefined)
      .finally(() => (this.isFetching = false));
  }

  #knownTimes(): KnownTime[] {
    const { timeline } = this;
    const known = timeline.landmarks.map(({ seq, atUs }) => ({ seq, us: atUs }));
    for (const { first, last, fromUs, toUs } of timeline.ranges())
      known.push({ seq: first, us: fromUs }, { seq: last, us: toUs });
    known.push({ seq: timeline.headSeq, us: timeline.headUs });
    return known.sort((a, b) => a.seq - b.seq);
  }
}

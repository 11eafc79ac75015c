/** The report of the run on the page. Its summary is requested only for what the entries lack. */
import { REPORT_VERSION } from '../contract/entities.gen';
import type { Timeline } from '../history/timeline';
import { hasReport, reportOf, UNKNOWN_REPORT, type Report } from '../model/report';
import { outcomesOf, type Outcome } from '../model/report/outcomes';
import { droppedUntilUs, reportFromSummary, withDropped, type Summary } from '../model/report/summary';
import type { Entities } from '../model/state';
import { getJson, runPath } from '../wire/rest';

const REQUEST_INTERVAL_MS = 10_000;

const isCurrent = (state: Entities): boolean => state.get('figures', 'run')?.version === REPORT_VERSION;

export class RunReport {
  /** The last summary, and where the log ended when it was requested. */
  loaded = $state.raw<{ summary: Summary; seq: number; us: number }>();
  #dueMs = 0;
  #known: readonly Outcome[] = [];

  constructor(
    private timeline: Timeline,
    private canRequest: () => boolean,
  ) {}

  /** What was known at the cursor. */
  get atCursor(): Report {
    return this.#at(this.timeline.state, this.timeline.cursorSeq, this.timeline.nowUs);
  }

  /** The outages and episodes of the whole run. */
  get whole(): Report {
    const { latestState, headSeq, headUs } = this.timeline;
    if (!isCurrent(latestState)) return this.#at(latestState, headSeq, headUs);
    const report = reportOf(latestState);
    if (droppedUntilUs(report) > (this.loaded?.us ?? -1)) void this.#load();
    return this.loaded ? withDropped(report, this.loaded.summary) : report;
  }

  /** The outages of the whole run, for navigation, and only those episodes that were known at the cursor. */
  get forTimeline(): Report {
    const [whole, known] = [this.whole, this.atCursor.episodes];
    const numbers = new Set(known.map(({ number }) => number));
    const older = whole.episodes.filter(
      ({ number, end_seq }) => !numbers.has(number) && (end_seq ?? Infinity) <= this.timeline.cursorSeq,
    );
    return { ...whole, episodes: [...older, ...known] };
  }

  /** What had become of the user's writes, reads and tasks at the cursor. A summary has only the last state of each. */
  get outcomes(): readonly Outcome[] {
    const { state, cursorSeq } = this.timeline;
    if (isCurrent(state) || state.get('run', 'run') === undefined) return outcomesOf(state);
    if (cursorSeq > (this.loaded?.seq ?? -1)) void this.#load();
    const known = (this.loaded?.summary.outcomes ?? []).filter(({ changed_seq }) => changed_seq <= cursorSeq);
    // The same array spares its readers from computing again.
    const isSame = known.length === this.#known.length && known.every((one, at) => one === this.#known[at]);
    if (!isSame) this.#known = known;
    return this.#known;
  }

  #at(state: Entities, seq: number, nowUs: number): Report {
    if (isCurrent(state) || state.get('run', 'run') === undefined) return reportOf(state);
    // A talk's captions describe the report that it recorded, and an offline page has no other.
    if (hasReport(state) && (this.timeline.meta?.origin_code === 'talk' || !this.canRequest()))
      return reportOf(state);
    if (this.loaded && seq <= this.loaded.seq)
      return reportFromSummary(this.loaded.summary, state, seq, nowUs);
    void this.#load();
    return UNKNOWN_REPORT;
  }

  async #load(): Promise<void> {
    const { meta, headSeq: seq, headUs: us } = this.timeline;
    if (meta === null || !this.canRequest() || performance.now() < this.#dueMs) return;
    this.#dueMs = Infinity;
    let summary: Summary | undefined;
    // After a failure, the page says that the report is unknown, and a later read tries again.
    do summary = await getJson<Summary>(`${runPath(meta.run)}/summary`).catch(() => undefined);
    while (summary?.complete === false && this.canRequest());
    if (summary?.complete && summary.episodes) this.loaded = { summary, seq, us };
    this.#dueMs = performance.now() + REQUEST_INTERVAL_MS;
  }
}

/** Reads the diagram of a slide. A second cursor does so, which knows nothing after the slide's moment. */
import { Timeline } from '../../history/timeline';
import type { Instant } from '../../history/types';
import { OperationHistory } from '../../stage/figures/history';
import { missingEntries } from '../../stage/steps/line/recent';
import { contentOf, type Content } from './content';
import { Loader, MARGIN_US } from './loader.svelte';
import { BACKGROUNDS, type Background } from './messages';
import { latestSubject, TraceReader } from './subject';
import { fitSpan, MAX_FETCH } from './window';

/** The range of a run that has no write, election or task. */
const DEFAULT_SPAN_US = 2_000_000;

async function cursorAt(page: Timeline, instant: Instant): Promise<Timeline> {
  const cursor = new Timeline(page.source);
  // It never follows the live run.
  [cursor.headUs, cursor.headSeq] = [Infinity, page.headSeq];
  await cursor.seekWithin(instant);
  const isPast = ({ seq }: { seq: number }): boolean => seq <= cursor.cursorSeq;
  [cursor.landmarks, cursor.leaderChanges] = [
    page.landmarks.filter(isPast),
    page.leaderChanges.filter(isPast),
  ];
  const missing = missingEntries(cursor);
  // Retention may have removed them.
  if (missing) await cursor.loadRange(...missing).catch(() => undefined);
  return cursor;
}

/** Load the entries of a range. Throws a RangeError if there are too many to keep in memory. */
async function loadEntries(cursor: Timeline, fromUs: number, toUs: number): Promise<void> {
  const first = await cursor.source.keyframe({ atUs: Math.max(0, fromUs - MARGIN_US) });
  const last = toUs < cursor.nowUs ? (await cursor.source.keyframe({ atUs: toUs })).seq : cursor.cursorSeq;
  if (last - first.seq > 2 * MAX_FETCH) throw new RangeError('too many entries');
  await cursor.loadTimeRange(first.at_us, toUs);
}

/** Return the diagram of the `spanUs` before an instant or, if that is 0, of the latest write, election or task. */
export async function loadExcerpt(page: Timeline, instant: Instant, spanUs: number): Promise<Content> {
  const timeline = await cursorAt(page, instant);
  const { cursorSeq, nowUs: untilUs } = timeline;
  const subject = latestSubject(timeline);
  const isFitted = spanUs === 0 && subject !== undefined;
  const fromUs = isFitted ? subject.atUs : Math.max(0, untilUs - (spanUs || DEFAULT_SPAN_US));
  if (!isFitted) await loadEntries(timeline, fromUs, untilUs);
  else await timeline.loadRange(subject.seq - 1, Math.min(cursorSeq, subject.seq + MAX_FETCH));
  const history = new OperationHistory();
  const ranges = timeline.ranges().map(({ first, last }) => ({ first, last: Math.min(last, cursorSeq) }));
  history.sync(ranges, (seq) => timeline.entry(seq), Infinity);
  const { operations } = history;
  const trace = subject && new TraceReader(timeline).read(subject, cursorSeq, untilUs);
  // An operation ends for its client, which may be after the last step.
  const operation = operations.findLast(({ seq }) => seq === subject?.seq);
  const endUs = Math.max(trace?.endUs ?? Infinity, operation ? (operation.endedUs ?? Infinity) : 0);
  const span = isFitted
    ? fitSpan(trace?.fromUs ?? fromUs, Math.min(endUs, untilUs))
    : { fromUs, toUs: untilUs };
  const log = new Loader(timeline, history).read(span, cursorSeq);
  const sources = { timeline, span, untilUs, log, operations, subject, trace, isFitted };
  const select = (...shown: Background[]): Content =>
    contentOf({ ...sources, shown: new Set(shown), key: '', checked: null, selected: undefined });
  const content = select();
  return content.messages.length > 0 ? content : select(...BACKGROUNDS);
}

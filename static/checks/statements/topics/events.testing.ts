/** The rows under Events, and the timeline's marks and fault bands. */
import { TimeScale } from '../../../src/geometry/time_scale';
import type { Timeline } from '../../../src/history/timeline';
import type { Landmark } from '../../../src/history/types';
import { outcomeParts, outcomesOf } from '../../../src/model/report/outcomes';
import { loadDecisions } from '../../../src/stage/events/decisions';
import { requestsOf } from '../../../src/stage/events/requests.svelte';
import { withoutRoutine } from '../../../src/stage/events/routine';
import { ROWS_MAX, streamRows, type Decisions } from '../../../src/stage/events/stream';
import { faultSpans } from '../../../src/stage/timeline/bands';
import { markLabel } from '../../../src/stage/timeline/mark_label';
import { barScene } from '../../../src/stage/timeline/scene';
import { DECISION_CHECKS, DECISION_RELATIONS } from '../checks/decisions.testing';
import { MARK_CHECKS, MARK_FAMILY, MARK_RELATIONS } from '../checks/marks.testing';
import { OUTCOME_FAMILY, OUTCOME_RELATIONS } from '../checks/outcomes.testing';
import { QUOTE_FAMILIES } from '../checks/quotes.testing';
import { STREAM_CHECKS, STREAM_RELATIONS } from '../checks/stream.testing';
import { WORDING_RELATIONS } from '../checks/wording.testing';
import { withStatements } from '../recorder.testing';
import type { Reading, Topic } from '../topic.testing';
import { EVENT_STORIES } from './event_stories.testing';

const decisions: Decisions = new WeakMap();

async function readRows(timeline: Timeline): Promise<Reading[]> {
  const requests = requestsOf(timeline, '');
  await Promise.all([requests.update(), loadDecisions(timeline, decisions, ROWS_MAX)]);
  const { state, landmarks } = timeline;
  const sources = [withoutRoutine(state, landmarks, outcomesOf(state)), requests.commands];
  const items: Reading[] = [];
  const rows = streamRows(timeline.state, sources, timeline.cursorSeq, ROWS_MAX, decisions);
  for (const { mark, sentence, more, glyph } of rows) {
    const data = { seq: mark.seq, eventUs: mark.atUs, more, glyph };
    // Rows may have the same text, so each is recorded alone.
    items.push(
      ...(await withStatements(() => [
        {
          place: 'event',
          data,
          text: sentence()
            .map(({ text }) => text)
            .join(''),
        },
      ])),
    );
  }
  return items;
}

/** Read what the row of each outcome says once it is open. */
async function readOutcomes({ state }: Timeline): Promise<Reading[]> {
  const items: Reading[] = [];
  for (const outcome of outcomesOf(state)) {
    const read = () =>
      Object.values(outcomeParts(outcome)).map((parts) => ({
        place: 'outcome',
        data: { command: outcome.seq },
        text: parts.map(({ text }) => text).join(''),
      }));
    items.push(...(await withStatements(read)));
  }
  return items;
}

/** Read the label of the latest mark of each kind. Each has a bar to itself, so that there is room. */
function readMarks({ landmarks: all, cursorSeq, nowUs }: Timeline): Reading[] {
  const past = all.filter(({ seq }) => seq <= cursorSeq);
  const bar = {
    scale: new TimeScale(0, nowUs + 1, 1000),
    nowUs,
    headUs: nowUs,
    live: true,
    leaderChanges: [],
  };
  return [...new Map(past.map((mark) => [mark.tag, mark])).values()].flatMap(({ tag, seq, atUs }) => {
    const name = (mark: Landmark) => (mark.seq === seq ? markLabel(mark, true) : '');
    const landmarks = past.filter((mark) => mark.atUs === atUs || mark.tag.startsWith('fault-'));
    return barScene({ ...bar, landmarks, name, measure: () => 0 })
      .labels.filter(({ row, x }) => row === 'above' && x === bar.scale.toX(atUs))
      .slice(0, 1)
      .map(({ text, tone }) => ({ place: 'mark', subject: tag, text, data: { eventUs: atUs, tone } }));
  });
}

const readBands = ({ landmarks, nowUs }: Timeline): Reading[] =>
  faultSpans(landmarks)
    .filter(({ fromUs, toUs }) => fromUs <= nowUs && nowUs < toUs)
    .map((data) => ({ place: 'band', text: '', data }));

export const events: Topic = {
  read: async ({ timeline }) => [
    ...(await readRows(timeline)),
    ...(await readOutcomes(timeline)),
    ...readMarks(timeline),
    ...readBands(timeline),
  ],
  // Stories have their whole history. stage/events/removed.svelte.test.ts checks `stream-removed`.
  covers: /^stream-(?!(problems|no-problems|at|effect|removed)$)/,
  checks: { ...STREAM_CHECKS, ...DECISION_CHECKS, ...MARK_CHECKS },
  families: [...QUOTE_FAMILIES, MARK_FAMILY, OUTCOME_FAMILY],
  labels: ['stream-command', 'stream-label', 'stream-live', 'stream-folded', 'stream-kind'],
  relations: {
    ...STREAM_RELATIONS,
    ...DECISION_RELATIONS,
    ...MARK_RELATIONS,
    ...OUTCOME_RELATIONS,
    ...WORDING_RELATIONS,
  },
  stories: EVENT_STORIES,
};

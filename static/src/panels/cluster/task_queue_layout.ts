/** Lays out the line above the compute nodes: the waiting tasks, why they wait, and the heading of the scores. Pure. */
import { textWidth } from '../../geometry/label_width';
import type { Rect } from '../../geometry/plane';
import { ui } from '../../i18n';
import { placeWaiting, type Canvas, type Marks } from './task_marks';
import type { Queue } from './task_queue';
import { labelIn, wrapped, type Label } from './tile_text';

/** The texts at the end of the line, from right to left. Each may be "". `problem` and `why` are buttons. */
const ENDINGS = ['scores', 'problem', 'why'] as const;
export type Endings = Record<(typeof ENDINGS)[number], string>;

export interface PlacedQueue extends Rect {
  marks: Marks;
  /** The room of **Submit a task**. */
  button: Rect | undefined;
  labels: Partial<Record<keyof Endings | 'title' | 'reason', Label | undefined>>;
}

/** In em of secondary text. A narrower queue than `oneLineMin` has its text on a second line. */
const SIZE = { line: 2.5, secondLine: 2.2, oneLineMin: 28, chip: 1.67, button: 11.5, gap: 0.6 };
/** The share of a single line that the tasks may take. */
const TASKS_SHARE = 0.4;
/** A shorter queue can be counted at a glance. */
const COUNTED_MIN = 5;

function placeTexts(reason: string, endings: Endings, room: Rect, fontPx: number): PlacedQueue['labels'] {
  const labels: PlacedQueue['labels'] = {};
  const rest = { ...room };
  for (const part of ENDINGS) {
    const label = labelIn(rest, [endings[part]], fontPx, 'right');
    if (label) rest.w -= label.w + SIZE.gap * fontPx;
    labels[part] = label;
  }
  return { ...labels, reason: labelIn(rest, wrapped(reason, fontPx, rest.w), fontPx) };
}

/** Leave out the endings that are less important than the reason, until it fits. */
function fitTexts(queue: Queue, endings: Endings, room: Rect, fontPx: number): PlacedQueue['labels'] {
  const choices = [endings];
  if (!queue.isRoutine) choices.push({ ...endings, problem: '' }, { ...endings, problem: '', scores: '' });
  const placed = choices.map((choice) => placeTexts(queue.reason, choice, room, fontPx));
  return placed.find(({ reason }) => reason) ?? placed[0]!;
}

function titleOf({ pending, reason }: Queue): string {
  if (pending === 0 && reason !== ui('cluster-queue-empty')) return '';
  return pending >= COUNTED_MIN && pending < 100 ? `${ui('cluster-queue')} ${pending}` : ui('cluster-queue');
}

export const queueHeight = (hasButton: boolean, { width, minorPx: em }: Canvas): number =>
  (SIZE.line + (hasButton || width < SIZE.oneLineMin * em ? SIZE.secondLine : 0)) * em;

export function placeQueue(queue: Queue, endings: Endings, hasButton: boolean, canvas: Canvas): PlacedQueue {
  const { width, minorPx: em } = canvas;
  const line = { x: 0, y: 0, w: width, h: SIZE.line * em };
  const second = { ...line, y: line.h, h: queueHeight(hasButton, canvas) - line.h };
  const hasTwoLines = second.h > 0;
  const right = Math.max(0, width - (hasButton ? SIZE.button * em : 0));
  const title = titleOf(queue);
  const left = title === '' ? 0 : Math.min(right, textWidth(title, em) + SIZE.gap * em);
  const room = {
    x: left,
    y: ((SIZE.line - SIZE.chip) / 2) * em,
    w: (hasTwoLines ? 1 : TASKS_SHARE) * (right - left),
    h: SIZE.chip * em,
  };
  const marks = placeWaiting(queue, room, canvas);
  const textLeft = marks.right + (queue.pending > 0 ? (SIZE.gap / 2) * em : 0);
  const beside = { ...line, x: textLeft, w: right - textLeft };
  const short = hasTwoLines ? labelIn(beside, [queue.reason], em) : undefined;
  const texts = short
    ? { ...placeTexts('', endings, second, em), reason: short }
    : fitTexts(queue, endings, hasTwoLines ? second : beside, em);
  return {
    ...line,
    h: line.h + second.h,
    marks,
    button: hasButton ? { ...line, x: right, w: width - right } : undefined,
    labels: { ...texts, title: labelIn({ ...line, w: left }, [title], em) },
  };
}

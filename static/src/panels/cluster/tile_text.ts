/** Chooses the text of a compute node's row, and where it goes. Text is never truncated: a shorter one replaces it. Pure. */
import { labelWidth } from '../../geometry/label_width';
import { formatMessage } from '../../i18n';
import type { Tile } from './tasks';

/** Estimate the width of secondary text, which is 12 units high. */
export const smallWidth = (text: string, unit: number): number => labelWidth(text, 11.5 * unit) - 10 * unit;

const joined = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join(' · ');

/** Return the ways to describe a node, each as one or two lines, the fullest first. */
export function textsOf({ label, note, free, wanted }: Tile, withFree: boolean): string[][] {
  if (note === undefined) return [[joined(label, withFree ? free : '')], [label]];
  const [first = '', ...rest] = note.lines;
  const lines =
    label && note.kind === 'failure'
      ? [formatMessage('work', 'state-and-belief', { state: label, belief: first }), ...rest]
      : [label, ...note.lines].filter(Boolean);
  return [
    ...(wanted ? [[joined(...lines, free)], [joined(...lines), free]] : []),
    [joined(...lines)],
    lines,
    // Without room for both, the countdown is more important than the belief.
    [joined(label, note.brief ?? note.lines.at(-1))],
    [label],
  ];
}

/** The room for text: in the free part of the bar, and on a line of its own. */
export interface Room {
  inBar: number;
  barLines: number;
  outside: number;
}

/** Return the fullest text that fits, in the bar if possible. */
export function fitText(texts: readonly string[][], room: Room, unit: number) {
  const sized = texts.map((lines) => ({
    lines,
    width: Math.max(...lines.map((line) => smallWidth(line, unit))),
  }));
  const fitsBar = ({ lines, width }: (typeof sized)[number]) =>
    lines.length <= room.barLines && width <= room.inBar;
  const at = sized.findIndex((one) => fitsBar(one) || (one.lines.length === 1 && one.width <= room.outside));
  // The next text may be the same one on two lines.
  const best = [sized[at], sized[at + 1]].find(
    (one, next) => one && fitsBar(one) && (!next || one.lines.length > 1),
  );
  const chosen = at < 0 ? undefined : (best ?? sized[at]);
  return chosen?.lines[0] ? { ...chosen, inBar: best !== undefined } : undefined;
}

import { describe, expect, it } from 'vitest';
import {
  closedSteps,
  highestOf,
  peakAbove,
  placeLabels,
  spread,
  stacked,
  startRow,
  timeTicks,
  valueTicks,
} from './layout';
import type { Trace } from './types';

const bars = (...y: (number | null)[]): Trace => ({ kind: 'bars', colour: 'p2', x: [...y.keys()], y });
const mark = (at: number, label: string) => ({ at, label, colour: 'bad' });

describe('the y axis', () => {
  it.each([
    [9, 2, [0, 5, 10]],
    [5200, 2, [0, 3000, 6000]],
    [158, 5, [0, 50, 100, 150, 200]],
    [0.25, 5, [0, 0.05, 0.1, 0.15, 0.2, 0.25]],
    [0, 2, [0, 1]],
  ])('reaches %d from zero in round steps', (highest, intervals, ticks) => {
    expect(valueTicks(highest, intervals)).toEqual(ticks);
  });

  it('has no fractions for a count', () => {
    expect(valueTicks(1, 4, true)).toEqual([0, 1]);
  });

  it('covers stacked bars and the upper edge of a band', () => {
    expect(stacked([bars(3, 0, null), bars(1, 2, 0)])).toEqual([
      [3, null, null],
      [4, 2, null],
    ]);
    expect(highestOf([bars(3), bars(1)])).toBe(4);
    expect(highestOf([{ ...bars(3), kind: 'line', high: [7] }])).toBe(7);
  });

  it('cuts off and names a rare peak of a band', () => {
    const usual = Array<number>(20).fill(5);
    const traces: Trace[] = [{ ...bars(...usual), kind: 'line', high: usual.with(3, 800) }];
    expect(highestOf(traces)).toBe(5);
    expect(peakAbove(traces, 6)).toEqual({ at: 3, value: 800 });
  });
});

describe('the time axis', () => {
  const texts = (fromS: number, toS: number, width: number): string[] =>
    timeTicks(fromS * 1e6, toS * 1e6, width).map(({ text }) => text);

  it('names round times in a unit that fits the range', () => {
    expect(texts(0, 32.4, 24)).toEqual(['0 s', '10 s', '20 s', '30 s']);
    expect(texts(1.05, 1.45, 18)).toEqual(['1.2 s', '1.4 s']);
    expect(texts(3000, 7300, 27)).toEqual(['1 h', '1 h 30 min', '2 h']);
  });
});

describe('labels', () => {
  const placed = (marks: ReturnType<typeof mark>[], rows: number) =>
    placeLabels(marks, (at) => at, 40, rows).map(({ mark, row, side }) => [mark.at, row, side]);

  it('move to another row or side instead of colliding, and the last is left out', () => {
    const marks = [20, 21, 19, 20.5].map((at) => mark(at, 's1 was killed'));
    expect(placed(marks, 2)).toEqual([
      [20, 0, 'after'],
      [21, 1, 'after'],
      [19, 0, 'before'],
      [20.5, 1, 'before'],
    ]);
    expect(placed(marks, 1).map(([at]) => at)).toEqual([20, 19]);
  });

  it('are not crossed by a line', () => {
    const marks = [mark(20, 's1 was killed'), mark(19, 's2 was killed'), mark(22, 's3 was killed')];
    const labels = placeLabels(marks, (at) => at, 40, 3);
    expect(marks.map((one) => startRow(one, one.at, labels))).toEqual([2, 1, 2]);
  });

  it('stay inside the chart', () => {
    expect(placed([mark(39, 's4 elected')], 1)).toEqual([[39, 0, 'before']]);
    expect(placed([mark(20, 'The storage nodes were partitioned into a ring')], 1)).toEqual([
      [20, 0, 'above'],
    ]);
  });

  it('are left out whole if they are wider than the chart', () => {
    expect(placed([mark(20, 'long '.repeat(20))], 1)).toEqual([]);
  });

  it('at the ends of close lines keep their order and move apart', () => {
    expect(spread([5.1, 5, 0], 2, 1, 6)).toEqual([6, 4, 1]);
  });
});

it('a step before a gap keeps its width', () => {
  expect(closedSteps([0, 10, 20], [1, 2, null])).toEqual([
    [0, 10, 19, 20],
    [1, 2, 2, null],
  ]);
});
